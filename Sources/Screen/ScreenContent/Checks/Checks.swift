import RaftCore
import RaftEvents

/// The checks that a node has made for one decision, in their order (paper, Figure 2).
///
/// No rule is evaluated here. Each answer is one that the node has reported, or that follows from the node going on
/// to the next check. For another program's node, it is one that its messages prove.
package struct Checks: Hashable, Sendable {
    package let node: NodeID
    /// The node's term after the decision.
    package let term: Term
    package let title: String
    package let steps: [Step]
    /// The result of the decision, in a sentence.
    package let outcome: String
    /// The timeline indices of the decision's events.
    package let indices: Range<Int>

    package struct Step: Hashable, Sendable {
        package let subject: Subject
        package let answer: Answer
    }

    package enum Answer: Hashable, Sendable {
        case yes, no
        /// The step is an action, not a question.
        case done
        /// The rule is switched off, and the node has reported that it would have changed this decision.
        case skipped
        /// The rule is switched off, so the node didn't ask.
        case off
        /// The node's messages don't prove an answer.
        case unknown
    }

    /// A question or an action, with its numbers. A number is `nil` if the node hasn't reported it.
    package enum Subject: Hashable, Sendable {
        /// Whether the request's term is at least the node's own (§5.1).
        case termIsCurrent(Term, own: Term?)
        /// Whether the term that a pre-vote proposes is later than the node's own (thesis §9.6).
        case termIsLater(Term, own: Term)
        case adoptsTerm(Term)
        /// Whether no leader is alive or may hold a lease (thesis §4.2.3).
        case noLeaderIsAlive(NodeID?)
        case mayVote
        case isMember(NodeID)
        case voteIsFree(in: Term, for: NodeID, given: NodeID?)
        case logIsUpToDate(of: NodeID, last: LogPosition, own: LogPosition?)
        /// Whether the node has the entry before the new ones. `own` is the term of its entry at that index.
        case hasPrevious(LogPosition, own: Term?)
        case removes(Truncated)
        case appends(Range<LogIndex>)
        /// The follower's commit index rises.
        case commits(upTo: LogIndex, leader: LogIndex)
        case majorityVotes(Int, needed: Int)
        case majorityStores(LogIndex, stored: Int, voters: Int)
        case isOfOwnTerm(LogIndex, entry: Term?, own: Term)
        /// A rule that has no question of its own in this decision.
        case skips(Skipped)
    }

    /// Returns the checks to which the event at `index` belongs: the arrival of a message, or a node's report.
    ///
    /// - Parameter rulesOff: The names of the rules that were off at that moment.
    package init?(at index: Int, in events: EventWindow, showsDecisions: Bool, rulesOff: [String]) {
        guard events.indices.contains(index) else { return nil }
        let checks =
            showsDecisions
            ? ReportedTurn(around: index, in: events, rulesOff: rulesOff)?.checks
            : OutsideExchange.checks(at: index, in: events)
        guard let checks else { return nil }
        self = checks
    }

    init(node: NodeID, term: Term, title: String, steps: [Step], outcome: String, indices: Range<Int>) {
        self.node = node
        self.term = term
        self.title = title
        self.steps = steps
        self.outcome = outcome
        self.indices = indices
    }
}

extension Checks.Step {
    init(_ subject: Checks.Subject, _ answer: Checks.Answer) { self.init(subject: subject, answer: answer) }
}

extension RecordedMessage {
    /// Whether its receiver checks it by the rules of Figure 2 or Figure 13.
    var isChecked: Bool { kind == .voteRequest || isFromLeader }

    /// The title of its receiver's checks.
    var checksTitle: String {
        let request =
            switch kind {
            case .voteRequest where isPreVote == true: "question for a pre-vote for term \(term)"
            case .voteRequest: "request for a vote in term \(term)"
            case .snapshot: "snapshot, sent in term \(term)"
            default: "\(isHeartbeat ? "heartbeat" : entryRange.inWords), sent in term \(term)"
            }
        return "\(to) checks \(from)'s \(request)"
    }
}

extension Range<LogIndex> {
    /// `entry 3`, `entries 3 to 5`.
    var inWords: String {
        if isEmpty { return "entries" }
        return upperBound == lowerBound.next ? "entry \(lowerBound)" : "entries \(lowerBound) to \(upperBound.previous)"
    }
}
