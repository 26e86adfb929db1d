import RaftCore
import RaftEvents

/// Finds events that only repeat an earlier pre-vote of the same node. A node that doesn't know that it was removed
/// asks again at every election timeout, and is rejected each time (thesis §4.2.3).
package struct PreVoteRepeats: Sendable {
    /// A part of a pre-vote. The same part of a later pre-vote is equal to it.
    private enum Part: Hashable {
        case role(RoleName)
        case request(to: NodeID)
        case answer(by: NodeID, VoteCast.Rejection?)
        case count(voter: NodeID, isGranted: Bool)
    }

    /// The parts of each node's pre-votes since it last heard from a leader, changed its term or restarted.
    private var parts: [NodeID: Set<Part>] = [:]
    /// How often each node has started its election timer since its last pre-vote. A node that hears from no leader
    /// starts it once.
    private var timerStarts: [NodeID: Int] = [:]

    package init() {}

    /// Processes an event. Returns whether it repeats an event of an earlier pre-vote.
    package mutating func apply(_ event: Event) -> Bool {
        switch event.kind {
        case .sent(let sent):
            guard sent.message.kind == .voteRequest, sent.message.isPreVote == true else { return false }
            return isRepeat(.request(to: sent.message.to), of: sent.message.from)
        case .node(let node, _, .raft(let observation)): return apply(observation, of: node)
        case .node(let node, _, .started): parts[node] = nil
        case .began: self = PreVoteRepeats()
        default: break
        }
        return false
    }

    private mutating func apply(_ observation: Observation, of node: NodeID) -> Bool {
        switch observation {
        case .timerSet: timerStarts[node, default: 0] += 1
        case .termChanged: parts[node] = nil
        case .roleChanged(let change) where change.role == .precandidate:
            if timerStarts.updateValue(0, forKey: node) ?? 0 > 1 { parts[node] = nil }
            return isRepeat(.role(.precandidate), of: node)
        case .roleChanged(let change) where change.reason == .leaderDiscovered: parts[node] = nil
        case .roleChanged(let change) where change.reason == .electionLost: return isRepeat(.role(.follower), of: node)
        case .voteCast(let cast) where cast.isPreVote:
            return isRepeat(.answer(by: node, cast.reason), of: cast.candidate)
        case .voteCounted(let count) where count.isPreVote:
            return isRepeat(.count(voter: count.voter, isGranted: count.isGranted), of: node)
        default: break
        }
        return false
    }

    private mutating func isRepeat(_ part: Part, of candidate: NodeID) -> Bool {
        !parts[candidate, default: []].insert(part).inserted
    }
}
