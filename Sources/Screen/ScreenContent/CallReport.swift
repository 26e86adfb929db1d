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
    ///
    /// - Parameter isStale: True for a stale read. A write that it has overlapped isn't the one that it has missed.
    package init(_ answer: ClientReturn, _ state: ClusterState, _ recent: RecentEvents, isStale: Bool = false) {
        let record = recent.calls[answer.call]
        let node = (answer.node ?? record?.node).flatMap { state[$0] }
        var parts: [String] = []
        var remark = ""
        if answer.result.isAnswer, let mode = state.lastAnswered?.readMode {
            parts.append(mode.isLinearizable ? "read" : "unconfirmed read")
            // A leader that trusts itself may hear of a later term right after it has answered.
            if let node {
                parts[0] += " in term \(mode == .leader ? recent.ledTerms[node.id] ?? node.term : node.term)"
            }
            if mode.isLinearizable, let node, let leader = node.leader, leader != node.id {
                remark = " after asking the leader \(leader)"
            }
        } else if answer.result.isAnswer {
            // A write that was sent again may be in the log twice. The first entry has changed the store (paper §8).
            let entry = record?.firstEntry(on: node)
            if let entry { parts.append(entry.words) }
            if let entry, let node { remark = node.remarkOnRepeat(of: entry) }
        } else if answer.result == .unknown, let record, recent.calls.hasAnsweredRetry(record) {
            parts.append("its retry has the answer")
        } else if answer.result == .unknown, let entry = record?.entry {
            parts.append("the client can't know the fate of entry \(entry.index)")
        } else if answer.result.isRedirect, let node, !state.members.contains(node.id) {
            parts.append("\(node.id) is no member")
        }
        if let node, answer.result.isAnswer { parts.append("by \(node.id)") }
        if recent.isEarlierAnswer(answer, in: state) { parts = ["the earlier answer: this retry changed nothing"] }
        result = answer.result.wholeWords(for: state.lastAnswered)
        let overlap = isStale ? nil : CallReport.overlap(of: answer, recent)
        detail = parts.joined(separator: ", ") + (overlap ?? remark)
    }

    /// Returns a remark if the call began before an earlier one had ended, so that either may have taken effect first.
    package static func overlap(of answer: ClientReturn, _ recent: RecentEvents) -> String? {
        guard answer.result.isAnswer, let earlier = recent.calls[answer.call]?.overlapped else { return nil }
        let isAlike = earlier == recent.calls[answer.call]?.call.request
        return "; overlapped \(isAlike ? "another " : "")\(earlier.abridged.line.brief)"
    }

    /// Describes why a call has no answer yet.
    package init(waiting call: UInt64, _ state: ClusterState, _ recent: RecentEvents) {
        result = "waits"
        detail = CallReport.reason(for: recent.calls[call], in: state, recent)
    }

    private static func reason(for record: RecentCalls.Record?, in state: ClusterState, _ recent: RecentEvents)
        -> String
    {
        func lack(of node: NodeState) -> String {
            if node.role == .leader, recent.isReplaced(node, in: state) { return "is a replaced leader" }
            return state.isHeardByMajority(node) ? "hears no majority" : "reaches no majority"
        }
        func isInTouchWithLeader(_ node: NodeState) -> Bool {
            state.ableLeader.map { state.reaches(node, from: $0) } ?? false
        }
        if state.rate == 0 { return "the clock is frozen; thaw starts it" }
        let asked = record?.node.flatMap { state[$0] }
        if let asked, asked.isPaused { return "\(asked.id) is paused" }
        if record?.call.request.readMode == .local { return "the client looks for a node that answers" }
        let isConfirmedRead = record?.call.request.readMode?.isLinearizable == true
        if isConfirmedRead, state.shows(.algorithm), let leader = state.leader, leader.commitTerm != leader.term,
            state.canReachMajority(leader),
            asked?.leader ?? leader.id == leader.id
        {
            return "\(leader.id) must first commit an entry of its term"
        }
        guard let record, let leader = asked, leader.standing == .leader else {
            guard state.hasMajority else { return "no majority can take part" }
            if let asked, !state.hasMajority(around: asked.id), !isInTouchWithLeader(asked) {
                return "\(asked.id) \(lack(of: asked))"
            }
            if let asked, asked.isRunning, isConfirmedRead, let leader = asked.leader {
                return "\(asked.id) needs the commit index of \(leader), and the entries up to it"
            }
            return state.leaders.isEmpty ? "no leader is elected yet" : "the client looks for the leader"
        }
        let isCutOff = !state.canReachMajority(leader)
        guard let entry = record.entry, entry.term == leader.term else {
            if isCutOff { return "\(leader.id) \(lack(of: leader))" }
            return "\(leader.id) "
                + (isConfirmedRead && leader.readRound != nil ? "checks that it still leads" : "has the request")
        }
        let tally = state.copies(of: entry.index, knownTo: leader)
        let count = tally.yes.count
        guard count > 0 || leader.disk != .ok else { return "\(leader.id) writes entry \(entry.index) to its disk" }
        let copies = tally.copiesInWords + (recent.retries.contains(entry) ? " of the retry" : "")
        let end = isCutOff ? "and \(lack(of: leader))" : "and needs \(tally.needInWords)"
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

extension Bytes {
    /// True for a value that `incr` accepts.
    var isInteger: Bool { Int64(String(decoding: self, as: UTF8.self)) != nil }
}

extension LogPosition {
    fileprivate var words: String { "entry \(index), term \(term)" }
}

extension ClientResult {
    private static func reason(for value: Bytes, rejecting request: Request?) -> String {
        switch request {
        case .write(.setIfAbsent)?: "held by \(Word.quoted(value))"
        case .write(.increment)? where !value.isInteger: "the value \(Word.quoted(value)) isn't an integer"
        default: "the value is \(Word.quoted(value))"
        }
    }

    fileprivate func wholeWords(for request: Request?) -> String {
        switch self {
        case .value(let value): Word.quoted(value)
        case .keys(let keys): keys.isEmpty ? "no keys" : keys.map { Word.quoted($0) }.joined(separator: " ")
        case .mismatch(let value?): "not changed, " + ClientResult.reason(for: value, rejecting: request)
        default: wordsWithLeader(for: request)
        }
    }
}
