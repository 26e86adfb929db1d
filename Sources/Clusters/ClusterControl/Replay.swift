import ClusterTime
import KeyValue
import RaftCore
import RaftEvents

/// Plays a recorded trace as if it were a running cluster: emits each event when its time comes. It starts frozen, at a
/// chosen event. Commands can only move through the trace.
package final class Replay: RunningCluster {
    private let events: [Event]
    /// The index of the next event to emit.
    private var index = 0
    /// The number of events, from the start of the trace, to emit even if their time has not come.
    private var target = 0
    /// The clock of the replay, which stops at the end of the trace.
    package private(set) var clock = ClusterClock(rate: 0)
    private var speed: Double
    private var slowdown = 1.0
    /// The changes of the replay's own clock that have no event yet.
    private var newRates: [Double] = []

    /// The most events that are emitted at once, so that keys work on a long way.
    private static let batchMax = 2_000

    /// The nodes in the trace.
    package let members: [NodeID]
    /// Always true: there is nothing to start.
    package let hasStarted = true
    /// Ignored: a replay has no nodes that could pause.
    package var holdsTurns = false

    /// Creates a replay of `events`. They must be in order, and start with a ``Event/Kind/began(_:)`` event.
    ///
    /// - Parameters:
    ///   - sequence: The replay first stands still after the event with this number; after the first event if `nil`.
    ///   - speed: The clock's rate after `thaw`.
    package init(_ events: [Event], stoppingAt sequence: UInt64?, speed: Double) {
        // The replay has a clock of its own, so the recorded clock events don't apply.
        self.events = events.filter { if case .clock = $0.kind { false } else { true } }
        self.speed = speed
        if case .began(let began)? = events.first?.kind { members = began.members } else { members = [] }
        let last = sequence.flatMap { stop in self.events.firstIndex { $0.sequence >= stop } } ?? 0
        stop(at: last + 1)
    }

    /// The present time in the trace.
    package var now: Instant { isOnWay && index > 0 ? events[index - 1].at : min(clock.now, events.last?.at ?? .zero) }

    private var isOnWay: Bool { index < target }

    /// The sentence about a way that takes several batches; `nil` at other times.
    package var progress: String? {
        target - index > Replay.batchMax ? "on the way: event \(index) of \(target); Space plays on from here" : nil
    }

    /// Always `nil`: the next event comes after ``delay``, and nothing else leads to one.
    package var eventDescriptor: Int32? { nil }

    /// Nanoseconds of real time until the next event is due; `nil` while the clock is frozen.
    package var delay: Int64? {
        if !isSettled { return 0 }
        return index < events.count ? clock.realDelay(until: events[index].at) : nil
    }

    /// Whether all events were emitted.
    package var isOver: Bool { index >= events.count }
    /// The message at the end of the trace.
    package static let end = "end of the trace: press r twice to return to its start"

    /// Always fails: the trace's disks can't be changed.
    package func prepare(_ boot: Boot) throws(CommandError) { throw Replay.past }

    /// Does nothing: a replay has nothing to start.
    package func start() {}

    /// A replay supports only the clock, steps, and a reset to its start.
    package func refusal(of capability: Capability) -> CommandError? {
        [.clock, .steps, .reset].contains(capability) ? nil : Replay.past
    }

    /// Moves through the trace. All other commands fail.
    package func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        switch command {
        case .freeze:
            if clock.isFrozen { throw .alreadyFrozen }
            changeClock(0)
        case .thaw:
            if index >= events.count { throw CommandError(Replay.end) }
            if progress != nil { stop(at: max(1, index)) }
            changeClock(speed)
        case .speed(let rate):
            speed = rate
            if !clock.isFrozen { changeClock(rate) }
        case .step(let count):
            let shown = max(index, target)
            if shown >= events.count { throw CommandError(Replay.end) }
            stop(at: shown + min(count, events.count - shown))
        case .reset:
            index = 0
            stop(at: 1)
        default: throw Replay.past
        }
        return nil
    }

    package func slowDown(by divisor: Int) {
        slowdown = Double(divisor)
        if !clock.isFrozen { clock = clock.changed(toRate: speed / slowdown) }
    }

    private static let past = CommandError(
        "a replay can't be changed: Space continues it, Right and Page Down go ahead")

    /// Does nothing: a replay has no nodes that could pause.
    package func releaseTurns() {}

    /// Does nothing: a replay holds no resources.
    package func close() {}

    package var nextEvent: Event? { index < events.count ? events[index] : nil }

    /// Whether all events up to ``target`` and all events about the clock were taken.
    package var isSettled: Bool { newRates.isEmpty && !isOnWay }

    /// Returns the events that are due, in order.
    package func takeEvents() -> [Event] {
        let batch = events[index...].prefix(Replay.batchMax)
        let due = batch.indices.prefix { $0 < target || !clock.isFrozen && events[$0].at <= clock.now }
        index = due.upperBound
        if isOver, !clock.isFrozen { changeClock(0) }
        let sequence = index > 0 ? events[index - 1].sequence : 0
        defer { newRates = [] }
        return events[due] + newRates.map { Event(at: now, sequence: sequence, kind: .clock(rate: $0)) }
    }

    /// Goes to the end without emitting the events on the way. The caller must know them.
    package func skipToEnd() throws(CommandError) {
        if isOver { throw CommandError(Replay.end) }
        index = events.count
        target = index
        newRates = [0]
        clock = ClusterClock(rate: 0, from: events.last?.at ?? .zero)
    }

    /// Freezes the clock after the first `count` events of the trace. ``takeEvents()`` returns those that are still
    /// missing.
    private func stop(at count: Int) {
        let isNews = index == 0 || !clock.isFrozen
        target = min(count, events.count)
        clock = ClusterClock(rate: 0, from: target > 0 ? events[target - 1].at : .zero)
        if isNews { emitClock() }
    }

    private func changeClock(_ rate: Double) {
        clock = clock.changed(toRate: rate / slowdown)
        emitClock()
    }

    private func emitClock() { newRates.append(clock.isFrozen ? 0 : speed) }
}
