import TestSupport
import Foundation
import Platform
import Testing

/// The program among shells and service managers.
@Suite(.timeLimit(.minutes(10))) struct SignalTests {
    /// Starts a long script, or with `isPlain` a session that waits for input, and sends it signals when it has begun.
    /// Checks that it leaves no files behind. Returns the signal that has ended the process.
    private func ending(after signals: [Int32], under starter: String, isPlain: Bool = false) throws -> Int32 {
        let directory = try TemporaryDirectory()
        let script = directory.path + "/long.raft"
        try "cluster 1\nwait leader\nsleep 600s\n".write(toFile: script, atomically: false, encoding: .utf8)
        let input = try PrivatePipe()
        let output = try PrivatePipe()
        defer { for end in [input.reader, input.writer, output.reader] { close(end) } }
        let process = try ChildProcess.start(
            starter, [Program.path] + (isPlain ? ["--plain"] : ["run", script]),
            environment: ["TMPDIR": directory.path], descriptors: [input.reader, output.writer, nil])
        close(output.writer)
        RealTime.wait(forReadable: [output.reader])
        for signal in signals { kill(process, signal) }
        let status = ChildProcess.wait(for: process)
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == ["long.raft"])
        return status & 0x7f
    }

    @Test(
        "a command dies of its signal, so that a shell's loop ends, and leaves no files behind",
        arguments: [SIGINT, SIGTERM, SIGHUP], [false, true])
    func dies(signal: Int32, isPlain: Bool) throws {
        #expect(try ending(after: [signal], under: "env", isPlain: isPlain) == signal)
    }

    @Test("under nohup, a command outlives its terminal")
    func nohup() throws {
        #expect(try ending(after: [SIGHUP, SIGTERM], under: "nohup") == SIGTERM)
    }

    @Test("with closed standard streams, no output lands in the program's files")
    func closedStreams() throws {
        let directory = try TemporaryDirectory()
        let line = "\"$0\" run --simulated --lesson commit --trace $1/trace <&- >&- 2>&- && \"$0\" check $1/trace"
        let ending = try Program.command(["sh", "-c", line, Program.path, directory.path])
        #expect(ending.status == 0, "\(ending.errors)")
    }
}
