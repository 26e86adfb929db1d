import Testing

@testable import Program

struct PastedArgumentsTests {
    @Test(
        "dashes of a word processor become the hyphens of options, and stay in values and names of files",
        arguments: [
            ("—nodes 3 –h", "--nodes 3 -h"), ("run ––data‑dir=a–b –", "run --data-dir=a–b -"),
            ("go test –run 3A", "go test -run 3A"), ("run –file a–b -- –x", "run –file a–b -- –x"),
        ])
    func dashes(pasted: String, typed: String) {
        let arguments = PastedArguments.typed(pasted.split(separator: " ").map(String.init)) { $0 == "–file" }
        #expect(arguments.joined(separator: " ") == typed)
    }

    @Test("a pasted script has links and numbers with long dashes, and its values keep theirs")
    func script() throws {
        let script =
            "wait leader\nincr n –2\nexpect result = ok -2\nset x a–b\nget x\ncut 1–2\nheal 1—2\nlatency 1ms…3ms\n"
        #expect(try Program.run(["run", "—simulated", "-"], input: script).output.contains("a–b"))
    }

    @Test(
        "signs that the shell takes for letters are named",
        arguments: [
            (["--on", "‘python3", "node.py’"], "curly"), (["simulate", "--seed\u{a0}3"], "no-break"),
            (["simulate", "--seeds", "1…2"], "ellipsis"),
        ])
    func named(arguments: [String], word: String) throws {
        #expect(try Program.run(arguments, status: 64).errors.contains(word))
    }
}
