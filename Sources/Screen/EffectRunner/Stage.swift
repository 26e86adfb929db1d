import ClusterControl
import Moment
import RaftCore
import RaftEvents

/// The owner of all clusters: the one on the screen with its lesson, and those that are set aside.
package struct Stage {
    /// The source of the events on the screen.
    package enum Occupant {
        case cluster(any RunningCluster)
        case task(Workbench)

        package var cluster: (any RunningCluster)? { if case .cluster(let cluster) = self { cluster } else { nil } }
        package var workbench: Workbench? { if case .task(let workbench) = self { workbench } else { nil } }
    }

    package private(set) var occupant: Occupant
    package internal(set) var presenter: Presenter?
    /// The random faults that the user has asked for on this cluster.
    var chaos = Chaos()
    /// The clusters that are set aside.
    package private(set) var suspended: [SuspensionSlot: SuspendedCluster] = [:]
    /// True if the user has asked for the paper's Raft.
    package var isPaperMode: Bool = false
    /// The commands that nodes with typed logs get before they start. With them, a repair can be watched step by step.
    package var boardSetup: [Command] = Stage.boardSetup(setsLatency: true)
    /// The number by which slow motion divides the clock's rate.
    package var slowdown: Int = 1 {
        didSet { if slowdown != oldValue { cluster?.slowDown(by: slowdown) } }
    }

    /// The cluster's ``ClusterPast/forgotten``, as far as the dashboard knows.
    var forgotten: UInt64 = 0

    /// A cluster that was frozen to be set aside.
    package struct SuspendedCluster {
        package let occupant: Occupant
        let presenter: Presenter?
        var chaos = Chaos()
        /// The user's faults before it was frozen.
        package var faults: Faults
        package var view: SuspendedRun

        package var cluster: (any RunningCluster)? { occupant.cluster }
    }

    package init(_ cluster: any RunningCluster) { occupant = .cluster(cluster) }

    /// `nil` during a task.
    package var cluster: (any RunningCluster)? { occupant.cluster }
    package var workbench: Workbench? { occupant.workbench }

    /// - Parameter setsLatency: False if the user has chosen a latency.
    package static func boardSetup(setsLatency: Bool) -> [Command] {
        [.option(.backByOne(true))] + (setsLatency ? [.links(.latency(ClusterTiming.textbook.latency), [])] : [])
    }

    /// Nanoseconds until the cluster, the lesson or the task is due; `nil` if none will be.
    ///
    /// - Parameter rate: The rate of the cluster's clock.
    /// - Parameter pace: The rate at which a task's moves are shown.
    package func delay(at rate: Double, pace: Double?) -> Int64? {
        guard let cluster else { return workbench?.delay(at: (pace ?? 1) / Double(slowdown)) }
        let rate = rate / Double(slowdown)
        let fault = chaos.deadline.flatMap {
            rate > 0 ? Int64(max(0, Double(($0 - cluster.now).nanoseconds) / rate)) : nil
        }
        return [cluster.delay, presenter?.delay(at: cluster.now, rate: rate), fault].compactMap { $0 }.min()
    }

    /// Continues with another cluster. The present one is closed unless it is in a slot.
    mutating func replace(by other: Occupant) {
        slowdown = 1
        forgotten = 0
        chaos = Chaos()
        if !suspended.values.contains(where: { $0.cluster === cluster }) { cluster?.close() }
        occupant = other
    }

    /// Puts a cluster in a slot, or empties the slot. The cluster that was there is closed.
    mutating func put(_ frozen: SuspendedCluster?, in slot: SuspensionSlot) {
        suspended[slot]?.cluster?.close()
        suspended[slot] = frozen
    }

    mutating func changeView(in slot: SuspensionSlot, _ change: (inout Run) -> Void) {
        guard var frozen = suspended[slot] else { return }
        change(&frozen.view.run)
        suspended[slot] = frozen
    }

    mutating func take(from slot: SuspensionSlot) -> SuspendedCluster? { suspended.removeValue(forKey: slot) }

    /// The slots of the clusters that resets have replaced, the latest last.
    package var replaced: [SuspensionSlot] {
        (0..<suspended.count).map { .replaced($0) }.filter { suspended[$0] != nil }
    }

    /// The cluster that `undo` brings back; `nil` if there is none, or if a later fault of the user comes first.
    var slotToUndo: SuspensionSlot? {
        cluster?.canUndo != false || presenter != nil || suspended[.real] != nil ? nil : replaced.last
    }

    var summary: StageSummary {
        var summary = StageSummary()
        for (slot, frozen) in suspended { summary.suspended[slot] = StageSummary.Cluster(frozen.view) }
        (summary.replaced, summary.undoesReplacement) = (replaced, slotToUndo != nil)
        summary.hasChaos = chaos.isOn
        return summary
    }

    /// Closes all clusters.
    package func close() {
        cluster?.close()
        for frozen in suspended.values { frozen.cluster?.close() }
    }

    package mutating func endLesson(given present: ClusterState) {
        let isRestored = presenter?.subject.isRestoring == true
        presenter = nil
        guard let cluster else { return }
        // For the lesson's `when` lines, nodes have paused after each step. These lines are gone now.
        cluster.isWatched = false
        // The script's own chaos is gone, too, and may have left its fault.
        if !chaos.isOn { chaos.end(on: cluster, given: present) }
        // A script runs without these options, and the settings of one without slides aren't restored after it.
        guard isPaperMode, cluster.hasStarted, present.settings?.mode == .paper else { return }
        _ = try? cluster.perform(.option(.stayCandidate(true)), given: present)
        // A saved run keeps its own way of repairing logs.
        if !isRestored { _ = try? cluster.perform(.option(.backByOne(true)), given: present) }
    }
}
