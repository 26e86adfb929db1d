import RaftCore
import RaftEvents

/// The latest campaign of each node, until the history has said what became of it.
struct Campaigns: Sendable {
    private var open: [NodeID: LostElections] = [:]
    /// The latest term for which the history has reported a winner or a split vote.
    private var decided = Term.zero

    /// Returns the news of the node's previous campaign.
    mutating func add(_ node: NodeID, in term: Term) -> [News] {
        guard term > decided else { return [] }
        defer { open[node] = LostElections(node, in: term) }
        return end(of: node, before: term)
    }

    mutating func addRefusal(_ cast: VoteCast, by voter: NodeID, among members: Configuration) {
        guard !cast.isPreVote, open[cast.candidate]?.terms.lowerBound == cast.forTerm else { return }
        open[cast.candidate]?.addRefusal(by: voter, cast.reason, among: members)
    }

    /// Returns the news of a node's campaign before a term, and forgets it.
    mutating func end(of node: NodeID, before term: Term) -> [News] {
        end { $0.candidates == [node] && $0.terms.lowerBound < term }
    }

    /// Returns the news of all campaigns before a term, and forgets them.
    mutating func end(before term: Term) -> [News] { end { $0.terms.lowerBound < term } }

    /// Returns the news of the campaigns that the outcome of a term has ended, and forgets them.
    ///
    /// - Parameter winner: `nil` after a split vote, whose own line covers the candidates of that term.
    mutating func decide(_ term: Term, winner: NodeID?) -> [News] {
        decided = max(decided, term)
        open = open.filter { node, campaign in campaign.terms.lowerBound != term || winner != nil && node != winner }
        return end(before: term.next)
    }

    private mutating func end(where hasEnded: (LostElections) -> Bool) -> [News] {
        guard let lost = LostElections.sum(of: open.values.filter(hasEnded)) else { return [] }
        open = open.filter { !hasEnded($0.value) }
        return [.campaignedInVain(lost)]
    }
}
