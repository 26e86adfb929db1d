import RaftCore
import RaftEvents

// The causes of elections, of their results, and of the end of a leadership.

extension CauseSearch {
    func cause(of change: RoleChange, on node: NodeID, _ term: Term) -> Int? {
        switch (change.role, change.reason) {
        case (.precandidate, _): return silenceCause(on: node)
        case (.candidate, .requested): return campaignRequest(on: node)
        case (.candidate, .preVoteWon):
            return nearestObservation(on: node) {
                switch $0 {
                case .voteCounted(let counted): counted.isPreVote && counted.isGranted
                case .roleChanged(let earlier): earlier.role == .precandidate
                default: false
                }
            }
        case (.candidate, _): return silenceCause(on: node)
        case (.leader, _):
            return nearestObservation(on: node) {
                if case .voteCounted(let counted) = $0 { !counted.isPreVote && counted.isGranted } else { false }
            }
        case (.follower, .laterTerm), (.follower, .leaderDiscovered), (.follower, .votedForAnother):
            return delivery(to: node, from: change.peer) { $0.fits(change.reason) && $0.term == term }
        case (.follower, .removed):
            return nearestObservation(on: node) { if case .committed = $0 { true } else { false } }
        case (.follower, .majorityLost): return majorityCause(on: node)
        case (.follower, .electionLost):
            return nearestObservation(on: node) {
                if case .voteCounted(let counted) = $0 { !counted.isGranted } else { false }
            }
        case (.follower, _): return nil
        }
    }

    func cause(of counted: VoteCounted, on node: NodeID) -> Int? {
        guard counted.voter == node else {
            return delivery(to: node, from: counted.voter) {
                $0.kind == .voteResponse && $0.isGranted == counted.isGranted
                    && ($0.isPreVote ?? false) == counted.isPreVote
            }
        }
        // A candidate counts its own vote once that is on disk.
        return nearestObservation(on: node) {
            switch $0 {
            case .persisted: true
            case .roleChanged(let change): change.role == .candidate
            default: false
            }
        }
    }

    // MARK: - Starting elections

    /// Returns the event that asked `node` to start an election: the arrival of the leader's message, or a command.
    private func campaignRequest(on node: NodeID) -> Int? {
        nearest(inLifeOf: node) { index in
            if let command = command(at: index) {
                return command.name == .timeout && isNamed(node, at: index)
            }
            return isDelivery(at: index, to: node) { $0.kind == .timeoutNow }
        }
    }

    /// Returns the cause of the new term of an election. Events report the term before the node's new role and its
    /// reason.
    func campaignCause(on node: NodeID, _ term: Term) -> Int? {
        let won = nearest(inLifeOf: node) { index in
            guard case .node(node, term, .raft(let observation)) = events[index].kind, isTogether(index) else {
                return false
            }
            switch observation {
            case .voteCounted(let counted): return counted.isPreVote && counted.isGranted
            case .roleChanged(let change): return change.role == .precandidate
            default: return false
            }
        }
        if let won { return won }
        guard let request = campaignRequest(on: node) else { return silenceCause(on: node) }
        guard let timer = timerThatRanOut(on: node) else { return request }
        // A request counts only if it came after the timer was set, and either in this turn or after the timer's
        // deadline. An earlier request already had its effect.
        guard case .timerSet(let set)? = observation(at: timer, on: node) else { return max(timer, request) }
        let isRequested = timer < request && (set.deadline <= events[request].at || isTogether(request))
        return isRequested ? request : silenceCause(on: node)
    }

    // MARK: - Timers

    /// Returns the event because of which `node` received no leader's message until its timer expired: the leader
    /// stopped, was paused or cut off, or was no longer leader. That leader may be `node` itself. If there is no such
    /// event, returns ``timerThatRanOut(on:)``.
    func silenceCause(on node: NodeID) -> Int? {
        let timer = timerThatRanOut(on: node)
        if let timer, case .timerSet? = observation(at: timer, on: node) {} else { return timer }
        var leader: NodeID?
        let discovery = nearestObservation(on: node) {
            guard case .roleChanged(let change) = $0 else { return false }
            leader = change.role == .leader ? node : change.reason == .leaderDiscovered ? change.peer : nil
            return leader != nil
        }
        if let discovery, let leader { return silence(of: leader, on: node, since: discovery) ?? timer }
        return earlierLeader(of: node).flatMap { silence(of: $0, on: node, since: 0) } ?? timer
    }

    /// Returns the leader that `node` has had since before the first of ``events``: the one that it has last answered,
    /// or `node` itself if it has sent a leader's message since.
    private func earlierLeader(of node: NodeID) -> NodeID? {
        var leader: NodeID?
        _ = nearest(inLifeOf: node) { index in
            guard case .sent(let sent) = events[index].kind, sent.message.from == node else { return false }
            let message = sent.message
            let isAcknowledgement = message.isAnswerToAppend && !message.isRejection
            if message.isFromLeader { leader = node }
            if isAcknowledgement { leader = message.to }
            return leader != nil
        }
        return leader
    }

    /// Returns the first event after `start` that kept messages of `leader` from `node`: the leader stopped or was
    /// paused, its link to `node` was cut or held, or it was no longer leader.
    func silence(of leader: NodeID, on node: NodeID, since start: Int) -> Int? {
        var isLeaderStill: Bool?
        var (hasLink, isAwake) = (false, false)
        var silence: Int?
        for index in (start + 1..<events.count).reversed() {
            switch events[index].kind {
            case .link(let state) where state.from == leader && state.to == node && !hasLink:
                hasLink = true
                if state.isCut || state.isHeld { silence = index }
            case .node(leader, _, .raft(.roleChanged(let change))):
                isLeaderStill = isLeaderStill ?? (change.role == .leader)
                if isLeaderStill == false { silence = index }
            case _ where leader == node: break
            case .node(leader, _, .stopped), .node(leader, _, .failed), .node(leader, _, .raft(.halted)):
                silence = index
            case .node(leader, _, .resumed): isAwake = true
            case .node(leader, _, .paused) where !isAwake: silence = index
            default: break
            }
        }
        return silence
    }

    /// Returns the event that set the expired election timer. If a command held the timer or paused the node at the
    /// deadline, returns the event that ended this.
    func timerThatRanOut(on node: NodeID) -> Int? {
        var release: Int?
        let index = nearest(inLifeOf: node) { index in
            switch nodeEvent(at: index, on: node) {
            case .timerFreed?, .resumed?:
                release = release ?? index
                return false
            case .raft(.timerSet(let timer))?: return timer.deadline <= event.at || events[index].at < event.at
            default: return false
            }
        }
        guard let index, let release, case .timerSet(let timer)? = observation(at: index, on: node) else {
            return index
        }
        return timer.deadline < events[release].at ? release : index
    }

    /// Returns the reason that `node` set its election timer: a message, a disk write, a start, a step-down, a command,
    /// or the expiry of the previous timer.
    func timerCause(of node: NodeID) -> Int? {
        let index = nearest(inLifeOf: node) { index in
            switch events[index].kind {
            case .delivered(let delivered): return delivered.to == node && isOfThisTurn(index, on: node)
            case .command(let command):
                return (command.name == .align || command.name == .timer || command.name == .timeout)
                    && isNamed(node, at: index)
            case .node(node, _, .started): return true
            case .node(node, _, .raft(.persisted)), .node(node, _, .raft(.termChanged)): return isTogether(index)
            // The commit may have removed the leader from the cluster.
            case .node(node, _, .raft(.committed(let committed))): return committed.stored != nil && isTogether(index)
            case .node(node, _, .raft(.timerSet(let timer))): return timer.deadline <= event.at
            default: return false
            }
        }
        guard let index, !isTogether(index) else { return index }
        // A leader has no timer. So this leader is stepping down, which the next event reports.
        if isLeading(node) { return majorityCause(on: node) }
        if case .timerSet? = observation(at: index, on: node) { return timerThatRanOut(on: node) }
        return index
    }

    /// Whether `node` handled the message delivered at `index` in the turn of ``event``: at once, or when a pause
    /// ended.
    private func isOfThisTurn(_ index: Int, on node: NodeID) -> Bool {
        if isTogether(index) { return true }
        return (index..<events.count).contains { later in
            guard case .node(node, _, .resumed) = events[later].kind else { return false }
            return isTogether(later)
        }
    }
}

extension RecordedMessage {
    /// Whether the message can make a node a follower for this reason.
    fileprivate func fits(_ reason: RoleChange.Reason) -> Bool {
        switch reason {
        case .leaderDiscovered: isFromLeader
        case .votedForAnother: kind == .voteRequest
        default: true
        }
    }
}
