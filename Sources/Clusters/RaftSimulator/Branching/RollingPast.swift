import ClusterControl
import RaftEvents

/// A checkpoint of a cluster, with the inputs that have followed it.
protocol Recording: AnyObject {
    /// Returns simulated nodes in the state of a moment after the checkpoint.
    func cluster(at point: BranchPoint, given clusterState: ClusterState) throws(CommandError) -> SimulatedCluster
}

/// The latest past of real or simulated nodes, in a limited number of bytes.
///
/// It consists of chapters, each with a ``Recording``. So a branch repeats the inputs of one chapter, however old the
/// cluster is, and the oldest chapter can be dropped. A branch inherits the chapters before its moment.
///
/// Checkpoints share the contents of entries and values with the nodes, so those bytes count towards the limit only
/// once, when they are written.
package final class RollingPast: ClusterPast {
    private struct Chapter {
        var moments: Range<UInt64>
        /// `nil` if all moments have an obstacle.
        let recording: (any Recording)?
        var bytes: Int
        /// The obstacle from each of these moments on, in ascending order.
        var changes: [(moment: UInt64, obstacle: PastObstacle.Reason?)] = []

        /// The runs of moments without an obstacle.
        var openMoments: [Range<UInt64>] {
            let ends = changes.dropFirst().map { $0.moment } + [moments.upperBound]
            return zip(changes, ends).filter { $0.0.obstacle == nil }.map { $0.0.moment..<$0.1 }
        }
    }

    package private(set) var forgotten: UInt64 = 0
    package var shown: UInt64? {
        didSet { if shown == nil { held = nil } }
    }
    /// The approximate memory of all chapters.
    private(set) var bytes = 0
    private let bytesMax: Int
    /// Never empty. The last one grows.
    private var chapters: [Chapter]
    /// A chapter that was dropped while it had the moment ``shown``.
    private var held: Chapter?
    /// The bytes of input that the last chapter may still take.
    private var room = 0

    /// The number of chapters that fill the limit, if their checkpoints are small.
    private static let chaptersMax = 64

    init(first: UInt64, bytesMax: Int) {
        self.bytesMax = bytesMax
        chapters = [Chapter(moments: first..<first, recording: nil, bytes: 0)]
    }

    // MARK: - Recording

    var isChapterFull: Bool { room <= 0 }

    /// Begins a chapter after the last moment so far. It takes at least as many bytes of input as its checkpoint has, so
    /// that large logs are copied less often.
    func beginChapter(with recording: (any Recording)?, bytes checkpoint: Int) {
        let last = chapters[chapters.count - 1].moments
        // A single node has turns without events, and no branch needs a chapter of these.
        if last.isEmpty { bytes -= chapters.removeLast().bytes }
        chapters.append(Chapter(moments: last.upperBound..<last.upperBound, recording: recording, bytes: 0))
        add(bytes: checkpoint + MemoryLayout<Chapter>.stride)
        room = max(bytesMax / RollingPast.chaptersMax, checkpoint)
    }

    /// Adds the moments before `end` to the last chapter.
    func extend(to end: UInt64, obstacle: PastObstacle.Reason?) {
        let last = chapters.count - 1
        let moments = chapters[last].moments
        guard end > moments.upperBound else { return }
        chapters[last].moments = moments.lowerBound..<end
        if let change = chapters[last].changes.last, change.obstacle == obstacle { return }
        chapters[last].changes.append((moments.upperBound, obstacle))
    }

    /// Counts an input of the last chapter, and drops the oldest chapters if the limit is reached.
    func add(bytes count: Int) {
        chapters[chapters.count - 1].bytes += count
        bytes += count
        room -= count
        while bytes > bytesMax, chapters.count > 1, !chapters[1].moments.isEmpty {
            let oldest = chapters.removeFirst()
            bytes -= oldest.bytes
            forgotten = oldest.moments.upperBound - 1
            if let shown, oldest.moments.contains(shown) { held = oldest }
        }
    }

    /// Fills the last chapter with work that a branch must repeat, but that takes no memory.
    func addWork(likeBytes count: Int) { room -= count }

    // MARK: - Going back

    private func chapter(at moment: UInt64) -> Chapter? {
        if let held, held.moments.contains(moment) { return held }
        return chapters.last { $0.moments.contains(moment) }
    }

    private func reason(against moment: UInt64) -> PastObstacle.Reason? {
        guard let change = chapter(at: moment)?.changes.last(where: { $0.moment <= moment }) else { return .forgotten }
        return change.obstacle
    }

    package func obstacle(at moment: UInt64, lookingFrom first: UInt64) -> PastObstacle? {
        guard let reason = reason(against: moment) else { return nil }
        let open = chapters.flatMap { $0.openMoments }.map { $0.clamped(to: first..<UInt64.max) }.filter { !$0.isEmpty }
        let candidates = open.map { moment < $0.lowerBound ? $0.lowerBound : $0.upperBound - 1 }
        func distance(to other: UInt64) -> UInt64 { max(other, moment) - min(other, moment) }
        return PastObstacle(reason, nearest: candidates.min { distance(to: $0) < distance(to: $1) })
    }

    /// Returns simulated nodes that continue from an earlier moment, with the past up to it.
    func branch(at point: BranchPoint, given clusterState: ClusterState) throws(CommandError) -> SimulatedCluster {
        if let reason = reason(against: point.sequence) { throw reason.error }
        guard var last = chapter(at: point.sequence), let recording = last.recording else {
            throw PastObstacle.Reason.forgotten.error
        }
        let cluster = try recording.cluster(at: point, given: clusterState)
        cluster.prepareBranch(at: point)
        last.moments = last.moments.lowerBound..<point.sequence + 1
        last.changes.removeAll { $0.moment > point.sequence }
        let past = RollingPast(first: 0, bytesMax: bytesMax)
        past.chapters = chapters.filter { $0.moments.upperBound <= last.moments.lowerBound } + [last]
        past.bytes = past.chapters.reduce(0) { $0 + $1.bytes }
        past.forgotten = min(forgotten, last.moments.lowerBound - 1)
        cluster.record(in: past)
        return cluster
    }
}
