import ClusterControl
import Moment
import RaftCore
import RaftEvents

/// The owner of all clusters: the one on the screen with its lesson, and those that are set aside.
package struct Stage {
    package private(set) var cluster: any RunningCluster
    package internal(set) var presenter: Presenter?
    /// The clusters that are set aside.
    package private(set) var suspended: [SuspensionSlot: SuspendedCluster] = [:]
    /// True if the user has asked for the paper's Raft.
    package var isPaperMode: Bool = false
    /// The number by which slow motion divides the clock's rate.
    package var slowdown: Int = 1 {
        didSet { if slowdown != oldValue { cluster.slowDown(by: slowdown) } }
    }

    /// A cluster that was frozen to be set aside.
    package struct SuspendedCluster {
        package let cluster: any RunningCluster
        let presenter: Presenter?
        /// The state before it was frozen.
        package var faults: Faults
        package var view: SuspendedRun
    }

    package init(_ cluster: any RunningCluster) { self.cluster = cluster }

    /// Nanoseconds until the cluster or the lesson is due, at this rate of the clock; `nil` if neither will be.
    package func delay(at rate: Double) -> Int64? {
        [cluster.delay, presenter?.delay(at: cluster.now, rate: rate / Double(slowdown))].compactMap { $0 }.min()
    }

    /// Continues with another cluster. The present one is closed unless it is in a slot.
    mutating func replace(by other: any RunningCluster) {
        slowdown = 1
        if !suspended.values.contains(where: { $0.cluster === cluster }) { cluster.close() }
        cluster = other
    }

    /// Puts a cluster in a slot, or empties the slot. The cluster that was there is closed.
    mutating func put(_ frozen: SuspendedCluster?, in slot: SuspensionSlot) {
        suspended[slot]?.cluster.close()
        suspended[slot] = frozen
    }

    mutating func take(from slot: SuspensionSlot) -> SuspendedCluster? { suspended.removeValue(forKey: slot) }

    /// The slots of the clusters that resets have replaced, the latest last.
    package var replaced: [SuspensionSlot] {
        (0..<suspended.count).map { .replaced($0) }.filter { suspended[$0] != nil }
    }

    /// The cluster that `undo` brings back; `nil` if there is none, or if a later fault comes first.
    var slotToUndo: SuspensionSlot? { replaced.last.flatMap { cluster.canUndo || presenter != nil ? nil : $0 } }

    var summary: StageSummary {
        var summary = StageSummary()
        for (slot, frozen) in suspended { summary.suspended[slot] = StageSummary.Cluster(frozen.view) }
        (summary.replaced, summary.undoesReplacement) = (replaced, slotToUndo != nil)
        return summary
    }

    /// Closes all clusters.
    package func close() {
        cluster.close()
        for frozen in suspended.values { frozen.cluster.close() }
    }

    package mutating func endLesson(given present: ClusterState) {
        presenter = nil
        // For the lesson's `when` lines, nodes have paused after each step. These lines are gone now.
        cluster.isWatched = false
        // A script runs without this option, and the settings of one without slides aren't restored after it.
        guard isPaperMode, cluster.hasStarted, present.settings?.mode == .paper else { return }
        _ = try? cluster.perform(.option(.stayCandidate(true)), given: present)
    }
}
