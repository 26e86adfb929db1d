import RaftCore
import RaftEvents

// The messages and claims of the present moment, for the pace.

extension ClusterState {
    /// The time that a node may need for its disk before it sends a message.
    fileprivate static let diskTime = Interval.milliseconds(5)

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
            return context.news.isEmpty || standing.first?.isAlarming == true
                ? standing : context.news.map { .news($0) }
        }
    }

    /// Trouble comes before calm, and what lasts before what would vanish unread.
    private func rank(of claim: Picture.Claim) -> Int {
        switch claim {
        case .violation, .staleRead, .halted, .preview, .news: 0
        case .waitsForUser, .waitsForNode, .waitsForLeader: 1
        case .waitsForCopies:
            recent.calls.records.contains { $0.result == nil && context.now - $0.at > state.roundTrip } ? 1 : 9
        case .tooFewWork, .noJointMajority, .noSideHasMajority, .noNodeReachesMajority: 2
        case .leadsWithoutMajority, .leaderPaused: 3
        case .leaderDown, .noLeader, .leaderUnknown: 4
        case .steppedDown, .asksForVotes, .askForPreVotes, .compete: state.leaders.isEmpty ? 5 : 9
        case .holdsBack, .repairs, .sendsSnapshot: 6
        case .cutOneWay, .cut, .cutLinks, .cutOff, .absent: 7
        case .leads: 8
        case .removed: 9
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
