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
        guard let past else { throw CommandError("these nodes don't record their past: Esc returns to now") }
        return try PacedCluster(past, at: point, given: clusterState)
    }

    /// `nil` without ``Options/keepsJournal``.
    var past: RecordedPast? {
        events.journal.map { RecordedPast($0, plans: plans, seed: seed, unusedCall: callNumbers.unused) }
    }

    /// Emits the events of a command, and records the planner with the orders that will follow.
    func announce(_ kinds: [Event.Kind], with orders: [Order]) {
        let isRecording = events.isRecording
        if isRecording { plans.append(RecordedPast.Plan(planner, orders: orders)) }
        events.emit(kinds, at: clock.now, recording: isRecording ? .plan : nil)
    }
}
