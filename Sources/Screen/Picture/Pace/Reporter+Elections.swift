import RaftCore
import RaftEvents

// The news of elections.

extension Reporter {
    mutating func electionNews(
        in event: NodeEvent, of node: NodeState, term: Term, _ state: ClusterState, _ recent: RecentEvents
    ) -> [News] {
        switch event {
        case .raft(.roleChanged(let change)) where change.role == .candidate && state.canDisturb(node, recent):
            voters[node.id] = nil
            return isNew(.disturbance, in: state) ? [.disturbed(node.id)] : []
        case .raft(.roleChanged(let change)): return news(in: change, of: node, term: term, state)
        case .raft(.voteCounted(let vote)) where vote.isGranted && !vote.isPreVote && vote.voter != node.id:
            voters[node.id, default: NodeSet()].insert(vote.voter)
            return []
        case .raft(.voteCounted(let vote)) where !vote.isGranted && !vote.isPreVote && term == election:
            return state.isSplit(term) && isNew(.splitVote(term), in: state) ? [.splitVote(term)] : []
        case .raft(.voteCast(let cast)) where cast.reason == .newerLog:
            return isNew(.refusal, in: state) ? [.refusedOlderLog(node.id, candidate: cast.candidate)] : []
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
            let topic: Topic = state.hasMajority(around: node.id) ? .preVote(term) : .hopelessElection
            return change.reason == .electionTimeout && isNew(topic, in: state) ? [.askedForPreVotes(node.id)] : []
        case .candidate:
            voters[node.id] = nil
            guard isNew(candidate: node.id, in: term, state) else { return [] }
            return [.askedForVotes(node.id, term, hasTimedOut: change.reason == .electionTimeout)]
        case .leader:
            election = nil
            winner = (term, node.log)
            // The repairs of the leader before it will never end.
            refusals = [:]
            waitingOutcomes = []
            let voters = voters.removeValue(forKey: node.id) ?? NodeSet()
            if let vote = droppedVote, vote.to == node.id, vote.term == term, !voters.contains(vote.from) {
                return [.wonAnyway(node.id, term, voters: voters, without: vote.from)]
            }
            return isNew(.victory, in: state) ? [.won(node.id, term, voters: voters)] : []
        case .follower:
            guard node.role == .leader, let reason = Picture.StepDownReason(change.reason, term: term) else {
                return []
            }
            return isNew(.stepDown, in: state) ? [.steppedDown(node.id, reason)] : []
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
