import KeyValue
import RaftCore
import RaftEvents

// The events at which Left and Right stop outside the details, both in the past and while the clock is frozen.

extension Event {
    /// Whether the picture or the history shows something new after this event, which `state` doesn't include yet.
    ///
    /// - Parameter lines: The event's lines in the history.
    package func isChange(with lines: [History.Line], before state: ClusterState) -> Bool {
        // A step gives even a routine loss a line, and a node that is down would cost a press in each round.
        if case .lost(let lost) = kind, state.rate == 0, lost.reason == .unreachable { return false }
        if lines.contains(where: { !$0.news.isCommand && !$0.news.isStep }) { return true }
        switch kind {
        case .called, .returned, .violation: return true
        // A user who steps would otherwise never get to see the heartbeats of an idle cluster.
        case .sent(let sent): return state.rate == 0 && sent.message.kind == .append
        case .stepped(let step): return step.message == nil && step.from == nil
        case .node(_, _, .started), .node(_, _, .stopped): return true
        case .node(let id, _, .raft(let observation)): return state[id].map(observation.changes) ?? false
        default: return false
        }
    }

    /// False if this event follows at once from the one before it, as a node's answer follows from a request.
    package func beginsTurn(after previous: Event) -> Bool {
        switch kind {
        case .delivered, .command, .stepped, .began: true
        case .called(let call) where call.owner != .user: true
        case .node(let id, _, .raft(let observation)) where observation.beginsElection:
            if case .node(id, _, _) = previous.kind { at > previous.at } else { true }
        default: at - previous.at > ClusterState.diskTime
        }
    }
}

extension Observation {
    /// A candidate reports its new term first, and then its role. A pre-vote has no new term.
    fileprivate var beginsElection: Bool {
        switch self {
        case .termChanged(let change): change.peer == nil
        case .roleChanged(let change): change.reason == .electionTimeout
        default: false
        }
    }

    /// Whether a node's tile or its log looks different afterwards.
    fileprivate func changes(_ node: NodeState) -> Bool {
        switch self {
        case .termChanged, .roleChanged, .voteCast, .voteCounted, .appended, .truncated, .appendRejected, .committed,
            .readRound, .compacted, .snapshotInstalled, .skipped, .halted:
            return true
        case .progressed(let progress):
            guard let before = node.peers[progress.peer] else { return false }
            // The leader's tally counts only the copies of entries that aren't committed.
            return progress.next < before.next || progress.match > max(before.match, node.commit)
        default: return false
        }
    }
}
