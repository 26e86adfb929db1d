import Platform
import RaftCore
import RaftEvents
import RaftReplica
import Synchronization

/// The queue of events from the nodes' threads to the thread that reads them, to show or publish them.
///
/// An event gets its number before any of its effects leave the node, so that a cause always has a lower number than
/// its effects.
package final class EventQueue: Sendable {
    private struct State {
        /// The waiting events, as they were added. They have no numbers yet.
        var batches: [[Event]] = []
        /// The number of waiting events.
        var count = 0
        /// Their weight, if the queue ``isWeighed``.
        var weight = 0
        /// The number of the next event.
        var next: UInt64
        /// The number of dropped events that no waiting event reports; `nil` if none was dropped.
        var dropped: Int?
        /// True if a notice of dropped events is waiting, and no later event describes a whole log.
        var hasWarned = false
        var entries: [JournalEntry] = []
        /// True once the journal has ended with a gap. The entries after one would be of no use.
        var hasGap = false

        mutating func add(_ record: JournalEntry.Record, events: Range<UInt64>, kept: [Event]?) {
            guard !hasGap else { return }
            hasGap = entries.count >= EventQueue.entriesMax
            entries.append(JournalEntry(hasGap ? .gap : record, events: events, kept: kept))
        }

        /// Drops the events that may be dropped. A notice marks the beginning of the gap, because the audit would take
        /// the commit of an entry that it hasn't seen for a violation.
        mutating func thin(_ events: [Event]) -> [Event] {
            var kept: [Event] = []
            for event in events {
                if !event.isDroppable {
                    kept.append(event)
                    if event.kind.describesWholeLog { hasWarned = false }
                } else if hasWarned {
                    dropped? += 1
                } else {
                    kept.append(Event(at: event.at, sequence: 0, kind: .dropped(count: 1)))
                    dropped = dropped ?? 0
                    hasWarned = true
                }
            }
            return kept
        }
    }

    /// The threads lock this only for an instant: to add a batch, or to take them all.
    private let state: Mutex<State>
    private let dropEpoch = Atomic<Int>(0)
    private let isSignaled = Atomic<Bool>(false)
    /// True if the queue also carries the entries of a journal.
    package let isRecording: Bool
    private let hasHTTPCalls = Atomic<Bool>(false)
    private let pipe = WakingPipe()

    /// If more events than this wait for the reader, new ones are dropped if they are ``Event/isDroppable``.
    private static let queuedMax = 50_000
    /// How many waiting events the reader can handle without a visible delay.
    private static let crowdedMin = 5_000
    private static let weightPerFrame = 150_000
    private static let weightMax = 32 << 20
    /// If more entries than this wait for the reader, the journal ends.
    static let entriesMax = 200_000

    /// The number of entries for which the reader is woken, even if they have no events.
    private static let silentEntriesMax = 1_000

    /// Creates a queue whose first event gets this number.
    package init(first: UInt64 = 1, isRecording: Bool = false) {
        state = Mutex(State(next: first))
        self.isRecording = isRecording
    }

    /// A descriptor that becomes readable when there are events to take, or ``signal()`` was called.
    package var descriptor: Int32 { pipe.descriptor }

    /// Prepares for HTTP calls, whose events are large and can't be dropped. A ``CallGate`` needs their weight.
    package func expectHTTPCalls() { hasHTTPCalls.store(true, ordering: .relaxed) }

    var isWeighed: Bool { isRecording || hasHTTPCalls.load(ordering: .relaxed) }

    /// Changes when the reader learns that events were dropped. Then every node emits its complete state again.
    var lossEpoch: Int { dropEpoch.load(ordering: .relaxed) }

    /// Adds events, in order. Returns the number of the last one; zero if none was added.
    @discardableResult
    package func emit(_ kinds: [Event.Kind], at moment: Instant) -> UInt64 {
        emit(kinds, at: moment, recording: isRecording && !kinds.isEmpty ? .events(kinds, at: moment) : nil)
    }

    /// Adds events, and in the same instant their record in the journal.
    @discardableResult
    package func emit(_ kinds: [Event.Kind], at moment: Instant, recording record: JournalEntry.Record?) -> UInt64 {
        guard !kinds.isEmpty || record != nil else { return 0 }
        let events = kinds.map { Event(at: moment, sequence: 0, kind: $0) }
        let weight = isWeighed ? kinds.reduce(0) { $0 + $1.weight } : 0
        let (numbers, entryCount) = state.withLock { state in
            let isThinned = state.count > EventQueue.queuedMax
            let events = isThinned ? state.thin(events) : events
            let numbers = state.next..<state.next + UInt64(events.count)
            if let record { state.add(record, events: numbers, kept: isThinned ? events : nil) }
            if !events.isEmpty { state.batches.append(events) }
            state.count += events.count
            state.weight += weight
            state.next = numbers.upperBound
            return (numbers, state.entries.count)
        }
        if !numbers.isEmpty || entryCount >= EventQueue.silentEntriesMax { signal() }
        return numbers.last ?? 0
    }

    /// Adds a record without events to the journal, if there is one.
    package func record(_ record: @autoclosure () -> JournalEntry.Record) {
        if isRecording { emit([], at: .zero, recording: record()) }
    }

    /// Wakes the reader.
    package func signal() {
        guard !isSignaled.exchange(true, ordering: .acquiringAndReleasing) else { return }
        pipe.wake()
    }

    /// Clears the signal, so that later events signal again. Only the reader calls this, before it checks what has
    /// happened.
    package func acknowledgeSignal() {
        pipe.acknowledge()
        // An exchange, not a store: it makes the work of all threads visible here that found the flag already set.
        _ = isSignaled.exchange(false, ordering: .acquiringAndReleasing)
    }

    /// Whether the reader is behind, so producers should wait if they can.
    var isCrowded: Bool { state.withLock { $0.count } > EventQueue.crowdedMin }

    /// Whether more is waiting for a dashboard than it can read between two frames.
    var isDashboardBehind: Bool { isRecording && state.withLock { $0.weight } > EventQueue.weightPerFrame }

    /// Whether so much is waiting that no HTTP call may add to it.
    var isFull: Bool { state.withLock { $0.weight } > EventQueue.weightMax }

    /// Returns the waiting events in the order of their numbers, how many were dropped without a notice, and the
    /// journal's entries for all these.
    package func take() -> (events: [Event], dropped: Int, entries: [JournalEntry]) {
        let taken = state.withLock { state in
            var taken = State(next: state.next, hasGap: state.hasGap)
            swap(&taken, &state)
            return taken
        }
        if taken.dropped != nil { dropEpoch.add(1, ordering: .relaxed) }
        var events: [Event] = []
        events.reserveCapacity(taken.count)
        for batch in taken.batches { events += batch }
        let first = taken.next - UInt64(taken.count)
        for index in events.indices { events[index].sequence = first + UInt64(index) }
        return (events, taken.dropped ?? 0, taken.entries)
    }
}

extension Event.Kind {
    fileprivate var describesWholeLog: Bool {
        switch self {
        case .began, .node(_, _, .started), .node(_, _, .state), .node(_, _, .raft(.snapshotInstalled)): true
        default: false
        }
    }
}
