import KeyValue
import RaftCore

/// A command that changes or queries a cluster. Keys, lines at the prompt and lines of scripts are translated to
/// commands.
package enum Command: Hashable, Sendable {
    /// Sends a client's request.
    case client(ClientCommand)
    /// Acts on nodes, one after the other. `free-timer` without a node releases all timers.
    case nodes(NodeAction, [NodeReference])
    /// Changes these links; all links if the list is empty.
    case links(LinkChange, [LinkReference])
    /// Sets the latency of all links of a node.
    case latency(NodeReference, ClosedRange<Interval>)
    /// Sets the share of messages that all links of a node lose.
    case loss(NodeReference, Double)
    /// Partitions the cluster: cuts all links between different groups, and restores those within a group. Nodes that
    /// aren't named form a group of their own.
    case partition([[NodeReference]])
    /// Cuts all links of a node.
    case isolate(NodeReference)
    /// Delivers, drops or duplicates messages in flight.
    case messages(MessageAction, MessageReference)
    /// Adds and removes members (paper §6). A node that doesn't exist yet is created.
    case members(adding: [NodeID], removing: [NodeReference])
    /// Transfers leadership to this node (thesis §3.10).
    case transfer(NodeReference)
    /// Compacts the history of etcd's keys before this revision; before the current revision if it is `nil`.
    case compact(UInt64?)
    /// Frees unused space in the database of an etcd member.
    case defragment(NodeReference)
    /// Makes the election timers of these nodes expire at the same time.
    case align([NodeReference])
    /// Lets a node's election timer expire after this time.
    case timer(NodeReference, Interval)
    /// Lets a leader append this many empty entries.
    case noop(NodeReference, count: Int)
    /// Sets how a node's disk behaves.
    case disk(NodeReference, DiskCondition)
    /// Switches a safety rule on or off.
    case rule(Rule, isOn: Bool)
    /// Changes a protocol option.
    case option(OptionChange)
    /// Freezes the clock.
    case freeze
    /// Restarts a frozen clock.
    case thaw
    /// While the clock is frozen: carries out the next things that are due (``Due``), this many, one after the other.
    case step(Int)
    /// Sets the clock's rate, in seconds of cluster time per real second.
    case speed(Double)
    /// Sets the steady load of client writes; `nil` ends it.
    case load(Load?)
    /// Starts or stops random faults. No cluster gets this command, only the faults and their repairs.
    case chaos(isOn: Bool)
    /// Undoes the last command that caused a fault which is still present.
    case undo
    /// Restarts the cluster with its original nodes and empty disks.
    case reset
}

extension Command {
    /// Whether the command fails while there is no leader.
    package var needsLeader: Bool {
        switch self {
        case .members, .transfer: true
        default: meaning.namesLeader
        }
    }
}

/// An action on a node.
package enum NodeAction: String, Hashable, Sendable, CaseIterable {
    /// Ends the process: memory is lost, written data stays.
    case kill
    /// Cuts the power: data that was not synced is lost, too.
    case power
    /// Ends the process and removes the disk.
    case wipe
    /// Starts the node from its disk; after `wipe`, from an empty one.
    case revive
    /// Starts the stopped node as the only member of a new cluster.
    case salvage
    /// Suspends the node. Its memory and connections stay.
    case pause
    /// Ends a pause.
    case resume
    /// Starts an election, as a TimeoutNow message from the leader does (thesis §3.10).
    case timeout
    /// Takes a snapshot and compacts the log.
    case snapshot
    /// Stops the election timer from expiring.
    case holdTimer = "hold-timer"
    /// Lets the election timer expire again.
    case freeTimer = "free-timer"
}

/// A command's reference to messages in flight.
package enum MessageReference: Hashable, Sendable {
    /// The message with this number on the screen.
    case numbered(UInt64)
    /// The oldest `count` messages on a link. If the reference means both directions: that many in each.
    case oldest(LinkReference, count: Int)
    /// The newest message on a link. Delivered before the others, it overtakes them.
    case newest(LinkReference)
}

/// A change of a protocol option.
package enum OptionChange: Hashable, Sendable {
    /// PreVote: a node checks that it could win before it starts a new term (thesis §9.6).
    case preVote(Bool)
    /// CheckQuorum: a leader that has no contact with a majority steps down (thesis §6.2).
    case checkQuorum(Bool)
    /// A new leader appends an empty entry of its term (paper §8).
    case noop(Bool)
    /// A leader answers reads from its lease, without a round trip (thesis §6.4.1).
    case lease(Bool)
    /// A candidate that a majority has refused stays a candidate (paper, Figure 4).
    case stayCandidate(Bool)
    /// A leader goes back one entry for each rejection (paper, Figure 2).
    case backByOne(Bool)
    /// How long a follower waits for a leader before it starts an election.
    case electionTimeout(ClosedRange<Interval>)
    /// The interval between a leader's heartbeats.
    case heartbeat(Interval)
    /// The number of entries that are applied between two snapshots; `nil` to take snapshots only on command.
    case snapshotEvery(Int?)
    /// The number of entries that stay in the log although the snapshot covers them.
    case snapshotTrailing(Int)
    /// The largest number of entries in a message, each of which then waits for the answer to the one before; `nil` for
    /// the default.
    case entriesPerMessage(Int?)

    /// Returns the changes that lead to the paper's Raft, or back to that of production systems.
    package static func paperMode(_ isOn: Bool) -> [OptionChange] {
        [.preVote(!isOn), .checkQuorum(!isOn), .stayCandidate(isOn), .backByOne(isOn)]
    }

    /// Applies the change to `settings`.
    package func apply(to settings: inout Settings) {
        switch self {
        case .preVote(let isOn): settings.options.preVote = isOn
        case .checkQuorum(let isOn): settings.options.checkQuorum = isOn
        case .noop(let isOn): settings.options.noop = isOn
        case .lease(let isOn): settings.options.lease = isOn
        case .stayCandidate(let isOn): settings.options.staysCandidate = isOn
        case .backByOne(let isOn): settings.options.backsUpByOne = isOn
        case .electionTimeout(let range): settings.timing.electionTimeout = range
        case .heartbeat(let interval): settings.timing.heartbeat = interval
        case .snapshotEvery(let count): settings.compaction.every = count
        case .snapshotTrailing(let count): settings.compaction.trailing = count
        case .entriesPerMessage(let count):
            settings.limits.entriesPerAppendMax = count ?? Limits().entriesPerAppendMax
            settings.limits.inflightMessagesMax = count == nil ? Limits().inflightMessagesMax : 1
        }
    }
}

extension Settings {
    /// Raft as in the paper, without what production systems add.
    package static var paper: Settings {
        var settings = Settings()
        for change in OptionChange.paperMode(true) { change.apply(to: &settings) }
        return settings
    }
}

/// A command's reference to a node.
package enum NodeReference: Hashable, Sendable {
    case node(NodeID)
    /// The leader at the time when the command is carried out.
    case leader
}

/// A command's reference to a link.
package struct LinkReference: Hashable, Sendable {
    /// One end; the sender if the reference is one-way.
    package var from: NodeReference
    /// The other end.
    package var to: NodeReference
    /// Whether the reference means both directions, not only that from ``from`` to ``to``.
    package var isBothWays: Bool

    package init(from: NodeReference, to: NodeReference, isBothWays: Bool = true) {
        self.from = from
        self.to = to
        self.isBothWays = isBothWays
    }
}

/// A client's request, as a command.
package struct ClientCommand: Hashable, Sendable {
    package var request: Request
    /// The client's name.
    package var client: String
    /// The only node that the client asks; `nil` for any.
    package var via: NodeReference?
    /// Whether this repeats the client's last write, with the same session and sequence number, so it is applied
    /// once.
    package var isRetry: Bool
    /// Whether the script continues without waiting for the result.
    package var isBackground: Bool
    /// See ``ClientCall/isPatient``. The command's text doesn't show it.
    package var isPatient: Bool = false
    /// See ``ClientCall/timeout``. The text doesn't show that either.
    package var timeout: Interval?

    /// The client's name if a command doesn't give one.
    package static let defaultClient = "c1"

    package init(
        _ request: Request, client: String = ClientCommand.defaultClient, via: NodeReference? = nil,
        isRetry: Bool = false, isBackground: Bool = false
    ) {
        self.request = request
        self.client = client
        self.via = via
        self.isRetry = isRetry
        self.isBackground = isBackground
    }
}

extension Command {
    /// Returns the command as a dashboard gives it. With a patient client, a write that waits stays one entry.
    package func withClient(timeout: Interval?, isPatient: Bool = true) -> Command {
        guard case .client(var client) = self else { return self }
        (client.isPatient, client.timeout) = (isPatient, timeout)
        return .client(client)
    }

    /// The highest latency that a command can set.
    package static let latencyMax = Interval.seconds(10)

    /// The possible rates of the clock, in seconds of cluster time per real second.
    package static let speeds: ClosedRange<Double> = 0.001...4

    /// The possible counts of a ``step(_:)``.
    package static let steps = 1...10_000

    /// The possible durations of election timeouts and heartbeats.
    package static let timers: ClosedRange<Interval> = .milliseconds(1) ... .seconds(60)
}
