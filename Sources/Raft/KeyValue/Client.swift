import RaftCore

/// One client of the cluster as a value. It looks for the leader, and resends a request until a node answers or the
/// call times out. A write keeps its sequence number when it is resent, so that it is applied only once (paper §8).
///
/// A client may have several open calls, which are independent. Its host carries out each ``Action``, passes in the
/// replies, and calls ``wake(at:nodes:nextID:)`` when ``deadline`` is reached.
package struct Client: Sendable {
    package let name: String
    /// The node to ask next: the last known leader, or the next node in rotation.
    private var preferred: NodeID?
    private var calls: [Call] = []
    private let firstSession: String
    private var session: String
    private var sessionsUsed = 1
    private var nextSequence: UInt64 = 1
    /// Whether a write of this session was answered, so the cluster knows the session.
    private var isSessionKnown = false
    private var lastWrite: (sequence: UInt64, session: String)?

    private let callTimeout: Interval
    private let saysWhenUndone: Bool
    private let isForOneWrite: Bool

    /// The default timeout of a call.
    package static let callTimeout = Interval.seconds(5)
    /// How long the client waits for a node's reply before it asks another node.
    private static let attemptTimeout = Interval.milliseconds(500)
    /// The delay before a retry if the last reply named no other node as the leader.
    private static let pause = Interval.milliseconds(20)

    /// Work for the host.
    package enum Action: Hashable, Sendable {
        /// Send this request to a node. The reply carries the same identifier.
        case send(ClientRequest, to: NodeID)
        /// The call has ended.
        case finish(ClientReturn)
    }

    private struct Call {
        var call: ClientCall
        /// The command's sequence number in its session; `nil` for a read.
        var sequence: UInt64?
        var session: String
        var expires: Instant
        /// The request that waits for a reply; `nil` during a pause.
        var request: RequestID?
        /// The call's earlier requests, to which no reply came in time. A late answer to one of them also ends the
        /// call: it is for the same write under the same number, or for a read that began after the call.
        var earlier: [RequestID] = []
        /// For a patient write, the nodes that haven't replied to one of these requests yet.
        var holders: [NodeID: RequestID] = [:]
        var target: NodeID?
        /// The last redirect: the node that has refused, and the leader that it has named.
        var redirect: (from: NodeID?, to: NodeID)?
        /// The last node that was asked in rotation, not because of a redirect. The rotation must go on even if two
        /// nodes redirect to each other, or to one that is long gone.
        var turn: NodeID?
        /// When to send the next request, if there is no answer until then.
        var next: Instant
        var attempts = 0
        /// The last reply's error; `nil` if the last reply was no error.
        var error: ClientResult?
        /// Whether a node has replied that the write's outcome is unknown.
        var mayBeDone = false

        /// Whether a node may have appended the write: its outcome is unknown, or a node didn't reply in time.
        var mayHaveBeenTaken: Bool { mayBeDone || !earlier.isEmpty }
    }

    /// Creates a client without calls.
    ///
    /// - Parameter session: The session under which the cluster knows the client's writes. It must be unique for the
    ///   whole life of the cluster, because the cluster takes writes with the same session and number for duplicates.
    /// - Parameter saysWhenUndone: Whether a call that times out ends with an error if it certainly had no effect. If
    ///   false, its result is unknown even then.
    /// - Parameter isForOneWrite: Whether the session is for a single write, which any client may send again. The
    ///   cluster rejects other writes in this session.
    package init(
        name: String, session: String, callTimeout: Interval = Client.callTimeout, saysWhenUndone: Bool = false,
        isForOneWrite: Bool = false
    ) {
        self.name = name
        self.callTimeout = callTimeout
        self.saysWhenUndone = saysWhenUndone
        self.isForOneWrite = isForOneWrite
        self.session = session
        firstSession = session
    }

    /// When to call ``wake(at:nodes:nextID:)``; `nil` while no call is open.
    package var deadline: Instant? { calls.lazy.map { min($0.next, $0.expires) }.min() }

    package var openCalls: Int { calls.count }

    /// Starts a call.
    ///
    /// - Parameter nodes: The cluster's nodes, in ascending order.
    /// - Parameter nextID: Returns the identifier of the next request.
    package mutating func begin(
        _ call: ClientCall, at now: Instant, nodes: [NodeID], nextID: () -> RequestID
    ) -> [Action] {
        var open = Call(call: call, session: session, expires: now + (call.timeout ?? callTimeout), next: now)
        if case .write(let operation) = call.request {
            if isForOneWrite {
                // The number is a hash of the write. So a repetition has the same number at every node, and a different
                // write under the same idempotency key has another.
                open.sequence = operation.fingerprint
            } else if call.isRetry, let lastWrite {
                (open.sequence, open.session) = (lastWrite.sequence, lastWrite.session)
            } else {
                open.sequence = nextSequence
                lastWrite = (nextSequence, session)
                nextSequence += 1
            }
        }
        let actions = ask(&open, at: now, nodes: nodes, id: nextID())
        open.turn = open.target
        calls.append(open)
        return actions
    }

    /// Handles a reply from a node, or from the host if the node can't be reached.
    package mutating func take(_ reply: Reply, at now: Instant, nodes: [NodeID], nextID: () -> RequestID) -> [Action] {
        guard let index = calls.firstIndex(where: { $0.request == reply.id }) else { return takeLate(reply) }
        var open = calls[index]
        open.request = nil
        if reply.result == .unknown { open.mayBeDone = true }
        open.error = if case .error = reply.result { reply.result } else { nil }
        if reply.isSessionGone {
            calls[index] = open
            return renewSession(for: index, at: now) + wake(at: now, nodes: nodes, nextID: nextID)
        }
        if ends(reply, open) { return [finish(index, with: result(of: reply, open), from: open.target)] }
        let leader: NodeID? = if case .notLeader(let node) = reply.result { node } else { nil }
        if let leader, leader != open.target, nodes.contains(leader) {
            // The node knows the leader: ask the leader at once. Before every fourth retry, pause, in case two nodes
            // redirect to each other.
            preferred = leader
            open.redirect = (open.target, leader)
            let isPaced = open.attempts > 0 && open.attempts % 4 == 0
            open.next = isPaced ? now + Client.pause : now
        } else {
            takeTurn(&open, nodes)
            open.next = now + Client.pause
        }
        calls[index] = open
        return wake(at: now, nodes: nodes, nextID: nextID)
    }

    /// Handles a late reply to one of ``Call/earlier``. An answer or a final error ends the call. Other replies are
    /// outdated, and ignored.
    private mutating func takeLate(_ reply: Reply) -> [Action] {
        guard let index = calls.firstIndex(where: { $0.earlier.contains(reply.id) }) else { return [] }
        let holder = calls[index].holders.first { $0.value == reply.id }?.key
        if let holder { calls[index].holders[holder] = nil }
        guard !reply.isSessionGone, reply.isFinal || reply.result.isAnswer else { return [] }
        return [finish(index, with: result(of: reply, calls[index]), from: holder)]
    }

    /// Returns the result of a call that `reply` ends. An error says that nothing was appended, which is certain only if
    /// no other attempt may have reached a leader.
    private func result(of reply: Reply, _ open: Call) -> ClientResult {
        guard case .error = reply.result, reply.isFinal, open.sequence != nil else { return reply.result }
        return open.mayHaveBeenTaken ? .unknown : reply.result
    }

    /// Retries calls that are due, and ends those that have timed out.
    package mutating func wake(at now: Instant, nodes: [NodeID], nextID: () -> RequestID) -> [Action] {
        var actions: [Action] = []
        for index in calls.indices.reversed() {
            var open = calls[index]
            if open.expires <= now {
                let isUndone = saysWhenUndone && open.request == nil && !open.mayHaveBeenTaken
                actions.append(finish(index, with: isUndone ? open.error ?? .notLeader(nil) : .unknown))
            } else if open.next <= now {
                if open.request != nil { takeTurn(&open, nodes) }
                actions += ask(&open, at: now, nodes: nodes, id: nextID())
                calls[index] = open
            }
        }
        return actions
    }

    /// Ends all calls with an unknown result, and sends none of them again. A request may have reached the leader already.
    package mutating func abandonCalls() -> [Action] { calls.indices.reversed().map { finish($0, with: .unknown) } }

    // MARK: - Attempts

    /// Returns the event for a request that was just sent; `nil` if its call names the node, or belongs to a load.
    package func attempt(of request: RequestID) -> ClientAttempt? {
        guard Owner(ofClient: name) == .user, let open = calls.first(where: { $0.request == request }),
            open.call.via == nil, let target = open.target
        else { return nil }
        let origin = open.redirect?.to == target ? open.redirect?.from : nil
        return ClientAttempt(client: name, call: open.call.call, to: target, redirectedBy: origin)
    }

    private mutating func ask(_ open: inout Call, at now: Instant, nodes: [NodeID], id: RequestID) -> [Action] {
        let target = open.call.via ?? preferred.flatMap { nodes.contains($0) ? $0 : nil } ?? nodes.first ?? NodeID(1)
        if let request = open.request {
            if !open.earlier.contains(request) { open.earlier.append(request) }
            if open.call.isPatient, open.sequence != nil, let silent = open.target { open.holders[silent] = request }
        }
        // A leader would append the write again, so keep waiting for its reply to the first request.
        let held = open.holders.removeValue(forKey: target)
        open.target = target
        open.request = held ?? id
        open.attempts += 1
        // A call that names its node (`via`) waits for that node until the call times out.
        open.next = open.call.via == nil ? now + Client.attemptTimeout : open.expires
        return held == nil ? [.send(ClientRequest(id: id, kind: kind(of: open)), to: target)] : []
    }

    /// Selects the next node in rotation.
    private mutating func takeTurn(_ open: inout Call, _ nodes: [NodeID]) {
        open.turn = successor(of: open.turn, in: nodes)
        preferred = open.turn
        open.redirect = nil
    }

    private func kind(of open: Call) -> ClientRequest.Kind {
        guard case .write(let operation) = open.call.request, let sequence = open.sequence else {
            return .read(open.call.request)
        }
        let others = calls.lazy.filter { $0.session == open.session }.compactMap { $0.sequence }
        // The cluster doesn't know the session until one of its writes is applied. Send 1 until then: after rejected
        // writes the number would be higher, and look as if the session had expired.
        let isFirst = open.session == session && !isSessionKnown
        let first = isForOneWrite ? 0 : isFirst ? 1 : min(sequence, others.min() ?? sequence)
        return .write(
            SessionCommand(client: open.session, sequence: sequence, firstIncomplete: first, operation: operation))
    }

    /// Whether `reply` ends the call. If not, the client retries.
    private func ends(_ reply: Reply, _ open: Call) -> Bool {
        // A store that is full for the second attempt may have had room for the first.
        if case .refused(let reason) = reply.result, reason != .full || !open.mayHaveBeenTaken { return true }
        return reply.isFinal || reply.result.isAnswer || open.call.via != nil
    }

    private mutating func finish(_ index: Int, with result: ClientResult, from node: NodeID? = nil) -> Action {
        let open = calls.remove(at: index)
        if result != .unknown { preferred = open.call.via == nil ? open.target : preferred }
        if open.sequence != nil, open.session == session, result.isAnswer { isSessionKnown = true }
        return .finish(ClientReturn(client: name, call: open.call.call, result: result, node: node))
    }

    private func successor(of node: NodeID?, in nodes: [NodeID]) -> NodeID? {
        guard let node else { return nodes.first }
        return nodes.first { $0 > node } ?? nodes.first
    }

    // MARK: - Sessions

    /// Starts a new session, because the cluster has dropped this one. If the write was sent only once, it was not
    /// applied, and is sent again in the new session. If it was sent more often, its outcome is unknown.
    private mutating func renewSession(for index: Int, at now: Instant) -> [Action] {
        var open = calls[index]
        let wasLast = lastWrite.map { $0.session == open.session && $0.sequence == open.sequence } ?? false
        if open.session == session {
            sessionsUsed += 1
            session = "\(firstSession)~\(sessionsUsed)"
            nextSequence = 1
            isSessionKnown = false
        }
        guard open.attempts == 1, !open.call.isRetry, !open.call.request.isRead else {
            return [finish(index, with: .unknown)]
        }
        open.session = session
        open.sequence = nextSequence
        if wasLast { lastWrite = (nextSequence, session) }
        nextSequence += 1
        open.next = now
        calls[index] = open
        return []
    }
}
