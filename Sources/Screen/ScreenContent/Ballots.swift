import RaftCore
import RaftEvents

/// The answers that each node has counted since it last asked for votes or pre-votes.
struct Ballots: Sendable {
    private var answers: [NodeID: (yes: NodeSet, no: NodeSet)] = [:]

    mutating func apply(_ event: NodeEvent, of node: NodeID) {
        switch event {
        case .raft(.voteCounted(let vote)):
            var ballot = answers[node] ?? (yes: NodeSet(), no: NodeSet())
            if vote.isGranted { ballot.yes.insert(vote.voter) } else { ballot.no.insert(vote.voter) }
            answers[node] = ballot
        case .raft(.roleChanged), .raft(.termChanged), .started, .stopped: answers[node] = nil
        default: break
        }
    }

    /// Returns the tally of a node that asks; `nil` if it has counted answers that weren't observed.
    func tally(of node: NodeState, in state: ClusterState) -> Tally? {
        guard state.shows(.messages) else { return nil }
        let ballot = answers[node.id] ?? (yes: NodeSet(), no: NodeSet())
        // A candidate's own vote counts once it is on disk. A pre-vote needs no disk.
        let yes = node.role == .precandidate ? ballot.yes.with(node.id) : ballot.yes
        let tally = Tally(node.members ?? state.members, yes: yes, no: ballot.no)
        return tally.yes.count < node.votes?.votes ?? 0 ? nil : tally
    }
}

extension RecentEvents {
    /// Returns the votes or the pre-votes that a node has counted; `nil` if they are unknown.
    package func votes(of node: NodeState, in state: ClusterState) -> Tally? { ballots.tally(of: node, in: state) }
}
