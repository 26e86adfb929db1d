import ClusterControl
import RaftEvents
import RaftReplica

/// Writes the past of real nodes, from the entries that their threads have recorded.
///
/// Real nodes never stop for a checkpoint. `NodeHost` records each turn's inputs and outputs, and `ClientHost` records
/// each client's state after the client has acted. `EventQueue` adds a record under the same lock as the record's
/// events, before any message leaves. So every prefix of the journal is consistent.
package final class InputJournal {
    private final class Chapter: Recording {
        private let checkpoint: RecordedState
        private let unusedCall: () -> UInt64
        var entries: [JournalEntry] = []
        var plans: [RecordedState.Plan] = []

        init(_ checkpoint: RecordedState, unusedCall: @escaping () -> UInt64) {
            self.checkpoint = checkpoint
            self.unusedCall = unusedCall
        }

        func cluster(at point: BranchPoint, given clusterState: ClusterState) throws(CommandError) -> SimulatedCluster {
            var state = checkpoint
            var plans = plans[...]
            for entry in entries {
                state.apply(entry, plan: entry.isPlan ? plans.popFirst() : nil)
                guard entry.events.contains(point.sequence) else { continue }
                return try state.handOver(at: point, in: entry, given: clusterState, unusedCall: unusedCall())
            }
            throw PastObstacle.Reason.forgotten.error
        }
    }

    package let past: RollingPast
    /// The state after all entries so far.
    private(set) var state: RecordedState
    /// `nil` while the nodes have too much data.
    private var chapter: Chapter?
    /// The plans whose entries haven't arrived yet.
    private var plans: [RecordedState.Plan] = []
    private let unusedCall: () -> UInt64

    /// - Parameters:
    ///   - first: The number of the cluster's first event.
    ///   - unusedCall: Returns a number above those of all calls so far.
    package init(first: UInt64, seed: UInt64, bytesMax: Int, unusedCall: @escaping () -> UInt64) {
        past = RollingPast(first: first, bytesMax: bytesMax)
        state = RecordedState(seed: seed)
        self.unusedCall = unusedCall
        beginChapter()
    }

    /// Announces the contents of the next entry `plan`: the planner after a command, and the command's orders.
    package func expect(_ planner: CommandPlanner, orders: [Order]) { plans.append((planner, orders)) }

    /// Adds entries. Returns true if each node should now record a copy of its replica.
    package func add(_ entries: [JournalEntry]) -> Bool {
        var needsCopies = false
        for entry in entries {
            if case .gap = entry.record {
                past.extend(to: .max, obstacle: .gap)
                return false
            }
            let plan = entry.isPlan ? plans.removeFirst() : nil
            state.apply(entry, plan: plan)
            keep(entry, plan)
            let isDue = chapter == nil ? !state.isTooLarge : state.isTooLarge || past.isChapterFull
            guard isDue else { continue }
            beginChapter()
            needsCopies = chapter != nil
        }
        return needsCopies
    }

    private func keep(_ entry: JournalEntry, _ plan: RecordedState.Plan?) {
        guard let chapter, !state.isTooLarge else { return past.extend(to: entry.events.upperBound, obstacle: .size) }
        chapter.entries.append(entry)
        if let plan { chapter.plans.append(plan) }
        past.extend(to: entry.events.upperBound, obstacle: state.obstacle)
        past.add(bytes: entry.bytes + (plan?.planner.bytes ?? 0))
    }

    private func beginChapter() {
        chapter = state.isTooLarge ? nil : Chapter(state, unusedCall: unusedCall)
        past.beginChapter(with: chapter, bytes: chapter == nil ? 0 : state.bytesOfCopy)
    }
}

extension JournalEntry {
    fileprivate var isPlan: Bool { if case .plan = record { true } else { false } }
}

extension CommandPlanner {
    /// The approximate memory of a copy, with its links and its faults.
    var bytes: Int { 1_000 + 100 * (nodes.count * nodes.count + undoable.count) }
}
