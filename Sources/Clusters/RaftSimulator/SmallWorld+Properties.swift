import RaftAudit
import RaftCore

// Checks the properties of a small world. ``HistoryVariables`` checks those that need the history.

extension SmallWorld {
    /// Returns what a step adds to the history.
    func addition(by move: Move, before: Raft, after: Raft, _ messages: [Message]) -> HistoryVariables.Addition {
        var addition = HistoryVariables.Addition(node: after.id, term: after.currentTerm)
        addition.isCommand = move.kind == .command
        addition.isCrash = move.kind == .crash
        addition.isSnapshot = move.kind == .snapshot
        addition.isChange = move.kind == .change && before.log != after.log
        addition.votes = messages.compactMap { $0.vote }
        let isLeader = after.role.name == .leader
        if isLeader, before.role.name != .leader || before.currentTerm != after.currentTerm {
            addition.electedWith = before.log
        }
        if move.kind != .crash, after.commitIndex > before.commitIndex, after.commitIndex <= after.log.lastIndex {
            // Of the entries in a leader's snapshot, only the last one's position is known.
            if after.log.base.index > before.commitIndex, after.log.base != before.log.base {
                addition.installed = after.log.base
            }
            let first = max(before.commitIndex.next, after.log.firstIndex)
            let count = first.previous.distance(to: after.commitIndex)
            addition.commits = (first, after.log.entries(from: first, maxCount: count))
        }
        return addition
    }

    /// Returns the property that a node's step breaks without regard to other nodes or the history, if any.
    func broken(by move: Move, before: Raft, after: Raft) -> Broken? {
        let node = after.id
        if let violation = after.violation { return Broken(violation.property, "\(node) halts: \(violation)") }
        guard move.kind != .crash else { return nil }
        if after.currentTerm < before.currentTerm {
            return Broken(
                .monotone, FindingSentence.decreasedTerm(of: node, from: before.currentTerm, to: after.currentTerm))
        }
        if after.commitIndex < before.commitIndex {
            return Broken(
                .monotone, FindingSentence.decreasedCommit(of: node, from: before.commitIndex, to: after.commitIndex))
        }
        if before.role.name == .leader, after.role.name == .leader, let index = firstDifference(before.log, after.log) {
            return Broken(
                .leaderAppendOnly, FindingSentence.removedEntry(index, by: node, in: after.currentTerm))
        }
        guard settings.rules == .all, let violation = after.checkInvariants() else { return nil }
        return Broken(violation.property, "\(node): \(violation)")
    }

    /// Returns the first index at which `before` has an entry, and `after` has a different one or none.
    private func firstDifference(_ before: Log, _ after: Log) -> LogIndex? {
        var index = max(before.firstIndex, after.firstIndex)
        while index <= before.lastIndex {
            if index > after.lastIndex || before[index] != after[index] { return index }
            index = index.next
        }
        return nil
    }

    /// Checks that two logs with an entry of the same index and term are identical up to it (paper §5.3, Figure 3).
    func brokenLogMatching(in state: State, changedAt changed: Int) -> Broken? {
        let one = servers[state.servers[changed]].raft
        for (otherIndex, number) in state.servers.enumerated() where otherIndex != changed {
            let other = servers[number].raft
            guard let (index, difference) = mismatch(one.log, other.log) else { continue }
            let term = one.log[index].term
            return Broken(
                .logMatching,
                "\(one.id) and \(other.id) both have an entry \(index) of term \(term), but their logs differ at \(difference)"
            )
        }
        return nil
    }

    /// Returns an index at which both logs have an entry of the same term, and an index up to it at which they differ.
    private func mismatch(_ one: Log, _ other: Log) -> (index: LogIndex, difference: LogIndex)? {
        var index = max(one.firstIndex, other.firstIndex)
        var difference: LogIndex?
        while index <= min(one.lastIndex, other.lastIndex) {
            if difference == nil, one[index] != other[index] { difference = index }
            if let difference, one[index].term == other[index].term { return (index, difference) }
            index = index.next
        }
        return nil
    }
}

extension Message {
    /// The vote in the message: a candidate's vote for itself, or one that is granted to another node.
    fileprivate var vote: (term: Term, candidate: NodeID)? {
        switch body {
        case .voteRequest(let request) where request.poll == .vote: (term, from)
        case .voteResponse(let response) where response.poll == .vote && response.isGranted: (term, to)
        case .voteRequest, .voteResponse, .append, .appendResponse, .timeoutNow, .snapshot, .snapshotResponse,
            .readIndexRequest, .readIndexResponse:
            nil
        }
    }
}
