import ClusterControl
import KeyValue
import NodeForHTTP
import RaftAudit
import RaftCore
import RaftEvents
import Script
import StandaloneNode
import TestSupport
import Testing

@testable import LiveCluster
@testable import RaftReplica
@testable import RaftSimulator
@testable import RealNode

/// Simulated nodes that continue from the past of real ones.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct WhatIfTests {
    @Test(
        "a what-if begins as the real nodes were, stays safe, and converges", arguments: Effort.rounds(4, thorough: 40))
    func anyMoment(seed: UInt64) throws {
        let run = try RecordedRun(seed: seed)
        let (live, events) = (try run.bench.live, run.bench.events)
        let disks = try live.directory.copy(bytesMax: .max)
        try checkReplay(of: run)
        var random = Generator(seed: seed)
        let first = try #require(events.firstIndex { $0.kind.isCommand })
        // Most events are heartbeats. The moments just after the others have the most in progress.
        let busy = events.indices[first...].filter { !events[$0].isDroppable || events[$0].kind.isAppend }
        for round in 1...30 {
            let index = min(busy[Int(random.below(UInt64(busy.count)))] + Int(random.below(3)), events.count - 1)
            let whatIf = try WhatIf(of: run.past, after: events[...index])
            let place: Comment = "seed \(seed), after \(events[index])"
            #expect(whatIf.callsWithoutRequest.isEmpty, place)
            #expect(whatIf.copy().falsehoodsAtRest() == [], place)
            #expect(whatIf.copy().nodesWithOtherDisks() == [], place)
            #expect(whatIf.copy().messagesWithoutEnd() == [], place)
            var faults = RandomFaults(seed: seed * 100 + UInt64(round))
            for _ in 1...4 {
                whatIf.attempt(faults.line(in: whatIf.state))
                whatIf.run(for: faults.pause())
            }
            #expect(whatIf.convergesOnceHealed(), "\(place) \(whatIf.state.table)")
            #expect(whatIf.audited.audit.findings.isEmpty, place)
        }
        #expect(try live.directory.copy(bytesMax: .max) == disks)
        #expect(live.takeEvents().isEmpty)
    }

    /// The replay must have the real events, and after each turn the real node's memory.
    private func checkReplay(of run: RecordedRun) throws {
        var replay = JournalReplay(run.past, nodes: run.bench.clusterState.began?.nodes ?? 0)
        var replayed: [Event.Kind] = []
        var turns: [NodeID: Int] = [:]
        for entry in run.past.journal.entries {
            replayed += try replay.apply(entry.record)
            guard case .turn(let node, _, _) = entry.record else { continue }
            turns[node, default: 0] += 1
            guard let real = run.memory(of: node, afterTurns: turns[node] ?? 0) else { continue }
            try #require(RecordedRun.memory(of: replay.world.servers[replay.world.index(of: node)].replica) == real)
        }
        let real = run.bench.events.map(\.kind).filter { !$0.isCommand && !$0.isKeyframe }
        #expect(replayed.count == real.count)
        #expect(zip(replayed, real).first { $0 != $1 }.map { "\($0) isn't \($1)" } == nil)
    }

    private func bench(_ configure: (inout LiveCluster.Options) -> Void = { _ in }) throws -> ClusterBench {
        var options = LiveCluster.Options(nodes: 3)
        options.keepsJournal = true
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
        try WhatIf(of: #require(bench.live.past), after: bench.events.prefix(count ?? .max))
    }

    private func refusal(of bench: ClusterBench, after count: Int? = nil) -> String {
        #expect(throws: CommandError.self) { try whatIf(of: bench, after: count) }?.description ?? ""
    }

    @Test("after a resume, a what-if has the old disks, and its writes don't pass for those of the earlier run")
    func resumed() throws {
        let directory = try TemporaryDirectory()
        let earlier = try bench { $0.dataDirectory = directory.path }
        try call("incr x", on: earlier)
        earlier.close()
        let whatIf = try whatIf(of: bench { $0.dataDirectory = directory.path })
        whatIf.attempt("power 1 2 3")
        #expect(whatIf.convergesOnceHealed())
        #expect(whatIf.answer(to: "incr x") == .value(Bytes("2".utf8)))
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

    @Test("a load continues in a what-if")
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
        let whatIf = try WhatIf(of: #require(bench.live.past), after: bench.events[...index], message: sent.number)
        whatIf.attempt("drop #\(sent.number)")
        #expect(
            whatIf.events.contains { if case .lost(let lost) = $0.kind { lost.number == sent.number } else { false } })
    }

    @Test("no what-if begins before the nodes have read their disks, or after a snapshot")
    func limits() throws {
        let bench = try bench()
        let before = bench.events.count
        try bench.perform("snapshot 1")
        try bench.follow { $0[NodeID(1)]?.snapshot != nil }
        #expect(refusal(of: bench, after: 1).contains("still starting"))
        #expect(refusal(of: bench).contains("after a snapshot"))
        #expect(try whatIf(of: bench, after: before).convergesOnceHealed())
    }

    @Test("no what-if begins during an HTTP call, but one begins after it, and has its write")
    func http() throws {
        let bench = try bench()
        let follower = try #require(bench.clusterState.nodes.first { $0.role == .follower })
        let write = Request.write(.increment(key: Bytes("x".utf8), by: 5))
        try bench.live.servedNode(of: follower.id)?.start([ServedCall(write, once: nil) { _ in }])
        try bench.follow { $0.acknowledgedWrites == 1 }
        let called = try #require(bench.events.firstIndex { if case .called = $0.kind { true } else { false } })
        #expect(refusal(of: bench, after: called + 1).contains("HTTP call"))
        #expect(try whatIf(of: bench).answer(to: "incr x") == .value(Bytes("6".utf8)))
    }

    @Test("a cluster records nothing unless it is asked to")
    func unrecorded() throws {
        let live = try bench { $0.keepsJournal = false }.live
        #expect(live.past == nil && live.plans.isEmpty)
    }

    @Test("the journal is freed when the dashboard can't have the first events any more")
    func outdated() {
        let queue = EventQueue(first: 500, keepsJournal: true)
        let thousand = Array(repeating: Event.Kind.clock(rate: 1), count: 1_000)
        for _ in 1...120 {
            queue.emit(thousand, at: .zero)
            _ = queue.take()
        }
        #expect(queue.journal?.entries.count == 120)
        queue.emit(thousand, at: .zero)
        _ = queue.take()
        #expect(queue.journal?.entries.isEmpty == true && !queue.isRecording)
    }
}

extension Event.Kind {
    fileprivate var isCommand: Bool { if case .command = self { true } else { false } }
    fileprivate var isKeyframe: Bool { if case .node(_, _, .state) = self { true } else { false } }
    fileprivate var isAppend: Bool { if case .node(_, _, .raft(.appended)) = self { true } else { false } }
}
