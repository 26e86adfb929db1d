import ClusterControl
import Moment
import RaftCore
import RaftEvents

/// A cluster with the lesson that plays on it.
package struct Stage {
    package private(set) var cluster: any RunningCluster
    package internal(set) var presenter: Presenter?
    /// The clusters that are set aside.
    package private(set) var shelves: [Shelf: Frozen] = [:]
    /// True if the user has asked for the paper's Raft.
    package var isPaperMode: Bool = false
    /// The number by which slow motion divides the clock's rate.
    package var slowdown: Int = 1 {
        didSet { if slowdown != oldValue { cluster.slowDown(by: slowdown) } }
    }

    /// A cluster that was frozen to be set aside.
    package struct Frozen {
        package let cluster: any RunningCluster
        let presenter: Presenter?
        /// The state before it was frozen.
        package let faults: Faults
    }

    /// The time that a client waits for its response in a lesson: a day, because the presenter may talk meanwhile.
    package static let callTimeout: Interval = .seconds(86_400)

    package init(_ cluster: any RunningCluster) { self.cluster = cluster }

    /// Nanoseconds until the cluster or the lesson is due, at this rate of the clock; `nil` if neither will be.
    package func delay(at rate: Double) -> Int64? {
        [cluster.delay, presenter?.delay(at: cluster.now, rate: rate / Double(slowdown))].compactMap { $0 }.min()
    }

    /// Continues with another cluster. The present one is closed unless it is on a shelf.
    mutating func replace(by other: any RunningCluster) {
        slowdown = 1
        if !shelves.values.contains(where: { $0.cluster === cluster }) { cluster.close() }
        cluster = other
    }

    /// Puts a cluster on a shelf, or empties the shelf. The cluster that was there is closed.
    mutating func put(_ frozen: Frozen?, on shelf: Shelf) {
        shelves[shelf]?.cluster.close()
        shelves[shelf] = frozen
    }

    mutating func take(from shelf: Shelf) -> Frozen? { shelves.removeValue(forKey: shelf) }

    /// Closes all clusters.
    package func close() {
        cluster.close()
        for frozen in shelves.values { frozen.cluster.close() }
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
