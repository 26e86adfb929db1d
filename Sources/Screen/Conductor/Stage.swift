import ClusterControl
import RaftCore
import RaftEvents

/// A cluster with the lesson that plays on it.
package struct Stage {
    package private(set) var cluster: any RunningCluster
    package internal(set) var presenter: Presenter?
    /// True if the user has asked for the paper's Raft.
    package var isPaperMode: Bool = false
    /// The number by which slow motion divides the clock's rate.
    package var slowdown: Int = 1 {
        didSet { if slowdown != oldValue { cluster.slowDown(by: slowdown) } }
    }

    /// The latency of links in a dashboard, at which messages can be seen.
    package static let latency: ClosedRange<Interval> = .milliseconds(10) ... .milliseconds(30)

    /// The time that a client waits for its response in a lesson: a day, because the presenter may talk meanwhile.
    package static let callTimeout: Interval = .seconds(86_400)

    package init(_ cluster: any RunningCluster) { self.cluster = cluster }

    /// Nanoseconds until the cluster or the lesson is due, at this rate of the clock; `nil` if neither will be.
    package func delay(at rate: Double) -> Int64? {
        [cluster.delay, presenter?.delay(at: cluster.now, rate: rate / Double(slowdown))].compactMap { $0 }.min()
    }

    /// Closes the cluster, and continues with a new one.
    package mutating func replace(by fresh: any RunningCluster) {
        cluster.close()
        cluster = fresh
        slowdown = 1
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
