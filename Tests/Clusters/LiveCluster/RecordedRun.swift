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

/// Real nodes with random faults, and their memory after each turn. Their past is so small that it rolls over often.
final class RecordedRun {
    let bench: ClusterBench
    let journal: InputJournal
    private var faults: RandomCommands
    private let memories = Memories()

    static let pastBytes: Int = 150_000

    private final class Memories: Sendable {
        let byNode = Mutex<[NodeID: [String]]>([:])
    }

    init(seed: UInt64) throws {
        // Without latency, the messages on their way are in the sockets.
        let latency = Interval.milliseconds(seed.isMultiple(of: 2) ? 0 : 8)
        var options = LiveCluster.Options(nodes: seed % 4 < 2 ? 3 : 5, seed: seed, latency: .zero...latency)
        options.pastBytes = RecordedRun.pastBytes
        options.settings.compaction.every = 4
        options.settings.compaction.trailing = Int(seed % 3)
        options.settings.limits.bytesPerChunkMax = 40
        let live = try LiveCluster(options)
        for host in live.hosts.values {
            try host.submit { [memories] host in
                host.listener = { host, events in
                    let memory = RecordedRun.memory(of: host.replica, after: events)
                    memories.byNode.withLock { $0[host.id, default: []].append(memory) }
                }
            }.wait()
        }
        bench = ClusterBench(live)
        journal = try #require(live.journal)
        faults = RandomCommands(seed: seed)
        try bench.follow { $0.leader != nil }
    }

    /// Carries out a random line, and lets some time pass.
    func advance() throws {
        let live = try bench.live
        try? bench.begin(faults.line(in: bench.clusterState))
        let end = live.now + faults.pause()
        repeat {
            live.waitForEvents(until: end)
            try bench.follow()
        } while live.now < end
    }

    /// Repeats each node's turns since its last copy. Returns the nodes that never had these events and this memory.
    func nodesWithOtherTurns() -> [NodeID] {
        journal.state.nodes.compactMap { node in
            guard var replica = node.copy?.replica, let real = memories.byNode.withLock({ $0[replica.id] }) else {
                return nil
            }
            var actions = Replica.Actions()
            let repeated = node.turns.map { turn in
                turn.replay(on: &replica, into: &actions)
                return RecordedRun.memory(of: replica, after: actions.events)
            }
            return real.indices.contains { real[$0...].starts(with: repeated) } ? nil : replica.id
        }
    }

    private static func memory(of replica: Replica, after events: [Event.Kind]) -> String {
        let raft = replica.memory.node.map { node in
            let raft = node.raft
            return "\(raft.role) \(raft.currentTerm) \(raft.votedFor as Any) \(raft.log.last) \(raft.commitIndex) "
                + "\(raft.durableIndex) \(node.machine.digest)"
        }
        let links = replica.links.all.map { "\($0.link.state(from: replica.id, to: $0.peer)) \($0.link.count)" }
        return "\(raft ?? "down") \(replica.deadline as Any) \(replica.memory.isPaused) \(replica.disk) \(links) "
            + "\(replica.memory.waiting.all.map(\.id)) \(replica.memory.writes.count) \(replica.memory.writing as Any) \(events.hashValue)"
    }
}

/// Draws calls, faults and repairs. Many are impossible at their moment, and the cluster rejects them.
struct RandomCommands {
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
            "snapshot leader", "snapshot \(node)", "incr z &", "incr z &", "remove \(max(4, node))",
        ]
        let line = lines[Int(random.below(UInt64(lines.count)))]
        // A node that starts with an empty disk may leave the cluster without a majority for good.
        return line.hasPrefix("revive") && state.nodes.contains(where: \.isWiped) ? "undo" : line
    }
}
