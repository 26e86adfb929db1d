import RaftCore
import RaftEvents

/// A request to another program's node, and its answer. Nothing else is known of the node's checks.
struct OutsideExchange {
    let request: RecordedMessage
    let answer: RecordedMessage
    let indices: Range<Int>

    /// The number of events between a request's arrival and its answer beyond which they aren't paired.
    private static let distanceMax = 2_000

    /// Returns the checks for the arrival of a request, the sending of an answer, or a leader's commit.
    static func checks(at index: Int, in events: EventWindow) -> Checks? {
        switch events[index].kind {
        case .delivered: return OutsideExchange(ofRequestAt: index, in: events)?.checks
        case .sent(let sent): return OutsideExchange(ofAnswer: sent, at: index, in: events)?.checks
        case .node(let node, let term, .raft(.committed(let committed))):
            guard let stored = committed.stored else { return nil }
            let majority = Checks.Subject.majorityStores(committed.to, stored: stored, voters: committed.voters)
            let steps = [
                Checks.Step(majority, stored > committed.voters / 2 ? .yes : .unknown),
                Checks.Step(.isOfOwnTerm(committed.to, entry: nil, own: term), .unknown),
            ]
            return Checks(
                node: node, term: term, title: Checks.title(ofCommit: committed.to, by: node, in: term), steps: steps,
                outcome: committed.outcome(on: node), indices: index..<index + 1)
        default: return nil
        }
    }

    private init?(ofRequestAt arrival: Int, in events: EventWindow) {
        guard let request = events.message(arrivingAt: arrival), request.message.isChecked else { return nil }
        for index in (arrival..<events.indices.upperBound).prefix(OutsideExchange.distanceMax) {
            guard case .sent(let sent) = events[index].kind, sent.answers(request) else { continue }
            self.init(request, sent, at: index)
            return
        }
        return nil
    }

    private init?(ofAnswer sent: MessageSent, at index: Int, in events: EventWindow) {
        let answer = sent.message
        for arrival in (events.indices.lowerBound..<index).reversed().prefix(OutsideExchange.distanceMax) {
            guard case .delivered(let delivered) = events[arrival].kind, delivered.from == answer.to,
                delivered.to == answer.from, let request = events.message(arrivingAt: arrival), sent.answers(request)
            else { continue }
            self.init(request, sent, at: index)
            return
        }
        return nil
    }

    private init(_ request: MessageSent, _ answer: MessageSent, at index: Int) {
        self.request = request.message
        self.answer = answer.message
        indices = index..<index + 1
    }

    private var isAccepted: Bool { answer.isGranted == true || answer.match != nil }

    private var checks: Checks {
        let node = request.to
        let outcome =
            if isAccepted {
                "\(node) answers yes."
            } else if answer.isRejection {
                "\(node) answers no."
            } else {
                "\(node)'s answer says neither yes nor no."
            }
        return Checks(
            node: node, term: answer.term, title: request.checksTitle, steps: steps,
            outcome: outcome + " Only its messages can be seen, not its checks.", indices: indices)
    }

    private var steps: [Checks.Step] {
        var steps: [Checks.Step] = []
        if request.isPreVote != true {
            if answer.term > request.term { return [Checks.Step(.termIsCurrent(request.term, own: answer.term), .no)] }
            // A program may name no term in its answer.
            steps.append(Checks.Step(.termIsCurrent(request.term, own: nil), isAccepted ? .yes : .unknown))
        }
        if request.kind == .voteRequest, let last = request.last {
            // A yes doesn't prove these: a program may leave them out.
            if request.isPreVote != true {
                steps.append(Checks.Step(.voteIsFree(in: request.term, for: request.from, given: nil), .unknown))
            }
            steps.append(Checks.Step(.logIsUpToDate(of: request.from, last: last, own: nil), .unknown))
        } else if let previous = request.previous, previous.index > .zero {
            steps.append(Checks.Step(.hasPrevious(previous, own: nil), .unknown))
        }
        return steps
    }
}

extension MessageSent {
    /// Whether this is the answer to `sent`: by its number, or else by what it repeats of the request.
    fileprivate func answers(_ sent: MessageSent) -> Bool {
        if let replyTo { return replyTo == sent.number }
        let answer = message
        let request = sent.message
        guard answer.from == request.to, answer.to == request.from, answer.term >= request.term else { return false }
        switch (request.kind, answer.kind) {
        case (.voteRequest, .voteResponse):
            guard (answer.isPreVote ?? false) == (request.isPreVote ?? false) else { return false }
            return answer.term == request.term || answer.isRejection
        case (.append, .appendResponse):
            guard let previous = request.previous, answer.term == request.term else { return false }
            return answer.rejected == previous.index
                || answer.match == previous.index.advanced(by: request.entries?.count ?? 0)
        default: return false
        }
    }
}
