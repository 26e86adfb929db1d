// Commitment (paper §5.3, §5.4.2).

extension Raft {
    /// Commits the entries that a majority of the voters has on disk, if the last of them is of the leader's own term
    /// (paper §5.4.2). Entries of earlier terms could still be replaced (Figure 8). They are committed together with
    /// the next entry of this term.
    mutating func maybeCommit() {
        guard case .leader(let leadership) = role else { return }
        let index = majorityIndex(leadership)
        guard index > commitIndex, let term = log.term(at: index) else { return }
        let stored = configuration.voters.count { storedIndex(of: $0, leadership) >= index }
        guard term == currentTerm || !enforces(.commitOnlyOwnTerm) else {
            guard leadership.heldBack < index else { return }
            leaderState?.heldBack = index
            let voters = configuration.voters.count
            return emit(.heldBack(HeldBack(index: index, entryTerm: term, stored: stored, voters: voters)))
        }
        reportSkips(at: index) { $0.majorityIndex(leadership) >= index }
        if term != currentTerm { skip(.commitOnlyOwnTerm, at: index) }
        commit(to: index, stored: stored)
        startEarlyReads()
        continueMembershipChange()
    }

    /// The last entry that a majority of the voters has on disk.
    private func majorityIndex(_ leadership: LeaderState) -> LogIndex {
        let rule = enforces(.majorityCommits) ? Configuration.majority(of:) : Raft.half(of:)
        return decidingConfiguration.index(reachedBy: rule) { storedIndex(of: $0, leadership) }
    }

    /// The last entry known to be on the voter's disk; zero if the voter's acknowledgements don't count. For the leader
    /// itself, too, only its disk counts (thesis §10.2.1).
    private func storedIndex(of voter: NodeID, _ leadership: LeaderState) -> LogIndex {
        if voter == id {
            guard isCounted(id, incarnation) else { return .zero }
            return enforces(.persistBeforeReply) ? durableIndex : log.lastIndex
        }
        guard let index = leadership.index(of: voter) else { return .zero }
        let progress = leadership.peers[index]
        return isCounted(progress) ? progress.match : .zero
    }

    /// Advances a follower's commit index to the leader's, but only as far as this message proves the logs to match
    /// (paper Figure 2, AppendEntries 5).
    mutating func advanceCommit(to leaderCommit: LogIndex, proven: LogIndex) {
        let index = min(leaderCommit, enforces(.commitOnlyProven) ? proven : log.lastIndex)
        guard index > commitIndex else { return }
        if index > proven { skip(.commitOnlyProven, at: proven) }
        commit(to: index, stored: nil)
    }

    /// Halts this node because its state machine can't apply the committed entry at `index`.
    ///
    /// - Returns: The violation, for the host to report.
    public mutating func haltUnable(toApply index: LogIndex, _ reason: String) -> Violation {
        let violation = Violation.invariant(
            "can't apply committed entry \(index) of term \(log[index].term): \(reason)")
        halt(violation)
        return violation
    }

    private mutating func commit(to index: LogIndex, stored: Int?) {
        guard index <= log.lastIndex else { return halt(.commitBeyondLog(commit: index, last: log.lastIndex)) }
        let from = commitIndex
        commitIndex = index
        emit(.committed(Committed(from: from, to: index, stored: stored, voters: configuration.voters.count)))
    }
}
