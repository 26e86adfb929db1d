import RaftCore
import RaftEvents

// The advice for a cluster that needs a leader, while no timer can start an election.

extension Picture {
    /// The way in which the user starts an election.
    package enum ElectionInput: Hashable, Sendable {
        case key(selected: NodeID)
        case console, tap
        /// The user needs no election, so a defeat comes without advice.
        case unwanted

        /// Returns the advice for one node, or for any.
        func words(for node: NodeID?) -> String {
            switch self {
            case .key(let selected):
                node.map { $0 == selected ? "press t" : "press \($0.rawValue) and t" } ?? "select a node, and press t"
            case .console: node.map { "enter timeout \($0.rawValue)" } ?? "enter timeout and a node's number"
            case .tap, .unwanted: "tap \(node.map { "\($0)" } ?? "a node")"
            }
        }
    }

    /// An election that its candidate has lost.
    package struct Defeat: Hashable, Sendable {
        package let candidate: NodeID
        package let term: Term
        package let reason: Reason
        /// The nodes that have refused for this reason.
        package let refusers: NodeSet
        /// True if so many running nodes have newer logs that a later term won't help.
        let isHopeless: Bool

        package enum Reason: Hashable, Sendable {
            case alreadyVoted, laterTerm, newerLog
            /// Too few nodes have granted their votes, and no refusal alone explains that.
            case silence
        }

        func text(_ input: ElectionInput, isShort: Bool) -> String {
            let who = refusers.count > 2 ? "\(refusers.count) nodes" : refusers.inWords
            let isOne = refusers.count == 1
            let why =
                switch reason {
                case .alreadyVoted: "\(who) had voted in it"
                case .laterTerm: "\(who) \(isOne ? "was" : "were") in a later term"
                case .newerLog: "\(who) \(isOne ? "has a newer log" : "have newer logs")"
                case .silence: "it got too few votes"
                }
            let advice = isHopeless ? "Try another node." : "To try again, \(input.words(for: candidate))."
            return "\(candidate) lost\(isShort ? "" : " term \(term)"): \(why)."
                + (input == .unwanted ? "" : " " + advice)
        }
    }
}

extension Picture.ElectionInput {
    var writing: String {
        switch self {
        case .key: "press ="
        case .console: "enter set x 1"
        case .tap, .unwanted: "tap write"
        }
    }

    var waitingText: String { "Timers are held. To start an election, \(words(for: nil))." }
}

extension ClusterView {
    /// The claim that the cluster waits for the user; `nil` if it has a leader, or if an election is possible without them.
    var heldTimers: Claim? {
        guard let input = context.electionInput, state.nodes.contains(where: { $0.isTimerHeld }), state.hasMajority,
            state.ableLeader == nil,
            state.nodes.allSatisfy({ node in
                node.isTimerHeld || !node.isAwake || node.role == .leader || node.isOutside
                    || !state.hasMajority(around: node.id)
            })
        else { return nil }
        let isAnyFree = state.nodes.contains { $0.isAwake && $0.role != .leader && !$0.isTimerHeld && !$0.isOutside }
        guard let campaign = recent.campaign, let candidate = state[campaign.node], candidate.isAwake,
            candidate.isTimerHeld
        else {
            guard input != .unwanted else { return nil }
            let able = state.nodes.filter {
                $0.isAwake && $0.role != .leader && !$0.isOutside && state.hasMajority(around: $0.id)
            }
            guard isAnyFree, let best = able.max(by: { $0.log.end < $1.log.end }) else {
                return .waitsForUser(nil, input)
            }
            return .majorityWaitsForUser(best.id, input)
        }
        let isUnderway = state.inFlight.all.contains { [.voteRequest, .voteResponse].contains($0.sent.message.kind) }
        guard !isUnderway, context.now - campaign.at > state.roundTrip else { return nil }
        return .waitsForUser(defeat(in: campaign, of: candidate), input)
    }

    /// Names only refusals that have happened. If the log is the obstacle, a later term won't help, so that comes first.
    private func defeat(in campaign: RecentEvents.Campaign, of candidate: NodeState) -> Picture.Defeat {
        let awake = state.nodes.filter { $0.isAwake }
        let comparesLogs = state.settings?.rulesOff.contains(Rule.electionRestriction.name) != true
        let newer = NodeSet(awake.filter { comparesLogs && $0.log.end > candidate.log.end }.map { $0.id })
        let isHopeless = !members(accordingTo: candidate).isMajority(NodeSet(awake.map { $0.id }).subtracting(newer))
        func defeat(_ reason: Picture.Defeat.Reason, _ refusers: some Sequence<NodeID>) -> Picture.Defeat {
            Picture.Defeat(
                candidate: candidate.id, term: campaign.term, reason: reason, refusers: NodeSet(refusers),
                isHopeless: isHopeless)
        }
        let asked = newer.filter { campaign.refusals[$0] == .newerLog }
        if isHopeless, !asked.isEmpty { return defeat(.newerLog, asked) }
        for (rejection, reason) in [
            (VoteCast.Rejection.earlierTerm, Picture.Defeat.Reason.laterTerm), (.alreadyVoted, .alreadyVoted),
        ] {
            let refusers = campaign.refusals.filter { $0.value == rejection }.keys
            if !refusers.isEmpty { return defeat(reason, refusers) }
        }
        return defeat(.silence, [])
    }
}
