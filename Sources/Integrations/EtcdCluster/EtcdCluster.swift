import ClusterControl
import ClusterTime
import KeyValue
import NIOCore
import NIOPosix
import Platform
import RaftCore
import RaftEvents

/// A cluster of real etcd processes. All Raft messages between them pass through proxies, which report them, and can
/// delay, drop and hold them.
///
/// It is used from one thread, which never waits for the network.
package final class EtcdCluster: ObservedEtcd {
    package struct Options: Sendable {
        package var program: EtcdProgram
        /// The number of members; `nil` for as many as the data directory has, or 3.
        package var size: Int?
        /// The directory with the members' data; `nil` for a temporary one, which is removed with the cluster.
        package var dataDirectory: String?
        /// The speed of etcd's timeouts and of messages. At 1, they are as in the paper.
        package var pace: Double
        /// Whether members use pre-votes; `nil` for the version's default.
        package var preVote: Bool?
        /// More flags for etcd.
        package var flags: [String] = []
        /// The number of the last event and its time, if this cluster replaces another: the events continue from there.
        package var beginning: (sequence: UInt64, at: Instant) = (0, .zero)

        /// By default, the cluster is slow enough to follow: everything takes ten times as long as in the paper.
        package init(program: EtcdProgram, pace: Double = 0.1) { (self.program, self.pace) = (program, pace) }
    }

    let options: Options
    let timing: EtcdTiming
    let directory: EtcdDirectory
    var plan: EtcdPlan
    private let peerGroup = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let clientGroup = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let processes: MemberProcesses
    let proxies: NIOLoopBound<PeerProxies>
    let watchers: NIOLoopBound<MemberWatchers>
    var client: EtcdClient
    let inbox = SightingInbox()
    var observer = Observer()
    /// Turns commands into orders, which are carried out one by one. Knows the state that earlier commands have led to.
    var planner: CommandPlanner
    package internal(set) var clock: ClusterClock
    /// Members that were started with the longest election timeout, so that they start an election only on command.
    var heldTimers = NodeSet()
    /// Members whose data was wiped. When they start again, they join as new members.
    var wiped = NodeSet()
    /// New members whose data and process don't exist yet.
    var joining = NodeSet()
    /// Members that were removed from the cluster.
    var removed = NodeSet()
    /// The paths of wiped data, by member. `undo` can restore the data until the member starts again.
    var setAside: [NodeID: String] = [:]
    /// Members that a command is killing, and how. If another member's process ends, it has failed, or the member was
    /// removed.
    var killed: [NodeID: CrashKind] = [:]
    /// Members whose start was ordered, and whose process doesn't run yet.
    var starting = NodeSet()
    /// The orders that wait, because the member's process is about to start or to end.
    var waitingOrders: [NodeID: [Intervention]] = [:]
    /// New members that aren't voters yet, each with the number of its attempt to join.
    var learning: [NodeID: Int] = [:]
    /// The number of attempts to join.
    var lastJoin = 0
    /// Completes when the last membership change has ended. The next change waits for it.
    var lastChange: EventLoopFuture<Void>?
    /// The membership changes in progress. A reset cancels them.
    var changes = PendingChanges()
    /// The number of orders, that is, parts of commands, that are being carried out.
    var openOrders = 0
    var lastCall: UInt64 = 0
    var load: LoadSchedule?
    var refusals: [CommandError] = []
    private var isClosed = false
    package private(set) var hasStarted = false

    /// Opens the proxies, but doesn't start the members.
    package init(_ options: Options) throws(EtcdFailure) {
        self.options = options
        timing = try EtcdTiming(pace: options.pace)
        directory = try EtcdDirectory(path: options.dataDirectory, size: options.size)
        plan = directory.plan
        let (peerLoop, clientLoop) = (peerGroup.next(), clientGroup.next())
        processes = try MemberProcesses(
            options.program, loop: peerLoop, removing: directory.isTemporary ? directory.path : nil)
        client = EtcdClient(loop: clientLoop, timing: timing)
        clock = ClusterClock(rate: 1, from: options.beginning.at)
        let tick = Interval.milliseconds(timing.heartbeat)
        let settings = Settings(
            etcd: options.program.version, heartbeat: tick, election: .milliseconds(timing.election),
            preVote: options.preVote)
        planner = CommandPlanner(nodes: plan.members, settings: settings, speed: 1, latency: timing.latency)
        let (inbox, clock, latency, path, processes) = (inbox, clock, timing.latency, directory.path, processes)
        let statusClient = EtcdClient(loop: peerLoop, timing: timing)
        (watchers, proxies) = EtcdCluster.value(
            of: peerLoop.submit {
                let pulse = Pulse(loop: peerLoop, processes: processes, tick: tick, clock: clock)
                let watchers = NIOLoopBound(
                    MemberWatchers(loop: peerLoop, client: statusClient, directory: path, pulse: pulse, inbox: inbox),
                    eventLoop: peerLoop)
                let proxies = PeerProxies(loop: peerLoop, clock: clock, seed: .random(in: .min ... .max)) { reports in
                    watchers.value.handle(reports)
                }
                _ = proxies.links.reset(latency: latency)
                return (watchers, NIOLoopBound(proxies, eventLoop: peerLoop))
            })
        try openProxies(of: plan.members)
        begin()
    }

    /// Returns the result of work on an event loop that never fails.
    private static func value<Value: Sendable>(of future: EventLoopFuture<Value>) -> Value {
        do { return try future.wait() } catch { preconditionFailure("the event loop ended: \(error)") }
    }

    func openProxies(of nodes: [NodeID]) throws(EtcdFailure) {
        for member in nodes.map(plan.member) {
            let opened = proxies.eventLoop.flatSubmit { [proxies] in
                proxies.value.open(member.node, port: member.advertisedPort, forwardsTo: member.peerPort)
            }
            do { try opened.wait() } catch { throw EtcdFailure("\(error)") }
        }
    }

    /// Emits the first events of the cluster.
    func begin() {
        observer.advance(to: clock.now)
        observer.sharesReadNames = ["3.4.", "3.5.", "3.6."].contains(where: options.program.version.hasPrefix)
        observer.begin(after: options.beginning.sequence, ports: plan)
        var began = ClusterBegan(nodes: plan.members.count, seed: 0, settings: planner.settings)
        began.engine = EtcdProgram.name(version: options.program.version)
        observer.emit(.began(began))
        observer.emit(.clock(rate: clock.rate))
        for link in planner.untouchedLinks { observer.emit(.link(link)) }
    }

    // MARK: - The cluster

    package var members: [NodeID] { planner.nodes }

    /// Always throws an error: only etcd writes the members' data.
    package func prepare(_ boot: Boot) throws(CommandError) { throw refusal(of: .preparedDisks) ?? .alreadyStarted }

    package func start() {
        guard !hasStarted else { return }
        hasStarted = true
        wiped = directory.lost
        for order in planner.startAll() { carryOut(order) }
    }

    package var isSettled: Bool { openOrders == 0 && killed.isEmpty && waitingOrders.isEmpty }

    package var restoringCommands: [Command] { planner.restoringCommands }
    package var canUndo: Bool { planner.canUndo }
    package var chaosFault: ChaosFault { planner.chaosFault }

    func handle(_ sighting: Sighting) {
        switch sighting {
        case .messages(let reports): for report in reports { observer.handle(report) }
        case .log(let node, let records): observer.handle(records, of: node)
        case .status(let node, let status, let requestedAt): observer.handle(status, of: node, requestedAt: requestedAt)
        case .store(let node, let changes): for change in changes { observer.handle(change, of: node) }
        case .started(let node, let port): noteStart(of: node, port: port)
        case .exited(let node, let exit): end(node, exit)
        case .answered(let answer, let revision): end(answer, revision: revision)
        case .done(let failure, let change):
            openOrders -= 1
            // A member that was killed meanwhile may have begun to join again.
            if case .joined(let node, let attempt)? = change, learning[node] != attempt { return }
            if let failure { refuse("\(failure)") }
            if let change { finish(change, hasFailed: failure != nil) }
        }
    }

    /// Ends the members, and removes temporary data.
    package func close() {
        guard !isClosed else { return }
        isClosed = true
        changes.end()
        try? watchers.eventLoop.submit { [watchers] in watchers.value.end() }.wait()
        processes.end()
        try? proxies.eventLoop.flatSubmit { [proxies] in proxies.value.close() }.wait()
        // Shut down the clients' event loop first: calls that end with it still use the other one.
        try? clientGroup.syncShutdownGracefully()
        try? peerGroup.syncShutdownGracefully()
    }

    deinit { close() }
}
