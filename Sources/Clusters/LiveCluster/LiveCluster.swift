import ClusterControl
import ClusterTime
import KeyValue
import NIOCore
import NIOPosix
import Platform
import RaftCore
import RaftEvents
import RaftReplica
import RaftSimulator
import RaftStorage
import RaftTransport
import RealNode
import StandaloneNode
import Synchronization

/// The live cluster: real nodes in this process. Each has a listener on 127.0.0.1, a data directory, and its own event
/// loops for network and disk.
///
/// Use it from one thread. The nodes' event loops never wait for that thread.
package final class LiveCluster: RunningCluster {
    package struct Options: Sendable {
        /// The number of nodes, 1…9; `nil` for as many as the data directory holds, or five in a new one.
        package var nodes: Int?
        /// The data directory; `nil` for a temporary one that is removed with the cluster.
        package var dataDirectory: String?
        /// The port of the first node; the others use the ports after it. `nil` for any free ports.
        package var basePort: Int?
        /// The seed of all random numbers.
        package var seed: UInt64
        /// The clock's rate.
        package var speed: Double
        /// The latency of every link.
        package var latency: ClosedRange<Interval>
        package var settings: Settings
        /// The settings and the latency after a lesson, if they differ from those at the start.
        package var restoredSettings: Settings?
        package var restoredLatency: ClosedRange<Interval>?
        /// The number and the time of the first event. A cluster that replaces another one continues the other's
        /// numbers and time.
        package var beginning: (sequence: UInt64, at: Instant) = (1, .zero)

        /// Whether the nodes keep their logs only in memory. A node that stops forgets its votes and entries, and
        /// restarts with a new incarnation. This serves to measure what disks cost.
        package var keepsLogInMemory = false
        /// The memory for the past, from which simulated nodes can continue; `nil` to record nothing.
        package var pastBytes: Int?
        /// The parent of the temporary directory; `nil` for the system's default.
        package var temporaryParent: String?
        /// The number of open files that the cluster's user needs besides.
        package var otherFiles: Int = 0
        /// The initial contents of the temporary directory.
        package var disks: DataDirectory.Source?
        /// The last entry that an earlier run has committed on these disks; `nil` if that is unknown.
        package var committed: LogPosition?
        /// That run's ``ClusterState/lastBareTerm``.
        package var lastBareTerm: Term?

        package init(
            nodes: Int? = nil, dataDirectory: String? = nil, basePort: Int? = nil, seed: UInt64 = 1, speed: Double = 1,
            latency: ClosedRange<Interval> = .zero ... .zero, settings: Settings = Settings()
        ) {
            self.nodes = nodes
            self.dataDirectory = dataDirectory
            self.basePort = basePort
            self.seed = seed
            self.speed = speed
            self.latency = latency
            self.settings = settings
        }
    }

    /// The supported numbers of nodes.
    package static let sizes = 1...CommandPlanner.nodesMax
    /// The default number of nodes.
    package static let defaultSize = 5

    let events: EventQueue
    package let directory: DataDirectory
    /// The disks that have made way for a successor.
    var vacancies: [DataDirectory.Vacancy] = []
    let openFiles = OpenFilesShare()
    let seed: UInt64
    var nodes: [NodeID]
    /// The nodes with which the cluster was created. Commands can add more to ``nodes``.
    private let firstNodes: [NodeID]
    private let servers: MultiThreadedEventLoopGroup
    private let disks: MultiThreadedEventLoopGroup
    private let snapshots: MultiThreadedEventLoopGroup
    package private(set) var hosts: [NodeID: HostReference] = [:]
    /// The event loops of the nodes that commands have added.
    private var joined: [MultiThreadedEventLoopGroup] = []
    /// The event loops of added nodes that a reset has removed, to be reused.
    private var spare: [MultiThreadedEventLoopGroup] = []
    private let dependencies: NodeDependencies
    let basePort: Int?
    package let clients: NIOLoopBound<ClientHost>
    /// The nodes that have an HTTP server, each with that server's clients.
    var servedNodes: [NodeID: (node: ServedHost, clients: NIOLoopBound<ClientHost>)] = [:]
    let hub = EventHub()
    /// Whether all orders and steps had taken effect when events were last taken, so all their events were among
    /// the taken ones.
    package internal(set) var isSettled = false
    /// Whether all orders had taken effect when events were last taken, even if steps are in progress.
    private var wereOrdersDone = false
    /// The orders that have not taken effect yet.
    let open = Outstanding()
    /// The steps in progress, see ``advanceSteps()``.
    var stepping: Stepping?

    /// Whether no node had a disk when the cluster was created.
    package let isNew: Bool
    /// The state that all commands so far lead to. The nodes follow with a delay.
    var planner: CommandPlanner
    /// `nil` without ``Options/pastBytes``.
    let journal: InputJournal?
    package internal(set) var clock: ClusterClock
    /// The number by which slow motion divides the rate.
    var slowdown = 1.0
    package internal(set) var hasStarted = false
    let callNumbers = CallNumbers()
    /// The nodes that have emitted a failure since they last started.
    private var failed: Set<NodeID> = []
    /// The number of the last event that was taken, and the number up to which held turns were released
    /// (``releaseTurns()``).
    private var lastTaken: UInt64 = 0
    private var lastReleased: UInt64 = 0
    private(set) var isClosed = false

    /// Creates the cluster without starting its nodes.
    ///
    /// - Throws: ``StorageError`` if the data directory can't be used, ``CommandError`` if it holds a different number
    ///   of nodes than `options` ask for.
    package init(_ options: Options) throws {
        directory = try DataDirectory(path: options.dataDirectory, temporaryParent: options.temporaryParent)
        let plan: ClusterPlan
        do {
            if let disks = options.disks, directory.isTemporary { try directory.fill(from: disks) }
            plan = try ClusterPlan(directory: directory, options: options)
            try openFiles.reserve(nodes: plan.identities.count, besides: options.otherFiles)
        } catch {
            directory.removeIfTemporary()
            throw error
        }
        nodes = plan.identities.map(\.node)
        firstNodes = nodes
        seed = options.seed
        isNew = plan.isNew
        events = EventQueue(first: options.beginning.sequence, isRecording: options.pastBytes != nil)
        journal = options.pastBytes.map { [callNumbers] in
            InputJournal(first: options.beginning.sequence, seed: options.seed, bytesMax: $0) { callNumbers.unused }
        }
        planner = CommandPlanner(
            nodes: nodes, settings: options.settings, speed: options.speed, latency: options.latency)
        planner.restoredSettings = options.restoredSettings ?? options.settings
        planner.restoredLatency = options.restoredLatency ?? options.latency
        clock = ClusterClock(rate: options.speed, from: options.beginning.at)
        servers = MultiThreadedEventLoopGroup(numberOfThreads: nodes.count + 1)
        disks = MultiThreadedEventLoopGroup(numberOfThreads: nodes.count)
        snapshots = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        // Write snapshots at low priority, because nothing waits for them.
        let (snapshotLoop, transferLoop) = (snapshots.next(), snapshots.next())
        snapshotLoop.execute { System.lowerThreadPriority() }
        basePort = options.basePort
        var dependencies = NodeDependencies(
            directory: directory, snapshots: snapshotLoop, transfers: transferLoop, events: events, seed: options.seed)
        dependencies.isInMemory = options.keepsLogInMemory
        self.dependencies = dependencies
        for identity in plan.identities {
            hosts[identity.node] = try dependencies.host(
                identity, on: servers.next(), diskLoop: disks.next(),
                at: LiveCluster.address(of: identity.node, from: basePort), options.settings, clock)
        }
        let clientLoop = servers.next()
        let (events, clock, callNumbers) = (events, clock, callNumbers)
        clients = try clientLoop.submit {
            let host = ClientHost(
                loop: clientLoop, events: events, clock: clock, callNumbers: callNumbers,
                sessionSuffix: plan.sessionSuffix, callTimeout: Client.callTimeout)
            return NIOLoopBound(host, eventLoop: clientLoop)
        }.wait()
        shareHosts()
        events.emit(beginning(resuming: options), at: clock.now)
    }

    /// Returns the address on which `node` listens if the first node has the port `first`. If `first` is `nil`, the
    /// port is any free one.
    private static func address(of node: NodeID, from first: Int?) -> Address {
        .loopback(port: first.map { $0 + Int(node.rawValue) - 1 } ?? 0)
    }

    /// Creates a node that joins the cluster, with its own listener, disk and event loops like all others.
    func create(_ node: NodeID) {
        guard hosts[node] == nil, let known = hosts[firstNodes[0]] else { return }
        let group = spare.popLast() ?? MultiThreadedEventLoopGroup(numberOfThreads: 2)
        joined.append(group)
        guard let first = try? known.submit({ $0.replica.identity }).wait() else { return }
        // An earlier run may have had a node of this number, whose disk is lost. The new incarnation distinguishes
        // them.
        let identity = Identity(
            cluster: first.cluster, node: node, incarnation: isNew ? .first : .fromClock,
            configuration: first.configuration)
        let (loop, diskLoop) = (group.next(), group.next())
        let host = try? dependencies.host(
            identity, on: loop, diskLoop: diskLoop, at: LiveCluster.address(of: node, from: basePort),
            planner.settings, clock)
        guard let host else { return }
        let others = hosts
        hosts[node] = host
        nodes = hosts.keys.sorted()
        shareHosts()
        for other in others.values { other.execute { $0.sendAddress(to: host) } }
        let links = planner.untouchedLinks.filter { $0.from == node || $0.to == node }
        if !links.isEmpty { events.emit(links.map { .link($0) }, at: clock.now) }
        if holdsTurns { order(node) { $0.handle(.holdTurns(true)) } }
    }

    /// Removes the nodes that commands have added, because a new cluster starts without them.
    func dropJoined() {
        guard !joined.isEmpty else { return }
        for (node, host) in hosts where !firstNodes.contains(node) { host.execute { $0.setPeers([:]) } }
        hosts = hosts.filter { firstNodes.contains($0.key) }
        nodes = firstNodes
        shareHosts()
        // Their event loops may still have work to do. Reuse them for the next nodes that join.
        spare += joined
        joined = []
    }

    /// Passes the current hosts to the clients, and to each node those of its peers.
    private func shareHosts() {
        let (hosts, latency) = (hosts, planner.untouchedLatency)
        clients.eventLoop.execute { [clients] in clients.value.setHosts(hosts) }
        for node in nodes {
            let peers = hosts.filter { $0.key != node }
            hosts[node]?.execute { host in
                host.setPeers(peers)
                host.change { $0.setUntouchedLatency(latency) }
            }
        }
    }

    /// The first events of the cluster's trace.
    func beginning(resuming options: Options?) -> [Event.Kind] {
        var began = ClusterBegan(nodes: nodes.count, seed: seed, settings: planner.settings)
        began.committed = options?.committed
        began.lastBareTerm = options?.lastBareTerm
        return [.began(began), .clock(rate: planner.rate)] + planner.untouchedLinks.map { .link($0) }
    }

    /// Turns event emission on or off on all nodes. Turning it on first emits the complete state of each.
    package func observe(_ isObserved: Bool) {
        for node in nodes { order(node) { $0.observe(isObserved) } }
    }

    // MARK: - The cluster

    /// The cluster's nodes, in ascending order.
    package var members: [NodeID] { nodes }

    /// Returns an error for what a live cluster can't do: go back in time, and what only etcd has.
    package func refusal(of capability: Capability) -> CommandError? {
        switch capability {
        case .goingBack: CommandError("real nodes can't go back: start raft-tui with --simulated")
        case .maintenance: .onlyEtcd
        default: nil
        }
    }

    /// A descriptor that becomes readable when there are events to take, or an order has taken effect.
    package var eventDescriptor: Int32? { events.descriptor }

    /// Always `nil`, because ``eventDescriptor`` signals new events.
    package var delay: Int64? { nil }

    /// Returns the events since the last call, in order.
    package func takeEvents() -> [Event] {
        events.acknowledgeSignal()
        advanceSteps()
        wereOrdersDone = open.isEmpty
        isSettled = wereOrdersDone && stepping == nil
        let (taken, dropped, entries) = events.take()
        record(entries)
        if dropped > 0 { events.emit([.dropped(count: dropped)], at: clock.now) }
        lastTaken = taken.last?.sequence ?? lastTaken
        noteFailures(in: taken)
        hub.emit(taken)
        return taken
    }

    /// Marks nodes that failed without a command as down in the planner. While an order or a step is in progress, this
    /// is postponed.
    private func noteFailures(in events: [Event]) {
        for case .node(let node, _, let event) in events.map(\.kind) {
            if case .failed = event { failed.insert(node) }
            if case .started = event { failed.remove(node) }
        }
        guard isSettled else { return }
        for node in failed { planner.noteFailure(of: node) }
        failed = []
    }

    /// Whether every node waits after each turn until the viewer (the caller of ``takeEvents()``) has seen its events.
    package var holdsTurns = false {
        didSet {
            guard holdsTurns != oldValue else { return }
            for node in nodes { order(node) { [holdsTurns] in $0.handle(.holdTurns(holdsTurns)) } }
        }
    }

    /// Releases the held turns whose events the viewer has seen, unless an order has yet to take effect.
    package func releaseTurns() {
        guard holdsTurns, wereOrdersDone, lastReleased < lastTaken else { return }
        lastReleased = lastTaken
        for host in hosts.values { host.execute { [lastTaken] in $0.release(upTo: lastTaken) } }
    }

    /// Stops all nodes and releases all resources. A temporary data directory is removed.
    package func close() {
        stop()
        directory.removeIfTemporary()
    }

    /// Stops all nodes and their threads. Their disks stay until ``close()``.
    package func stop() {
        guard !isClosed else { return }
        isClosed = true
        stepping = nil
        // First end the clients, because they would send requests to the nodes, then the nodes, then their threads.
        for clients in allClients { try? clients.eventLoop.submit { clients.value.end() }.wait() }
        hub.end()
        stopAll(.kill)
        // The result of a snapshot that was still being written goes to its node's loop, and from there to the disk's.
        try? snapshots.syncShutdownGracefully()
        for host in hosts.values { try? host.flatSubmit { $0.drainDisk() }.wait() }
        for host in hosts.values { try? host.submit { $0.leaveCluster() }.wait() }
        for group in joined + spare { try? group.syncShutdownGracefully() }
        try? servers.syncShutdownGracefully()
        try? disks.syncShutdownGracefully()
        openFiles.release()
    }

    deinit { close() }

    /// Stops every node, and waits until all have stopped.
    func stopAll(_ how: CrashKind) {
        let orders = hosts.values.map { host in host.order { $0.handle(.intervention(.stop(how))) } }
        for order in orders { try? order.wait() }
    }

    /// Counts an order in ``open`` until it has taken effect.
    func track(_ order: EventLoopFuture<Void>) {
        (isSettled, wereOrdersDone) = (false, false)
        open.begin()
        order.whenComplete { [open, events] _ in
            open.end()
            events.signal()
        }
    }
}

/// Counts the orders that have not taken effect yet.
final class Outstanding: Sendable {
    private let count = Atomic<Int>(0)

    var isEmpty: Bool { count.load(ordering: .acquiring) == 0 }

    func begin() { count.add(1, ordering: .relaxed) }

    func end() { count.subtract(1, ordering: .releasing) }
}
