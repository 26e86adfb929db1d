import ClusterControl
import ClusterTime
import Effort
import Foundation
import KeyValue
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage
import RealNode
import Script
import TestSupport
import Testing

@testable import LiveCluster

/// Properties of the live cluster that scripts can't check.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct LiveClusterTests {
    @Test("a cluster removes its temporary directory, but not a given one")
    func directories() throws {
        let own = try ClusterBench(.init(nodes: 3))
        try own.follow { $0.leader != nil }
        let path = try own.live.directory.path
        #expect(FileManager.default.fileExists(atPath: path + "/n3"))
        own.close()
        #expect(!FileManager.default.fileExists(atPath: path))

        let given = try TemporaryDirectory()
        for round in 1...3 {
            let bench = try ClusterBench(.init(dataDirectory: given.path))
            try bench.follow { $0.leader != nil }
            #expect(bench.clusterState.nodes.count == 5)
            try bench.begin("incr runs")
            try bench.follow { $0.lastReturn != nil }
            #expect(
                bench.clusterState.lastReturn?.result == .value(Array(String(round).utf8)),
                "each run's client is another")
        }
    }

    @Test("a data directory is rejected if it is in use, has another number of nodes or has another node's disk")
    func foreignDirectories() throws {
        let directory = try TemporaryDirectory()
        let first = try ClusterBench(.init(nodes: 3, dataDirectory: directory.path))
        try first.follow { $0.leader != nil }
        #expect(throws: StorageError.inUse(path: directory.path + "/n1")) {
            try LiveCluster(.init(nodes: 3, dataDirectory: directory.path))
        }
        first.close()
        #expect(throws: CommandError.self) { try LiveCluster(.init(nodes: 5, dataDirectory: directory.path)) }
        let files = FileManager.default
        try files.moveItem(atPath: directory.path + "/n1", toPath: directory.path + "/aside")
        try files.copyItem(atPath: directory.path + "/n2", toPath: directory.path + "/n1")
        let foreign = #expect(throws: StorageError.self) { try LiveCluster(.init(dataDirectory: directory.path)) }
        #expect(foreign?.description.contains(" n2") == true)
    }

    @Test("a node whose directory was removed between two runs returns as a new incarnation without a vote")
    func missingDirectory() throws {
        let directory = try TemporaryDirectory()
        let first = try ClusterBench(.init(nodes: 3, dataDirectory: directory.path))
        try first.follow { $0.leader != nil }
        first.close()
        try FileManager.default.removeItem(atPath: directory.path + "/n2")
        let bench = try ClusterBench(.init(dataDirectory: directory.path))
        // The leader learns the new incarnation from the node's first answer, which comes once the entries are on its
        // disk.
        try bench.follow { $0.isConverged && $0.leader?.peers[NodeID(2)]?.isCounted == false }
        #expect(bench.clusterState[NodeID(2)]?.incarnation != .first)
    }

    @Test("a node with a damaged log stays down and reports the file and the place, and the others run")
    func damagedLog() throws {
        let directory = try TemporaryDirectory()
        let first = try ClusterBench(.init(nodes: 3, dataDirectory: directory.path))
        try first.follow { $0.isConverged && $0.leader != nil }
        first.close()
        let file = URL(filePath: directory.path + "/n3/log-00000001")
        var bytes = try Data(contentsOf: file)
        bytes[40] ^= 1
        try bytes.write(to: file)
        let bench = try ClusterBench(.init(dataDirectory: directory.path))
        try bench.follow { $0.leader != nil && $0[NodeID(3)]?.failure != nil }
        let failure = try #require(bench.clusterState[NodeID(3)]?.failure)
        #expect(failure.contains("\(file.path) ") && failure.contains("byte 32"))
        #expect(bench.clusterState[NodeID(3)]?.standing == .down)
    }

    @Test("a node whose log files are missing doesn't start as a new node")
    func missingLog() throws {
        let directory = try TemporaryDirectory()
        let first = try ClusterBench(.init(nodes: 3, dataDirectory: directory.path))
        try first.follow { $0.isConverged && $0.leader != nil }
        // A wiped disk is new, so no log is expected on it.
        for line in ["wipe 1", "revive 1"] { try first.begin(line) }
        try first.follow { $0[NodeID(1)]?.isRunning == true && $0.isConverged }
        first.close()
        try FileManager.default.removeItem(atPath: directory.path + "/n3/log-00000001")
        let bench = try ClusterBench(.init(dataDirectory: directory.path))
        try bench.follow { $0[NodeID(1)]?.isRunning == true && $0[NodeID(3)]?.failure != nil }
        #expect(bench.clusterState[NodeID(3)]?.failure?.contains("missing") == true)
    }

    @Test("a node that runs in a dashboard counts the elections that it wins")
    func elections() throws {
        let bench = try ClusterBench(.init(nodes: 1))
        try bench.follow { $0.leader != nil }
        let host = try #require(try bench.live.hosts[NodeID(1)])
        let elections = try host.submit { $0.counters.elections }.wait()
        #expect(elections == 1)
    }

    @Test("a node reports that its port is in use")
    func portInUse() throws {
        let first = try ClusterBench(.init(nodes: 1))
        try first.follow { $0[NodeID(1)]?.port != nil }
        let port = try #require(first.clusterState[NodeID(1)]?.port)
        let second = try ClusterBench(.init(nodes: 1, basePort: port))
        try second.follow { $0[NodeID(1)]?.failure != nil }
        #expect(second.clusterState[NodeID(1)]?.failure?.contains("127.0.0.1:\(port)") == true)
        first.close()
    }

    @Test("while the clock is frozen, the cluster becomes quiet and emits no events")
    func quiet() throws {
        let bench = try ClusterBench(.init(nodes: 5, latency: .milliseconds(1) ... .milliseconds(5)))
        try bench.follow { $0.leader != nil }
        try bench.begin("freeze")
        // A step ends only when nothing is in progress any more.
        try bench.begin("step")
        try bench.follow { $0.rate == 0 }
        let frozenAt = bench.cluster.now
        // Meanwhile another cluster elects a leader, which takes longer than several heartbeats.
        let other = try ClusterBench(.init(nodes: 3))
        try other.follow { $0.leader != nil }
        #expect(bench.cluster.takeEvents().isEmpty, "nothing happens")
        #expect(bench.cluster.now == frozenAt)
        try bench.begin("thaw")
        try bench.follow { $0.rate == 1 && $0.now > frozenAt + .milliseconds(100) }
    }

    @Test("undo reverts the latest fault first, and restores the content of a wiped disk")
    func undo() throws {
        let bench = try ClusterBench(.init(nodes: 3))
        try bench.follow { $0.isConverged && $0.leader != nil }
        let log = bench.clusterState[NodeID(2)]?.log.runs
        for line in ["cut 1-3", "pause 1", "wipe 2"] { try bench.begin(line) }
        try bench.follow { $0[NodeID(2)]?.isRunning == false }
        #expect(bench.clusterState[NodeID(2)]?.log.runs == [])
        try bench.begin("undo")
        try bench.follow { $0[NodeID(2)]?.isRunning == true }
        #expect(bench.clusterState[NodeID(2)]?.log.runs.first == log?.first)
        #expect(bench.clusterState[NodeID(2)]?.incarnation == .first)
        try bench.begin("undo")
        try bench.follow { $0[NodeID(1)]?.isPaused == false }
        try bench.begin("undo")
        try bench.follow { !$0.link(from: NodeID(1), to: NodeID(3)).isCut }
        #expect(throws: CommandError.self) { try bench.begin("undo") }
    }

    @Test("slow motion divides the clock's rate, outlasts a freeze and a reset, and is in no event")
    func slowMotion() throws {
        let bench = try ClusterBench(.init(nodes: 1))
        let cluster = try #require(bench.cluster as? LiveCluster)
        cluster.slowDown(by: 4)
        #expect(cluster.clock.rate == 0.25)
        for line in ["freeze", "speed 2", "thaw", "reset"] { try bench.begin(line) }
        try bench.follow { $0.leader != nil }
        #expect(cluster.clock.rate == 0.5 && bench.clusterState.rate == 2)
    }

    @Test("a reset starts the cluster with empty logs and working links, and keeps the clock's rate")
    func reset() throws {
        let bench = try ClusterBench(.init(nodes: 3))
        try bench.follow { $0.leader.map { $0.commit > .zero } ?? false }
        try bench.cluster.perform(.members(adding: [NodeID(4)], removing: []), given: bench.clusterState)
        try bench.follow { $0[NodeID(4)]?.isRunning == true }
        for line in ["set x 1", "cut 1-2", "kill 3", "freeze"] { try bench.begin(line) }
        try bench.follow { $0.rate == 0 }
        try bench.begin("reset")
        let events = try bench.follow { _ in true }
        #expect(events.count { if case .node(_, _, .started) = $0.kind { true } else { false } } == 3)
        #expect(bench.clusterState.rate == 0)
        try bench.begin("thaw")
        try bench.follow { $0.leader != nil && $0.isConverged }
        #expect(bench.clusterState.nodes.allSatisfy { $0.store.isEmpty && $0.isRunning && $0.term < Term(5) })
        #expect(bench.clusterState.nodes.count == 3, "who joined is gone")
        #expect(bench.clusterState.links.values.allSatisfy { !$0.isCut })
        try bench.begin("incr n")
        try bench.follow { $0.lastReturn != nil }
        #expect(bench.clusterState.lastReturn?.result == .value(Array("1".utf8)))
    }

    @Test("an impossible command is rejected with a reason and changes nothing")
    func refusals() throws {
        let bench = try ClusterBench(.init(nodes: 3))
        try bench.follow { $0.leader != nil }
        for (line, reason) in [
            ("revive 1", "running"), ("resume 1", "paused"), ("kill 7", "n7"), ("heal", "cut"), ("thaw", "clock"),
            ("set x 1 retry", "c1"), ("undo", "fault"), ("kill 1 9", "n9"), ("kill leader", "leader"),
        ] {
            let refusal = #expect(throws: CommandError.self) {
                guard case .command(let command)? = try Statement.Kind(parsing: line, nodes: nil) else { return }
                // An empty state has no leader.
                try bench.cluster.perform(command, given: ClusterState())
            }
            #expect(refusal?.description.contains(reason) == true, "\(line)")
        }
        try bench.begin("kill 1")
        for line in ["kill 1", "timeout 1"] {
            #expect(throws: CommandError.self) { try bench.begin(line) }
        }
    }

    @Test(
        "nodes that are killed and revived in quick succession end up in the last requested state", .long,
        arguments: 0..<10)
    func hurry(seed: UInt64) throws {
        let bench = try ClusterBench(.init(nodes: 3))
        var random = Generator(seed: seed)
        try bench.follow { $0.leader != nil }
        for _ in 0..<60 {
            let node = 1 + random.below(3)
            let action = ["kill", "power", "revive", "pause", "resume", "wipe", "undo"][Int(random.below(7))]
            try? bench.begin(action == "undo" ? action : "\(action) \(node)")
        }
        for node in 1...3 {
            for action in ["resume", "revive"] { try? bench.begin("\(action) \(node)") }
        }
        try bench.follow { $0.nodes.allSatisfy { $0.isRunning && !$0.isPaused } }
        #expect(bench.clusterState.nodes.allSatisfy { $0.failure == nil && $0.halted == nil })
    }

    @Test("commands for a node that is still starting are carried out once it has started")
    func ordersWhileStarting() throws {
        let bench = try ClusterBench(.init(nodes: 3))
        try bench.begin("pause 1")
        try bench.begin("kill 2")
        try bench.follow { $0[NodeID(3)]?.isRunning == true }
        #expect(bench.clusterState[NodeID(1)]?.isPaused == true)
        #expect(bench.clusterState[NodeID(2)]?.isRunning == false)
        for line in ["resume 1", "revive 2", "reset", "kill 3", "cut 1-2", "freeze"] { try bench.begin(line) }
        try bench.follow { $0.rate == 0 }
        #expect(bench.clusterState[NodeID(3)]?.isRunning == false)
        #expect(bench.clusterState.link(from: NodeID(1), to: NodeID(2)).isCut)
    }

    @Test("a node whose port was taken while it was down listens on another, and its peers find it")
    func takenPort() throws {
        let bench = try ClusterBench(.init(nodes: 3))
        try bench.follow { $0.leader != nil && $0.isConverged }
        var port: Int?
        var squatter: ClusterBench?
        while squatter == nil {
            port = bench.clusterState[NodeID(1)]?.port
            try bench.begin("kill 1")
            try bench.follow { $0[NodeID(1)]?.isRunning == false }
            let other = try ClusterBench(.init(nodes: 1, basePort: port))
            try other.follow { $0.leader != nil || $0[NodeID(1)]?.failure != nil }
            // Another test may have taken the port first, and may release it again.
            if other.clusterState.leader != nil { squatter = other } else { other.close() }
            try bench.begin("revive 1")
            try bench.follow { $0[NodeID(1)]?.isRunning == true && $0.leader != nil && $0.isConverged }
        }
        #expect(bench.clusterState[NodeID(1)]?.port != port)
    }
}
