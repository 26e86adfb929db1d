import KeyValue
import RaftCore
import RaftEvents

/// The last 90 minutes as clients saw them: their answers, the outages, the faults, and each node's part.
///
/// Time is divided into slots of 250 ms. A copy of the log shares all minutes but the last.
package struct ServiceLog: Sendable {
    /// The calls that ended in some time.
    package struct Calls: Hashable, Sendable {
        package fileprivate(set) var answered: Int = 0
        package fileprivate(set) var failed: Int = 0
        /// The sum of the answered calls' waiting times, in seconds.
        fileprivate var waited: Double = 0

        /// The mean waiting time in milliseconds; `nil` without an answer.
        package var wait: Double? { answered > 0 ? 1_000 * waited / Double(answered) : nil }

        mutating func add(_ other: Calls) {
            answered += other.answered
            failed += other.failed
            waited += other.waited
        }
    }

    struct Slot: Sendable {
        var calls = Calls()
        /// The most notable part of each node during the slot.
        var parts: [NodePart]
    }

    /// Something that was done to the cluster, or a violation.
    package struct Mark: Hashable, Sendable {
        package enum Kind: Sendable { case fault, setting, repair }

        package let at: Instant
        /// The label in several lengths, the longest first.
        package let words: [String]
        package let kind: Kind
    }

    private struct Minute: Sendable {
        var slots: [Slot] = []
        var marks: [Mark] = []
        /// The outages that ended in this minute.
        var outages: [Outage] = []
    }

    private var minutes: [Minute] = []
    /// The number of the first slot, which begins a minute, and of the slot after the last.
    private(set) var slots: Range<Int> = 0..<0
    /// The present part of each node.
    private(set) var parts: [NodePart] = []
    private var lastChange = Instant.zero
    /// The most notable parts that have ended during the last slot.
    private var notable: [NodePart] = []
    /// The time of the first call or mark.
    private(set) var firstUse: Instant?
    /// The news of the last mark. Further parts of its command replace that mark.
    private var lastLine: History.Line?

    package static let slotLength: Interval = .milliseconds(250)
    private static let slotsPerMinute = 240
    /// The present minute comes on top of the 90 whole ones.
    private static let minutesMax = 91
    private static let marksPerMinuteMax = 120
    private static let transition = Interval.milliseconds(30)

    package init() {}

    static func slot(at time: Instant) -> Int { Int(clamping: time.nanoseconds / slotLength.nanoseconds) }

    // MARK: - Recording

    /// Records an event that `recent` doesn't include yet.
    package mutating func apply(_ event: Event, index: Int, before recent: RecentEvents) {
        if case .began = event.kind { self = ServiceLog() }
        advance(to: event.at)
        if let outage = recent.demand.outage(endedBy: event, index: index) {
            minutes[minutes.count - 1].outages.append(outage)
        }
        switch event.kind {
        case .called: firstUse = firstUse ?? event.at
        case .returned(let answer):
            guard let start = recent.demand.start(of: answer) else { return }
            let wait = max(.zero, event.at - start).seconds
            lastSlot.calls.add(answer.result.isServed ? Calls(answered: 1, waited: wait) : Calls(failed: 1))
        default: break
        }
    }

    /// Records the nodes' parts after an event.
    package mutating func noteNodes(in state: ClusterState, _ recent: RecentEvents, after event: Event) {
        guard NodePart.mayChange(with: event) else { return }
        let changed = state.parts(after: recent)
        guard changed != parts else { return }
        // Each node reports its own links, so a partition passes through other partitions for a moment.
        let hasLasted = event.at - lastChange >= ServiceLog.transition
        notable = parts.filter { hasLasted || $0.kind.isCampaign }.merged(with: notable)
        parts = changed
        lastChange = event.at
        lastSlot.parts = Array(changed.merged(with: notable).prefix(changed.count))
    }

    /// Marks the faults and repairs among the history's new lines.
    package mutating func mark(_ lines: [History.Line]) {
        for line in lines {
            guard case .fault(let fault) = line.news, !fault.label.isEmpty else { continue }
            advance(to: line.at)
            var time = line.at
            let isFurtherPart = lastLine.map { $0.cause == line.cause && line.news.includes($0.news) } ?? false
            if isFurtherPart, let minute = minutes.lastIndex(where: { !$0.marks.isEmpty }) {
                time = minutes[minute].marks.removeLast().at
            }
            add(Mark(at: time, words: fault.label, kind: fault.kindOfMark))
            lastLine = line
        }
    }

    package mutating func markViolation(at time: Instant) {
        guard marks(since: time).last?.words != ["VIOLATION"] else { return }
        advance(to: time)
        add(Mark(at: time, words: ["VIOLATION"], kind: .fault))
        lastLine = nil
    }

    private mutating func add(_ mark: Mark) {
        firstUse = firstUse ?? mark.at
        let last = minutes.count - 1
        if minutes[last].marks.count >= ServiceLog.marksPerMinuteMax { minutes[last].marks.removeFirst() }
        minutes[last].marks.append(mark)
    }

    private var lastSlot: Slot {
        get { self[slots.upperBound - 1] }
        set { minutes[minutes.count - 1].slots[(slots.count - 1) % ServiceLog.slotsPerMinute] = newValue }
    }

    private mutating func advance(to time: Instant) {
        let number = ServiceLog.slot(at: time)
        guard number >= slots.upperBound || minutes.isEmpty else { return }
        if minutes.isEmpty || number - slots.upperBound > ServiceLog.minutesMax * ServiceLog.slotsPerMinute {
            minutes = []
            slots = number..<number
        }
        notable = []
        while slots.upperBound <= number {
            if slots.count.isMultiple(of: ServiceLog.slotsPerMinute) { minutes.append(Minute()) }
            minutes[minutes.count - 1].slots.append(Slot(parts: parts))
            slots = slots.lowerBound..<slots.upperBound + 1
            guard minutes.count > ServiceLog.minutesMax else { continue }
            minutes.removeFirst()
            slots = slots.dropFirst(ServiceLog.slotsPerMinute)
        }
    }

    // MARK: - Reading

    /// A slot that is kept.
    subscript(number: Int) -> Slot {
        let (minute, offset) = (number - slots.lowerBound).quotientAndRemainder(dividingBy: ServiceLog.slotsPerMinute)
        return minutes[minute].slots[offset]
    }

    private func minutes(since time: Instant) -> ArraySlice<Minute> {
        minutes.dropFirst(max(0, ServiceLog.slot(at: time) - slots.lowerBound) / ServiceLog.slotsPerMinute)
    }

    package mutating func removeMarks() { for minute in minutes.indices { minutes[minute].marks = [] } }

    package func marks(since time: Instant) -> [Mark] {
        minutes(since: time).flatMap { $0.marks }.filter { $0.at >= time }
    }

    /// Returns the outages that have ended since a time.
    package func outages(since time: Instant) -> [Outage] {
        minutes(since: time).flatMap { $0.outages }.filter { $0.end >= time }
    }

    /// Returns the calls of the last whole second before a time.
    package func lastSecond(before time: Instant) -> Calls { calls(during: .seconds(1), before: time) }

    /// Returns the calls of the last whole slots before a time.
    func calls(during length: Interval, before time: Instant) -> Calls {
        let end = ServiceLog.slot(at: time)
        let count = ServiceLog.slot(at: .zero + length)
        return (end - count..<end).clamped(to: slots).reduce(into: Calls()) { $0.add(self[$1].calls) }
    }
}

extension [NodePart] {
    /// Returns the more notable part of each node, followed by the parts of the nodes that only `others` has.
    fileprivate func merged(with others: [NodePart]) -> [NodePart] {
        map { part in others.first { $0.node == part.node && $0.kind > part.kind } ?? part }
            + others.filter { other in !contains { $0.node == other.node } }
    }
}
