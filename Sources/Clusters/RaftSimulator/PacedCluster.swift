import ClusterControl
import ClusterTime
import KeyValue
import RaftCore
import RaftEvents

/// A simulated cluster that runs in real time, for a dashboard without real nodes.
///
/// It records its past, so that the user can return to an earlier moment and continue differently from there.
package final class PacedCluster: RunningCluster {
    private let cluster: SimulatedCluster
    /// The clock that the simulation follows.
    package private(set) var clock: ClusterClock
    private var slowdown = 1.0

    /// The most simulation steps before events are returned.
    private static let stepsMax = 5_000

    /// Creates the cluster without starting its nodes.
    ///
    /// - Parameter canBranch: False to record no past.
    package convenience init(_ options: SimulatedCluster.Options, canBranch: Bool = true) {
        self.init(SimulatedCluster(options))
        if canBranch { cluster.record() }
    }

    /// Continues from an earlier moment of real or simulated nodes.
    package convenience init(
        _ past: RollingPast, at point: BranchPoint, given clusterState: ClusterState
    ) throws(CommandError) {
        self.init(try past.branch(at: point, given: clusterState))
    }

    private init(_ cluster: SimulatedCluster) {
        self.cluster = cluster
        clock = ClusterClock(rate: cluster.rate, from: cluster.now)
    }

    package var past: (any ClusterPast)? { cluster.recorder?.past }

    package func branch(
        at point: BranchPoint, given clusterState: ClusterState
    ) throws(CommandError) -> any RunningCluster {
        guard let past = cluster.recorder?.past else { throw PastObstacle.Reason.forgotten.error }
        return try PacedCluster(past, at: point, given: clusterState)
    }

    package var members: [NodeID] { cluster.members }

    package var hasStarted: Bool { cluster.hasStarted }

    /// The cluster's time. It also passes while nothing happens.
    package var now: Instant {
        let next = cluster.next.map { min($0, clock.now) } ?? clock.now
        return max(cluster.now, next)
    }

    /// Writes the initial contents of a node's disk, before the nodes start.
    package func prepare(_ boot: Boot) throws(CommandError) { try cluster.prepare(boot) }

    package func start() {
        cluster.pass(to: clock.now)
        cluster.start()
    }

    /// The commands that undo all present faults and restore the initial settings.
    package var restoringCommands: [Command] { cluster.restoringCommands }
    package var canUndo: Bool { cluster.canUndo }
    package var chaosFault: ChaosFault { cluster.chaosFault }

    /// Starts to carry out `command`.
    package func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        advance()
        if !cluster.isFrozen { cluster.pass(to: clock.now) }
        let call = try cluster.perform(command, by: owner, given: clusterState)
        clock = ClusterClock(rate: cluster.rate / slowdown, from: cluster.now)
        return call
    }

    /// Whether each node pauses after every step, before its output leaves the node.
    package var holdsTurns: Bool {
        get { cluster.holdsTurns }
        set {
            guard newValue != cluster.holdsTurns else { return }
            cluster.holdsTurns = newValue
            // The nodes that pause because of this setting continue.
            if !newValue { cluster.releaseTurns() }
        }
    }

    /// Whether all commands have taken effect, and ``takeEvents()`` has returned all events.
    package var isSettled: Bool { cluster.isSettled }

    /// Lets the nodes continue that pause because of ``holdsTurns``, if ``takeEvents()`` has returned all events.
    package func releaseTurns() {
        guard cluster.holdsTurns, cluster.isSettled else { return }
        cluster.releaseTurns()
    }

    /// Returns the events up to now, in order.
    package func takeEvents() -> [Event] {
        advance()
        return cluster.takeEvents()
    }

    /// Always `nil`: the next event comes after ``delay``, and nothing else leads to one.
    package var eventDescriptor: Int32? { nil }

    /// Nanoseconds of real time until the next scheduled step is due; `nil` if there is none, or the clock is frozen.
    package var delay: Int64? {
        // Disks take the cluster's time, unless its clock is frozen.
        if cluster.hasEvents || cluster.isFrozen && cluster.hasWork { return 0 }
        return cluster.isFrozen ? nil : cluster.next.flatMap { clock.realDelay(until: $0) }
    }

    package func skipAhead(by time: Interval) -> Bool {
        guard !cluster.isFrozen else { return false }
        // The clock must not run away from a simulation that is behind.
        if delay != 0 { clock = clock.moved(to: clock.now + time) }
        return true
    }

    package func slowDown(by divisor: Int) {
        slowdown = Double(divisor)
        clock = ClusterClock(rate: cluster.rate / slowdown, from: now)
    }

    /// Does nothing: a simulation holds no resources.
    package func close() {}

    /// Simulates everything that is due by now.
    private func advance() {
        cluster.advance(to: clock.now, steps: PacedCluster.stepsMax)
        // Single steps advance the clock although it is frozen.
        if cluster.isFrozen, cluster.now > clock.now { clock = ClusterClock(rate: 0, from: cluster.now) }
    }
}
