import ClusterTime
import HTTP
import NIOCore
import NIOHTTP1
import NIOPosix
import RaftCore
import RaftEvents

// The way of a message: it comes from a member, waits on its link, and leaves for the other member.

extension PeerProxies {
    /// Puts a message that a member sent on its link.
    ///
    /// - Parameter snapshot: The connection that has the data of a snapshot.
    func receive(_ message: RaftMessage, _ bytes: [UInt8], on route: PeerRoute, snapshot: PeerConnection? = nil) {
        let message = register(message, bytes, on: route)
        if let snapshot { snapshots[message.number] = snapshot }
        let fate = links.put(message, on: route, at: clock.now, isFrozen: clock.isFrozen)
        let due: Instant? = if case .waits(let due) = fate { due } else { nil }
        reports.append(.sent(message, due: due))
        switch fate {
        case .passes: deliver(message)
        case .waits: break
        case .lost(let loss): noteLost(message, loss.reason)
        }
    }

    /// Puts a message that came as a request on its link, if its receiver is up.
    ///
    /// - Parameter answer: Called with true once the message is on its link, or with false if the receiver is down.
    func receivePosted(
        _ message: RaftMessage, _ bytes: [UInt8], on route: PeerRoute, answer: @escaping (Bool) -> Void
    ) {
        reach(route.to) { [self] isReachable in
            if isReachable {
                receive(message, bytes, on: route)
            } else {
                let message = register(message, bytes, on: route)
                reports.append(.sent(message, due: nil))
                noteLost(message, .unreachable)
            }
            answer(isReachable)
            endTurn()
        }
    }

    /// Numbers a message that a member sent, and remembers the member's term.
    private func register(_ message: RaftMessage, _ bytes: [UInt8], on route: PeerRoute) -> WireMessage {
        // Pre-votes and their responses can name a term that hasn't started.
        if ![.preVote, .preVoteResponse].contains(message.type) {
            terms[route.from] = max(terms[route.from] ?? 0, message.term)
        }
        return WireMessage(number: links.nextNumber(), from: route.from, to: route.to, message: message, bytes: bytes)
    }

    /// Sends a message that has left its link to the member that it is for.
    func deliver(_ message: WireMessage) {
        if message.message.type == .snapshot {
            guard let connection = snapshots.removeValue(forKey: message.number) else {
                return noteLost(message, .unreachable)
            }
            return connection.forwardSnapshot(message)
        }
        guard let stream = stream(for: message) else { return post(message) }
        guard stream.isWritable else { return noteLost(message, .full) }
        stream.write(message.bytes)
        noteDelivered(message)
    }

    /// Sends a message as a request of its own, as etcd does if the receiver has no stream.
    private func post(_ message: WireMessage) {
        reach(message.to) { [self] isReachable in
            defer { endTurn() }
            guard isReachable, let port = memberPort(of: message.to), let headers = names.headers[message.from] else {
                return noteLost(message, .unreachable)
            }
            noteDelivered(message)
            let request = HTTPRequest(
                method: .POST, target: "/raft",
                headers: headers.merging(["Content-Type": "application/protobuf"]) { $1 }, body: message.bytes)
            _ = HTTPClient(loop: loop).ask(request, of: NodeAddress(host: PeerProxies.host, port: port))
        }
    }

    /// Finds out whether a member is up, by connecting to its peer port.
    private func reach(_ node: NodeID, then next: @escaping (Bool) -> Void) {
        guard let port = memberPort(of: node) else { return next(false) }
        let attempt = ClientBootstrap(group: loop)
            .connectTimeout(.seconds(2))
            .connect(to: NodeAddress(host: PeerProxies.host, port: port), on: loop)
        attempt.assumeIsolated().whenComplete { result in
            let channel = try? result.get()
            channel?.close(promise: nil)
            next(channel != nil)
        }
    }

    func noteDelivered(_ message: WireMessage) {
        reports.append(.delivered(MessageDelivered(number: message.number, from: message.from, to: message.to)))
    }

    func noteLost(_ message: WireMessage, _ reason: MessageLost.Reason) {
        reports.append(
            .lost(MessageLost(number: message.number, from: message.from, to: message.to, reason: reason)))
        // If the message belongs to a snapshot, close its connection, so that the sender learns of the loss and sends
        // another.
        snapshots.removeValue(forKey: message.number)?.close()
    }
}

// MARK: - Commands

extension PeerProxies {
    /// Replaces all links by new ones. Their messages are lost, and their faults are gone.
    ///
    /// - Parameter latency: The time that a message takes.
    func resetLinks(latency: ClosedRange<Interval>) {
        for message in links.reset(latency: latency) { noteLost(message, .dropped) }
        endTurn()
    }

    /// Changes a link. Messages that wait on a link that is cut are lost.
    func apply(_ change: LinkChange, from: NodeID, to: NodeID) {
        let route = PeerRoute(from: from, to: to)
        for message in links.apply(change, to: route, at: clock.now) { noteLost(message, .cut) }
        reports.append(.link(links.state(of: route)))
        deliverDueMessages()
    }

    /// Delivers, drops or doubles messages that wait on a link, as a command has chosen them.
    func handle(_ action: MessageAction, _ messages: LinkMessages, from: NodeID, to: NodeID) {
        let handled = links.handle(action, messages, on: PeerRoute(from: from, to: to))
        for message in handled.delivered { deliver(message) }
        for message in handled.lost { noteLost(message, .dropped) }
        for copy in handled.copies { reports.append(.sent(copy.message, due: copy.due)) }
        endTurn()
    }

    /// Sends a message as if `from` had sent it. It arrives at once, whatever the state of the link.
    func inject(_ message: RaftMessage, from: NodeID, to: NodeID) {
        var message = message
        (message.from, message.to) = (memberID(of: from) ?? message.from, memberID(of: to) ?? message.to)
        let injected = WireMessage(
            number: links.nextNumber(), from: from, to: to, message: message, bytes: message.encoded(), isInjected: true
        )
        reports.append(.sent(injected, due: nil))
        deliver(injected)
        endTurn()
    }
}
