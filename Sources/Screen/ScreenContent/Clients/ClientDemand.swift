import KeyValue
import RaftCore
import RaftEvents

/// The clients' calls: whether they are traffic, which of them wait, and the outages that they meet.
///
/// Two kinds of calls never count as waiting. Any node answers a read that skips Raft's check. And if a later call has
/// overtaken a call, only that call's own node has failed it.
package struct ClientDemand: Sendable {
    private struct Call: Sendable {
        let number: UInt64
        let client: String
        let at: Instant
        let needsRaft: Bool
        var isWaiting: Bool
    }

    /// HTTP calls in quick succession.
    private struct Streak: Sendable {
        var count = 0
        var first = Instant.zero
        /// The time at which the last call began or ended.
        var last = Instant.zero
    }

    /// The open calls, the oldest first.
    private var calls: [Call] = []
    private var outages = OutageFinder()
    private var streak = Streak()
    /// The pause that ends a streak, on the cluster's clock. Clients outside the program don't share its slow motion.
    private var httpGapMax = ClientDemand.realHTTPGapMax
    /// The time at which the load has begun or changed; `nil` without a load.
    package private(set) var loadStart: Instant?

    private static let realHTTPGapMax = Interval.seconds(2)
    private static let httpCallsMin = 5
    /// A shorter streak is a burst, such as a script that stores a few keys.
    private static let burstMax = Interval.seconds(2)

    // MARK: - Traffic

    /// Whether a load runs, or HTTP clients keep calling.
    package func hasTraffic(at now: Instant) -> Bool {
        if loadStart != nil { return true }
        guard streak.count >= ClientDemand.httpCallsMin else { return false }
        return now - streak.last < httpGapMax || hasOpenHTTPCall
    }

    private var hasOpenHTTPCall: Bool { calls.contains { $0.client.httpNode != nil } }

    /// Whether the traffic is more than a burst of HTTP calls.
    package func hasLastingTraffic(at now: Instant) -> Bool { loadStart != nil || hasLastingHTTPTraffic(at: now) }

    package func hasLastingHTTPTraffic(at now: Instant) -> Bool {
        streak.count >= ClientDemand.httpCallsMin && streak.last - streak.first > ClientDemand.burstMax
            && hasTraffic(at: now)
    }

    // MARK: - Outages

    /// Returns the outage that hasn't ended yet.
    package func outage(at now: Instant) -> Outage? { outages.outage(at: now, index: .max) }

    /// Returns all outages since the cluster's start.
    package func outageTotal(at now: Instant) -> OutageTotal { outages.total(at: now) }

    /// Returns the outage that the next event ends.
    func outage(endedBy event: Event, index: Int) -> Outage? {
        endsSilence(event) ? outages.outage(at: event.at, index: index) : nil
    }

    /// Returns the time at which an answer's call began; `nil` if that wasn't seen.
    func start(of answer: ClientReturn) -> Instant? { place(of: answer).map { calls[$0].at } }

    private func place(of answer: ClientReturn) -> Int? {
        calls.firstIndex { $0.number == answer.call && $0.client == answer.client }
    }

    private func endsSilence(_ event: Event) -> Bool {
        if outages.haveClientsGivenUp(at: event.at) { return true }
        guard case .returned(let answer) = event.kind, let place = place(of: answer) else { return false }
        if answer.result.isServed { return calls[place].needsRaft }
        let isLastWaiting = calls[place].isWaiting && calls.count { $0.isWaiting } == 1
        return isLastWaiting && !outages.isForLackOfLeader(answer.result)
    }

    // MARK: - Recording

    /// Applies the event at a timeline index. `state` doesn't include it yet.
    mutating func apply(_ event: Event, index: Int, before state: ClusterState) {
        if endsSilence(event) { outages.end(at: event.at) }
        if NodePart.mayChange(with: event) {
            var after = state
            after.apply(event)
            outages.follow(after, at: event.at)
        }
        switch event.kind {
        case .called(let call): begin(call, at: event.at)
        case .clock(let rate) where rate > 0:
            httpGapMax = Interval(nanoseconds: Int64(Double(ClientDemand.realHTTPGapMax.nanoseconds) * rate))
            return
        case .returned(let answer): end(answer, at: event.at)
        case .load(let load): loadStart = load == nil ? nil : event.at
        // The ends of these calls can't be seen any more.
        case .node(let node, _, .stopped) where !state.shows(.network): calls.removeAll { $0.client.httpNode == node }
        case .dropped where !state.shows(.network): calls = []
        default: return
        }
        if calls.last(where: { $0.isWaiting }) == nil {
            outages.fail(at: event.at, index: index)
        } else {
            outages.wait(from: event.at, hasTraffic: hasTraffic(at: event.at))
        }
    }

    private mutating func begin(_ call: ClientCall, at time: Instant) {
        if call.client.httpNode != nil {
            let hasPaused = time - streak.last >= httpGapMax && !hasOpenHTTPCall
            if hasPaused || streak.count == 0 { streak = Streak(first: time) }
            streak.count += 1
            streak.last = time
        }
        let needsRaft = call.request.readMode?.isLinearizable != false
        calls.append(Call(number: call.call, client: call.client, at: time, needsRaft: needsRaft, isWaiting: needsRaft))
    }

    private mutating func end(_ answer: ClientReturn, at time: Instant) {
        guard let place = place(of: answer) else { return }
        let call = calls.remove(at: place)
        if call.client.httpNode != nil { streak.last = time }
        guard answer.result.isServed, call.needsRaft else { return }
        for earlier in 0..<place { calls[earlier].isWaiting = false }
    }
}

extension ClientResult {
    /// True if the store has decided the call.
    var isServed: Bool { if case .refused = self { true } else { isAnswer } }
}

extension String {
    /// The node whose HTTP server has a client of this name, such as `n2-17`; `nil` for any other client.
    var httpNode: NodeID? {
        guard utf8.first == UInt8(ascii: "n"), let dash = firstIndex(of: "-"), Int(self[dash...]) != nil,
            let number = Int(self[..<dash].dropFirst()), (1...63).contains(number)
        else { return nil }
        return NodeID(number)
    }
}
