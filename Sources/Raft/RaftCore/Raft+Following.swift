// The follower's side of log replication (paper §5.3, Figure 2: AppendEntries).

extension Raft {
    /// Handles AppendEntries: stores the leader's entries or rejects them.
    mutating func handleAppend(_ append: AppendEntries, from message: Message) {
        let leader = message.from
        guard follow(message), !haltIfDiskIsLost(acknowledged: append.acknowledged, by: message),
            let append = withoutCompacted(append)
        else { return }
        guard isMatched(append.previous) else { return reject(append, from: leader, isEarlierTerm: false) }
        reportSkips(at: append.previous.index) { $0.isMatched(append.previous) }
        discardIncoming()
        guard store(append) else { return }
        let proven = append.previous.index.advanced(by: append.entries.count)
        advanceCommit(to: append.commit, proven: proven)
        acknowledge(append, proven: proven, to: leader)
    }

    /// Follows the sender as the leader of this term (paper §5.2). If the term has another leader already, halts and
    /// returns `false`.
    mutating func follow(_ message: Message) -> Bool {
        let leader = message.from
        switch role {
        // Only without ``Rule/refuseEarlierTerm``. The node obeys the sender, which doesn't lead this term.
        case .follower where message.term < currentTerm: break
        case _ where message.term < currentTerm: becomeFollower(leader: nil, .leaderDiscovered, peer: leader)
        case .leader:
            halt(.twoLeaders(term: currentTerm, one: id, other: leader))
            return false
        case .candidate, .preCandidate:
            becomeFollower(leader: leader, .leaderDiscovered, peer: leader)
        case .follower(var following):
            if following.leader == nil {
                following.leader = leader
                role = .follower(following)
                emit(.roleChanged(RoleChange(role: .follower, reason: .leaderDiscovered, peer: leader)))
            } else if let known = following.leader, known != leader {
                halt(.twoLeaders(term: currentTerm, one: known, other: leader))
                return false
            }
        }
        timers.lastLeaderContact = now
        restartElectionTimer()
        return true
    }

    /// Returns `append` without the entries that this log has compacted. They are committed, so the leader's are
    /// identical (paper §7). Halts and returns `nil` if the terms at ``Log/base`` differ.
    private mutating func withoutCompacted(_ append: AppendEntries) -> AppendEntries? {
        let base = log.base
        guard append.previous.index < base.index else { return append }
        let count = append.previous.index.distance(to: base.index)
        if append.entries.count >= count, append.entries[count - 1].term != base.term {
            let other = append.entries[count - 1].term
            halt(.committedEntryReplaced(index: base.index, own: base.term, other: other, commit: commitIndex))
            return nil
        }
        var append = append
        append.previous = base
        append.entries.removeFirst(min(count, append.entries.count))
        return append
    }

    /// Whether this log has the entry that precedes the leader's new ones (paper §5.3, the consistency check).
    private func isMatched(_ previous: LogPosition) -> Bool {
        enforces(.logMatching) ? log.contains(previous) : previous.index <= log.lastIndex
    }

    /// Rejects an ``AppendEntries``. The response names the latest position at which the logs can agree.
    mutating func reject(_ append: AppendEntries, from leader: NodeID, isEarlierTerm: Bool) {
        let previous = append.previous
        let index = log.lastIndex(upTo: previous.index, withTermAtMost: previous.term)
        let hint = LogPosition(term: log.term(at: index) ?? .zero, index: index)
        emit(
            .appendRejected(
                AppendRejected(
                    leader: leader, previous: previous, own: log.term(at: previous.index), hint: hint,
                    isEarlierTerm: isEarlierTerm)))
        var round = ReadRound.zero
        if !isEarlierTerm, case .follower(let following) = role { round = following.round }
        sendWhenDurable(
            .appendResponse(AppendResponse(outcome: .rejected(previous: previous.index, hint: hint), round: round)),
            to: leader)
    }

    /// Stores the leader's entries. A conflicting entry is removed together with all later ones. Entries that this log
    /// already has change nothing, because the message may be late (paper §5.3, Figure 2: AppendEntries 3, 4). If a
    /// committed entry would be replaced, halts and returns `false`.
    private mutating func store(_ append: AppendEntries) -> Bool {
        var index = append.previous.index.next
        if !enforces(.truncateOnlyOnConflict), index <= log.lastIndex {
            let isConflict = append.entries.first.map { $0.term != log.term(at: index) } ?? false
            if !isConflict { skip(.truncateOnlyOnConflict, at: index) }
            guard truncate(from: index, wanted: append.entries.first?.term) else { return false }
        }
        for (offset, entry) in append.entries.enumerated() {
            if let own = log.term(at: index) {
                if own != entry.term {
                    guard replace(at: index, with: entry) else { return false }
                }
            }
            if index > log.lastIndex {
                let rest = append.entries[offset...]
                durability.change(from: index)
                log.append(contentsOf: rest)
                tail = Tail(first: index, entries: offset == 0 ? append.entries : Array(rest))
                if output.isObserved { emit(.appended(Appended(first: index, entries: rest))) }
                applyConfigurations(in: rest, from: index)
                break
            }
            index = index.next
        }
        return true
    }

    /// Removes the entry at `index`, which conflicts with `entry`, and all later ones. If ``Rule/truncateWholeTail`` is
    /// off, replaces only the one at `index`. Returns `false` if this node has halted.
    private mutating func replace(at index: LogIndex, with entry: Entry) -> Bool {
        guard enforces(.truncateWholeTail) || index == log.lastIndex else {
            skip(.truncateWholeTail, at: index)
            durability.change(from: index)
            emit(.truncated(Truncated(first: index, last: index, had: log[index].term, wanted: entry.term)))
            log.overwrite(at: index, with: entry)
            emit(.appended(Appended(first: index, entries: [entry])))
            revertConfigurations(from: index)
            return true
        }
        return truncate(from: index, wanted: entry.term)
    }

    /// Removes the entries from `index` on. If one of them is committed, halts and returns `false` (paper §5.4, Leader
    /// Completeness).
    private mutating func truncate(from index: LogIndex, wanted: Term?) -> Bool {
        let had = log.term(at: index) ?? .zero
        guard index > commitIndex else {
            halt(.committedEntryReplaced(index: index, own: had, other: wanted ?? .zero, commit: commitIndex))
            return false
        }
        emit(.truncated(Truncated(first: index, last: log.lastIndex, had: had, wanted: wanted)))
        durability.change(from: index)
        tail = Tail()
        log.truncate(from: index)
        revertConfigurations(from: index)
        return true
    }

    /// Acknowledges the entries that are already on disk. ``acknowledgeDurable()`` acknowledges the rest once it is
    /// written. A heartbeat or a new round of read confirmation is always answered at once.
    private mutating func acknowledge(_ append: AppendEntries, proven: LogIndex, to leader: NodeID) {
        guard case .follower(var following) = role else { return }
        let isNewRound = append.round > following.round
        following.round = max(following.round, append.round)
        following.verified = max(following.verified, proven)
        role = .follower(following)
        let match = durableMatch(following)
        if append.entries.isEmpty || isNewRound || match >= proven { sendAcknowledgement(of: match, to: leader) }
    }

    /// Acknowledges the part of the log that matches the leader's and is on disk.
    mutating func acknowledgeVerified(to leader: NodeID) {
        guard case .follower(let following) = role else { return }
        sendAcknowledgement(of: durableMatch(following), to: leader)
    }

    /// Acknowledges entries that have reached the disk since the last acknowledgement.
    mutating func acknowledgeDurable() {
        guard case .follower(let following) = role, let leader = following.leader else { return }
        let match = durableMatch(following)
        if match > following.acknowledged { sendAcknowledgement(of: match, to: leader) }
    }

    /// The last index up to which this log both matches the leader's and is on disk.
    private func durableMatch(_ following: FollowerState) -> LogIndex {
        enforces(.persistBeforeReply) ? min(following.verified, durableIndex) : following.verified
    }

    private mutating func sendAcknowledgement(of match: LogIndex, to leader: NodeID) {
        guard case .follower(var following) = role else { return }
        if match > max(following.acknowledged, durableIndex) { skip(.persistBeforeReply) }
        following.acknowledged = max(following.acknowledged, match)
        role = .follower(following)
        sendWhenDurable(
            .appendResponse(AppendResponse(outcome: .accepted(match: match), round: following.round)), to: leader)
    }
}
