import RaftCore
import RaftEvents

// The news of snapshots (paper §7).

extension NewsFinder {
    mutating func snapshotNews(in event: NodeEvent, of node: NodeState, _ state: ClusterState, _ calls: RecentCalls)
        -> [News]
    {
        switch event {
        case .snapshot(let step) where step.stage == .taken:
            guard effects.command == .snapshot, !effects.snapshots.contains(node.id) else {
                return state.load == nil && isNew(.snapshot, in: state)
                    ? [.tookSnapshot([node.id], step.last.index, isAsked: false)] : []
            }
            effects.snapshots.insert(node.id)
            return [.tookSnapshot(effects.snapshots, step.last.index, isAsked: true)]
        case .raft(.snapshotInstalled(let installed)):
            endRepair(of: node.id)
            let removal = lostTail(of: node.log, to: installed).map { removalNews($0, on: node, calls) }
            return [.installedSnapshot(node.id)] + (removal ?? [])
        default: return []
        }
    }

    mutating func snapshotNews(in message: RecordedMessage, _ state: ClusterState) -> [News] {
        guard message.kind == .snapshot, !message.isHeartbeat, let leader = state[message.from],
            let node = state[message.to], state.reaches(node, from: leader), isNew(.snapshotSent, in: state)
        else { return [] }
        return [.sentSnapshot(leader.id, to: node.id)]
    }

    /// Returns the entries of a discarded log that a snapshot can't include, because its leader won without them.
    private func lostTail(of log: LogState, to installed: SnapshotInstalled) -> Truncated? {
        guard let winner, winner.term == installed.last.term, log.end.term < winner.term else { return nil }
        let first = log.firstConflict(with: winner.log) ?? winner.log.last.next
        return log.term(at: first).map { Truncated(first: first, last: log.last, had: $0) }
    }
}
