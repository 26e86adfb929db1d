import KeyValue
import RaftCore
import RaftEvents
import RaftReplica

/// A simulated client. It either sends random requests with pauses in between, or only the requests that commands ask
/// for.
struct SimulatedClient: Sendable {
    var client: Client
    /// Whether it sends random requests.
    let isAutomatic: Bool
    /// Whether the client has an open call. Always true if it only sends the requests of commands.
    var isBusy: Bool
    /// The last known value of each key, as the expected value for `compareAndSet`.
    var seen: [Bytes: Bytes] = [:]
    /// The key of the open call and the value that it writes, to update ``seen`` with the result.
    var asked: (key: Bytes, value: Bytes?)?
    /// The requests to send before any random ones.
    var plan: [Request] = []
    /// The present write with an idempotency key. It may be repeated.
    var named: NamedWrite?
    var wake: Instant?
    /// The only node that the client knows; `nil` if it knows all.
    var server: NodeID?

    init(name: String, sessionSuffix: String = "", isAutomatic: Bool, callTimeout: Interval = Client.callTimeout) {
        client = Client(name: name, session: name + sessionSuffix, callTimeout: callTimeout)
        self.isAutomatic = isAutomatic
        isBusy = !isAutomatic
    }

    /// A write that is applied once even if it is sent repeatedly, like an HTTP request with an `Idempotency-Key`.
    struct NamedWrite: Sendable {
        let request: Request
        let session: String
        /// The client for all other calls, which is replaced during this write.
        let ordinary: Client
    }
}

extension Requester {
    /// The number of a requester that only the real cluster had, such as an HTTP server.
    static let outside: Int = -1
}

extension World {
    /// Wakes a client. It retries its request, gives up, or starts its next call.
    mutating func wakeClient(_ index: Int) {
        if clients[index].isBusy {
            guard let wake = clients[index].wake, wake <= now else { return }
            clients[index].wake = nil
            if let deadline = clients[index].client.deadline, deadline <= now {
                let actions = clients[index].client.wake(
                    at: now, nodes: nodes(of: index), nextID: drawRequest(&nextRequest))
                act(actions, for: index)
            }
            scheduleWake(ofClient: index)
        } else if !clients[index].plan.isEmpty {
            call(clients[index].plan.removeFirst(), by: index)
        } else if let named = clients[index].named, !areFaultsOver {
            send(named, by: index, isRepeated: true)
        } else if !areFaultsOver {
            let request = drawRequest(for: index)
            guard !request.isRead, profile.namedWrites > 0, clientRandom.chance(profile.namedWrites) else {
                call(request, by: index)
                return
            }
            let ordinary = clients[index].client
            let session = "\(ordinary.name)~once-\(nextCall)"
            send(.init(request: request, session: session, ordinary: ordinary), by: index, isRepeated: false)
        } else {
            // If this stayed set, no wake-up would be scheduled for the next call.
            clients[index].wake = nil
        }
    }

    /// Sends a named write through a new client without earlier state, as a node's HTTP server does.
    private mutating func send(_ write: SimulatedClient.NamedWrite, by index: Int, isRepeated: Bool) {
        clients[index].named = write
        clients[index].client = Client(name: write.ordinary.name, session: write.session, isForOneWrite: true)
        call(write.request, by: index, via: leader.map { servers[$0].id }, isRetry: isRepeated)
    }

    /// Decides whether the named write is sent again after its response.
    private mutating func finishNamedWrite(of index: Int) {
        guard let named = clients[index].named else { return }
        clients[index].client = named.ordinary
        if !clientRandom.chance(0.6) { clients[index].named = nil }
    }

    /// Starts a call and returns its number.
    @discardableResult
    mutating func call(
        _ request: Request, by index: Int, via: NodeID? = nil, isRetry: Bool = false, isPatient: Bool = false,
        timeout: Interval? = nil
    ) -> UInt64 {
        let call = ClientCall(
            client: clients[index].client.name, call: nextCall, request: request, via: via, isRetry: isRetry)
        nextCall += 1
        clients[index].isBusy = true
        emit(.called(call))
        var begun = call
        (begun.isPatient, begun.timeout) = (isPatient, timeout)
        // The new client doesn't know that the write was sent before.
        if clients[index].named != nil { begun.isRetry = false }
        let actions = clients[index].client.begin(
            begun, at: now, nodes: nodes(of: index), nextID: drawRequest(&nextRequest))
        act(actions, for: index)
        scheduleWake(ofClient: index)
        return call.call
    }

    private func nodes(of client: Int) -> [NodeID] { clients[client].server.map { [$0] } ?? nodes }

    var nodes: [NodeID] { servers.indices.map { NodeID($0 + 1) } }

    private func drawRequest(_ next: inout RequestID) -> () -> RequestID {
        // Reserve a block of numbers, so that the closure needs no access to the world. A client starts only few
        // requests at a time.
        let first = next
        next += 64
        var count: RequestID = 0
        return {
            count += 1
            return first + count - 1
        }
    }

    private mutating func act(_ actions: [Client.Action], for index: Int) {
        for action in actions {
            switch action {
            case .send(let request, let node):
                if !clients[index].isAutomatic, let attempt = clients[index].client.attempt(of: request.id) {
                    emit(.attempted(attempt))
                }
                guard areFaultsOver || !random.chance(profile.loss) else { continue }
                schedule(
                    .request(request, server: Int(node.rawValue) - 1, client: index),
                    after: random.interval(in: profile.latency))
            case .finish(let answer): finish(answer, of: index)
            }
        }
    }

    private mutating func finish(_ answer: ClientReturn, of index: Int) {
        emit(.returned(answer))
        finishLoad(of: clients[index].client.name)
        guard clients[index].isAutomatic else { return }
        clients[index].isBusy = false
        finishNamedWrite(of: index)
        if let asked = clients[index].asked {
            switch answer.result {
            case .value(let value), .mismatch(let value?): clients[index].seen[asked.key] = value
            case .ok: clients[index].seen[asked.key] = asked.value
            case .keys, .notFound, .mismatch(nil), .notLeader, .unknown, .error, .refused: break
            }
        }
        clients[index].asked = nil
        schedule(.client(index), after: random.interval(in: profile.thought))
    }

    mutating func scheduleWake(ofClient index: Int) {
        guard let deadline = clients[index].client.deadline else { return }
        if let wake = clients[index].wake, wake <= deadline { return }
        clients[index].wake = deadline
        schedule(.client(index), at: max(now, deadline))
    }

    /// Receives a client's request at a node.
    mutating func receive(_ request: ClientRequest, at server: Int, from client: Int) {
        let end = clients[client].server.map { _ in now + callTimeout }
        servers[server].requests.append((request, Requester(client), end))
        if servers[server].requests.count == 1 { schedule(.requests(server: server), after: profile.gathering) }
    }

    /// Passes the gathered requests to a node.
    mutating func handleRequests(_ server: Int) {
        for (request, client, end) in servers[server].requests {
            step(.requests([request], from: client, forwardingUntil: end), on: server)
        }
        servers[server].requests = []
        endTurn(of: server)
    }

    /// Forwards a request to the leader, unless the network loses it.
    mutating func send(_ forwarded: Replica.ForwardedRequest, from server: Int) {
        let (request, run) = (forwarded.request, servers[server].replica.runCount)
        schedule(.leaderReply(Reply(id: request.id, result: .unknown), server: server, run: run), at: forwarded.end)
        guard let time = timeOfTravel(from: servers[server].id, to: forwarded.leader) else { return }
        let requester = Requester(Int(run) << 8 | server, peer: servers[server].id)
        schedule(
            .forwarded(request, server: index(of: forwarded.leader), from: requester, forwarded.clusterID), after: time)
    }

    /// Sends a reply, unless the network loses it.
    mutating func send(_ reply: Reply, to requester: Requester, from server: Int) {
        guard requester.number != Requester.outside else { return }
        let reply = reply.complete
        guard let peer = requester.peer else {
            guard areFaultsOver || !random.chance(profile.loss) else { return }
            return schedule(.reply(reply, client: requester.number), after: random.interval(in: profile.latency))
        }
        guard let time = timeOfTravel(from: servers[server].id, to: peer) else { return }
        schedule(
            .leaderReply(reply, server: requester.number & 0xff, run: UInt64(requester.number >> 8)), after: time)
    }

    /// Returns how long a message takes between two nodes, or `nil` if it is lost.
    private mutating func timeOfTravel(from: NodeID, to: NodeID) -> Interval? {
        if cuts[ClusterState.LinkID(from: from, to: to)] || !areFaultsOver && random.chance(profile.loss) { return nil }
        return random.interval(in: profile.latency)
    }

    /// Receives a reply at its client.
    mutating func receive(_ reply: Reply, at index: Int) {
        let actions = clients[index].client.take(
            reply, at: now, nodes: nodes(of: index), nextID: drawRequest(&nextRequest))
        act(actions, for: index)
        scheduleWake(ofClient: index)
    }

    private mutating func drawRequest(for index: Int) -> Request {
        let key = Bytes("k\(random.below(UInt64(profile.keys)))".utf8)
        let counter = Bytes("n".utf8)
        var value = Bytes("v\(nextCall)".utf8)
        if profile.longValues > 0, clientRandom.chance(profile.longValues) {
            value += Bytes(repeating: 0x2e, count: 1_100)
        }
        switch random.below(10) {
        case 0...3:
            clients[index].asked = (key, nil)
            return .get(key: key, drawReadMode())
        case 4, 5:
            clients[index].asked = (key, value)
            let isConditional = profile.writesIfAbsent > 0 && clientRandom.chance(profile.writesIfAbsent)
            return .write(isConditional ? .setIfAbsent(key: key, value: value) : .set(key: key, value: value))
        case 6: return .write(.increment(key: counter, by: 1))
        case 7: return .get(key: counter, drawReadMode())
        case 8:
            let old = clients[index].seen[key] ?? Bytes("?".utf8)
            clients[index].asked = (key, value)
            return .write(.compareAndSet(key: key, old: old, new: value))
        default: return .write(.delete(key: key))
        }
    }

    private mutating func drawReadMode() -> ReadMode {
        profile.leaseReads > 0 && clientRandom.chance(profile.leaseReads) ? .lease : .readindex
    }
}
