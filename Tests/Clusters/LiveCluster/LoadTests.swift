import ClusterControl
import Effort
import Explanations
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import RealNode

/// The `load` command on live and simulated clusters.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct LoadTests {
    private func calls(in events: [Event]) -> [ClientCall] {
        events.compactMap { if case .called(let call) = $0.kind { call } else { nil } }
    }

    @Test(
        "a load has the requested rate, and each of its clients has one open write", .long,
        arguments: ClusterBench.Kind.allCases)
    func rate(kind: ClusterBench.Kind) throws {
        let bench = try ClusterBench(kind)
        try bench.follow { $0.leader?.commit ?? .zero > .zero }
        let begin = bench.cluster.now
        try bench.begin("load 400/s 3")
        let events = try bench.follow { $0.acknowledgedWrites >= 400 }
        let times = events.filter { !calls(in: [$0]).isEmpty }.map(\.at)
        try #require(times.count >= 400)
        #expect(times[399] - begin >= .milliseconds(985))
        // A live cluster may be late on a busy machine, but not after every call. A simulated one never is.
        #expect(zip(times, times.dropFirst()).contains { $1 - $0 <= .milliseconds(3) })
        if kind == .simulated { #expect(times[399] - begin <= .milliseconds(1_015)) }
        var open: Set<String> = []
        for event in events {
            if case .called(let call) = event.kind { #expect(open.insert(call.client).inserted) }
            if case .returned(let answer) = event.kind { #expect(open.remove(answer.client) != nil) }
        }
        #expect(Set(calls(in: events).map(\.client)) == ["load1", "load2", "load3"])
        #expect(bench.clusterState.load == Load(rate: 400, clients: 3))
        #expect(bench.clusterState.lastReturn == nil, "a result is what somebody has asked for")
        for event in events {
            switch event.kind {
            case .called, .returned: #expect(event.explanation.weight == .background)
            default: break
            }
        }
    }

    @Test(
        "a load stops while the clock is frozen, on request and with a reset", .long,
        arguments: ClusterBench.Kind.allCases)
    func ends(kind: ClusterBench.Kind) throws {
        let bench = try ClusterBench(kind)
        try bench.follow { $0.leader?.commit ?? .zero > .zero }
        try bench.begin("load 1000/s 4")
        try bench.follow { $0.acknowledgedWrites > 20 }
        try bench.perform("freeze")
        try bench.perform("step")
        // On a busy machine the clock may have stopped during an election, which takes more steps.
        for round in 1...40 where round == 1 || !bench.clusterState.openCalls.isEmpty {
            #expect(calls(in: try bench.perform("step 60")).isEmpty)
        }
        #expect(bench.clusterState.openCalls.isEmpty, "what was open is answered")
        try bench.perform("thaw")
        let before = bench.clusterState.acknowledgedWrites
        try bench.follow { $0.acknowledgedWrites > before + 20 }
        try bench.perform("load off")
        try bench.follow { $0.openCalls.isEmpty }
        var now = bench.cluster.now
        #expect(calls(in: try bench.follow { $0.now > now + .milliseconds(200) }).isEmpty)
        #expect(bench.clusterState.load == nil)
        try bench.begin("load 1000/s")
        try bench.follow { $0.acknowledgedWrites > before + 50 }
        try bench.perform("reset")
        try bench.follow { $0.leader?.commit ?? .zero > .zero }
        now = bench.cluster.now
        #expect(calls(in: try bench.follow { $0.now > now + .milliseconds(200) }).isEmpty)
        #expect(bench.clusterState.load == nil && bench.clusterState.acknowledgedWrites == 0)
    }

    @Test("an event queue counts as crowded while its reader is far behind")
    func crowd() {
        let queue = EventQueue()
        let kinds = Array(repeating: Event.Kind.clock(rate: 1), count: 100)
        for _ in 1...40 { queue.emit(kinds, at: .zero) }
        #expect(!queue.isCrowded)
        for _ in 1...20 { queue.emit(kinds, at: .zero) }
        #expect(queue.isCrowded)
        #expect(queue.take().events.map(\.sequence) == Array(1...6_000))
        #expect(!queue.isCrowded)
    }
}
