/// An event inside a node, with the numbers that led to it. The screen, the trace and the explanations learn about the
/// state of Raft only from these events.
package enum Observation: Hashable, Sendable {
    /// The node adopted or started a later term.
    case termChanged(TermChange)
    case roleChanged(RoleChange)
    /// This node answered a vote request.
    indirect case voteCast(VoteCast)
    /// This candidate received an answer to its vote request.
    case voteCounted(VoteCounted)
    case timerSet(TimerSet)
    case appended(Appended)
    case truncated(Truncated)
    /// This node rejected a leader's entries.
    indirect case appendRejected(AppendRejected)
    /// A follower's progress changed, as its leader sees it.
    indirect case progressed(Progressed)
    case committed(Committed)
    /// A majority stores an entry of an earlier term. That alone doesn't commit it (paper §5.4.2).
    case heldBack(HeldBack)
    /// A write is on disk.
    case persisted(Persisted)
    /// A round of read confirmation began or progressed (thesis §6.4).
    case readRound(ReadRoundStep)
    /// The cluster's configuration has changed on this node (paper §6).
    case configured(Configured)
    /// A membership change was rejected.
    case changeRejected(ChangeRejected)
    /// The start of the log was removed, because a snapshot includes it (paper §7).
    case compacted(Compacted)
    /// A part of a leader's snapshot has arrived (paper §7).
    case snapshotReceived(SnapshotReceived)
    /// A leader's snapshot has replaced the log (paper §7).
    case snapshotInstalled(SnapshotInstalled)
    /// A leadership transfer began, progressed or was cancelled (thesis §3.10).
    case transfer(TransferStep)
    /// The leader's disk hangs (thesis §3.10).
    case diskHung(DiskHung)
    /// A follower has lost its disk.
    case diskLost(DiskLost)
    /// The leader's lease was extended or has ended (thesis §6.4.1).
    case lease(LeaseStep)
    /// A rule that is switched off would have changed this step.
    indirect case skipped(Skipped)
    /// A broken invariant halted the node.
    case halted(Violation)
}

/// The leader's lease was extended or has ended (thesis §6.4.1). Small extensions aren't reported.
package struct LeaseStep: Hashable, Sendable, Codable {
    /// The time at which the lease ends if it isn't extended; `nil` if it has ended.
    package var until: Instant?
    /// The length of a lease, from the start of the round that a majority has confirmed.
    package var length: Interval
}

/// A round of read confirmation began or progressed (thesis §6.4).
package struct ReadRoundStep: Hashable, Sendable, Codable {
    package var round: ReadRound
    /// Whether a majority has confirmed the round.
    package var isConfirmed: Bool
    /// The number of reads that wait for the round, or that it has released.
    package var reads: Int
    /// The node whose answer caused this event; `nil` if the round has just begun, or was confirmed by a change of
    /// voters.
    package var peer: NodeID?
    /// The voters that have confirmed the round, including the leader.
    package var confirmedBy: [NodeID]
    /// The number of voters.
    package var voters: Int
}
