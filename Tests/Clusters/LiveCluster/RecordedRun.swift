import ClusterControl
import KeyValue
import NIOCore
import RaftCore
import RaftEvents
import Script
import Synchronization
import Testing

@testable import ClusterTime
@testable import LiveCluster
@testable import RaftReplica
@testable import RaftSimulator
@testable import RealNode

/// Real nodes that have had random faults, with their memory after each turn.
final class RecordedRun {
    let bench: ClusterBench
    let past: RecordedPast
    private let memories = Memories()

    private final class Memories: Sendable {
        let byNode = Mutex<[NodeID: [String]]>([:])
    }

    /// Ends with a frozen clock, and with nodes and disks that are at rest.
    init(seed: UInt64) throws {
        // Without latency, the messages on their way are in the sockets.
        let latency = Interval.milliseconds(seed.isMultiple(of: 2) ? 0 : 8)
        var options = LiveCluster.Options(nodes: seed % 4 < 2 ? 3 : 5, seed: seed, latency: .zero...latency)
        options.keepsJournal = true
        let live = try LiveCluster(options)
        for host in live.hosts.values {
            try host.submit { [memories] host in
                host.listener = { host, _ in
                    let memory = RecordedRun.memory(of: host.replica)
                    memories.byNode.withLock { $0[host.id, default: []].append(memory) }
                }
            }.wait()
        }
        bench = ClusterBench(live)
        try bench.follow { $0.leader != nil }
        var faults = RandomFaults(seed: seed)
        for _ in 1...40 {
            try? bench.begin(faults.line(in: bench.clusterState))
            let end = live.now + faults.pause()
            while live.now < end {
                live.waitForEvents(until: end)
                try bench.follow()
            }
        }
        try bench.perform("freeze")
        try bench.perform("step")
        past = try #require(live.past)
    }

    /// Returns a real node's memory after some turns; `nil` before its first one, and for a node that was added.
    func memory(of node: NodeID, afterTurns count: Int) -> String? {
        memories.byNode.withLock { count > 0 ? $0[node]?[count - 1] : nil }
    }

    static func memory(of replica: Replica) -> String {
        let raft = replica.node.map { node in
            let raft = node.raft
            return "\(raft.role) \(raft.currentTerm) \(raft.votedFor as Any) \(raft.log.last) \(raft.commitIndex) "
                + "\(raft.durableIndex) \(node.machine.digest)"
        }
        let links = replica.links.all.map { "\($0.link.state(from: replica.id, to: $0.peer)) \($0.link.count)" }
        return "\(raft ?? "down") \(replica.deadline as Any) \(replica.isPaused) \(replica.disk) \(links) "
            + "\(replica.waiting.all.map(\.id)) \(replica.writes.count) \(replica.writing as Any)"
    }
}

/// Draws calls, faults and repairs. Many are impossible at their moment, and the cluster rejects them.
struct RandomFaults {
    private var random: Generator
    private var count = 0

    init(seed: UInt64) { random = Generator(seed: seed, stream: 9) }

    mutating func pause() -> Interval { .milliseconds([0, 0, 1, 5, 30, 200][Int(random.below(6))]) }

    mutating func line(in state: ClusterState) -> String {
        count += 1
        let node = 1 + Int(random.below(UInt64(state.nodes.count)))
        let other = node % state.nodes.count + 1
        let down = state.nodes.filter { !$0.isRunning }.map { "\($0.id.rawValue)" }.joined(separator: " ")
        let lines = [
            "incr x &", "incr x &", "set y \(count) via leader as v\(count) &",
            "set y \(count) via leader as v\(count) &",
            "get y via \(node) as v\(count) &", "kill \(node)", "kill leader", "power \(node)", "wipe \(node)",
            "revive \(down)", "revive \(down)", "undo", "undo", "undo", "pause \(node)", "timeout \(node)",
            "timeout \(node)", "isolate leader", "cut \(node)>\(other)", "hold \(node)-\(other)", "heal", "release",
            "disk \(node) stall", "disk \(node) fail", "option prevote off", "add \(state.nodes.count + 1)",
        ]
        let line = lines[Int(random.below(UInt64(lines.count)))]
        // A node that starts with an empty disk may leave the cluster without a majority for good.
        return line.hasPrefix("revive") && state.nodes.contains(where: \.isWiped) ? "undo" : line
    }
}
