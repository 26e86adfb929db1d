/// The settings of a node. All nodes of a cluster should have the same.
public struct Settings: Hashable, Sendable {
    public var timing = Timing()
    /// The protocol extensions.
    public var options = Options()
    /// The safety rules. All are on, except in lessons and tests.
    package var rules = RuleSet.all
    public var limits = Limits()
    public var compaction = Compaction()

    /// The paper's timing, the default ``Options``, and every rule.
    public init() {}
}

/// Timeouts and intervals in cluster time (paper §5.6, §9.3).
public struct Timing: Hashable, Sendable {
    /// The range of random election timeouts. A follower that receives nothing from a leader for that long starts an
    /// election.
    public var electionTimeout: ClosedRange<Interval> = .milliseconds(150) ... .milliseconds(300)
    /// The interval between a leader's heartbeats.
    public var heartbeat: Interval = .milliseconds(50)

    /// The largest deviation of a node's clock from true time, in percent. Only leases rely on it.
    public static let driftMax: Int64 = 10

    /// The length of a leader's lease by its own clock. It starts when the leader begins a round of heartbeats that a
    /// majority then confirms (thesis §6.4.1).
    ///
    /// A voter receives the heartbeat after that start, and locks its vote for the shortest election timeout E by its
    /// own clock. If clocks deviate by at most d, the lock lasts at least E / (1 + d) of true time, and a lease of
    /// length L lasts at most L / (1 - d). The lease therefore ends before the lock if L = E (1 - d) / (1 + d).
    public var lease: Interval {
        let percent = Timing.driftMax
        return Interval(nanoseconds: electionTimeout.lowerBound.nanoseconds * (100 - percent) / (100 + percent))
    }

    /// The paper's: an election timeout of 150–300 ms, a heartbeat every 50 ms.
    public init() {}
}

/// The protocol extensions.
public struct Options: Hashable, Sendable {
    /// PreVote: a node asks whether it could win before it starts a term (thesis §9.6).
    public var preVote = true
    /// CheckQuorum: a leader that receives no answers from a majority for an election timeout steps down, and a node
    /// that has a live leader ignores candidates (thesis §4.2.3, §6.2). A leader whose disk hangs transfers leadership
    /// (§3.10).
    public var checkQuorum = true
    /// A new leader appends an empty entry of its own term (paper §8).
    public var noop = true
    /// A leader that a majority has recently confirmed answers lease reads at once (thesis §6.4.1). Meanwhile, the
    /// nodes of that majority grant no votes. Unlike the other options, this one relies on clocks
    /// (``Timing/driftMax``). It must also be changed on all nodes together, because a restarted node must know whether
    /// it may have locked its vote.
    public var lease = false

    /// A candidate that a majority has refused stays a candidate until its timer expires, or it hears of a leader or a
    /// later term (paper §5.2, Figure 4). Otherwise it becomes a follower at once, as in etcd.
    public var staysCandidate = false
    /// After a rejection, a leader moves nextIndex back by one entry, and advances it only when the follower has
    /// accepted entries (paper, Figure 2). Otherwise it uses the follower's hint to skip whole terms (§5.3). It also
    /// does so if the hint leads more than ``singleStepsMax`` entries back, or to a compacted entry.
    public var backsUpByOne = false

    /// The largest number of entries that a leader goes back one by one (``backsUpByOne``).
    public static let singleStepsMax: Int = 20

    /// Every extension except leases.
    public init() {}
}

/// Limits on the size of messages, and on the numbers of entries, messages and requests that wait for a response, for
/// a commit or for the disk.
public struct Limits: Hashable, Sendable {
    /// The number of entries in one message.
    public var entriesPerAppendMax = 4_096
    /// The weight of the entries in one message, in bytes (``Payload/weight``). A single heavier entry is sent alone.
    public var bytesPerAppendMax = 1 << 20
    /// The number of messages with entries in flight to one follower.
    public var inflightMessagesMax = 256
    /// The weight of the entries in flight to one follower, in bytes.
    public var inflightBytesMax = 8 << 20
    /// The weight of the entries that are uncommitted or not yet on the leader's own disk, in bytes. Above it, the
    /// leader rejects proposals.
    public var unfinishedBytesMax = 64 << 20
    /// The number of reads that wait at a leader for confirmation.
    public var pendingReadsMax = 65_536
    /// The number of entries that a learner may lag behind when it becomes a voter.
    public var learnerLagMax = 100
    /// The number of reads that a follower has forwarded to its leader and that are still unanswered.
    public var forwardedReadsMax = 4_096

    /// The number of snapshot bytes in one message.
    public var bytesPerChunkMax = 256 << 10

    /// Limits for a local network.
    public init() {}
}

/// When a node takes a snapshot, and how many of the entries in it stay in the log (paper §7).
public struct Compaction: Hashable, Sendable {
    /// The number of applied entries between two snapshots; `nil` to take snapshots only on request.
    public var every: Int? = 10_000
    /// The number of entries before the end of a snapshot that stay in the log, so that a follower that lacks only a
    /// few of them needs no snapshot. A snapshot that is taken on request leaves none.
    public var trailing = 1_000
    /// The weight of applied entries that triggers a snapshot before ``every`` is reached, in bytes
    /// (``Payload/weight``). If twice the size of the key-value store is more than this, that is the limit instead.
    public var bytesMax = 64 << 20
    /// The total weight of the ``trailing`` entries, in bytes.
    public var trailingBytesMax = 16 << 20
    /// The total weight of the entries that stay in the log for a follower that is receiving an older snapshot, in
    /// bytes.
    public var transferBytesMax = 256 << 20

    /// A snapshot every 10,000 entries or 64 MiB. The last 1,000 entries stay in the log.
    public init() {}
}
