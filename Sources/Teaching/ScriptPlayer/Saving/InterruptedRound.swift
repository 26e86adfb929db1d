import ClusterControl
import RaftCore
import RaftEvents
import Script

/// The commands that have interrupted one round.
struct InterruptedRound {
    /// The progress at the last of them, and its time.
    let progress: RoundProgress
    let at: Instant
    /// As in the progress, but a request that had already left its link counts as arrived.
    let unreached: [NodeID]
    let answering: [NodeID]
    /// The action on each message, by the node at its other end.
    private(set) var requests: [(peer: NodeID, action: MessageAction)] = []
    private(set) var answers: [(peer: NodeID, action: MessageAction)] = []
    private(set) var announcements: [(peer: NodeID, action: MessageAction)] = []
    private(set) var faults: [Statement.Kind] = []

    init?(_ steps: ArraySlice<Transcript.Step>) {
        guard let last = steps.last, let progress = last.progress else { return nil }
        self.progress = progress
        at = last.at
        unreached = progress.unreached.filter { !last.lateArrivals.contains($0) }
        answering = progress.answering + progress.unreached.filter { last.lateArrivals.contains($0) }
        for step in steps where step.command.name != .step {
            switch (step.command, step.progress?.part) {
            case (.messages(let action, _), .request(let peer)?): requests.append((peer, action))
            case (.messages(let action, _), .answer(let peer)?): answers.append((peer, action))
            case (.messages(let action, _), .announcement(let peer)?): announcements.append((peer, action))
            default: faults.append(.command(step.command))
            }
        }
    }

    /// Returns those of the nodes whose request and answer the commands have left alone.
    func untouched(_ nodes: [NodeID]) -> [NodeID] {
        nodes.filter { node in !(requests + answers).contains { $0.peer == node } }
    }

    func link(to peer: NodeID) -> ClusterState.LinkID { ClusterState.LinkID(from: progress.round.node, to: peer) }
    func link(from peer: NodeID) -> ClusterState.LinkID { ClusterState.LinkID(from: peer, to: progress.round.node) }
}
