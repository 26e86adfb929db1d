import ClusterControl
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Script

@testable import RaftReplica
@testable import RaftSimulator

/// A copy of real nodes, with their events up to its beginning and its own after that.
final class WhatIf {
    let cluster: SimulatedCluster
    private(set) var events: [Event] = []
    private(set) var audited: AuditedState = AuditedState()
    private var recent = RecentEvents()

    var state: ClusterState { audited.clusterState }

    init(of past: RollingPast, after real: ArraySlice<Event>, message: UInt64? = nil) throws {
        let state = real.reduce(into: ClusterState()) { $0.apply($1) }
        var point = BranchPoint(after: state.sequence, at: state.now)
        point.message = message
        cluster = try past.branch(at: point, given: state)
        add(real + cluster.takeEvents())
    }

    private init(copying other: WhatIf) {
        cluster = other.cluster.copy()
        events = other.events
        audited = other.audited
        recent = other.recent
    }

    func copy() -> WhatIf { WhatIf(copying: self) }

    private func add(_ new: [Event]) {
        for event in new {
            recent.apply(event, index: events.count, before: state)
            audited.apply(event)
            events.append(event)
        }
    }

    /// Carries out a line, unless the cluster rejects it.
    func attempt(_ line: String) {
        guard case .command(let command)? = try? Statement.Kind(parsing: line, nodes: nil) else { return }
        _ = try? cluster.perform(command, given: state)
        add(cluster.takeEvents())
    }

    /// Returns whether the condition became true in time.
    @discardableResult
    func run(for time: Interval, until isDone: (ClusterState) -> Bool = { _ in false }) -> Bool {
        attempt("thaw")
        let end = cluster.now + time
        while !isDone(state), cluster.now < end {
            cluster.waitForEvents(until: end)
            add(cluster.takeEvents())
        }
        return isDone(state)
    }

    func answer(to line: String) -> ClientResult? {
        attempt(line)
        return run(for: .seconds(6)) { $0.openCalls.isEmpty } ? state.lastReturn?.result : nil
    }

    /// Freezes the clock, and lets the disks and the sockets finish.
    private func comeToRest() {
        attempt("freeze")
        while cluster.step() {}
        add(cluster.takeEvents())
    }

    private func repair() {
        cluster.restore(given: ClusterState())
        add(cluster.takeEvents())
        comeToRest()
        while state.nodes.contains(where: \.isWiped), cluster.canUndo {
            attempt("undo")
            comeToRest()
        }
        cluster.restore(given: ClusterState())
        add(cluster.takeEvents())
        // The last faults must have taken effect before the nodes are revived.
        comeToRest()
        for node in cluster.members { attempt("revive \(node.rawValue)") }
    }

    // MARK: - Checks

    /// The open calls that are never sent again, and whose request or reply is nowhere.
    var callsWithoutRequest: [ClientCall] {
        var world = cluster.world
        return state.openCalls.filter { call in
            let client = world.client(named: call.client)
            let step = world.queue.remove { step in
                switch step {
                case .request(_, _, client), .reply(_, client): true
                default: false
                }
            }
            let isAtNode = world.servers.map(\.replica).contains { replica in
                replica.memory.waiting.all.contains { $0.from.number == client }
            }
            return call.via != nil && step == nil && !isAtNode
        }
    }

    /// Compares the picture of all events with the nodes' memory.
    func falsehoodsAtRest() -> [String] {
        comeToRest()
        let picture = Picture(state, recent, Picture.Context(now: cluster.now))
        return Truth(cluster, events: events).falsehoods(in: picture)
    }

    /// Cuts the power of the nodes whose disks work. Returns those that then start with another term, vote or log.
    func nodesWithOtherDisks() -> [NodeID] {
        comeToRest()
        let paused = state.nodes.filter(\.isPaused).map(\.id)
        func acknowledgedWrites(of node: NodeID) -> String? {
            let replica = cluster.world.servers[cluster.world.index(of: node)].replica
            guard let raft = replica.memory.node?.raft else { return nil }
            // A paused node hasn't learned yet that its new snapshot is on the disk.
            let snapshot = paused.contains(node) ? nil : raft.snapshot?.last
            return "\(raft.currentTerm) \(raft.votedFor as Any) \(snapshot as Any) \(raft.log.base) "
                + "\(raft.log.entries(from: raft.log.firstIndex))"
        }
        return state.nodes.filter { $0.isRunning && $0.disk == .ok }.map(\.id).filter { node in
            let before = acknowledgedWrites(of: node)
            let isSynced = state[node].map { $0.isPaused || $0.durable >= $0.log.last } ?? false
            attempt("power \(node.rawValue)")
            attempt("revive \(node.rawValue)")
            comeToRest()
            return !isSynced || acknowledgedWrites(of: node) != before
        }
    }

    /// Returns the messages that were on their way, and never arrive or get lost. A socket loses messages without an
    /// event if one of its ends restarts. Then later messages overtake them.
    func messagesWithoutEnd() -> [UInt64] {
        let flights = state.inFlight.all.filter { flight in
            let ends = [flight.sent.message.from, flight.sent.message.to]
            let isLost = events.contains { event in
                switch event.kind {
                case .node(let node, _, .started): event.at >= flight.at && ends.contains(node)
                case .delivered(let later): [later.from, later.to] == ends && later.number > flight.sent.number
                default: false
                }
            }
            return !isLost && ends.allSatisfy { state[$0]?.isRunning == true }
        }
        attempt("release")
        run(for: .milliseconds(50))
        return flights.map(\.sent.number).filter { state.inFlight[$0] != nil }
    }

    func convergesOnceHealed() -> Bool {
        repair()
        return run(for: .seconds(30)) { $0.leader != nil && $0.isConverged && $0.openCalls.isEmpty }
    }
}
