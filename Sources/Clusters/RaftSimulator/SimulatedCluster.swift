import ClusterControl
import KeyValue
import RaftCore
import RaftEvents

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

    init(world: World, planner: CommandPlanner, hasStarted: Bool) {
        self.world = world
        self.planner = planner
        self.hasStarted = hasStarted
        isWatched = world.isWatched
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
        hasStarted = true
        for order in planner.startAll() { world.carryOut(order) }
    }

    /// The commands that undo all present faults and restore the initial settings.
    package var restoringCommands: [Command] { planner.restoringCommands }
    package var canUndo: Bool { planner.canUndo }

    @discardableResult
    package func perform(_ command: Command, given clusterState: ClusterState) throws(CommandError) -> UInt64? {
        let orders = try planner.orders(for: command, given: clusterState)
        world.emit(.command(CommandDone(text: command.description, takesBack: planner.takenBack)))
        return carryOut(orders)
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
    package var isWatched = false {
        didSet { if isWatched != oldValue { world.watch(isWatched) } }
    }

    /// Whether all commands have taken effect, and ``takeEvents()`` has returned all events.
    package var isSettled: Bool { world.events.isEmpty && !hasWork }

    /// Returns the events since the last call, in order.
    package func takeEvents() -> [Event] {
        let events = world.takeEvents()
        for case .node(let node, _, .failed) in events.map({ $0.kind }) { planner.noteFailure(of: node) }
        return events
    }

    /// Simulates until there are events to take, or `moment` is reached, or nothing more can happen. This takes no real
    /// time, so the descriptor is ignored.
    package func waitForEvents(until moment: Instant?, orReadable descriptor: Int32) {
        // Commands may already have led to events.
        guard world.events.isEmpty else { return }
        world.releaseWatched()
        let wasWorking = hasWork
        // Also return when pending work ends without an event, because the caller may wait for ``isSettled``.
        while world.events.isEmpty, hasWork || !wasWorking {
            if world.isFrozen {
                guard world.continueFrozen() else { return }
            } else if let next = world.next, moment.map({ next <= $0 }) ?? true {
                world.step()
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
    package func copy() -> SimulatedCluster { SimulatedCluster(world: world, planner: planner, hasStarted: hasStarted) }

    /// Seconds of cluster time per real second; zero while frozen.
    var rate: Double { planner.rate }

    var isFrozen: Bool { world.isFrozen }

    /// When the next scheduled step is due; `nil` if there is none.
    var next: Instant? { world.next }

    var lastSequence: UInt64 { world.lastSequence }

    var hasEvents: Bool { !world.events.isEmpty }

    /// Whether ordered steps are left, or disks are still being opened or closed.
    var hasWork: Bool { world.stepsLeft != nil || world.disksInHand > 0 }

    /// Lets the nodes continue that pause because of ``isWatched``.
    func releaseWatched() { world.releaseWatched() }

    /// Simulates the next step. Returns false if there is none.
    func step() -> Bool {
        if world.isFrozen { return world.continueFrozen() }
        guard world.next != nil else { return false }
        world.step()
        return true
    }

    /// Simulates what is due by `moment`, in at most `steps` steps. Stops at the first events while ``isWatched`` is
    /// on.
    func advance(to moment: Instant, steps: Int) {
        for _ in 0..<steps {
            if world.isWatched, !world.events.isEmpty { return }
            if !world.isFrozen { guard let next = world.next, next <= moment else { return } }
            guard step() else { return }
        }
    }

    /// Makes a cluster that has just emitted the point's event ready to continue differently.
    func prepareBranch(at point: BranchPoint) {
        world.events.removeAll { $0.sequence <= point.sequence }
        isWatched = false
        if let number = point.message { world.recall(number) }
        if !isFrozen { pass(to: min(point.time, next ?? point.time)) }
    }

    /// Advances the clock to `moment`, unless something is due earlier.
    func pass(to moment: Instant) {
        if let next = world.next, next < moment { return }
        world.now = max(world.now, moment)
    }
}
