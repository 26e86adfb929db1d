import OutsideView
import RaftCore
import RaftEvents

/// Creates events from what can be observed of etcd's members from outside: their messages on the wire, their logs on
/// disk, the status that they report, and the changes of their stores.
///
/// An event contains only what was observed, or follows from it by etcd's own rules. Anything else is left out, such as
/// when an election timer expires.
struct Observer: MessageObserver, Sendable {
    /// The known state of the cluster.
    private(set) var clusterState = ClusterState()
    /// The time of the current observation.
    private(set) var now = Instant.zero
    /// The nodes by etcd's member IDs, including those of former members.
    var ids: [UInt64: NodeID] = [:]
    /// The IDs of the current members. A node that lost its data joins again under a new ID.
    var memberIDs: [NodeID: UInt64] = [:]
    /// The nodes by the ports that they advertise to each other.
    private(set) var nodesByPort: [Int: NodeID] = [:]
    var notes: [NodeID: MessageNotes] = [:]
    /// Observations of each member's disk and process.
    var members: [NodeID: MemberNotes] = [:]
    /// The entries that were seen lately, in a log or on the wire.
    var entries = EntryTable()
    /// The voters and learners after each change, by the index of the entry that made it.
    var configurations: [(index: LogIndex, members: Configuration)] = []
    /// Whether the identifier of a read request is also that of its heartbeats. From version 3.7 on these have another.
    var sharesReadNames = true
    /// Distinguishes writes by this program's clients from writes by other programs.
    var writes = WriteAttribution()
    private var events: [Event] = []
    /// The number of the last event.
    private var sequence: UInt64 = 0

    /// Observations of a member's disk and process that ``Observer/clusterState`` doesn't include.
    struct MemberNotes: Sendable {
        /// The commit index that etcd saved in the member's write-ahead log. Raft as in the paper doesn't save it.
        var storedCommit = LogIndex.zero
        /// The incarnation of the member's disk. Increases with each wipe that isn't undone.
        var incarnation = Incarnation.first
        /// The last entry whose change was seen in the member's store.
        var appliedWrite = LogIndex.zero
        /// The contents of the member's write-ahead log while its process isn't running.
        var disk = DiskContent()
    }

    /// Starts to observe a new cluster.
    ///
    /// - Parameter sequence: The number of the last event of the previous cluster, if there was one.
    mutating func begin(after sequence: UInt64, ports plan: EtcdPlan) {
        let former = max(sequence, self.sequence)
        let (events, now, sharesReadNames) = (events, now, sharesReadNames)
        self = Observer()
        self.sharesReadNames = sharesReadNames
        (self.events, self.now, self.sequence) = (events, now, former)
        for node in EtcdPlan.nodes { nodesByPort[plan.member(node).advertisedPort] = node }
    }

    /// Returns the events since the last call.
    mutating func takeEvents() -> [Event] {
        defer { events.removeAll(keepingCapacity: true) }
        return events
    }

    /// Sets the time of the next observations.
    mutating func advance(to moment: Instant) { now = max(now, moment) }

    /// Adds an event.
    package mutating func emit(_ kind: Event.Kind) {
        sequence += 1
        var event = Event(at: now, sequence: sequence, kind: kind)
        // Values can be long, and appear in many events. The entries of messages were shortened when they were decoded.
        if case .sent = kind {} else { event = event.abridged }
        clusterState.apply(event)
        events.append(event)
    }

    /// The configuration after the latest change that was seen; at first, all initial nodes.
    var configuration: Configuration {
        configurations.last?.members ?? Configuration(count: max(1, clusterState.began?.nodes ?? 1))
    }
}
