import DequeModule

// Lease reads (thesis §6.4.1).
//
// Every heartbeat begins a round of confirmation, and asks its receivers to lock their votes for the shortest election
// timeout: until then, they grant no votes. Once a majority has answered, no other node can be elected before these
// locks end. Until shortly before that, by its own clock, the leader answers reads without another round.
//
// This is safe because a candidate needs the vote of at least one node that has locked its vote:
// - A lock outlives the voter's role and term, and also stops the voter from starting an election
//   (``Raft/voteLockedUntil``).
// - A node that may have forgotten its lock in a crash locks its vote for the same time after its start.
// - During a leadership transfer, voters ignore the lock. The old leader therefore takes no more leases in its term.
//   The target's election is in the next term, so it can't bypass the lock of a later leader.

// MARK: - The leader

extension Raft {
    /// The length of the vote lock that followers are asked for; zero if this node wants no lease.
    var requestedLease: Interval {
        guard settings.options.lease, isVoter, case .leader(let leadership) = role, !leadership.lease.isGivenUp else {
            return .zero
        }
        return settings.timing.electionTimeout.lowerBound
    }

    /// The end of this leader's lease, which may have passed; `nil` if this node has no lease.
    ///
    /// It is computed anew each time, because the voters may have changed.
    var leaseEnd: Instant? {
        guard requestedLease > .zero, case .leader(let leadership) = role else { return nil }
        let confirmed = leadership.lease.rounds.last { isMajority(confirming($0.round, leadership)) }
        return confirmed.map { $0.at + settings.timing.lease }
    }

    /// Answers a client's read at once if this leader's lease hasn't ended. Without a lease, and on other nodes, the
    /// read is handled like one that doesn't allow leases.
    mutating func leaseRead(_ id: ReadID) {
        guard mayReadByLease else { return read(id) }
        reportSkips { $0.mayReadByLease }
        output.reads.append(.ready(id, index: commitIndex))
    }

    private var mayReadByLease: Bool {
        guard case .leader = role, settings.options.lease else { return false }
        guard hasCommittedOwnTerm || !enforces(.readIndexNeedsOwnTermCommit) else { return false }
        return isLeaseHeld || !enforces(.leaseExpires)
    }

    private var isLeaseHeld: Bool { leaseEnd.map { now < $0 } ?? false }

    /// Records when `round` began, because a lease is measured from there once a majority has confirmed the round.
    mutating func recordLeaseRound(_ round: ReadRound) {
        guard var lease = leaderState?.lease else { return }
        while let oldest = lease.rounds.first, oldest.at + settings.timing.lease <= now { lease.rounds.removeFirst() }
        // If too many rounds are open, later ones don't extend the lease. The older ones are confirmed soon, or expire.
        if lease.rounds.count < Lease.roundsMax { lease.rounds.append(Lease.Start(round: round, at: now)) }
        leaderState?.lease = lease
        if let end = lease.emittedEnd, end <= now { emitLeaseEnd() }
    }

    /// If a majority has confirmed a newer round, forgets the rounds before it and emits the new end of the lease.
    mutating func extendLease() {
        guard case .leader(let leadership) = role, !leadership.lease.rounds.isEmpty, requestedLease > .zero else {
            return
        }
        let latest = leadership.lease.rounds.lastIndex { isMajority(confirming($0.round, leadership)) }
        guard let latest else { return }
        leaderState?.lease.rounds.removeFirst(latest)
        let end = leadership.lease.rounds[latest].at + settings.timing.lease
        // Emit only extensions of at least half a heartbeat interval, because frequent reads cause many small ones.
        let half = Interval(nanoseconds: settings.timing.heartbeat.nanoseconds / 2)
        guard end > now, leadership.lease.emittedEnd.map({ end >= $0 + half }) ?? true else { return }
        leaderState?.lease.emittedEnd = end
        emit(.lease(LeaseStep(until: end, length: settings.timing.lease)))
    }

    /// Gives up the lease for the rest of the term, because the target of a leadership transfer can win in spite of
    /// vote locks. It may start its election at any later time.
    mutating func giveUpLease() {
        leaderState?.lease.rounds = []
        leaderState?.lease.isGivenUp = true
        emitLeaseEnd()
    }

    /// Forgets all rounds, and with them the lease, after a change of the lease option or the timeouts, because the
    /// answers to these rounds promise locks of another length.
    mutating func discardLeaseRounds() { leaderState?.lease.rounds = [] }

    /// Emits the end of the lease, if its beginning was emitted.
    mutating func emitLeaseEnd() {
        guard leaderState?.lease.emittedEnd != nil else { return }
        leaderState?.lease.emittedEnd = nil
        emit(.lease(LeaseStep(until: nil, length: settings.timing.lease)))
    }
}

/// The state from which a leader computes its lease.
package struct Lease: Hashable, Sendable {
    /// The start of a round.
    struct Start: Hashable, Sendable {
        var round: ReadRound
        var at: Instant
    }

    /// The rounds from which the lease is computed, oldest first: the last one that a majority has confirmed, and all
    /// later ones.
    var rounds = Deque<Start>()
    /// Whether the leader has given up leases for the rest of its term.
    var isGivenUp = false
    /// The end of the lease in the last event about it; `nil` if there was no such event, or if it said that the lease
    /// has ended.
    var emittedEnd: Instant?

    package init() {}

    /// The largest number of rounds in ``rounds``.
    static let roundsMax = 64
}

// MARK: - The voter

extension Raft {
    /// Locks this node's vote for `length`, on the request of the leader of this term.
    mutating func lockVote(for length: Interval) {
        guard length > .zero else { return }
        timers.voteLockEnd = max(timers.voteLockEnd, now + length)
    }

    /// If leases are on, locks this node's vote after its start for as long as a leader's lease may rely on it, because
    /// the node may have forgotten an earlier lock. Turning ``Options/lease`` off again doesn't end this lock.
    mutating func lockVoteAfterStart() {
        guard settings.options.lease else { return }
        timers.startLockEnd = max(timers.startLockEnd, timers.started + settings.timing.electionTimeout.lowerBound)
    }

    /// The end of the lock on this node's vote, which also applies to its own elections; `nil` if the vote is free.
    ///
    /// The only voter is never locked, because no other node can hold a lease.
    var voteLockedUntil: Instant? {
        guard !isOnlyVoter else { return nil }
        let end = max(timers.voteLockEnd, timers.startLockEnd)
        return end > now ? end : nil
    }

    /// The reason to reject a vote because of this node's own lease or its vote lock; `nil` if neither forbids the
    /// vote.
    var rejectionForLease: VoteCast.Rejection? {
        if isLeaseHeld { return .leaderAlive }
        guard voteLockedUntil != nil else { return nil }
        return timers.voteLockEnd > now ? .leaderAlive : .justStarted
    }
}
