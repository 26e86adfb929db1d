import KeyValue
import RaftCore

/// Something that happened in a cluster, with the numbers that decided it. The screen, the audit, the trace file and
/// the explanations are made from events alone.
package struct Event: Hashable, Sendable {
    /// The cluster time at which it happened.
    package var at: Instant
    /// Its position in the total order of events. A cause comes before its effects.
    package var sequence: UInt64
    package var kind: Kind

    package init(at: Instant, sequence: UInt64, kind: Kind) {
        self.at = at
        self.sequence = sequence
        self.kind = kind
    }

    /// The largest cases are indirect. Otherwise, every event would take as much memory as the largest.
    package enum Kind: Hashable, Sendable {
        /// A cluster starts, or its observation begins. This is the first event of every trace, and follows each reset.
        indirect case began(ClusterBegan)
        /// Something happened on a node, which is now in this term.
        case node(NodeID, Term, NodeEvent)
        /// A message was put on its link.
        indirect case sent(MessageSent)
        /// A message reached its receiver.
        case delivered(MessageDelivered)
        /// A message will never arrive.
        case lost(MessageLost)
        /// One direction of a link changed.
        case link(LinkState)
        /// The cluster's clock changed its rate, the seconds of cluster time in a second of real time. 0 is frozen.
        case clock(rate: Double)
        /// The frozen clock advanced to the next due event.
        case stepped(ClockStepped)
        case settings(SettingsChanged)
        /// A steady load of client writes started; `nil` if it ended.
        case load(Load?)
        /// A client sent a request.
        case called(ClientCall)
        /// A client chose a node for its request. Only the clients of commands report this.
        case attempted(ClientAttempt)
        /// A client received its result.
        case returned(ClientReturn)
        /// A client that isn't observed changed a key.
        case foreignWrite(ForeignWrite)
        /// A command was executed.
        indirect case command(CommandDone)
        /// The audit found that the events up to this one violate a property. The sentence is the evidence, with the
        /// nodes, entries or calls involved.
        case violation(property: String, sentence: String)
        /// Another program's node, or its test, printed a line.
        case printed(PrintedLine)
        /// Events were left out, because there were too many or weren't understood. Old traces have no reason.
        case dropped(count: Int, reason: String? = nil)
    }

    /// Whether the event may be dropped under load. Events about clients, votes, terms, roles, commits and commands
    /// never are.
    package var isDroppable: Bool {
        switch kind {
        case .sent, .delivered, .lost, .attempted: true
        case .node(_, _, let event): event.isDroppable
        case .began, .link, .clock, .stepped, .settings, .load, .called, .returned, .foreignWrite, .command,
            .violation, .printed, .dropped:
            false
        }
    }
}

extension NodeEvent {
    /// Whether the event may be dropped under load.
    package var isDroppable: Bool {
        switch self {
        case .raft(.timerSet), .raft(.appended), .raft(.progressed), .raft(.persisted), .raft(.readRound),
            .raft(.lease), .raft(.appendRejected), .raft(.snapshotReceived), .raft(.skipped), .applied, .hungUp,
            .reported:
            true
        case .raft, .started, .stopped, .unwiped, .paused, .resumed, .timerHeld, .timerFreed, .disk, .failed, .snapshot,
            .state, .salvaged, .excluded, .ignores:
            false
        }
    }
}

/// A line of text that another program has printed.
package struct PrintedLine: Hashable, Sendable, Codable {
    /// The node that has printed it; `nil` if that isn't known.
    package var node: NodeID?
    package var line: String

    package init(_ line: String, by node: NodeID? = nil) { (self.line, self.node) = (line, node) }

    /// The beginning of the line by which Go reports that a test has failed.
    package static let failure = "--- FAIL: "

    /// Whether a test of another program reports its failure.
    package var reportsFailure: Bool { line.hasPrefix(PrintedLine.failure) }
}

/// The start of a cluster, or of its observation: the cluster's size, seed and settings.
package struct ClusterBegan: Hashable, Sendable, Codable {
    /// The version of the trace's format.
    package var version: Int
    package var nodes: Int
    /// The seed of all random numbers.
    package var seed: UInt64
    /// The nodes' settings at the start.
    package var settings = SettingsChanged(Settings())
    /// The nodes of a cluster that was already running when observation began; `nil` for a new cluster, whose events
    /// are complete.
    package var running: [NodeID]?
    /// The program that the nodes run, with its version, like `etcd 3.5.1`; `nil` for this program's own nodes.
    package var engine: String?
    /// Whether the nodes' logs, too, were only derived from messages, so that they prove nothing; otherwise `nil`.
    package var isDerived: Bool?
    /// The last entry that was committed in the run that this one resumes; otherwise `nil`.
    package var committed: LogPosition?
    /// That run's ``ClusterState/lastBareTerm``.
    package var lastBareTerm: Term?

    /// The members at the start of the trace.
    package var members: [NodeID] { running ?? (nodes > 0 ? (1...nodes).map { NodeID($0) } : []) }

    /// The format version that this program writes.
    package static let version = 1

    /// A new cluster of `nodes` nodes.
    package init(nodes: Int, seed: UInt64, settings: Settings) {
        version = ClusterBegan.version
        self.nodes = nodes
        self.seed = seed
        self.settings = SettingsChanged(settings)
    }

    /// A cluster that was already running when observation began.
    package init(running: [NodeID], settings: SettingsChanged) {
        version = ClusterBegan.version
        nodes = running.count
        seed = 0
        self.settings = settings
        self.running = running
    }

    /// All fields except the settings, whose fields are beside these in a trace.
    private enum CodingKeys: CodingKey {
        case version, nodes, seed, running, engine, isDerived
    }
}

/// The nodes' settings, with options and rules named as in commands.
package struct SettingsChanged: Hashable, Sendable, Codable {
    /// The range of election timeouts, in nanoseconds.
    package var electionTimeout: [Interval]
    package var heartbeat: Interval
    /// The options that are on.
    package var options: [String]
    /// The names of the disabled rules.
    package var rulesOff: [String]
    /// The number of entries after which a node takes a snapshot; `nil` if it takes snapshots only on request.
    package var snapshotEvery: Int?
    /// The number of entries that stay in the log although the snapshot covers them.
    package var snapshotTrailing: Int?
    /// The largest number of entries in a message; `nil` for the default.
    package var entriesPerMessage: Int?

    /// The name of the option for lease reads.
    private static let lease = "lease"

    private static let backByOne = "back-by-one"

    /// Whether leaders go back one entry for each rejection.
    package var backsUpByOne: Bool { options.contains(SettingsChanged.backByOne) }

    /// Whether leaders answer lease reads.
    package var hasLeases: Bool { options.contains(SettingsChanged.lease) }

    /// How far the nodes extend the Raft paper.
    package enum Mode: Sendable {
        /// No extensions: nodes neither ask for pre-votes nor step down by themselves.
        case paper
        /// PreVote (thesis §9.6) and CheckQuorum (thesis §6.2), as in production systems.
        case production
    }

    /// The mode; `nil` if only one of PreVote and CheckQuorum is on.
    package var mode: Mode? {
        switch (options.contains("prevote"), options.contains("checkquorum")) {
        case (false, false): .paper
        case (true, true): .production
        default: nil
        }
    }

    package init(_ settings: Settings) {
        let timeout = settings.timing.electionTimeout
        electionTimeout = [timeout.lowerBound, timeout.upperBound]
        heartbeat = settings.timing.heartbeat
        let options = settings.options
        self.options = [
            options.preVote ? "prevote" : nil, options.checkQuorum ? "checkquorum" : nil, options.noop ? "noop" : nil,
            options.lease ? SettingsChanged.lease : nil, options.staysCandidate ? "stay-candidate" : nil,
            options.backsUpByOne ? SettingsChanged.backByOne : nil,
        ].compactMap { $0 }
        rulesOff = settings.rules.broken.map { $0.name }
        snapshotEvery = settings.compaction.every
        snapshotTrailing = settings.compaction.trailing
        let limit = settings.limits.entriesPerAppendMax
        entriesPerMessage = limit == Limits().entriesPerAppendMax ? nil : limit
    }
}

/// A message reached its receiver.
package struct MessageDelivered: Hashable, Sendable, Codable {
    /// The message's number.
    package var number: UInt64
    package var from: NodeID
    package var to: NodeID

    package init(number: UInt64, from: NodeID, to: NodeID) {
        self.number = number
        self.from = from
        self.to = to
    }
}

/// A message was lost.
package struct MessageLost: Hashable, Sendable, Codable {
    /// The message's number.
    package var number: UInt64
    package var from: NodeID
    package var to: NodeID
    package var reason: Reason

    package enum Reason: String, Hashable, Sendable, Codable {
        case cut
        /// The link is configured to lose messages at random.
        case chance
        /// The receiver can't be reached.
        case unreachable
        /// The sender stopped while the message waited on its link.
        case senderStopped = "sender-stopped"
        /// The queue to the receiver is full.
        case full
        /// The command `drop` removed it from its link.
        case dropped
    }

    package init(number: UInt64, from: NodeID, to: NodeID, reason: Reason) {
        self.number = number
        self.from = from
        self.to = to
        self.reason = reason
    }
}

/// The present state of one direction of a link.
package struct LinkState: Hashable, Sendable, Codable {
    package var from: NodeID
    package var to: NodeID
    /// Whether the link delivers nothing.
    package var isCut: Bool
    package var latencyMin: Interval
    package var latencyMax: Interval
    /// The probability that a message is lost, from 0 to 1.
    package var loss: Double
    /// Whether messages wait on the link until a command releases them.
    package var isHeld: Bool

    /// A link without faults.
    package init(from: NodeID, to: NodeID) {
        self.from = from
        self.to = to
        isCut = false
        latencyMin = .zero
        latencyMax = .zero
        loss = 0
        isHeld = false
    }
}

/// The frozen clock advanced to the next due event: a message arrived, or a node's timer expired.
package struct ClockStepped: Hashable, Sendable, Codable {
    /// The node that sent the message, or whose timer expired; `nil` if nothing was due.
    package var from: NodeID?
    /// The receiver of the message.
    package var to: NodeID?
    /// The message's number.
    package var message: UInt64?

    /// A step to the next action of `from`, or to the arrival of its message. Without arguments, nothing was due.
    package init(from: NodeID? = nil, to: NodeID? = nil, message: UInt64? = nil) {
        self.from = from
        self.to = to
        self.message = message
    }
}

/// A client that isn't observed changed a key. The correct result of reads of this key is unknown from then on.
package struct ForeignWrite: Hashable, Sendable {
    package var key: Bytes
    /// The store's revision after the change.
    package var revision: UInt64

    package init(key: Bytes, revision: UInt64) {
        self.key = key
        self.revision = revision
    }
}
