import KeyValue
import RaftCore
import RaftEvents
import RaftReplica

/// Everything that has left a node or a client during a ``JournalReplay``, and hasn't arrived. Most messages aren't here:
/// they wait for their latency inside the sender's replica.
struct Transit {
    private var messages: [(message: Message, number: UInt64)] = []
    private var notices: [(notice: RemovalNotice, from: NodeID, to: NodeID)] = []
    private var requests: [(request: ClientRequest, client: Int, to: NodeID)] = []
    private var replies: [(reply: Reply, client: Int, from: NodeID)] = []
    private var lastRequest: RequestID = 0

    /// Adds the output of a node's turn.
    mutating func add(_ actions: Replica.Actions, of node: NodeID) {
        if case .close? = actions.diskOperation { closeSockets(of: node) }
        messages += actions.messages
        notices += actions.notices.map { ($0.notice, node, $0.to) }
        for (reply, requester) in actions.replies where requester.number != Requester.outside {
            replies.append((reply, requester.number, node))
        }
    }

    /// Adds the requests of the client with this index.
    mutating func add(_ turn: ClientTurn, of client: Int) {
        if case .reply(let id) = turn.cause { replies.removeAll { $0.reply.id == id } }
        for case .send(let request, let node) in turn.actions {
            requests.append((request, client, node))
            lastRequest = max(lastRequest, request.id)
        }
    }

    /// Notes that an input has arrived. Returns it with the simulator's number for its requester.
    mutating func receive(_ input: Replica.Input, at node: NodeID) -> Replica.Input {
        switch input {
        case .message(let message, let number):
            // A connection keeps the order, so the messages before this one were lost with an earlier connection.
            guard let index = messages.firstIndex(where: { $0.number == number }) else { break }
            let others = messages[...index].filter { $0.message.from != message.from || $0.message.to != node }
            messages.replaceSubrange(...index, with: others)
        case .notice: if let index = notices.firstIndex(where: { $0.to == node }) { notices.remove(at: index) }
        case .opened: closeSockets(of: node)
        case .requests(let arrived, _, let end):
            // A real requester stands for all clients of a thread, which sends each request by itself.
            let index = end == nil ? requests.firstIndex { $0.request.id == arrived.first?.id } : nil
            let client = index.map { requests.remove(at: $0).client } ?? Requester.outside
            return .requests(arrived, from: Requester(client), forwardingUntil: end)
        case .forwarded(let request, let requester, let clusterID):
            return .forwarded(request, from: Requester(Requester.outside, peer: requester.peer), clusterID)
        default: break
        }
        return input
    }

    mutating func removeMessage(_ number: UInt64) { messages.removeAll { $0.number == number } }

    mutating func removeCalls() {
        requests = []
        replies = []
    }

    private mutating func closeSockets(of node: NodeID) {
        messages.removeAll { $0.message.to == node }
        notices.removeAll { $0.to == node }
    }

    /// Puts everything on the simulated network.
    func schedule(in world: inout World) {
        world.nextRequest = lastRequest + 1
        for (message, number) in messages { world.send(message, number: number) }
        for (notice, from, to) in notices { world.send(notice, from: from, to: to) }
        for (request, client, node) in requests {
            world.schedule(.request(request, server: world.index(of: node), client: client), after: .zero)
        }
        for (reply, client, node) in replies { world.send(reply, to: Requester(client), from: world.index(of: node)) }
    }
}
