import ClusterControl
import ClusterTime
import RaftCore
import RaftEvents
import RaftSimulator

/// A simulated cluster for a session, in which time passes only while the test waits for events.
final class SteppedCluster: RunningCluster {
    let cluster: SimulatedCluster
    private(set) var isClosed: Bool = false

    init(_ options: SimulatedCluster.Options) { cluster = SimulatedCluster(options) }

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
        set { cluster.isWatched = newValue }
    }

    func refusal(of capability: Capability) -> CommandError? {
        capability == .goingBack ? CommandError("it can't go back") : nil
    }

    func prepare(_ boot: Boot) throws(CommandError) { try cluster.prepare(boot) }
    func start() { cluster.start() }
    func takeEvents() -> [Event] { cluster.takeEvents() }
    func waitForEvents(until moment: Instant?, orReadable descriptor: Int32) { cluster.waitForEvents(until: moment) }
    func releaseWatched() {}
    func close() { isClosed = true }

    func perform(_ command: Command, given clusterState: ClusterState) throws(CommandError) -> UInt64? {
        try cluster.perform(command, given: clusterState)
    }
}
