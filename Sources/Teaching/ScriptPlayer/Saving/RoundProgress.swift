import RaftCore
import RaftEvents

/// How far a round had got when a command interrupted it. Nodes that a fault keeps out of the round aren't listed.
final class RoundProgress: Sendable {
    let round: Round
    /// The message that the command was about; `nil` for a fault.
    let part: Round.Part?
    let isFresh: Bool
    /// True if the write was committed, or the election won.
    let isDecided: Bool
    /// True if another node was asking for votes or pre-votes, or had won the same term.
    let hasRival: Bool
    /// The requests whose latency was over, by their numbers. They may have left their link, and then survive a fault.
    let dueRequests: [UInt64]
    /// The nodes that didn't have the request yet.
    let unreached: [NodeID]
    /// The nodes whose answer hadn't arrived yet.
    let answering: [NodeID]
    /// The nodes whose answer had arrived.
    let counted: [NodeID]

    private enum Stage {
        case unreached
        case answering
        case counted
    }

    init(of round: Round, about message: RecordedMessage?, in state: ClusterState) {
        self.round = round
        part = message.flatMap { round.part(of: $0, in: state) }
        isFresh = round.isFresh(in: state)
        switch round.subject {
        case .write(_, let index, _, _): isDecided = index <= state[round.node]?.commit ?? .zero
        case .election: isDecided = state[round.node]?.role == .leader
        }
        let others = state.nodes.filter { $0.isRunning && $0.id != round.node }
        hasRival = others.contains { $0.role == .leader ? $0.term >= round.term : $0.role != .follower }
        let due = state.inFlight.all.map { $0.sent }.filter { $0.due ?? .zero <= state.now }
        dueRequests = due.filter { round.part(of: $0.message, in: state) == .request(to: $0.message.to) }.map {
            $0.number
        }
        let peers = state.nodes.filter { peer in
            let links = [state.link(from: round.node, to: peer.id), state.link(from: peer.id, to: round.node)]
            let isAwake = peer.isRunning && !peer.isPaused
            return isAwake && peer.id != round.node && !links.contains { $0.isCut || $0.isHeld }
        }
        let flying = state.inFlight.all.compactMap { round.part(of: $0.sent.message, in: state) }
        func nodes(at stage: Stage) -> [NodeID] {
            peers.filter { RoundProgress.stage(of: $0, in: round, flying, state) == stage }.map { $0.id }
        }
        unreached = nodes(at: .unreached)
        answering = nodes(at: .answering)
        counted = nodes(at: .counted)
    }

    private static func stage(of peer: NodeState, in round: Round, _ flying: [Round.Part], _ state: ClusterState)
        -> Stage
    {
        switch round.subject {
        case .write(_, let index, _, _):
            guard peer.log.term(at: index) == round.term else { return .unreached }
            return index <= state[round.node]?.peers[peer.id]?.match ?? .zero ? .counted : .answering
        case .election:
            if flying.contains(.answer(from: peer.id)) { return .answering }
            if round.voters.contains(peer.id) { return .counted }
            return peer.term == round.term && peer.vote == round.node ? .answering : .unreached
        }
    }
}
