import Effort
import TestSupport
import Foundation
import Testing

/// Files that can't grow. A limit for their size stands for a full disk.
@Suite(.timeLimit(.minutes(10))) struct FullDiskTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    /// Runs lines on simulated nodes. Files can have this many KiB.
    private func session(_ lines: String, _ options: String = "", room: Int) throws -> Program.Ending {
        let line = "set -o pipefail; cd $1; (ulimit -f \(room); \"$0\" --plain --simulated \(options)) 2>&1 | cat"
        return try Program.command(["bash", "-c", line, Program.path, directory.path], input: lines)
    }

    private func text(_ name: String) throws -> String {
        try String(contentsOfFile: "\(directory.path)/\(name)", encoding: .utf8)
    }

    @Test("a script that can't be saved leaves the old one whole, and the exit status is 2")
    func save() throws {
        #expect(try session("set x 1\nsave a.raft\n", room: 1).status == 0)
        let old = try text("a.raft")
        let ending = try session("set x \(String(repeating: "y", count: 2_000))\nsave a.raft\nsave b.raft\n", room: 1)
        #expect(ending.status == 2)
        #expect(try text("a.raft") == old)
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == ["a.raft"])
    }

    @Test("a file that is saved again keeps its links and its permissions")
    func link() throws {
        let (files, path) = (FileManager.default, directory.path + "/a.raft")
        #expect(files.createFile(atPath: path, contents: nil, attributes: [.posixPermissions: 0o640]))
        try files.createSymbolicLink(atPath: directory.path + "/link.raft", withDestinationPath: "a.raft")
        #expect(try session("set x 1\nsave link.raft\n", room: 100).status == 0)
        #expect(try text("a.raft").contains("set x 1"))
        #expect(try files.attributesOfItem(atPath: path)[.posixPermissions] as? Int == 0o640)
    }

    @Test("a trace that can't grow says so once and ends with a whole line, and the session goes on")
    func trace() throws {
        let ending = try session("set x 17\nget x\n", "--trace full.jsonl", room: 2)
        #expect(ending.output.ranges(of: "full.jsonl").count == 1 && ending.output.contains("ok 17"))
        #expect(ending.status == 2)
        #expect(try text("full.jsonl").hasSuffix("}\n"))
    }

    @Test(
        "a trace opens up to its last whole line", .long,
        arguments: ["{\"at\":5,\"ev", "\0\0\0", "{\"at\0\0\0:1}\n{}\n"])
    func cut(end: String) throws {
        #expect(try session("set x 17\n", "--trace whole", room: 10_000).status == 0)
        let whole = try Program.run(["check", directory.path + "/whole"]).output
        try (text("whole") + end).write(toFile: directory.path + "/cut", atomically: false, encoding: .utf8)
        let checked = try Program.run(["check", directory.path + "/cut"]).output
        #expect(checked.hasPrefix(whole) && checked.contains("cut off"))
        let replayed = try Program.run(["replay", "--plain", directory.path + "/cut"]).output
        #expect(replayed.contains("set x 17") && replayed.contains("cut off"))
    }

    @Test(
        "output that is lost ends with an error and status 2",
        arguments: [
            "lesson commit --worksheet", "lecture --notes", "tasks", "help keys", "help --man", "--help",
            "run --simulated --lesson commit", "simulate --seed 1 --without voteOncePerTerm",
        ])
    func output(arguments: String) throws {
        let ending = try Program.command(["sh", "-c", "\"$0\" \(arguments) > /dev/full", Program.path])
        #expect(ending.status == 2 && ending.errors.contains("No space"), "\(ending.errors)")
    }

    @Test("a start that fails leaves the old trace whole")
    func failedStart() throws {
        #expect(try session("set x 1\n", "--trace old", room: 10_000).status == 0)
        let old = try text("old")
        try Program.run(["run", "-", "--on", "./missing", "--trace", directory.path + "/old"], status: 2)
        #expect(try text("old") == old)
    }

    @Test("a dashboard that has lost a file ends with the error", arguments: ["--trace", "--record"])
    func screen(option: String) throws {
        let tmux = try Tmux()
        try tmux.shell("\(Program.path) --simulated \(option) /dev/full; echo status $?", until: "leader n")
        try tmux.press("q", until: "status 2")
        #expect(try tmux.screen.contains("No space"))
    }
}
