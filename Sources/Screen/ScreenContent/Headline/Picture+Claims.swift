import RaftAudit
import RaftCore
import RaftEvents

// The claims on alarms, leaders, elections and faults.
extension ClusterView {
    var claims: [Claim] {
        guard state.nodes.contains(where: { !$0.isStarting }) else { return [] }
        let hasMajority = state.hasMajority
        let needsWrite = waitForWrite
        let advice = heldTimers ?? needsWrite
        let work = unfinishedWork(hasAdvice: advice != nil)
        let holdsBack = work.contains { if case .holdsBack = $0 { true } else { false } }
        var leadership = leaders(saysAbility: hasMajority && needsWrite == nil && !holdsBack)
        // The advice says how the last election has ended.
        if advice == nil { leadership += elections }
        if leadership.isEmpty, advice == nil {
            leadership = [state.nodes.contains { $0.isUnseen } ? .leaderUnknown : .noLeader]
        }
        // The headline says "cut off" only if a link is cut. It reports a loss of 100% in a separate claim.
        let hasCut = state.links.values.contains { $0.isCut }
        let absences = state.absences.filter { hasCut || !$0.isCutOff }
        let links = faultyLinks(besides: absences)
        let faults = absent(absences, hasMajority: hasMajority, areLinksFaulty: !links.isEmpty) + links
        let rest = slowLinks + [slowness].compactMap { $0 } + waits + work
        return alarms + [advice].compactMap { $0 } + leadership + faults + rest
    }

    private var alarms: [Claim] {
        if let finding = context.findings.min(by: { $0.sequence < $1.sequence }) {
            return [.violation(finding.sentence, brief: finding.brief)]
        }
        return recent.peaks.lostCommit(in: state).map { [.lostCommit($0)] } ?? []
    }

    // MARK: - Leaders

    private func leaders(saysAbility: Bool) -> [Claim] {
        let leaders = state.leaders.map { leader in
            let isReplaced = recent.isReplaced(leader, in: state)
            return Claim.Leader(
                node: leader.id, term: leader.term, isReplaced: isReplaced,
                ability: saysAbility ? ability(of: leader, isReplaced: isReplaced) : nil)
        }
        return leaders.isEmpty ? [] : [.leaders(leaders)]
    }

    private func ability(of leader: NodeState, isReplaced: Bool) -> Claim.Ability? {
        // The viewer of watched nodes can't see their network, but a leader of a past term is beyond help.
        if !state.shows(.network), !isReplaced { return nil }
        if leader.isAwake, state.canReachMajority(leader) {
            // A leader can commit without a stalled disk, but a write that fails stops it.
            let survivesWrite = leader.disk == .ok || leader.disk == .stall
            let isOrdinary = state.shows(.settings) && slowness == nil
            let isCertain = survivesWrite && isOrdinary && state.hasFreeWayToMajority(leader)
            return isCertain ? .canCommit : nil
        }
        guard state.keepsAllRules else { return .lacksMajority }
        let isOutdated = !isReplaced && leader.isAwake && state.hasMajority(around: leader.id)
        return isOutdated ? .outdated(scope(of: leader)) : .cannotCommit(scope(of: leader))
    }

    /// An entry that was copied before the fault can still be committed.
    func scope(of leader: NodeState) -> Claim.Scope {
        let next = leader.commit.next
        guard leader.isAwake, let term = leader.log.term(at: next) else { return .all }
        let possible = state.nodes.filter { node in
            if let peer = leader.peers[node.id], peer.isCounted, peer.match >= next { return true }
            let impediment = state.impediment(of: node, among: members(accordingTo: leader))
            if impediment == .lostDisk || impediment == .otherDisk { return false }
            let mayAnswer = node.isRunning && !state.link(from: node.id, to: leader.id).isCut
            let isStored = node.log.term(at: next) == term && (node.disk == .ok || node.durable >= next)
            // Random loss spares the requests that were sent before it began.
            let way = state.link(from: leader.id, to: node.id)
            let isSpared = way.loss >= 1 && !state.requests(from: leader, to: node.id).isEmpty
            return mayAnswer && (isStored || isSpared) || state.reaches(node, from: leader) && node.disk == .ok
        }
        return members(accordingTo: leader).isMajority(NodeSet(possible.map { $0.id })) ? .new : .all
    }

    // MARK: - Elections

    /// The candidates that can win. Without any, the others that no claim names as cut off.
    private var candidates: [NodeState] {
        // A candidate sends its requests once its own vote is on disk.
        let all = state.nodes.filter {
            $0.isAwake && $0.role == .candidate && ($0.disk == .ok || $0.votes?.votes ?? 0 > 0)
        }
        let hopeful = all.filter { state.hasMajority(around: $0.id) }
        guard hopeful.isEmpty, !all.isEmpty else { return hopeful }
        let cutOff = state.hasMajority ? state.absences.first { $0.isCutOff }?.nodes ?? [] : []
        return all.filter { !cutOff.contains($0.id) }
    }

    private var elections: [Claim] {
        let all = candidates
        guard let first = all.max(by: { $0.term < $1.term }) else {
            let asking = state.nodes.filter {
                $0.isAwake && $0.role == .precandidate && state.hasMajority(around: $0.id)
            }
            return asking.isEmpty || state.ableLeader != nil ? [] : [.askForPreVotes(NodeSet(asking.map { $0.id }))]
        }
        // The election is decided, although the other candidates don't know it yet.
        guard !state.leaders.contains(where: { $0.term >= first.term }), state.shows(.messages) else { return [] }
        let rivals = all.filter { $0.term == first.term }
        // Where too few voters can take part, no split is to blame.
        let isSplit = state.keepsAllRules && state.hasMajority(around: first.id) && !rivals.contains(where: canWin)
        if rivals.count > 1 || isSplit {
            return [.compete(NodeSet(rivals.map { $0.id }), first.term, isSplit: isSplit)]
        }
        let isRemoved = !state.members.contains(first.id) && !recent.hasSalvage && changeOfMembers == nil
        return [.asksForVotes(first.id, first.term, recent.votes(of: first, in: state), isRemoved: isRemoved)]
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

    // MARK: - Faults

    private func absent(_ absences: [Absence], hasMajority: Bool, areLinksFaulty: Bool) -> [Claim] {
        let members = state.members
        let rest = absences.reduce(members.electorate) { $0.subtracting($1.nodes) }
        let tally = Tally(members, yes: rest)
        guard hasMajority else {
            if !state.shows(.network) { return [.absent(absences, .noMajoritySeen)] }
            let isAnyOpen = state.leaders.contains { scope(of: $0) == .new }
            // A change of members that is on its way may give a node its majority.
            let isFinal = state.keepsAllRules && members.isSettled
            let entries: Claim.Scope = isAnyOpen ? .new : .all
            let verdict: Claim.Remainder = isFinal ? .cannotCommit(entries) : .noMajority(tally)
            // The absent voters are given as the reason only if they are the whole reason.
            if absences.isEmpty || !tally.isMajority { return [.absent(absences, verdict)] }
            return [.absent([], verdict), .absent(absences, .uncounted)]
        }
        guard !absences.isEmpty else { return [] }
        // With faulty links, the others may be a majority only in number.
        let isUsable = !areLinksFaulty || state.ableLeader.map(state.hasFreeWayToMajority) == true
        let isSeen = rest.allSatisfy { state[$0]?.isUnseen == false }
        let isCounted = isUsable && isSeen && tally.isMajority
        return [.absent(absences, isCounted ? .majority(tally) : .uncounted)]
    }

    /// Returns the claims on links, except for the cuts that the absences describe fully.
    private func faultyLinks(besides absences: [Absence]) -> [Claim] {
        guard state.links.values.contains(where: { $0.isCut || $0.isHeld || $0.loss > 0 }) else { return [] }
        // The links of a node that has left for good no longer matter.
        let members = state.members
        let gone = NodeSet(state.nodes.filter { !$0.isRunning && !members.contains($0.id) }.map { $0.id })
        func claim(_ fault: Claim.LinkFault, areFurther: Bool = false, _ isFaulty: (LinkState) -> Bool) -> Claim? {
            let links = state.links.filter {
                isFaulty($0.value) && !gone.contains($0.key.from) && !gone.contains($0.key.to)
            }
            return links.isEmpty ? nil : .links(LinkWords(Set(links.keys), in: state, areFurther: areFurther), fault)
        }
        let groups = state.groups
        let cutOff = absences.filter { $0.isCutOff }
        func isDescribed(_ link: LinkState) -> Bool {
            if absences.contains(where: { $0.isDue(toOneWayCut: link) }) { return true }
            guard let first = cutOff.first else { return false }
            if !groups.contains(where: { $0.contains(link.from) && $0.contains(link.to) }) { return true }
            guard case .cutOff(from: .leader) = first.reason else { return false }
            let isOfAbsent = first.nodes.contains(link.from) || first.nodes.contains(link.to)
            return isOfAbsent && state.link(from: link.to, to: link.from).isCut
        }
        let losesAll = state.links.values.allSatisfy { $0.loss == 0 || $0.loss >= 1 }
        let isAnyDescribed = state.links.values.contains { $0.isCut && isDescribed($0) }
        return [
            claim(.cut, areFurther: isAnyDescribed) { $0.isCut && !isDescribed($0) },
            claim(.held) { $0.isHeld && !context.hidesHolds },
            claim(losesAll ? .losesAll : .lossy) { $0.loss > 0 },
        ].compactMap { $0 }
    }

    /// The claims on slow nodes, and on the slow links between the others.
    private var slowLinks: [Claim] {
        let running = NodeSet(state.nodes.filter { $0.isRunning }.map { $0.id })
        let links = state.links.filter { link, condition in
            recent.linkQuality.has(.slow, condition) && running.contains(link.from) && running.contains(link.to)
        }
        let nodes = recent.linkQuality.nodes(with: .slow, in: state).intersection(running)
        let others = Set(links.keys.filter { !nodes.contains($0.from) && !nodes.contains($0.to) })
        let longest = links.filter { !others.contains($0.key) }.map { $0.value.latencyMax }.max()
        let ofOthers: Claim? = others.isEmpty ? nil : .links(LinkWords(others, in: state), .slow)
        return [longest.map { .slowNodes(nodes, $0) }, ofOthers].compactMap { $0 }
    }

    var slowness: Claim? {
        guard state.shows(.algorithm), state.nodes.count > 1, let timeout = state.settings?.electionTimeout.first else {
            return nil
        }
        if heartbeat > timeout { return .tooSlow(isHeartbeat: true) }
        func isFast(_ one: NodeID, _ other: NodeID) -> Bool {
            state.link(from: one, to: other).latencyMin + state.link(from: other, to: one).latencyMax <= timeout
        }
        // A leader that has committed an entry of its term stays, because its heartbeats still arrive as often as before.
        let leader = state.ableLeader
        if let leader, leader.commitTerm == leader.term { return nil }
        // A slow minority doesn't matter, unless the leader is in it.
        let hubs = leader.map { [$0.id] } ?? state.nodes.map { $0.id }
        let members = state.members
        // Without a majority, the latency is not the obstacle.
        let voters = state.hasMajority ? state.workingNodes : members.electorate
        let isFastEnough = hubs.contains { hub in
            members.isMajority(NodeSet(voters.filter { isFast(hub, $0) }))
        }
        return isFastEnough || members.electorate.isEmpty ? nil : .tooSlow(isHeartbeat: false)
    }
}

extension Absence {
    fileprivate func isDue(toOneWayCut link: LinkState) -> Bool {
        guard case .oneWay(let leader, _) = reason else { return false }
        return link.from == leader && nodes.contains(link.to) || link.to == leader && nodes.contains(link.from)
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
