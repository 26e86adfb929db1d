import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica

/// The simulated cluster: the same nodes and commands as the live one, but time passes only in
/// ``waitForEvents(until:)``, and the same seed and commands give the same events.
package final class SimulatedCluster: Cluster {
    package struct Options: Sendable {
        /// The number of nodes, 1 to 9.
        package var nodes: Int
        /// The seed of all random numbers.
        package var seed: UInt64
        /// The clock's rate. ``PacedCluster`` follows it. In a ``SimulatedCluster`` it appears only in events, because
        /// time there passes as fast as it can.
        package var speed: Double
        /// The latency of every link, in addition to the network's own short delay.
        package var latency: ClosedRange<Interval>
        package var settings: Settings
        /// The settings and the latency after a lesson, if they differ from those at the start.
        package var restoredSettings: Settings?
        package var restoredLatency: ClosedRange<Interval>?
        /// How long clients wait before they give up, and a call's result is unknown.
        package var callTimeout = Client.callTimeout

        package init(
            nodes: Int = 5, seed: UInt64 = 1, speed: Double = 1, latency: ClosedRange<Interval> = .zero ... .zero,
            settings: Settings = Settings()
        ) {
            self.nodes = nodes
            self.seed = seed
            self.speed = speed
            self.latency = latency
            self.settings = settings
        }
    }

    private(set) var world: World
    private var planner: CommandPlanner
    /// The number of calls of ``step()``.
    private(set) var stepCount: UInt64 = 0
    /// `nil` if the cluster can't branch.
    private(set) var recorder: SimulationRecorder?

    init(world: World, planner: CommandPlanner, hasStarted: Bool) {
        self.world = world
        self.planner = planner
        self.hasStarted = hasStarted
    }

    /// Creates the cluster without starting its nodes.
    package init(_ options: Options) {
        world = World(controlled: options.nodes, seed: options.seed, settings: options.settings)
        world.callTimeout = options.callTimeout
        planner = CommandPlanner(
            nodes: world.nodes, settings: options.settings, speed: options.speed, latency: options.latency)
        planner.restoredSettings = options.restoredSettings ?? options.settings
        planner.restoredLatency = options.restoredLatency ?? options.latency
        layLinks()
    }

    /// Sets all links to their initial state.
    private func layLinks() {
        world.setUntouchedLatency(planner.untouchedLatency)
        world.emit(.clock(rate: rate))
        for state in planner.untouchedLinks { world.emit(.link(state)) }
    }

    /// Emits the initial link states of a new node.
    private func emitLinks(of node: NodeID) {
        world.setUntouchedLatency(planner.untouchedLatency)
        for state in planner.untouchedLinks where state.from == node || state.to == node { world.emit(.link(state)) }
    }

    package var now: Instant { world.now }

    package var members: [NodeID] { planner.nodes }

    /// Writes the initial contents of a node's disk, before the nodes start.
    package func prepare(_ boot: Boot) throws(CommandError) {
        guard !hasStarted else { throw .alreadyStarted }
        do { try world.prepare(boot) } catch { throw CommandError("\(error)") }
    }

    package private(set) var hasStarted = false

    package func start() {
        guard !hasStarted else { return }
        recorder?.catchUp(with: self)
        hasStarted = true
        for order in planner.startAll() { world.carryOut(order) }
        recorder?.beginChapter(with: self)
    }

    /// The commands that undo all present faults and restore the initial settings.
    package var restoringCommands: [Command] { planner.restoringCommands }
    package var canUndo: Bool { planner.canUndo }
    package var chaosFault: ChaosFault { planner.chaosFault }

    @discardableResult
    package func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        let (orders, done) = try planner.plan(command, by: owner, given: clusterState)
        // A value is in the event, in the request, and in each node's log file and store.
        let bytes = planner.bytes + 2 * (1 + members.count) * done.text.utf8.count
        return change(bytes: bytes) { [planner] cluster in
            cluster.planner = planner
            cluster.world.emit(.command(done))
            return cluster.carryOut(orders)
        }
    }

    /// Changes the cluster in a way that the seed doesn't determine. A branch may repeat `body` on a copy.
    private func change<Result>(bytes: Int = 0, _ body: @escaping (SimulatedCluster) -> Result) -> Result {
        recorder?.add(SimulationRecorder.Input(steps: stepCount, time: now) { _ = body($0) }, bytes: bytes)
        return body(self)
    }

    /// Returns the number of the call, if one of the orders is a client's request.
    @discardableResult
    func carryOut(_ orders: [Order]) -> UInt64? {
        var call: UInt64?
        for order in orders {
            call = world.carryOut(order) ?? call
            if order == .restart { layLinks() }
            if case .create(let node) = order { emitLinks(of: node) }
        }
        return call
    }

    /// Whether each node pauses after every step, before its output leaves the node.
    package var holdsTurns: Bool {
        get { world.holdsTurns }
        set { if newValue != holdsTurns { change { $0.world.holdTurns(newValue) } } }
    }

    /// Whether all commands have taken effect, and ``takeEvents()`` has returned all events.
    package var isSettled: Bool { world.events.isEmpty && !hasWork }

    /// Returns the events since the last call, in order.
    package func takeEvents() -> [Event] {
        let events = world.takeEvents()
        noteFailures(in: events)
        recorder?.catchUp(with: self)
        return events
    }

    private func noteFailures(in events: [Event]) {
        for case .node(let node, _, .failed) in events.map({ $0.kind }) { planner.noteFailure(of: node) }
    }

    /// Simulates until there are events to take, or `moment` is reached, or nothing more can happen. This takes no real
    /// time, so the descriptor is ignored.
    package func waitForEvents(until moment: Instant?, orReadable descriptor: Int32) {
        // Commands may already have led to events.
        guard world.events.isEmpty else { return }
        releaseTurns()
        let wasWorking = hasWork
        // Also return when pending work ends without an event, because the caller may wait for ``isSettled``.
        while world.events.isEmpty, hasWork || !wasWorking {
            let isDue = world.next.map { $0 <= moment ?? $0 } ?? false
            if world.isFrozen || isDue {
                guard step() else { return }
            } else {
                if let moment { world.now = max(world.now, moment) }
                return
            }
        }
    }
}

// Interface for ``PacedCluster``, which controls how time passes.

extension SimulatedCluster {
    /// Returns a copy that continues independently.
    package func copy() -> SimulatedCluster {
        let copy = SimulatedCluster(world: world, planner: planner, hasStarted: hasStarted)
        copy.stepCount = stepCount
        return copy
    }

    /// Records all that happens from now on, so that a branch can begin there.
    func record(in past: RollingPast = RollingPast(first: 1, bytesMax: PastLimit.nodeBytes)) {
        world.auditsItself = false
        recorder = SimulationRecorder(past)
        recorder?.beginChapter(with: self)
    }

    func replay(_ input: SimulationRecorder.Input) {
        world.now = input.time
        input.change(self)
    }

    /// Seconds of cluster time per real second; zero while frozen.
    var rate: Double { planner.rate }

    var isFrozen: Bool { world.isFrozen }

    /// When the next scheduled step is due; `nil` if there is none.
    var next: Instant? { world.next }

    var lastSequence: UInt64 { world.lastSequence }

    var hasEvents: Bool { !world.events.isEmpty }

    /// Whether ordered steps are left, or disks are still being opened or closed.
    var hasWork: Bool { world.stepsLeft != nil || world.disksInHand > 0 }

    /// Lets the nodes continue that pause because of ``holdsTurns``.
    func releaseTurns() {
        guard world.servers.indices.contains(where: { world.servers[$0].replica.waitsForViewer }) else { return }
        change { $0.world.releaseTurns() }
    }

    /// Simulates the next step. Returns false if there is none.
    func step() -> Bool {
        stepCount += 1
        if world.isFrozen { return world.continueFrozen() }
        guard world.next != nil else { return false }
        world.step()
        return true
    }

    /// Simulates what is due by `moment`, in at most `steps` steps. Stops at the first events while ``holdsTurns`` is
    /// on.
    func advance(to moment: Instant, steps: Int) {
        for _ in 0..<steps {
            if world.holdsTurns, !world.events.isEmpty { return }
            if !world.isFrozen { guard let next = world.next, next <= moment else { return } }
            guard step() else { return }
        }
    }

    /// Makes a cluster that has just emitted the point's event ready to continue differently.
    func prepareBranch(at point: BranchPoint) {
        noteFailures(in: world.events.filter { $0.sequence <= point.sequence })
        world.events.removeAll { $0.sequence <= point.sequence }
        holdsTurns = false
        if let number = point.message { world.recall(number) }
        if !isFrozen { pass(to: min(point.time, next ?? point.time)) }
    }

    /// Advances the clock to `moment`, unless something is due earlier.
    func pass(to moment: Instant) {
        if let next = world.next, next < moment { return }
        world.now = max(world.now, moment)
    }
}
