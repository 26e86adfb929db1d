import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

// The simulator takes over the replicas of real nodes, and finishes all that was in progress.
extension RecordedState {
    /// - Parameter entry: The last entry of this state, which has the point's event.
    func handOver(
        at point: BranchPoint, in entry: JournalEntry, given clusterState: ClusterState, unusedCall: UInt64
    ) throws(CommandError) -> SimulatedCluster {
        guard var planner else { throw PastObstacle.Reason.starting.error }
        var world = World(controlled: firstCount, seed: seed, settings: planner.settings)
        world.now = max(now, point.time)
        world.isFrozen = planner.isFrozen
        world.nextCall = unusedCall
        world.continueEvents(after: point.sequence)
        addClients(to: &world)
        let lastTurns = try addNodes(to: &world)
        let seen = Int(point.sequence + 1 - entry.events.lowerBound)
        for event in events(of: entry, lastTurns).dropFirst(seen) { world.emit(event) }
        transit.schedule(in: &world)
        for index in nodes.indices {
            let id = world.servers[index].id
            do { try nodes[index].disk.handOver(to: &world, at: index) } catch {
                throw CommandError("the disk of \(id) can't be copied: \(error)")
            }
            let isStarting = nodes[index].disk.isOpening || orders.contains(.node(id, .start))
            if clusterState[id]?.failure != nil, !isStarting { planner.noteFailure(of: id) }
            if entry.kept != nil || clusterState.droppedEvents > 0 { world.servers[index].replica.emitState() }
        }
        resume(&world, with: planner)
        let cluster = SimulatedCluster(world: world, planner: planner, hasStarted: true)
        cluster.carryOut(orders)
        return cluster
    }

    private func addClients(to world: inout World) {
        world.sessionSuffix = sessionSuffix
        for client in clients.values.sorted(by: { $0.name < $1.name }) {
            let index = world.client(named: client.name)
            world.clients[index].client = client
        }
    }

    /// Returns the events of each node's last turn.
    private func addNodes(to world: inout World) throws(CommandError) -> [NodeID: [Event.Kind]] {
        var events: [NodeID: [Event.Kind]] = [:]
        world.servers = []
        for node in nodes {
            guard var replica = node.copy?.replica else { throw PastObstacle.Reason.size.error }
            var actions = Replica.Actions()
            for turn in node.turns { turn.replay(on: &replica, into: &actions) }
            events[replica.id] = actions.events
            replica.replaceRequesters { [id = replica.id] requester, request in
                let client = transit.client(of: request, from: requester, at: id)
                return Requester(client.map { world.client(named: $0) } ?? Requester.outside, peer: requester.peer)
            }
            world.servers.append(SimulatedServer(replica: replica, disk: world.newDisk(of: replica.id)))
        }
        return events
    }

    /// Returns the events of an entry that its reader has received.
    private func events(of entry: JournalEntry, _ lastTurns: [NodeID: [Event.Kind]]) -> [Event.Kind] {
        if let kept = entry.kept { return kept.map { $0.kind } }
        return switch entry.record {
        case .turn(let turn): lastTurns[turn.node] ?? []
        case .client(let turn): turn.events
        case .events(let events, _): events
        case .created, .copy, .clientsBegan, .plan, .gap: []
        }

    }

    private func resume(_ world: inout World, with planner: CommandPlanner) {
        // The real nodes learn of these changes one after the other.
        for index in world.servers.indices {
            if world.servers[index].replica.settings != planner.settings {
                world.step(.settings(planner.settings), on: index)
            }
            world.step(.clock(isFrozen: planner.isFrozen), on: index)
        }
        world.setUntouchedLatency(planner.untouchedLatency)
        world.holdTurns(false)
        world.rescheduleAllWakes()
        if let load = planner.load { world.setLoad(load) }
    }
}
