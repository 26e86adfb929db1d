import ClusterControl
import RaftReplica

/// Saved states of a simulated cluster, from which it can continue at any earlier event.
struct Checkpoints {
    private struct Checkpoint {
        /// The number of the last event before the command that led to this state.
        let begin: UInt64
        let cluster: SimulatedCluster
    }

    /// The number of the cluster's first event.
    private let first: UInt64
    /// The saved states, the latest last. Each one takes much memory, because it has logs and disks of its own.
    private var all: [Checkpoint] = []

    /// The most events between two checkpoints.
    private static let spacing: UInt64 = 4_000
    private static let countMax = 400

    init(first: UInt64 = 1) { self.first = first }

    /// Saves the state after a command. Every command needs that, because the seed doesn't determine commands.
    ///
    /// - Parameter begin: The number of the last event before the command.
    mutating func save(_ cluster: SimulatedCluster, since begin: UInt64) {
        guard cluster.lastSequence < first + InputJournal.eventsMax else { return all = [] }
        all.append(Checkpoint(begin: begin, cluster: cluster.copy()))
        if all.count > Checkpoints.countMax { all.removeFirst(Checkpoints.countMax / 4) }
    }

    /// Saves the state if the last checkpoint is long ago.
    mutating func saveIfDue(_ cluster: SimulatedCluster) {
        guard let last = all.last, cluster.lastSequence > last.cluster.lastSequence + Checkpoints.spacing else {
            return
        }
        save(cluster, since: cluster.lastSequence)
    }

    /// Returns the cluster at an earlier moment, with the checkpoints up to it.
    func branch(at point: BranchPoint) throws(CommandError) -> (cluster: SimulatedCluster, checkpoints: Checkpoints) {
        let sequence = point.sequence
        // For an event that a command emitted at once, use the checkpoint after that command: the rest of its events
        // would follow anyway.
        guard let index = all.lastIndex(where: { $0.begin < sequence || $0.cluster.lastSequence <= sequence }) else {
            throw CommandError("the nodes' state at this moment isn't kept: go forward with Right")
        }
        var earlier = self
        earlier.all.removeLast(all.count - 1 - index)
        let cluster = all[index].cluster.copy()
        while cluster.lastSequence < sequence, cluster.step() {}
        let begin = cluster.lastSequence
        cluster.prepareBranch(at: point)
        earlier.save(cluster, since: begin)
        return (cluster, earlier)
    }
}
