import Canvas
import EffectRunner
import Effort
import KeyValue
import RaftCore
import RaftEvents
import ScreenSupport
import Testing

@testable import Dashboard
@testable import DashboardState
@testable import ScreenContent

struct OutageTests {
    private func outages(of session: SimulatedSession, zoom: Int = 0) -> [Outage] {
        let run = session.model.run
        let chart = ServiceChart(
            run.derived.service, run.derived.recent, now: run.now, shown: nil, width: 1_000, zoom: zoom)
        return chart.outages
    }

    @Test(
        "under chaos, outages equal those that the manual's rule gives for the events", .long,
        arguments: Effort.rounds(8, thorough: 60))
    func oracle(seed: UInt64) {
        let session = SimulatedSession(seed: seed, nodes: seed.isMultiple(of: 2) ? 3 : 5)
        let latency = ["5ms", "12ms", "40ms", "60ms"][Int(seed / 2 % 4)]
        let load = ["40/s", "2/s 1", "1/s 1"][Int(seed % 3)]
        session.command("latency \(latency)", "load \(load)", "chaos on")
        session.wait(12)
        for line in ["chaos off", "kill 1 2 3", "revive 1 2 3", "latency 400ms", "latency 5ms", "load off"] {
            session.type(":\(line)\n")
            session.wait(line == "kill 1 2 3" || line == "load off" ? 11 : 2)
        }
        let run = session.model.run
        let expected = OutageOracle(Array(run.derived.timeline)).outages
        #expect(run.derived.timeline.startIndex == 0 && expected.count >= 2)
        for zoom in ServiceChart.zooms.indices {
            #expect(outages(of: session, zoom: zoom).map { $0.start..<$0.end } == expected)
        }
        #expect(run.derived.recent.demand.outageTotal(at: run.now) == OutageTotal(outages(of: session)))
        let told = run.derived.historyBuilder.history.lines.filter(\.news.isOutage).map(\.at)
        #expect(told == expected.map(\.upperBound))
    }

    @Test("slow links hide no time without a leader", .long, arguments: ["latency 5s", "latency 1 5s"])
    func slowLinks(line: String) throws {
        let session = SimulatedSession()
        session.command("transfer 1", "load 40/s")
        session.wait(1)
        let start = session.model.run.now
        session.type(":\(line)\n")
        session.wait(3)
        let outage = try #require(outages(of: session).last)
        #expect(abs((outage.start - start).seconds) < 0.1 && outage.length > .milliseconds(200), "\(session.screen)")
    }

    @Test("the short time without a leader in a transfer is an outage", .long)
    func transfer() {
        let session = SimulatedSession()
        session.type("&", every: 1)
        session.command("transfer \(session.leader % 5 + 1)")
        session.wait(1)
        #expect(session.screen.contains(/1 outage of (\d\d ms|0\.1 s)/), "\(session.screen)")
    }

    @Test("the line of an outage that ends with a failure has the time of that failure, and its place in History")
    func lateLine() throws {
        let session = SimulatedSession(nodes: 3)
        session.command("load 1/s 1")
        session.type(":kill 1 2\n")
        session.wait(2)
        session.type(":load off\n")
        session.wait(5)
        session.command("revive 1")
        session.wait(5)
        let lines = session.model.run.derived.historyBuilder.history.lines

        let place = try #require(lines.firstIndex { $0.news.isOutage })
        #expect(lines[place].at == outages(of: session).first?.end)
        #expect(lines[(place + 1)...].contains { $0.news.isFault } && lines.map(\.at) == lines.map(\.at).sorted())
    }

    @Test("every zoom shows the same totals, and the labels add up to them", .long)
    func zoom() throws {
        let session = SimulatedSession(size: Size(rows: 40, columns: 120))
        session.type("&XX", every: 2)
        session.type("a")
        let total = try #require(session.screen.firstMatch(of: /2 outages, (\d\.\d s) in all/))
        for zoom in 1..<ServiceChart.zooms.count {
            session.press(.pageUp)
            #expect(session.screen.contains(total.0), "\(session.screen)")
            #expect(zoom < 2 || session.screen.contains("\(total.1) (2)"), "\(session.screen)")
        }
    }
}

/// The manual's rule for outages, applied to a whole list of events at once.
private struct OutageOracle {
    private struct Call {
        let start: Instant
        /// The time of its result, or of the answer that has overtaken it.
        var end: Instant?
        var hasLackedLeader = false
    }

    private var calls: [Call] = []
    private var answers: [Instant] = []
    /// Each time after which the longest harmless silence has another length. It is zero without a leader.
    private var limits: [(from: Instant, length: Interval)] = []

    init(_ events: [Event]) {
        var state = ClusterState()
        var places: [UInt64: Int] = [:]
        for event in events {
            state.apply(event)
            let limit = OutageOracle.limit(in: state)
            if limit != limits.last?.length { limits.append((event.at, limit)) }
            if case .called(let call) = event.kind {
                places[call.call] = calls.count
                calls.append(Call(start: event.at))
            }
            guard case .returned(let answer) = event.kind, let place = places[answer.call] else { continue }
            if answer.result == .ok { answers.append(event.at) }
            for index in (answer.result == .ok ? 0 : place)...place where calls[index].end == nil {
                calls[index].end = event.at
                calls[index].hasLackedLeader = answer.result != .ok
            }
        }
    }

    private static func limit(in state: ClusterState) -> Interval {
        guard let leader = state.nodes.filter({ $0.isRunning && $0.role == .leader }).max(by: { $0.term < $1.term })
        else { return .zero }
        let reached = state.nodes.filter { $0.isAwake && leader.isAwake }.filter {
            !state.link(from: leader.id, to: $0.id).isCut && !state.link(from: $0.id, to: leader.id).isCut
        }
        guard reached.count * 2 > state.nodes.count else { return .milliseconds(150) }
        let trips = reached.map { state.link(from: leader.id, to: $0.id).latencyMax * 2 }.sorted()
        return trips[state.nodes.count / 2] * 2 + .milliseconds(150)
    }

    /// The times in which calls wait, divided at each answer.
    private var silences: [Range<Instant>] {
        var waits: [Range<Instant>] = []
        for call in calls {
            guard let end = call.end else { continue }
            if let last = waits.last, call.start < last.upperBound {
                waits[waits.count - 1] = last.lowerBound..<max(end, last.upperBound)
            } else {
                waits.append(call.start..<end)
            }
        }
        return waits.flatMap { wait in
            let bounds = [wait.lowerBound] + answers.filter(wait.contains) + [wait.upperBound]
            return zip(bounds, bounds.dropFirst()).map { $0..<$1 }.filter { !$0.isEmpty }
        }
    }

    private func isOutage(_ silence: Range<Instant>) -> Bool {
        limits.indices.contains { index in
            let end = index + 1 < limits.count ? min(limits[index + 1].from, silence.upperBound) : silence.upperBound
            let overlaps = limits[index].from < silence.upperBound && end > silence.lowerBound
            return overlaps && end - silence.lowerBound > limits[index].length
        }
    }

    var outages: [Range<Instant>] {
        var outages: [Range<Instant>] = []
        let failures = Set(calls.filter(\.hasLackedLeader).compactMap(\.end))
        for silence in silences.filter(isOutage) {
            let continues = outages.last.map { last in
                let gap = last.upperBound...silence.lowerBound
                return failures.contains(gap.lowerBound) && gap.upperBound - gap.lowerBound <= .seconds(5)
                    && !answers.contains(where: gap.contains)
            }
            let start = continues == true ? outages.removeLast().lowerBound : silence.lowerBound
            outages.append(start..<silence.upperBound)
        }
        return outages
    }
}
