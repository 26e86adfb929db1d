import ClusterControl
import Dispatch
import KeyValue
import LoadMeter
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import Script
import Testing

@testable import LiveCluster
@testable import RealNode

/// Nodes whose events nobody reads, and the threads that write to their disks.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct WritingTests {
    private let bench: ClusterBench
    private let cluster: LiveCluster

    init() throws {
        bench = try ClusterBench(.init(nodes: 3))
        cluster = try bench.live
    }

    @Test("nodes emit no events while observation is off, and first their state when it is turned on")
    func unobserved() throws {
        try bench.follow { $0.leader != nil && $0.isConverged }
        let leader = try #require(bench.clusterState.leader?.id)
        cluster.observe(false)
        try bench.follow()
        let before = bench.clusterState.leader?.commit ?? .zero

        let writing = try cluster.beginWrites(clients: 4, valueSize: 8, leader: leader)
        var writes = 0
        while writes < 100, cluster.now < .zero + .seconds(60) {
            // On a busy machine another node may become leader, and some writes then fail.
            writes += try writing.measure().writes
        }
        try writing.end()
        #expect(writes >= 100)
        #expect(cluster.takeEvents().isEmpty)

        let first = bench.events.count
        cluster.observe(true)
        let events = try bench.follow {
            $0.isConverged && Set(bench.events[first...].compactMap(\.kind.stateOf)).count == 3
        }
        for node in cluster.members {
            let first = events.first { if case .node(node, _, _) = $0.kind { true } else { false } }
            #expect(first?.kind.stateOf == node, "the first that \(node) tells is its state")
        }
        #expect(before.distance(to: bench.clusterState.leader?.commit ?? .zero) >= 100)
        #expect(1...4 ~= bench.clusterState.leader?.store.count ?? 0)
    }

    @Test("a follower whose disk is stuck still answers its leader")
    func stuckDisk() throws {
        try bench.follow { $0.leader != nil && $0.isConverged }
        let leader = try #require(bench.clusterState.leader)
        let follower = try #require(cluster.members.first { $0 != leader.id })
        let gate = DispatchSemaphore(value: 0)
        defer { gate.signal() }
        cluster.hosts[follower]?.execute { $0.disk.execute { _ in gate.wait() } }
        let set = Command.client(ClientCommand(.write(.set(key: [1], value: [2])), client: "c", isBackground: true))
        try cluster.perform(set, given: bench.clusterState)
        let since = cluster.now
        let events = try bench.follow { $0.now > since + .milliseconds(900) }
        gate.signal()
        let elections = events.filter {
            if case .node(_, _, .raft(.roleChanged)) = $0.kind { true } else { false }
        }
        #expect(elections.isEmpty, "three election timeouts have passed, and its leader lives")
        #expect(bench.clusterState.lastReturn?.result == .ok, "the two others are a majority")
        try bench.follow { $0[follower]?.durable == $0.leader?.durable }
        #expect(bench.clusterState[follower]?.durable == LogIndex(2), "what waited for the disk is there")
    }
}

extension Event.Kind {
    /// The node whose whole state the event describes.
    fileprivate var stateOf: NodeID? {
        if case .node(let node, _, .state) = self { node } else { nil }
    }
}
