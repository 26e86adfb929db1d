import RaftCore
import RaftEvents

/// Derives events from the requests and answers between the nodes of another program, by the shape of its messages.
/// Recorded tests of a lab and processes that run now use it.
package struct ShapeObserver: MessageObserver, Sendable {
    package private(set) var clusterState = ClusterState()
    package private(set) var now = Instant.zero
    package var notes: [NodeID: MessageNotes] = [:]
    package private(set) var configuration: Configuration
    private var events: [Event] = []
    /// The number of the last event.
    package private(set) var sequence: UInt64
    /// The logs of nodes that have ended by themselves. What they had on their disks can't be seen.
    private var logs: [NodeID: LogState] = [:]
    /// The requests without an answer.
    private var requests: [UInt64: RecordedMessage] = [:]

    private static let requestsMax = 20_000

    /// - Parameter beginning: The number and the time of the last event, if this cluster replaces another.
    package init(nodes: Int, engine: String, beginning: (sequence: UInt64, at: Instant) = (0, .zero)) {
        configuration = Configuration(count: max(1, nodes))
        (sequence, now) = beginning
        var began = ClusterBegan(nodes: nodes, seed: 0, settings: Settings())
        began.engine = engine
        began.isDerived = true
        emit(.began(began))
    }

    /// Returns the events since the last call.
    package mutating func takeEvents() -> [Event] {
        defer { events.removeAll(keepingCapacity: true) }
        return events
    }

    /// Sets the time of the next observations.
    package mutating func advance(to moment: Instant) { now = max(now, moment) }

    package mutating func emit(_ kind: Event.Kind) {
        sequence += 1
        let event = Event(at: now, sequence: sequence, kind: kind)
        clusterState.apply(event)
        events.append(event)
    }

    package mutating func noteCommit(on node: NodeID) {}

    package var seesAllAnswers: Bool { true }

    // MARK: - Nodes

    /// Notes that a node has started. What it has on its disk can't be seen.
    ///
    /// - Parameter forgets: Whether it has lost all data, so that it is a new node.
    package mutating func start(_ node: NodeID, forgets: Bool = false) {
        let known = clusterState[node]
        let log = forgets ? LogState() : logs.removeValue(forKey: node) ?? known?.log ?? LogState()
        let hasStarted = notes.updateValue(MessageNotes(startedAt: now), forKey: node) != nil
        let incarnation = known?.incarnation ?? .first
        let started = NodeStarted(
            incarnation: forgets && hasStarted ? incarnation.next : incarnation,
            vote: forgets ? nil : known?.vote, log: log.runs, base: log.base)
        emit(.node(node, forgets ? .zero : term(of: node), .started(started)))
    }

    /// Notes that a node was ended.
    package mutating func stop(_ node: NodeID, _ how: CrashKind = .kill) {
        guard clusterState[node]?.isRunning == true || how == .wipe else { return }
        emit(.node(node, how == .wipe ? .zero : term(of: node), .stopped(NodeStopped(how: how))))
    }

    /// Notes that a node can't start or has ended by itself.
    package mutating func fail(_ node: NodeID, _ reason: String) {
        logs[node] = clusterState[node]?.log
        emit(.node(node, term(of: node), .failed(reason: reason)))
    }

    // MARK: - Messages

    /// Notes that a request was sent.
    ///
    /// - Parameter isStray: Whether its sender was ended before, and runs on. It shows nothing of the node's state.
    package mutating func send(
        _ request: ReadMessage, named name: String, _ number: UInt64, from: NodeID, to: NodeID, due: Instant? = nil,
        isStray: Bool = false
    ) {
        var message = RecordedMessage(request.kind.message, named: name, from: from, to: to, term: request.term)
        (message.last, message.previous, message.commit) = (request.last, request.previous, request.commit)
        switch request.kind {
        case .vote: message.isPreVote = request.isPreVote
        case .append:
            let entries = request.entries ?? []
            message.entries = entries.isEmpty ? nil : entries
            if !isStray { learn(entries, after: request.previous ?? .zero, of: from) }
        case .snapshot: break
        }
        // Many are removed at once, because that takes a pass over all of them.
        if requests.count > 2 * ShapeObserver.requestsMax {
            requests = requests.filter { $0.key + UInt64(ShapeObserver.requestsMax) > number }
        }
        requests[number] = message
        if isStray { message.isStray = true } else { learn(from: message) }
        emit(.sent(MessageSent(number: number, message: message, bytes: [], due: due)))
    }

    /// A request that can still be answered.
    package subscript(request: UInt64) -> RecordedMessage? { requests[request] }

    /// The kind of a request that can still be answered.
    package func kind(of request: UInt64) -> RequestKind? { requests[request].flatMap(RequestKind.init) }

    /// Notes that a node has answered a request, which must be known.
    package mutating func send(
        _ answer: ReadMessage, named name: String, _ number: UInt64, to request: UInt64, due: Instant? = nil
    ) {
        guard let asked = requests.removeValue(forKey: request) else { return }
        send(answer, named: name, number, to: AnsweredRequest(number: request, message: asked), due: due)
    }

    /// Notes that a node has answered a request.
    package mutating func send(
        _ answer: ReadMessage, named name: String, _ number: UInt64, to request: AnsweredRequest, due: Instant? = nil
    ) {
        let asked = request.message
        requests[request.number] = nil
        // Where only the type says yes, the same type may name an earlier end of the log, or a later term.
        let isDoubted = answer.isNamedYes && (answer.highest ?? asked.end < asked.end || answer.term > asked.term)
        let isYes = answer.answer == true && !isDoubted
        // A "yes" is for the request's term, whatever term the program writes into it. Some write none.
        let term = isYes || answer.term == .zero ? asked.term : answer.term
        var message = RecordedMessage(
            answer.kind.answer, named: name, from: asked.to, to: asked.from, term: term)
        switch answer.kind {
        case .vote: (message.isGranted, message.isPreVote) = (isDoubted ? false : answer.answer, asked.isPreVote)
        case .append where isYes:
            let previous = asked.previous ?? .zero
            // A follower may name what is on its disk. The leader counts no more than that.
            message.match = min(asked.end, answer.lowest ?? asked.end)
            message.acknowledged = (request.latestEnd ?? answer.highest).flatMap { $0 > previous.index ? $0 : nil }
            learn(asked.entries ?? [], after: previous, of: asked.to)
        case .append where answer.answer == nil:
            message.acknowledged = max(asked.end, answer.highest ?? .zero)
            learn(asked.entries ?? [], after: asked.previous ?? .zero, of: asked.to)
        case .append:
            message.rejected = request.latestEnd == nil ? asked.previous?.index : nil
            if term == asked.term, request.latestEnd == nil, let previous = asked.previous {
                removeEntries(from: previous, of: asked.to)
            }
        case .snapshot: message.last = asked.last
        }
        message.commit = answer.commit
        var sent = MessageSent(number: number, message: message, bytes: [], due: due)
        sent.isTermAssumed = !isYes && answer.term == .zero
        if !sent.isTermAssumed || term <= self.term(of: asked.to) { learn(from: message) }
        sent.replyTo = request.latestEnd == nil ? request.number : nil
        emit(.sent(sent))
    }

    /// Notes that a message has arrived.
    package mutating func deliver(_ number: UInt64, from: NodeID, to: NodeID) {
        let message = clusterState.inFlight[number]?.sent.message
        emit(.delivered(MessageDelivered(number: number, from: from, to: to)))
        if let message { handleDelivery(message) }
    }

    /// Notes that a message won't arrive.
    package mutating func lose(_ number: UInt64, from: NodeID, to: NodeID, because reason: MessageLost.Reason) {
        requests[number] = nil
        emit(.lost(MessageLost(number: number, from: from, to: to, reason: reason)))
    }

    // MARK: - Entries

    /// Removes the entries that a node must have lost, because it rejects what follows them. It may have compacted
    /// entries that are committed.
    private mutating func removeEntries(from position: LogPosition, of node: NodeID) {
        guard let known = clusterState[node], position.index > known.commit,
            known.log.term(at: position.index) == position.term
        else { return }
        emit(.truncated(Truncated(first: position.index, last: known.log.last, had: position.term)), on: node)
    }

    /// Updates a node's log with entries that it has sent or acknowledged.
    private mutating func learn(_ new: [ObservedEntry], after previous: LogPosition, of node: NodeID) {
        guard let log = clusterState[node]?.log else { return }
        var (entries, first) = (new, previous.index.next)
        if previous.index > log.last {
            // Some logs begin with entries of term 0 that are never sent.
            guard previous.term == .zero, previous.index.rawValue <= 8 else { return }
            let missing = Int(previous.index.rawValue - log.last.rawValue)
            entries.insert(
                contentsOf: repeatElement(ObservedEntry(term: .zero, content: .text("")), count: missing), at: 0)
            first = log.last.next
        }
        let changed = entries.enumerated().first { offset, entry in
            log.term(at: first.advanced(by: offset)) != entry.term
        }
        guard let changed else { return }
        emit(
            .appended(
                Appended(first: first.advanced(by: changed.offset), entries: Array(entries[changed.offset...]))),
            on: node)
    }
}

/// A request with an answer.
package struct AnsweredRequest: Sendable {
    package var number: UInt64
    package var message: RecordedMessage
    /// Where the latest of the requests ends that the answer may belong to, if there are several. ``message`` is the
    /// earliest of them.
    package var latestEnd: LogIndex?

    package init(number: UInt64, message: RecordedMessage, latestEnd: LogIndex? = nil) {
        (self.number, self.message, self.latestEnd) = (number, message, latestEnd)
    }
}

extension RecordedMessage {
    /// The index of the last entry that a leader's message has, or of the entry before if it has none.
    package var end: LogIndex { (previous?.index ?? .zero).advanced(by: entries?.count ?? 0) }
}

extension RequestKind {
    package init?(_ message: RecordedMessage) {
        switch message.kind {
        case .voteRequest: self = .vote
        case .append: self = .append
        case .snapshot: self = .snapshot
        default: return nil
        }
    }

    fileprivate var message: RecordedMessage.Kind {
        switch self {
        case .vote: .voteRequest
        case .append: .append
        case .snapshot: .snapshot
        }
    }

    fileprivate var answer: RecordedMessage.Kind {
        switch self {
        case .vote: .voteResponse
        case .append: .appendResponse
        case .snapshot: .snapshotResponse
        }
    }
}
