import KeyValue
import LiveCluster
import NIOCore
import NodeForHTTP
import RaftCore
import RaftEvents
import StandaloneNode
import Testing

/// The calls of a node's HTTP server when that node crashes.
struct ServedCallTests {
    private let bench: ClusterBench
    private let follower: NodeID

    init() throws {
        bench = try ClusterBench(.live)
        try bench.freezeWithLeader()
        follower = try #require(bench.clusterState.nodes.first { $0.role == .follower }).id
    }

    private func write(_ value: String, once key: String? = nil) throws -> EventLoopFuture<ClientResult> {
        let result = try bench.live.clients.eventLoop.makePromise(of: ClientResult.self)
        let request = Request.write(.set(key: Bytes("k".utf8), value: Bytes(value.utf8)))
        try bench.live.servedNode(of: follower)?.start([ServedCall(request, once: key) { result.succeed($0) }])
        return result.futureResult
    }

    @Test(
        "a call ends as unknown when its node crashes, and the node serves new ones after its restart",
        arguments: ["kill", "power"], [nil, "once"])
    func forgotten(crash: String, key: String?) throws {
        try bench.perform("isolate \(follower)")
        let ghost = try write("ghost", once: key)
        try bench.follow { $0.openCalls.count == 1 }
        // The clock is frozen, so no timeout can end the call.
        try bench.perform("\(crash) \(follower)")
        #expect(bench.clusterState.openCalls.isEmpty && bench.clusterState.lastReturn?.result == .unknown)
        for line in ["heal", "revive \(follower)", "thaw"] { try bench.perform(line) }
        #expect(try ghost.wait() == .unknown)
        #expect(try write("later").wait() == .ok)
        try bench.follow { $0.lastReturn?.result == .ok }
        #expect(bench.clusterState.acknowledgedWrites == 1)
    }

    @Test("a call that reaches a node after its crash fails, and doesn't wait for the restart")
    func late() throws {
        try bench.perform("kill \(follower)")
        let late = try write("ghost")
        for line in ["revive \(follower)", "thaw"] { try bench.perform(line) }
        #expect(try late.wait() == .error(.down(follower)))
    }
}
