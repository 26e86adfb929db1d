import ClusterControl
import ClusterTime
import KeyValue
import RaftCore
import RaftEvents

@testable import RaftSimulator

/// A simulated cluster for a session, in which time passes only while the test waits for events.
final class SteppedCluster: RunningCluster {
    let cluster: SimulatedCluster
    private(set) var isClosed: Bool = false
    var hasPhones: Bool = false
    var hasFixedPlace: Bool = false
    /// True while the disks have made way for those of a successor.
    private(set) var isVacated: Bool = false
    /// Gets each branch of this cluster, and may refuse it.
    var onBranch: (SteppedCluster) throws(CommandError) -> Void = { _ in }
    /// True if the nodes stand in for real ones, so that a branch is a what-if.
    private let standsInForReal: Bool

    convenience init(
        _ options: SimulatedCluster.Options, standsInForReal: Bool = true, pastBytes: Int = PastLimit.nodeBytes
    ) {
        self.init(SimulatedCluster(options), standsInForReal: standsInForReal)
        cluster.record(in: RollingPast(first: 1, bytesMax: pastBytes))
    }

    private init(_ cluster: SimulatedCluster, standsInForReal: Bool) {
        self.cluster = cluster
        self.standsInForReal = standsInForReal
    }

    var clock: ClusterClock { .simulated(rate: 1, at: cluster.now) }
    var members: [NodeID] { cluster.members }
    var hasStarted: Bool { cluster.hasStarted }
    var isSettled: Bool { cluster.isSettled }
    var restoringCommands: [Command] { cluster.restoringCommands }
    var canUndo: Bool { cluster.canUndo }
    var chaosFault: ChaosFault { cluster.chaosFault }
    var eventDescriptor: Int32? { nil }
    var past: (any ClusterPast)? { cluster.recorder?.past }
    var delay: Int64? { nil }

    var holdsTurns: Bool {
        get { cluster.holdsTurns }
        set { cluster.holdsTurns = newValue }
    }

    func refusal(of capability: Capability) -> CommandError? {
        capability == .goingBack && standsInForReal ? CommandError("it can't go back") : nil
    }

    func prepare(_ boot: Boot) throws(CommandError) { try cluster.prepare(boot) }
    func start() { cluster.start() }
    func takeEvents() -> [Event] { cluster.takeEvents() }
    func releaseTurns() {}
    func close() { isClosed = true }
    func vacate() { isVacated = true }
    func reoccupy() { isVacated = false }

    func waitForEvents(until moment: Instant?, orReadable descriptor: Int32) {
        cluster.waitForEvents(until: moment)
    }

    func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        try cluster.perform(command, by: owner, given: clusterState)
    }

    func branch(at point: BranchPoint, given clusterState: ClusterState) throws(CommandError) -> any RunningCluster {
        guard let past = cluster.recorder?.past else { throw .foreignPast }
        let branch = SteppedCluster(try past.branch(at: point, given: clusterState), standsInForReal: false)
        try onBranch(branch)
        return branch
    }
}
