import Effort
import TestSupport
import Foundation
import Testing

/// Input that is far too large, or that has escape codes.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct LimitTests {
    @Test(
        "input beyond a limit is refused in one short line that names the limit", .long,
        arguments: [
            ("run --simulated /dev/zero", "", "16 MiB"), ("check /dev/zero", "", "64 MiB"),
            ("run --simulated -", "'set x ' + 'a' * 6_000_000", "5 MiB"),
            ("run --simulated -", "'kill' + ' 1' * 20_000", "10000 words"),
            ("run --simulated -", "'heal\\n' * 100_001", "100000 lines"),
            ("run --simulated -", "'expect ' + 'not ' * 400 + 'safe'", "100 times"),
            ("run --simulated -", "'a' * 100_000", "lists them"),
        ])
    func refusal(arguments: String, text: String, limit: String) throws {
        let line = "python3 -c \"print(\(text))\" 2>/dev/null | \"$0\" \(arguments)"
        let ending = try Program.command(["bash", "-c", line, Program.path])
        #expect(ending.status == 2)
        #expect(ending.errors.contains(limit) && ending.errors.count < 600, "\(ending.errors.prefix(700))")
        #expect(ending.errors.count { $0 == "\n" } == 1)
    }

    @Test("a failed expectation doesn't print a long value whole")
    func longValue() throws {
        let script = "wait leader\nexpect value x = " + String(repeating: "y", count: 50_000)
        let ending = try Program.run(["run", "--simulated", "-"], input: script, status: 1)
        #expect(ending.output.split(separator: "\n").allSatisfy { !$0.hasPrefix("failed") || $0.count < 2_100 })
    }

    @Test("the longest conditions within the limits are played")
    func longConditions() throws {
        let conditions = [String(repeating: "not ", count: 100), String(repeating: "safe and ", count: 499)]
        try Program.run(["run", "--simulated", "-"], input: conditions.map { "expect \($0)safe\n" }.joined())
    }

    @Test(
        "escape codes in a user's text don't reach the terminal",
        arguments: [
            (["run", "--simulated", "-"], "\u{1b}[2Jfoo\n"), (["why", "-"], "foo \u{1b}[2J\n"),
            (["check", "-"], #"{"at":0,"seq":1,"event":"\u001b[2J"}"# + "\n"), (["--\u{1b}[2J"], ""),
            (["play", "--worksheet", "-"], "title \"\\x1b[2J\"\nsay \"a\"\n"),
        ])
    func escapeCodes(arguments: [String], input: String) throws {
        let ending = try Program.run(arguments, input: input, status: nil)
        let all = ending.output + ending.errors
        #expect(!all.contains("\u{1b}") && all.contains("␛"), "\(all)")
    }

    @Test("after the search has given up, neither linearizable nor its negation passes, and check exits with 3", .long)
    func undecided() throws {
        let directory = try TemporaryDirectory()
        let increments = (0..<20).map { "incr x \(1 << $0) as s\($0) &\n" }.joined()
        let script =
            "cluster 3\noption checkquorum off\nhold-timer 2 3\nwait leader 1\nkill 2 3\n\(increments)sleep 6s\n"
            + "revive 2 3\nwait converged\nget x\n"
        let trace = directory.path + "/trace"
        for condition in ["linearizable", "not linearizable", "violation linearizability", "not stale"] {
            let ending = try Program.run(
                ["run", "--simulated", "--trace", trace, "-"], input: script + "expect \(condition)\n", status: 1)
            #expect(ending.output.contains("undecided"))
        }
        #expect(try Program.run(["check", trace], status: 3).output.contains("linearizability  undecided"))
    }
}
