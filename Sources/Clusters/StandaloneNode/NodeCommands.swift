import Basics
import ClusterControl
import ClusterTime
import KeyValue
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RealNode
import Synchronization

/// Carries out commands on a standalone node: those for the node itself, for its ends of the links to its peers, and
/// for the leader if this node leads.
final class NodeCommands: Sendable {
    private let id: NodeID
    private let others: [NodeID]
    private let host: HostReference
    /// Whether safety rules can be switched off.
    private let isBreakable: Bool
    /// The state that all commands so far lead to. HTTP requests may change it from any thread.
    private let planner: Mutex<CommandPlanner>

    private static let unsupported = "a node process doesn't support this command"

    init(id: NodeID, others: [NodeID], settings: Settings, isBreakable: Bool, host: HostReference) {
        self.id = id
        self.isBreakable = isBreakable
        self.others = others
        self.host = host
        var planner = CommandPlanner(
            nodes: ([id] + others).sorted(), settings: settings, speed: 1, latency: .zero ... .zero)
        _ = planner.startAll()
        self.planner = Mutex(planner)
    }

    /// Begins the part of `command` that concerns this node. Returns the effect that completes it.
    ///
    /// - Throws: ``CommandError`` if no part of `command` concerns this node, or the node can't carry it out.
    func begin(_ command: Command) async throws(CommandError) -> OrderEffect {
        switch command {
        case .rule(let rule, isOn: false) where !isBreakable:
            throw CommandError("\(id) can't switch off \(rule.name): restart it with --breakable")
        case .nodes(.salvage, _):
            throw CommandError("salvage doesn't work over HTTP: stop the process, and run raft-tui salvage")
        case .noop: throw CommandError(NodeCommands.unsupported)
        case .transfer(.node(let target)): return try await transfer(to: target)
        case .members(let added, let removed):
            let removed = NodeSet(removed.compactMap { if case .node(let node) = $0 { node } else { nil } })
            return try await changeMembers(adding: NodeSet(added), removing: removed)
        // The planner must not take the other nodes for changed: each of them needs the command itself.
        case .nodes(let action, let nodes) where nodes.count > 1 && nodes.contains(.node(id)):
            return try await begin(.nodes(action, [.node(id)]))
        default:
            let orders = try orders(for: command)
            // The node must have the orders before the answer. Its loop reads sockets first, so a later message could
            // overtake them.
            return try await ask { host in
                let effect = OrderEffect(of: orders, on: host)
                for order in orders { NodeCommands.carryOut(order, on: host) }
                return effect
            }
        }
    }

    private func transfer(to target: NodeID) async throws(CommandError) -> OrderEffect {
        try await lead { host in
            host.handle(.intervention(.transfer(to: target)))
            guard target != host.id, case .leader(let leadership)? = host.replica.memory.node?.raft.role else {
                return .leader(target)
            }
            guard let chosen = leadership.transfer?.target else {
                throw CommandError("\(target) can't lead: choose a member that has a vote")
            }
            guard chosen == target else {
                throw CommandError("\(host.id) is transferring its leadership to \(chosen): retry later")
            }
            return .leader(target)
        }
    }

    private func changeMembers(adding added: NodeSet, removing removed: NodeSet) async throws(CommandError)
        -> OrderEffect
    {
        if let stranger = added.first(where: { $0 != id && !others.contains($0) }) {
            throw CommandError("\(id) has no address for \(stranger): start all nodes with \(stranger) in --peers")
        }
        if !removed.isEmpty { try await probeVoters(adding: added, removing: removed) }
        return try await lead { host in
            let reason = host.replica.memory.node?.raft.rejectionOfChange(adding: added, removing: removed)
            if reason == nil, let refusal = host.refusalOfChange(adding: added, removing: removed) {
                throw CommandError(refusal)
            }
            let note = host.replica.memory.node?.raft.configuration.cancellation(byRemoving: removed)
            host.handle(.intervention(.changeMembers(adding: added, removing: removed)))
            if let reason { throw CommandError("\(host.id) rejects the membership change: \(reason.sentence)") }
            return .commit(host.replica.memory.node?.raft.log.last ?? .zero, note: note)
        }
    }

    /// Waits until enough of the remaining voters have stored a new entry. It gives up before `watch` does, after 1.5 s.
    private func probeVoters(adding added: NodeSet, removing removed: NodeSet) async throws(CommandError) {
        try await lead { host in
            guard host.replica.memory.node?.raft.rejectionOfChange(adding: added, removing: removed) == nil else {
                return
            }
            host.change { [now = host.clock.now] in $0.probeVoters(at: now) }
            host.endTurn()
        }
        let end = ContinuousClock.now + .milliseconds(1_500)
        while .now < end, !Task.isCancelled,
            (try? await host.submit { $0.refusalOfChange(adding: added, removing: removed) }.get()) != nil
        {
            try? await Task.sleep(for: .milliseconds(5))
        }
    }

    /// Returns the orders for `command`, of which ``carryOut(_:on:)`` takes those for this node. The planner's state
    /// changes only if the node can carry them out.
    private func orders(for command: Command) throws(CommandError) -> [Order] {
        try planner.withLock { planner throws(CommandError) in
            var next = planner
            var orders = try next.plan(command, given: ClusterState()).orders
            // The planner also remembers the far ends of links, which are not this node's to repair.
            while command == .undo, !orders.contains(where: isOwn) {
                orders = try next.plan(command, given: ClusterState()).orders
            }
            try check(orders)
            planner = next
            return orders
        }
    }

    private func isOwn(_ order: Order) -> Bool { if case .node(id, _) = order { true } else { false } }

    private func check(_ orders: [Order]) throws(CommandError) {
        var strangers: [NodeID] = []
        for order in orders {
            switch order {
            case .settings: break
            case .node(_, .changeMembers), .node(_, .transfer), .node(_, .setTimer), .node(_, .startTimer),
                .node(_, .messages), .node(_, .appendNoops), .create,
                .clock, .step, .load, .call, .restart:
                throw CommandError(NodeCommands.unsupported)
            case .node(let node, _): if node != id { strangers.append(node) }
            }
        }
        if let stranger = strangers.first, strangers.count == orders.count {
            throw CommandError("this is \(id): send the command to \(stranger)")
        }
    }

    /// Like ``ask(_:)``, but fails unless this node is the leader, and can act.
    private func lead<Value: Sendable>(
        _ body: @escaping @Sendable (NodeHost) throws -> Value
    ) async throws(CommandError) -> Value {
        try await ask { [id] host in
            guard let raft = host.replica.memory.node?.raft else {
                throw CommandError("\(ClientResult.Failure.down(id))")
            }
            guard raft.role.name == .leader else {
                throw CommandError(
                    "\(id) is not the leader: \(raft.leader.map { "ask \($0)" } ?? "retry when there is one")")
            }
            guard !host.replica.memory.isPaused else { throw CommandError("\(id) is paused: resume it first") }
            return try body(host)
        }
    }

    /// Runs `body` on the node's event loop.
    private func ask<Value: Sendable>(
        _ body: @escaping @Sendable (NodeHost) throws -> Value
    ) async throws(CommandError) -> Value {
        do {
            return try await host.submit { host in Result { try body(host) } }.get().get()
        } catch {
            throw error as? CommandError ?? CommandError("\(id) can't carry out the command: \(error)")
        }
    }

    private static func carryOut(_ order: Order, on host: NodeHost) {
        switch order {
        case .node(host.id, let intervention): host.handle(.intervention(intervention))
        case .settings(let settings):
            host.step(.settings(settings))
            host.change { $0.emitSettings() }
            host.endTurn()
        // The orders for other nodes: each node process must get the command itself.
        default: break
        }
    }
}

extension Configuration {
    /// Returns a sentence that names the removals that are cancelled by removing these nodes; `nil` if there are none.
    fileprivate func cancellation(byRemoving removed: NodeSet) -> String? {
        let kept = votersKept(byRemoving: removed)
        guard !kept.isEmpty else { return nil }
        let outcome = kept.count.word("stays a voter", "stay voters")
        return "removing \(removed.intersection(learners)) cancels the removal of \(kept), which \(outcome)"
    }
}
