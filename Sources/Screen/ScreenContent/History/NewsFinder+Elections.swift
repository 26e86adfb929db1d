import RaftCore
import RaftEvents

// The news of elections.

extension NewsFinder {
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
            return campaigns.decide(term, winner: nil) + [.splitVote(term)]
        case .raft(.voteCast(let cast)) where !cast.isGranted && state.members.contains(node.id):
            campaigns.addRefusal(cast, by: node.id, among: state[cast.candidate]?.members ?? state.members)
            return news(ofRefusal: cast, by: node.id, state)
        case .raft(.transfer(let step)) where step.stage == .timeoutNowSent:
            return isNew(.transfer, in: state) ? [.handedOver(node.id, to: step.target)] : []
        case .raft(.transfer(let step)) where step.stage == .cancelled:
            return [.gaveUpTransfer(node.id, to: step.target)]
        default: return []
        }
    }

    /// The first refusal for a reason gets a line, to which the others of the same election are added.
    private mutating func news(ofRefusal cast: VoteCast, by voter: NodeID, _ state: ClusterState) -> [News] {
        guard let reason = News.Refusal(cast) else { return [] }
        let topic = Topic.refusal(cast.candidate, reason, isPreVote: cast.isPreVote)
        let term = cast.isPreVote ? nil : cast.forTerm
        var (refusers, time): (NodeSet, Instant) = ([voter], state.now)
        if !isNew(topic, in: state) {
            guard let line = refusalLines[topic], case .refusedVote(let others, _, term, _) = line.news,
                !others.contains(voter), state.now - line.at <= NewsFinder.mergedTimeMax
            else { return [] }
            (refusers, time) = (others.with(voter), line.at)
        }
        let news = News.refusedVote(refusers, candidate: cast.candidate, term, reason)
        refusalLines[topic] = (news, time)
        return [news]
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
            laggards = NodeSet()
            // Too few names would read as a victory without a majority.
            let seen = voters.removeValue(forKey: node.id) ?? NodeSet()
            let isComplete = (node.members ?? state.members).isMajority(seen.with(node.id))
            let victory = News.won(node.id, term, voters: isComplete ? seen : NodeSet())
            return campaigns.decide(term, winner: node.id) + [victory]
        case .follower:
            guard node.role == .leader else { return campaigns.end(of: node.id, before: term) }
            return campaigns.end(before: term) + [.steppedDown(node.id, change.reason, term)]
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

extension News.Refusal {
    /// Returns `nil` for a reason that the line of the lost election covers.
    fileprivate init?(_ cast: VoteCast) {
        switch cast.reason {
        case .newerLog: self = cast.last.term < cast.own.term ? .olderTerm : .shorterLog
        case .leaderAlive where cast.isPreVote && cast.leader != nil: self = .hasLeader
        default: return nil
        }
    }
}

extension ClusterState {
    /// Whether a term has several candidates, and the votes that each has or can still ask for are no majority.
    fileprivate func isSplit(_ term: Term) -> Bool {
        let candidates = nodes.filter { $0.term == term && $0.vote == $0.id }
        guard candidates.count > 1, keepsAllRules else { return false }
        return candidates.allSatisfy { candidate in
            let voters = nodes.filter { node in
                if node.term == term, let vote = node.vote { return vote == candidate.id }
                return node.isAwake && !link(from: candidate.id, to: node.id).isCut
            }
            return candidate.role != .leader && !members.isMajority(NodeSet(voters.map { $0.id }))
        }
    }
}
