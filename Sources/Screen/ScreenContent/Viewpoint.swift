import RaftCore
import RaftEvents

/// The cluster as one node knows it: its own state, and the messages that have reached it. Nothing here depends on the
/// state of another node or of a link, so a crash, a cut and a pause look alike.
package struct Viewpoint: Hashable, Sendable {
    package let card: Picture.Card
    /// The node's own log, as a table with one row.
    package let logs: Picture.Logs
    /// The other members according to the node's log; empty while it is down.
    package let peers: [Peer]
    /// The node's role and leader, in a sentence.
    package let sentence: String
    /// A sentence on the limits of the node's knowledge; empty if none applies.
    package let doubt: String

    package struct Peer: Hashable, Sendable {
        package let id: NodeID
        package let contact: Contact
        /// The last message from it, in words; `nil` if there was none, or if it is no longer kept.
        package let lastMessage: String?
        /// The node's record of it, such as its matchIndex, in words.
        package let belief: String?

        package var isSilent: Bool { if case .silent = contact { true } else { false } }
    }

    package enum Contact: Hashable, Sendable {
        /// Its last message arrived this long ago, in whole milliseconds.
        case heard(Interval)
        /// The node expects messages from it, and has had none for this long.
        case silent(Interval)
        /// No message has arrived since the node started.
        case never
        /// Messages may have arrived that weren't observed.
        case unobserved

        package var words: String {
            switch self {
            case .heard(let age): age == .zero ? "heard just now" : "heard \(age.inWords) ago"
            case .silent(let age): "silent for \(age.inWords)"
            case .never: "never heard from"
            case .unobserved: "not observed"
            }
        }
    }

    /// Returns `nil` if the cluster has no such node.
    package init?(of id: NodeID, _ state: ClusterState, _ recent: RecentEvents, _ events: EventWindow, now: Instant) {
        guard let node = state[id] else { return nil }
        let view = ClusterView(state: state, recent: recent, context: Picture.Context(now: now))
        card = view.ownCard(of: node)
        logs = view.ownLog(of: node)
        let members = node.members?.members.map { $0.id } ?? state.began?.members ?? []
        peers = !node.isRunning ? [] : members.filter { $0 != id }.map { view.peer($0, knownTo: node, events) }
        sentence = node.belief
        if peers.contains(where: { $0.isSilent }) {
            doubt = "A silent node may be down, cut off, paused or slow. \(id) can't tell which."
        } else if node.standing == .follower, node.leader != nil, peers.count > 1 {
            doubt = "Followers don't talk to each other, so \(id) hears only its leader."
        } else {
            doubt = ""
        }
    }
}

extension ClusterView {
    fileprivate func peer(_ id: NodeID, knownTo node: NodeState, _ events: EventWindow) -> Viewpoint.Peer {
        let arrival = recent.traffic.lastArrival(from: id, to: node.id)
        let message = arrival.flatMap { events.message(arrivingAt: $0.index)?.message }
        return Viewpoint.Peer(
            id: id, contact: contact(with: id, of: node, since: arrival?.at),
            lastMessage: message?.quotation,
            belief: belief(in: id, of: node))
    }

    private func contact(with id: NodeID, of node: NodeState, since arrival: Instant?) -> Viewpoint.Contact {
        let isComplete = state.shows(.messages) && recent.traffic.isComplete(since: arrival ?? .zero)
        guard let arrival else { return isComplete ? .never : .unobserved }
        let age = Interval.milliseconds(max(0, (context.now - arrival).nanoseconds) / 1_000_000)
        // A candidate expects only one answer in each election.
        let isAsking = node.role == .candidate || node.role == .precandidate
        guard age > (isAsking ? (state.settings?.electionTimeout.last ?? .zero) * 2 : longestPause) else {
            return .heard(age)
        }
        guard isComplete else { return .unobserved }
        return node.role != .follower || node.leader == id ? .silent(age) : .heard(age)
    }

    private func belief(in id: NodeID, of node: NodeState) -> String? {
        if node.role == .leader {
            guard let peer = node.peers[id] else { return nil }
            if peer.match > .zero { return "has my log up to \(peer.match)" }
            return peer.isProbing ? "may need entry \(peer.next) next" : nil
        }
        if node.leader == id { return "my leader" }
        return node.vote == id ? "has my vote" : nil
    }
}

extension RecordedMessage {
    /// The message in quotes. The term of a pre-vote isn't the sender's, so it is left out.
    fileprivate var quotation: String {
        "\"\(MessageWording(self).diagramWords[0])\"" + (isPreVote == true ? "" : " in term \(term)")
    }
}

extension NodeState {
    fileprivate var belief: String {
        switch standing {
        case .down where isUnseen: "\(id) doesn't reveal what it knows."
        case .down, .starting: "\(id) is down. It knows only what is on its disk: its term, its vote and its log."
        case .halted: "\(id) has halted, and handles no messages."
        case _ where isPaused:
            "\(id) is paused, and notices nothing. It will continue as \(role.rawValue) in term \(term)."
        case .leader: "\(id) believes that it leads term \(term)."
        case .candidate: "\(id) knows of no leader, and asks for votes in term \(term)."
        case .precandidate: "\(id) hears no leader, and asks whether it could win an election."
        case .follower, .learner:
            leader.map { "\(id) believes that \($0) leads term \(term)." }
                ?? "\(id) knows of no leader in term \(term)."
        }
    }
}

extension Interval {
    /// `20 ms`, `1.2 s`, `3 min`.
    package var inWords: String {
        let milliseconds = nanoseconds / 1_000_000
        if milliseconds < 1_000 { return "\(milliseconds) ms" }
        if milliseconds < 10_000 { return "\(milliseconds / 1_000).\(milliseconds / 100 % 10) s" }
        return milliseconds < 120_000 ? "\(milliseconds / 1_000) s" : "\(milliseconds / 60_000) min"
    }
}
