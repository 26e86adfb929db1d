import ClusterTime
import KeyValue
import Platform
import RaftCore
import RaftEvents

/// A cluster that can be controlled: live (TCP and real files), simulated, replayed or remote. The screen, the prompt
/// and scripts use only this interface.
///
/// A cluster is used from one thread. It reports everything that it does as events.
package protocol Cluster: AnyObject {
    var now: Instant { get }

    /// All nodes, in ascending order, whether they run or not. They needn't be members of the Raft configuration.
    var members: [NodeID] { get }

    /// Returns why the cluster doesn't support `capability`, or `nil` if it does.
    func refusal(of capability: Capability) -> CommandError?

    /// Writes the initial contents of a node's disk, before the nodes start.
    ///
    /// - Throws: ``CommandError`` if the nodes have started, or the disk isn't new.
    func prepare(_ boot: Boot) throws(CommandError)

    /// Whether ``start()`` was called, or the nodes were already running.
    var hasStarted: Bool { get }

    /// Starts all nodes for the first time. Events report whether each of them starts.
    func start()

    /// Starts to carry out `command`. Events report the command itself, and then its effects.
    ///
    /// - Parameter clusterState: The known state of the cluster. It resolves `leader` and message numbers.
    /// - Returns: The number of the client's call; `nil` if `command` isn't a client's request.
    /// - Throws: ``CommandError`` if the command can't be carried out. Nothing has changed then.
    @discardableResult
    func perform(_ command: Command, by owner: Owner, given clusterState: ClusterState) throws(CommandError) -> UInt64?

    /// The commands that undo all present faults and restore the settings that the cluster was started with. Nodes that
    /// are down stay down.
    var restoringCommands: [Command] { get }

    /// True if `undo` would revert a fault of the user.
    var canUndo: Bool { get }

    /// The fault that chaos owns after all commands so far.
    var chaosFault: ChaosFault { get }

    // Embedded Swift can call only requirements on `any Cluster`. No cluster replaces the defaults of these three.
    @discardableResult
    func perform(_ command: Command, given clusterState: ClusterState) throws(CommandError) -> UInt64?
    var limits: [Capability: String] { get }
    func restore(given clusterState: ClusterState)

    /// Whether each node holds every turn back, before it sends its messages and replies and writes to its disk. The
    /// node continues when its events were taken, all commands have taken effect, and the caller waits for events
    /// again.
    var holdsTurns: Bool { get set }

    /// Whether ``start()`` and all commands have taken effect, and ``takeEvents()`` has returned the events that report
    /// it.
    var isSettled: Bool { get }

    /// Returns the events since the last call, in order.
    func takeEvents() -> [Event]

    /// Waits until there are events to take, a command has taken effect, `moment` is reached, or `descriptor` is
    /// readable. It may return earlier.
    ///
    /// - Parameter descriptor: Ignored if it is negative.
    func waitForEvents(until moment: Instant?, orReadable descriptor: Int32)
}

extension Cluster {
    /// By default empty, because the cluster may belong to another process.
    package var restoringCommands: [Command] { [] }
    package var canUndo: Bool { false }
    package var chaosFault: ChaosFault { ChaosFault() }

    /// Starts to carry out a command of the user.
    @discardableResult
    package func perform(_ command: Command, given clusterState: ClusterState) throws(CommandError) -> UInt64? {
        try perform(command, by: .user, given: clusterState)
    }

    package func waitForEvents(until moment: Instant?) { waitForEvents(until: moment, orReadable: -1) }

    /// Carries out ``restoringCommands``, and resets the cluster if it can't work without that.
    package func restore(given clusterState: ClusterState) {
        let commands = restoringCommands + (clusterState.needsReset ? [.reset] : [])
        // A command fails only if its fault is already gone.
        for command in commands { _ = try? perform(command, given: clusterState) }
    }
}

/// A cluster that runs by itself while its caller does other things.
package protocol RunningCluster: Cluster {
    /// The clock of ``Cluster/now``.
    var clock: ClusterClock { get }

    /// A descriptor that becomes readable when there are events to take, or a command has taken effect. `nil` if the
    /// cluster has no such descriptor; use only ``delay`` then.
    var eventDescriptor: Int32? { get }

    /// Lets the nodes continue that pause because of ``Cluster/holdsTurns``, if all their events were taken.
    func releaseTurns()

    /// Stops the nodes that this process has started, and releases all resources. The cluster can't be used afterwards.
    func close()

    /// Nanoseconds of real time after which to call ``takeEvents()`` even if ``eventDescriptor`` isn't readable; `nil`
    /// if that isn't necessary.
    var delay: Int64? { get }

    /// Returns why commands failed after ``Cluster/perform(_:given:)`` had accepted them. Each error is returned once.
    func takeRefusals() -> [CommandError]

    /// Divides the clock's rate by this number, until the next call. Slow motion belongs to the viewer, so no event
    /// reports it, and traces and saved scripts don't have it.
    func slowDown(by divisor: Int)

    /// Lets time pass without waiting for it. Returns false if the nodes are real, or the clock is frozen.
    func skipAhead(by time: Interval) -> Bool

    /// The moments at which a branch can begin; `nil` if the cluster records none.
    var past: (any ClusterPast)? { get }

    /// Returns simulated nodes that continue from an earlier moment of this cluster, which doesn't change. Their first
    /// events are the rest of the turn that the moment is in.
    ///
    /// - Parameter clusterState: The known state of the cluster at that moment.
    /// - Throws: ``CommandError`` if the state at that moment isn't kept.
    func branch(at point: BranchPoint, given clusterState: ClusterState) throws(CommandError) -> any RunningCluster

    /// The event that comes next; `nil` unless the events are recorded ones.
    var nextEvent: Event? { get }

    /// True if the audience's phones are the nodes.
    var hasPhones: Bool { get }

    /// True if the cluster has ports or a directory that the user has chosen, so that its successor needs them.
    var hasFixedPlace: Bool { get }

    /// Moves the disks of the stopped nodes out of a successor's way.
    func vacate() throws(CommandError)

    /// Deletes the disks of the successor, which must be closed, and moves the own disks back.
    func reoccupy() throws(CommandError)
}

extension RunningCluster {
    package var now: Instant { clock.now }

    package func waitForEvents(until moment: Instant?, orReadable descriptor: Int32) {
        releaseTurns()
        let delays = [delay, moment.flatMap(clock.realDelay)].compactMap { $0 }
        RealTime.wait(forReadable: [eventDescriptor ?? -1, descriptor], nanoseconds: delays.min())
    }

    /// By default there is no slow motion, because other programs have clocks of their own.
    package func slowDown(by divisor: Int) {}

    package func skipAhead(by time: Interval) -> Bool { false }

    package var past: (any ClusterPast)? { nil }
    package var nextEvent: Event? { nil }

    package func branch(
        at point: BranchPoint, given clusterState: ClusterState
    ) throws(CommandError) -> any RunningCluster {
        throw .foreignPast
    }

    package var hasPhones: Bool { false }
    package var hasFixedPlace: Bool { false }
    package func vacate() throws(CommandError) {}
    package func reoccupy() throws(CommandError) {}

    /// By default, every accepted command is carried out.
    package func takeRefusals() -> [CommandError] { [] }
}

/// Why a command can't be carried out, as one sentence for the user.
package struct CommandError: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String
    /// True if the command needs a leader, and there is none.
    package let lacksLeader: Bool
    /// The command that removes the obstacle.
    package private(set) var remedy: Command?
    /// The refused command, if it would have changed nothing.
    package private(set) var idleCommand: Command?

    package init(_ description: String, lacksLeader: Bool = false) {
        self.description = description
        self.lacksLeader = lacksLeader
    }

    /// Creates the error of a command that works after another one.
    init(_ obstacle: String, remedy: Command) {
        self.init("\(obstacle): run \(remedy) first")
        self.remedy = remedy
    }

    /// Creates the error of a command that would change nothing.
    init(idle command: Command, because reason: String) {
        self.init("\(command) has no effect: \(reason)")
        idleCommand = command
    }

    package static let noLeader = CommandError("there is no leader", lacksLeader: true)

    static let alreadyFrozen = CommandError("the clock is already frozen")

    package static let foreignPast = CommandError(
        "a what-if needs raft-tui's own nodes in this process: End returns to now")

    /// `compact` and `defragment` work only on etcd clusters.
    package static let onlyEtcd = CommandError("only etcd has this command: here, use snapshot")

    /// etcd has no `setnx`.
    package static let onlyOwnNodes: CommandError = CommandError(
        "setnx is a log entry that only raft-tui's own nodes apply: here, use cas")

    /// `boot` prepares only disks of nodes that have never started.
    package static let alreadyStarted = CommandError("boot works only before the nodes start")
}
