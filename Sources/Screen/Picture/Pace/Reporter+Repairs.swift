import KeyValue
import RaftCore
import RaftEvents

// The news of repairs (paper §5.3). A leader repairs all followers at once, but the steps of only one are reported. The
// results of the others wait until that one is done.

extension Reporter {
    /// The repair whose steps are being reported.
    struct Repair: Sendable {
        let leader: NodeID
        let term: Term
        let follower: NodeID
        /// The number of times that the leader has gone back.
        var steps = 0
        var isRefusalReported = false
        var isMatchReported = false
    }

    /// The end of a follower's repair.
    enum Outcome: Sendable {
        case caughtUp(NodeID)
        case removed(NodeID, Removal)

        var node: NodeID {
            switch self {
            case .caughtUp(let node), .removed(let node, _): node
            }
        }
    }

    /// Entries that a follower has removed.
    struct Removal: Sendable {
        let entries: Range<LogIndex>
        /// The entry that stands for them, and its command.
        let position: LogPosition
        let name: String?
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
            return finish(with: .removed(node.id, Removal(truncated, in: node.log)), state, calls)
        case .raft(.appended(let appended)) where refusals[node.id] != nil || node.id == repair?.follower:
            let end = appended.first.advanced(by: appended.entries.count)
            guard let leader = state.leader, node.leader == leader.id, leader.id != node.id, end > leader.log.last
            else { return [] }
            return finish(with: .caughtUp(node.id), state, calls)
        default: return []
        }
    }

    /// Returns the news in a request that passes the consistency check after a conflict or a gap.
    mutating func repairNews(in request: RecordedMessage, _ state: ClusterState) -> [News] {
        guard request.kind == .append, !request.isHeartbeat, let previous = request.previous?.index,
            let leader = state[request.from], let node = state[request.to], node.log.wouldChange(by: request)
        else { return [] }
        let removed = state.entriesRemoved(by: request, on: node)
        // Entries are sent for the first time while they are uncommitted, and of the leader's term.
        let isOld = previous < leader.commit || request.entries?.first?.term != leader.term
        guard removed != nil || (isOld || refusals[node.id] != nil) && previous == node.log.last,
            follow(node, of: leader, state), repair?.isMatchReported == false
        else { return [] }
        repair?.isMatchReported = true
        let step: RepairStep = removed.map { .findsConflict($0, after: previous) } ?? .sendsMissing(request.entryRange)
        return [.repaired(node.id, by: leader.id, step)]
    }

    private mutating func news(in rejected: AppendRejected, of node: NodeState, _ state: ClusterState) -> [News] {
        refusals[node.id] = rejected
        guard let leader = state[rejected.leader], follow(node, of: leader, state), repair?.isRefusalReported == false
        else { return [] }
        repair?.isRefusalReported = true
        return [.repaired(node.id, by: leader.id, .refused(rejected.previous, own: rejected.own))]
    }

    private mutating func news(in progress: Progressed, of leader: NodeState, _ state: ClusterState) -> [News] {
        guard !state.isForeign, let current = repair, current.follower == progress.peer, current.leader == leader.id,
            let before = leader.peers[progress.peer], progress.next < before.next, let node = state[progress.peer]
        else { return [] }
        repair?.steps += 1
        let step: RepairStep
        if state.settings?.backsUpByOne != true {
            guard current.steps < Reporter.slowStepsMax else { return [] }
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
            let isHurried = current.steps >= Reporter.slowStepsMax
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

    /// Returns the news of an outcome and of those that have waited for it; nothing if it must wait itself.
    mutating func finish(with outcome: Outcome, _ state: ClusterState, _ calls: RecentCalls) -> [News] {
        refusals[outcome.node] = nil
        if let repair = currentRepair(in: state), repair.follower != outcome.node {
            if waitingOutcomes.count < state.nodes.count { waitingOutcomes.append(outcome) }
            return []
        }
        let isFollowed = repair?.follower == outcome.node || step != nil
        let waiting = waitingOutcomes
        repair = nil
        waitingOutcomes = []
        var (results, fates): ([News], [News]) = ([], [])
        var others: [Outcome] = []
        for (place, each) in ([outcome] + waiting).enumerated() {
            let isFirst = place == 0
            switch each {
            case .caughtUp(let node):
                if isFirst, isFollowed {
                    results.append(.caughtUp(node))
                } else if !isFirst || isNew(.catchingUp(node), in: state) {
                    others.append(each)
                }
            case .removed(let node, let removal):
                let isOfClient = calls.record(of: removal.position) != nil
                guard isFirst || isOfClient, isNew(.overwriting(removal.position), in: state) else {
                    if !isFirst { others.append(each) }
                    continue
                }
                // The leader's log may have the same write, from the client's next attempt.
                let isResent = calls.record(of: removal.position).map { $0.entry != removal.position } ?? false
                let name = removal.name.map { isResent ? "a first try of \($0)" : $0 }
                results.append(.overwritten(removal.entries, name, on: node))
                if let fate = fate(of: removal, on: node, state, calls) { fates.append(fate) }
            }
        }
        return results + Reporter.summary(of: others) + fates
    }

    private static func summary(of outcomes: [Outcome]) -> [News] {
        guard let first = outcomes.first else { return [] }
        guard outcomes.count == 1, case .removed(let node, let removal) = first else {
            let areOnlyGaps = outcomes.allSatisfy { if case .caughtUp = $0 { true } else { false } }
            return [.alsoRepaired(NodeSet(outcomes.map { $0.node }), areOnlyGaps: areOnlyGaps)]
        }
        return [.alsoRemoved(node, removal.entries)]
    }

    /// Returns the news for the client of a removed entry; `nil` if it has none.
    private mutating func fate(of removal: Removal, on node: NodeID, _ state: ClusterState, _ calls: RecentCalls)
        -> News?
    {
        guard let record = calls.record(of: removal.position) else { return nil }
        // The client's result may be on its way, and needs no second subtitle.
        _ = isNew(.result(call: record.call.call), in: state)
        // With all rules, a node acknowledges no write whose entry it has removed.
        let isHopeless = record.call.via == node && !state.isForeign && state.settings?.rulesOff.isEmpty == true
        let fate: News.Fate =
            switch record.result {
            case let result? where result.isAnswer: record.entries.count > 1 ? .answeredAfterRetry : .answered
            case .some: .neverAnswered
            case nil: isHopeless ? .neverAnswered : record.entries.count > 1 ? .retrying : .stillWaiting
            }
        return .clientOfOverwritten(removal.name ?? "entry \(removal.position.index)", fate)
    }
}

extension Reporter.Removal {
    /// - Parameter log: The log that still has the entries.
    init(_ truncated: Truncated, in log: LogState) {
        entries = truncated.range
        position = truncated.mostTelling(in: log)
        name = log.entry(at: position.index).flatMap { $0.isCommand ? $0.words.brief : nil }
    }
}

extension ClusterState {
    /// Whether requests and answers pass between a leader and a follower now.
    fileprivate func isRepairing(_ node: NodeState, _ leader: NodeState) -> Bool {
        leader.role == .leader && leader.isAwake && reaches(node, from: leader)
            && !link(from: leader.id, to: node.id).isHeld
    }
}
