import KeyValue
import RaftCore
import RaftEvents

// The claims on what is unfinished: calls, changes of members, transfers and repairs.
extension ClusterView {
    /// The calls that wait long enough to be read about. In real time, most are over within a frame.
    var openCalls: [RecentCalls.Record] {
        let isSlow = context.isStill || state.rate < 1
        return recent.calls.records.filter { $0.result == nil && (isSlow || context.now - $0.at > state.roundTrip) }
    }

    /// The oldest open call with a known reason, and the others.
    var waits: [Claim] {
        let open = openCalls
        guard !open.isEmpty else { return [] }
        let reasons = open.map(wait)
        let first = reasons.firstIndex { $0 != nil } ?? 0
        let claim = reasons[first] ?? .waits(open[0].words, .unknown)
        guard let latest = open.indices.last(where: { $0 != first }) else { return [claim] }
        let count = state.openCalls.count { $0.owner == .user }
        return [claim, .othersWait(max(count, open.count) - 1, latest: open[latest].words)]
    }

    private func wait(of record: RecentCalls.Record) -> Claim? {
        if let via = record.call.via, state[via]?.isAwake == false { return .waits(record.words, .node(via)) }
        if let claim = waitForCopies(record) { return claim }
        let believedLeader = record.node.flatMap { state[$0]?.leader }.flatMap { state[$0] }
        if record.call.request.isRead, let leader = believedLeader, leader.readRound != nil,
            !state.canReachMajority(leader)
        {
            let isReplaced = recent.isReplaced(leader, in: state)
            return .waits(record.words, .confirmation(leader: leader.id, isReplaced: isReplaced))
        }
        // A client that asks only one node doesn't look for another leader.
        let needsLeader = record.call.via == nil && record.call.request.readMode?.isLinearizable != false
        let lacksLeader = state.leaders.isEmpty && !state.nodes.contains { $0.isUnseen }
        return needsLeader && lacksLeader ? .waits(record.words, .leader) : nil
    }

    private func waitForCopies(_ record: RecentCalls.Record) -> Claim? {
        guard let entry = record.entry, let leader = record.node.flatMap({ state[$0] }), leader.standing == .leader,
            leader.term == entry.term, leader.commit < entry.index
        else { return nil }
        let copies = state.copies(of: entry.index, knownTo: leader)
        // The leader's own copy counts an instant after its box has appeared.
        guard !copies.isMajority, !copies.yes.isEmpty || leader.disk != .ok else { return nil }
        let name = leader.log.entry(at: entry.index)?.words.brief ?? record.words
        // After a retry, or a commit by another leader, the write itself may be done.
        let isCommitted = state.nodes.contains {
            $0.commit >= entry.index && $0.log.term(at: entry.index) == entry.term
        }
        let part = recent.retries.contains(entry) ? "The retry of " : isCommitted ? "The ok for " : ""
        let isReplaced = state.keepsAllRules && recent.isReplaced(leader, in: state) && scope(of: leader) == .all
        return .waits(part + name, .copies(leader: leader.id, copies, isReplaced: isReplaced))
    }

    /// Without a no-op, a new leader can commit nothing until a client writes (paper §5.4.2, §8).
    var waitForWrite: Claim? {
        guard state.keepsAllRules, state.shows(.algorithm) else { return nil }
        guard let input = context.electionInput, let leader = state.ableLeader,
            leader.log.end.term < leader.term, repairs(by: leader).isEmpty
        else { return nil }
        let isForRead = state.openCalls.contains { $0.request.readMode?.isLinearizable == true }
        guard isForRead || leader.commit < leader.log.last else { return nil }
        return .waitsForWrite(leader.id, leader.term, input, isForRead: isForRead)
    }

    /// - Parameter hasAdvice: True if another claim says why the leader commits nothing.
    func unfinishedWork(hasAdvice: Bool) -> [Claim] {
        let change = [changeOfMembers].compactMap { $0 }
        guard let leader = state.leader, leader.isAwake, state.shows(.messages) else { return change }
        let transfer = leader.transferTarget.map { Claim.handsOver(leader.id, to: $0) }
        return change + [transfer, hasAdvice ? nil : heldBack(by: leader)].compactMap { $0 } + repairs(by: leader)
    }

    /// Other programs may keep a learner for good.
    var changeOfMembers: Claim? {
        guard state.shows(.algorithm) else { return nil }
        let members = state.members
        let learners = state.nodes.filter { members.learners.contains($0.id) }
        for learner in learners {
            let separation = state.ableLeader.flatMap { state.separation(of: learner.id, from: $0.id) }
            let reason = state.impediment(of: learner, among: members) ?? separation
            if let reason { return .changesMembers(learners: [learner.id], reason) }
        }
        let leader = state.ableLeader
        let behind = learners.filter { learner in leader.map { learner.log.last < $0.commit } ?? false }
        // Before the first election of a run, the commit index may be unknown.
        let holder =
            state.leader ?? state.nodes.first { $0.isRunning && $0.members == members && recent.lastLeader != nil }
        let isUncommitted = holder.map { $0.membersIndex > recent.committed(in: state) } ?? false
        return members.isSettled && !isUncommitted ? nil : .changesMembers(learners: NodeSet(behind.map { $0.id }), nil)
    }

    private func repairs(by leader: NodeState) -> [Claim] {
        let reached = state.nodes.filter { node in
            guard state.impediment(of: node, among: state.members) != .foreignDisk else { return false }
            let isHeld =
                state.link(from: leader.id, to: node.id).isHeld || state.link(from: node.id, to: leader.id).isHeld
            return node.id != leader.id && state.reaches(node, from: leader) && node.disk == .ok && !isHeld
        }
        let lackingSnapshot = reached.filter { $0.log.base.index < leader.log.base.index }
        let receivers = NodeSet(lackingSnapshot.filter { leader.peers[$0.id]?.installing != nil }.map { $0.id })
        let behind = reached.filter { node in
            guard state.load == nil, let progress = leader.peers[node.id], progress.installing == nil else {
                return false
            }
            // Without the consistency check, a follower acknowledges a conflict, and the leader never repairs it.
            let isAcknowledged = node.log.firstConflict(with: leader.log).map { $0 <= progress.match } ?? false
            guard !isAcknowledged, needsRepair(node, by: leader) else { return false }
            // A leader learns of a lost message only from the next refusal.
            return progress.isProbing || !state.shows(.decisions)
                || state.requests(from: leader, to: node.id).contains(where: node.log.wouldChange)
        }
        let repaired = NodeSet(behind.filter { hasMismatch($0, with: leader) }.map { $0.id })
        let slow = reached.filter {
            state.load == nil && recent.linkQuality.has(.slow, state.link(from: leader.id, to: $0.id))
        }
        let late = NodeSet((behind + slow).filter { $0.log.last < leader.commit }.map { $0.id })
            .subtracting(repaired.union(receivers))
        return (receivers.isEmpty ? [] : [.sendsSnapshot(leader.id, to: receivers)])
            + (repaired.isEmpty ? [] : [.repairs(leader.id, followers: repaired)])
            + (late.isEmpty ? [] : [.areBehind(late)])
    }

    /// Returns true if a follower has a conflicting entry, or has refused the leader's entries (paper §5.3).
    private func hasMismatch(_ node: NodeState, with leader: NodeState) -> Bool {
        // A node that hasn't heard from this leader hasn't compared any entry yet.
        let hasConflict =
            node.term == leader.term && node.role != .leader && node.log.firstConflict(with: leader.log) != nil
        return hasConflict || recent.refusedAppends[node.id] == leader.term
    }

    private func heldBack(by leader: NodeState) -> Claim? {
        let ends = (leader.peers.values.map { $0.match } + [leader.log.last]).filter { $0 > leader.commit }
        guard state.keepsAllRules, let index = ends.filter({ state.copies(of: $0, knownTo: leader).isMajority }).max(),
            let term = leader.log.term(at: index), term < leader.term
        else { return nil }
        return .holdsBack(leader.id, index, term)
    }
}

extension RecentCalls.Record {
    fileprivate var words: String { call.request.brief }
}
