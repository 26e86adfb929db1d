import KeyValue
import RaftCore
import RaftEvents

// The claims that say why nothing moves, or why the same thing keeps happening.

extension ClusterView {
    var standstills: [Picture.Claim] { [disturbance, refusal, climb, loss, slowness].compactMap { $0 } + obstacles }

    private func has(_ option: String) -> Bool { state.settings?.options.contains(option) == true }

    /// A removed node doesn't learn of its removal, and times out (paper, end of §6).
    private var disturbance: Picture.Claim? {
        guard let id = recent.removedCandidate, let node = state[id], state.canDisturb(node, recent) else { return nil }
        return .disturbs(id)
    }

    /// A voter that hears its leader helps no other node to start an election (thesis §4.2.3, §9.6).
    private var refusal: Picture.Claim? {
        guard !recent.loyalVoters.isEmpty, let leader = state.leader, leader.isAwake else { return nil }
        for node in state.nodes where node.isAwake && node.leader == nil {
            let voters = recent.loyalVoters[node.id, default: []].filter {
                state[$0]?.leader == leader.id && !state.link(from: leader.id, to: $0).isCut
            }
            if !voters.isEmpty { return .refusedForLeader(node.id, by: NodeSet(voters), leader: leader.id) }
        }
        return nil
    }

    /// Without PreVote, each attempt starts a term (paper §5.2).
    private var climb: Picture.Claim? {
        guard recent.peaks.term > latestLedTerm, !has("prevote"), !state.isForeign else { return nil }
        let led = latestLedTerm
        let nodes = state.nodes.filter { node in
            node.isAwake && node.role != .leader && node.term > led && !node.isOutside && !node.isTimerHeld
                && !state.hasMajority(around: node.id)
        }
        return nodes.contains { $0.vote == $0.id } ? .termClimbs(NodeSet(nodes.map { $0.id })) : nil
    }

    private var loss: Picture.Claim? {
        guard state.links.values.contains(where: { $0.loss > 0 && !$0.isCut }) else { return nil }
        let lossy = state.links.filter { $0.value.loss > 0 }
        return .messagesLost(LinkWords(Set(lossy.keys), in: state), isTotal: lossy.values.allSatisfy { $0.loss >= 1 })
    }

    var slowness: Picture.Claim? {
        guard !state.isForeign, state.nodes.count > 1, let timeout = state.settings?.electionTimeout.first else {
            return nil
        }
        if heartbeat > timeout { return .tooSlow(isHeartbeat: true) }
        let slow = state.links.values.count { $0.latencyMin + $0.latencyMax > timeout }
        return slow * 2 > state.nodes.count * (state.nodes.count - 1) ? .tooSlow(isHeartbeat: false) : nil
    }

    /// Faults that stop no node and cut no link.
    private var obstacles: [Picture.Claim] {
        let held = Set(state.links.lazy.filter { $0.value.isHeld && !$0.value.isCut }.map { $0.key })
        let stalled = NodeSet(state.nodes.lazy.filter { $0.disk == .stall && $0.isAwake }.map { $0.id })
        return (held.isEmpty ? [] : [.messagesHeld(LinkWords(held, in: state))])
            + (stalled.isEmpty ? [] : [.disksStall(stalled)])
    }

    /// Without a no-op, a new leader can commit nothing until a client writes (paper §5.4.2, §8).
    func waitForWrite(of leader: NodeState) -> Picture.Claim? {
        guard let input = context.electionInput, !state.isForeign, leader.log.end.term < leader.term,
            state.canReachMajority(leader)
        else { return nil }
        if state.openCalls.contains(where: { $0.request.readMode?.isLinearizable == true }) {
            return .readWaitsForWrite(leader.id, leader.term, input)
        }
        return leader.commit < leader.log.last ? .waitsForWrite(leader.id, leader.term, input) : nil
    }
}

extension ClusterState {
    /// Whether a removed node takes itself for a voter, and nothing guards the members against its elections.
    func canDisturb(_ node: NodeState, _ recent: RecentEvents) -> Bool {
        guard settings?.mode == .paper, !isForeign, !recent.hasSalvage, node.isAwake, !node.isOutside, !node.isTimerHeld
        else {
            return false
        }
        let members = members
        let isCommitted = nodes.contains { $0.members == members && $0.isRunning && $0.membersIndex <= $0.commit }
        return isCommitted && !members.contains(node.id)
            && members.electorate.contains { !link(from: node.id, to: $0).isCut }
    }
}
