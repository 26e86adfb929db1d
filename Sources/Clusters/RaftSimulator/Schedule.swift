import HeapModule
import RaftCore

/// The scheduled steps of a simulated world, in the order in which they are due.
struct Schedule: Sendable {
    /// An element of the heap. It is small, because the heap moves its elements. The steps stay in an array.
    private struct Entry: Comparable, Sendable {
        let at: Instant
        /// The order among steps that are due at the same moment.
        let order: UInt64
        let slot: Int

        static func < (one: Entry, other: Entry) -> Bool { (one.at, one.order) < (other.at, other.order) }
    }

    private var heap = Heap<Entry>()
    private var steps: [ScheduledStep?] = []
    private var free: [Int] = []
    private var count: UInt64 = 0

    /// When the next step is due; `nil` if there is none.
    var next: Instant? { heap.min?.at }

    mutating func insert(_ step: ScheduledStep, at moment: Instant) {
        let slot = free.popLast() ?? steps.count
        if slot == steps.count { steps.append(step) } else { steps[slot] = step }
        count += 1
        heap.insert(Entry(at: moment, order: count, slot: slot))
    }

    /// Removes and returns the next step.
    mutating func removeNext() -> (at: Instant, step: ScheduledStep)? {
        guard let entry = heap.popMin(), let step = steps[entry.slot].take() else { return nil }
        free.append(entry.slot)
        return (entry.at, step)
    }

    /// Removes and returns one step that meets a condition.
    mutating func remove(where isMeant: (ScheduledStep) -> Bool) -> ScheduledStep? {
        guard let slot = steps.firstIndex(where: { $0.map(isMeant) ?? false }) else { return nil }
        heap.removeAll { $0.slot == slot }
        free.append(slot)
        return steps[slot].take()
    }

    mutating func removeAll() { (heap, steps, free) = (Heap(), [], []) }
}
