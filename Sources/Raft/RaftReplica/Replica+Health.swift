import RaftCore

// The facts that an operator needs before a node is stopped or removed.

extension Replica {
    /// A disk or a follower that takes longer than this counts as stuck.
    private var stallLimit: Interval { max(.seconds(1), settings.timing.electionTimeout.upperBound) }

    /// Returns the time for which the disk has completed none of the waiting writes; `nil` unless it hangs.
    package func diskHang(at now: Instant) -> Interval? {
        guard memory.standing != .halted, !memory.isPaused, let since = memory.node?.raft.diskBusySince else {
            return nil
        }
        return now - since > stallLimit ? now - since : nil
    }

    /// Returns the voters that can commit an entry now, in the order of their last answers, the latest first. This leader
    /// is the last. Returns `nil` unless the node is a standalone leader.
    package func answeringVoters(at now: Instant) -> [NodeID]? {
        guard isStandalone, let raft = memory.node?.raft, case .leader(let leadership) = raft.role else {
            return nil
        }
        let configuration = raft.configuration
        let counted = NodeSet(leadership.peers.filter { raft.isCounted($0) }.map { $0.peer })
        let followers = memory.contacts.followers(within: stallLimit, before: now).filter {
            configuration.members.contains($0) && counted.contains($0.id) && canReach($0.id)
        }
        let isWorking = diskHang(at: now) == nil && raft.durableIndex >= memory.contacts.leastIndex
        return (followers.map { $0.id } + (isWorking ? [id] : [])).filter(
            configuration.electorate.contains)
    }

    /// Appends an empty entry, which a voter must store before it counts as answering again. In an idle cluster, nothing
    /// else reveals a disk that hangs.
    package mutating func probeVoters(at now: Instant) {
        handle(.raft(.propose([.noop])), at: now)
        memory.contacts = FollowerContacts(from: memory.node?.raft.log.lastIndex ?? .zero)
    }
}
