// Leadership transfer (thesis §3.10).

extension Raft {
    /// Starts a leadership transfer to `target` if this node is the leader and `target` is another voter. The leader
    /// rejects proposals, sends the target the rest of the log, and then asks it to start an election. If that takes
    /// longer than the shortest election timeout, the leader cancels the transfer.
    mutating func transferLeadership(to target: NodeID) {
        guard case .leader(let leadership) = role, leadership.transfer == nil, configuration.voters.contains(target),
            let index = leadership.index(of: target), isCounted(leadership.peers[index])
        else { return }
        leaderState?.transfer = Transfer(target: target)
        timers.transfer = now + settings.timing.electionTimeout.lowerBound
        emit(.transfer(TransferStep(target: target, stage: .began)))
    }

    /// Asks the target to start an election once it has the whole log, because it can then win at once.
    mutating func continueTransfer() {
        guard case .leader(let leadership) = role, let transfer = leadership.transfer, !transfer.isTimeoutNowSent,
            let index = leadership.index(of: transfer.target), leadership.peers[index].match == log.lastIndex
        else { return }
        leaderState?.transfer?.isTimeoutNowSent = true
        giveUpLease()
        send(.timeoutNow, to: transfer.target)
        emit(.transfer(TransferStep(target: transfer.target, stage: .timeoutNowSent)))
        if isRemoved { becomeFollower(leader: nil, .removed, peer: nil) }
    }

    /// Transfers leadership to the voter with the longest log, after this leader's own removal is committed (thesis
    /// §4.2.2). If the leader only stepped down, the cluster would be without a leader for an election timeout.
    mutating func transferAfterRemoval() {
        guard let target = successor else {
            return becomeFollower(leader: nil, .removed, peer: nil)
        }
        transferLeadership(to: target)
    }

    /// The voter with the longest log; `nil` if there is none, or if this node doesn't lead.
    private var successor: NodeID? {
        guard case .leader(let leadership) = role else { return nil }
        let voters = configuration.voters
        return leadership.peers.filter { voters.contains($0.peer) && isCounted($0) }.max { $0.match < $1.match }?.peer
    }

    /// Whether a committed configuration has removed this node from the voters.
    private var isRemoved: Bool {
        configurations.latestIndex <= commitIndex && configuration.isSettled && !configuration.voters.contains(id)
    }

    /// Cancels a transfer that has taken too long, and continues a membership change that waited for it. If the target
    /// still starts an election, it may win, which is as safe as any other election.
    mutating func cancelTransfer() {
        guard case .leader(let leadership) = role, let transfer = leadership.transfer else { return }
        leaderState?.transfer = nil
        emit(.transfer(TransferStep(target: transfer.target, stage: .cancelled)))
        if isRemoved { return becomeFollower(leader: nil, .removed, peer: nil) }
        continueMembershipChange()
    }

    /// The time at which the current transfer is cancelled; `nil` if no transfer is in progress.
    var transferDeadline: Instant? {
        guard case .leader(let leadership) = role, leadership.transfer != nil else { return nil }
        return timers.transfer
    }
}

/// A leadership transfer in progress.
package struct Transfer: Hashable, Sendable {
    /// The node that is to become leader.
    package var target: NodeID
    /// Whether the target was asked to start an election.
    var isTimeoutNowSent = false
}
