import KeyValue
import RaftCore
import RaftEvents

extension Picture {
    /// A node, as far as it knows itself.
    package struct Card: Hashable, Sendable {
        package let id: NodeID
        /// The user's name for the node.
        package let name: String?
        /// True if the student plays this node's part.
        package let isOwn: Bool
        package let role: Role
        /// `nil` if the node has no term, or if its term is unknown.
        package let term: Term?
        /// The share of the election timeout or of a leader's lease that is left; `nil` if neither runs visibly.
        package let timer: Double?
        /// The whole length of that timeout or lease.
        package var timerLength = Interval.zero
        /// The statement that takes the timer's place, if there is no timer to show.
        package let condition: Fact?
        /// What matters most in the node's role.
        package let fact: Fact?
        /// A later term of which a leader hasn't heard. The node doesn't know this, so it belongs outside the card.
        package fileprivate(set) var missedTerm: Term?
        /// The node doesn't know of these faults either.
        package fileprivate(set) var linkTroubles: [LinkTrouble] = []
        var names: NodeNames = NodeNames()
        /// The log's last index; `nil` if it is unknown.
        package var last: LogIndex?
        /// `nil` if the node doesn't run.
        package var commit: LogIndex?

        /// The distance of the node's log from the leader's under traffic; `nil` while it keeps up.
        package var lag: Lag?

        /// `slow`, `lossy` or both; `nil` if the node's links are sound.
        package var linkMark: String? {
            linkTroubles.isEmpty ? nil : linkTroubles.map { $0.rawValue }.joined(separator: " ")
        }

        /// The words of ``fact``, the longest first. A tally keeps the nodes' numbers, so that its width is known.
        package var factWords: [String] {
            guard let fact else { return [] }
            return fact.tally == nil ? fact.words.map { names.put(into: $0) } : fact.words
        }
    }

    package enum Role: Hashable, Sendable, CaseIterable {
        case leader, candidate, learner
        /// Also a node that asks for pre-votes, because it hasn't left its term (thesis §9.6).
        case follower
        /// A node that wasn't added yet, or was removed.
        case outsider
        case starting, paused, down, halted
        /// A node that was removed and has ended.
        case removed
        /// A node that doesn't reveal its state.
        case unknown
    }

    /// A statement on a card.
    package enum Fact: Hashable, Sendable {
        /// The voters from which a leader has recently received a message, with the leader itself.
        case heard(Tally)
        /// The voters that have confirmed a leader, for a read (thesis §6.4).
        case confirmed(Tally)
        /// The voters that a leader knows to have its last entry, which isn't committed yet.
        case copies(Tally)
        case handsOver(to: NodeID)
        case votes(Tally)
        /// The node asks whether it could win an election. The tally is `nil` if the answers can't be seen.
        case asks(Tally?)
        case votedFor(NodeID)
        /// The node has refused this candidate its vote, and has voted for no other.
        case refused(NodeID)
        case follows(NodeID)
        /// The node has forgotten its earlier votes, so it must not vote (thesis §4.1).
        case mayNotVote
        /// The node knows that it takes no part in the cluster.
        case excluded(Exclusion)
        case timerHeld
        /// The node's timer can't be seen. This is the time since it was restarted.
        case silent(Interval)
        case timerUnknown
        case disk(DiskCondition)
        /// The role in which a paused node will continue.
        case pausedAs(RoleName)
        case wiped
        case failed
    }
}

extension ClusterView {
    func card(of node: NodeState) -> Picture.Card {
        let role = role(of: node)
        let latest = latestLedTerm
        let hasTerm = !node.isWiped && !node.isUnseen && !node.isStarting
        return Picture.Card(
            id: node.id, name: context.names[node.id], isOwn: node.id == context.ownNode, role: role,
            term: hasTerm ? node.term : nil,
            timer: timer(of: node, role),
            timerLength: (role == .leader ? node.lease?.length : node.timer?.timeout) ?? .zero,
            condition: condition(of: node, role), fact: fact(of: node, role),
            missedTerm: node.standing == .leader && node.term < latest ? latest : nil,
            linkTroubles: node.isRunning ? recent.linkQuality.troubles(of: node.id, in: state) : [], names: names,
            last: hasTerm ? node.log.last : nil, commit: node.isRunning ? node.commit : nil)
    }

    /// Returns a card without what only an observer knows.
    func ownCard(of node: NodeState) -> Picture.Card {
        var card = card(of: node)
        card.missedTerm = nil
        card.linkTroubles = []
        return card
    }

    private func role(of node: NodeState) -> Picture.Role {
        if node.isRunning, node.isPaused { return .paused }
        return switch node.standing {
        case .leader: .leader
        case .candidate: .candidate
        case .follower, .precandidate: node.isOutside ? .outsider : .follower
        case .learner: .learner
        case .starting: .starting
        case .halted: .halted
        case .down: node.isUnseen ? .unknown : node.hasLeft ? .removed : .down
        }
    }

    private func timer(of node: NodeState, _ role: Picture.Role) -> Double? {
        func share(until end: Instant, of length: Interval) -> Double {
            min(1, max(0, Double((end - context.now).nanoseconds) / Double(max(1, length.nanoseconds))))
        }
        switch role {
        case .leader:
            guard state.settings?.hasLeases == true else { return nil }
            return node.lease.flatMap { lease in lease.until.map { share(until: $0, of: lease.length) } } ?? 0
        case .follower, .candidate:
            guard !node.isTimerHeld, let timer = node.timer else { return nil }
            return share(until: timer.deadline, of: timer.timeout)
        default: return nil
        }
    }

    private func condition(of node: NodeState, _ role: Picture.Role) -> Picture.Fact? {
        guard role == .follower || role == .candidate else { return nil }
        if node.isTimerHeld { return context.hidesHolds ? nil : .timerHeld }
        return state.shows(.timers) ? nil : .timerUnknown
    }

    private func fact(of node: NodeState, _ role: Picture.Role) -> Picture.Fact? {
        if node.isAwake, node.disk != .ok { return .disk(node.disk) }
        if node.isAwake, let exclusion = node.exclusion { return .excluded(exclusion) }
        switch role {
        case .leader:
            if let target = node.transferTarget { return .handsOver(to: target) }
            if let round = node.readRound, !isReadAnswered {
                return .confirmed(shown(state.confirmations(in: round, of: node)))
            }
            if !isUnderTraffic, let copies = copies(knownTo: node) { return .copies(copies) }
            return heard(by: node).map { .heard(shown(Tally(members(accordingTo: node), yes: $0))) }
        case .candidate: return recent.votes(of: node, in: state).map { .votes(shown($0)) }
        case .follower where node.role == .precandidate, .outsider where node.role == .precandidate:
            return .asks(recent.votes(of: node, in: state).map(shown))
        case .follower where node.hasForgottenVotes && state.remembersDisks: return .mayNotVote
        case .follower where !state.shows(.start) && state.votersOnOtherDisks.contains(node.id): return .mayNotVote
        case .follower, .learner, .outsider: return allegiance(of: node)
        case .paused: return .pausedAs(node.role)
        case .down: return node.failure != nil ? .failed : node.isWiped ? .wiped : nil
        case .starting, .halted, .removed, .unknown: return nil
        }
    }

    /// Returns the copies of a leader's last entry; `nil` if that entry is committed, or if its copies are unknown.
    func copies(knownTo leader: NodeState) -> Tally? {
        guard state.shows(.messages), leader.commit < leader.log.last else { return nil }
        let copies = state.copies(of: leader.log.last, knownTo: leader)
        // The leader's own copy counts once it is on disk, an instant after its box has appeared.
        return copies.yes.isEmpty && leader.disk == .ok ? nil : shown(copies)
    }

    /// True if all reads have their answers. A follower's repeated request can still start a round after that.
    private var isReadAnswered: Bool {
        recent.calls.records.contains { $0.call.request.isRead } && !state.openCalls.contains { $0.request.isRead }
    }

    /// Returns what a follower has done in this term's election, or whom it follows.
    private func allegiance(of node: NodeState) -> Picture.Fact? {
        if !state.shows(.timers), !node.isTimerHeld, let silence = state.silence(of: node, at: context.now),
            node.leader != nil || node.vote == nil
        {
            return .silent(silence)
        }
        if node.vote == nil, node.leader == nil, let refusal = recent.refusedVotes[node.id], refusal.term == node.term {
            return .refused(refusal.candidate)
        }
        let keepsVote = context.keepsVotes && node.vote != node.id
        // An entry of this term proves that its election is over, also to a node that has forgotten the leader.
        let isDecided = node.leader != nil || !context.keepsVotes && node.log.end.term == node.term
        if let vote = node.vote, keepsVote || !isDecided { return .votedFor(vote) }
        return node.leader.flatMap { isInTouch(node, with: $0) ? .follows($0) : nil }
    }

    /// Whether a node has heard from its leader within the shortest election timeout. After that, it may have forgotten
    /// the leader without an event.
    private func isInTouch(_ node: NodeState, with leader: NodeID) -> Bool {
        let start = context.now - (state.settings?.electionTimeout.first ?? .zero)
        // A former leader's request for a pre-vote doesn't count.
        return !state.shows(.timers)
            || recent.traffic.senders(to: node.id, since: start, from: node.term).contains(leader)
    }

    /// Returns the nodes from which a leader has heard in its term and within two heartbeats, and itself; `nil` if that
    /// is unknown.
    private func heard(by leader: NodeState) -> NodeSet? {
        guard state.shows(.messages) else { return nil }
        var start = context.now - longestPause
        // The unseen history of a typed board counts as one moment, however long it has taken.
        if let opening = context.boardOpening, start <= opening { start = .zero }
        // The answers of some users' programs have no term.
        let senders =
            state.shows(.settings)
            ? recent.traffic.senders(to: leader.id, since: start, from: leader.term)
            : recent.traffic.senders(to: leader.id, since: start)
        // A node whose disk was wiped answers, but doesn't count.
        let counted = senders.filter { sender in
            let incarnation = recent.traffic.lastArrival(from: sender, to: leader.id)?.incarnation
            let isWiped = incarnation.map { $0 != leader.members?.incarnation(of: sender) ?? $0 } ?? false
            return leader.peers[sender]?.isCounted != false && (!isWiped || !state.remembersDisks)
        }
        let heard = NodeSet(counted).with(leader.id)
        return recent.traffic.isComplete(since: start) || heard.count == state.nodes.count ? heard : nil
    }
}

extension ClusterState {
    /// Returns the time since another program's node last heard from a leader; `nil` while heartbeats arrive on time,
    /// or if the time is unknown.
    package func silence(of node: NodeState, at now: Instant) -> Interval? {
        guard shows(.messages), let since = node.silentSince, let heartbeat = settings?.heartbeat else { return nil }
        let silence = now - since
        return node.leader == nil || silence > heartbeat + heartbeat ? max(.zero, silence) : nil
    }
}
