import RaftCore
import RaftEvents

// The news of elections.

extension Reporter {
    mutating func electionNews(in event: NodeEvent, of node: NodeState, term: Term, _ state: ClusterState) -> [News] {
        switch event {
        case .raft(.roleChanged(let change)): return news(in: change, of: node, term: term, state)
        case .raft(.voteCounted(let vote)) where vote.isGranted && !vote.isPreVote && vote.voter != node.id:
            voters[node.id, default: NodeSet()].insert(vote.voter)
            return []
        case .raft(.voteCast(let cast)) where cast.reason == .newerLog:
            return isNew(.refusal, in: state) ? [.refusedOlderLog(node.id, candidate: cast.candidate)] : []
        case .raft(.transfer(let step)) where step.stage == .timeoutNowSent:
            return isNew(.transfer, in: state) ? [.handedOver(node.id, to: step.target)] : []
        default: return []
        }
    }

    private mutating func news(in change: RoleChange, of node: NodeState, term: Term, _ state: ClusterState) -> [News] {
        switch change.role {
        case .precandidate:
            let topic: Topic = state.hasMajority(around: node.id) ? .preVote : .hopelessElection
            return change.reason == .electionTimeout && isNew(topic, in: state) ? [.askedForPreVotes(node.id)] : []
        case .candidate:
            voters[node.id] = nil
            let topic: Topic = state.hasMajority(around: node.id) ? .candidacy : .hopelessElection
            return isNew(topic, in: state)
                ? [.askedForVotes(node.id, term, hasTimedOut: change.reason == .electionTimeout)] : []
        case .leader:
            let voters = voters.removeValue(forKey: node.id) ?? NodeSet()
            return isNew(.victory, in: state) ? [.won(node.id, term, voters: voters)] : []
        case .follower:
            guard node.role == .leader, let reason = Picture.StepDownReason(change.reason, term: term) else {
                return []
            }
            return isNew(.stepDown, in: state) ? [.steppedDown(node.id, reason)] : []
        }
    }
}
