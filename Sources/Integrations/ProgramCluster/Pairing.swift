import OutsideView
import RaftCore
import RaftEvents

/// Finds the request that a message between two nodes answers: by `msg_id` and `in_reply_to`, or else by the message's
/// type, its sender and the order of arrival.
struct Pairing {
    /// What a message answers.
    enum Match {
        /// No request, as far as it can be seen.
        case nothing
        /// A "yes" for which no request of its term is left. It may be for another one.
        case unclear
        /// A request that was answered before. Some programs answer a repeated request twice.
        case repeated
        /// A request. Its number is that of the message that it is a copy of, if it is one.
        case request(AnsweredRequest)
    }

    private struct Name: Hashable {
        var from: NodeID
        var to: NodeID
        var id: Int
    }

    /// A request with a `msg_id`.
    private struct Named {
        var number: UInt64
        var state = State.open

        enum State {
            case open, answered
            /// Its process has ended. Over TCP, the answer wouldn't reach the next process either.
            case lapsed
        }
    }

    private var requests: [Name: Named] = [:]
    /// The requests that have arrived on each link, in this order, and may have no answer yet.
    private var arrived: [ClusterState.LinkID: [AnsweredRequest]] = [:]

    /// Whether the names of answers tell votes from pre-votes.
    private var hasNamedPreVotes = false

    private static let requestsMax = 20_000
    private static let arrivedMax = 500

    /// Notes that a node has a new process.
    mutating func restart(_ node: NodeID) {
        for (name, request) in requests where name.from == node && request.state == .open {
            requests[name]?.state = .lapsed
        }
        arrived = arrived.filter { $0.key.from != node && $0.key.to != node }
    }

    /// Whether a message answers a request of a process that has ended.
    mutating func isLapsed(_ body: JSONValue, from node: NodeID, to peer: NodeID) -> Bool {
        guard let asked = body["in_reply_to"]?.int else { return false }
        let name = Name(from: peer, to: node, id: asked)
        guard requests[name]?.state == .lapsed else { return false }
        requests[name] = nil
        return true
    }

    /// Notes a message with a `msg_id`, which may be a request.
    mutating func open(_ id: Int, _ number: UInt64, from node: NodeID, to peer: NodeID, _ observer: ShapeObserver) {
        let name = Name(from: node, to: peer, id: id)
        // A repeated request has the same number, and the answer to the first one counts.
        if let known = requests[name], known.state == .open, observer[known.number] != nil { return }
        requests[name] = Named(number: number)
        guard requests.count > Pairing.requestsMax else { return }
        let first = requests.values.map(\.number).sorted()[Pairing.requestsMax / 2]
        requests = requests.filter { $0.value.number >= first }
    }

    /// Notes that a request has arrived.
    ///
    /// - Parameter original: The message that it is a copy of.
    mutating func arrive(_ number: UInt64, copyOf original: UInt64?, _ message: RecordedMessage) {
        guard RequestKind(message) != nil else { return }
        let link = ClusterState.LinkID(from: message.from, to: message.to)
        arrived[link, default: []].append(AnsweredRequest(number: original ?? number, message: message))
        // The first one stays, because it limits what an answer can prove.
        if arrived[link, default: []].count > Pairing.arrivedMax { arrived[link]?.remove(at: 1) }
    }

    /// Returns what a message with this `in_reply_to` answers.
    mutating func match(_ asked: Int, from node: NodeID, to peer: NodeID, _ observer: ShapeObserver) -> Match {
        let question = Name(from: peer, to: node, id: asked)
        guard let request = requests[question] else { return .nothing }
        guard request.state == .open else { return .repeated }
        requests[question]?.state = .answered
        let link = ClusterState.LinkID(from: peer, to: node)
        // If a command has doubled the request, the original may be lost.
        let copy = arrived[link]?.first { $0.number == request.number }?.message
        arrived[link]?.removeAll { $0.number == request.number }
        guard let message = observer[request.number] ?? copy else { return .nothing }
        return .request(AnsweredRequest(number: request.number, message: message))
    }

    /// Returns what an answer without `in_reply_to` belongs to. A node answers requests in the order in which they
    /// come, but perhaps not all.
    mutating func match(_ answer: ReadMessage, from node: NodeID, to peer: NodeID) -> Match {
        let link = ClusterState.LinkID(from: peer, to: node)
        var places = (arrived[link] ?? []).indices.filter { place in
            guard let message = arrived[link]?[place].message else { return false }
            return RequestKind(message) == answer.kind && (answer.term == .zero || message.term <= answer.term)
        }
        hasNamedPreVotes = hasNamedPreVotes || answer.isPreVote
        if hasNamedPreVotes {
            places.removeAll { arrived[link]?[$0].message.isPreVote != answer.isPreVote }
        }
        let isInTerm = { [arrived] (place: Int) in arrived[link]?[place].message.term == answer.term }
        // A vote, and any other "yes", is for the answer's own term.
        if answer.answer == true || answer.kind == .vote, places.contains(where: isInTerm) {
            places = places.filter(isInTerm)
        }
        if answer.answer == true, answer.term > .zero, !places.isEmpty, !places.contains(where: isInTerm) {
            return .unclear
        }
        guard let first = places.first, var request = arrived[link]?.remove(at: first) else { return .nothing }
        let others = places.dropFirst().compactMap { arrived[link]?[$0 - 1].message }
        if others.allSatisfy({ $0.isSame(as: request.message) }) { return .request(request) }
        // A refused vote has no effect, whatever election it was for.
        if answer.kind == .vote, answer.answer == false { return .request(request) }
        guard answer.kind == .append else { return .unclear }
        request.latestEnd = others.map(\.end).max()
        return .request(request)
    }
}

extension RecordedMessage {
    /// Whether an answer to the other message means the same for this one.
    fileprivate func isSame(as other: RecordedMessage) -> Bool {
        term == other.term && isPreVote == other.isPreVote && previous == other.previous && end == other.end
            && last == other.last
    }
}
