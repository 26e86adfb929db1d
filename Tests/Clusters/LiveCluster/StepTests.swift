import ClusterControl
import Effort
import KeyValue
import RaftCore
import RaftEvents
import Testing

/// The `step` command on live and simulated clusters.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct StepTests {
    private func steps(in events: [Event]) -> [Event] {
        events.filter { if case .stepped = $0.kind { true } else { false } }
    }

    private func deliveries(in events: [Event]) -> [UInt64] {
        events.compactMap { if case .delivered(let delivered) = $0.kind { delivered.number } else { nil } }
    }

    @Test("a step performs only the earliest event that is due", arguments: ClusterBench.Kind.allCases)
    func one(kind: ClusterBench.Kind) throws {
        let bench = try ClusterBench(kind, latency: .milliseconds(10) ... .milliseconds(30))
        try bench.freezeWithLeader()
        try bench.begin("set x 1 &")
        for round in 1...60 {
            let inFlight = bench.clusterState.inFlight
            let dues = inFlight.all.compactMap(\.sent.due)
            let before = bench.cluster.now
            let events = try bench.perform("step")
            let step = try #require(steps(in: events).first)
            guard case .stepped(let told) = step.kind else { return }
            #expect(steps(in: events).count == 1)
            #expect(bench.cluster.now >= before && step.at == bench.cluster.now)
            // In the first round the client's request wasn't on its way yet when `dues` was read.
            guard round > 1 else { continue }
            // On a busy machine, several messages were overdue when the clock froze. Each takes a step, but no time.
            #expect(dues.allSatisfy { max($0, before) >= bench.cluster.now }, "the clock passes nothing that is due")
            if let due = told.message.flatMap({ inFlight[$0]?.sent.due }) {
                #expect(due == dues.min(), "what is due earlier comes first")
            }
            #expect(deliveries(in: events) == (told.message.map { [$0] } ?? []))
            // Only the message's receiver emits events, or the node whose timer expired.
            let acting = told.to ?? told.from
            for case .node(let node, _, let event) in events.map(\.kind) {
                if case .state = event { continue }
                #expect(node == acting, "\(event)")
            }
        }
        #expect(bench.clusterState.acknowledgedWrites == 1)
        #expect(
            bench.clusterState.nodes.allSatisfy { $0.term == bench.clusterState.leader?.term },
            "no timer ran out unduly")
    }

    @Test("a command for several steps performs exactly that many", arguments: ClusterBench.Kind.allCases)
    func several(kind: ClusterBench.Kind) throws {
        let bench = try ClusterBench(kind)
        try bench.freezeWithLeader()
        #expect(steps(in: try bench.perform("step 25")).count == 25)
        try bench.begin("step 3")
        try bench.begin("step 4")
        #expect(steps(in: try bench.follow()).count == 7, "one order after the other")
    }

    @Test("if nothing is due, a step reports it once and the clock stays", arguments: ClusterBench.Kind.allCases)
    func nothing(kind: ClusterBench.Kind) throws {
        let bench = try ClusterBench(kind)
        try bench.freezeWithLeader()
        try bench.perform("pause 1 2 3")
        // Messages on their way reach the sockets, which the paused nodes don't read.
        try bench.perform("step 100")
        let before = bench.cluster.now
        let events = try bench.perform("step 5")
        #expect(steps(in: events).map(\.kind) == [.stepped(ClockStepped())])
        #expect(bench.cluster.now == before)
        try bench.perform("resume 1 2 3")
        #expect(steps(in: try bench.perform("step 5")).count == 5)
    }

    @Test(
        "steps continue with a stalled disk or a killed node, and end when the clock runs again", .long,
        arguments: ClusterBench.Kind.allCases)
    func disturbed(kind: ClusterBench.Kind) throws {
        let bench = try ClusterBench(kind)
        try bench.freezeWithLeader()
        let follower = try #require(bench.clusterState.nodes.first { $0.role == .follower }?.id.rawValue)
        try bench.perform("disk \(follower) stall")
        try bench.begin("set x 1 &")
        #expect(steps(in: try bench.perform("step 30")).count == 30)
        try bench.begin("step 200")
        try bench.begin("kill \(follower)")
        let events = try bench.follow()
        #expect(steps(in: events).count == 200)
        #expect(bench.clusterState.acknowledgedWrites == 1)
        try bench.begin("step 10000")
        try bench.begin("thaw")
        try bench.follow { $0.rate == 1 }
        #expect(steps(in: try bench.follow()).isEmpty)
        let now = bench.cluster.now
        try bench.follow { $0.now > now + .milliseconds(100) }
    }

    @Test(
        "a client that has waited long enough retries while the clock is stepped", arguments: ClusterBench.Kind.allCases
    )
    func clients(kind: ClusterBench.Kind) throws {
        let bench = try ClusterBench(kind)
        try bench.freezeWithLeader()
        let leader = try #require(bench.clusterState.leader?.id.rawValue)
        try bench.perform("kill \(leader)")
        try bench.begin("set x 1 &")
        // The steps advance the time to the others' election timers, and the client finds the new leader.
        for _ in 1...40 where bench.clusterState.acknowledgedWrites == 0 { try bench.perform("step 10") }
        #expect(bench.clusterState.lastReturn?.result == .ok)
    }
}
