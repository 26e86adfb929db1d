import KeyValue
import RaftCore
import RaftEvents

/// A time in which clients waited, and none got an answer.
package struct Outage: Hashable, Sendable {
    package let start: Instant
    package let end: Instant
    /// True if a load or HTTP clients were running when it began.
    let isUnderTraffic: Bool

    package var length: Interval { end - start }

    /// `0.6 s`, `12 s`, `3 min`.
    package var lengthText: String {
        let tenths = (length.nanoseconds + 50_000_000) / 100_000_000
        return tenths < 100 ? "\(tenths / 10).\(tenths % 10) s" : (length + .milliseconds(500)).inWords
    }
}

/// The calls that wait for an answer, and the time since which none has got one.
///
/// Such a *silence* begins with a call, or with an answer while other calls wait. It ends with the next answer, or when
/// the clients have given up. It is an outage if it lasts 150 ms longer than the leader's round trip to a majority, so slow
/// links alone cause none.
///
/// Two kinds of calls don't count: reads that skip Raft's check, because any node answers them, and calls that a later
/// call has overtaken, because only their own node has failed them.
package struct Demand: Sendable {
    private struct Call: Sendable {
        let number: UInt64
        let client: String
        let at: Instant
        let needsRaft: Bool
        var isWaiting: Bool
    }

    private struct Silence: Sendable {
        let start: Instant
        let lengthMin: Interval
        let isUnderTraffic: Bool
        /// The time at which the last call has failed; `nil` while a call waits.
        var givenUp: Instant?
    }

    /// The open calls, the oldest first.
    private var calls: [Call] = []
    private var silence: Silence?
    private var roundTrip = Interval.zero
    private var leader: NodeID?
    private var hasLoad = false
    /// The number of HTTP calls in quick succession, and the time at which the last one began or ended.
    private var httpCalls = (count: 0, last: Instant.zero)

    private static let margin = Interval.milliseconds(150)
    /// A client that calls again this soon after a failure has kept waiting.
    private static let retryGapMax = Interval.seconds(1)
    private static let httpGapMax = Interval.seconds(2)
    private static let httpCallsMin = 5

    /// Whether a load runs, or HTTP clients keep calling.
    package func hasTraffic(at now: Instant) -> Bool {
        if hasLoad { return true }
        guard httpCalls.count >= Demand.httpCallsMin else { return false }
        return now - httpCalls.last < Demand.httpGapMax || calls.contains { $0.client.httpNode != nil }
    }

    /// Returns the outage that hasn't ended yet.
    package func outage(at now: Instant) -> Outage? {
        guard let silence else { return nil }
        let end = silence.givenUp ?? now
        guard end - silence.start > silence.lengthMin else { return nil }
        return Outage(start: silence.start, end: end, isUnderTraffic: silence.isUnderTraffic)
    }

    /// Returns the outage that the next event ends.
    func outage(endedBy event: Event) -> Outage? {
        guard let outage = outage(at: event.at), endsSilence(event) else { return nil }
        return outage
    }

    /// Returns the time at which an answer's call began; `nil` if that wasn't seen.
    func start(of answer: ClientReturn) -> Instant? { index(of: answer).map { calls[$0].at } }

    private func index(of answer: ClientReturn) -> Int? {
        calls.firstIndex { $0.number == answer.call && $0.client == answer.client }
    }

    private func endsSilence(_ event: Event) -> Bool {
        if let givenUp = silence?.givenUp, event.at - givenUp > Demand.retryGapMax { return true }
        guard case .returned(let answer) = event.kind, let index = index(of: answer) else { return false }
        return answer.result.isServed && calls[index].needsRaft
    }

    /// Applies an event that `state` doesn't include yet.
    mutating func apply(_ event: Event, before state: ClusterState) {
        if silence != nil, endsSilence(event) { silence = nil }
        switch event.kind {
        case .called(let call): begin(call, at: event.at)
        case .returned(let answer): end(answer, at: event.at)
        case .load(let load): hasLoad = load != nil
        case .link(let link) where link.from == leader || link.to == leader:
            var after = state
            after.apply(event)
            measureRoundTrip(in: after)
        case .node(let node, _, .raft(.roleChanged(let change))) where change.role == .leader:
            leader = node
            measureRoundTrip(in: state)
        case .node(let node, _, .state(let keyframe)) where keyframe.role == .leader && leader == nil:
            leader = node
            measureRoundTrip(in: state)
        // The ends of these calls can't be seen any more.
        case .node(let node, _, .stopped) where state.isWatched: calls.removeAll { $0.client.httpNode == node }
        case .dropped where state.isWatched: calls = []
        default: return
        }
        followCalls(at: event.at)
    }

    private mutating func followCalls(at time: Instant) {
        guard calls.last(where: { $0.isWaiting }) != nil else {
            if silence?.givenUp == nil { silence?.givenUp = time }
            return
        }
        if silence == nil {
            silence = Silence(start: time, lengthMin: roundTrip + Demand.margin, isUnderTraffic: hasTraffic(at: time))
        }
        silence?.givenUp = nil
    }

    private mutating func begin(_ call: ClientCall, at time: Instant) {
        if call.client.httpNode != nil {
            httpCalls = (time - httpCalls.last < Demand.httpGapMax ? httpCalls.count + 1 : 1, time)
        }
        let needsRaft = call.request.readMode?.isLinearizable != false
        calls.append(Call(number: call.call, client: call.client, at: time, needsRaft: needsRaft, isWaiting: needsRaft))
    }

    private mutating func end(_ answer: ClientReturn, at time: Instant) {
        guard let index = index(of: answer) else { return }
        let call = calls.remove(at: index)
        if call.client.httpNode != nil { httpCalls.last = time }
        if answer.result.isServed, call.needsRaft {
            for earlier in 0..<index { calls[earlier].isWaiting = false }
        }
        // A user who asks a follower on purpose has the expected answer.
        let isExpected = answer.result.isRedirect && call.client.httpNode == nil && outage(at: time) == nil
        if isExpected, !calls.contains(where: { $0.isWaiting }) { silence = nil }
    }

    private mutating func measureRoundTrip(in state: ClusterState) {
        guard let leader else { return }
        let trips = state.members.electorate.map { node in
            state.link(from: leader, to: node).latencyMax + state.link(from: node, to: leader).latencyMax
        }
        roundTrip = trips.isEmpty ? .zero : trips.sorted()[trips.count / 2]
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
