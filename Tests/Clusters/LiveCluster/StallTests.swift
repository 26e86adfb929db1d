import ClusterControl
import Dispatch
import RaftCore
import RaftEvents
import Script
import Testing

@testable import LiveCluster
@testable import RealNode

/// A node that gets no processor time for a while.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct StallTests {
    @Test("a node that stalled handles the waiting messages before its election timer")
    func stalled() throws {
        // No other node can start an election, and no leader steps down, however slow the machine is.
        var settings = Settings()
        settings.options.checkQuorum = false
        let bench = try ClusterBench(.init(nodes: 3, settings: settings), after: "hold-timer 2 3")
        let follower = NodeID(2)
        try bench.follow { $0.leader != nil && $0.isConverged }
        let leader = try #require(bench.clusterState.leader)
        try bench.perform("free-timer 2")
        let gate = DispatchSemaphore(value: 0)
        defer { gate.signal() }
        try bench.live.hosts[follower]?.execute { _ in gate.wait() }
        let (since, first) = (bench.cluster.now, bench.events.count)
        try bench.follow { $0.now > since + .milliseconds(600) }
        gate.signal()
        let next = bench.events.count
        try bench.follow { _ in
            bench.events[next...].contains {
                if case .delivered(let message) = $0.kind { message.to == follower } else { false }
            }
        }
        let campaigns = bench.events[first...].filter {
            if case .node(_, _, .raft(.roleChanged)) = $0.kind { true } else { false }
        }
        #expect(campaigns.isEmpty, "twice its election timeout has passed, and its leader lives")
        #expect(bench.clusterState.leader?.id == leader.id)
        #expect(bench.clusterState[follower]?.term == leader.term)
    }
}
