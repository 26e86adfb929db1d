import Foundation
import Platform

/// A control client of a tmux server. It runs commands without a new process, and follows the output of the pane.
///
/// tmux sends the pane's output and the answers to commands in one stream, in the order in which it has handled them. So
/// the connection knows whether the program was in the middle of a frame when a command ran.
final class TmuxConnection {
    private let process: pid_t
    private let commands: Int32
    private let replies: TmuxReplies

    init(to socket: String) throws {
        // A write to a client that has ended must throw, and not end the tests.
        signal(SIGPIPE, SIG_IGN)
        let (commands, answers) = (try PrivatePipe(), try PrivatePipe())
        defer { for end in [commands.reader, answers.writer] { close(end) } }
        process = try ChildProcess.start(
            "tmux", ["-u", "-L", socket, "-C", "attach", "-f", "ignore-size"],
            environment: ProcessInfo.processInfo.environment, descriptors: [commands.reader, answers.writer, nil],
            group: getpgrp())
        self.commands = commands.writer
        replies = TmuxReplies(from: answers.reader)
        _ = try replies.next()
    }

    deinit {
        close(commands)
        kill(process, SIGKILL)
        ChildProcess.wait(for: process)
    }

    /// Runs a command of tmux.
    @discardableResult
    func run(_ words: [String]) throws -> TmuxReplies.Answer {
        let line = Array((words.map(TmuxConnection.quoted).joined(separator: " ") + "\n").utf8)
        guard write(commands, line, line.count) == line.count else { throw TmuxError(description: "tmux has ended") }
        return try replies.next()
    }

    /// Returns when the pane has new output, and isn't in the middle of a frame. It returns after a tenth of a second,
    /// too, because a condition may be about something else than the screen.
    func waitForOutput() { replies.waitForOutput(nanoseconds: 100_000_000) }

    /// Writes each byte as an octal number, so that tmux interprets nothing.
    private static func quoted(_ word: String) -> String {
        "\"" + word.utf8.map { "\\\($0 >> 6)\($0 >> 3 & 7)\($0 & 7)" }.joined() + "\""
    }
}
