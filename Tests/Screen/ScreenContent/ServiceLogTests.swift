import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import ScreenContent

struct ServiceLogTests {
    private var log = ServiceLog()
    private var recent = RecentEvents()
    private var now = Instant.zero
    private var calls: UInt64 = 0

    private mutating func apply(_ kind: Event.Kind, after wait: Interval) {
        now = now + wait
        let event = Event(at: now, sequence: 0, kind: kind)
        log.apply(event, index: 0, before: recent)
        recent.apply(event, index: 0, before: ClusterState())
    }

    private mutating func call(
        by client: String = "c1", after pause: Interval, taking wait: Interval, _ result: ClientResult = .ok
    ) {
        calls += 1
        apply(.called(ClientCall(client: client, call: calls, request: Load.request(ofCall: calls))), after: pause)
        apply(.returned(ClientReturn(client: client, call: calls, result: result)), after: wait)
    }

    private func chart(zoom: Int = 0) -> ServiceChart {
        ServiceChart(log, recent, now: now, shown: nil, width: 100, zoom: zoom)
    }

    @Test("the log keeps 90 minutes and no more than 91, and a chart can show them all")
    mutating func bounded() {
        for _ in 1...200 { call(after: .seconds(59), taking: .seconds(1)) }
        #expect((90 * 240...91 * 240).contains(log.slots.count))
        let whole = chart(zoom: 6)
        #expect(whole.outages.count >= 90 && whole.outages.allSatisfy { $0.length.outageText == "1.0 s" })
        call(after: .seconds(1_000_000_000), taking: .milliseconds(10))
        #expect(log.slots.count == 1)
    }

    @Test("a full chart moves on by two seconds at a time, and keeps its scales after an outage")
    mutating func steady() {
        var starts: Set<Instant> = []
        var scales: Set<[Int]> = []
        for number in 1...1_600 {
            call(after: .milliseconds(5), taking: .milliseconds(number == 900 ? 700 : 20))
            guard number > 40, number.isMultiple(of: 10) else { continue }
            starts.insert(chart().start)
            scales.insert([chart().scales.rate, chart().scales.wait])
        }
        #expect(starts.sorted() == (0...8).map { .zero + .seconds(2 * $0) })
        #expect(scales == [[60, 150]])
    }

    @Test("five HTTP calls in a row are traffic, and it is lasting after two seconds")
    mutating func http() {
        for number in 1...5 {
            #expect(!recent.demand.hasTraffic(at: now))
            call(by: "n2-\(number)", after: .milliseconds(400), taking: .milliseconds(10))
        }
        #expect(recent.demand.hasTraffic(at: now) && !recent.demand.hasTraffic(at: now + .seconds(3)))
        #expect(!recent.demand.hasLastingTraffic(at: now))
        call(by: "n2-1", after: .milliseconds(400), taking: .milliseconds(10))
        #expect(recent.demand.hasLastingTraffic(at: now))
    }

    private var lengths: [String] { chart().outages.map(\.length.outageText) }

    @Test(
        "calls that fail for lack of a leader are one outage while each follows within five seconds",
        arguments: [(1_050, ["11 s"]), (5_000, ["19 s"]), (5_001, ["3.0 s", "3.0 s", "3.0 s"])])
    mutating func failures(pause: Int, expected: [String]) {
        for _ in 1...3 { call(after: .milliseconds(Int64(pause)), taking: .seconds(3), .unknown) }
        #expect(lengths == expected)
        call(after: .seconds(1), taking: .milliseconds(10))
        #expect(lengths == expected, "no call has waited since the last failure")
        #expect(recent.demand.outageTotal(at: now) == OutageTotal(chart().outages))
    }

    @Test("calls that fail at once add up to an outage, and a call that then waits long continues it")
    mutating func instantFailures() {
        call(after: .seconds(1), taking: .zero, .notLeader(nil))
        #expect(lengths.isEmpty)
        call(after: .seconds(1), taking: .zero, .notLeader(nil))
        #expect(lengths == ["1.0 s"])
        call(after: .seconds(1), taking: .seconds(1))
        #expect(lengths == ["3.0 s"])
    }

    @Test(
        "a call that has failed for another reason isn't waiting",
        arguments: [ClientResult.notLeader(NodeID(2)), .error(.tooLarge(limit: 1)), .error(.down(NodeID(2)))])
    mutating func otherFailures(result: ClientResult) {
        for _ in 1...4 { call(by: "n1-1", after: .milliseconds(500), taking: .milliseconds(1), result) }
        call(by: "n1-1", after: .milliseconds(500), taking: .milliseconds(1))
        #expect(lengths.isEmpty)
    }
}
