import ClusterControl
import ClusterTime
import RaftEvents
import RaftReplica
import RaftSimulator
import RealNode

// Real nodes can't go back, but simulated ones can continue from their past.
extension LiveCluster {
    package func branch(
        at point: BranchPoint, given clusterState: ClusterState
    ) throws(CommandError) -> any RunningCluster {
        guard let journal else { throw CommandError("these nodes don't record their past: Esc returns to now") }
        return try PacedCluster(journal.past, at: point, given: clusterState)
    }

    package var past: (any ClusterPast)? { journal?.past }

    func record(_ entries: [JournalEntry]) {
        guard let journal else { return }
        let needsCopies = journal.add(entries)
        guard needsCopies, !isClosed else { return }
        for host in hosts.values { host.execute { $0.recordCopy() } }
    }

    /// Emits the events of a command, and records the planner with the orders that will follow.
    func announce(_ kinds: [Event.Kind], with orders: [Order]) {
        journal?.expect(planner, orders: orders)
        events.emit(kinds, at: clock.now, recording: journal == nil ? nil : .plan)
    }
}
