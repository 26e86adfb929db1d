import ClusterControl
import DashboardState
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
    /// The frozen clusters that are set aside, by the numbers that the dashboard has given them.
    package private(set) var suspended: [Int: Act] = [:]
    /// The value of ``ClientCall/isPatient`` for the user's calls.
    package var hasPatientClients: Bool = true
    /// True if the user has asked for the paper's Raft.
    package var isPaperMode: Bool = false
    /// The commands that nodes with typed logs get before they start. With them, a repair can be watched step by step.
    package var boardSetup: [Command] = Stage.boardSetup(setsLatency: true)
    /// The number by which slow motion divides the clock's rate.
    package var slowdown: Int = 1 {
        didSet { if slowdown != oldValue { cluster?.slowDown(by: slowdown) } }
    }

    /// The last reports about the cluster on the stage.
    var forgotten: UInt64 = 0
    var faultControl: FaultControl?

    /// A cluster or a task, with all that acts on it.
    package struct Act {
        package let occupant: Occupant
        let presenter: Presenter?
        let chaos: Chaos

        init(_ occupant: Occupant, presenter: Presenter? = nil, chaos: Chaos = Chaos()) {
            self.occupant = occupant
            self.presenter = presenter
            self.chaos = chaos
        }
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

    /// Lets time pass at once while simulated nodes repeat a saved run. Returns false at other times.
    package func skipWaitOfRestoring() -> Bool {
        guard let cluster, let time = presenter?.skippableTime(at: cluster.now) else { return false }
        return cluster.skipAhead(by: time)
    }

    /// Continues with another act. The present one is set aside under this number, or else closed.
    mutating func replace(by act: Act, keepingAs number: Int?) {
        slowdown = 1
        if let number {
            suspended[number] = Act(occupant, presenter: presenter, chaos: chaos)
        } else {
            cluster?.close()
        }
        occupant = act.occupant
        presenter = act.presenter
        chaos = act.chaos
        forgotten = 0
        faultControl = nil
    }

    mutating func take(numbered number: Int) -> Act? { suspended.removeValue(forKey: number) }

    /// Returns what a run shows, whether it is on the stage or set aside.
    package func occupant(of run: Run) -> Occupant { suspended[run.number]?.occupant ?? occupant }

    /// Closes all clusters.
    package func close() {
        cluster?.close()
        for act in suspended.values { act.occupant.cluster?.close() }
    }

    package mutating func endLesson(given present: ClusterState) {
        let isRestored = presenter?.subject.isRestoring == true
        presenter = nil
        guard let cluster else { return }
        // For the lesson's `when` lines, nodes have paused after each step. These lines are gone now.
        cluster.holdsTurns = false
        // The script's own chaos is gone, too, and may have left its fault.
        if !chaos.isOn { chaos.end(on: cluster, given: present) }
        // A script runs without these options, and the settings of one without slides aren't restored after it.
        guard isPaperMode, cluster.hasStarted, present.settings?.mode == .paper else { return }
        _ = try? cluster.perform(.option(.stayCandidate(true)), given: present)
        // A saved run keeps its own way of repairing logs.
        if !isRestored { _ = try? cluster.perform(.option(.backByOne(true)), given: present) }
    }
}
