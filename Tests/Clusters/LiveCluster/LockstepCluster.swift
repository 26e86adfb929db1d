import ClusterControl
import ClusterTime
import KeyValue
import NIOCore
import Platform
import RaftCore
import RaftEvents
import RaftReplica
import Testing

@testable import LiveCluster
@testable import RealNode

/// A live cluster in simulated time: real sockets, files and threads, but a clock that goes on only when all of them
/// are idle and the caller has seen every event. So a script has the same result on a machine of any speed.
final class LockstepCluster: Cluster {
    private let live: LiveCluster
    /// What the nodes and clients wait for; `nil` unless they were idle when events were last taken.
    private var rest: ClusterActivity?

    /// Disks take no time here, so without latency a whole election would happen in one instant.
    private static let latency = Interval.milliseconds(1)
    /// The nanoseconds between two queries of busy nodes. They don't signal that they have become idle.
    private static let pause: Int64 = 200_000

    init(nodes: Int?) throws {
        live = try LiveCluster(.init(nodes: nodes, latency: Self.latency...Self.latency))
        setClock(.simulated(rate: 1, at: live.now))
    }

    var now: Instant { live.now }
    var members: [NodeID] { live.members }
    var hasStarted: Bool { live.hasStarted }
    var isSettled: Bool { live.isSettled }
    var restoringCommands: [Command] { live.restoringCommands }

    var holdsTurns: Bool {
        get { live.holdsTurns }
        set { (live.holdsTurns, rest) = (newValue, nil) }
    }

    func refusal(of capability: Capability) -> CommandError? { live.refusal(of: capability) }

    func prepare(_ boot: Boot) throws(CommandError) {
        rest = nil
        try live.prepare(boot)
    }

    func start() {
        rest = nil
        live.start()
    }

    func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        rest = nil
        return try live.perform(command, by: owner, given: clusterState)
    }

    var chaosFault: ChaosFault { live.chaosFault }

    func close() { live.close() }

    /// Returns all events of the present moment. Watched nodes wait for the caller, so their events are returned as
    /// they come.
    func takeEvents() -> [Event] {
        var events: [Event] = []
        while true {
            let wasSettled = live.isSettled
            let (earlier, later) = (activity(), activity())
            events += live.takeEvents()
            rest = wasSettled && earlier.isQuiet(until: later) ? later : nil
            if rest != nil || holdsTurns { return events }
            if wasSettled || !live.isSettled { pause() }
        }
    }

    /// Moves the clock to the next moment at which a node, a client or the caller has something to do.
    func waitForEvents(until moment: Instant?, orReadable descriptor: Int32) {
        live.releaseTurns()
        guard let rest, !live.clock.isFrozen,
            let next = [moment, rest.due?.at, rest.clients.deadline].compactMap(\.self).min()
        else { return pause() }
        self.rest = nil
        setClock(live.clock.moved(to: max(next, now)))
        for host in live.hosts.values { host.execute { $0.handle(.time) } }
        live.clients.eventLoop.execute { [clients = live.clients] in clients.value.wakeUp() }
    }

    /// Returns when all nodes have the new clock, so that no message arrives before it was sent.
    private func setClock(_ clock: ClusterClock) {
        live.clock = clock
        _ = ask { $0.clock = clock }
        _ = askClients { $0.adopt(clock) }
    }

    private func activity() -> ClusterActivity {
        ClusterActivity(nodes: ask { $0.activity() }, clients: askClients { $0.activity() } ?? ClientActivity())
    }

    private func ask<Answer: Sendable>(_ question: @escaping @Sendable (NodeHost) -> Answer) -> [Answer] {
        members.compactMap { live.hosts[$0]?.submit(question) }.compactMap(answer)
    }

    private func askClients<Answer: Sendable>(_ question: @escaping @Sendable (ClientHost) -> Answer) -> Answer? {
        answer(of: live.clients.eventLoop.submit { [clients = live.clients] in question(clients.value) })
    }

    private func answer<Answer: Sendable>(of future: EventLoopFuture<Answer>) -> Answer? {
        do { return try future.wait() } catch {
            Issue.record(error)
            return nil
        }
    }

    private func pause() { RealTime.wait(forReadable: [live.eventDescriptor ?? -1], nanoseconds: Self.pause) }
}
