import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica

/// The state of a real cluster after some entries of its journal: nodes, disks, clients, and all that is unfinished.
///
/// It follows the cluster all the time, so it must be cheap. That is why it runs no Raft. It knows a node as the last
/// copy of its replica and the turns since then, and repeats these only for a branch.
///
/// Each node records such a copy once in each chapter. A branch turns the disks' contents into simulated files, and
/// schedules the unfinished work, such as messages in transit.
struct RecordedState {
    typealias Plan = (planner: CommandPlanner, orders: [Order])

    /// A replica on the heap, because it is large.
    final class Copy {
        let replica: Replica

        init(_ replica: Replica) { self.replica = replica }
    }

    struct Node {
        /// `nil` from the moment at which the cluster has too much data until the next copy.
        var copy: Copy?
        var turns: [NodeTurn] = []
        var disk = RecordedDisk()
    }

    let seed: UInt64
    private(set) var nodes: [Node] = []
    /// The number of nodes at the start.
    private(set) var firstCount = 1
    private(set) var now = Instant.zero
    private(set) var planner: CommandPlanner?
    /// The orders that haven't reached their node, their client or the clock.
    private(set) var orders: [Order] = []
    private(set) var transit = Transit()
    private(set) var clients: [String: Client] = [:]
    private(set) var sessionSuffix = ""
    private var httpCalls: Set<UInt64> = []
    /// The data on all disks.
    private var size = DataSize()

    init(seed: UInt64) { self.seed = seed }

    var isTooLarge: Bool { size.bytes > PastLimit.dataBytes }

    /// The approximate memory that a checkpoint adds, with the copies of the replicas.
    var bytesOfCopy: Int {
        size.bytesOfCopy + transit.bytes + nodes.count * MemoryLayout<Replica>.stride
            + clients.capacity * MemoryLayout<Client>.stride
    }

    var obstacle: PastObstacle.Reason? {
        for index in nodes.indices {
            if !nodes[index].disk.isKnown { return .starting }
            if nodes[index].copy == nil { return .size }
        }
        if orders.contains(.restart) { return .starting }
        return httpCalls.isEmpty ? nil : .httpCall
    }

    /// - Parameter plan: The contents of an entry `plan`.
    mutating func apply(_ entry: JournalEntry, plan: Plan?) {
        switch entry.record {
        case .created(let replica):
            nodes.append(Node())
            adopt(replica)
        case .copy(let replica): adopt(replica)
        case .turn(let turn): apply(turn)
        case .clientsBegan(let suffix):
            clients = [:]
            sessionSuffix = suffix
            transit.removeCalls()
        case .client(let turn): apply(turn)
        case .plan:
            planner = plan?.planner
            // The user's command takes the place of the remaining steps.
            orders += plan?.orders.filter { if case .step = $0 { false } else { true } } ?? []
        case .events(let events, let time):
            now = max(now, time)
            for event in events { note(event) }
        case .gap: break
        }
    }

    private mutating func removeOrder(where isDone: (Order) -> Bool) {
        if let index = orders.firstIndex(where: isDone) { orders.remove(at: index) }
    }

    /// Notes an event that no replica has emitted.
    private mutating func note(_ event: Event.Kind) {
        switch event {
        case .began(let began):
            orders = []
            httpCalls = []
            firstCount = began.nodes
            nodes.removeLast(max(0, nodes.count - firstCount))
            for index in nodes.indices { nodes[index].disk = RecordedDisk(isKnown: false) }
            measure()
        case .clock: removeOrder { if case .clock = $0 { true } else { false } }
        case .settings: removeOrder { if case .settings = $0 { true } else { false } }
        case .load: removeOrder { if case .load = $0 { true } else { false } }
        case .link(let link): removeOrder { $0 == .create(max(link.from, link.to)) }
        case .lost(let lost): transit.remove(lost)
        case .called(let call): httpCalls.insert(call.call)
        case .returned(let answer): httpCalls.remove(answer.call)
        default: break
        }
    }

    // MARK: - Nodes and clients

    /// Returns `nil` for a node that a reset has removed. It may still have been woken.
    private func index(of node: NodeID) -> Int? { Int(node.rawValue) <= nodes.count ? Int(node.rawValue) - 1 : nil }

    private mutating func adopt(_ replica: Replica) {
        guard let index = index(of: replica.id), !isTooLarge else { return }
        nodes[index].copy = Copy(replica)
        nodes[index].turns = []
    }

    private mutating func apply(_ turn: NodeTurn) {
        guard let index = index(of: turn.node) else { return }
        now = max(now, turn.end)
        if nodes[index].copy != nil { nodes[index].turns.append(turn) }
        for case .step(let input, _) in turn.changes {
            if case .intervention(let intervention) = input { removeOrder { $0 == .node(turn.node, intervention) } }
            transit.receive(input, at: turn.node)
            nodes[index].disk.note(input)
        }
        for output in turn.outputs {
            transit.add(output, of: turn.node)
            nodes[index].disk.note(output)
        }
        measure()
    }

    private mutating func measure() {
        size = nodes.indices.reduce(DataSize()) { $0 + nodes[$1].disk.size }
        guard isTooLarge else { return }
        for index in nodes.indices where nodes[index].copy != nil {
            nodes[index].copy = nil
            nodes[index].turns = []
        }
    }

    private mutating func apply(_ turn: ClientTurn) {
        clients[turn.client.name] = turn.client
        now = max(now, turn.at)
        transit.add(turn)
        if case .call = turn.cause, Owner(ofClient: turn.client.name) == .user {
            removeOrder { if case .call = $0 { true } else { false } }
        }
    }
}
