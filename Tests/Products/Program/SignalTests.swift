import TestSupport
import Foundation
import Platform
import Testing

/// The program among shells and service managers.
@Suite(.timeLimit(.minutes(10))) struct SignalTests {
    /// Starts a long script, and sends it signals when it has begun. Returns the signal that has ended the process.
    private func ending(after signals: [Int32], under starter: String) throws -> Int32 {
        let directory = try TemporaryDirectory()
        let script = directory.path + "/long.raft"
        try "cluster 1\nwait leader\nsleep 600s\n".write(toFile: script, atomically: false, encoding: .utf8)
        let pipe = try PrivatePipe()
        defer { close(pipe.reader) }
        let process = try ChildProcess.start(
            starter, [Program.path, "run", script], environment: ["TMPDIR": directory.path],
            descriptors: [nil, pipe.writer, nil])
        close(pipe.writer)
        RealTime.wait(forReadable: [pipe.reader])
        for signal in signals { kill(process, signal) }
        return ChildProcess.wait(for: process) & 0x7f
    }

    @Test("a command dies of its signal, so that a shell's loop ends", arguments: [SIGINT, SIGTERM, SIGHUP])
    func dies(signal: Int32) throws {
        #expect(try ending(after: [signal], under: "env") == signal)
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
