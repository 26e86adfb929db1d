import ClusterControl
import ClusterTime
import KeyValue
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage
import RealNode

// Commands: the planner turns them into orders, and the nodes' hosts carry these out.

extension LiveCluster {
    /// The commands that undo all faults and restore the initial settings.
    package var restoringCommands: [Command] { planner.restoringCommands }
    package var canUndo: Bool { planner.canUndo }
    package var chaosFault: ChaosFault { planner.chaosFault }

    /// The faults in the order in which they were caused. A resumed cluster takes over those of the earlier run.
    package var undoStack: [CommandPlanner.Fault] {
        get { planner.undoable }
        set {
            planner.undoable = newValue
            announce([], with: [])
        }
    }

    /// Starts to carry out `command`. Returns the number of the client's call; `nil` if `command` isn't a client's.
    @discardableResult
    package func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        let before = planner
        let (orders, done) = try planner.plan(command, by: owner, given: clusterState)
        let added = orders.count { if case .create(let node) = $0 { hosts[node] == nil } else { false } }
        if added > 0 {
            do { try openFiles.reserve(nodes: nodes.count + added) } catch {
                planner = before
                throw error
            }
        }
        announce([.command(done)], with: orders)
        var call: UInt64?
        for order in orders {
            if case .call(let command, let via) = order { call = self.call(command, via: via) } else { carryOut(order) }
        }
        return call
    }

    /// Writes the initial contents of a node's disk. Only possible before the nodes start.
    package func prepare(_ boot: Boot) throws(CommandError) {
        guard !hasStarted else { throw .alreadyStarted }
        guard isNew else {
            throw CommandError(
                "\(boot.node) already has data in \(directory.path): choose another --data-dir, or leave it out")
        }
        order(boot.node) { $0.prepare(boot) }
    }

    package func start() {
        guard !hasStarted else { return }
        hasStarted = true
        let orders = planner.startAll()
        announce([], with: orders)
        for order in orders { carryOut(order) }
    }

    private func carryOut(_ order: Order) {
        switch order {
        case .node(let node, let intervention): self.order(node) { $0.handle(.intervention(intervention)) }
        case .create(let node): create(node)
        case .clock(let rate):
            stepping = nil
            clock = clock.changed(toRate: rate / slowdown)
            events.emit([.clock(rate: rate)], at: clock.now)
            share(clock)
        case .step(let count): beginSteps(count)
        case .settings(let settings):
            events.emit([.settings(SettingsChanged(settings))], at: clock.now)
            for node in nodes {
                self.order(node) { $0.handle(.settings(settings)) }
            }
        case .load(let load): setLoad(load)
        case .call(let command, let via): _ = call(command, via: via)
        case .restart: restart()
        }
    }

    // MARK: - Orders to hosts

    /// Runs `body` on a node's event loop.
    func order(_ node: NodeID, _ body: @escaping @Sendable (NodeHost) -> Void) {
        if let host = hosts[node] { track(host.order(body)) }
    }

    package func slowDown(by divisor: Int) {
        slowdown = Double(divisor)
        guard !clock.isFrozen else { return }
        clock = clock.changed(toRate: planner.rate / slowdown)
        share(clock)
    }

    private func share(_ clock: ClusterClock) {
        for node in nodes { order(node) { $0.adopt(clock) } }
        for clients in allClients { clients.eventLoop.execute { clients.value.adopt(clock) } }
    }

    private func setLoad(_ load: Load?) {
        events.emit([.load(load)], at: clock.now)
        track(clients.eventLoop.submit { [clients] in clients.value.setLoad(load) })
    }

    private func call(_ command: ClientCommand, via: NodeID?) -> UInt64 {
        var call = ClientCall(
            client: command.client, call: callNumbers.draw(), request: command.request, via: via,
            isRetry: command.isRetry)
        (call.isPatient, call.timeout) = (command.isPatient, command.timeout)
        track(clients.eventLoop.submit { [clients, call] in clients.value.call(call) })
        return call.call
    }

    /// Stops all nodes, wipes their disks, and starts a new cluster. Waits until all nodes have stopped, so that no
    /// event of the old cluster comes after the new one has begun.
    private func restart() {
        stepping = nil
        stopAll(.wipe)
        dropJoined()
        clock = clock.changed(toRate: planner.rate / slowdown)
        events.emit(beginning(resuming: nil), at: clock.now)
        for (index, clients) in allClients.enumerated() {
            clients.eventLoop.execute { [clock] in
                clients.value.reset(sessionSuffix: index == 0 ? "" : ClientHost.randomSuffix)
                clients.value.adopt(clock)
            }
        }
        for identity in ClusterPlan.fresh(count: nodes.count) {
            order(identity.node) { [clock] host in
                host.begin(anew: identity, clock)
                host.handle(.intervention(.start))
            }
        }
    }
}
