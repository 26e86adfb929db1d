import RaftCore
import RaftEvents

/// Events that have been simulated, and that the screen shows one after the other. Quiet time is skipped.
struct PendingEvents {
    private var events: ArraySlice<Event> = []
    /// The cluster's time on the screen, and at the end.
    private(set) var now: Instant = .zero
    private var end = Instant.zero
    /// True if the events are of several moves, with a rest before each.
    private var hasRests = false
    /// The real time of the last advance, in nanoseconds.
    private var lastTime: Int64?
    /// The cluster's time and the real time at which the last change was shown.
    private var lastChange: (at: Instant, time: Int64)?

    /// The time that is shown before a change, and twice after it. A message needs that long.
    private static let crossing = Interval.milliseconds(15)
    private static let restNanoseconds: Int64 = 1_500_000_000
    private static let frameNanoseconds: Int64 = 50_000_000

    init() {}

    init(from start: Instant, hasRests: Bool) {
        now = start
        end = start
        self.hasRests = hasRests
    }

    var isOver: Bool { events.isEmpty && now >= end }

    mutating func add(_ new: [Event], until time: Instant) {
        events += new
        end = time
    }

    /// Returns the nanoseconds until the next advance, at this rate of the clock.
    func delay(at rate: Double) -> Int64 {
        let gap = Double(((events.first?.at ?? end) - now).nanoseconds) / rate
        guard gap > 0 else { return lastTime == nil ? 0 : PendingEvents.frameNanoseconds }
        return Int64(min(gap, Double(PendingEvents.frameNanoseconds))) + 1_000
    }

    /// Returns the events that are due at a real time. It stops at each change, so that the pace can react.
    ///
    /// - Parameter maySkip: False while the pace follows a message, or waits for a sentence.
    mutating func advance(to time: Int64, rate: Double, maySkip: Bool) -> [Event] {
        let passed = Interval(nanoseconds: Int64(Double(time - (lastTime ?? time)) * rate))
        let last = lastChange ?? (at: now, time: time)
        lastTime = time
        lastChange = last
        let next = events.first { $0.isChange }
        var target = now + passed
        if maySkip, now - last.at >= PendingEvents.crossing * 2 {
            target = max(target, next.map { now + (($0.at - now) - PendingEvents.crossing) } ?? end)
        }
        now = min(target, next?.at ?? end)
        if let next, next.at <= now {
            if hasRests, case .command = next.kind, time - last.time < PendingEvents.restNanoseconds { return [] }
            lastChange = (now, time)
        }
        let due = events.prefix { [now] in $0.at <= now }
        events = events.dropFirst(due.count)
        return Array(due)
    }

    /// Returns all events that are left.
    mutating func finish() -> [Event] {
        defer { events = [] }
        now = end
        return Array(events)
    }
}

extension Event {
    /// False for the events of heartbeats, and for those that only accompany a change.
    fileprivate var isChange: Bool {
        switch kind {
        case .command, .called, .returned, .node(_, _, .started), .node(_, _, .stopped), .node(_, _, .snapshot): true
        case .node(_, _, .raft(let observation)):
            switch observation {
            case .roleChanged, .voteCast, .appended, .appendRejected, .truncated, .committed, .snapshotInstalled: true
            default: false
            }
        default: false
        }
    }
}
