import DequeModule
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica

/// Everything that has left a real node or client, and hasn't arrived. Most messages aren't here: they wait for their
/// latency inside the sender's replica.
struct Transit {
    private typealias Numbered = (message: Message, number: UInt64)

    /// The messages in each socket. Those for a paused node can be many.
    private var messages: [ClusterState.LinkID: Deque<Numbered>] = [:]
    private var notices: [(notice: PeerNotice, from: NodeID, to: NodeID)] = []
    private var requests: [(request: ClientRequest, client: String, to: NodeID)] = []
    /// The requests that wait at a node. A real requester stands for all clients of a thread.
    private var accepted: [RequestID: (client: String, from: Requester, at: NodeID)] = [:]
    private var replies: [(reply: Reply, client: String, from: NodeID)] = []
    private var lastRequest: RequestID = 0

    /// The approximate memory of a copy.
    var bytes: Int { messages.values.reduce(accepted.count) { $0 + $1.count } * MemoryLayout<Numbered>.stride }

    /// Returns the client of a request that waits at a node; `nil` if the request has come over HTTP.
    func client(of request: RequestID, from requester: Requester, at node: NodeID) -> String? {
        accepted[request].flatMap { $0.from == requester && $0.at == node ? $0.client : nil }
    }

    mutating func add(_ output: NodeTurn.Output, of node: NodeID) {
        switch output {
        case .message(let message, let number):
            messages[ClusterState.LinkID(from: node, to: message.to), default: []].append((message, number))
        case .notice(let notice, let peer):
            // A leader repeats its notice, and one for a stopped node never arrives.
            notices.removeAll { $0.from == node && $0.to == peer }
            notices.append((notice, node, peer))
        case .reply(let reply, let requester):
            guard let client = client(of: reply.id, from: requester, at: node) else { return }
            accepted[reply.id] = nil
            replies.append((reply, client, node))
        case .operation(.close): closeSockets(of: node)
        default: break
        }
    }

    mutating func add(_ turn: ClientTurn) {
        if case .reply(let id) = turn.cause { replies.removeAll { $0.reply.id == id } }
        for case .send(let request, let node) in turn.actions {
            requests.append((request, turn.client.name, node))
            lastRequest = max(lastRequest, request.id)
        }
    }

    mutating func receive(_ input: Replica.Input, at node: NodeID) {
        switch input {
        case .message(let message, let number):
            let link = ClusterState.LinkID(from: message.from, to: node)
            guard let index = messages[link]?.firstIndex(where: { $0.number == number }) else { return }
            // A connection keeps the order, so the messages before this one were lost with an earlier connection.
            messages[link]?.removeFirst(index + 1)
        case .notice: if let index = notices.firstIndex(where: { $0.to == node }) { notices.remove(at: index) }
        case .opened: closeSockets(of: node)
        case .requests(let arrived, let requester, forwardingUntil: nil):
            // The clients' thread sends each request by itself.
            guard let index = requests.firstIndex(where: { $0.request.id == arrived.first?.id }) else { return }
            let (request, client, _) = requests.remove(at: index)
            accepted[request.id] = (client, requester, node)
        default: break
        }
    }

    mutating func remove(_ lost: MessageLost) {
        let link = ClusterState.LinkID(from: lost.from, to: lost.to)
        if let index = messages[link]?.lastIndex(where: { $0.number == lost.number }) {
            messages[link]?.remove(at: index)
        }
    }

    mutating func removeCalls() {
        requests = []
        accepted = [:]
        replies = []
    }

    private mutating func closeSockets(of node: NodeID) {
        messages = messages.filter { $0.key.to != node }
        notices.removeAll { $0.to == node }
    }

    /// Puts everything on the simulated network.
    func schedule(in world: inout World) {
        world.nextRequest = lastRequest + 1
        for from in world.nodes {
            for to in world.nodes {
                let socket = messages[ClusterState.LinkID(from: from, to: to)] ?? []
                for (message, number) in socket { world.send(message, number: number) }
            }
        }
        for (notice, from, to) in notices where world.nodes.contains(to) { world.send(notice, from: from, to: to) }
        for (request, name, node) in requests {
            let client = world.client(named: name)
            world.schedule(.request(request, server: world.index(of: node), client: client), after: .zero)
        }
        for (reply, name, node) in replies {
            let client = world.client(named: name)
            world.send(reply, to: Requester(client), from: world.index(of: node))
        }
    }
}
