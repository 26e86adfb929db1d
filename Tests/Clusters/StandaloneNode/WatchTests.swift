import Effort
import TestSupport
import ClusterControl
import HTTP
import HTTPAPI
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Script
import StandaloneNode
import Synchronization
import Testing
import WatchedCluster

@testable import RealNode

/// Nodes with HTTP services, watched over HTTP.
@Suite(.ownThreads, .serialized, .timeLimit(.minutes(2)))
struct WatchTests {
    private static let token = "a token"

    @Test("a watcher sees a killed leader go down and another take over, and can read and write", .long)
    func failover() async throws {
        let trio = try Trio()
        let services = try await Service.all(of: trio, token: Self.token)
        let watcher = try await Watcher(services, token: Self.token)
        try await watcher.wait { $0.leader != nil && $0.nodes.allSatisfy(\.isRunning) }
        #expect(watcher.auditedState.audit.isMidway)
        #expect(try await watcher.call("set x 1") == .ok)
        #expect(try await watcher.call("get x") == .value(Bytes("1".utf8)))
        let first = try #require(watcher.clusterState.leader?.id)
        try watcher.perform("kill leader")
        try await watcher.wait { $0[first]?.isRunning == false && $0.leader != nil && $0.leader?.id != first }
        #expect(try await watcher.call("incr x 4") == .value(Bytes("5".utf8)))
        #expect(try await watcher.call("get x via \(first.rawValue)").isAnswer == false)
        try watcher.perform("revive \(first.rawValue)")
        try await watcher.wait { clusterState in
            clusterState[first]?.isRunning == true
                && clusterState.nodes.allSatisfy { $0.store[Bytes("x".utf8)] == Bytes("5".utf8) }
        }
        #expect(watcher.auditedState.audit.findings.isEmpty)
        #expect(watcher.events.count { if case .called = $0.kind { true } else { false } } == 4)
        watcher.close()
        for service in services { await service.stop() }
    }

    @Test("a cut is made at both ends of a link, and undo reverts it")
    func links() async throws {
        let trio = try Trio()
        let services = try await Service.all(of: trio, token: Self.token)
        let watcher = try await Watcher(services, token: Self.token)
        try await watcher.wait { $0.leader != nil && $0.nodes.allSatisfy(\.isRunning) }
        let leader = try #require(watcher.clusterState.leader?.id)
        try watcher.perform("isolate leader")
        try await watcher.wait {
            $0.links.values.count(where: \.isCut) == 4 && $0.leader?.id != leader && $0.leader != nil
        }
        // A watcher that starts now learns of the earlier cuts.
        let second = try await Watcher(services, token: nil)
        try await second.wait { $0.links.values.count(where: \.isCut) == 4 }
        #expect(second.refusal("heal")?.contains("--secret-file") == true)
        second.close()
        try watcher.perform("undo")
        try await watcher.wait { $0.links.values.count(where: \.isCut) == 0 }
        try watcher.perform("latency 1>3 10ms..20ms")
        try await watcher.wait { $0.link(from: NodeID(1), to: NodeID(3)).latencyMax == .milliseconds(20) }
        watcher.close()
        for service in services { await service.stop() }
    }

    @Test("a watcher that comes later sees a wipe, and can undo it")
    func earlierWipe() async throws {
        let trio = try Trio()
        let services = try await Service.all(of: trio, token: Self.token)
        let first = try await Watcher(services, token: Self.token)
        try await first.wait { $0.nodes.allSatisfy { $0.commit > .zero } }
        try first.perform("wipe 2")
        try await first.wait { $0[NodeID(2)]?.isWiped == true }
        first.close()
        let second = try await Watcher(services, token: Self.token)
        try await second.wait { $0[NodeID(2)]?.isWiped == true }
        try second.perform("undo")
        try await second.wait { $0[NodeID(2)]?.isRunning == true }
        #expect(second.clusterState[NodeID(2)]?.incarnation == .first)
        second.close()
        for service in services { await service.stop() }
    }

    @Test("faults last until they are undone, and each node's status lists its own")
    func healing() async throws {
        let trio = try Trio()
        let services = try await Service.all(of: trio, token: Self.token)
        let watcher = try await Watcher(services, token: Self.token)
        try await watcher.wait { $0.leader != nil && $0.nodes.allSatisfy(\.isRunning) }
        for line in ["pause 1", "cut 2-3", "latency 2>1 10ms..20ms", "disk 3 full", "kill 3"] {
            try watcher.perform(line)
        }
        try await watcher.wait { _ in watcher.cluster.isSettled }
        watcher.close()
        let faulty = await services.found()
        #expect(
            faulty.map { $0.finding.faults?.faults } == [
                ["pause 1"], ["latency 2>1 10ms..20ms", "cut 2>3"], ["kill 3", "disk 3 full", "cut 3>2"],
            ])
        let lines = StatusTable(faulty).lines
        #expect(lines[1].contains("pause 1") && lines[3].hasPrefix("n3") && lines[3].contains("kill 3"))
        #expect(try await Healing.steps(faulty, token: "wrong").allSatisfy { $0.refusal != nil })
        #expect(try await Healing.steps(faulty, token: Self.token).allSatisfy { $0.refusal == nil })
        while await services.found().contains(where: { $0.finding.faults?.faults != [] }) { await Task.yield() }
        #expect(await !StatusTable(services.found()).lines[0].contains("faults"))
        for service in services { await service.stop() }
    }

    @Test("a watcher reports a wrong secret, and rejects commands that separate processes can't carry out")
    func refusals() async throws {
        let trio = try Trio()
        let services = try await Service.all(of: trio, token: Self.token)
        let watcher = try await Watcher(services, token: "wrong")
        try await watcher.wait { $0.nodes.allSatisfy(\.isRunning) }
        try watcher.perform("kill 1")
        let refusal = try await watcher.nextRefusal()
        #expect(refusal.hasPrefix("n1 ") && refusal.contains("--secret-file"))
        #expect(!watcher.events.contains { if case .command = $0.kind { true } else { false } })
        #expect(watcher.clusterState[NodeID(1)]?.isRunning == true)
        for line in ["freeze", "speed 1/10", "step", "reset", "hold 1>2", "drop #1", "load 10/s", "align 1 2", "add 4"]
        {
            #expect(watcher.refusal(line) != nil)
        }
        watcher.close()
        for service in services { await service.stop() }
    }

    @Test("a node that is down at the start can appear, disappear and come back")
    func late() async throws {
        let trio = try Trio()
        var services = try await Service.all(of: trio, token: Self.token)
        await services[2].stop()
        let watcher = try await Watcher(services, token: nil)
        try await watcher.wait { $0[NodeID(1)]?.isRunning == true && $0[NodeID(2)]?.isRunning == true }
        #expect(watcher.clusterState[NodeID(3)]?.isRunning == false)
        for _ in 0..<2 {
            services[2] = try await Service(trio.servers[2], port: services[2].port, token: Self.token)
            try await watcher.wait { $0[NodeID(3)]?.isRunning == true }
            await services[2].stop()
            try await watcher.wait { $0[NodeID(3)]?.isRunning == false }
        }
        #expect(watcher.auditedState.audit.findings.isEmpty)
        watcher.close()
        await services[0].stop()
        await services[1].stop()
    }

    @Test("watching fails if no node answers or if a member's address is missing")
    func nobody() async throws {
        let addresses = [NodeAddress(host: "127.0.0.1", port: FreePort.any())]
        #expect { try WatchedCluster(addresses, token: nil) } throws: {
            "\($0)".contains(addresses[0].authority)
        }
        let trio = try Trio()
        let services = try await Service.all(of: trio, token: nil)
        _ = try await trio.leader()
        let found = await Survey.answers(of: [services[0].address], within: .seconds(60))
        #expect { try WatchedCluster([services[0].address], found: found, token: nil) } throws: {
            "\($0)".contains("n1, n2, n3")
        }
        let table = StatusTable(await services.found())
        #expect(table.trouble == nil)
        #expect(table.lines.count == 4)
        await services[1].stop()
        await services[2].stop()
        let alone = StatusTable(await services.found())
        #expect(alone.trouble?.contains("1 of 3 members") == true)
        #expect(alone.lines.count { $0.contains("down") } == 2)
        await services[0].stop()
    }
}

/// A node's HTTP server.
private struct Service {
    let port: Int
    private let task: Task<Void, any Error>

    var address: NodeAddress { NodeAddress(host: "127.0.0.1", port: port) }

    init(_ server: Server, port: Int, token: String?) async throws {
        self.port = port
        var options = ServiceOptions(port: port)
        options.token = token
        options.workers = OwnThreads.executor
        let service = KeyValueService(node: server.servedNode, options: options)
        let (listening, told) = AsyncStream.makeStream(of: Int.self)
        task = Task(executorPreference: OwnThreads.executor) {
            defer { told.finish() }
            try await service.run { told.yield($0) }
        }
        for await _ in listening { break }
    }

    static func all(of trio: Trio, token: String?) async throws -> [Service] {
        var services: [Service] = []
        for server in trio.servers { services.append(try await Service(server, port: FreePort.any(), token: token)) }
        return services
    }

    func stop() async {
        task.cancel()
        _ = await task.result
    }
}

extension [Service] {
    /// The nodes' answers about their state.
    fileprivate func found() async -> [(address: NodeAddress, finding: Survey.Finding)] {
        zip(map(\.address), await Survey.answers(of: map(\.address), within: .seconds(60))).map {
            (address: $0, finding: $1)
        }
    }
}

/// A watcher without a screen.
private final class Watcher {
    let cluster: WatchedCluster
    private(set) var auditedState = AuditedState()
    private(set) var events: [Event] = []

    init(_ services: [Service], token: String?) async throws {
        let addresses = services.map(\.address)
        // The nodes answer on the threads that run the tests, so this must not block.
        let found = await Survey.answers(of: addresses, within: .seconds(60))
        cluster = try WatchedCluster(addresses, found: found, token: token)
    }

    var clusterState: ClusterState { auditedState.clusterState }

    func close() { cluster.close() }

    private func look() throws {
        try Task.checkCancellation()
        cluster.waitForEvents(until: cluster.now + .milliseconds(20))
        for event in cluster.takeEvents() {
            #expect(event.sequence == (events.last?.sequence ?? 0) + 1)
            auditedState.apply(event)
            events.append(event)
        }
    }

    func wait(until holds: (ClusterState) -> Bool) async throws {
        while clusterState.nodes.isEmpty || !holds(clusterState) {
            try look()
            await Task.yield()
        }
    }

    func nextRefusal() async throws -> String {
        while true {
            if let refusal = cluster.takeRefusals().first { return refusal.description }
            try look()
            await Task.yield()
        }
    }

    @discardableResult
    func perform(_ line: String) throws -> UInt64? {
        try cluster.perform(try Command.reading(line, nodes: clusterState.nodes.count), given: clusterState)
    }

    /// The reason why a line is rejected at once; `nil` if it isn't.
    func refusal(_ line: String) -> String? {
        do { try perform(line) } catch { return "\(error)" }
        return nil
    }

    func call(_ line: String) async throws -> ClientResult {
        let number = try #require(try perform(line))
        while true {
            for event in events {
                if case .returned(let answer) = event.kind, answer.call == number { return answer.result }
            }
            try look()
            await Task.yield()
        }
    }
}
