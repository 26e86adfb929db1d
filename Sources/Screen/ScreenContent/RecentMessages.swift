import Explanations
import RaftCore
import RaftEvents

/// The recent messages: when each node last heard from another, which were lost, and why some refuse.
struct RecentMessages: Sendable {
    struct Loss: Sendable {
        let flight: ClusterState.InFlight
        let link: ClusterState.LinkID
        let isRoutine: Bool
        let reason: MessageLost.Reason
        let at: Instant
    }

    /// The moment at which a node has read a message.
    struct Arrival: Sendable {
        let at: Instant
        /// The timeline index of the message's delivery.
        let index: Int
        /// The latest term of the messages on this link, and the last time that one had it. Pre-votes don't count,
        /// because their term hasn't begun.
        var newest: (term: Term, at: Instant)?
        /// The incarnation of the sender's disk; `nil` if it is unknown.
        var incarnation: Incarnation?
    }

    /// For each direction of a link, the latest routine message that was lost, and the latest other one.
    private(set) var losses: [Loss] = []
    /// The reasons of the refusals in flight, by the message's number.
    private(set) var refusals: [UInt64: String] = [:]
    /// The refusals that nodes have decided on. Their messages leave once the term is on disk.
    private var unsent: [(link: ClusterState.LinkID, kind: RecordedMessage.Kind, reason: String)] = []
    private var arrivals: [ClusterState.LinkID: Arrival] = [:]
    /// The last message on each link that waits for a paused node.
    private var unread: [ClusterState.LinkID: Arrival] = [:]
    /// When events were last missing; `nil` if none ever were.
    private var gap: Instant?

    private static let refusalsMax = 200

    /// Returns the nodes from which a message has reached `node` since a moment.
    func senders(to node: NodeID, since start: Instant) -> NodeSet {
        NodeSet(arrivals.lazy.filter { $0.key.to == node && $0.value.at >= start }.map { $0.key.from })
    }

    /// The same for messages of this term or a later one.
    func senders(to node: NodeID, since start: Instant, from term: Term) -> NodeSet {
        let recent = arrivals.lazy.filter { $0.value.newest.map { $0.at >= start && $0.term >= term } ?? false }
        return NodeSet(recent.filter { $0.key.to == node }.map { $0.key.from })
    }

    /// Returns the last message from one node that another has read since it started.
    func lastArrival(from: NodeID, to: NodeID) -> Arrival? { arrivals[ClusterState.LinkID(from: from, to: to)] }

    /// Whether all messages since a moment were seen.
    func isComplete(since start: Instant) -> Bool { gap.map { $0 < start } ?? true }

    /// Applies an event that `state` doesn't include yet.
    mutating func apply(_ event: Event, index: Int, before state: ClusterState) {
        switch event.kind {
        case .began(let began): if !ClusterKind(began).visibility.contains(.start) { gap = event.at }
        case .sent(let sent): if !unsent.isEmpty { noteRefusal(in: sent) }
        case .delivered(let delivered):
            let link = ClusterState.LinkID(from: delivered.from, to: delivered.to)
            var arrival = Arrival(at: event.at, index: index, newest: arrivals[link]?.newest)
            arrival.incarnation = state.inFlight[delivered.number]?.sent.message.incarnation
            if let term = state.inFlight[delivered.number]?.sent.begunTerm, term >= arrival.newest?.term ?? .zero {
                arrival.newest = (term, event.at)
            }
            if state[delivered.to]?.isPaused == true { unread[link] = arrival } else { arrivals[link] = arrival }
            if !refusals.isEmpty { refusals[delivered.number] = nil }
        case .lost(let lost): note(lost, at: event.at, state)
        case .dropped(_, reason: nil):
            gap = event.at
            unsent = []
        case .node(let node, let term, let nodeEvent): apply(nodeEvent, of: node, term: term, at: event.at)
        default: break
        }
    }

    private mutating func apply(_ event: NodeEvent, of node: NodeID, term: Term, at moment: Instant) {
        switch event {
        case .raft(.voteCast(let cast)) where !cast.isGranted:
            expect(.voteResponse, from: node, to: cast.candidate, cast.reasonInWords(of: node, in: term))
        case .raft(.appendRejected(let rejected)):
            expect(.appendResponse, from: node, to: rejected.leader, rejected.reasonInWords(of: node, in: term))
        case .resumed:
            for (link, arrival) in unread where link.to == node {
                arrivals[link] = Arrival(
                    at: moment, index: arrival.index, newest: arrival.newest.map { ($0.term, moment) })
            }
            unread = unread.filter { $0.key.to != node }
        case .started(let started):
            arrivals = arrivals.filter { $0.key.to != node }
            unread = unread.filter { $0.key.to != node }
            unsent.removeAll { $0.link.from == node }
            if started.isSeenAgain == true { gap = moment }
        default: break
        }
    }

    private mutating func expect(_ kind: RecordedMessage.Kind, from: NodeID, to: NodeID, _ reason: String) {
        if unsent.count >= RecentMessages.refusalsMax { unsent = [] }
        unsent.append((ClusterState.LinkID(from: from, to: to), kind, reason))
    }

    private mutating func noteRefusal(in sent: MessageSent) {
        let message = sent.message
        guard message.isRejection, sent.copyOf == nil else { return }
        let link = ClusterState.LinkID(from: message.from, to: message.to)
        guard let index = unsent.firstIndex(where: { $0.link == link && $0.kind == message.kind }) else { return }
        if refusals.count >= RecentMessages.refusalsMax { refusals = [:] }
        refusals[sent.number] = unsent.remove(at: index).reason
    }

    private mutating func note(_ lost: MessageLost, at moment: Instant, _ state: ClusterState) {
        guard let flight = state.inFlight[lost.number] else { return }
        let link = ClusterState.LinkID(from: lost.from, to: lost.to)
        let loss = Loss(
            flight: flight, link: link, isRoutine: flight.sent.message.isRoutine, reason: lost.reason, at: moment)
        guard let index = losses.firstIndex(where: { $0.link == link && $0.isRoutine == loss.isRoutine }) else {
            return losses.append(loss)
        }
        refusals[losses[index].flight.sent.number] = nil
        losses[index] = loss
    }
}

extension MessageSent {
    /// The message's term; `nil` for a pre-vote. It doesn't decode the entries, because it is needed for each message.
    fileprivate var begunTerm: Term? {
        switch original?.body {
        case nil: message.isPreVote == true ? nil : message.term
        case .voteRequest(let request)? where request.poll == .preVote: nil
        case .voteResponse(let response)? where response.poll == .preVote: nil
        default: original?.term
        }
    }
}

extension VoteCast {
    func reasonInWords(of voter: NodeID, in term: Term) -> String {
        switch reason {
        case .alreadyVoted: "\(voter) voted for \(votedFor == voter ? "itself" : votedFor?.description ?? "another")"
        case .newerLog: "\(voter)'s log is newer"
        case .leaderAlive where leader == voter: "\(voter) leads"
        case .leaderAlive where leader != nil: "\(voter) hears a leader"
        case .leaderAlive, .justStarted: "a lease may hold"
        case .earlierTerm: "\(voter) is in term \(term)"
        case .notAVoter: "\(voter) may not vote"
        case .notAMember: "\(candidate) isn't a member"
        case nil: "reason unknown"
        }
    }
}

extension AppendRejected {
    func reasonInWords(of node: NodeID, in term: Term) -> String {
        if isEarlierTerm { return "\(node) is in term \(term)" }
        return own.map { "\(node)'s entry \(previous.index) is of term \($0)" }
            ?? "\(node) has no entry \(previous.index)"
    }
}
