import RaftCore
import RaftEvents

// The messages and claims of the present moment, for the pace.

extension ClusterState {
    /// The time that a node may need for its disk before it sends a message.
    static let diskTime: Interval = .milliseconds(5)

    /// The longest time from a request to its answer.
    var roundTrip: Interval { (links.values.map { $0.latencyMax }.max() ?? .zero) * 2 + ClusterState.diskTime }
}

extension ClusterView {
    /// Returns the travel time of the fastest message with words that follows from news at a moment; `nil` if no such
    /// message moves. Later repeats don't count.
    func shortestCrossing(of subject: News.Subject, after moment: Instant) -> Interval? {
        let end = moment + state.roundTrip
        func isFollowed(_ flight: ClusterState.InFlight, arrives: Bool) -> Bool {
            let message = flight.sent.message
            guard subject.includes(message.kind), flight.at <= (arrives ? end : moment + ClusterState.diskTime) else {
                return false
            }
            return !wording(of: message).content.isRoutine
        }
        let travelling = state.inFlight.all.compactMap { flight -> Interval? in
            guard let due = flight.sent.due, case .travelling? = progress(of: flight) else { return nil }
            return isFollowed(flight, arrives: state[flight.sent.message.to]?.isAwake == true) ? due - flight.at : nil
        }
        let blocked = recent.traffic.losses.compactMap { loss -> Interval? in
            guard case .blocked(..<1)? = progress(of: loss), isFollowed(loss.flight, arrives: false) else { return nil }
            return timeToWall(on: state.link(from: loss.link.from, to: loss.link.to))
        }
        return (travelling + blocked).filter { $0 > .zero }.min()
    }

    /// All true claims. The first one is the subtitle while there is no news.
    var standingClaims: [Picture.Claim] {
        guard context.plannedSide == nil else { return [.preview] }
        var claims = claims
        if let fate = recent.fates.foremost, fate.isTrue(in: state) { claims.append(.fate(fate)) }
        if let first = claims.indices.min(by: { rank(of: claims[$0]) < rank(of: claims[$1]) }) {
            claims.swapAt(0, first)
        }
        return claims
    }

    /// The parts of the picture's sentence.
    var sentence: [Picture.Claim] {
        switch context.sentence {
        case .wholeMoment: return claims
        case .subtitle(let claim): return [claim]
        case .recalled:
            let standing = Array(standingClaims.prefix(1))
            return context.news.isEmpty || standing.first?.isAlarming == true && context.news.first?.isFault != true
                ? standing : context.news.map { .news($0) }
        }
    }

    private var isCallLate: Bool {
        recent.calls.records.contains { $0.result == nil && context.now - $0.at > state.roundTrip }
    }

    /// True if a call or an election is overdue, although enough nodes run, and their links aren't cut.
    private var isOtherwiseUnexplained: Bool {
        state.hasMajority && state.leaders.allSatisfy(state.canReachMajority) && (isCallLate || state.leaders.isEmpty)
    }

    /// Trouble comes before calm, and what lasts before what would vanish unread.
    private func rank(of claim: Picture.Claim) -> Int {
        switch claim {
        case .violation, .staleRead, .lostCommit, .halted, .preview, .news: 0
        case .hearsNoMajority, .disturbs: 1
        case .messagesHeld, .disksStall, .messagesLost, .tooSlow: isOtherwiseUnexplained ? 1 : 7
        case .waitsForUser, .majorityWaitsForUser, .waitsForNode, .waitsForConfirmation: 2
        case .waitsForCopies: isCallLate ? 2 : 13
        case .tooFewWork, .noJointMajority, .noSideHasMajority, .noNodeReachesMajority: 3
        case .waitsForLeader, .leadsWithoutMajority, .leadsPastTerm, .leaderPaused: 4
        case .leaderDown, .noLeader, .leaderUnknown: 5
        // The reporter has announced this step down already. A repeat would look like a second one.
        case .steppedDown(_, .laterTerm): 13
        case .steppedDown, .asksForVotes, .askForPreVotes, .compete: state.leaders.isEmpty ? 6 : 13
        case .holdsBack, .waitsForWrite, .readWaitsForWrite, .repairs, .sendsSnapshot: 8
        case .refusedForLeader, .termClimbs, .fate: 9
        case .cutOff, .absent: 10
        case .cutOneWay, .cut, .cutLinks: 11
        case .leads: 12
        case .removed: 13
        }
    }
}

extension News.Subject {
    func includes(_ kind: RecordedMessage.Kind) -> Bool {
        switch kind {
        case .voteRequest, .voteResponse, .timeoutNow, .transferRequest: self == .votes
        case .readIndexRequest, .readIndexResponse: self == .read
        case .append, .appendResponse, .snapshot, .snapshotResponse, .proposal, .other: self != .votes
        }
    }
}
