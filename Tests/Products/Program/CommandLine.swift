import Effort
import Foundation
import Lessons
import Script
import Testing
import TestSupport

@testable import Program

/// The program's errors: one sentence with what, where and what to do, and the right exit status.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct CommandLineTests {
    @Test("the prompt calls no subcommand unknown", arguments: ShowHelp.subcommandNames)
    func subcommandAtPrompt(name: String) {
        let result = Result { try PromptLine(parsing: name, nodes: 5) }
        #expect(!"\(result)".contains("unknown command"))
    }

    @Test("the program's version is the changelog's latest")
    func version() throws {
        let changes = try String(contentsOf: ManualPage.root.appending(path: "CHANGELOG.md"), encoding: .utf8)
        let latest = try #require(changes.firstMatch(of: /\n## (\d[^ \n]+)/))
        #expect(try Program.run(["--version"]).output == "raft-tui \(latest.1)\n")
    }

    @Test("the help lists every subcommand, and ends with the ways to begin", arguments: ["--help", "-h", "help"])
    func help(argument: String) throws {
        let lines = try Program.run([argument]).output.split(separator: "\n", omittingEmptySubsequences: false)
        for name in ShowHelp.subcommandNames { #expect(lines.contains { $0.hasPrefix("  \(name) ") }, "\(name)") }
        for start in ["raft-tui  ", "raft-tui course", "raft-tui lecture"] {
            #expect(lines.suffix(8).contains { $0.contains(start) }, "\(start)")
        }
    }

    @Test("the help knows each command by all its names", arguments: [("clear", "Empty"), ("put", "Write a value")])
    func helpOnCommand(name: String, sentence: String) throws {
        #expect(try Program.run(["help", name]).output.contains(sentence))
    }

    @Test("without a terminal the dashboard reports that and exits with 2")
    func noTerminal() throws {
        let ending = try Program.run([], status: 2)
        #expect(ending.output.isEmpty)
        #expect(ending.errors.hasPrefix("raft-tui: ") && ending.errors.contains("--plain"))
    }

    @Test(
        "the error for an unknown terminal names it",
        arguments: [
            ("TERM=nonsense", "TERM='nonsense'"),
            ("-u TERM", "TERM is not set"),
        ])
    func badTerm(setting: String, message: String) throws {
        let tmux = try Tmux()
        try tmux.shell("env \(setting) \(Program.path); echo status $?")
        let screen = try tmux.wait(for: "status 2")
        #expect(screen.replacing("\n", with: "").contains(message))
    }

    @Test(
        "invalid arguments are rejected with exit status 64",
        arguments: Effort.sample(of: [
            (["--nodes", "0"], "1 to 9"), (["--nodes", "ten"], "--nodes"),
            (["--port", "70000"], "1 to 65526"), (["--speed", "9"], "--speed"),
            (["--latency", "soon"], "--latency"), (["--frobnicate"], "--frobnicate"), (["run"], "file"),
            (["log"], "directory"), (["swim"], "swim"),
            (["lessen"], "'lesson'"), (["help", "kil"], "'kill'"),
            (
                ["node", "--id", "1", "--raft", "127.0.0.1:1", "--http", "0.0.0.0:9001", "--data-dir", "D"],
                "0.0.0.0:9001: "
            ),
            (
                ["node", "--id", "1", "--raft", "127.0.0.1:1", "--http", "[::]:9001", "--data-dir", "D"],
                "[::]:9001: "
            ),
            (
                [
                    "node", "--id", "1", "--raft", "127.0.0.1:1", "--http", "[::]:9001", "--data-dir", "D",
                    "--advertise", "0.0.0.0",
                ], "--advertise"
            ),
            (
                [
                    "node", "--id", "1", "--raft", "127.0.0.1:1", "--http", "127.0.0.1:9001", "--data-dir", "D",
                    "--election-timeout", "100ms",
                ], "100ms..200ms"
            ),
            (["lesson", "election", "--on", "etcd", "--seed", "3"], "--on etcd"),
            (["lesson", "election", "--on", "etcd", "--worksheet"], "--on etcd"),
            (["explore", "--nodes", "6"], "1 to 5"),
            (["explore", "--without", "persistBeforeReply"], "needs --disk-steps"),
            (["explore", "--without", "exactlyOnce"], "--without exactlyOnce"),
        ]))
    func usage(arguments: [String], message: String) throws {
        let ending = try Program.run(arguments, status: 64)
        #expect(ending.errors.contains(message))
    }

    @Test("a lesson that etcd can't play is rejected with the names of those that it can")
    func lessonOnEtcd() throws {
        for arguments in [["lesson", "figure-8"], ["run", "--lesson", "figure-8"], ["lecture", "figure-8"]] {
            let ending = try Program.run(arguments + ["--on", "etcd"], status: 2)
            #expect(ending.errors.contains("election, "))
        }
    }

    @Test("a script from standard input is played, and the exit status shows the result")
    func run() throws {
        let passed = try Program.run(["run", "-"], input: "cluster 3\nwait leader\nset x 1\nexpect result = ok\n")
        #expect(passed.output.hasSuffix("passed: 1 expectation\n"))
        #expect(passed.output.contains("set x 1 → ok\n"))
        let failed = try Program.run(["run", "-"], input: "cluster 3\nwait leader\nexpect commit 1 >= 99\n", status: 1)
        #expect(failed.output.contains("failed: line 3: ") && failed.output.contains("commit of n1 is "))
        #expect(failed.output.contains("node  role"))
        let unreadable = try Program.run(["run", "-"], input: "cluster 3\nset x 1\nkill 4\n", status: 2)
        #expect(unreadable.output.isEmpty, "nothing of a bad script runs")
        #expect(unreadable.errors.contains("line 3, column 6: n4 "))
        let missing = try Program.run(["run", "/nowhere.raft"], status: 2)
        #expect(missing.errors.contains("/nowhere.raft: "))
    }

    @Test(
        "a program whose reader is gone, or whose disk is full, leaves no files behind", .long,
        arguments: [
            ("yes 'set x 1' | head -n 9999 | \"$0\" run - | head -n 1; echo ${PIPESTATUS[2]}", "141"),
            ("echo 'set x 1' | \"$0\" run --trace /dev/full -; echo $?", "2"),
            ("yes '' | \"$0\" lesson election --plain | head -n 1; echo ${PIPESTATUS[1]}", "141"),
        ])
    func cutShort(line: String, status: String) throws {
        let directory = try TemporaryDirectory()
        let ending = try Program.command(
            ["bash", "-c", line, Program.path], environment: ["TMPDIR": directory.path])
        #expect(ending.output.hasSuffix("\(status)\n"))
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path).isEmpty)
    }

    @Test(
        "a wait that can't end while the clock is frozen fails at once",
        arguments: [
            "sleep 1s", "wait term 1 = 99", "set x 1",
        ])
    func frozenForEver(line: String) throws {
        let ending = try Program.run(["run", "-"], input: "wait leader\nfreeze\n\(line)\n", status: 1)
        #expect(ending.output.contains(/failed: line 3: .*frozen/))
    }

    @Test("homework is graded, and the exit status shows whether it passed")
    func grade() throws {
        let passed = try Program.run(["grade", "two-down", "-"], input: "wait leader\nkill 4 5\nset x 1\n")
        #expect(passed.output.contains("Passed, with 5 "))
        let failed = try Program.run(["grade", "two-down", "-"], input: "wait leader\nkill 4\nset x 1\n", status: 1)
        #expect(failed.output.contains(#/(?m)^NO +n5 .*\n +instead: n5 /#))
        let forbidden = try Program.run(["grade", "two-down", "-"], input: "boot 1 term=1\n", status: 1)
        #expect(forbidden.output.contains(#/^error +line 1: boot /#))
        for arguments in [["two-up", "-"], ["two-down", "/nowhere"], ["two-down", "-"]] {
            try Program.run(["grade"] + arguments, input: "kil 1\n", status: 2)
        }
    }

    @Test("a lesson's script can be printed and played")
    func script() throws {
        let lesson = try #require(Lesson(named: "commit"))
        let script = try Program.run(["lesson", lesson.name, "--script"]).output
        #expect(script == lesson.text)
        try Program.run(["run", "--simulated", "-"], input: script)
    }

    @Test("a rejected command is reported, and the script continues")
    func refused() throws {
        let ending = try Program.run(["run", "-"], input: "cluster 3\nrevive 1\nheal\nwait leader\n")
        #expect(ending.output.contains("revive 1 → refused: "))
        #expect(ending.output.contains("heal → refused: "))
    }

    @Test("a trace has one JSON object per line, in order, starting with the cluster")
    func trace() throws {
        let directory = try TemporaryDirectory()
        let file = directory.path + "/trace.ndjson"
        try Program.run(
            ["run", "-", "--trace", file], input: "cluster 3\nwait leader\nset x 1\nkill leader\nwait leader\n")
        let lines = try String(contentsOfFile: file, encoding: .utf8).split(separator: "\n")
        var events: [[String: Any]] = []
        for line in lines {
            events.append(try #require(try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]))
        }
        #expect(events.first?["event"] as? String == "trace")
        #expect(events.map { $0["seq"] as? Int } == Array(1...events.count))
        let names = Set(events.compactMap { $0["event"] as? String })
        #expect(
            names.isSuperset(of: [
                "client-call", "client-return", "command", "role-changed", "vote-cast", "started", "stopped",
            ]))
        #expect(lines.contains { $0.contains(#""event":"command""#) && $0.contains(#""text":"kill leader""#) })
        let unwritable = try Program.run(["run", "-", "--trace", "/nowhere/t"], input: "", status: 2)
        #expect(unwritable.errors.contains("/nowhere/t: "))
    }

    @Test("a node's log is printed as text, with any damage at its place")
    func log() throws {
        let directory = try TemporaryDirectory()
        let data = directory.path + "/data"
        // The leader stays in term 1, however long the script takes.
        let script = """
            cluster 3
            option checkquorum off
            hold-timer 1 2 3
            timeout 1
            wait leader 1
            set x "a b"
            wait converged
            """
        try Program.run(["run", "-", "--data-dir", data], input: script)
        let whole = try Program.run(["log", data + "/n1"])
        #expect(whole.output.contains("n1, incarnation 1, cluster "))
        #expect(whole.output.contains(" 1 t1 no-op\n"))
        #expect(whole.output.contains(" 2 t1 set x \"a b\"  (c1 #1)\n"))
        #expect(whole.output.contains("2 entries"))

        let file = URL(filePath: data + "/n1/log-00000001")
        var bytes = try Data(contentsOf: file)
        bytes[70] ^= 0xff
        try bytes.write(to: file)
        let damaged = try Program.run(["log", data + "/n1"], status: 2)
        #expect(damaged.output.contains("DAMAGED"))
        let refused = try Program.run(["run", "-", "--data-dir", data], input: "wait leader\n", status: 2)
        #expect(refused.errors.contains("\(file.path) ") && refused.errors.contains("byte 64"))
        #expect(try Data(contentsOf: file) == bytes, "nothing is changed")

        let nothing = try Program.run(["log", directory.path], status: 2)
        #expect(nothing.errors.contains("\(directory.path) "))
        try Program.run(["log", "/nowhere"], status: 2)
    }

    @Test(
        "a lesson leaves the values in a data directory alone",
        arguments: [["lesson", "copies"], ["lecture"], ["faq", "7"]])
    func lessonOnData(arguments: [String]) throws {
        let directory = try TemporaryDirectory()
        let data = ["--data-dir", directory.path + "/d"]
        try Program.run(["run", "-"] + data, input: "cluster 1\nset x precious\n")
        let ending = try Program.run(arguments + ["--plain"] + data, input: "\n\n", status: 2)
        #expect(ending.errors.contains("/d isn't empty, and a lesson needs new nodes"))
        try Program.run(["run", "-"] + data, input: "get x\nexpect result = ok precious\n")
    }

    @Test("a data directory that is in use is rejected with its name")
    func inUse() throws {
        let directory = try TemporaryDirectory()
        let tmux = try Tmux()
        try tmux.shell("\(Program.path) --data-dir \(directory.path)/d", until: "leader n")
        let ending = try Program.run(
            ["run", "-", "--data-dir", directory.path + "/d"], input: "wait leader\n", status: 2)
        #expect(ending.errors.contains("\(directory.path)/d/n1 is in use"))
    }
}

extension CommandLineTests {
    @Test("a node that is added again on the disks of an earlier run is a new incarnation")
    func joinedServerOfEarlierRun() throws {
        let directory = try TemporaryDirectory()
        let data = directory.path + "/d"
        let first = """
            cluster 3
            option checkquorum off
            hold-timer 2 3
            wait leader 1
            set x 1
            add 4
            wait members 1 = 1,2,3,4
            wait members 2 = 1,2,3,4
            hold-timer 4
            wait leader 1
            remove 4
            wait members 1 = 1,2,3
            wipe 4
            """
        try Program.run(["run", "-", "--data-dir", data], input: first)
        let again = """
            option checkquorum off
            hold-timer 2 3
            wait leader 1
            set x 1
            add 4
            wait members 1 = 1,2,3,4
            wait converged
            """
        try Program.run(["run", "-", "--data-dir", data], input: again)
        let log = try Program.run(["log", data + "/n4"])
        #expect(log.output.contains("n4, incarnation "))
        #expect(!log.output.contains("n4, incarnation 1,"))
    }
}
