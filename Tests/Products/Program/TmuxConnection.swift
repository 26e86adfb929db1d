import Foundation
import Platform

/// A control client of a tmux server. It runs commands without a new process, and signals the output of the pane.
final class TmuxConnection {
    private let process: pid_t
    private let commands: Int32
    private let answers: Int32
    /// A pipe with a copy of the pane's output.
    private let output: Int32
    private var unread: ArraySlice<UInt8> = []

    /// - Parameter directory: A place for the pipe.
    init(to socket: String, in directory: String) throws {
        // A write to a client that has ended must throw, and not end the tests.
        signal(SIGPIPE, SIG_IGN)
        let (commands, answers) = (try PrivatePipe(), try PrivatePipe())
        defer { for end in [commands.reader, answers.writer] { close(end) } }
        // A client that gets the output itself would block the pane while it doesn't read.
        process = try ChildProcess.start(
            "tmux", ["-u", "-L", socket, "-C", "attach", "-f", "no-output,ignore-size"],
            environment: ProcessInfo.processInfo.environment, descriptors: [commands.reader, answers.writer, nil],
            group: getpgrp())
        self.commands = commands.writer
        self.answers = answers.reader
        mkfifo(directory + "/output", 0o600)
        output = open(directory + "/output", O_RDWR | O_NONBLOCK | O_CLOEXEC)
        _ = try readAnswer()
        try run(["pipe-pane", "exec cat > '\(directory)/output'"])
    }

    deinit {
        for descriptor in [commands, answers, output] { close(descriptor) }
        kill(process, SIGKILL)
        ChildProcess.wait(for: process)
    }

    /// Runs a command of tmux, and returns what it prints.
    @discardableResult
    func run(_ words: [String]) throws -> String {
        let line = Array((words.map(TmuxConnection.quoted).joined(separator: " ") + "\n").utf8)
        guard write(commands, line, line.count) == line.count else { throw TmuxError(description: "tmux has ended") }
        return try readAnswer()
    }

    /// Returns when the pane has new output. It returns after a tenth of a second, too, because a condition may be
    /// about something else than the screen.
    func waitForOutput() {
        RealTime.wait(forReadable: [output], nanoseconds: 100_000_000)
        var block = [UInt8](repeating: 0, count: 1 << 16)
        while read(output, &block, block.count) == block.count {}
    }

    /// Writes each byte as an octal number, so that tmux interprets nothing.
    private static func quoted(_ word: String) -> String {
        "\"" + word.utf8.map { "\\\($0 >> 6)\($0 >> 3 & 7)\($0 & 7)" }.joined() + "\""
    }

    /// Reads the lines between `%begin` and `%end`. Other lines are notifications.
    private func readAnswer() throws -> String {
        var line = try readLine()
        while !line.hasPrefix("%begin ") { line = try readLine() }
        let name = line.dropFirst("%begin ".count)
        var answer = ""
        while true {
            line = try readLine()
            if line == "%end \(name)" { return answer }
            if line == "%error \(name)" { throw TmuxError(description: "tmux: \(answer)") }
            answer += line + "\n"
        }
    }

    private func readLine() throws -> String {
        while true {
            if let end = unread.firstIndex(of: UInt8(ascii: "\n")) {
                defer { unread = unread[(end + 1)...] }
                return String(decoding: unread[..<end], as: UTF8.self)
            }
            var block = [UInt8](repeating: 0, count: 1 << 16)
            let count = read(answers, &block, block.count)
            guard count > 0 else { throw TmuxError(description: "tmux has ended") }
            unread = ArraySlice(Array(unread) + block[..<count])
        }
    }
}
