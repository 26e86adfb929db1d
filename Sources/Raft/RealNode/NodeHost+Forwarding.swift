import ByteCoding
import ClusterTime
import KeyValue
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RaftTransport

// Request forwarding. A client that knows only one node sends everything there, and the node forwards what only the
// leader can do. It uses its own connection to the leader, so that a cut link stops forwarding, too. Requests have
// their own frames, beside Raft's messages, because Raft takes no part in forwarding.

extension NodeHost {
    /// Forwards a client's request to the leader.
    func forward(_ forwarded: Replica.ForwardedRequest) {
        let (id, leader) = (forwarded.request.id, forwarded.leader)
        let bytes = Forwarding(clusterID: forwarded.clusterID, request: forwarded.request.kind).encoded()
        guard let endpoint = resources?.endpoint else { return }
        endpoint.ask(bytes, of: leader, at: clock.now, until: forwarded.end) {
            [weak self, run = replica.runCount] result in
            guard let self, replica.isAlive(in: run) else { return }
            let reply =
                switch result {
                case .success(let bytes): try? Reply(id: id, decoding: bytes)
                case .failure(.broken): nil
                case .failure(.unreachable): Reply(id: id, result: .error(.cutOff(self.id, from: leader)))
                case .failure(.oversized): Reply.oversized(id, "request", bytes.count)
                } as Reply?
            handle(.leaderReply(reply ?? Reply(id: id, result: .unknown)))
        }
    }

    package func endpoint(_ endpoint: Endpoint, asked request: [UInt8], from origin: Endpoint.RequestOrigin) {
        guard resources?.endpoint === endpoint else { return }
        guard let forwarding = try? Forwarding(decoding: request) else {
            return change { [peer = origin.peer] in $0.emit(.hungUp(reason: "\(peer) forwarded an invalid request")) }
        }
        // The connection is the requester, and its number for the request is the request's number.
        let requester = Requester(origin.connection, peer: origin.peer)
        let request = ClientRequest(id: origin.number, kind: forwarding.request)
        accept(.forwarded(request, from: requester, forwarding.clusterID))
    }

    /// Sends a reply to the node that has forwarded the request.
    func answer(_ reply: Reply, to requester: Requester, _ peer: NodeID) {
        let origin = Endpoint.RequestOrigin(peer: peer, connection: requester.number, number: reply.id)
        resources?.endpoint.answer(origin, with: reply.encodedForPeer())
    }
}

extension Reply {
    /// Returns the reply as bytes for another node. A reply that is too large becomes an error.
    func encodedForPeer() -> [UInt8] {
        let bytes = encoded()
        return bytes.count <= Endpoint.payloadMax ? bytes : Reply.oversized(id, "answer", bytes.count).encoded()
    }

    /// The error for a request or a reply that is too large to be forwarded.
    fileprivate static func oversized(_ id: RequestID, _ what: String, _ size: Int) -> Reply {
        let reason =
            "the \(what) is too large to forward (\(size) bytes, limit \(Endpoint.payloadMax)): ask the leader"
        return Reply(id: id, result: .error(.other(reason)), isFinal: true)
    }
}
