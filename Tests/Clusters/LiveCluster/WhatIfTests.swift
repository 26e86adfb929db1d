import ClusterControl
import Effort
import Foundation
import KeyValue
import NIOCore
import NodeForHTTP
import RaftAudit
import RaftCore
import RaftEvents
import Script
import StandaloneNode
import Testing
import TestSupport

@testable import LiveCluster
@testable import RaftReplica
@testable import RaftSimulator
@testable import RealNode

/// Simulated nodes that continue from the past of real ones.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct WhatIfTests {
    @Test(
        "a what-if begins as the real nodes were, stays safe, and converges", .long,
        arguments: Effort.rounds(4, thorough: 40))
    func anyMoment(seed: UInt64) throws {
        let run = try RecordedRun(seed: seed)
        let live = try run.bench.live
        let whatIfs = try whatIfs(during: run, seed: seed)
        try run.bench.perform("freeze")
        try run.bench.perform("step")
        let disks = try files(in: live.directory.path)
        for (round, (whatIf, event)) in whatIfs.enumerated() {
            let place: Comment = "seed \(seed), after \(event)"
            #expect(whatIf.callsWithoutRequest.isEmpty, place)
            #expect(whatIf.copy().falsehoodsAtRest() == [], place)
            #expect(whatIf.copy().nodesWithOtherDisks() == [], place)
            #expect(whatIf.copy().messagesWithoutEnd() == [], place)
            var faults = RandomCommands(seed: seed * 100 + UInt64(round))
            for _ in 1...4 {
                whatIf.attempt(faults.line(in: whatIf.state))
                whatIf.run(for: faults.pause())
            }
            #expect(whatIf.convergesOnceHealed(), "\(place) \(whatIf.state.table)")
            #expect(whatIf.audited.audit.findings.isEmpty, place)
        }
        #expect(try files(in: live.directory.path) == disks)
        #expect(live.takeEvents().isEmpty)
    }

    /// Returns the contents of all files in a folder, by their paths.
    private func files(in folder: String) throws -> [String: Data?] {
        let paths = try FileManager.default.subpathsOfDirectory(atPath: folder)
        return Dictionary(
            uniqueKeysWithValues: paths.map { ($0, FileManager.default.contents(atPath: "\(folder)/\($0)")) })
    }

    /// Begins what-ifs at random moments that the past still has, while it rolls over.
    private func whatIfs(during run: RecordedRun, seed: UInt64) throws -> [(WhatIf, after: Event)] {
        let past = run.journal.past
        var random = Generator(seed: seed)
        var whatIfs: [(WhatIf, after: Event)] = []
        var beginnings: Set<UInt64> = []
        while whatIfs.count < 30 || beginnings.count < 10 {
            try run.advance()
            #expect(run.nodesWithOtherTurns() == [])
            #expect(past.bytes <= RecordedRun.pastBytes)
            beginnings.insert(past.forgotten)
            let events = run.bench.events
            guard let first = events.firstIndex(where: \.kind.isCommand) else { continue }
            // Most events are heartbeats. The moments just after the others have the most in progress.
            let kept = events.indices[max(first, Int(past.forgotten))...]
            let busy = kept.filter { !events[$0].isDroppable || events[$0].kind.isProgress } + kept.prefix(1)
            let index = min(busy[Int(random.below(UInt64(busy.count)))] + Int(random.below(3)), events.count - 1)
            whatIfs.append((try WhatIf(of: past, after: events[...index]), events[index]))
        }
        return whatIfs
    }

    private func bench(_ configure: (inout LiveCluster.Options) -> Void = { _ in }) throws -> ClusterBench {
        var options = LiveCluster.Options(nodes: 3)
        options.pastBytes = PastLimit.nodeBytes
        configure(&options)
        let bench = try ClusterBench(options)
        try bench.follow { $0.leader != nil && $0.isConverged }
        return bench
    }

    private func call(_ line: String, on bench: ClusterBench) throws {
        try bench.perform(line)
        try bench.follow { $0.openCalls.isEmpty }
    }

    private func whatIf(of bench: ClusterBench, after count: Int? = nil) throws -> WhatIf {
        try WhatIf(of: #require(bench.live.journal).past, after: bench.events.prefix(count ?? .max))
    }

    private func obstacle(in bench: ClusterBench, after count: Int? = nil) throws -> PastObstacle? {
        try #require(bench.live.past).obstacle(at: UInt64(count ?? bench.events.count), lookingFrom: 1)
    }

    private func takeSnapshots(on bench: ClusterBench) throws {
        try bench.follow { $0.isConverged }
        for node in bench.clusterState.nodes where node.isRunning { try bench.perform("snapshot \(node.id.rawValue)") }
        try bench.follow { $0.nodes.allSatisfy { !$0.isRunning || $0.log.base.index > .zero } }
    }

    @Test("after a resume, a what-if has the old disks, and its writes don't pass for those of the earlier run")
    func resumed() throws {
        let directory = try TemporaryDirectory()
        let earlier = try bench { $0.dataDirectory = directory.path }
        try call("incr x", on: earlier)
        try takeSnapshots(on: earlier)
        try call("incr x", on: earlier)
        earlier.close()
        let whatIf = try whatIf(of: bench { $0.dataDirectory = directory.path })
        whatIf.attempt("power 1 2 3")
        #expect(whatIf.convergesOnceHealed())
        #expect(whatIf.answer(to: "incr x") == .value(Bytes("3".utf8)))
    }

    @Test("a what-if can begin before a reset and after it")
    func reset() throws {
        let bench = try bench()
        try call("incr x", on: bench)
        let before = bench.events.count
        try bench.perform("add 4")
        try bench.perform("reset")
        try bench.follow { $0.leader != nil && $0.isConverged }
        #expect(try whatIf(of: bench, after: before).answer(to: "incr x") == .value(Bytes("2".utf8)))
        #expect(try whatIf(of: bench).answer(to: "incr x") == .value(Bytes("1".utf8)))
        #expect(try whatIf(of: bench).cluster.members.count == 3)
    }

    @Test("a load continues in a what-if", .long)
    func load() throws {
        let bench = try bench()
        try bench.perform("load 200/s")
        try bench.follow { $0.acknowledgedWrites >= 5 }
        let whatIf = try whatIf(of: bench)
        let before = whatIf.state.acknowledgedWrites
        whatIf.run(for: .seconds(2))
        #expect(whatIf.state.acknowledgedWrites > before + 100)
        #expect(whatIf.audited.audit.findings.isEmpty)
    }

    @Test("a message that was in a socket at that moment can still be dropped")
    func socket() throws {
        let bench = try bench()
        let index = try #require(bench.events.lastIndex { if case .sent = $0.kind { true } else { false } })
        guard case .sent(let sent) = bench.events[index].kind else { return }
        let whatIf = try WhatIf(
            of: #require(bench.live.journal).past, after: bench.events[...index], message: sent.number)
        whatIf.attempt("drop #\(sent.number)")
        #expect(
            whatIf.events.contains { if case .lost(let lost) = $0.kind { lost.number == sent.number } else { false } })
    }

    @Test("no what-if begins before the nodes have read their disks")
    func starting() throws {
        let bench = try bench()
        let obstacle = try #require(try obstacle(in: bench, after: 1))
        let nearest = try #require(obstacle.nearest)
        #expect(throws: PastObstacle.Reason.starting.error) { try whatIf(of: bench, after: 1) }
        #expect(try whatIf(of: bench, after: Int(nearest)).convergesOnceHealed())
    }

    @Test("a what-if can begin at each moment at which a snapshot is taken, sent or installed", .long)
    func snapshots() throws {
        let bench = try bench { $0.settings.limits.bytesPerChunkMax = 40 }
        let behind = try #require(bench.clusterState.nodes.first { $0.role == .follower }).id
        try bench.perform("kill \(behind.rawValue)")
        try call("incr x", on: bench)
        let first = bench.events.count
        try takeSnapshots(on: bench)
        try bench.perform("revive \(behind.rawValue)")
        try bench.follow { $0[behind]?.snapshot != nil && $0.isConverged }
        for count in first...bench.events.count {
            let whatIf = try whatIf(of: bench, after: count)
            let place: Comment = "after \(bench.events[count - 1])"
            #expect(whatIf.convergesOnceHealed(), place)
            #expect(whatIf.nodesWithOtherDisks() == [], place)
            #expect(whatIf.convergesOnceHealed() && whatIf.audited.audit.findings.isEmpty, place)
            #expect(whatIf.state.nodes.allSatisfy { $0.store[Bytes("x".utf8)] == Bytes("1".utf8) }, place)
        }
    }

    @Test("no what-if begins with too much data, but one begins before that, and after a snapshot has freed it", .long)
    func large() throws {
        let bench = try bench { $0.pastBytes = .max }
        let write = ClientCommand(.write(.set(key: [1], value: Bytes(repeating: 0x61, count: 1_000_000))))
        for _ in 1...12 {
            let call = try bench.live.perform(.client(write), given: bench.clusterState)
            try bench.follow { $0.lastReturn?.call == call && $0.isConverged }
        }
        let obstacle = try #require(try obstacle(in: bench))
        let nearest = try #require(obstacle.nearest)
        #expect(obstacle.reason == .size)
        #expect(try whatIf(of: bench, after: Int(nearest)).convergesOnceHealed())
        try takeSnapshots(on: bench)
        while try self.obstacle(in: bench) != nil { try call("incr x", on: bench) }
        #expect(try whatIf(of: bench).nodesWithOtherDisks() == [])
    }

    @Test("no what-if begins during an HTTP call, but one begins after it, and has its write")
    func http() throws {
        let bench = try bench()
        let follower = try #require(bench.clusterState.nodes.first { $0.role == .follower })
        let write = Request.write(.increment(key: Bytes("x".utf8), by: 5))
        try bench.live.servedNode(of: follower.id)?.start([ServedCall(write, once: nil) { _ in }])
        try bench.follow { $0.acknowledgedWrites == 1 }
        let called = try #require(bench.events.firstIndex { if case .called = $0.kind { true } else { false } })
        #expect(try obstacle(in: bench, after: called + 1) == PastObstacle(.httpCall, nearest: UInt64(called)))
        #expect(try whatIf(of: bench).answer(to: "incr x") == .value(Bytes("6".utf8)))
    }

    @Test("a cluster records nothing unless it is asked to")
    func unrecorded() throws {
        let live = try bench { $0.pastBytes = nil }.live
        #expect(live.past == nil && !live.events.isRecording)
    }

    @Test("the turns of a single node, which have no events, neither fill the memory nor push out its past", .long)
    func silent() throws {
        let bench = try bench { ($0.nodes, $0.pastBytes) = (1, 200_000) }
        try call("incr x", on: bench)
        let live = try bench.live
        let journal = try #require(live.journal)
        for _ in 1...100 {
            try live.hosts[NodeID(1)]?.submit { for _ in 1...100 { $0.handle(.time) } }.wait()
            try bench.follow()
        }
        #expect(journal.past.bytes < 100_000 && journal.state.nodes[0].turns.count < 1_000)
        #expect(journal.past.forgotten == 0)
        #expect(try whatIf(of: bench).answer(to: "incr x") == .value(Bytes("2".utf8)))
    }

    @Test("after events were dropped, a what-if reports that, and the state of its nodes")
    func dropped() throws {
        let bench = try bench()
        let live = try bench.live
        live.events.emit(Array(repeating: .clock(rate: 1), count: 50_001), at: live.now)
        let write = Request.write(.increment(key: Bytes("x".utf8), by: 5))
        let answer = live.clients.eventLoop.makePromise(of: Void.self)
        live.servedNode(of: NodeID(1))?.start([ServedCall(write, once: nil) { _ in answer.succeed() }])
        let served = try #require(live.servedNodes[NodeID(1)]).clients
        #expect(try served.eventLoop.submit { served.value.openCalls }.wait() == 0, "the call waits for the reader")
        try answer.futureResult.wait()
        try bench.follow { $0.acknowledgedWrites == 1 }
        let returned = try #require(bench.events.lastIndex { if case .returned = $0.kind { true } else { false } })
        let whatIf = try whatIf(of: bench, after: returned + 1)
        #expect(whatIf.state.droppedEvents > 0 && whatIf.convergesOnceHealed())
        #expect(whatIf.state.nodes.allSatisfy { $0.store[Bytes("x".utf8)] == Bytes("5".utf8) })
        #expect(whatIf.audited.audit.findings.isEmpty)
    }
}

extension Event.Kind {
    fileprivate var isCommand: Bool { if case .command = self { true } else { false } }

    fileprivate var isProgress: Bool {
        switch self {
        case .node(_, _, .raft(.appended)), .node(_, _, .raft(.snapshotReceived)): true
        default: false
        }
    }
}
