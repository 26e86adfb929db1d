import ClusterControl
import DashboardState
import RaftCore
import RaftEvents

/// The owner of all clusters: the one on the screen with its lesson, and those that are set aside.
package struct ClusterManager {
    /// The source of the events on the screen.
    package enum Occupant {
        case cluster(any RunningCluster)
        case task(TaskDriver)

        package var cluster: (any RunningCluster)? { if case .cluster(let cluster) = self { cluster } else { nil } }
        package var taskDriver: TaskDriver? { if case .task(let taskDriver) = self { taskDriver } else { nil } }
    }

    package private(set) var occupant: Occupant
    package internal(set) var lessonDriver: LessonDriver?
    /// The random faults that the user has asked for on this cluster.
    var chaos = Chaos()
    /// The frozen clusters that are set aside, by the numbers that the dashboard has given them.
    package private(set) var suspended: [Int: Entry] = [:]
    /// The value of ``ClientCall/isPatient`` for the user's calls.
    package var hasPatientClients: Bool = true
    /// True if the user has asked for the paper's Raft.
    package var isPaperMode: Bool = false
    /// The commands that nodes with typed logs get before they start. With them, a repair can be watched step by step.
    package var boardSetup: [Command] = ClusterManager.boardSetup(setsLatency: true)
    /// The number by which slow motion divides the clock's rate.
    package var slowdown: Int = 1 {
        didSet { if slowdown != oldValue { cluster?.slowDown(by: slowdown) } }
    }

    /// The last reports about the cluster on the screen.
    var forgotten: UInt64 = 0
    var faultControl: FaultControl?

    /// A cluster or a task, with all that acts on it.
    package struct Entry {
        package let occupant: Occupant
        let lessonDriver: LessonDriver?
        let chaos: Chaos

        init(_ occupant: Occupant, lessonDriver: LessonDriver? = nil, chaos: Chaos = Chaos()) {
            self.occupant = occupant
            self.lessonDriver = lessonDriver
            self.chaos = chaos
        }
    }

    package init(_ cluster: any RunningCluster) { occupant = .cluster(cluster) }

    /// `nil` during a task.
    package var cluster: (any RunningCluster)? { occupant.cluster }
    package var taskDriver: TaskDriver? { occupant.taskDriver }

    /// - Parameter setsLatency: False if the user has chosen a latency.
    package static func boardSetup(setsLatency: Bool) -> [Command] {
        [.option(.backByOne(true))] + (setsLatency ? [.links(.latency(ClusterTiming.textbook.latency), [])] : [])
    }

    /// Nanoseconds until the cluster, the lesson or the task is due; `nil` if none will be.
    ///
    /// - Parameter rate: The rate of the cluster's clock.
    /// - Parameter pace: The rate at which a task's moves are shown.
    package func delay(at rate: Double, pace: Double?) -> Int64? {
        guard let cluster else { return taskDriver?.delay(at: (pace ?? 1) / Double(slowdown)) }
        let rate = rate / Double(slowdown)
        let fault = chaos.deadline.flatMap {
            rate > 0 ? Int64(max(0, Double(($0 - cluster.now).nanoseconds) / rate)) : nil
        }
        return [cluster.delay, lessonDriver?.delay(at: cluster.now, rate: rate), fault].compactMap { $0 }.min()
    }

    /// Lets time pass at once while simulated nodes repeat a saved run. Returns false at other times.
    package func skipWaitOfRestoring() -> Bool {
        guard let cluster, let time = lessonDriver?.skippableTime(at: cluster.now) else { return false }
        return cluster.skipAhead(by: time)
    }

    /// Continues with another entry. The present one is set aside under this number, or else closed.
    mutating func replace(by entry: Entry, keepingAs number: Int?) {
        slowdown = 1
        if let number {
            suspended[number] = Entry(occupant, lessonDriver: lessonDriver, chaos: chaos)
        } else {
            cluster?.close()
        }
        occupant = entry.occupant
        lessonDriver = entry.lessonDriver
        chaos = entry.chaos
        forgotten = 0
        faultControl = nil
    }

    mutating func take(numbered number: Int) -> Entry? { suspended.removeValue(forKey: number) }

    /// Returns what a run shows, whether it is on the screen or set aside.
    package func occupant(of run: Run) -> Occupant { suspended[run.number]?.occupant ?? occupant }

    /// Closes all clusters.
    package func close() {
        cluster?.close()
        for entry in suspended.values { entry.occupant.cluster?.close() }
    }

    package mutating func endLesson(given present: ClusterState) {
        let isRestored = lessonDriver?.subject.isRestoring == true
        lessonDriver = nil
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
