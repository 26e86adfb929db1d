import KeyValue
import RaftCore
import RaftEvents

// Requests and their replies.

extension Replica {
    /// Accepts requests, which are handled at the end of the turn. A stopped node returns errors instead.
    mutating func accept(_ requests: [ClientRequest], from requester: Requester, forwardingUntil end: Instant?) {
        guard isRunning else {
            let replies = requests.map { Reply(id: $0.id, result: .error(.down(id))) }
            for reply in replies { turn.replies.append((reply, requester)) }
            return
        }
        // A client that knows other nodes needs no reason from a removed one, and tries the next.
        if let exclusion, exclusion != .removed || end != nil {
            let result = ClientResult.error(.other(exclusion.sentence(of: id)))
            for request in requests {
                turn.replies.append((Reply(id: request.id, result: result, isFinal: end != nil), requester))
            }
            return
        }
        for var request in requests {
            request.id = memory.waiting.add(request.id, from: requester)
            if let end, request.needsLeader {
                memory.perhapsForLeader.append((request, end))
            } else {
                memory.requests.append(request)
            }
        }
    }

    /// Accepts a forwarded request, unless the sender's log has another cluster ID. The sender may still follow this node
    /// from before a salvage, and its client would write to one cluster and read from the other.
    mutating func accept(_ request: ClientRequest, from requester: Requester, of other: ClusterID) {
        guard !isRunning || other.number == clusterID.number || other == ClusterID() else {
            return turn.replies.append((Reply(id: request.id, result: .notLeader(nil)), requester))
        }
        accept([request], from: requester, forwardingUntil: nil)
    }

    /// Forwards the requests that need the leader. If this node is the leader or knows none, it handles them itself. If
    /// the link to the leader is cut or held, the client gets an error.
    mutating func forwardRequests() {
        for (request, end) in memory.perhapsForLeader {
            if let leader = memory.node?.raft.leader, leader != id {
                if canReach(leader) {
                    turn.forwarded.append(
                        ForwardedRequest(request: request, leader: leader, clusterID: clusterID, end: end))
                } else {
                    send(Reply(id: request.id, result: .error(.cutOff(id, from: leader))))
                }
            } else {
                memory.requests.append(request)
            }
        }
        memory.perhapsForLeader = []
    }

    /// Gives the open requests the requesters of another driver.
    package mutating func replaceRequesters(by new: (Requester, RequestID) -> Requester) {
        memory.waiting.replaceRequesters(by: new)
        turn.replies = turn.replies.map { ($0.reply, new($0.to, $0.reply.id)) }
    }

    /// Sends a reply to its requester, unless the request is no longer waiting.
    mutating func send(_ reply: Reply) {
        guard let (requester, id) = memory.waiting.remove(reply.id) else { return }
        // Drop a reply that can't reach the node that forwarded the request.
        if let peer = requester.peer, !canReach(peer) { return }
        var reply = reply
        reply.id = id
        turn.replies.append((reply, requester))
    }
}

extension ClientRequest {
    /// Whether only the leader can handle the request. For reads in other modes, this node asks the leader itself if
    /// necessary.
    fileprivate var needsLeader: Bool {
        switch kind {
        case .write: true
        case .read(let read): read.readMode == .leader
        }
    }
}
