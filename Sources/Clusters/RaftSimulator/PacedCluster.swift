import ClusterControl
import ClusterTime
import RaftCore
import RaftEvents

/// A simulated cluster that runs in real time, for a dashboard without real nodes.
///
/// It saves checkpoints, so that the user can return to an earlier moment and continue differently from there.
package final class PacedCluster: BranchingCluster {
    private var cluster: SimulatedCluster
    /// The clock that the simulation follows.
    package private(set) var clock: ClusterClock
    private var slowdown = 1.0
    private let canBranch: Bool
    /// The saved states, the latest last.
    private var checkpoints: [Checkpoint] = []
    /// The number of the last event that was returned.
    private var lastReturned: UInt64 = 0
    /// Events that were emitted together with the event that a branch starts after, and are still to be returned.
    private var unreturned: [Event] = []

    private struct Checkpoint {
        /// The number of the last event before the command that led to this state.
        var begin: UInt64
        /// The number of the last event in this state.
        var sequence: UInt64
        var cluster: SimulatedCluster
    }

    /// The most events between two checkpoints.
    private static let eventsPerCheckpoint: UInt64 = 4_000
    private static let checkpointsMax = 400
    /// The number of events after which all checkpoints are dropped. Branching needs the whole trace, and the dashboard
    /// doesn't keep the start of a longer one. Each checkpoint also takes much memory, because it has logs and disks of
    /// its own.
    private static let eventsMax: UInt64 = 120_000
    /// The most simulation steps before events are returned.
    private static let stepsMax = 5_000

    /// Creates the cluster without starting its nodes.
    ///
    /// - Parameter canBranch: False to save no checkpoints. After each one, the next write copies the nodes' whole logs.
    package init(_ options: SimulatedCluster.Options, canBranch: Bool = true) {
        self.canBranch = canBranch
        cluster = SimulatedCluster(options)
        clock = ClusterClock(rate: options.speed, from: .zero)
    }

    private init(copying other: PacedCluster) {
        cluster = other.cluster.copy()
        clock = other.clock
        canBranch = other.canBranch
        checkpoints = other.checkpoints
        (lastReturned, unreturned) = (other.lastReturned, other.unreturned)
    }

    package func copy() -> any RunningCluster { PacedCluster(copying: self) }

    package var branching: (any BranchingCluster)? { canBranch ? self : nil }

    package var members: [NodeID] { cluster.members }

    package var hasStarted: Bool { cluster.hasStarted }

    /// The cluster's time. It also passes while nothing happens.
    package var now: Instant {
        let next = cluster.next.map { min($0, clock.now) } ?? clock.now
        return max(cluster.now, next)
    }

    /// Writes the initial contents of a node's disk, before the nodes start.
    package func prepare(_ boot: Boot) throws(CommandError) { try cluster.prepare(boot) }

    package func start() {
        cluster.pass(to: clock.now)
        withCheckpoint { $0.start() }
    }

    /// The commands that undo all present faults and restore the initial settings.
    package var restoringCommands: [Command] { cluster.restoringCommands }
    package var canUndo: Bool { cluster.canUndo }

    /// Starts to carry out `command`.
    package func perform(_ command: Command, given clusterState: ClusterState) throws(CommandError) -> UInt64? {
        advance()
        if !cluster.isFrozen { cluster.pass(to: clock.now) }
        let begin = cluster.lastSequence
        let call = try cluster.perform(command, given: clusterState)
        clock = ClusterClock(rate: cluster.rate / slowdown, from: cluster.now)
        saveCheckpoint(since: begin)
        return call
    }

    /// Whether each node pauses after every step, before its output leaves the node.
    package var isWatched: Bool {
        get { cluster.isWatched }
        set {
            guard newValue != cluster.isWatched else { return }
            withCheckpoint { cluster in
                cluster.isWatched = newValue
                // The nodes that pause because of this setting continue.
                if !newValue { cluster.releaseWatched() }
            }
        }
    }

    /// Whether all commands have taken effect, and ``takeEvents()`` has returned all events.
    package var isSettled: Bool { unreturned.isEmpty && cluster.isSettled }

    /// Lets the nodes continue that pause because of ``isWatched``, if ``takeEvents()`` has returned all events.
    package func releaseWatched() {
        guard cluster.isWatched, cluster.isSettled else { return }
        withCheckpoint { $0.releaseWatched() }
    }

    /// Returns the events up to now, in order.
    package func takeEvents() -> [Event] {
        advance()
        let events = unreturned + cluster.takeEvents()
        unreturned = []
        lastReturned = events.last?.sequence ?? lastReturned
        if let last = checkpoints.last,
            lastReturned - min(lastReturned, last.sequence) > PacedCluster.eventsPerCheckpoint
        {
            saveCheckpoint(since: cluster.lastSequence)
        }
        return events
    }

    /// Always `nil`: the next event comes after ``delay``, and nothing else leads to one.
    package var eventDescriptor: Int32? { nil }

    /// Nanoseconds of real time until the next scheduled step is due; `nil` if there is none, or the clock is frozen.
    package var delay: Int64? {
        if !unreturned.isEmpty || cluster.hasEvents || cluster.hasWork { return 0 }
        return cluster.isFrozen ? nil : cluster.next.flatMap { clock.realDelay(until: $0) }
    }

    package func slowDown(by divisor: Int) {
        slowdown = Double(divisor)
        clock = ClusterClock(rate: cluster.rate / slowdown, from: now)
    }

    /// Does nothing: a simulation holds no resources.
    package func close() {}

    // MARK: - Running and branching

    /// Simulates everything that is due by now.
    private func advance() {
        cluster.advance(to: clock.now, steps: PacedCluster.stepsMax)
        // Single steps advance the clock although it is frozen.
        if cluster.isFrozen, cluster.now > clock.now { clock = ClusterClock(rate: 0, from: cluster.now) }
    }

    /// Saves a checkpoint. Every command needs one, because the seed doesn't determine commands.
    private func saveCheckpoint(since begin: UInt64) {
        guard canBranch, cluster.lastSequence <= PacedCluster.eventsMax else { return checkpoints = [] }
        checkpoints.append(Checkpoint(begin: begin, sequence: cluster.lastSequence, cluster: cluster.copy()))
        if checkpoints.count > PacedCluster.checkpointsMax {
            checkpoints.removeFirst(PacedCluster.checkpointsMax / 4)
        }
    }

    /// Changes the cluster with `order`, and saves a checkpoint after that.
    private func withCheckpoint(_ order: (SimulatedCluster) -> Void) {
        let begin = cluster.lastSequence
        order(cluster)
        saveCheckpoint(since: begin)
    }

    /// Returns to the moment after the event `sequence`, and carries out a command there. If a node emitted more events
    /// in the same step, ``takeEvents()`` returns them again.
    ///
    /// - Parameter restores: Whether the faults and settings of that moment are undone before the command.
    /// - Throws: ``CommandError`` if the state at that moment is no longer stored, or the command can't be carried out
    ///   there. Nothing has changed then.
    package func branch(
        after sequence: UInt64, restoring restores: Bool = false, then command: Command,
        given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        let former = (cluster, clock, checkpoints, lastReturned, unreturned)
        do throws(CommandError) {
            try branch(after: sequence)
            if restores { restore(given: clusterState) }
            if restores, command.isDoneByRestoring { return nil }
            return try perform(command, given: clusterState)
        } catch {
            (cluster, clock, checkpoints, lastReturned, unreturned) = former
            throw error
        }
    }

    /// Returns to the moment after the event `sequence`, and continues from there.
    func branch(after sequence: UInt64) throws(CommandError) {
        // For an event that a command emitted at once, use the checkpoint after that command: the rest of its events
        // would follow anyway.
        guard let index = checkpoints.lastIndex(where: { $0.begin < sequence || $0.sequence <= sequence }) else {
            throw CommandError("can't branch here: the nodes had not started, or this state is no longer kept")
        }
        checkpoints.removeLast(checkpoints.count - 1 - index)
        cluster = checkpoints[index].cluster.copy()
        while cluster.lastSequence < sequence, cluster.step() {}
        unreturned = cluster.takeEvents().filter { $0.sequence > sequence }
        isWatched = false
        clock = ClusterClock(rate: cluster.rate / slowdown, from: cluster.now)
        lastReturned = sequence
    }
}
