import ClusterTime
import RaftCore
import RaftEvents

// Messages wait on their links before they cross the driver's network. Commands change the links, and deliver, drop or
// duplicate the messages that wait there.

extension Replica {
    /// Puts the turn's messages on their links. Messages without a delay leave with this turn.
    mutating func putMessagesOnLinks(at now: Instant) {
        for message in effects.messages {
            let number = drawNumber()
            let fate = links[message.to].put(
                message, number: number, at: now, isFrozen: isFrozen, random: &random)
            if isObserved {
                let due: Instant? = if case .waits(let due) = fate { due } else { nil }
                turn.events.append(.sent(MessageSent(number: number, message: message, due: due)))
            }
            switch fate {
            case .passes: turn.messages.append((message, number))
            case .waits: break
            case .lost(let loss): emitLost(number, to: message.to, loss.reason)
            }
        }
        effects.messages.removeAll(keepingCapacity: true)
    }

    private mutating func emitLost(_ number: UInt64, to peer: NodeID, _ reason: MessageLost.Reason) {
        guard isObserved else { return }
        turn.events.append(.lost(MessageLost(number: number, from: id, to: peer, reason: reason)))
    }

    /// Whether a message that is sent to `peer` now would get through the link.
    package func canReach(_ peer: NodeID) -> Bool {
        let link = links[peer]
        return !link.isCut && !link.isHeld
    }

    /// Sets the latency of all links that were neither used nor changed yet.
    package mutating func setUntouchedLatency(_ latency: ClosedRange<Interval>) {
        links.untouched = Link(latency: latency)
    }

    /// Changes the link to `peer`, and emits its new state. The messages that a cut removes are lost.
    mutating func changeLink(to peer: NodeID, _ change: LinkChange, at now: Instant) {
        for waiting in links[peer].apply(change, at: now) {
            emitLost(waiting.number, to: peer, .cut)
        }
        turn.events.append(.link(links[peer].state(from: id, to: peer)))
    }

    /// Delivers, drops or duplicates messages that wait on the link to `peer`. Those that no longer wait there are
    /// ignored.
    mutating func handleMessages(to peer: NodeID, _ action: MessageAction, _ messages: LinkMessages) {
        var link = links[peer]
        let handled = link.handle(action, messages) { drawNumber() }
        links[peer] = link
        for waiting in handled.delivered { turn.messages.append((waiting.message, waiting.number)) }
        for waiting in handled.lost { emitLost(waiting.number, to: peer, .dropped) }
        for copy in handled.copies { turn.events.append(.sent(copy.event(isHeld: link.isHeld))) }
    }

    /// Returns a message that hasn't arrived yet to its link, where commands can reach it.
    package mutating func putBack(_ message: Message, number: UInt64, at now: Instant) {
        links[message.to].putBack(message, number: number, at: now)
    }

    /// Removes all messages from the links, because a stopped node loses its sockets.
    mutating func clearLinks() {
        for (peer, _) in links.all {
            for waiting in links[peer].clear() { emitLost(waiting.number, to: peer, .senderStopped) }
        }
    }
}

// MARK: - Time

extension Replica {
    /// The time at which the node's next timer expires, or the next message on a link is due.
    package var deadline: Instant? {
        var moment = ownDeadline
        for index in links.all.indices {
            if let due = links.all[index].link.deadline { moment = min(moment ?? due, due) }
        }
        return moment
    }

    /// The node's own deadline; `nil` while the node can't act or its election timer is held.
    private var ownDeadline: Instant? {
        guard isAwake else { return nil }
        if isTimerHeld, memory.glance?.isLeader != true { return nil }
        guard let rollCall = memory.founding?.deadline else { return memory.glance?.deadline }
        return min(rollCall, memory.glance?.deadline ?? rollCall)
    }

    /// The next action that waits only for its time: a timer of the node, or the delivery of a message.
    package var due: Due? {
        let messages = links.all.compactMap { Due(on: $0.link, from: id, to: $0.peer) }
        let own = ownDeadline.map { Due(at: $0, deadlineOf: id) }
        return (messages + [own].compactMap { $0.self }).min()
    }

    /// Carries out everything that is due, unless the clock is stopped.
    mutating func act(at now: Instant) {
        guard !isFrozen else { return }
        for (peer, link) in links.all where link.deadline != nil {
            while let waiting = links[peer].next(by: now) { turn.messages.append((waiting.message, waiting.number)) }
        }
        if let deadline = ownDeadline, deadline <= now { handleDeadline(at: now) }
    }

    /// Carries out one due action, unless it is outdated.
    mutating func act(on due: Due, at now: Instant) {
        if let message = due.message {
            guard links[message.to].first?.number == message.number, let waiting = links[message.to].next(by: now)
            else { return }
            turn.messages.append((waiting.message, waiting.number))
        } else if let deadline = ownDeadline, deadline <= now {
            handleDeadline(at: now)
        }
    }
}
