import Basics
import HashTreeCollections
import KeyValue
import RaftCore
import RaftEvents

/// Translates each command to orders, the single steps that a cluster carries out (``Order``). It tracks the state that
/// past orders lead to, rejects commands that make no sense in that state, and remembers how to undo faults.
///
/// All clusters whose nodes can be changed use it, so that a script means the same on each of them.
package struct CommandPlanner: Sendable {
    /// The nodes, in ascending order.
    package internal(set) var nodes: [NodeID]
    /// The nodes that the cluster started with.
    private let firstNodes: [NodeID]
    /// The nodes' present settings.
    package private(set) var settings: Settings
    /// The settings after a lesson: by default those that the cluster was started with. A reset doesn't change them.
    package var restoredSettings: Settings
    /// The latency after a lesson. Like ``untouchedLatency``, it is no fault.
    package var restoredLatency: ClosedRange<Interval>
    /// The clock's rate while it isn't frozen.
    package private(set) var speed: Double
    /// The latency of links that no command has changed.
    package let untouchedLatency: ClosedRange<Interval>

    /// The faults that the orders so far lead to, with the state of each link.
    var faults = Faults()
    /// The user's faults that can be undone, the latest last. Each element has everything that one command did.
    package var undoable: [Fault] = []
    /// The part of ``faults`` that isn't the user's.
    package internal(set) var chaosFault: ChaosFault = ChaosFault()
    /// The command that has caused ``chaosFault``.
    var chaosCommand: Command?
    /// Each command works on a copy of the planner, so this is a persistent collection.
    private var lastWrites: TreeDictionary<String, Request> = [:]
    package private(set) var load: Load?

    package var isFrozen: Bool { faults.isFrozen }

    /// Seconds of cluster time per real second; zero while frozen.
    package var rate: Double { isFrozen ? 0 : speed }

    var firstCount: Int { firstNodes.count }

    /// Creates a planner for nodes that have not started yet.
    package init(nodes: [NodeID], settings: Settings, speed: Double, latency: ClosedRange<Interval>) {
        self.nodes = nodes
        firstNodes = nodes
        self.settings = settings
        restoredSettings = settings
        restoredLatency = latency
        self.speed = speed
        untouchedLatency = latency
        faults = Faults(links: allLinks.map(untouchedLink))
    }

    /// Returns the orders that carry out `command`, in order, and the event that reports it.
    ///
    /// - Parameter clusterState: The known state of the cluster: its leader, and the messages in flight.
    /// - Throws: ``CommandError`` if the command can't be carried out. Nothing has changed then.
    package mutating func plan(
        _ command: Command, by owner: Owner = .user, given clusterState: ClusterState
    ) throws(CommandError) -> (orders: [Order], done: CommandDone) {
        let names = Names(clusterState: clusterState, nodes: nodes)
        // Work on a copy, so that a command that fails halfway changes nothing.
        var next = self
        let orders = try owner == .chaos ? next.carryOutForChaos(command, names) : next.carryOutForUser(command, names)
        next.dropRepairedChaos()
        var done = CommandDone(command, takesBack: command == .undo ? nextToUndo : nil)
        done.chaosFault = next.chaosFault
        done.equivalent = try equivalent(of: command, leadingTo: next, names)
        self = next
        return (orders, done)
    }

    /// Returns the orders that start all nodes for the first time.
    package mutating func startAll() -> [Order] { nodes.flatMap { start($0) } }

    /// Marks a node as down, because it failed without being ordered to stop.
    package mutating func noteFailure(of node: NodeID) {
        if !faults[node].isDown { faults.apply(.stop(.kill), to: node) }
        dropRepairedChaos()
    }

    /// Returns an order to a node, and plans with its effect from now on.
    mutating func order(_ intervention: Intervention, to node: NodeID) -> Order {
        faults.apply(intervention, to: node)
        return .node(node, intervention)
    }

    /// Takes over the nodes' present settings, which another process may have changed.
    mutating func adopt(_ changed: SettingsChanged) {
        for command in changed.commands(changing: SettingsChanged(settings)) {
            // These commands change only `settings`, and can't fail.
            _ = try? carryOut(command, Names(clusterState: ClusterState(), nodes: nodes))
        }
    }

    /// All links, one for each direction.
    package var allLinks: [ClusterState.LinkID] {
        nodes.flatMap { from in nodes.filter { $0 != from }.map { ClusterState.LinkID(from: from, to: $0) } }
    }

    /// Returns the present state of a link.
    package func link(_ id: ClusterState.LinkID) -> LinkState { faults[id.from, id.to] }

    /// Adds the links of a new node to ``faults``.
    mutating func layLinks(of node: NodeID) {
        for peer in nodes where peer != node {
            faults[node, peer] = untouchedLink(ClusterState.LinkID(from: node, to: peer))
            faults[peer, node] = untouchedLink(ClusterState.LinkID(from: peer, to: node))
        }
    }

    /// The initial states of all links; empty if links have no latency at first, because events needn't report that.
    package var untouchedLinks: [LinkState] {
        untouchedLatency.upperBound > .zero ? allLinks.map(untouchedLink) : []
    }

    private func untouchedLink(_ id: ClusterState.LinkID) -> LinkState {
        var state = LinkState(from: id.from, to: id.to)
        state.apply(.latency(untouchedLatency))
        return state
    }

    // MARK: - Commands

    mutating func carryOut(_ command: Command, _ names: Names) throws(CommandError) -> [Order] {
        switch command {
        case .client(let client): return try call(client, names)
        case .nodes(.freeTimer, []): return try freeAllTimers()
        case .nodes(let action, let references):
            var orders: [Order] = []
            var done = NodeSet()
            for reference in references {
                let node = try names.node(reference)
                do { orders += try act(action, on: node, names) } catch {
                    throw done.contains(node) ? CommandError("\(node) is named twice: name each node once") : error
                }
                done.insert(node)
            }
            return orders
        case .members(let added, let removed): return try changeMembers(adding: added, removing: removed, names)
        case .transfer(let reference): return try transfer(to: try names.node(reference), names)
        case .compact, .defragment: throw .onlyEtcd
        case .noop(let reference, let count): return try appendNoops(count, at: try names.node(reference), names)
        case .timer(let reference, let delay): return try startTimer(of: try names.node(reference), delay, names)
        case .align(let references): return try align(references, names)
        case .disk(let reference, let condition): return try setDisk(of: try names.node(reference), condition)
        case .links(let change, let links):
            return try changeLinks(links.isEmpty ? allLinks : try names.links(links), change, for: command)
        case .latency(let node, let range): return change(links(of: try names.node(node)), .latency(range))
        case .loss(let node, let share): return change(links(of: try names.node(node)), .loss(share))
        case .partition(let groups): return try partition(groups, names)
        case .isolate(let reference): return try isolate(try names.node(reference))
        case .messages(let action, let reference): return try handleMessages(action, reference, names)
        case .rule(let rule, let isOn):
            guard settings.rules[rule] != isOn else {
                throw CommandError("rule \(rule.name) is already \(OnOff.text(of: isOn))")
            }
            settings.rules[rule] = isOn
            return [.settings(settings)]
        case .option(let change):
            change.apply(to: &settings)
            return [.settings(settings)]
        case .freeze: return try setFrozen(true)
        case .thaw: return try setFrozen(false)
        case .speed(let rate): return try setSpeed(rate)
        case .step(let count): return try step(count)
        case .load(let load): return try setLoad(load)
        case .undo: return try takeBack(names)
        case .reset: return reset()
        case .chaos: throw CommandError("chaos works only at the prompt of raft-tui, and in scripts")
        }
    }

    private mutating func reset() -> [Order] {
        var fresh = CommandPlanner(nodes: firstNodes, settings: settings, speed: speed, latency: untouchedLatency)
        fresh.restoredSettings = restoredSettings
        fresh.restoredLatency = restoredLatency
        fresh.faults.isFrozen = isFrozen
        self = fresh
        for node in nodes { faults.apply(.start, to: node) }
        return [.restart]
    }

    private mutating func setFrozen(_ freezes: Bool) throws(CommandError) -> [Order] {
        guard freezes != isFrozen else {
            throw isFrozen ? .alreadyFrozen : CommandError("the clock is already running")
        }
        faults.isFrozen = freezes
        return [.clock(rate: rate)]
    }

    private mutating func setSpeed(_ rate: Double) throws(CommandError) -> [Order] {
        guard Command.speeds.contains(rate) else { throw CommandError("a speed is between 1/1000 and 4") }
        speed = rate
        return isFrozen ? [] : [.clock(rate: speed)]
    }

    private func step(_ count: Int) throws(CommandError) -> [Order] {
        guard isFrozen else { throw CommandError("step needs a frozen clock", remedy: .freeze) }
        guard Command.steps.contains(count) else {
            throw CommandError("step takes \(Command.steps.lowerBound) to \(Command.steps.upperBound) steps")
        }
        return [.step(count)]
    }

    private mutating func setLoad(_ load: Load?) throws(CommandError) -> [Order] {
        if let load {
            guard Load.rates.contains(load.rate) else {
                throw CommandError("a load has a rate from \(Load.rates.lowerBound)/s to \(Load.rates.upperBound)/s")
            }
            guard Load.clientCounts.contains(load.clients) else {
                throw CommandError(
                    "a load has \(Load.clientCounts.lowerBound) to \(Load.clientCounts.upperBound) clients")
            }
        } else if self.load == nil {
            throw CommandError("there is no load")
        }
        self.load = load
        return [.load(load)]
    }

    private mutating func call(_ command: ClientCommand, _ names: Names) throws(CommandError) -> [Order] {
        if Owner(ofClient: command.client) == .traffic {
            throw CommandError("\(command.client) belongs to the load: choose another client name")
        }
        var via: NodeID?
        if let reference = command.via { via = try names.node(reference) }
        if command.isRetry, lastWrites[command.client] != command.request {
            guard lastWrites[command.client] != nil else {
                throw CommandError("can't retry: \(command.client) has sent no write in this run")
            }
            throw CommandError("can't retry: \(command.client)'s last write was a different one")
        }
        if command.request.readMode == .lease, !settings.options.lease {
            throw CommandError("lease reads are off", remedy: .option(.lease(true)))
        }
        if case .write(let operation) = command.request, operation.bytes > Operation.bytesMax {
            throw CommandError(
                "the write is too large: \(operation.bytes) bytes, limit \(Operation.bytesMax >> 20) MiB")
        }
        if !command.request.isRead { lastWrites[command.client] = command.request }
        return [.call(command, via: via)]
    }
}

/// Resolves the references in commands, such as `leader`, to nodes and links.
struct Names {
    let clusterState: ClusterState
    let nodes: [NodeID]

    func node(_ reference: NodeReference) throws(CommandError) -> NodeID {
        switch reference {
        case .leader:
            guard let leader = clusterState.leader?.id else {
                let isUnknown = clusterState.nodes.contains { $0.isUnseen }
                throw isUnknown ? CommandError("the leader is unknown: name a node by its number") : .noLeader
            }
            return leader
        case .node(let node):
            guard nodes.contains(node) else {
                let hasGaps = nodes.contains { Int($0.rawValue) > nodes.count }
                let all = hasGaps ? "\(NodeSet(nodes))" : nodes.count.of("node", "nodes")
                throw CommandError("\(node) doesn't exist: the cluster has \(all)")
            }
            return node
        }
    }

    func nodes(_ references: [NodeReference]) throws(CommandError) -> [NodeID] {
        try references.map { (reference) throws(CommandError) in try node(reference) }
    }

    /// Returns the directed links that `reference` means.
    func links(_ reference: LinkReference) throws(CommandError) -> [ClusterState.LinkID] {
        let from = try node(reference.from)
        let to = try node(reference.to)
        guard from != to else { throw CommandError("\(reference) would link \(from) to itself") }
        let there = ClusterState.LinkID(from: from, to: to)
        return reference.isBothWays ? [there, ClusterState.LinkID(from: to, to: from)] : [there]
    }

    /// Returns the directed links that any of `references` means, each once.
    func links(_ references: [LinkReference]) throws(CommandError) -> [ClusterState.LinkID] {
        var all: [ClusterState.LinkID] = []
        for reference in references {
            for link in try links(reference) where !all.contains(link) { all.append(link) }
        }
        return all
    }
}
