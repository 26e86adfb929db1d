import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

// Computes the sentence that says what is going on.

extension ClusterView {
    var claims: [Picture.Claim] {
        guard state.nodes.contains(where: { !$0.isStarting }) else { return [] }
        let shortage = shortage
        let waiting = waitingCall
        // Without a majority, it is clear why a leader reaches none.
        guard shortage.isEmpty else { return alarms + shortage + waiting + leadership + elections + standstills }
        if let heldTimers { return alarms + [heldTimers] + leadership + cuts + waiting + absence }
        return alarms + leadership + elections + repairs + cuts + waiting + absence + standstills
    }

    /// True if the nodes are known to commit only with a majority.
    private var isBinding: Bool { !state.isDerived && state.settings?.rulesOff.isEmpty != false }

    private var alarms: [Picture.Claim] {
        var claims: [Picture.Claim] = []
        if let finding = context.findings.min(by: { $0.sequence < $1.sequence }) {
            claims.append(.violation(finding.sentence, brief: finding.brief))
        }
        if let read = staleRead { claims.append(.staleRead(read)) }
        if claims.isEmpty, let entry = recent.peaks.lostCommit(in: state) { claims.append(.lostCommit(entry)) }
        return claims + state.nodes.filter { $0.standing == .halted }.map { .halted($0.id) }
    }

    private var shortage: [Picture.Claim] {
        guard !state.hasMajority else { return [] }
        let members = state.members
        let working = state.workingNodes.intersection(members.electorate)
        if members.isMajority(working) {
            let isWalled = !state.groups.contains { state.quorum(in: $0).isMajority }
            return [isWalled ? .noSideHasMajority(isBinding: isBinding) : .noNodeReachesMajority(isBinding: isBinding)]
        }
        if members.isJoint { return [.noJointMajority(isBinding: isBinding)] }
        let areDown = members.electorate.subtracting(working).allSatisfy { state[$0]?.isRunning != true }
        return [.tooFewWork(working.count, of: members.electorate.count, areOthersDown: areDown, isBinding: isBinding)]
    }

    private var leadership: [Picture.Claim] {
        let leaders = state.leaders
        var claims = leaders.map { leader -> Picture.Claim in
            let isReplaced = recent.isReplaced(leader, in: state)
            if leader.isPaused { return .leaderPaused(leader.id, leader.term, isReplaced: isReplaced) }
            if state.canReachMajority(leader) { return .leads(leader.id, leader.term) }
            guard !isReplaced, state.isHeardByMajority(leader) else {
                return .leadsWithoutMajority(leader.id, leader.term, isReplaced: isReplaced, isBinding: isBinding)
            }
            return state.hasMajority(around: leader.id)
                ? .leadsPastTerm(leader.id, leader.term) : .hearsNoMajority(leader.id, leader.term)
        }
        if case .steppedDown(_, .laterTerm)? = stepDown, claims.isEmpty, candidates.isEmpty { claims = [.noLeader] }
        if let stepDown { claims.append(stepDown) }
        guard claims.isEmpty else { return claims }
        if state.nodes.contains(where: { $0.isUnseen }) { return [.leaderUnknown] }
        if let last = recent.lastLeader, last.term == recent.peaks.term, state[last.node]?.isRunning == false {
            return [.leaderDown(last.node)]
        }
        return candidates.isEmpty ? [.noLeader] : []
    }

    /// The latest step down, while it is recent or has left the cluster without a leader.
    private var stepDown: Picture.Claim? {
        guard let step = recent.stepDown, let node = state[step.node], node.isRunning, node.role != .leader,
            node.term == step.term,
            context.now - step.at < heartbeat * 8 || recent.lastLeader?.node == step.node
        else { return nil }
        return Picture.StepDownReason(step.change.reason, term: step.term).map { .steppedDown(step.node, $0) }
    }

    /// The candidates of the latest term that has any.
    private var candidates: [NodeState] {
        let all = state.nodes.filter { $0.isAwake && $0.role == .candidate }
        let term = all.map { $0.term }.max()
        return all.filter { $0.term == term }
    }

    private var elections: [Picture.Claim] {
        let candidates = candidates
        guard let first = candidates.first else {
            let asking = NodeSet(state.nodes.filter { $0.isAwake && $0.role == .precandidate }.map { $0.id })
            return asking.isEmpty ? [] : [.askForPreVotes(asking)]
        }
        // The election is decided, although the other candidates don't know it yet.
        guard !state.leaders.contains(where: { $0.term >= first.term }), !state.isOnlyAsked else { return [] }
        guard candidates.count > 1 else {
            let needed = members(accordingTo: first).majority
            return [.asksForVotes(first.id, first.term, votes: first.votes?.votes ?? 0, needed: needed)]
        }
        let isSplit = isBinding && !candidates.contains { canWin($0) }
        return [.compete(NodeSet(candidates.map { $0.id }), first.term, isSplit: isSplit)]
    }

    /// Whether the nodes that have voted for a candidate, and the working ones that haven't voted, are a majority.
    private func canWin(_ candidate: NodeState) -> Bool {
        let working = state.workingNodes
        let voters = state.nodes.filter { node in
            // A node in a later term may have voted before.
            guard node.term <= candidate.term else { return true }
            if node.term == candidate.term, let vote = node.vote { return vote == candidate.id }
            return working.contains(node.id) || node.isWiped
        }
        return members(accordingTo: candidate).isMajority(NodeSet(voters.map { $0.id }))
    }

    /// The reason why the oldest open call waits, if it is known.
    private var waitingCall: [Picture.Claim] {
        for record in recent.calls.records where record.result == nil {
            let request = record.call.request.abridged.line
            if let via = record.call.via, state[via]?.isAwake == false { return [.waitsForNode(request, via)] }
            if let entry = record.entry, let leader = record.node.flatMap({ state[$0] }), leader.standing == .leader,
                leader.term == entry.term, leader.commit < entry.index
            {
                let copies = state.copies(of: entry.index, knownTo: leader)
                let needed = members(accordingTo: leader).majority
                guard copies < needed else { continue }
                let name = leader.log.entry(at: entry.index)?.words ?? request
                // After a retry, or a commit by another leader, the write itself may be done.
                let isElsewhere =
                    recent.retries.contains(entry)
                    || state.nodes.contains { $0.commit >= entry.index && $0.log.term(at: entry.index) == entry.term }
                let write = isElsewhere ? "The ok for \(name)" : name
                let isReplaced = isBinding && recent.isReplaced(leader, in: state)
                return [
                    .waitsForCopies(write, leader: leader.id, copies: copies, needed: needed, isReplaced: isReplaced)
                ]
            }
            if record.call.request.isRead,
                let leader = record.node.flatMap({ state[$0]?.leader }).flatMap({ state[$0] }),
                leader.readRound != nil, !state.canReachMajority(leader)
            {
                return [
                    .waitsForConfirmation(request, leader: leader.id, isReplaced: recent.isReplaced(leader, in: state))
                ]
            }
            let isUnknown = state.nodes.contains { $0.isUnseen }
            if state.leaders.isEmpty, !isUnknown, record.call.request.readMode?.isLinearizable != false {
                return [.waitsForLeader(request)]
            }
        }
        return []
    }

    private var repairs: [Picture.Claim] {
        guard let leader = state.leader, leader.isAwake, !state.isOnlyAsked else { return [] }
        let reached = state.nodes.filter {
            $0.id != leader.id && state.reaches($0, from: leader) && !state.link(from: leader.id, to: $0.id).isHeld
        }
        let receivers = reached.filter { leader.peers[$0.id]?.installing != nil }
        var claims: [Picture.Claim] = receivers.map { .sendsSnapshot(leader.id, to: $0.id) }
        let behind = reached.filter { node in
            guard let progress = leader.peers[node.id], progress.installing == nil else { return false }
            // Without the consistency check, a follower acknowledges a conflict, and the leader never repairs it.
            let isAcknowledged = node.log.firstConflict(with: leader.log).map { $0 <= progress.match } ?? false
            guard !isAcknowledged, needsRepair(node, by: leader) else { return false }
            // A leader learns of a lost message only from the next refusal.
            return progress.isProbing || state.isForeign
                || state.requests(from: leader, to: node.id).contains(where: node.log.wouldChange)
        }
        if !behind.isEmpty, state.load == nil {
            claims.append(.repairs(leader.id, followers: NodeSet(behind.map { $0.id })))
        }
        let wait = isBinding && claims.isEmpty ? waitForWrite(of: leader) : nil
        return claims + removals(for: leader) + (wait.map { [$0] } ?? heldBack(by: leader))
    }

    private func removals(for leader: NodeState) -> [Picture.Claim] {
        let all = state.nodes.compactMap { node -> (node: NodeID, words: String)? in
            guard let removal = recentRemoval(by: node.id),
                leader.log.term(at: removal.position.index) != removal.position.term
            else { return nil }
            let words = removal.count == 1 ? removal.entry.flatMap { state.name(of: $0) } : nil
            return (node.id, words ?? removal.count.of("entry", "entries"))
        }
        guard let words = all.first?.words else { return [] }
        return [.removed(NodeSet(all.filter { $0.words == words }.map { $0.node }), words)]
    }

    private func heldBack(by leader: NodeState) -> [Picture.Claim] {
        let ends = (leader.peers.values.map { $0.match } + [leader.log.last]).filter { $0 > leader.commit }
        let needed = members(accordingTo: leader).majority
        guard isBinding, let index = ends.filter({ state.copies(of: $0, knownTo: leader) >= needed }).max(),
            let term = leader.log.term(at: index), term < leader.term
        else { return [] }
        return [.holdsBack(leader.id, index, term)]
    }

    private var cuts: [Picture.Claim] {
        let claims = links(within: state.groups).compactMap { link -> Picture.Claim? in
            switch (link.there, link.back) {
            case (.cut, .cut): .cut(link.one, link.other)
            case (.cut, _): .cutOneWay(from: link.one, to: link.other)
            case (_, .cut): .cutOneWay(from: link.other, to: link.one)
            default: nil
            }
        }
        return claims.count > 1 ? [.cutLinks(claims.count)] : claims
    }

    private var absence: [Picture.Claim] {
        let members = state.members
        let working = state.workingNodes.intersection(members.electorate)
        let groups = state.groups
        guard groups.count == 1 else {
            let minority = groups.filter { !state.quorum(in: $0).isMajority }
            return minority.isEmpty ? [] : [.cutOff(NodeSet(minority.flatMap { $0 }))]
        }
        guard working != members.electorate, members.isMajority(working) else { return [] }
        let voters = members.electorate
        return [.absent(voters.subtracting(working), working: working.count, of: voters.count)]
    }
}

extension Finding {
    /// The sentence in fewer words, for those that are too long for 80 columns.
    fileprivate var brief: String? {
        switch property {
        case .leaderCompleteness: entry.map { "a leader lacks the committed entry \($0)" }
        case .linearizability: "a client got an answer that no order of the calls allows"
        default: nil
        }
    }
}
