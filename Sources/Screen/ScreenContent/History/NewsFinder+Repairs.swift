import KeyValue
import RaftCore
import RaftEvents

// The news of repairs (paper §5.3). A leader repairs all followers at once. Each gets its outcome reported, but only one
// its steps.
extension NewsFinder {
    /// The repair whose steps are being reported.
    struct Repair: Sendable {
        let leader: NodeID
        let term: Term
        let follower: NodeID
        /// The number of times that the leader has gone back.
        var steps = 0
        var isRefusalReported = false
        var isRequestReported = false
    }

    /// The number of refusals that get time to be read.
    private static let slowStepsMax = 2

    mutating func repairNews(in event: NodeEvent, of node: NodeState, _ state: ClusterState, _ calls: RecentCalls)
        -> [News]
    {
        switch event {
        case .raft(.appendRejected(let rejected)) where !rejected.isEarlierTerm:
            return news(in: rejected, of: node, state)
        case .raft(.progressed(let progress)): return news(in: progress, of: node, state)
        case .raft(.truncated(let truncated)) where truncated.wanted ?? truncated.had != truncated.had:
            return comparison(before: truncated, on: node.id, state) + removalNews(truncated, on: node, calls)
        case .raft(.appended(let appended)) where isBehind(node.id):
            let end = appended.first.advanced(by: appended.entries.count)
            guard let leader = state.leader, node.leader == leader.id, leader.id != node.id, end > leader.log.last
            else { return [] }
            endRepair(of: node.id)
            return [.caughtUp([node.id])]
        default: return []
        }
    }

    /// Returns the news in a request that will pass the consistency check after a conflict or a gap.
    mutating func repairNews(in request: RecordedMessage, _ state: ClusterState) -> [News] {
        guard request.kind == .append, !request.isHeartbeat, let previous = request.previous?.index,
            let leader = state[request.from], let node = state[request.to], node.log.wouldChange(by: request)
        else { return [] }
        let removed = state.entriesRemoved(by: request, on: node)
        // Entries are sent for the first time while they are uncommitted, and of the leader's term.
        let isOld = previous < leader.commit || request.entries?.first?.term != leader.term
        guard removed != nil || (isOld || refusals[node.id] != nil) && previous == node.log.last else { return [] }
        if state.isRepairing(node, leader) { laggards.insert(node.id) }
        guard follow(node, of: leader, state), repair?.isRequestReported == false else { return [] }
        repair?.isRequestReported = true
        let step: RepairStep = removed == nil ? .sendsMissing(request.entryRange) : .sendsOthers(request.entryRange)
        return [.repaired(node.id, by: leader.id, step)]
    }

    /// Returns the news of the comparison that makes a follower remove entries, if its repair is being reported.
    private func comparison(before removal: Truncated, on node: NodeID, _ state: ClusterState) -> [News] {
        guard let repair = currentRepair(in: state), repair.follower == node, state.keepsAllRules else { return [] }
        return [.repaired(node, by: repair.leader, .foundConflict(removal.first))]
    }

    private mutating func news(in rejected: AppendRejected, of node: NodeState, _ state: ClusterState) -> [News] {
        refusals[node.id] = rejected
        guard let leader = state[rejected.leader], follow(node, of: leader, state), repair?.isRefusalReported == false
        else { return [] }
        repair?.isRefusalReported = true
        return [.repaired(node.id, by: leader.id, .refused(rejected.previous, own: rejected.own))]
    }

    private mutating func news(in progress: Progressed, of leader: NodeState, _ state: ClusterState) -> [News] {
        guard state.shows(.decisions), let current = repair, current.follower == progress.peer,
            current.leader == leader.id,
            let before = leader.peers[progress.peer], progress.next < before.next, let node = state[progress.peer]
        else { return [] }
        repair?.steps += 1
        let step: RepairStep
        if state.settings?.backsUpByOne != true {
            guard current.steps < NewsFinder.slowStepsMax else { return [] }
            step = .wentBack(to: progress.next, .hint)
        } else if progress.next <= leader.log.base.index {
            step = .wentBack(to: progress.next, .compacted)
        } else if progress.next.distance(to: before.next) > Options.singleStepsMax,
            progress.next != refusals[node.id]?.previous.index
        {
            step = .wentBack(to: progress.next, .far)
        } else if current.steps == 0 {
            step = .wentBack(to: progress.next, .one)
        } else {
            let isHurried = current.steps >= NewsFinder.slowStepsMax
            step = .refusedAgain(progress.next, isMissing: node.log.last < progress.next, isHurried: isHurried)
        }
        return [.repaired(node.id, by: leader.id, step)]
    }

    // MARK: - One follower at a time

    /// Returns true if the steps of this follower are reported. That is so for the first repair after an election or a
    /// command, because the audience would have to wait for each further one.
    private mutating func follow(_ node: NodeState, of leader: NodeState, _ state: ClusterState) -> Bool {
        if let repair = currentRepair(in: state) { return repair.follower == node.id }
        guard state.isRepairing(node, leader) else { return false }
        // A conflict shows more than a gap does.
        let hasConflict = { (node: NodeState) in node.log.firstConflict(with: leader.log) != nil }
        guard
            step != nil || hasConflict(node)
                || !state.nodes.contains(where: { hasConflict($0) && state.isRepairing($0, leader) }),
            isNew(.repair(leader.term), in: state)
        else { return false }
        repair = Repair(leader: leader.id, term: leader.term, follower: node.id)
        return true
    }

    /// Returns the repair that is being reported, unless a fault or a later term has ended it.
    private func currentRepair(in state: ClusterState) -> Repair? {
        guard let repair, let leader = state[repair.leader], let node = state[repair.follower] else { return nil }
        return leader.term == repair.term && state.isRepairing(node, leader) ? repair : nil
    }

    private func isBehind(_ node: NodeID) -> Bool {
        refusals[node] != nil || laggards.contains(node) || node == repair?.follower
    }

    mutating func endRepair(of node: NodeID) {
        laggards = laggards.subtracting([node])
        refusals[node] = nil
        if repair?.follower == node { repair = nil }
    }

    /// Returns the news that a replaced leader removes its own entries. Under a load, other repairs have no lines.
    func removalsUnderLoad(in event: NodeEvent, of node: NodeState, _ recent: RecentEvents) -> [News] {
        guard case .raft(.truncated(let truncated)) = event, let led = recent.ledTerms[node.id] else { return [] }
        return node.log.term(at: truncated.last) == led ? [.overwritten(truncated.range, nil, on: node.id)] : []
    }

    /// - Parameter node: The node with the entries still in its log.
    mutating func removalNews(_ truncated: Truncated, on node: NodeState, _ calls: RecentCalls) -> [News] {
        endRepair(of: node.id)
        let last = truncated.mostTelling(in: node.log)
        func name(at index: LogIndex) -> String? {
            node.log.entry(at: index).flatMap { $0.isCommand ? $0.words.brief : nil }
        }
        // The leader's log may have the same write, from the client's next attempt.
        let isResent = calls.record(of: last).map { $0.entry != last } ?? false
        let latest = name(at: last.index).map { isResent ? "an earlier try of \($0)" : $0 }
        let names = [truncated.first < last.index ? name(at: truncated.first) : nil, latest].compactMap { $0 }
        return [.overwritten(truncated.range, names.isEmpty ? nil : names.joined(separator: " and "), on: node.id)]
    }
}

extension ClusterState {
    /// Whether requests and answers pass between a leader and a follower now.
    fileprivate func isRepairing(_ node: NodeState, _ leader: NodeState) -> Bool {
        leader.role == .leader && leader.isAwake && reaches(node, from: leader)
            && !link(from: leader.id, to: node.id).isHeld
    }
}
