import ClusterControl
import CommandLineIO
import Dispatch
import Effort
import KeyValue
import NIOCore
import NodeForHTTP
import Platform
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage
import RaftTransport
import Script
import Synchronization
import Testing
import TestSupport

@testable import RealNode
@testable import StandaloneNode

/// Nodes that know only each other's addresses, like nodes in separate processes.
@Suite(.ownThreads, .serialized, .timeLimit(.minutes(2)))
struct ServerTests {
    @Test("three nodes elect a leader, and each of them serves writes and reads")
    func anyServer() async throws {
        let trio = try Trio()
        for (number, server) in trio.servers.enumerated() {
            #expect(await server.servedNode.call(.write(.set(key: [1], value: [UInt8(number)])), once: nil) == .ok)
            for reader in trio.servers {
                for mode in [ReadMode.readindex, .leader] {
                    #expect(await reader.servedNode.call(.get(key: [1], mode), once: nil) == .value([UInt8(number)]))
                }
            }
        }
        #expect(await trio.servers[0].servedNode.call(.get(key: [2], .readindex), once: nil) == .notFound)
        let mismatch = Operation.compareAndSet(key: [1], old: [9], new: [3])
        for server in trio.servers {
            #expect(await server.servedNode.call(.write(mismatch), once: nil) == .mismatch([2]))
            #expect(await server.servedNode.call(.keys(prefix: [], .leader), once: nil) == .keys([[1]]))
        }
    }

    @Test("a write with an idempotency key is applied once, even if it is sent to several nodes")
    func once() async throws {
        let trio = try Trio()
        for server in trio.servers {
            let write = Request.write(.increment(key: [7], by: 1))
            #expect(await server.servedNode.call(write, once: "order-17") == .value(Bytes("1".utf8)))
        }
        let other = Request.write(.increment(key: [7], by: 1))
        #expect(await trio.servers[1].servedNode.call(other, once: "order-18") == .value(Bytes("2".utf8)))
        #expect(await trio.servers[1].servedNode.call(other, once: nil) == .value(Bytes("3".utf8)))
    }

    @Test("a write whose condition failed fails again under the same idempotency key, even if the condition now holds")
    func refusedOnce() async throws {
        let trio = try Trio()
        let long = Bytes(repeating: 7, count: 2_000)
        let swap = Request.write(.compareAndSet(key: [1], old: [1], new: [2]))
        #expect(await trio.servers[0].servedNode.call(.write(.set(key: [1], value: long)), once: nil) == .ok)
        #expect(await trio.servers[0].servedNode.call(swap, once: "order-17") == .mismatch(long))
        #expect(await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) == .ok)
        for server in trio.servers { #expect(await server.servedNode.call(swap, once: "order-17") == .mismatch(nil)) }
        #expect(await trio.servers[0].servedNode.call(.get(key: [1], .readindex), once: nil) == .value([1]))
    }

    @Test("without a majority, a write that the leader appended is unknown, and one without a leader is rejected")
    func noMajority() async throws {
        let trio = try Trio(hasShortTimeout: true)
        while await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) != .ok {}
        let leader = try await trio.leader()
        // The leader must not step down before the write reaches it.
        #expect(await leader.servedNode.perform(line: "option checkquorum off") == nil)
        // The others may elect a leader, of which this one must not hear.
        for server in trio.servers where server.id != leader.id {
            #expect(await server.servedNode.perform(line: "cut \(server.id.rawValue)>\(leader.id.rawValue)") == nil)
            #expect(await leader.servedNode.perform(line: "cut \(leader.id.rawValue)>\(server.id.rawValue)") == nil)
        }
        #expect(await leader.servedNode.call(.write(.set(key: [1], value: [2])), once: nil) == .unknown)
        // Without a majority the leader steps down and rejects further writes.
        #expect(await leader.servedNode.perform(line: "option checkquorum on") == nil)
        while await leader.servedNode.status()?.state.leader != nil {}
        #expect(await leader.servedNode.call(.write(.set(key: [1], value: [3])), once: nil) == .notLeader(nil))
        #expect(await leader.servedNode.call(.get(key: [1], .local), once: nil) == .value([1]))
    }

    @Test("a busy node confirms a fault only when it has the fault", arguments: ["disk 1 stall", "option prevote off"])
    func confirmedFault(line: String) async throws {
        let trio = try Trio()
        let server = trio.servers[0]
        let confirmation = DispatchSemaphore(value: 0)
        // The node is busy until the confirmation comes. A correct node needs the timeout, on a machine of any speed.
        let isEarly = server.host.submit { _ in confirmation.wait(timeout: .now() + .milliseconds(200)) == .success }
        #expect(await server.servedNode.perform(line: line) == nil)
        confirmation.signal()
        #expect(try await !isEarly.get())
        withExtendedLifetime(trio) {}
    }

    @Test("acknowledged writes survive a restart of all nodes")
    func again() async throws {
        let trio = try Trio()
        #expect(await trio.servers[2].servedNode.call(.write(.set(key: [5], value: [6])), once: nil) == .ok)
        for server in trio.servers { server.stop() }
        let second = try Trio(in: trio.directory)
        #expect(await second.servers[0].servedNode.call(.get(key: [5], .readindex), once: nil) == .value([6]))
    }

    @Test("a node whose directory is removed stops and reports it, even if it has nothing to write")
    func removedDirectory() async throws {
        let data = try DataDirectory(path: nil)
        defer { data.removeIfTemporary() }
        let directory = data.path
        let (failures, continuation) = AsyncStream.makeStream(of: String.self)
        let trio = try Trio()
        let server = try trio.server(
            NodeID(4), in: directory,
            report: { if case .failed(let reason) = $0 { continuation.yield(reason) } })
        defer { server.stop() }
        try #require(server.start())
        let files = try DirectoryDisk(readingOnly: directory + "/n4").names()
        for name in files + ["lock"] { unlink("\(directory)/n4/\(name)") }
        for await reason in failures {
            #expect(reason.hasPrefix("can't use \(directory)/n4/"))
            break
        }
    }

    @Test("a node without links to the others serves local reads, but no writes")
    func cutOff() async throws {
        let trio = try Trio(hasShortTimeout: true)
        while await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) != .ok {}
        let leader = try await trio.leader()
        let alone = try #require(trio.servers.first { $0.id != leader.id })
        while await alone.servedNode.call(.get(key: [1], .readindex), once: nil) != .value([1]) {}
        for server in trio.servers where server.id != alone.id {
            #expect(await server.servedNode.perform(line: "cut \(server.id.rawValue)>\(alone.id.rawValue)") == nil)
            #expect(await alone.servedNode.perform(line: "cut \(alone.id.rawValue)>\(server.id.rawValue)") == nil)
        }
        #expect(await alone.servedNode.call(.write(.set(key: [1], value: [2])), once: nil) != .ok)
        while await leader.servedNode.call(.write(.set(key: [1], value: [3])), once: nil) != .ok {}
        #expect(await alone.servedNode.call(.get(key: [1], .local), once: nil) == .value([1]))
        for server in trio.servers { _ = await server.servedNode.perform(line: "heal") }
        var healed = ClientResult.unknown
        while healed != .value([3]) { healed = await alone.servedNode.call(.get(key: [1], .readindex), once: nil) }
    }

    @Test("a forwarded request whose answer was lost is removed once its client has given up")
    func lostAnswer() async throws {
        let trio = try Trio(hasShortTimeout: true)
        while await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) != .ok {}
        let leader = try await trio.leader()
        let follower = try #require(trio.servers.first { $0.id != leader.id })
        while await follower.servedNode.status()?.state.leader != leader.id {}
        // With its timer held, the follower keeps its leader although it receives nothing from it.
        #expect(await follower.servedNode.perform(line: "hold-timer \(follower.id.rawValue)") == nil)
        #expect(await leader.servedNode.perform(line: "cut \(leader.id.rawValue)>\(follower.id.rawValue)") == nil)
        #expect(await follower.servedNode.call(.write(.set(key: [1], value: [2])), once: nil) == .unknown)
        #expect(await follower.openRequests > 0)
        #expect(await leader.servedNode.perform(line: "heal") == nil)
        for _ in 0..<100 where await follower.openRequests > 0 {
            _ = await follower.servedNode.call(.write(.set(key: [1], value: [3])), once: nil)
        }
        #expect(await follower.openRequests == 0)
    }

    @Test("safety rules can be switched off only on a node that was started with --breakable")
    func breakable() async throws {
        let trio = try Trio()
        let rule = "rule persistBeforeReply"
        #expect(await trio.servers[0].servedNode.perform(line: "\(rule) off")?.contains("--breakable") == true)
        trio.servers[0].stop()
        let breakable = try trio.start(trio.servers[0].id, in: trio.directory) { $0.isBreakable = true }
        defer { breakable.stop() }
        #expect(await breakable.servedNode.perform(line: "\(rule) off") == nil)
        #expect(await breakable.servedNode.perform(line: "\(rule) on") == nil)
    }

    @Test("a node whose disk hangs still answers its clients and frees its port when it stops")
    func hangingDisk() async throws {
        let trio = try Trio()
        #expect(await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) == .ok)
        let (server, others) = (trio.servers[0], trio.servers[1...])
        let gate = DispatchSemaphore(value: 0)
        defer { gate.signal() }
        server.host.execute { $0.disk.execute { _ in gate.wait() } }
        for other in others { other.stop() }
        async let answer = server.servedNode.call(.write(.set(key: [1], value: [2])), once: nil)
        while await server.openRequests == 0 {}
        server.stop()
        #expect(await answer != .ok)
        let directory = try DataDirectory(path: nil)
        defer { directory.removeIfTemporary() }
        let next = try trio.start(server.id, in: directory.path) { $0.isReplacement = true }
        next.stop()
    }

    @Test("a stream of events starts with the node's whole state, and continues with new events")
    func eventStream() async throws {
        let trio = try Trio()
        let server = trio.servers[0]
        #expect(await server.servedNode.call(.write(.set(key: [1], value: [1])), once: nil) == .ok)
        var heard = server.servedNode.eventStream().makeAsyncIterator()
        var all: [Event] = []
        while !all.contains(where: \.isState) { all += (await heard.next() ?? []).flatMap(\.events) }
        #expect(await server.servedNode.call(.write(.set(key: [1], value: [2])), once: nil) == .ok)
        while !all.contains(where: { $0.isApplied(value: [2]) }) { all += (await heard.next() ?? []).flatMap(\.events) }
        #expect(all.map(\.sequence) == all.map(\.sequence).sorted())
    }

    @Test("all readers of a node's events share the same batches, so that each text is created once")
    func rowsAreShared() async throws {
        let hub = EventHub()
        var (one, other) = (
            hub.listen(to: NodeID(1)).makeAsyncIterator(), hub.listen(to: NodeID(1)).makeAsyncIterator()
        )
        var stranger = hub.listen(to: NodeID(2)).makeAsyncIterator()
        hub.emit([
            Event(at: .zero, sequence: 1, kind: .node(NodeID(1), Term(1), .paused)),
            Event(at: .zero, sequence: 2, kind: .node(NodeID(2), Term(1), .paused)),
        ])
        let (first, second) = (try #require(await one.next()?.first), try #require(await other.next()?.first))
        #expect(first === second)
        #expect(first.events.map(\.sequence) == [1])
        #expect(try #require(await stranger.next()?.first).events.map(\.sequence) == [2])
        hub.end()
    }

    @Test("a replacement for a lost node doesn't count towards majorities until it is added as a member")
    func replacement() async throws {
        let trio = try Trio(callTimeout: .seconds(2))
        while await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) != .ok {}
        let leader = try await trio.leader()
        let lost = try #require(trio.servers.first { $0.id != leader.id })
        lost.stop()
        let directory = try DataDirectory(path: nil)
        defer { directory.removeIfTemporary() }
        let fresh = try trio.start(lost.id, in: directory.path) { $0.isReplacement = true }
        defer { fresh.stop() }
        while await fresh.servedNode.status()?.state.applied == .zero {}
        #expect(await fresh.servedNode.status()?.isVoter == false)
        #expect(await leader.servedNode.status()?.isVoter == true)
        let rest = try #require(trio.servers.first { $0.id != leader.id && $0.id != lost.id })
        rest.stop()
        #expect(await leader.servedNode.call(.write(.set(key: [1], value: [2])), once: nil) != .ok)
    }

    @Test("a node rejects impossible commands, and commands for other nodes, with a reason")
    func faults() async throws {
        let trio = try Trio(hasShortTimeout: true)
        while await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) != .ok {}
        let leader = try await trio.leader()
        let (one, two) = (trio.servers[0].servedNode, trio.servers[1].servedNode)
        for line in ["kill 2", "pause 2", "timeout 2", "cut 2-3"] {
            #expect(await one.perform(line: line)?.hasPrefix("this is n1: ") == true)
        }
        for line in ["freeze", "thaw", "freeze", "load 10/s"] {
            #expect(await one.perform(line: line) != nil)
        }
        let follower = try #require(trio.servers.first { $0.id != leader.id }).servedNode
        for line in ["transfer \(follower.id.rawValue)", "remove \(follower.id.rawValue)"] {
            #expect(await follower.perform(line: line)?.hasSuffix("ask \(leader.id)") == true)
        }
        #expect(await leader.servedNode.perform(line: "noop \(leader.id.rawValue)")?.contains("support") == true)
        #expect(await leader.servedNode.perform(line: "add 4")?.contains("no address for n4") == true)
        #expect(await leader.servedNode.perform(line: "add 1")?.contains("changes nothing") == true)
        #expect(await two.perform(line: "cut 1-2") == nil)
        #expect(await two.perform(line: "heal") == nil)
        #expect(await one.perform(line: "kill 1") == nil)
        while await one.status() != nil {}
        #expect(await one.call(.get(key: [1], .local), once: nil).name == "error")
    }

    @Test("revive is answered when the node runs, or with the reason why it can't")
    func revival() async throws {
        let trio = try Trio()
        let node = trio.servers[0].servedNode
        #expect(await node.perform(line: "kill 1 2") == nil)
        #expect(await node.perform(line: "revive 1") == nil)
        #expect(await node.status() != nil)
        #expect(await node.perform(line: "kill 1 2") == nil)
        try Files.write("damaged", to: trio.directory + "/n1/identity")
        #expect(await node.perform(line: "revive 1")?.hasPrefix("n1 can't start") == true)
    }

    @Test("an election, a snapshot and a transfer are confirmed only once they have happened")
    func effects() async throws {
        let trio = try Trio(hasShortTimeout: true)
        while await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) != .ok {}
        let leader = try await trio.leader().servedNode
        let others = trio.servers.map(\.servedNode).filter { $0.id != leader.id }
        let own = leader.id.rawValue
        let dead = others[0].id.rawValue
        let next = others[1].id.rawValue
        #expect(await leader.perform(line: "timeout \(own)") == "\(leader.id) is already the leader")
        #expect(await leader.perform(line: "snapshot \(own)") == nil)
        #expect(await leader.status()?.state.snapshot != nil)
        #expect(await others[0].perform(line: "kill \(dead)") == nil)
        #expect(await leader.perform(line: "transfer \(dead)")?.contains("didn't take over") == true)
        #expect(await leader.perform(line: "transfer \(next)") == nil)
        #expect(await leader.status()?.state.leader == others[1].id)
        #expect(await others[1].perform(line: "pause \(next)") == nil)
        #expect(await others[1].perform(line: "transfer \(own)")?.contains("is paused") == true)
    }

    @Test("a change of the members isn't confirmed while no majority has stored it", .long)
    func uncommittedChange() async throws {
        let trio = try Trio(hasShortTimeout: true)
        while await trio.servers[0].servedNode.call(.write(.set(key: [1], value: [1])), once: nil) != .ok {}
        let leader = try await trio.leader().servedNode
        let others = trio.servers.map(\.id.rawValue).filter { $0 != leader.id.rawValue }
        #expect(await leader.perform(line: "remove \(others[0])") == nil)
        #expect(await leader.perform(line: "option checkquorum off") == nil)
        #expect(await leader.perform(line: "isolate \(leader.id.rawValue)") == nil)
        let result = await leader.perform(line: "add \(others[0])", awaitsEffect: true)
        #expect(result == .undecided("no majority has stored the change yet: check the result with raft-tui status"))
    }

    @Test("the processes of a node, one after the other, number their calls differently")
    func callNumbers() throws {
        let node = try #require(NodeID(rawValue: 3))
        // They are drawn at random, so two of them could be equal, but not all.
        let first = Set((0..<4).map { _ in CallNumbers(of: node).draw() })
        #expect(first.count > 1)
        #expect(first.allSatisfy { $0 >> 48 == 3 })
    }

    @Test("a node rejects the directory of another cluster")
    func foreign() throws {
        let trio = try Trio()
        for server in trio.servers { server.stop() }
        let reports = Mutex<[String]>([])
        let server = try trio.server(NodeID(1), in: trio.directory, { $0.cluster = "another" }) { report in
            if case .failed(let reason) = report { reports.withLock { $0.append(reason) } }
        }
        #expect(!server.start())
        server.stop()
        #expect(reports.withLock { $0.first }?.contains("another cluster") == true)
    }
}

extension ServedNode {
    /// Returns why a command hasn't taken effect; `nil` if it has.
    func perform(line: String) async -> String? {
        switch await perform(line: line, awaitsEffect: true) {
        case .done, .doneWithNote: nil
        case .failed(let reason), .undecided(let reason): reason
        }
    }
}

/// Three nodes on free ports. They run as long as the trio exists.
final class Trio {
    private let data: DataDirectory
    var directory: String { data.path }
    private let ports: [NodeID: Address]
    private(set) var servers: [Server] = []

    /// - Parameter hasShortTimeout: Whether requests time out before a leader without a majority steps down.
    init(in directory: String? = nil, callTimeout: Interval = .seconds(20), hasShortTimeout: Bool = false) throws {
        data = try DataDirectory(path: directory)
        var ports: [NodeID: Address] = [:]
        for number in 1...3 { ports[NodeID(number)] = .loopback(port: FreePort.any()) }
        self.ports = ports
        for number in 1...3 {
            let server = try start(NodeID(number), in: data.path) { options in
                options.callTimeout = hasShortTimeout ? .milliseconds(300) : callTimeout
                if hasShortTimeout { options.settings.timing.electionTimeout = .seconds(1) ... .milliseconds(1_500) }
            }
            servers.append(server)
        }
    }

    func server(
        _ id: NodeID, in directory: String, _ change: (inout Server.Options) -> Void = { _ in },
        report: @escaping @Sendable (ServerReport) -> Void = { _ in }
    ) throws -> Server {
        var options = Server.Options(
            id: id, address: ports[id] ?? .loopback(port: 0), peers: ports.filter { $0.key != id },
            dataDirectory: directory)
        change(&options)
        return try Server(
            options,
            reading: { line in Result { () throws(CommandError) in try Command.reading(line, nodes: 3) } },
            report: report)
    }

    func start(
        _ id: NodeID, in directory: String, _ change: (inout Server.Options) -> Void = { _ in }
    ) throws -> Server {
        let server = try server(id, in: directory, change)
        try #require(server.start())
        return server
    }

    func leader() async throws -> Server {
        while true {
            for server in servers where await server.servedNode.status()?.state.role == .leader { return server }
        }
    }

    deinit {
        for server in servers { server.stop() }
        data.removeIfTemporary()
    }
}

extension Event {
    fileprivate var isState: Bool { if case .node(_, _, .state) = kind { true } else { false } }

    fileprivate func isApplied(value: Bytes) -> Bool {
        if case .node(_, _, .applied(let applied)) = kind { applied.value == value } else { false }
    }
}
