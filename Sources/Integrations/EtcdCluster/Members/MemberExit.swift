import Essentials
import Platform

/// The end of a member's process.
struct MemberExit: Hashable, Sendable, CustomStringConvertible {
    /// The exit status of the process; `nil` if a signal ended it.
    var status: Int32?
    var signal: Int32?
    /// The reason according to etcd's log.
    var reason: String?

    /// An end as `waitpid` reports it.
    ///
    /// - Parameter log: The end of the member's log.
    init(_ code: Int32, log: @autoclosure () -> String) {
        let number = code & 0x7f
        if number == 0 { status = code >> 8 & 0xff } else { signal = number }
        // A killed process couldn't log a reason.
        reason = signal == SIGKILL ? nil : MemberExit.reason(in: log())
    }

    private static let removal = "the member was removed from the cluster"

    /// Whether the member ended because it was removed from its cluster.
    var wasRemoved: Bool { reason == MemberExit.removal }

    /// The end of a sentence like "n1 ended with status 1: bind: address already in use".
    var description: String {
        let end = signal.map { "was ended by signal \($0)" } ?? "ended with status \(status ?? 0)"
        return reason.map { "\(end): \($0)" } ?? end
    }

    /// Returns the reason why etcd ended, from its log: the last fatal line. Without one, the first line that isn't
    /// JSON (such as `panic: …` or an error about a flag). Without that, the last line.
    static func reason(in log: String) -> String? {
        let lines = log.split(whereSeparator: \.isNewline)
        let records = lines.suffix(100).map { try? JSONDecoder().decode(LogRecord.self, from: Data($0.utf8)) }
        if let fatal = records.last(where: { $0?.isFatal == true }) { return fatal?.text }
        // A removed member exits normally, and logs this among many other lines.
        if log.contains("member has been permanently removed") { return removal }
        if let plain = lines.first(where: { !$0.hasPrefix("{") }) { return String(plain.prefix(300)) }
        return records.last??.text
    }
}

/// A line of etcd's log.
private struct LogRecord: Decodable {
    var level: String
    var msg: String
    var error: String?

    var isFatal: Bool { level == "fatal" || level == "panic" }

    /// The message with its error. "discovery failed" precedes every error during a start, whatever the cause.
    var text: String {
        guard let error else { return msg }
        return msg == "discovery failed" ? error : "\(msg): \(error)"
    }
}
