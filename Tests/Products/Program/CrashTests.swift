import Effort
import Foundation
import Platform
import TestSupport
import Testing

/// The terminal after a crash.
@Suite(.timeLimit(.minutes(10)))
struct CrashTests {
    /// A race decides whether a frame would be drawn, so this takes several attempts.
    @Test("after a crash, the rest of a frame isn't drawn over the shell's screen", .long, arguments: 1...8)
    func slowTerminal(attempt: Int) throws {
        let terminal = try SlowTerminal(running: ["--simulated", "--speed", "1", "--nodes", "9", "--details"])
        terminal.read { $0.contains("LEADER") }
        // Each of these signals causes a whole frame, and the terminal can't keep up with them.
        let backlog = terminal.output.count + 50_000
        terminal.read { output in
            kill(terminal.process, SIGWINCH)
            return output.utf8.count > backlog
        }
        kill(terminal.process, SIGABRT)
        terminal.read { _ in false }
        let parts = terminal.output.split(separator: Array("\u{1b}[?1049l".utf8))
        let rest = String(decoding: try #require(parts.dropFirst().last), as: UTF8.self)
        #expect(rest.hasSuffix("\r\u{1b}[K") && rest.utf8.count < 30, "\(rest.debugDescription)")
    }
}

/// The program in a large terminal that reads its output in small pieces.
private final class SlowTerminal {
    let process: pid_t
    private(set) var output: [UInt8] = []
    private let home: TemporaryDirectory
    private let reader: Int32

    init(running arguments: [String]) throws {
        var (reader, writer): (Int32, Int32) = (0, 0)
        var size = winsize(ws_row: 70, ws_col: 240, ws_xpixel: 0, ws_ypixel: 0)
        try #require(openpty(&reader, &writer, nil, nil, &size) == 0)
        defer { close(writer) }
        self.reader = reader
        home = try TemporaryDirectory()
        let environment = ["HOME": home.path, "TMPDIR": home.path, "TERM": "xterm-256color", "LC_ALL": "C.UTF-8"]
        process = try ChildProcess.start(
            "/bin/sh", ["-c", #"ulimit -c 0; exec "$0" "$@""#, Program.path] + arguments, environment: environment,
            descriptors: [writer, writer, writer])
    }

    deinit {
        kill(process, SIGKILL)
        close(reader)
        ChildProcess.wait(for: process)
    }

    /// Reads until `isEnough` returns true for the output so far, or the program has ended.
    func read(until isEnough: (String) -> Bool) {
        var piece = [UInt8](repeating: 0, count: 256)
        while !isEnough(String(decoding: output, as: UTF8.self)) {
            let count = Platform.read(reader, &piece, piece.count)
            guard count > 0 else { return }
            output += piece[..<count]
            RealTime.sleep(nanoseconds: 1_000_000)
        }
    }
}
