import ClusterControl
import ClusterTime
import RaftCore
import RaftEvents

@testable import RaftSimulator

/// A simulated cluster for a session, in which time passes only while the test waits for events.
final class SteppedCluster: RunningCluster {
    let cluster: SimulatedCluster
    private(set) var isClosed: Bool = false
    /// True if the nodes stand in for real ones, so that a branch is a what-if.
    private let standsInForReal: Bool
    private var checkpoints: Checkpoints

    convenience init(_ options: SimulatedCluster.Options, standsInForReal: Bool = true) {
        self.init(SimulatedCluster(options), Checkpoints(), standsInForReal: standsInForReal)
    }

    private init(_ cluster: SimulatedCluster, _ checkpoints: Checkpoints, standsInForReal: Bool) {
        self.cluster = cluster
        self.checkpoints = checkpoints
        self.standsInForReal = standsInForReal
    }

    var clock: ClusterClock { .simulated(rate: 1, at: cluster.now) }
    var members: [NodeID] { cluster.members }
    var hasStarted: Bool { cluster.hasStarted }
    var isSettled: Bool { cluster.isSettled }
    var restoringCommands: [Command] { cluster.restoringCommands }
    var canUndo: Bool { cluster.canUndo }
    var eventDescriptor: Int32? { nil }
    var delay: Int64? { nil }

    var isWatched: Bool {
        get { cluster.isWatched }
        set { if newValue != isWatched { withCheckpoint { cluster.isWatched = newValue } } }
    }

    func refusal(of capability: Capability) -> CommandError? {
        capability == .goingBack && standsInForReal ? CommandError("it can't go back") : nil
    }

    func prepare(_ boot: Boot) throws(CommandError) { try cluster.prepare(boot) }
    func start() { withCheckpoint { cluster.start() } }
    func takeEvents() -> [Event] { cluster.takeEvents() }
    func releaseWatched() {}
    func close() { isClosed = true }

    func waitForEvents(until moment: Instant?, orReadable descriptor: Int32) {
        if isWatched, !cluster.hasEvents { withCheckpoint { cluster.releaseWatched() } }
        cluster.waitForEvents(until: moment)
    }

    func perform(_ command: Command, given clusterState: ClusterState) throws(CommandError) -> UInt64? {
        let begin = cluster.lastSequence
        let call = try cluster.perform(command, given: clusterState)
        checkpoints.save(cluster, since: begin)
        return call
    }

    func branch(at point: BranchPoint, given clusterState: ClusterState) throws(CommandError) -> any RunningCluster {
        let earlier = try checkpoints.branch(at: point)
        return SteppedCluster(earlier.cluster, earlier.checkpoints, standsInForReal: false)
    }

    private func withCheckpoint(_ change: () -> Void) {
        let begin = cluster.lastSequence
        change()
        checkpoints.save(cluster, since: begin)
    }
}
