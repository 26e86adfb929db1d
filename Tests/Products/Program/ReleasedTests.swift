import Effort
import TestSupport
import Foundation
import Testing

/// Files and options of the released versions.
@Suite(.timeLimit(.minutes(10))) struct ReleasedTests {
    /// Runs a command in a new directory, with a file of a released version as its input.
    static func unpack(_ name: String, of version: Released, with command: String) throws -> TemporaryDirectory {
        let directory = try TemporaryDirectory()
        let script = "cd \"$1\" && < \"$0\" \(command)"
        let ending = try Program.command(["sh", "-c", script, "\(version.directory)/\(name)", directory.path])
        try #require(ending.status == 0, "\(ending.errors)")
        return directory
    }

    /// Plays a script on the disks in `directory`. All its expectations must hold.
    private func play(_ script: String, on directory: String) throws {
        try Program.run(["run", "-", "--data-dir", directory], input: script)
    }

    @Test(
        "disks of a released version open whole, can be changed, and keep old and new data",
        arguments: Effort.sample(of: Released.all))
    func disks(version: Released) throws {
        let directory = try ReleasedTests.unpack("disks.tar.gz", of: version, with: "gzip -dc | tar -x")
        let clusters = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        #expect(clusters.count == 2)
        for name in clusters {
            let disks = "\(directory.path)/\(name)"
            let reads = try version.text("\(name).raft")
            try play(reads + "set new 1\nkill leader\nwait leader\nset newer 2\nundo\nwait converged\n", on: disks)
            try play(reads + "get new\nexpect result = ok 1\nget newer\nexpect result = ok 2\n", on: disks)
        }
    }

    @Test("a node that has halted in a released version because of a lost disk stays halted")
    func haltedDisk() throws {
        let directory = try ReleasedTests.unpack("halted.tar.gz", of: .sixth, with: "gzip -dc | tar -x")
        let arguments = ["run", "-", "--data-dir", directory.path + "/halted"]
        let output = try Program.run(arguments, input: "wait leader\n", status: 1).output
        #expect(output.contains("n3 halts: its disk was replaced (it acknowledged 4, its log ends at 0)"), "\(output)")
    }

    @Test(
        "traces of a released version open whole, and end in the same state", arguments: Effort.sample(of: Released.all)
    )
    func traces(version: Released) throws {
        let lines = try version.lines("traces").map { $0.split(separator: ": ", maxSplits: 1).map(String.init) }
        for (name, lines) in Dictionary(grouping: lines, by: \.[0]) {
            let directory = try ReleasedTests.unpack("\(name).ndjson.gz", of: version, with: "gzip -dc > trace")
            let trace = directory.path + "/trace"
            // Some traces show a broken property, which changes the exit status.
            let check = try Program.run(["check", trace], status: nil)
            let isWhole = check.output.contains("checked: \(lines[0][1]) of clients\n")
            #expect(isWhole, "\(name): \(check.output)\(check.errors)")
            let conditions = lines.dropFirst().map { $0[1] }
            let input = conditions.map { "expect \($0)\n" }.joined()
            let output = try Program.run(["replay", "--plain", trace], input: input).output
            // Before the answers, the program prints the events.
            let answers = output.split(separator: "\n").suffix(conditions.count)
            #expect(answers.count == conditions.count, "\(name)")
            for (condition, answer) in zip(conditions, answers) {
                #expect(answer.hasPrefix("yes: "), "\(name): \(condition): \(answer)")
            }
        }
    }

    @Test("a session that a released version saved can be played", .long, arguments: Released.all)
    func session(version: Released) throws {
        let ending = try Program.run(["run", "\(version.directory)/session.raft"])
        #expect(ending.output.contains("get x → ok 2\n"))
    }

    @Test("a session that a released version saved with a lock, an undo, traffic and chaos has the same answers", .long)
    func sessionWithChaos() throws {
        let script = Released.tenth.directory + "/session.raft"
        let output = try Program.run(["run", "--simulated", "--strict", script]).output
        let answers = [
            "setnx lock alice → ok", "setnx lock bob → mismatch alice", "incr stock -2 → ok -2", "get lock → ok alice",
            "get x → ok 2",
        ]
        for answer in answers { #expect(output.contains(answer + "\n"), "\(output)") }
    }

    @Test("a copy of a released version's lesson still passes", .long, arguments: [[], ["--paper"]] as [[String]])
    func lesson(options: [String]) throws {
        try Program.run(["run", "--simulated", "\(Released.fourth.directory)/split-vote.raft"] + options)
        for version in [Released.sixth, .seventh, .eighth, .ninth, .tenth, .eleventh] {
            try Program.run(["run", "--simulated", "\(version.directory)/figure-7.raft"] + options)
        }
    }

    @Test(
        "every subcommand and option of a released version is still there")
    func options() throws {
        let options = try Released.latest.lines("options").map { $0.split(separator: " ").map(String.init) }
        for (subcommand, options) in Dictionary(grouping: options, by: \.[0]) {
            let help = try Program.run([subcommand, "--help"]).output
            for option in options { #expect(help.contains(option[1]), "\(subcommand) \(option[1])") }
        }
    }

    @Test("every key of a released version is still there")
    func keys() throws {
        let help = try Program.run(["help", "keys"]).output.split(separator: "\n")
        for key in try Released.latest.lines("keys") { #expect(help.contains { $0.hasPrefix("  \(key) ") }, "\(key)") }
    }
}
