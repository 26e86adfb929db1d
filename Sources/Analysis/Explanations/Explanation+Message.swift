import Basics
import KeyValue
import RaftCore
import RaftEvents

// Summaries of messages and entries.

extension ObservedEntry {
    /// The entry's content in words: `set x 1`.
    package var summary: String {
        switch content {
        case .text(let text): text
        case .payload(.noop): "no-op"
        case .payload(.configuration(let configuration)): "members \(configuration)"
        case .payload(.command(let bytes)): command?.operation.description ?? "unknown command of \(bytes.count) bytes"
        }
    }

    /// The entry's content as in the paper's figures of logs: `x←3`; empty for a no-op.
    package var shorthand: String {
        switch content {
        case .text(let text): ObservedEntry.shorthand(of: text)
        case .payload(.noop): ""
        case .payload(.configuration): "members"
        case .payload(.command): command?.operation.shorthand ?? "?"
        }
    }
}

extension KeyValue.Operation {
    package var shorthand: String {
        let key = Word.shown(key)
        return switch self {
        case .set(_, let value): "\(key)←\(Word.shown(value))"
        case .setIfAbsent(_, let value): "nx \(key)←\(Word.shown(value))"
        case .delete: "del \(key)"
        case .increment(_, let amount): amount < 0 ? "\(key)\(amount)" : "\(key)+\(amount)"
        case .compareAndSet(_, let old, let new): "\(key):\(Word.shown(old))→\(Word.shown(new))"
        }
    }
}

extension RecordedMessage {
    func explanation(number: UInt64) -> Explanation {
        Explanation("→ \(to) \(summary) #\(number)", nil, isRoutine ? .background : .normal, with: to)
    }

    /// Whether it is a heartbeat or an acknowledgement, which are sent all the time.
    package var isRoutine: Bool {
        switch kind {
        case .append: entries?.isEmpty != false
        case .appendResponse: !isRejection
        default: false
        }
    }

    /// A short summary that starts with kind and term: `append t7 44 set x 5`.
    package var summary: String { name.map(summary(named:)) ?? ownSummary }

    /// Returns a short summary of another program's message that starts with its name there: `MsgApp (append) t7 44 put
    /// x 5`.
    private func summary(named name: String) -> String {
        let inTerm = term == .zero ? "" : " t\(term)"
        return switch kind {
        case .voteRequest:
            "\(name) (\(isPreVote == true ? "pre-vote" : "vote") request)\(inTerm), last entry \(last?.short ?? "unknown")"
                + (ignoresLeader == true ? ", by transfer" : "")
        case .voteResponse: "\(name) (\(isGranted == true ? "granted" : "rejected"))\(inTerm)"
        case .append where entries == nil:
            name + inTerm + (context == nil ? "" : ", for a read")
                + (previous.map { " after \($0.index), commit \(commit ?? .zero)" } ?? "")
        case .append where entries?.isEmpty == true:
            "\(name) (append)\(inTerm), no entries, commit \(commit ?? .zero)"
        case .append:
            "\(name) (append)" + appendSummary.dropFirst("append".count)
                + (commit.map { $0 > .zero ? ", commit \($0)" : "" } ?? "")
        case .appendResponse where match != nil: "\(name) (ack)\(inTerm) up to \(match ?? .zero)"
        case .appendResponse where isRejection: "\(name) (reject)" + answerSummary.dropFirst("reject".count)
        case .appendResponse: name + inTerm + (context == nil ? "" : ", for a read")
        case .timeoutNow: "\(name)\(inTerm): start an election"
        case .snapshot: "\(name) (snapshot)\(inTerm) up to \(last?.index.description ?? "?")"
        case .readIndexRequest: "\(name) (read index request)"
        case .readIndexResponse: "\(name) (read index)" + (index.map { " \($0)" } ?? "")
        case .proposal: "\(name) (forwarded) " + (entries ?? []).map { $0.summary }.joined(separator: ", ")
        case .transferRequest: "\(name) (request to transfer leadership)"
        case .snapshotResponse, .other: name + inTerm
        }
    }

    private var ownSummary: String {
        switch kind {
        case .voteRequest:
            "\(isPreVote == true ? "pre-vote" : "vote") request t\(term), last entry \(last?.short ?? "unknown")"
        case .voteResponse:
            "\(isPreVote == true ? "pre-vote" : "vote") \(isGranted.map { $0 ? "granted" : "rejected" } ?? "answered") t\(term)"
        case .append: appendSummary
        case .appendResponse: answerSummary
        case .timeoutNow: "timeout now t\(term): start an election"
        case .snapshot: "snapshot t\(term) \(partSummary)"
        case .snapshotResponse: "snapshot ack t\(term): \(received ?? 0) bytes received"
        case .readIndexRequest: "read index request t\(term)"
        case .readIndexResponse: "read index t\(term): " + (index.map { "\($0)" } ?? "rejected, not the leader")
        case .proposal: "forwarded " + (entries ?? []).map { $0.summary }.joined(separator: ", ")
        case .transferRequest: "request to transfer leadership"
        case .other: "unknown message"
        }
    }

    private var appendSummary: String {
        let range = entryRange
        guard let entries, let entry = entries.first else { return "heartbeat t\(term)" }
        if previous == nil { return "append t\(term), \(entries.count.of("entry", "entries"))" }
        return range.count == 1
            ? "append t\(term) \(range.lowerBound) \(entry.summary)"
            : "append t\(term) \(range.lowerBound)…\(range.upperBound.previous)"
    }

    private var answerSummary: String {
        if let match { return "ack t\(term) up to \(match)" }
        if let lost { return "disk lost t\(term), log ends at \(lost)" }
        guard isRejection else { return "ack t\(term)" }
        // The message doesn't say whether the logs differ or the leader's term is old.
        let hint = hint.map { ", hint \($0.index)" } ?? ""
        return "reject t\(term): append after \(rejected?.description ?? "?")\(hint)"
    }

    /// A short summary of a snapshot part: `up to 40, bytes 0–511 of 2048`.
    private var partSummary: String {
        let (last, offset, count) = (last?.index.description ?? "?", offset ?? 0, count ?? 0)
        if count == 0 { return "up to \(last), how much has arrived?" }
        return "up to \(last), bytes \(offset)–\(offset + count - 1) of \(size ?? 0)"
    }
}
