import KeyValue
import RaftCore
import RaftEvents

/// The state of a client's call in words: `ok`, and `entry 7, term 2, by n3`.
package struct CallReport: Hashable, Sendable {
    /// The whole answer, or `waits`.
    package let result: String
    /// The part of Raft in it, or the reason for the wait; empty if that is unknown.
    package let detail: String

    /// Describes the answer that `state` has just applied.
    package init(_ answer: ClientReturn, _ state: ClusterState, _ recent: RecentEvents) {
        let record = recent.calls[answer.call]
        let node = (answer.node ?? record?.node).flatMap { state[$0] }
        var parts: [String] = []
        var remark = ""
        if answer.result.isAnswer, let mode = state.lastAnswered?.readMode {
            parts.append(mode.isLinearizable ? "read" : "unconfirmed read")
            if let node { parts[0] += " in term \(node.term)" }
            if mode.isLinearizable, let node, let leader = node.leader, leader != node.id {
                remark = " after asking the leader \(leader)"
            }
        } else if answer.result.isAnswer {
            // A write that was sent again may be in the log twice. The first entry has changed the store (paper §8).
            let entry = record?.entries.first { node?.log.term(at: $0.index) == $0.term }
            if let entry { parts.append(entry.words) }
            if let entry, let node { remark = node.remarkOnRepeat(of: entry) }
        } else if answer.result == .unknown, let entry = record?.entry {
            parts.append("it became " + entry.words)
        }
        if let node, answer.result.isAnswer { parts.append("by \(node.id)") }
        result = answer.result.wholeWords
        detail = parts.joined(separator: ", ") + (CallReport.overlap(of: answer, recent) ?? remark)
    }

    /// Returns a remark if the call began before an earlier one had ended, so that either may have taken effect first.
    package static func overlap(of answer: ClientReturn, _ recent: RecentEvents) -> String? {
        guard answer.result.isAnswer, let earlier = recent.calls[answer.call]?.overlapped else { return nil }
        return "; overlapped \(earlier.abridged.line.brief)"
    }

    /// Describes why a call has no answer yet.
    package init(waiting call: UInt64, _ state: ClusterState, _ recent: RecentEvents) {
        result = "waits"
        detail = CallReport.reason(for: recent.calls[call], in: state)
    }

    private static func reason(for record: RecentCalls.Record?, in state: ClusterState) -> String {
        if state.rate == 0 { return "the clock is frozen; thaw starts it" }
        let asked = record?.node.flatMap { state[$0] }
        if let asked, asked.isPaused { return "\(asked.id) is paused" }
        guard let record, let leader = asked, leader.standing == .leader else {
            guard state.hasMajority else { return "no majority of the nodes can talk" }
            if let asked, !state.hasMajority(around: asked.id) { return "\(asked.id) can't reach a majority" }
            return state.leader.map { "the leader \($0.id) hasn't answered yet" } ?? "no leader is elected yet"
        }
        let isCutOff = !state.canReachMajority(leader)
        guard let entry = record.entry, entry.term == leader.term else {
            if isCutOff { return "\(leader.id) can't reach a majority" }
            return "\(leader.id) " + (record.call.request.isRead ? "checks that it still leads" : "has the request")
        }
        let needed = (leader.members ?? state.members).majority
        let count = state.copies(of: entry.index, knownTo: leader)
        guard count > 0 else { return "\(leader.id) writes entry \(entry.index) to its disk" }
        let copies = count.of("copy", "copies")
        let end = isCutOff ? "and reaches no majority" : "and needs \(needed)"
        return "\(leader.id) knows of \(copies), \(end)"
    }
}

extension NodeState {
    /// Returns a remark if one of the next entries has the same write again; otherwise an empty text.
    fileprivate func remarkOnRepeat(of entry: LogPosition) -> String {
        guard let first = log.entry(at: entry.index)?.command, !first.client.isEmpty else { return "" }
        let again = (1...16).map { entry.index.advanced(by: $0) }.first { index in
            log.entry(at: index)?.command.map { $0.client == first.client && $0.sequence == first.sequence } ?? false
        }
        return again.map { "; entry \($0) is a retry" } ?? ""
    }
}

extension LogPosition {
    fileprivate var words: String { "entry \(index), term \(term)" }
}

extension ClientResult {
    fileprivate var wholeWords: String {
        switch self {
        case .value(let value): Word.quoted(value)
        case .keys(let keys): keys.isEmpty ? "no keys" : keys.map { Word.quoted($0) }.joined(separator: " ")
        case .mismatch(let value?): "not changed, the value is \(Word.quoted(value))"
        default: wordsWithLeader
        }
    }
}
