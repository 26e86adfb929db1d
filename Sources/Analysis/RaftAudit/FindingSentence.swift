import RaftCore

/// The sentences of findings, shared by the audit and the exhaustive exploration of small clusters.
package enum FindingSentence {
    /// Two leaders in one term (paper §5.2).
    package static func twoLeaders(_ one: NodeID, _ other: NodeID, in term: Term) -> String {
        one == other ? "\(one) became leader of term \(term) twice" : "\(one) and \(other) both lead term \(term)"
    }

    /// Two votes of one node in one term (paper §5.2).
    package static func twoVotes(of voter: NodeID, for one: NodeID, and other: NodeID, in term: Term) -> String {
        "\(voter) voted for \(one) and for \(other) in term \(term)"
    }

    /// A vote of a node that has voted for itself, as its requests show (paper §5.2).
    static func candidateVote(of voter: NodeID, for other: NodeID, in term: Term) -> String {
        "\(voter) asked for votes in term \(term), but voted for \(other) in it"
    }

    /// A leader without a committed entry (paper §5.4).
    package static func missingEntry(
        _ index: LogIndex, of entry: Term, committedIn committed: Term, on leader: NodeID, leading term: Term
    ) -> String {
        "\(leader) leads term \(term) without entry \(index) of term \(entry), which was committed in term \(committed)"
    }

    /// Two committed entries at one index (paper §5.4.3).
    package static func otherEntry(_ index: LogIndex, of entry: Term, on node: NodeID, committed: Term) -> String {
        "\(node) commits entry \(index) of term \(entry), but a different entry \(index) of term \(committed) is committed"
    }

    /// A leader that removes an entry of its own log (paper §5.3).
    package static func removedEntry(_ index: LogIndex, by leader: NodeID, in term: Term) -> String {
        "\(leader) removed entry \(index) while it led term \(term)"
    }

    /// A term that decreased (paper Figure 2).
    package static func decreasedTerm(of node: NodeID, from: Term, to: Term) -> String {
        "the term of \(node) decreased from \(from) to \(to)"
    }

    /// A commit index that decreased (paper Figure 2).
    package static func decreasedCommit(of node: NodeID, from: LogIndex, to: LogIndex) -> String {
        "the commit index of \(node) decreased from \(from) to \(to)"
    }
}
