import RaftCore
import RaftEvents

// The messages of the present moment, for the pace.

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
