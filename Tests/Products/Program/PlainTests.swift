import Effort
import Foundation
import Lessons
import Script
import TestSupport
import Testing

/// The program without a screen.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct PlainTests {
    @Test("each event is printed on a line, each input line is a command, and the program ends with its input")
    func story() throws {
        let directory = try TemporaryDirectory()
        let ending = try Program.run(
            ["--plain", "--nodes", "3"], input: "set x 5\n# nothing\nfrobnicate\nrevive 4\nexpect leader\nget x",
            environment: ["TMPDIR": directory.path])
        #expect(ending.errors.isEmpty)
        let lines = ending.output.split(separator: "\n").map(String.init)
        #expect(lines.first?.hasSuffix("3 nodes, seed 1") == true)
        #expect(lines.contains { $0.contains(" becomes leader") && $0.hasSuffix("(§5.2)") })
        #expect(lines.contains { $0.hasSuffix("c1: ok") })
        #expect(lines.contains { $0.hasPrefix("! ") && $0.contains("'frobnicate'") })
        #expect(lines.contains { $0.hasPrefix("! ") && $0.contains("n4 ") })
        #expect(lines.contains("yes: leader"))
        #expect(lines.last?.hasSuffix("c1: ok 5") == true, "a line waits for the answer to the one before")
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path).isEmpty)
    }

    @Test("the last line counts refusals, and with --strict they make the exit status 1")
    func strict() throws {
        let commands: [[String]] = [["--plain", "--simulated", "-n", "3"], ["run", "--simulated", "-"]]
        for command in commands {
            try Program.run(command, input: "heal\n")
            let output = try Program.run(command + ["--strict"], input: "heal\nheal\n", status: 1).output
            #expect(output.split(separator: "\n").last?.contains("2 refusals") == true, "\(output)")
            try Program.run(command + ["--strict"], input: "kill 1\nset x 1\n")
        }
    }

    @Test("--strict counts a transfer that fails, and none that succeeds")
    func transfer() throws {
        let start = "cluster 3\nhold-timer 1 2 3\ntimeout 1\nset x 1\n"
        let run = ["run", "--simulated", "--strict", "-"]
        try Program.run(run, input: start + "transfer 2\n")
        let output = try Program.run(run, input: start + "cut 1-2\ntransfer 2\n", status: 1).output
        #expect(output.contains("transfer 2 → n1 gave up") && output.contains("1 failed command"), "\(output)")
        try Program.run(run, input: start + "kill 2\nremove 3\n", status: 1)
        let plain = ["--plain", "--simulated", "--strict"]
        let board = "futures 1 1 1 leader=1\nthaw\nset x 1\n"
        try Program.run(plain, input: board + "transfer 2\n")
        #expect(
            try Program.run(plain, input: board + "cut 1-2\ntransfer 2\n", status: 1).output.contains("! transfer 2"))
    }

    @Test("a saved script has the typed logs, and the way to their leader", arguments: ["", " leader=1"])
    func savedLogs(leader: String) throws {
        let file = try TemporaryDirectory()
        let path = file.path + "/b.raft"
        try Program.run(["--plain", "--simulated"], input: "futures 1,2 1,2 1\(leader)\nstatus\nsave \(path)\n")
        #expect(try String(contentsOfFile: path, encoding: .utf8).contains("\nboot 1 "))
        #expect(try FileManager.default.contentsOfDirectory(atPath: file.path) == ["b.raft"])
    }

    @Test("save says so if the script lacks commands", .long)
    func incompleteScript() throws {
        let directory = try TemporaryDirectory()
        let input = String(repeating: "latency 1ms\n", count: 10_002) + "save \(directory.path)/a.raft\n"
        let output = try Program.run(["--plain", "--simulated", "-n", "2"], input: input).output
        #expect(output.contains("but without the last 2 commands"), "\(output.suffix(300))")
    }

    @Test("store quotes what a script couldn't split into pairs otherwise")
    func storeQuotes() throws {
        let values = [#""{\"x\": 1}""#, #""[1] b=[2]""#, #""a|b""#, "Grüße", "x*", #""via""#, "€"]
        let input = values.enumerated().map { "set k\($0) \($1)\n" }.joined() + "store\n"
        let output = try Program.run(["--plain", "--simulated", "-n", "1"], input: input).output
        let expected = #"n1: k0="{\"x\": 1}" k1="[1] b=[2]" k2="a|b" k3=Grüße k4="x*" k5="via" k6="€""#
        #expect(output.split(separator: "\n").contains { $0 == expected }, "\(output)")
    }

    @Test(
        "store lists the first keys of a large store, unless those would hide a difference", .long,
        arguments: [("set z 1", "n3: k10=1 k11=1"), ("set k31 2", "n3: k31=1 k10=1")])
    func largeStore(write: String, expected: String) throws {
        let input = (10...31).map { "set k\($0) 1\n" }.joined()
        // One more write lets the followers apply the others.
        let ending = "set k10 1\nisolate 3\n\(write)\nstore\n"
        let output = try Program.run(["--plain", "--simulated", "-n", "3"], input: input + ending).output
        #expect(output.contains(expected), "\(output.suffix(900))")
    }

    @Test("quit ends the program and ignores the remaining input")
    func quit() throws {
        let ending = try Program.run(["--plain", "--nodes", "1"], input: "quit\nfrobnicate\n")
        #expect(!ending.output.contains("! "))
    }

    @Test("a command that would wait for ever on a frozen clock doesn't block the next one")
    func frozen() throws {
        let ending = try Program.run(
            ["--plain", "--nodes", "3"], input: "freeze\nset x 1\nhelp thaw\nset y 2\n", status: 1)
        #expect(ending.errors.contains("set x 1 got no answer, because the clock is frozen"))
        #expect(ending.output.contains("\nthaw  "))
        #expect(ending.output.contains("c1: set y 2"))
    }

    @Test("the cluster continues after a script whose armed line never came true", arguments: [false, true])
    func armed(isSimulated: Bool) throws {
        let directory = try TemporaryDirectory()
        let file = directory.path + "/armed.raft"
        try "cluster 3\nwhen commit 1 = 99 do kill 1\nwait leader".write(
            toFile: file, atomically: false, encoding: .utf8)
        let ending = try Program.run(
            ["play", file, "--plain"] + (isSimulated ? ["--simulated"] : []), input: "set x 2\nget x\n")
        #expect(ending.output.contains("The end."))
        #expect(ending.output.contains("c1: ok 2"))
    }

    @Test("a script's text can't control the terminal", arguments: [["play", "--plain"], ["run", "--simulated"]])
    func controls(arguments: [String]) throws {
        let directory = try TemporaryDirectory()
        let file = directory.path + "/loud.raft"
        try "title \"a\u{1b}]0;b\u{7}\"\ncluster 1\nsay \"x \u{1b}[31my → \u{9b}31m\"".write(
            toFile: file, atomically: false, encoding: .utf8)
        let ending = try Program.run(arguments + [file])
        #expect(ending.output.contains("x ␛[31my → \u{fffd}31m"))
        #expect(!ending.output.unicodeScalars.contains { $0.value < 0x20 && $0 != "\n" || (0x80..<0xa0) ~= $0.value })
    }

    @Test("if a lesson can't start, the present cluster continues")
    func noRoom() throws {
        let directory = try TemporaryDirectory()
        let ending = try Program.run(
            ["--plain", "--nodes", "3", "--data-dir", directory.path + "/disks"],
            input: "set x 1\nlesson election\nset x 2\n", environment: ["TMPDIR": directory.path + "/none"])
        #expect(ending.output.contains("! can't create"))
        #expect(ending.output.components(separatedBy: "c1: ok").count == 3, "both writes are done")
    }

    @Test("a lesson can't start during a trace of simulated nodes, because a trace has only one cluster")
    func twoStories() throws {
        let directory = try TemporaryDirectory()
        let trace = directory.path + "/trace.jsonl"
        let ending = try Program.run(
            ["--plain", "--simulated", "--trace", trace], input: "set x 1\nlesson election\nset x 2\n")
        #expect(ending.output.contains("! no lesson"))
        #expect(ending.output.contains("c1: set x 2"))
        try Program.run(["check", trace])
    }

    @Test("a presented script prints its sentences and questions, and an empty line continues it")
    func presents() throws {
        let directory = try TemporaryDirectory()
        let file = directory.path + "/demo.raft"
        try """
        title "A demo"
        cluster 3
        say "Three nodes."
        ask "Who leads?" "n1" "one of them" answer 2
        wait leader
        say "One of them."
        set x 1
        expect result = ok
        """.write(toFile: file, atomically: false, encoding: .utf8)
        let all = try Program.run(["play", file, "--plain"], input: String(repeating: "\n", count: 9))
        #expect(all.output.hasPrefix("A demo: "))
        let told = all.output.split(separator: "\n").filter { !$0.contains(":") || $0.contains("answer:") }
        #expect(
            told == [
                "» Three nodes.", "? Who leads?", "    1 n1", "    2 one of them", "  answer: 2 one of them",
                "» One of them.", "The end.",
            ])
        let part = try Program.run(["play", file, "--plain"], input: "\n")
        #expect(part.output.contains("? Who leads?"))
        #expect(!part.output.contains("answer: "))
    }

    @Test("a lesson can be played without a screen")
    func lesson() throws {
        let lesson = try #require(Lesson.all.first)
        let ending = try Program.run(["lesson", lesson.name, "--plain"], input: "")
        #expect(ending.output.hasPrefix("\(lesson.title): "))
    }

    @Test("a violation that a lesson intends is printed, but doesn't fail --strict", .long)
    func intendedViolation() throws {
        let ending = try Program.run(
            ["lesson", "vote-on-disk", "--step", "8", "--plain", "--strict"],
            input: String(repeating: "\n", count: 5))
        #expect(ending.output.contains("election-safety: n1 and n3 both lead term 1"))
        #expect(ending.status == 0 && !ending.output.contains("\n! "))
    }

    @Test("a session can be saved and played again, and save renames the file that it would replace")
    func save() throws {
        let directory = try TemporaryDirectory()
        let (script, other) = (directory.path + "/demo.raft", directory.path + "/other")
        try "mine".write(toFile: other, atomically: false, encoding: .utf8)
        let ending = try Program.run(
            ["--plain", "--nodes", "3"],
            input: "set x 1\nkill leader\nrevive 9\nsave \(other)\nsave \(script)\nundo\nsave \(script)\n")
        #expect(ending.output.contains("saved to \(other) (the old one is now other.1)"))
        #expect(try String(contentsOfFile: other + ".1", encoding: .utf8) == "mine")
        let text = try String(contentsOfFile: script, encoding: .utf8)
        let commands = text.split(separator: "\n").filter { ["set", "kill", "undo"].contains($0.prefix { $0 != " " }) }
        #expect(commands == ["set x 1", "kill leader", "undo"])
        let again = try Program.run(["run", "--simulated", script])
        #expect(again.output.contains("set x 1 → ok\n"))
        #expect(!again.output.contains("refused"))
    }

    @Test("a trace is printed completely, with the properties that it breaks")
    func replay() throws {
        let directory = try TemporaryDirectory()
        let trace = directory.path + "/trace"
        try Program.run(["simulate", "--seed", "1", "--without", "voteOncePerTerm", "--trace", trace], status: 1)
        let ending = try Program.run(["replay", trace, "--plain"], input: "kill 1\n", status: 1)
        #expect(ending.output.contains("\n! promise: "))
        #expect(ending.output.contains(" votes for n"))
        let last = ending.output.split(separator: "\n").last ?? ""
        #expect(last.hasPrefix("! ") && last.contains("replay"))
    }

    @Test("recording is rejected without a screen")
    func record() throws {
        let ending = try Program.run(["--plain", "--record", "file"], status: 64)
        #expect(ending.errors.contains("no screen"))
        let prompt = try Program.run(["--plain", "--nodes", "1"], input: "record file\n")
        #expect(prompt.output.contains("a screen"))
    }
}
