import KeyValue
import RaftCore
import RaftEvents

// A turn is all input that arrived together, with its effects. If the node holds its turns, the turn's events are emitted
// first. Its messages, writes and replies wait until the viewer (the caller that takes the cluster's events) has seen
// them. So a command that reacts to an event takes effect before they leave the node.

extension Replica {
    /// Ends the turn and moves its work to `actions`. If ``needsAnotherTurn`` is true after that work is done, call
    /// this again.
    package mutating func endTurn(at now: Instant, into actions: inout Actions) {
        actions.clear()
        if !wasSeen { continueWork(at: now) }
        if holdsTurns, isRunning, !wasSeen, !turn.events.isEmpty { waitsForViewer = true }
        if waitsForViewer {
            swap(&actions.events, &turn.events)
            // These messages were sent in earlier turns, and have waited on their links.
            swap(&actions.messages, &turn.messages)
            return
        }
        wasSeen = false
        putMessagesOnLinks(at: now)
        if isStandalone { stampKnownLogs() }
        swap(&actions, &turn)
        startDiskWork(&actions)
    }

    /// Whether the node has something to do at once.
    package var needsAnotherTurn: Bool {
        if waitsForViewer { return false }
        if wasSeen || !turn.isEmpty || !effects.messages.isEmpty || hasWorkForDisk || mustStop { return true }
        return isAwake && (memory.hasWaitingInput || memory.glance?.hasUnapplied == true)
    }

    /// The facts that a driver needs after each turn.
    package struct Outlook: Sendable {
        package let needsAnotherTurn: Bool
        package let deadline: Instant?
        package let isSettled: Bool
        package let isLeader: Bool
    }

    /// This is `mutating`, because otherwise the compiler copies the whole replica for each fact.
    package mutating func outlook() -> Outlook {
        Outlook(
            needsAnotherTurn: needsAnotherTurn, deadline: deadline, isSettled: isSettled,
            isLeader: memory.glance?.isLeader == true)
    }

    /// Whether the node does nothing more until a message, a request or an intervention arrives, or a timer expires.
    package var isAtRest: Bool {
        // A turn that waits for the viewer goes on without a command. A stalled disk, or a turn in which the node was
        // paused, goes on only after one.
        if waitsForViewer, !memory.isPaused { return false }
        return isSettled && memory.isDiskIdle && !needsAnotherTurn
    }

    /// Whether the node has to stop because its disk failed.
    var mustStop: Bool { hasFailed && isSettled }

    private mutating func continueWork(at now: Instant) {
        if mustStop, turn.isEmpty { return end(.kill) }
        guard isAwake else { return }
        finishJoining()
        if !memory.deferred.isEmpty {
            let inputs = memory.deferred
            memory.deferred = []
            for input in inputs { handle(input, at: now) }
        }
        if !memory.perhapsForLeader.isEmpty { forwardRequests() }
        if !memory.requests.isEmpty {
            let requests = memory.requests
            memory.requests.removeAll(keepingCapacity: true)
            handle(.requests(requests), at: now)
        }
        applyLater(at: now)
    }

    /// Applies a follower's committed entries after the messages and writes that other nodes wait for.
    private mutating func applyLater(at now: Instant) {
        guard memory.glance?.hasUnapplied == true, effects.messages.isEmpty, turn.isEmpty, !hasWorkForDisk else {
            return
        }
        memory.node?.apply(at: now, into: &effects)
        takeEffects()
    }

    // MARK: - Waiting for the viewer

    mutating func holdTurns(_ holdsTurns: Bool) {
        self.holdsTurns = holdsTurns
        if !holdsTurns { continueTurn() }
    }

    /// Continues the turn after the viewer has seen its events. If the node was paused in this turn, the turn waits
    /// until the node is resumed.
    mutating func continueTurn() {
        guard waitsForViewer, !memory.isPaused else { return }
        (waitsForViewer, wasSeen) = (false, true)
    }

    /// Drops the unfinished turn, because the node stops or its disk has failed. Replies that waited for the viewer are
    /// sent with the result `unknown`.
    mutating func dropTurn() {
        effects.clear()
        turn.messages.removeAll(keepingCapacity: true)
        if waitsForViewer {
            for index in turn.replies.indices {
                turn.replies[index].reply = Reply(id: turn.replies[index].reply.id, result: .unknown)
            }
        }
        (waitsForViewer, wasSeen) = (false, false)
    }
}
