import DequeModule

/// A node's role with the state that only this role has: a follower has no `nextIndex`, a leader no ballot (paper
/// §5.1).
package enum Role: Hashable, Sendable {
    /// Answers leaders and candidates.
    case follower(FollowerState)
    /// Asks whether it could win an election, without starting a new term (thesis §9.6).
    case preCandidate(Ballot)
    /// Asks for votes in its term.
    case candidate(Ballot)
    /// Handles clients and replicates its log.
    case leader(LeaderState)

    package var name: RoleName {
        switch self {
        case .follower: .follower
        case .preCandidate: .precandidate
        case .candidate: .candidate
        case .leader: .leader
        }
    }
}

/// A follower's knowledge of the leader of its term and of that leader's log.
package struct FollowerState: Hashable, Sendable {
    /// The leader; `nil` if this node doesn't know it.
    package var leader: NodeID?
    /// The last index up to which this log is proven to match the leader's.
    package internal(set) var verified = LogIndex.zero
    /// The last index that this node has acknowledged to the leader as durable.
    var acknowledged = LogIndex.zero
    /// The latest round of read confirmation seen in this term.
    var round = ReadRound.zero
}

/// The votes that a candidate has received.
package struct Ballot: Hashable, Sendable {
    /// The nodes that granted their vote.
    package internal(set) var granted = NodeSet()
    /// The nodes that rejected the request.
    package internal(set) var rejected = NodeSet()
    /// The votes that a pre-candidate received for its current term when it was a candidate in it.
    var votes = NodeSet()

    package init(granted: NodeSet = [], rejected: NodeSet = []) { (self.granted, self.rejected) = (granted, rejected) }
}

/// A leader's state, which lasts for one term (paper Figure 2, volatile state on leaders).
package struct LeaderState: Hashable, Sendable {
    /// The progress of every other member, in ascending order of their numbers.
    package var peers: [Progress]
    /// The members that have answered since the last check for a majority (``Options/checkQuorum``).
    package var recentlyActive = NodeSet()
    var reads = PendingReads()
    /// The leadership transfer in progress.
    package var transfer: Transfer?
    /// The weights of the entries that are uncommitted or not yet on the leader's own disk: one element for all entries
    /// that were appended together, oldest first.
    var unfinished = Deque<Progress.Flight>()
    /// The total weight of ``unfinished``.
    var unfinishedBytes = 0
    /// The snapshot that is open for followers that need it.
    var image: SnapshotImage?
    var isImageAwaited = false
    package var lease = Lease()
    /// The last entry for which a ``HeldBack`` event was emitted. It prevents a second event.
    package var heldBack = LogIndex.zero
    var voterProbe: VoterProbe?

    /// Removes entries from ``unfinished`` that are committed and on the leader's own disk.
    mutating func finish(upTo index: LogIndex) {
        while let oldest = unfinished.first, oldest.last <= index {
            unfinishedBytes -= oldest.bytes
            unfinished.removeFirst()
        }
    }

    /// The index of `peer` in ``peers``.
    func index(of peer: NodeID) -> Int? {
        for (index, progress) in peers.enumerated() where progress.peer == peer { return index }
        return nil
    }
}

/// The leader's view of one follower's log (paper Figure 2: `nextIndex`, `matchIndex`).
///
/// Invariant: `match < next`.
package struct Progress: Hashable, Sendable {
    package var peer: NodeID
    /// The incarnation of the follower's disk that this progress belongs to.
    package internal(set) var incarnation: Incarnation
    /// The next entry to send.
    package internal(set) var next: LogIndex
    /// The last entry known to be on the follower's disk.
    package internal(set) var match = LogIndex.zero
    /// Whether the leader is still looking for the index at which the logs agree, one message at a time.
    package internal(set) var isProbing = true
    /// Whether a probe is in flight.
    var isProbeSent = false
    /// Whether the leader has gone back by one entry since its last heartbeat (``Options/backsUpByOne``).
    var hasSteppedBack = false
    /// The progress of the snapshot that the follower is receiving, because the entries that it needs are compacted.
    package internal(set) var installing: SnapshotTransfer?
    /// The messages with entries in flight, oldest first.
    var inflight = Deque<Flight>()
    /// The total weight of the entries in flight.
    var inflightBytes = 0
    /// Set when the follower has lost entries that it had acknowledged; `nil` if it hasn't. Its acknowledgements don't
    /// count until it has acknowledged the entry at this index, because that proves that its old disk is back.
    var ignoredUntil: LogIndex?
    /// `nil` unless the follower is a voter, and has answered this leader from a disk that doesn't count.
    var promise: Promise?
    /// The latest round of read confirmation that the follower has answered.
    var round = ReadRound.zero

    /// A message with entries in flight.
    struct Flight: Hashable, Sendable {
        /// The index of its last entry.
        var last: LogIndex
        /// The weight of its entries.
        var bytes: Int
    }

    /// Starts probing: sends one message at a time from `next` on, until the follower accepts one.
    mutating func probe(from next: LogIndex) {
        self.next = max(next, match.next)
        isProbing = true
        isProbeSent = false
        inflight.removeAll(keepingCapacity: true)
        inflightBytes = 0
    }

    /// Records that the follower has everything up to `index` on disk. Returns whether ``match`` advanced.
    mutating func maybeAdvance(to index: LogIndex) -> Bool {
        next = max(next, index.next)
        while let oldest = inflight.first, oldest.last <= index {
            inflightBytes -= oldest.bytes
            inflight.removeFirst()
        }
        guard index > match else { return false }
        match = index
        return true
    }
}

/// Reads that wait until a majority has confirmed the leader (thesis §6.4).
struct PendingReads: Hashable, Sendable {
    /// The origin of a read.
    enum Reader: Hashable, Sendable {
        /// A client of this node.
        case client(ReadID)
        /// The clients of a follower. `context` identifies the follower's request.
        case follower(NodeID, context: UInt64)
    }

    /// A read, the commit index that it must see, and the round that must be confirmed first.
    struct Pending: Hashable, Sendable {
        var reader: Reader
        var index: LogIndex
        var round: ReadRound
    }

    /// The latest round that has begun. Messages to followers carry it.
    var round = ReadRound.zero
    /// The waiting reads in order. Their rounds never decrease.
    var pending = Deque<Pending>()
    /// Reads that arrived before an entry of the leader's own term was committed.
    var early: [Reader] = []
    /// Whether `reader` is waiting.
    func contains(_ reader: Reader) -> Bool { early.contains(reader) || pending.contains { $0.reader == reader } }
    /// Whether a read waits for a round that hasn't begun.
    var needsRound: Bool { (pending.last?.round ?? .zero) > round }
    /// Whether a read waits for a round that has begun.
    var isRoundOpen: Bool {
        guard let oldest = pending.first else { return false }
        return oldest.round <= round
    }
}
