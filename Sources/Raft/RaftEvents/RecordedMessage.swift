import RaftCore

/// A message between nodes, as recorded in events. Fields that its sender doesn't set are `nil`, so that it can
/// describe the messages of any Raft implementation.
package struct RecordedMessage: Hashable, Sendable {
    package var from: NodeID
    /// The incarnation of the sender's disk.
    package var incarnation: Incarnation
    package var to: NodeID
    /// The sender's term, or the term that a pre-vote proposes.
    package var term: Term
    package var kind: Kind
    /// The message's name in another implementation of Raft, like etcd's `MsgApp`.
    package var name: String?
    /// Whether the vote is a pre-vote (thesis §9.6).
    package var isPreVote: Bool?
    /// Whether the candidate was asked to start an election, so voters ignore a live leader (thesis §4.2.3).
    package var ignoresLeader: Bool?
    /// Whether the leader itself asked the candidate to start the election, to transfer its leadership.
    package var isLeadershipTransfer: Bool?
    /// Whether the vote is granted.
    package var isGranted: Bool?
    /// The candidate's last entry, or the last entry covered by a snapshot.
    package var last: LogPosition?
    /// The entry before ``entries``.
    package var previous: LogPosition?
    /// The entries to append. A heartbeat has none.
    package var entries: [ObservedEntry]?
    /// The leader's commit index.
    package var commit: LogIndex?
    /// The latest round of read confirmation that the sender knows (thesis §6.4).
    package var round: ReadRound?
    /// The last entry on the follower's disk that matches the leader's log.
    package var match: LogIndex?
    /// The index at which the follower's log doesn't match the leader's.
    package var rejected: LogIndex?
    /// The latest entry at which the logs may match.
    package var hint: LogPosition?
    /// The last entry of a follower that has lost its disk, and with it acknowledged entries.
    package var lost: LogIndex?
    /// The last entry that the receiver has acknowledged to the leader. In an answer of another program: the highest index
    /// that it names, if that is after the entry before the request's.
    package var acknowledged: LogIndex?
    /// The members according to a snapshot.
    package var members: Configuration?
    /// The size of the whole snapshot in bytes.
    package var size: Int?
    /// The offset in bytes of a part of the snapshot. The response repeats it.
    package var offset: Int?
    /// The size of that part in bytes.
    package var count: Int?
    /// The number of bytes of the snapshot that have arrived.
    package var received: Int?
    /// Whether the follower is still storing a part, so the leader delays the next one.
    package var isStoring: Bool?
    /// How long the receiver must withhold its vote from other candidates (thesis §6.4.1).
    package var lease: Interval?
    /// The identifier of a read index request, which its response repeats.
    package var context: UInt64?
    /// The index that a follower must have applied before it answers a read; `nil` if the sender isn't the leader.
    package var index: LogIndex?
    /// Whether the sender was ended before, and runs on. Another process has taken its place and its disk.
    package var isStray: Bool?

    /// The purpose of a message.
    package enum Kind: String, Hashable, Sendable, Codable {
        /// A candidate asks for a vote.
        case voteRequest = "vote-request"
        case voteResponse = "vote-response"
        /// A leader sends entries or a heartbeat.
        case append
        case appendResponse = "append-response"
        /// The receiver must start an election now (thesis §3.10).
        case timeoutNow = "timeout-now"
        /// A leader sends a part of a snapshot.
        case snapshot
        case snapshotResponse = "snapshot-response"
        /// A follower asks for the index that it must have applied before it answers a read.
        case readIndexRequest = "read-index-request"
        case readIndexResponse = "read-index-response"
        /// A follower forwards a client's command to its leader.
        case proposal
        /// A follower forwards the order to transfer leadership to its leader.
        case transferRequest = "transfer-request"
        /// The message's type is unknown to this program.
        case other
    }
}

extension RecordedMessage {
    /// A message of another implementation, without the fields that depend on its kind.
    package init(_ kind: Kind, named name: String, from: NodeID, to: NodeID, term: Term) {
        (self.kind, self.name, self.from, self.to, self.term) = (kind, name, from, to, term)
        incarnation = .first
    }

    /// A message of this program's nodes.
    package init(_ message: Message) {
        (from, incarnation, to, term) = (message.from, message.incarnation, message.to, message.term)
        switch message.body {
        case .voteRequest(let request):
            kind = .voteRequest
            (isPreVote, ignoresLeader, last) = (request.poll == .preVote, request.ignoresLeader, request.last)
            isLeadershipTransfer = request.isLeadershipTransfer ? true : nil
        case .voteResponse(let response):
            kind = .voteResponse
            (isPreVote, isGranted) = (response.poll == .preVote, response.isGranted)
        case .append(let append):
            kind = .append
            (previous, commit, round) = (append.previous, append.commit, append.round)
            entries = append.entries.map(ObservedEntry.init)
            lease = append.lease == .zero ? nil : append.lease
            acknowledged = append.acknowledged == .zero ? nil : append.acknowledged
        case .appendResponse(let response):
            kind = .appendResponse
            round = response.round
            switch response.outcome {
            case .accepted(let index): match = index
            case .rejected(let index, let latest): (rejected, hint) = (index, latest)
            case .lost(let last): lost = last
            }
        case .timeoutNow: kind = .timeoutNow
        case .snapshot(let chunk):
            kind = .snapshot
            (last, members, round) = (chunk.metadata.last, chunk.metadata.configuration, chunk.round)
            lease = chunk.lease == .zero ? nil : chunk.lease
            acknowledged = chunk.acknowledged == .zero ? nil : chunk.acknowledged
            (size, offset, count) = (chunk.size, chunk.offset, chunk.bytes.count)
        case .snapshotResponse(let response):
            kind = .snapshotResponse
            (last, received, offset, round) = (response.last, response.received, response.asked, response.round)
            isStoring = response.isStoring ? true : nil
        case .readIndexRequest(let request):
            kind = .readIndexRequest
            context = request.context
        case .readIndexResponse(let response):
            kind = .readIndexResponse
            (context, index) = (response.context, response.index)
        }
    }

    /// Whether it contains entries or a part of a snapshot, or is a heartbeat. Only leaders send these.
    package var isFromLeader: Bool { kind == .append || kind == .snapshot }

    /// Whether it contains neither entries nor snapshot data.
    package var isHeartbeat: Bool {
        kind == .append && entries?.isEmpty != false || kind == .snapshot && count == 0 && size != 0
    }

    /// Whether it rejects a request.
    package var isRejection: Bool { isGranted == false || rejected != nil || hint != nil || lost != nil }

    /// Whether it reports a follower's progress to the leader.
    package var isAnswerToAppend: Bool { kind == .appendResponse || kind == .snapshotResponse }

    /// Whether it answers a request of any kind.
    package var isAnswer: Bool { isAnswerToAppend || kind == .voteResponse || kind == .readIndexResponse }

    /// The indices of its entries; empty if it has none.
    package var entryRange: Range<LogIndex> {
        guard let entries, let first = previous?.index.next else { return LogIndex.zero..<LogIndex.zero }
        return first..<first.advanced(by: entries.count)
    }
}

// MARK: - In a trace

extension RecordedMessage: Codable {
    private enum CodingKeys: String, CodingKey {
        case from, incarnation, to, kind, name, isPreVote, isGranted, last, previous, entries, commit, round, match
        case hint, lost, acknowledged, members, size, offset, received, isStoring, lease, context, index, isStray
        case term = "messageTerm"
        case ignoresLeader = "isTold"
        case isLeadershipTransfer = "isHandedOver"
        case rejected = "refused"
        case count = "bytes"
    }
}

// MARK: - In flight

/// A message was put on its link.
package struct MessageSent: Sendable {
    /// The number that the screen shows, like `#17`.
    package var number: UInt64
    private var source: Source
    /// The time of its arrival; `nil` if the link has no delay, is held, or loses the message.
    package var due: Instant?
    /// The number of the original, if a command duplicated the message. The sender sent only the original.
    package var copyOf: UInt64?
    /// The number of the request that this message answers, if another program's calls show it.
    package var replyTo: UInt64?
    /// True if another program's refusal names no term, so that the message has that of the request. Traces don't have it.
    package var isTermAssumed: Bool = false

    /// The origin of the message.
    private enum Source {
        /// One of this program's nodes.
        case node(Message)
        /// Another program, with the bytes that it sent, or a trace, without bytes.
        indirect case recorded(RecordedMessage, [UInt8])
    }

    package init(number: UInt64, message: Message, due: Instant?, copyOf: UInt64? = nil) {
        self.number = number
        source = .node(message)
        self.due = due
        self.copyOf = copyOf
    }

    /// A message of another program, and its bytes on the wire, if they are known.
    package init(number: UInt64, message: RecordedMessage, bytes: [UInt8], due: Instant?, copyOf: UInt64? = nil) {
        self.number = number
        source = .recorded(message, bytes)
        self.due = due
        self.copyOf = copyOf
    }

    package var message: RecordedMessage {
        get {
            switch source {
            case .node(let message): RecordedMessage(message)
            case .recorded(let message, _): message
            }
        }
        set { source = .recorded(newValue, []) }
    }

    /// The message of one of this program's nodes, to show its bytes; `nil` for other origins.
    package var original: Message? { if case .node(let message) = source { message } else { nil } }

    /// The bytes of another program's message; empty for other origins.
    package var foreignBytes: [UInt8] { if case .recorded(_, let bytes) = source { bytes } else { [] } }
}

extension MessageSent: Hashable {
    /// Whether the messages are equal, regardless of their origin.
    package static func == (one: MessageSent, other: MessageSent) -> Bool {
        (one.number, one.due, one.copyOf) == (other.number, other.due, other.copyOf) && one.message == other.message
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(number) }
}
