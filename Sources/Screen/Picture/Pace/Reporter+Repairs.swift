import KeyValue
import RaftCore
import RaftEvents

// The news of restarts, repairs and snapshots. Of several followers that are repaired at once, one is reported.

extension Reporter {
    mutating func repairNews(in event: NodeEvent, of node: NodeState, _ state: ClusterState, _ calls: RecentCalls)
        -> [News]
    {
        switch event {
        case .started(let started) where !node.isStarting && started.isSeenAgain != true:
            return isNew(.restart, in: state) ? [.restarted(node.id)] : []
        case .raft(.appendRejected(let rejected)) where !rejected.isEarlierTerm:
            guard isNew(.rejection, in: state) else { return [] }
            return [.rejected(node.id, rejected.previous.index, isMissing: rejected.own == nil)]
        case .raft(.truncated(let truncated)) where truncated.wanted != nil:
            return news(in: truncated, of: node, state, calls)
        case .raft(.appended(let appended)) where node.id == repaired:
            let end = appended.first.advanced(by: appended.entries.count)
            guard let leader = state.leader, leader.id != node.id, end > leader.log.last else { return [] }
            repaired = nil
            return [.caughtUp(node.id)]
        case .snapshot(let step) where step.stage == .taken:
            return isNew(.snapshot, in: state) ? [.tookSnapshot(node.id, step.last.index)] : []
        case .raft(.snapshotInstalled(let installed)):
            let losses = lostTail(of: node.log, to: installed).map { news(in: $0, of: node, state, calls) } ?? []
            return (isNew(.snapshotInstalled, in: state) ? [.installedSnapshot(node.id)] : []) + losses
        default: return []
        }
    }

    mutating func repairNews(in message: RecordedMessage, _ state: ClusterState) -> [News] {
        guard message.isFromLeader, !message.isHeartbeat, let leader = state[message.from],
            let node = state[message.to],
            state.reaches(node, from: leader)
        else { return [] }
        guard let previous = message.previous?.index else {
            return message.kind == .snapshot && isNew(.snapshotSent, in: state)
                ? [.sentSnapshot(leader.id, to: node.id)] : []
        }
        // Entries are sent for the first time while they are uncommitted, and of the leader's term.
        let isOld = previous < leader.commit || message.entries?.first?.term != leader.term
        let fits = previous <= node.log.base.index || node.log.term(at: previous) == message.previous?.term
        let last = previous.advanced(by: message.entries?.count ?? 0)
        let isLacking = last > node.log.base.index && node.log.term(at: last) != message.entries?.last?.term
        guard isOld, fits, isLacking, isNew(.repair, in: state) else { return [] }
        repaired = node.id
        return [.sentMissing(leader.id, to: node.id)]
    }

    /// Returns the entries of a discarded log that a snapshot can't include, because its leader won without them.
    private func lostTail(of log: LogState, to installed: SnapshotInstalled) -> Truncated? {
        guard let winner, winner.term == installed.last.term, log.end.term < winner.term else { return nil }
        let first = log.firstConflict(with: winner.log) ?? winner.log.last.next
        return log.term(at: first).map { Truncated(first: first, last: log.last, had: $0) }
    }

    private mutating func news(in truncated: Truncated, of node: NodeState, _ state: ClusterState, _ calls: RecentCalls)
        -> [News]
    {
        // The loss is the end of this story, so no lesser news may replace it.
        repaired = nil
        let position = truncated.mostTelling(in: node.log)
        let index = position.index
        guard isNew(.overwriting(position), in: state) else { return [] }
        let name = node.log.entry(at: index).flatMap { $0.isCommand ? $0.words.brief : nil } ?? "Entry \(index)"
        let loss = News.overwritten(name, others: truncated.count - 1, on: node.id)
        guard let record = calls.record(of: position) else { return [loss] }
        // The client's result may be on its way, and needs no second subtitle.
        _ = isNew(.result(call: record.call.call), in: state)
        // With all rules, a node acknowledges no write whose entry it has removed.
        let isHopeless = record.call.via == node.id && !state.isForeign && state.settings?.rulesOff.isEmpty == true
        let fate: News.Fate =
            switch record.result {
            case let result? where result.isAnswer: record.entries.count > 1 ? .answeredAfterRetry : .answered
            case .some: .neverAnswered
            case nil: isHopeless ? .neverAnswered : .stillWaiting
            }
        return [loss, .clientOfOverwritten(name, fate)]
    }
}
