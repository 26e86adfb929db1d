import ClusterTime
import KeyValue
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage
import RaftTransport

/// One node of the live cluster: drives a ``Replica`` on its own event loop, with its endpoint and its disk. Everything
/// here runs on that loop.
///
/// All input that the sockets deliver at once is one turn.
package final class NodeHost {
    package let id: NodeID
    package let loop: any EventLoop
    let events: EventQueue
    package var clock: ClusterClock
    /// The hosts of the other nodes.
    var peers: [NodeID: HostReference] = [:]
    /// The addresses on which the peers listen, as far as they are known.
    package var addresses: [NodeID: Address] = [:]
    /// The secret that both ends of a connection must know; `nil` if connections need no proof.
    package let secret: Secret?
    /// This node's HTTP address as `host:port`; empty if it has none.
    package var httpAddress = "" {
        didSet { resources?.endpoint.httpAddress = httpAddress }
    }
    /// Receives the events of each turn, on this event loop, even while the node isn't observed.
    package var listener: ((NodeHost, [Event.Kind]) -> Void)?
    /// Runs on this event loop after each crash of the node, when the clients have got the replies of its earlier turns.
    var onCrash: (() -> Void)?
    private var isLeader = false
    /// The node itself. Always access its parts in place: a variable would hold a copy, and the next step would copy
    /// the whole log.
    package private(set) var replica: Replica
    /// The changes of the replica in this turn, while the journal records them.
    private var changes: [NodeTurn.Change] = []
    /// The endpoint and the disk of the running node.
    var resources: Resources?
    /// The channels of the clients in this process. A channel's index is its ``Requester`` number.
    private var channels: [ReplyChannel] = []
    /// The promises of ``whenSettled()``, which complete when all orders have taken effect.
    var waiting: [EventLoopPromise<Void>] = []
    /// The reason why opening, closing or restoring the disk last failed; `nil` if it never has.
    package internal(set) var diskOperationFailure: String?
    /// The directory that a wipe has left beside a standalone node's disk, as of the node's start.
    package internal(set) var wipedDiskPath: String?
    let disk: DiskReference
    /// The address on which the node listens. Until it has started, port zero stands for any free port.
    package var address: Address
    /// Whether the node must listen on the port that it was created with.
    let isPortFixed: Bool
    /// The number of the last event in the turn that waits for the viewer (the caller that takes the cluster's events).
    private var lastUnseen: UInt64 = 0
    /// The next wake-up, with the number of graces that have postponed it.
    private var wake: (task: Scheduled<Void>, at: NIODeadline, moment: Instant, graces: Int)?
    /// The actions of the current turn.
    var actions = Replica.Actions()
    private var isCarryingOut = false
    /// Whether the end of the turn is scheduled on the loop.
    private var isTurnEnding = false
    package var counters = NodeCounters()
    private var lossEpoch = 0
    /// The number of lists of keys that are being searched for, or wait for that.
    private var searchCount = 0
    private var eventsSinceState = 0
    /// Changes whenever this node is active.
    package private(set) var actionCount = 0

    func dropChannels() { channels = [] }

    /// The endpoint and the disk of one run.
    struct Resources {
        let endpoint: Endpoint
        /// The opening of the disk (``DiskHost/openings``) that belongs to this run.
        let opening: Int
    }

    /// The number of events after which a node emits its complete state again.
    private static let eventsPerState = 2_000
    /// Each search keeps the store as it was when it began, which takes memory while others write.
    private static let searchesMax = 64
    /// If a timer fires later than this, assume that the process was suspended.
    private static let latenessMax = TimeAmount.milliseconds(10)
    private static let grace = TimeAmount.milliseconds(1)
    /// The event loop reads its sockets only when no task is due. If its thread stalls again, one grace may pass without
    /// that.
    private static let graceCount = 2

    init(
        _ replica: Replica, loop: any EventLoop, disk: DiskReference, events: EventQueue, clock: ClusterClock,
        address: Address, secret: Secret? = nil
    ) {
        id = replica.id
        self.replica = replica
        self.loop = loop
        self.disk = disk
        self.events = events
        self.clock = clock
        self.address = address
        self.secret = secret
        isPortFixed = address.port != 0
        self.replica.step(.clock(isFrozen: clock.isFrozen), at: clock.now)
        events.record(.created(self.replica))
    }

    /// True from a crash until the node runs again.
    var hasCrashed: Bool { replica.runCount > 0 && !replica.isRunning }

    // MARK: - Turns

    /// Adds an input to the current turn.
    package func step(_ input: Replica.Input) {
        let now = clock.now
        if events.isRecording { changes.append(.step(input, at: now)) }
        replica.step(input, at: now)
    }

    /// Changes the replica in a way for which it has no input. The journal may repeat `body` on a copy.
    package func change(_ body: @escaping @Sendable (inout Replica) -> Void) {
        if events.isRecording { changes.append(.other(body)) }
        body(&replica)
    }

    /// Handles a single input in a turn of its own.
    package func handle(_ input: Replica.Input) {
        step(input)
        endTurn()
    }

    /// Ends the turn and carries out its actions.
    package func endTurn() {
        actionCount += 1
        // Input that arrives while a turn is carried out belongs to the next turn. The loop below ends that, too.
        guard !isCarryingOut else { return }
        isCarryingOut = true
        var next: Replica.Outlook
        repeat {
            let wasWaiting = replica.waitsForViewer
            let end = clock.now
            replica.endTurn(at: end, into: &actions)
            listener?(self, actions.events)
            let last = emit(at: end)
            if replica.waitsForViewer, !wasWaiting { lastUnseen = last }
            carryOut()
            next = replica.outlook()
            if next.isLeader, !isLeader { counters.elections += 1 }
            isLeader = next.isLeader
        } while next.needsAnotherTurn
        isCarryingOut = false
        if let endpoint = resources?.endpoint, endpoint.isReading == replica.memory.isPaused {
            if replica.memory.isPaused { endpoint.pause() } else { endpoint.resume() }
            // Messages that have waited were handled in a turn of their own.
            next = replica.outlook()
        }
        scheduleWake(by: next.deadline)
        if next.isSettled, !waiting.isEmpty {
            let settled = waiting
            waiting = []
            for promise in settled { promise.succeed() }
        }
    }

    private func carryOut() {
        for (message, number) in actions.messages { transmit(message, number: number) }
        for (notice, peer) in actions.notices { resources?.endpoint.send(notice, to: peer) }
        resources?.endpoint.flush()
        let isToWriteHere = !beginWriting()
        beginSnapshots()
        // This must be queued first, or the crash could count as settled before the clients know of it.
        if case .close = actions.diskOperation, let onCrash { loop.assumeIsolated().execute(onCrash) }
        if let operation = actions.diskOperation { perform(operation) }
        for request in actions.forwarded { forward(request) }
        if !actions.replies.isEmpty { deliverReplies() }
        if isToWriteHere { writeHere() }
    }

    private func deliverReplies() {
        var replies = Replies()
        for (reply, requester) in actions.replies {
            if reply.search != nil {
                search(for: reply, from: requester)
            } else if let peer = requester.peer {
                answer(reply, to: requester, peer)
            } else {
                replies.append(reply, to: channels[requester.number])
            }
        }
        replies.deliver()
    }

    /// Searches for keys on another thread, one list after the other, and then delivers the reply.
    private func search(for reply: Reply, from requester: Requester) {
        guard searchCount < NodeHost.searchesMax else {
            let refusal = Reply(id: reply.id, result: .error("too many lists of keys at once: retry later"))
            return deliver(refusal, to: requester)
        }
        searchCount += 1
        let box = NIOLoopBound(self, eventLoop: loop)
        disk.transfers.eventLoop.submit { reply.complete }.hop(to: loop).whenComplete { result in
            box.value.searchCount -= 1
            box.value.deliver((try? result.get()) ?? Reply(id: reply.id, result: .unknown), to: requester)
        }
    }

    private func deliver(_ reply: Reply, to requester: Requester) {
        if let peer = requester.peer { return answer(reply, to: requester, peer) }
        channels[requester.number].deliver([reply])
    }

    /// Accepts client requests. Those that arrive before the event loop gets to them are handled together.
    ///
    /// - Parameter end: When the client's call ends. `nil` unless the client knows only this node.
    package func submit(_ requests: [ClientRequest], to channel: ReplyChannel, forwardingUntil end: Instant? = nil) {
        accept(.requests(requests, from: Requester(number(of: channel)), forwardingUntil: end))
    }

    func accept(_ requests: Replica.Input) {
        step(requests)
        guard !isTurnEnding else { return }
        isTurnEnding = true
        let box = NIOLoopBound(self, eventLoop: loop)
        loop.execute {
            box.value.isTurnEnding = false
            box.value.endTurn()
        }
    }

    /// Returns the number of a channel, and registers a new one.
    private func number(of channel: ReplyChannel) -> Int {
        if let index = channels.firstIndex(where: { $0 === channel }) { return index }
        channels.append(channel)
        return channels.count - 1
    }

    // MARK: - Events

    /// Emits the turn's events. Adds the node's complete state after ``eventsPerState`` events and after events were
    /// dropped, so that a reader that missed some can continue from there.
    ///
    /// - Returns: The number of the last event; zero if there was none.
    private func emit(at end: Instant) -> UInt64 {
        if lossEpoch != events.lossEpoch || eventsSinceState >= NodeHost.eventsPerState {
            lossEpoch = events.lossEpoch
            eventsSinceState = 0
            if replica.isObserved, let state = replica.state {
                actions.events.append(.node(id, replica.term, .state(state)))
            }
        }
        eventsSinceState += actions.events.count
        guard events.isRecording else { return events.emit(actions.events, at: end, recording: nil) }
        defer { changes = [] }
        let turn = NodeTurn(of: id, changes, actions, disk: replica.disk, end: end)
        return events.emit(actions.events, at: end, recording: .turn(turn))
    }

    /// Adds a copy of the replica to the journal. The next write then copies the log's array once.
    package func recordCopy() {
        while !changes.isEmpty { endTurn() }
        events.record(.copy(replica))
    }

    /// Turns event emission on or off. It is off while nothing reads the events, because they take a third of a write's
    /// processor time. Turning it on first emits the node's complete state.
    package func observe(_ isObserved: Bool) {
        guard isObserved != replica.isObserved else { return }
        change { replica in
            replica.isObserved = isObserved
            replica.appliesLater = !isObserved
            replica.emitState()
        }
        endTurn()
    }

    /// Continues the turn that waits for the viewer, if its last event has been seen.
    package func release(upTo sequence: UInt64) { if replica.waitsForViewer, lastUnseen <= sequence { handle(.seen) } }

    // MARK: - Time

    package func adopt(_ clock: ClusterClock) {
        self.clock = clock
        handle(.clock(isFrozen: clock.isFrozen))
    }

    /// Schedules a wake-up for the next action of the node or of a link.
    private func scheduleWake(by moment: Instant?) {
        guard let moment, let delay = clock.realDelay(until: moment) else {
            wake?.task.cancel()
            wake = nil
            return
        }
        let at = NIODeadline.now() + .nanoseconds(delay)
        // An earlier wake-up is good enough, because it schedules the next one.
        if let wake, wake.at <= at { return }
        wake?.task.cancel()
        wake = (scheduleWakeUp(at: at), at, moment, 0)
    }

    private func scheduleWakeUp(at deadline: NIODeadline) -> Scheduled<Void> {
        let box = NIOLoopBound(self, eventLoop: loop)
        return loop.scheduleTask(deadline: deadline) { box.value.wakeUp() }
    }

    /// Carries out what is due. If the whole process was suspended, reads the sockets before that, because they may
    /// hold a heartbeat of the leader.
    private func wakeUp() {
        let now = clock.now
        // While the whole machine was suspended, only the cluster's clock went on.
        let isLate = wake.map {
            NIODeadline.now() - $0.at > NodeHost.latenessMax
                || clock.rate == 1 && (now - $0.moment).nanoseconds > NodeHost.latenessMax.nanoseconds
        }
        let graces = wake?.graces ?? 0
        wake = nil
        if isLate == true || graces > 0, graces < NodeHost.graceCount {
            let at = NIODeadline.now() + NodeHost.grace
            wake = (scheduleWakeUp(at: at), at, now, graces + 1)
            return
        }
        handle(.time)
    }
}
