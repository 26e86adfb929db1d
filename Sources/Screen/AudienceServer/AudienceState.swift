/// The state of the audience's web page: the question with its votes, and what the audience may do with the cluster.
package struct AudienceState: Sendable {
    /// A browser, identified by a random cookie.
    typealias Seat = String

    /// A question that is put to the vote.
    package struct Poll: Sendable {
        /// The number that identifies the question. Each vote repeats it.
        package let id: Int
        package let question: String
        package let choices: [String]
        /// Counts the votes on this question: 1 for the first, 2 after a discussion.
        package internal(set) var round = 1
        /// Whether voting is open.
        package internal(set) var isOpen = true
        /// When voting ends; `nil` without a countdown.
        package internal(set) var end: ContinuousClock.Instant?
        /// True once the votes are shown.
        var isRevealed = false
        /// In the class's own election: the candidate that asks each voter first; 0 if both requests are lost.
        var askers: [Seat: Int]?
        /// The right choice, counted from 1, once it is revealed.
        package internal(set) var answer: Int?
        /// The number of votes for each choice in the previous round; `nil` in the first.
        package internal(set) var before: [Int]?
        var votes: [Seat: Int] = [:]

        /// The number of voters in the class's own election; 0 for other questions.
        package var electorate: Int { askers?.count ?? 0 }

        /// The number of votes for each choice.
        package var counts: [Int] {
            votes.values.reduce(into: Array(repeating: 0, count: choices.count)) { $0[$1 - 1] += 1 }
        }
    }

    /// The audience's permissions on the cluster, as its page receives them.
    package struct Play: Encodable, Sendable {
        /// Whether the audience may use the cluster at all.
        package var isAllowed = false
        /// Whether keys and values can be any text.
        package var isFree = false
        /// The nodes that accept the audience's calls.
        package var nodes: [Int] = []
        /// The page with a cluster for each browser; `nil` while it isn't offered.
        package var ownCluster: OwnCluster.Offer?
        package var (keys, values) = (["x", "y", "z"], ["1", "2", "3", "4", "5"])

        package init() {}
    }

    /// The question that is asked now; `nil` while there is none.
    package var poll: Poll? { isAsking ? last : nil }
    /// The question that was asked last. It keeps its votes while it is hidden.
    private var last: Poll?
    private var isAsking = false
    package var play = Play()
    /// The number of the latest question. It starts at random, so that a page from another lecture can't vote.
    private var polls = Int.random(in: 0..<1_000_000_000)

    package init() {}

    /// Puts a question to the vote; `nil` hides the last one. If the last one is asked again, it continues with its
    /// votes, unless its answer was revealed.
    package mutating func ask(_ question: String?, choices: [String]) {
        isAsking = question != nil
        guard let question else { return }
        if let last, last.question == question, last.choices == choices, !last.isRevealed { return }
        polls += 1
        last = Poll(id: polls, question: question, choices: choices)
    }

    /// Makes the question an election among these voters, unless it is one already. Each is asked in a random order.
    ///
    /// - Parameter isSplit: Whether both candidates reach equally many first. Otherwise the first one reaches nine in ten.
    mutating func beginElection(among voters: Set<Seat>, isSplit: Bool) {
        guard poll != nil, last?.askers == nil else { return }
        let askers = voters.shuffled().enumerated().map { index, seat in
            let isLeftOver = isSplit && index == voters.count - 1 && index % 2 == 0
            return (seat, isLeftOver ? 0 : isSplit ? 1 + index % 2 : index % 10 == 9 ? 2 : 1)
        }
        last?.askers = Dictionary(uniqueKeysWithValues: askers)
    }

    /// Shows the answer and the votes, and ends the vote.
    package mutating func reveal(_ answer: Int?) {
        last?.answer = answer
        last?.isRevealed = true
        last?.isOpen = false
        last?.end = nil
    }

    /// Ends the vote at this moment; `nil` for now.
    package mutating func close(at end: ContinuousClock.Instant? = nil) {
        guard poll?.isOpen == true else { return }
        last?.isOpen = end != nil
        last?.end = end
    }

    /// Starts a second vote on the same question, after a discussion.
    package mutating func voteAgain() {
        guard var poll, !poll.isRevealed else { return }
        (poll.before, poll.votes, poll.isOpen, poll.end) = (poll.counts, [:], true, nil)
        poll.round += 1
        last = poll
    }

    /// Counts a vote. It replaces an earlier vote of the same seat.
    mutating func vote(_ choice: Int, for id: Int, round: Int, from seat: Seat) throws(AudienceRefusal) {
        guard let poll, poll.id == id, poll.round == round else { throw AudienceRefusal("This vote is over.") }
        guard poll.isOpen else { throw AudienceRefusal("Voting is closed.") }
        guard poll.choices.indices.contains(choice - 1) else { throw AudienceRefusal("There is no choice \(choice).") }
        guard poll.askers == nil || poll.askers?[seat] == choice else {
            throw AudienceRefusal("A node has one vote in a term, for the first candidate that asks.")
        }
        last?.votes[seat] = choice
    }

    /// Checks that the audience may make this call.
    func check(_ call: AudienceCall.Form) throws(AudienceRefusal) {
        guard play.isAllowed else { throw AudienceRefusal("The lecturer doesn't allow this now.") }
        if let node = call.node, !play.nodes.contains(node) { throw AudienceRefusal("There is no node \(node).") }
        guard ["get", "set"].contains(call.op) else { throw AudienceRefusal("Use get or set.") }
        let texts = [call.key] + (call.op == "set" ? [call.value ?? ""] : [])
        guard texts.allSatisfy({ !$0.isEmpty && $0.utf8.count <= 40 }) else {
            throw AudienceRefusal("Use 1 to 40 characters.")
        }
        let isListed = play.keys.contains(call.key) && (call.op == "get" || play.values.contains(call.value ?? ""))
        guard play.isFree || isListed else { throw AudienceRefusal("Choose from the list.") }
    }
}

/// The reason why a request is rejected, as a sentence for the page.
struct AudienceRefusal: Error, Hashable {
    var reason: String

    init(_ reason: String) { self.reason = reason }
}
