import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica

/// Writes the past of simulated nodes. The seed determines all their steps, so only the changes from outside are inputs.
final class SimulationRecorder {
    /// A change from outside, such as a command, after some number of steps.
    struct Input {
        let steps: UInt64
        let time: Instant
        let change: (SimulatedCluster) -> Void
    }

    private final class Chapter: Recording {
        private let checkpoint: SimulatedCluster
        var inputs: [Input] = []

        init(_ cluster: SimulatedCluster) { checkpoint = cluster.copy() }

        func cluster(at point: BranchPoint, given clusterState: ClusterState) throws(CommandError) -> SimulatedCluster {
            let cluster = checkpoint.copy()
            var rest = inputs[...]
            while cluster.lastSequence < point.sequence {
                _ = cluster.takeEvents()
                if let input = rest.first, input.steps == cluster.stepCount {
                    rest.removeFirst()
                    cluster.replay(input)
                } else {
                    let hasStepped = cluster.step()
                    guard hasStepped || !rest.isEmpty else { throw PastObstacle.Reason.forgotten.error }
                }
            }
            return cluster
        }
    }

    let past: RollingPast
    /// `nil` while there is an ``obstacle``.
    private var chapter: Chapter?
    private var obstacle: PastObstacle.Reason? = .starting
    private var stepCount: UInt64 = 0

    /// A step takes about as long to repeat as this much input of real nodes.
    private static let bytesPerStep = 200
    /// The memory of a node's checkpoint without its log and its store. Most of it is the last file on its disk.
    private static let bytesPerNode = 160 << 10

    init(_ past: RollingPast) { self.past = past }

    func add(_ input: Input, bytes: Int) {
        guard let chapter else { return }
        chapter.inputs.append(input)
        past.add(bytes: bytes + 2 * MemoryLayout<Input>.stride)
    }

    /// Adds the cluster's events so far to the past.
    func catchUp(with cluster: SimulatedCluster) {
        past.extend(to: cluster.lastSequence + 1, obstacle: obstacle)
        past.addWork(likeBytes: Int(cluster.stepCount - stepCount) * SimulationRecorder.bytesPerStep)
        stepCount = cluster.stepCount
        if past.isChapterFull { beginChapter(with: cluster) }
    }

    func beginChapter(with cluster: SimulatedCluster) {
        guard cluster.hasStarted else { return }
        let nodes = cluster.world.servers.compactMap { $0.replica.memory.node }
        let size = nodes.reduce(DataSize()) { $0 + DataSize($1.raft.log) + DataSize($1.machine) }
        stepCount = cluster.stepCount
        obstacle = size.bytes > PastLimit.dataBytes ? .size : nil
        chapter = obstacle == nil ? Chapter(cluster) : nil
        // Each snapshot is a file of its own, with the whole store.
        let stores = nodes.reduce(0) { $0 + $1.machine.store.bytes }
        let bytes = size.bytesOfCopy + stores + nodes.count * SimulationRecorder.bytesPerNode
        past.beginChapter(with: chapter, bytes: chapter == nil ? 0 : bytes)
    }
}
