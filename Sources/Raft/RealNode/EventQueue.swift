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
        /// The number of the next event.
        var next: UInt64
        /// The number of events that were dropped since the reader last took events.
        var dropped = 0
        var journal: InputJournal?
    }

    /// The threads lock this only for an instant: to add a batch, or to take them all.
    private let state: Mutex<State>
    private let dropEpoch = Atomic<Int>(0)
    private let isSignaled = Atomic<Bool>(false)
    private let isJournalOpen: Atomic<Bool>
    private let pipe = WakingPipe()

    /// If more events than this wait for the reader, new ones are dropped if they are ``Event/isDroppable``.
    private static let queuedMax = 50_000
    /// How many waiting events the reader can handle without a visible delay.
    private static let crowdedMin = 5_000

    /// Creates a queue whose first event gets this number.
    package init(first: UInt64 = 1, keepsJournal: Bool = false) {
        state = Mutex(State(next: first, journal: keepsJournal ? InputJournal(first: first) : nil))
        isJournalOpen = Atomic(keepsJournal)
    }

    /// The journal so far; `nil` if the queue keeps none.
    package var journal: InputJournal? { state.withLock { $0.journal } }

    /// True until the journal has reached one of its limits.
    package var isRecording: Bool { isJournalOpen.load(ordering: .relaxed) }

    /// A descriptor that becomes readable when there are events to take, or ``signal()`` was called.
    package var descriptor: Int32 { pipe.descriptor }

    /// Changes when the reader learns that events were dropped. Then every node emits its complete state again.
    var lossEpoch: Int { dropEpoch.load(ordering: .relaxed) }

    /// Adds events, in order. Returns the number of the last one; zero if none was added.
    @discardableResult
    package func emit(_ kinds: [Event.Kind], at moment: Instant) -> UInt64 {
        emit(kinds, at: moment, recording: isRecording ? .events(kinds, at: moment) : nil)
    }

    /// Adds events, and in the same instant their record in the journal.
    @discardableResult
    package func emit(
        _ kinds: [Event.Kind], at moment: Instant, recording record: InputJournal.Record?, _ use: DiskUse = DiskUse()
    ) -> UInt64 {
        guard !kinds.isEmpty || record != nil else { return 0 }
        let events = kinds.map { Event(at: moment, sequence: 0, kind: $0) }
        let last = state.withLock { state -> UInt64 in
            var events = events
            let previous = state.next - 1
            if state.count > EventQueue.queuedMax {
                events.removeAll(where: \.isDroppable)
                state.dropped += kinds.count - events.count
                state.journal?.stop(after: previous, at: .events)
            }
            if let record {
                state.journal?.append(record, use, after: previous)
                if state.journal?.end != nil { isJournalOpen.store(false, ordering: .relaxed) }
            }
            guard !events.isEmpty else { return 0 }
            state.batches.append(events)
            state.count += events.count
            state.next += UInt64(events.count)
            return state.next - 1
        }
        if last > 0 { signal() }
        return last
    }

    /// Adds a record without events to the journal, if there is one.
    package func record(_ record: @autoclosure () -> InputJournal.Record) {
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

    /// Returns the waiting events in the order of their numbers, and how many were dropped since the last call.
    package func take() -> (events: [Event], dropped: Int) {
        // Freeing a whole journal takes too long to do it under the lock.
        let (taken, outdated) = state.withLock { state in
            let last = state.next - 1
            let outdated = state.journal?.removeIfOutdated(at: last)
            if state.journal?.end != nil { isJournalOpen.store(false, ordering: .relaxed) }
            var taken = State(next: state.next, journal: state.journal.take())
            swap(&taken, &state)
            return (taken, outdated)
        }
        withExtendedLifetime(outdated) {}
        if taken.dropped > 0 { dropEpoch.add(1, ordering: .relaxed) }
        var events: [Event] = []
        events.reserveCapacity(taken.count)
        for batch in taken.batches { events += batch }
        let first = taken.next - UInt64(taken.count)
        for index in events.indices { events[index].sequence = first + UInt64(index) }
        return (events, taken.dropped)
    }
}
