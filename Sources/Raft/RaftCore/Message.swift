/// A message between two nodes: the paper's remote procedure calls as one-way messages (Figure 2).
public struct Message: Hashable, Sendable {
    /// The sender.
    public var from: NodeID
    /// The incarnation of the sender's disk.
    public var incarnation: Incarnation
    /// The receiver.
    public var to: NodeID
    /// The sender's term. A pre-vote request carries the term that the sender would start, and so does the response
    /// that grants it.
    public var term: Term
    public var body: Body
    /// The disk of the receiver for which the message is meant. A vote names the disk that has asked for it. The requests of
    /// a leader or a candidate name the disk that it counts. Other messages name none, and neither does a message
    /// that was decoded from the library's binary form.
    package var addressee: Incarnation = .unknown
    /// The cluster ID of the sender's log.
    package var clusterID = ClusterID()
    package var firstMembers: FirstMembers = FirstMembers()
    /// `nil` unless the sender is a standalone node.
    package var knownLogs: KnownLogs.Stamp?

    public init(from: NodeID, incarnation: Incarnation, to: NodeID, term: Term, body: Body) {
        self.from = from
        self.incarnation = incarnation
        self.to = to
        self.term = term
        self.body = body
    }

    /// Ignores ``addressee``, which the library's binary form lacks. A message is therefore equal to its decoded copy.
    public static func == (one: Message, other: Message) -> Bool {
        (one.from, one.incarnation, one.to) == (other.from, other.incarnation, other.to)
            && (one.term, one.body) == (other.term, other.body)
            && (one.clusterID, one.firstMembers, one.knownLogs) == (
                other.clusterID, other.firstMembers, other.knownLogs
            )
    }

    public func hash(into hasher: inout Hasher) {
        hasher.combine(from)
        hasher.combine(to)
        hasher.combine(term)
        hasher.combine(body)
    }

    /// The content of a message.
    public enum Body: Hashable, Sendable {
        /// RequestVote (paper §5.2), or a request for a pre-vote (thesis §9.6).
        case voteRequest(VoteRequest)
        /// The response to a ``voteRequest(_:)``.
        case voteResponse(VoteResponse)
        /// AppendEntries (paper §5.3); without entries, a heartbeat.
        case append(AppendEntries)
        /// The response to an ``append(_:)``, or the acknowledgement of more entries that are now on disk.
        case appendResponse(AppendResponse)
        /// TimeoutNow: the leader transfers leadership, and the receiver starts an election at once (thesis §3.10).
        case timeoutNow
        /// InstallSnapshot (paper §7, Figure 13): a part of the snapshot that replaces the receiver's log.
        indirect case snapshot(SnapshotChunk)
        /// The response to a ``snapshot(_:)`` until the whole snapshot is installed. Then an ``appendResponse(_:)``
        /// follows.
        case snapshotResponse(SnapshotResponse)
        /// A follower's request for the index that it must apply before it answers reads (thesis §6.4).
        case readIndexRequest(ReadIndexRequest)
        /// The response to a ``readIndexRequest(_:)``.
        case readIndexResponse(ReadIndexResponse)
    }
}

/// The kind of a vote.
public enum Poll: UInt8, Hashable, Sendable, Codable {
    /// A real vote (paper §5.2).
    case vote
    /// A pre-vote: whether the voter would grant its vote. It has no effect on the voter (thesis §9.6).
    case preVote
}

/// A candidate's request for a vote.
public struct VoteRequest: Hashable, Sendable {
    public var poll: Poll
    /// The position of the candidate's last entry.
    public var last: LogPosition
    /// Whether the candidate was asked to start an election, so voters grant their votes even if a leader is alive
    /// (thesis §4.2.3).
    public var ignoresLeader: Bool
    /// Whether the leader itself asked for the election. It has then given up its lease, so voters ignore their vote
    /// locks (thesis §6.4.1).
    public var isLeadershipTransfer: Bool

    public init(poll: Poll, last: LogPosition, ignoresLeader: Bool, isLeadershipTransfer: Bool = false) {
        self.poll = poll
        self.last = last
        self.ignoresLeader = ignoresLeader
        self.isLeadershipTransfer = isLeadershipTransfer
    }
}

/// The answer to a ``VoteRequest``.
public struct VoteResponse: Hashable, Sendable {
    public var poll: Poll
    public var isGranted: Bool

    public init(poll: Poll, isGranted: Bool) {
        self.poll = poll
        self.isGranted = isGranted
    }
}

/// AppendEntries: the leader's entries, or a heartbeat.
public struct AppendEntries: Hashable, Sendable {
    /// The position of the entry before the first of ``entries``.
    public var previous: LogPosition
    /// The entries that follow ``previous``; empty in a heartbeat.
    public var entries: [Entry]
    /// The leader's commit index.
    public var commit: LogIndex
    /// The leader's latest round of read confirmation. The response repeats it.
    public var round: ReadRound
    /// How long the receiver locks its vote, that is, grants no votes, from the time at which it receives this message.
    /// The leader's lease relies on these locks (thesis §6.4.1). Zero if the leader wants no lease.
    ///
    /// The leader sends the length, so that a voter with other settings still locks its vote for long enough.
    public var lease: Interval
    /// The last entry that the receiver has acknowledged to this leader, from the disk that the leader counts. If that
    /// disk lacks this entry, it was replaced.
    public var acknowledged: LogIndex

    public init(
        previous: LogPosition, entries: [Entry], commit: LogIndex, round: ReadRound, lease: Interval = .zero,
        acknowledged: LogIndex = .zero
    ) {
        self.previous = previous
        self.entries = entries
        self.commit = commit
        self.round = round
        self.lease = lease
        self.acknowledged = acknowledged
    }
}

/// A follower's response to an ``AppendEntries``.
public struct AppendResponse: Hashable, Sendable {
    public var outcome: Outcome
    /// The latest round of read confirmation that the follower has seen in this term.
    public var round: ReadRound

    public init(outcome: Outcome, round: ReadRound) {
        self.outcome = outcome
        self.round = round
    }

    /// The result of an ``AppendEntries``.
    public enum Outcome: Hashable, Sendable {
        /// The follower's log matches the leader's up to this index, and is on disk up to there.
        case accepted(match: LogIndex)
        /// The follower lacks the entry at `previous`. `hint` is the latest position at which the logs can agree: the
        /// follower's last entry whose index and term are both no later than those of `previous`.
        case rejected(previous: LogIndex, hint: LogPosition)
        /// The follower's log ends at `last`, before entries that it has acknowledged. It has lost its disk and halts.
        case lost(last: LogIndex)
    }
}

/// A follower's request for the index that it must apply before it answers reads (thesis §6.4).
public struct ReadIndexRequest: Hashable, Sendable {
    /// Identifies the request; the response repeats it. It is unique among all requests of a node, even across
    /// restarts.
    public var context: UInt64

    public init(context: UInt64) { self.context = context }
}

/// The leader's response to a ``ReadIndexRequest``.
public struct ReadIndexResponse: Hashable, Sendable {
    /// The context of the request.
    public var context: UInt64
    /// The index that the follower must apply before it answers; `nil` if the sender can't confirm reads, usually
    /// because it isn't the leader.
    public var index: LogIndex?

    public init(context: UInt64, index: LogIndex?) {
        self.context = context
        self.index = index
    }
}

/// A round in which the leader asks the voters to confirm that it still leads (thesis §6.4). Rounds are numbered within
/// a term. A response confirms its own round and all earlier ones.
public struct ReadRound: RawRepresentable, Hashable, Comparable, Sendable, Codable {
    /// The value before the first round.
    public static let zero = ReadRound(rawValue: 0)

    public let rawValue: UInt64

    public init(rawValue: UInt64) { self.rawValue = rawValue }

    public var next: ReadRound { ReadRound(rawValue: rawValue + 1) }

    public static func < (left: ReadRound, right: ReadRound) -> Bool { left.rawValue < right.rawValue }
}
