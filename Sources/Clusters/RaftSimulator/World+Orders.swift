import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

// Carries out the orders of a ``SimulatedCluster`` in its world.

extension World {
    /// Creates a world that is controlled by commands, whose network and disks take about as long as real ones.
    init(controlled nodes: Int, seed: UInt64, settings: Settings) {
        var profile = FaultProfile()
        profile.settings = settings
        profile.latency = .microseconds(20) ... .microseconds(100)
        profile.sync = .microseconds(50) ... .milliseconds(1)
        // The disks are in memory, and a snapshot frees only whole segments of a log.
        profile.segmentBytes = 128 << 10
        self.init(seed: seed, nodes: nodes, profile: profile, keepsEvents: true, isControlled: true)
    }

    /// Carries out an order. Returns the number of the call, for a client's request.
    @discardableResult
    mutating func carryOut(_ order: Order) -> UInt64? {
        switch order {
        case .node(let node, let intervention): carryOut(intervention, on: index(of: node))
        case .create(let node): create(node)
        case .clock(let rate): setClock(rate)
        case .step(let count): stepsLeft = (stepsLeft ?? 0) + count
        case .settings(let settings): adopt(settings)
        case .load(let load): setLoad(load)
        case .call(let command, let via):
            return call(
                command.request, by: client(named: command.client), via: via, isRetry: command.isRetry,
                isPatient: command.isPatient, timeout: command.timeout)
        case .restart: restart()
        }
        return nil
    }

    func index(of node: NodeID) -> Int { Int(node.rawValue) - 1 }

    private mutating func setClock(_ rate: Double) {
        let wasFrozen = isFrozen
        isFrozen = rate == 0
        stepsLeft = nil
        emit(.clock(rate: rate))
        for index in servers.indices { handle(.clock(isFrozen: isFrozen), on: index) }
        if wasFrozen, !isFrozen { rescheduleAllWakes() }
    }

    mutating func client(named name: String) -> Int {
        if let index = clients.firstIndex(where: { $0.client.name == name }) { return index }
        clients.append(
            SimulatedClient(name: name, sessionSuffix: sessionSuffix, isAutomatic: false, callTimeout: callTimeout))
        return clients.count - 1
    }

    private mutating func adopt(_ settings: Settings) {
        self.settings = settings
        emit(.settings(SettingsChanged(settings)))
        for index in servers.indices { handle(.settings(settings), on: index) }
    }

    /// Writes the initial contents of a node's disk, before its first start.
    mutating func prepare(_ boot: Boot) throws(StorageError) {
        let index = index(of: boot.node)
        var (_, log, _) = try servers[index].replica.identity.open(servers[index].disk)
        try log.append([boot.write])
        try log.sync()
        servers[index].disk = log.disk
    }

    /// Stops all nodes, removes all disks, and restarts the cluster with its original nodes.
    private mutating func restart() {
        for index in servers.indices { carryOut(.stop(.wipe), on: index) }
        queue.removeAll()
        servers.removeLast(servers.count - firstCount)
        for (index, identity) in World.identities(count: firstCount, cluster: random.next()).enumerated() {
            var replica = servers[index].replica
            replica.begin(anew: identity)
            servers[index] = SimulatedServer(replica: replica, disk: newDisk(of: identity.node))
        }
        clients = []
        (stepsLeft, load, loadWake, disksInHand) = (nil, nil, nil, 0)
        emit(.began(ClusterBegan(nodes: firstCount, seed: seed, settings: settings)))
        for index in servers.indices { carryOut(.start, on: index) }
    }

    /// Creates a new node, unless it exists.
    private mutating func create(_ node: NodeID) {
        guard index(of: node) >= servers.count else { return }
        let known = servers[0].replica.identity
        let identity = Identity(
            cluster: known.cluster, node: node, incarnation: .first, configuration: known.configuration)
        servers.append(SimulatedServer(replica: replica(identity), disk: newDisk(of: node)))
        handle(.clock(isFrozen: isFrozen), on: servers.count - 1)
        handle(.holdTurns(holdsTurns), on: servers.count - 1)
    }

    /// Takes a message back from the network, and returns it to its link.
    mutating func recall(_ number: UInt64) {
        let step = queue.remove { if case .delivery(_, number) = $0 { true } else { false } }
        guard case .delivery(let message, _)? = step else { return }
        let sender = index(of: message.from)
        servers[sender].replica.putBack(message, number: number, at: now)
        rescheduleWake(sender)
    }

    /// Sets the latency of links that no command has changed.
    mutating func setUntouchedLatency(_ latency: ClosedRange<Interval>) {
        for index in servers.indices { servers[index].replica.setUntouchedLatency(latency) }
    }

    /// Sets whether nodes pause after every turn (all input that arrived together), before its output leaves the node.
    mutating func holdTurns(_ holdsTurns: Bool) {
        self.holdsTurns = holdsTurns
        for index in servers.indices { handle(.holdTurns(holdsTurns), on: index) }
    }

    /// Lets the nodes continue that pause because of ``holdsTurns``.
    mutating func releaseTurns() {
        for index in servers.indices where servers[index].replica.waitsForViewer { handle(.seen, on: index) }
    }
}
