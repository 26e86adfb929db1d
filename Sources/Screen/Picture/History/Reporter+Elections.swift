import RaftCore
import RaftEvents

// The news of elections.

extension Reporter {
    mutating func electionNews(
        in event: NodeEvent, of node: NodeState, term: Term, _ state: ClusterState
    ) -> [News] {
        switch event {
        case .raft(.roleChanged(let change)): return news(in: change, of: node, term: term, state)
        case .raft(.voteCounted(let vote)) where vote.isGranted && !vote.isPreVote && vote.voter != node.id:
            voters[node.id, default: NodeSet()].insert(vote.voter)
            return []
        case .raft(.voteCounted(let vote)) where !vote.isGranted && !vote.isPreVote && term == election:
            guard state.isSplit(term), isNew(.splitVote(term), in: state) else { return [] }
            return campaigns.end(before: term, isDecided: true) + [.splitVote(term)]
        case .raft(.voteCast(let cast)) where cast.reason == .newerLog && state.members.contains(node.id):
            let refusal = News.refusedOlderLog(node.id, candidate: cast.candidate, cast.isPreVote ? nil : cast.forTerm)
            return isNew(.refusal, in: state) ? [refusal] : []
        case .raft(.transfer(let step)) where step.stage == .timeoutNowSent:
            return isNew(.transfer, in: state) ? [.handedOver(node.id, to: step.target)] : []
        case .raft(.transfer(let step)) where step.stage == .cancelled:
            return [.gaveUpTransfer(node.id, to: step.target)]
        default: return []
        }
    }

    private mutating func news(in change: RoleChange, of node: NodeState, term: Term, _ state: ClusterState) -> [News] {
        switch change.role {
        case .precandidate:
            // A removed node asks until it knows that its removal is committed (thesis §4.2.2).
            guard !node.isOutside || step != nil else { return [] }
            // After many failed elections, their pre-votes are no news either.
            guard step != nil || election.map({ $0 >= term }) ?? true else { return [] }
            let topic: Topic = state.hasMajority(around: node.id) ? .preVote(term) : .hopelessPreVote
            return change.reason == .electionTimeout && isNew(topic, in: state) ? [.askedForPreVotes(node.id)] : []
        case .candidate:
            voters[node.id] = nil
            let failure = campaigns.add(node.id, in: term)
            guard isNew(candidate: node.id, in: term, state) else { return failure }
            if node.disk != .ok { return failure + [.stalledAsCandidate(node.id, term, node.disk)] }
            return failure + [.askedForVotes(node.id, term, hasTimedOut: change.reason == .electionTimeout)]
        case .leader:
            election = nil
            winner = (term, node.log)
            // The repairs of the leader before it will never end.
            refusals = [:]
            let victory = News.won(node.id, term, voters: voters.removeValue(forKey: node.id) ?? NodeSet())
            return campaigns.end(before: term, isDecided: true) + [victory]
        case .follower:
            guard node.role == .leader else { return campaigns.end(of: node.id, before: term) }
            return campaigns.end(before: term, isDecided: false) + [.steppedDown(node.id, change.reason, term)]
        }
    }

    /// The first two candidates of a term are news, unless elections keep failing.
    private mutating func isNew(candidate: NodeID, in term: Term, _ state: ClusterState) -> Bool {
        guard state.hasMajority(around: candidate) else { return isNew(.hopelessElection, in: state) }
        guard isNew(.firstCandidate(term), in: state) else { return term == election && isNew(.rival(term), in: state) }
        guard isNew(.election, in: state) else { return false }
        election = term
        return true
    }
}

/// The latest term in which each node was a candidate, until the history has said what became of it.
struct Campaigns: Sendable {
    private var terms: [NodeID: Term] = [:]
    /// The latest term whose election the history has told.
    private var decided = Term.zero

    /// Returns the news of the node's previous campaign.
    mutating func add(_ node: NodeID, in term: Term) -> [News] {
        guard term > decided else { return [] }
        defer { terms[node] = term }
        return end(of: node, before: term)
    }

    /// Returns the news of a node's campaign before a term, and forgets it.
    mutating func end(of node: NodeID, before term: Term) -> [News] {
        guard let lost = terms[node], lost < term else { return [] }
        terms[node] = nil
        return [.campaignedInVain([node], count: 1, lost...lost)]
    }

    /// Returns the news of the campaigns before a term, and forgets them.
    ///
    /// - Parameter isDecided: True to forget the campaigns of that term, too.
    mutating func end(before term: Term, isDecided: Bool) -> [News] {
        let failed = terms.filter { $0.value < term }
        if isDecided { decided = max(decided, term) }
        terms = terms.filter { $0.value >= term && $0.value > decided }
        guard let first = failed.values.min(), let last = failed.values.max() else { return [] }
        return [.campaignedInVain(NodeSet(failed.keys), count: failed.count, first...last)]
    }
}

extension ClusterState {
    /// Whether a term has several candidates, and the votes that each has or can still ask for are no majority.
    fileprivate func isSplit(_ term: Term) -> Bool {
        let candidates = nodes.filter { $0.term == term && $0.vote == $0.id }
        guard candidates.count > 1, !isDerived, settings?.rulesOff.isEmpty != false else { return false }
        return candidates.allSatisfy { candidate in
            let voters = nodes.filter { node in
                if node.term == term, let vote = node.vote { return vote == candidate.id }
                return node.isAwake && !link(from: candidate.id, to: node.id).isCut
            }
            return candidate.role != .leader && !members.isMajority(NodeSet(voters.map { $0.id }))
        }
    }
}
