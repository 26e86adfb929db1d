import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

/// Repeats a real cluster's journal on new replicas with simulated disks, and then hands them over to the simulator.
///
/// Until then, the world only holds the nodes and the clients. All inputs come from the journal, and the replay keeps
/// track of the outputs that have had no effect yet.
struct JournalReplay {
    private(set) var world: World
    private var plans: ArraySlice<RecordedPast.Plan>
    private var planner: CommandPlanner?
    /// The orders that haven't reached their node, their client or the clock.
    private var orders: [Order] = []
    private var transit = Transit()
    private var disks: [ReplayedDisk] = []
    /// The nodes that have failed since their last start.
    private var failed = NodeSet()
    private var actions = Replica.Actions()

    init(_ past: RecordedPast, nodes: Int) {
        world = World(controlled: nodes, seed: past.seed, settings: Settings())
        world.servers = []
        world.nextCall = past.unusedCall
        plans = past.plans[...]
    }

    func hasClient(named name: String) -> Bool { world.clients.contains { $0.client.name == name } }

    /// Repeats a record, and returns its events.
    mutating func apply(_ record: InputJournal.Record) throws(CommandError) -> [Event.Kind] {
        switch record {
        case .created(let replica): add(replica)
        case .turn(let node, let changes, let end):
            // A node that a reset has removed may still have been woken.
            guard world.index(of: node) < disks.count else { break }
            do { return try replay(changes, on: world.index(of: node), until: end) } catch {
                throw CommandError("the disk of \(node) can't be copied: \(error)")
            }
        case .clientsBegan(let suffix):
            world.clients = []
            world.sessionSuffix = suffix
            transit.removeCalls()
        case .client(let turn):
            replay(turn)
            return turn.events
        case .plan: takePlan()
        case .events(let events, let time):
            world.now = max(world.now, time)
            for event in events { note(event) }
            return events
        }
        return []
    }

    // MARK: - Orders

    private mutating func takePlan() {
        guard let plan = plans.popFirst() else { return }
        planner = plan.planner
        // The user's command takes the place of the remaining steps.
        orders += plan.orders.filter { if case .step = $0 { false } else { true } }
    }

    private mutating func removeOrder(where isDone: (Order) -> Bool) {
        if let index = orders.firstIndex(where: isDone) { orders.remove(at: index) }
    }

    /// Notes an event that no replica has emitted.
    private mutating func note(_ event: Event.Kind) {
        switch event {
        case .began:
            orders = []
            world.servers.removeLast(max(0, world.servers.count - world.firstCount))
            disks = world.servers.map { _ in ReplayedDisk(isKnown: false) }
        case .clock: removeOrder { if case .clock = $0 { true } else { false } }
        case .settings: removeOrder { if case .settings = $0 { true } else { false } }
        case .load: removeOrder { if case .load = $0 { true } else { false } }
        case .link(let link): removeOrder { $0 == .create(max(link.from, link.to)) }
        case .lost(let lost): transit.removeMessage(lost.number)
        default: break
        }
    }

    // MARK: - Nodes and clients

    private mutating func add(_ replica: Replica) {
        world.servers.append(SimulatedServer(replica: replica, disk: world.newDisk(of: replica.id)))
        disks.append(ReplayedDisk(isKnown: true))
    }

    private mutating func replay(
        _ changes: [InputJournal.Change], on index: Int, until end: Instant
    ) throws(StorageError) -> [Event.Kind] {
        let node = world.servers[index].id
        for change in changes {
            switch change {
            case .step(let input, let time):
                if case .intervention(let intervention) = input { removeOrder { $0 == .node(node, intervention) } }
                try disks[index].note(input, of: index, in: &world)
                world.servers[index].replica.step(transit.receive(input, at: node), at: time)
            case .other(let body): body(&world.servers[index].replica)
            }
        }
        world.now = max(world.now, end)
        world.servers[index].replica.endTurn(at: end, into: &actions)
        transit.add(actions, of: node)
        try disks[index].note(actions, of: index, in: &world)
        for case .node(_, _, let event) in actions.events {
            if case .failed = event { failed.insert(node) }
            if case .started = event { failed.remove(node) }
        }
        return actions.events
    }

    private mutating func replay(_ turn: ClientTurn) {
        let index = world.client(named: turn.client.name)
        world.clients[index].client = turn.client
        world.now = max(world.now, turn.at)
        transit.add(turn, of: index)
        if case .call = turn.cause, Load.number(of: turn.client.name) == nil {
            removeOrder { if case .call = $0 { true } else { false } }
        }
    }

    // MARK: - The end

    /// Returns a cluster that finishes all that was in progress.
    ///
    /// - Parameter rest: The events of the last record that follow the point's event.
    mutating func handOver(at point: BranchPoint, emitting rest: [Event.Kind]) throws(CommandError) -> SimulatedCluster
    {
        guard var planner, disks.allSatisfy({ $0.isKnown }), !orders.contains(.restart) else { throw .unstartedPast }
        for node in failed where !orders.contains(.node(node, .start)) { planner.noteFailure(of: node) }
        world.now = max(world.now, point.time)
        world.settings = planner.settings
        world.isFrozen = planner.isFrozen
        world.continueEvents(after: point.sequence)
        for event in rest { world.emit(event) }
        transit.schedule(in: &world)
        for index in disks.indices { disks[index].schedule(for: index, in: &world) }
        // The real nodes learn of these changes one after the other.
        for index in world.servers.indices {
            if world.servers[index].replica.settings != planner.settings {
                world.step(.settings(planner.settings), on: index)
            }
            world.step(.clock(isFrozen: planner.isFrozen), on: index)
        }
        world.setUntouchedLatency(planner.untouchedLatency)
        world.watch(false)
        world.rescheduleAllWakes()
        if let load = planner.load { world.setLoad(load) }
        let cluster = SimulatedCluster(world: world, planner: planner, hasStarted: true)
        cluster.carryOut(orders)
        cluster.prepareBranch(at: point)
        return cluster
    }
}
