import RaftCore

// The checks of a node that counts: a leader its copies (paper §5.3, §5.4.2), and a candidate its votes (§5.2).

extension ReportedTurn {
    var commitChecks: Checks? {
        first { report in
            switch report {
            case .committed(let committed): committed.stored.map { checks(of: committed, stored: $0) }
            case .heldBack(let held): checks(of: held)
            default: nil
            }
        }
    }

    private func checks(of committed: Committed, stored: Int) -> Checks {
        let index = committed.to
        let steps = [
            Checks.Step(.majorityStores(index, stored: stored, voters: committed.voters), passed(.majorityCommits)),
            Checks.Step(
                .isOfOwnTerm(index, entry: skip(of: .commitOnlyOwnTerm)?.entry?.term, own: term),
                passed(.commitOnlyOwnTerm)),
        ]
        return checks(Checks.title(ofCommit: index, by: node, in: term), steps, outcome: committed.outcome(on: node))
    }

    private func checks(of held: HeldBack) -> Checks {
        let steps = [
            Checks.Step(
                .majorityStores(held.index, stored: held.stored, voters: held.voters), passed(.majorityCommits)),
            Checks.Step(.isOfOwnTerm(held.index, entry: held.entryTerm, own: term), .no),
        ]
        let outcome = "\(node) doesn't commit entry \(held.index) until an entry of term \(term) is on a majority."
        return checks(Checks.title(ofCommit: held.index, by: node, in: term), steps, outcome: outcome)
    }

    var countChecks: Checks? {
        guard let counted = first({ if case .voteCounted(let counted) = $0 { counted } else { nil } }) else {
            return nil
        }
        let change = first { if case .roleChanged(let change) = $0 { change.reason } else { nil } }
        let isWon = change == .electionWon || change == .preVoteWon
        let answer = counted.voter == node ? "its own vote" : "\(counted.voter)'s \(counted.isGranted ? "yes" : "no")"
        let title = "\(node) counts its \(counted.isPreVote ? "pre-votes" : "votes in term \(term)"), after \(answer)"
        let outcome =
            switch change {
            case .electionWon: "\(node) leads term \(term)."
            case .preVoteWon: "\(node) starts an election for term \(term)."
            case .electionLost: "\(node) gives up: too many nodes have refused."
            default: "\(node) waits for more answers."
            }
        let step = Checks.Step(
            .majorityVotes(counted.votes, needed: counted.needed), isWon ? passed(.majorityElects) : .no)
        return checks(title, [step], outcome: outcome)
    }
}

extension Checks {
    static func title(ofCommit index: LogIndex, by node: NodeID, in term: Term) -> String {
        "\(node), the leader of term \(term), decides whether to commit entry \(index)"
    }
}

extension Committed {
    func outcome(on node: NodeID) -> String {
        "\(node) commits entry \(to)" + (from.next < to ? ", and with it all entries before it." : ".")
    }
}
