import ClusterControl
import Effort
import KeyValue
import RaftCore
import RaftEvents
import Script
import Testing

@testable import RaftSimulator

/// A simulated cluster whose time passes a hundred times as fast as real time. A test must not depend on how much time
/// passes between two of its lines.
@Suite(.timeLimit(.minutes(10)))
final class PacedClusterTests {
    private var cluster: PacedCluster = {
        var options = SimulatedCluster.Options(
            nodes: 3, seed: 7, speed: 100, latency: .milliseconds(5) ... .milliseconds(10))
        // With the usual callTimeout a call would time out if this process got no processor time for a twentieth of a
        // second.
        options.callTimeout = .seconds(1_000_000)
        return PacedCluster(options)
    }()

    /// Reads events until `isOver` returns true for the cluster's state.
    private func events(until isOver: (ClusterState) -> Bool, after former: [Event] = []) -> [Event] {
        var (clusterState, events) = (self.clusterState(of: former), former)
        return cluster.run { new in
            for event in new { clusterState.apply(event) }
            events += new
            return isOver(clusterState) ? .finished(events) : .waiting(until: nil)
        }
    }

    private func clusterState(of events: some Sequence<Event>) -> ClusterState {
        events.reduce(into: ClusterState()) { $0.apply($1) }
    }

    /// Continues with a branch instead of the cluster.
    private func branch(after sequence: UInt64) throws {
        let branch = try cluster.branch(at: BranchPoint(after: sequence), given: ClusterState())
        cluster = try #require(branch as? PacedCluster)
    }

    private func set(_ value: String, given events: [Event]) throws {
        let write = ClientCommand(.write(.set(key: Array("x".utf8), value: Array(value.utf8))))
        _ = try cluster.perform(.client(write), given: clusterState(of: events))
    }

    @Test("while its disks open, a slow cluster waits instead of spinning, and can skip that time")
    func disks() {
        let cluster = PacedCluster(SimulatedCluster.Options(speed: 1e-9))
        cluster.start()
        _ = cluster.takeEvents()
        #expect(!cluster.isSettled && cluster.delay ?? 0 > 0)
        #expect(cluster.skipAhead(by: .milliseconds(50)))
        _ = cluster.takeEvents()
        #expect(cluster.isSettled)
    }

    @Test("a paced cluster emits its events in order, and never ahead of its clock")
    func passes() throws {
        cluster.start()
        let elected = events { $0.leader != nil }
        try set("1", given: elected)
        let written = events(until: { $0.acknowledgedWrites == 1 }, after: elected)
        #expect(written.map(\.sequence) == (1...UInt64(written.count)).map(\.self))
        #expect(zip(written, written.dropFirst()).allSatisfy { $0.at <= $1.at })
        #expect(cluster.now >= written[written.count - 1].at)
    }

    @Test("only a cluster that can branch keeps its earlier states", arguments: [true, false])
    func checkpoints(canBranch: Bool) throws {
        cluster = PacedCluster(SimulatedCluster.Options(speed: 100), canBranch: canBranch)
        cluster.start()
        let last = try #require(events { $0.leader != nil }.last)
        let hasBranched = (try? cluster.branch(at: BranchPoint(after: last.sequence), given: ClusterState())) != nil
        #expect(hasBranched == canBranch)
    }

    @Test("the cluster repeats the same events from any past moment, unless a different command is given there", .long)
    func branches() throws {
        cluster.start()
        let elected = events { $0.leader != nil }
        try set("1", given: elected)
        let first = events(until: { $0.acknowledgedWrites == 1 && $0.isConverged }, after: elected)
        // No command follows the write, so that the events after every later moment are the same.
        let called = try #require(first.lastIndex { if case .called = $0.kind { true } else { false } })
        let original = cluster
        for index in stride(from: called + 1, to: first.count, by: 7) {
            cluster = original
            try branch(after: first[index].sequence)
            let again = events(until: { $0.acknowledgedWrites == 1 && $0.isConverged }, after: Array(first[...index]))
            let count = min(again.count, first.count)
            #expect(again.prefix(count) == first.prefix(count), "after \(first[index].kind)")
        }
        try branch(after: first[called].sequence)
        let leader = try #require(clusterState(of: first[...called]).leader?.id)
        _ = try cluster.perform(.nodes(.kill, [.node(leader)]), given: clusterState(of: first[...called]))
        let other = events(until: { $0.leader.map { $0.id != leader } ?? false }, after: Array(first[...called]))
        #expect(clusterState(of: other)[leader]?.isRunning == false)
        #expect(other.map(\.sequence) == (1...UInt64(other.count)).map(\.self))
    }

    @Test("a branch keeps the commands from before its moment, but not the later ones", .long)
    func orders() throws {
        cluster.start()
        let elected = events { $0.leader != nil }
        try set("1", given: elected)
        let first = events(until: { $0.acknowledgedWrites == 1 }, after: elected)
        _ = try cluster.perform(.freeze, given: clusterState(of: first))
        let frozen = events(until: { $0.rate == 0 }, after: first)
        try branch(after: first[first.count - 1].sequence)
        let other = events(until: { $0.now > clusterState(of: frozen).now }, after: first)
        #expect(clusterState(of: other).rate > 0, "the clock was frozen later")
        #expect(clusterState(of: other).acknowledgedWrites == 1)
    }

    @Test("a branch from the moment of a command includes the command's effect", .long)
    func command() throws {
        cluster.start()
        let elected = events { $0.leader != nil }
        let leader = try #require(clusterState(of: elected).leader?.id)
        _ = try cluster.perform(.nodes(.kill, [.node(leader)]), given: clusterState(of: elected))
        let first = events(until: { $0.leader.map { $0.id != leader } ?? false }, after: elected)
        let command = try #require(first.lastIndex { if case .command = $0.kind { true } else { false } })
        for index in [command, command - 1] {
            try branch(after: first[index].sequence)
            let other = events(until: { $0.now >= first[first.count - 1].at }, after: Array(first[...index]))
            #expect((clusterState(of: other)[leader]?.isRunning == false) == (index == command))
            #expect(other.map(\.sequence) == (1...UInt64(other.count)).map(\.self))
        }
    }

    @Test("a branch leaves the cluster as it is", .long)
    func independent() throws {
        cluster.start()
        let elected = events { $0.leader != nil }
        try set("1", given: elected)
        let written = events(until: { $0.acknowledgedWrites == 1 }, after: elected)
        let then = clusterState(of: elected)
        let other = try cluster.branch(at: BranchPoint(after: then.sequence), given: then)
        try other.perform(.nodes(.kill, [.leader]), given: then)
        try set("2", given: written)
        let again = events(until: { $0.acknowledgedWrites == 2 }, after: written)
        #expect(again.map(\.sequence) == (1...UInt64(again.count)).map(\.self))
        #expect(clusterState(of: again).nodes.allSatisfy { $0.isRunning })
    }

    @Test("a node whose turn waits for the viewer continues when watching ends")
    func unwatched() throws {
        cluster.start()
        let elected = events { $0.leader != nil }
        cluster.holdsTurns = true
        try set("1", given: elected)
        var written = elected
        while cluster.now < elected[elected.count - 1].at + .seconds(1) { written += cluster.takeEvents() }
        #expect(clusterState(of: written).acknowledgedWrites == 0)
        cluster.holdsTurns = false
        let answered = events(until: { $0.acknowledgedWrites == 1 && $0.isConverged }, after: written)
        #expect(answered.map(\.sequence) == (1...UInt64(answered.count)).map(\.self))
    }

    @Test("steps work while the clock is frozen, and can be taken back")
    func steps() throws {
        cluster.start()
        let elected = events { $0.leader != nil }
        _ = try cluster.perform(.freeze, given: clusterState(of: elected))
        let frozen = events(until: { $0.rate == 0 }, after: elected)
        _ = try cluster.perform(.step(3), given: clusterState(of: frozen))
        func steps(_ events: [Event]) -> Int { events.count { if case .stepped = $0.kind { true } else { false } } }
        var stepped = frozen
        while !cluster.isSettled || steps(stepped) < 3 {
            stepped += cluster.takeEvents()
        }
        #expect(steps(stepped) == 3)
        #expect(cluster.now >= stepped[stepped.count - 1].at)
        try branch(after: frozen[frozen.count - 1].sequence)
        #expect(cluster.now <= stepped[stepped.count - 1].at)
    }
}
