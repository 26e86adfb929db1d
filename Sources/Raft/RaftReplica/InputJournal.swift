import KeyValue
import RaftCore
import RaftEvents
import RaftStorage

/// The inputs of a cluster's replicas and the actions of its clients, from which the state at any event can be rebuilt.
///
/// A turn is recorded together with its events, before its messages leave the node. So every prefix of the journal is
/// consistent: it has no effect without its cause.
package struct InputJournal: Sendable {
    /// A change of a replica within a turn.
    package enum Change: Sendable {
        case step(Replica.Input, at: Instant)
        case other(@Sendable (inout Replica) -> Void)
    }

    package enum Record: Sendable {
        /// A node that hasn't started yet.
        indirect case created(Replica)
        case turn(NodeID, [Change], end: Instant)
        /// All earlier clients are gone. The names of later sessions have this suffix.
        case clientsBegan(sessionSuffix: String)
        indirect case client(ClientTurn)
        /// The cluster has planned its next orders. It keeps them itself.
        case plan
        /// Events of the cluster itself, such as a change of the clock, or a message that a socket has refused.
        case events([Event.Kind], at: Instant)
    }

    package struct Entry: Sendable {
        /// The number of the last event before those of the record.
        package let previous: UInt64
        package let record: Record
    }

    /// The reason why recording has stopped.
    package enum Limit: Sendable {
        /// Real and simulated snapshot files differ in their sizes and checksums.
        case snapshot
        case bytes
        case events
    }

    package private(set) var entries: [Entry] = []
    /// The number of the cluster's first event.
    package let first: UInt64
    /// The number of the last event that can be rebuilt, and the reason; `nil` while recording continues.
    package private(set) var end: (last: UInt64, limit: Limit)?
    private var bytes = 0

    /// The number of events after which no earlier state is kept. Continuing from one needs all events before it, and
    /// the dashboard has dropped the first ones by then.
    package static let eventsMax: UInt64 = 120_000
    /// The limit for the entries that all nodes together read and write. Simulated disks are in memory.
    package static let bytesMax: Int = 16 << 20

    package init(first: UInt64) { self.first = first }

    /// Adds a record whose events follow the event `previous`, unless a limit is reached.
    package mutating func append(_ record: Record, _ use: DiskUse, after previous: UInt64) {
        guard end == nil else { return }
        bytes += use.bytes
        if use.hasSnapshot { return stop(after: previous, at: .snapshot) }
        if bytes > InputJournal.bytesMax { return stop(after: previous, at: .bytes) }
        if isTooLong(at: previous) { return stop(after: previous, at: .events) }
        entries.append(Entry(previous: previous, record: record))
    }

    package mutating func stop(after last: UInt64, at limit: Limit) { end = end ?? (last, limit) }

    /// Gives up all entries if the cluster has had too many events. The caller frees them.
    package mutating func removeIfOutdated(at last: UInt64) -> [Entry] {
        guard isTooLong(at: last) else { return [] }
        defer { entries = [] }
        end = (0, .events)
        return entries
    }

    private func isTooLong(at last: UInt64) -> Bool { last >= first + InputJournal.eventsMax }
}

/// One action of a client.
package struct ClientTurn: Sendable {
    package enum Cause: Sendable {
        case call(ClientCall)
        case reply(RequestID)
        case deadline
    }

    package let cause: Cause
    /// The client afterwards.
    package let client: Client
    package let actions: [Client.Action]
    package let events: [Event.Kind]
    package let at: Instant

    package init(_ cause: Cause, of client: Client, _ actions: [Client.Action], events: [Event.Kind], at: Instant) {
        self.cause = cause
        self.client = client
        self.actions = actions
        self.events = events
        self.at = at
    }
}

/// The data that one turn has read from the disk, or writes to it.
package struct DiskUse: Sendable {
    fileprivate var bytes = 0
    fileprivate var hasSnapshot = false

    package init() {}

    package init(_ changes: [InputJournal.Change], _ actions: Replica.Actions) {
        // A node also tidies up when it has no snapshot.
        hasSnapshot = actions.draft != nil || actions.task.map { $0 != .discard && $0 != .close } == true
        for write in actions.writes { add(write.entries) }
        for case .step(.opened(let disk, _), _) in changes {
            add(disk.recovered.entries)
            if disk.recovered.snapshot != nil { hasSnapshot = true }
        }
    }

    private mutating func add(_ entries: some Sequence<Entry>) {
        for entry in entries { bytes += entry.payload.weight }
    }
}
