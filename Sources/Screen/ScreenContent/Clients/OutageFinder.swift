import KeyValue
import RaftCore
import RaftEvents

/// Decides which silences are outages.
///
/// A *silence* is a time in which calls wait, and none is answered. It is an outage if the cluster has no leader at some
/// moment of it, or if it lasts 150 ms longer than two of the leader's round trips to a majority. A forwarded call needs
/// two round trips, so slow links alone cause no outage.
///
/// If the last waiting call fails for lack of a leader or a majority, the silence isn't over. A silence that begins
/// within five seconds continues it, unless that one is short and ends with an answer.
struct OutageFinder: Sendable {
    private struct Silence: Sendable {
        let start: Instant
        var isOutage = false
    }

    /// The present silence; `nil` while no call waits.
    private var silence: Silence?
    /// The silences that have ended with failures just before it, as one.
    private var failures: (period: Outage, isOutage: Bool)?
    private var isUnderTraffic = false
    /// False only if the cluster is known to have no leader.
    private var hasLeader = true
    /// The leader's round trip to a majority; `nil` if no leader reaches one.
    private var roundTrip: Interval? = .zero
    /// The outages that have ended.
    private var total = OutageTotal()

    private static let margin = Interval.milliseconds(150)
    private static let retryGapMax = Interval.seconds(5)

    // MARK: - Reading

    /// Returns the outage that hasn't ended yet.
    ///
    /// - Parameter index: The timeline index of the latest event.
    func outage(at now: Instant, index: Int) -> Outage? {
        let period = isSilenceAnOutage(at: now) ? period(to: now, index: index) : nil
        let earlier = failures.flatMap { $0.isOutage ? $0.period : nil }
        return (period ?? earlier).flatMap { $0.length > .zero ? $0 : nil }
    }

    /// Returns all outages so far, with one that still lasts.
    func total(at now: Instant) -> OutageTotal {
        var total = total
        if let open = outage(at: now, index: 0) { total.add(open) }
        return total
    }

    /// Returns true if no call has followed the last failure in time.
    func haveClientsGivenUp(at now: Instant) -> Bool {
        guard silence == nil, let failures else { return false }
        return now - failures.period.end > OutageFinder.retryGapMax
    }

    /// Returns true if a call with this failure has lacked a leader or a majority.
    func isForLackOfLeader(_ failure: ClientResult) -> Bool {
        switch failure {
        case .unknown, .notLeader(nil), .error(.cutOff), .error(.other): true
        // A node may redirect a client to a leader that is gone.
        default: roundTrip == nil
        }
    }

    private func isSilenceAnOutage(at now: Instant) -> Bool {
        guard let silence else { return false }
        let lengthMax = (roundTrip ?? .zero) * 2 + OutageFinder.margin
        return silence.isOutage || !hasLeader || now - silence.start > lengthMax
    }

    /// Returns the time from the start of the earlier failures, or else of the present silence.
    private func period(to end: Instant, index: Int) -> Outage? {
        guard let start = failures?.period.start ?? silence?.start else { return nil }
        return Outage(start: start, end: end, index: index, isUnderTraffic: isUnderTraffic)
    }

    // MARK: - Recording

    /// Begins a silence, unless one has begun.
    mutating func wait(from time: Instant, hasTraffic: Bool) {
        silence = silence ?? Silence(start: time)
        isUnderTraffic = isUnderTraffic || hasTraffic
    }

    /// Ends the silence, and the outage if it is one.
    mutating func end(at time: Instant) {
        total = total(at: time)
        silence = nil
        failures = nil
        isUnderTraffic = false
    }

    /// Records that the last waiting call has failed for lack of a leader or a majority.
    mutating func fail(at time: Instant, index: Int) {
        guard silence != nil, let period = period(to: time, index: index) else { return }
        let isRepeated = failures.map { $0.isOutage || period.length > OutageFinder.margin } ?? false
        failures = (period, isRepeated || isSilenceAnOutage(at: time))
        silence = nil
    }

    /// Records a change of the nodes or links.
    mutating func follow(_ state: ClusterState, at time: Instant) {
        if isSilenceAnOutage(at: time) { silence?.isOutage = true }
        let leader = state.leaders.first
        let mayHaveHiddenLeader = !state.shows(.decisions) || state.nodes.contains { $0.isUnseen }
        hasLeader = leader != nil || mayHaveHiddenLeader
        roundTrip = leader.flatMap(state.roundTripToMajority)
    }
}

extension ClusterState {
    /// Returns `nil` if the leader can't exchange messages with a majority.
    fileprivate func roundTripToMajority(from leader: NodeState) -> Interval? {
        let voters = members.electorate
        let trips = nodes.filter { voters.contains($0.id) && $0.isAwake }.compactMap { node -> Interval? in
            let out = link(from: leader.id, to: node.id)
            let back = link(from: node.id, to: leader.id)
            return out.isBroken || back.isBroken ? nil : out.latencyMax + back.latencyMax
        }
        return leader.isAwake ? trips.sorted().dropFirst(voters.count / 2).first : nil
    }
}
