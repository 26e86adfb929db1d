import KeyValue
import RaftCore
import RaftEvents
import RaftStorage

/// One node of a cluster as a value: the ``Node``, its links to its peers, the requests that wait for replies, the work
/// that waits for the disk, and the injected faults.
///
/// A driver has the files, the network and the time. It passes in what happens with ``step(_:at:)``. When all input
/// that arrived together is handled, it ends the *turn* with ``endTurn(at:into:)`` and carries out the resulting
/// actions. The live cluster and the simulator are two drivers of the same value, so that what tests show in the
/// simulator holds in the live cluster.
///
/// Change a replica only in place: a step on a copy copies the whole log.
package struct Replica: Sendable {
    package let id: NodeID
    /// The identity that the next disk gets if it is new.
    package internal(set) var identity: Identity
    package internal(set) var settings: Settings
    /// The initial settings.
    package let firstSettings: Settings
    /// All that a crash forgets. The other properties survive it, except for the unfinished turn (``dropTurn()``).
    package internal(set) var memory: Memory = Memory()
    /// The number of starts. Results from an earlier run are ignored.
    package internal(set) var runCount: UInt64 = 0
    /// Whether the election timer is stopped.
    package internal(set) var isTimerHeld = false
    /// The condition of the disk, as set by a command.
    package internal(set) var disk = DiskCondition.ok
    /// The current operation on the whole disk, and the interventions that wait for its end.
    @Rare var diskOperation: DiskOperation?
    var orders: [Intervention] = []
    /// Whether the log is only in memory. Every stop loses it then, so that the node restarts with a new incarnation.
    package var isInMemory = false
    /// Whether the cluster's clock is stopped.
    var isFrozen = false
    /// The term on the disk of a stopped node, and the term on the disk that was wiped last.
    var diskTerm = Term.zero
    var wipedTerm = Term.zero
    /// True from a wipe until the node starts, or gets its disk back.
    var isWiped = false

    /// Whether the node is alone in its process, and must find out which cluster its disk belongs to. Nodes that share a process
    /// get the right disks from it.
    package var isStandalone: Bool = false
    /// Whether the node checks that new voters work before they take over. In one process, lessons show the bare change.
    package var probesNewVoters: Bool = false
    /// The identity of the disk that was opened last.
    @Rare var diskIdentity: Identity?
    /// The nodes that are known to have had a log. Each start reads them from the disk.
    var knownLogs = KnownLogs()
    /// An incarnation that no earlier disk of this node has had, in case a blank disk follows a leader.
    package var spareIncarnation: Incarnation = .first

    var links = Links()
    private var messageCount: UInt64 = 0
    var random: Generator

    /// The driver's work at the end of this turn, collected so far.
    var turn = Actions()
    /// The effects of the node's steps in this turn. Their messages are not on the links yet.
    var effects = Effects()

    /// Whether every turn waits until the viewer has seen its events.
    var holdsTurns = false
    /// Whether this turn waits for the viewer now.
    package internal(set) var waitsForViewer = false
    /// Whether the viewer has seen this turn.
    var wasSeen = false

    /// Creates a node that has not started yet.
    package init(identity: Identity, settings: Settings, seed: UInt64) {
        id = identity.node
        self.identity = identity
        (self.settings, firstSettings) = (settings, settings)
        random = Generator(seed: seed, stream: UInt64(identity.node.rawValue))
    }

    /// Whether the node runs, paused or not.
    package var isRunning: Bool { memory.glance != nil }
    /// Whether the node is still in run number `run`.
    package func isAlive(in run: UInt64) -> Bool { isRunning && runCount == run }
    /// Whether the node can act now.
    var isAwake: Bool { isRunning && !memory.isPaused && !waitsForViewer }
    /// Whether all interventions have taken effect.
    package var isSettled: Bool { diskOperation == nil }
    /// True while the node reads its disk, before it runs.
    package var isReadingDisk: Bool { if case .open = diskOperation { !isRunning } else { false } }
    /// The current term; while the node is down, the term on its disk.
    package var term: Term { memory.glance?.term ?? diskTerm }
    /// True after a disk failure, after which the node stops.
    var hasFailed: Bool { memory.glance?.hasFailed == true }

    // MARK: - Steps

    /// Handles one input in the current turn.
    package mutating func step(_ input: Input, at now: Instant) {
        switch input {
        case .message(let message, let number):
            if isObserved {
                let delivered = MessageDelivered(number: number, from: message.from, to: id)
                turn.events.append(.delivered(delivered))
            }
            handle(.raft(.message(message)), at: now)
        case .notice(.removal(let notice)): handle(notice)
        case .notice(.rollCall(let call)): handle(call, at: now)
        case .requests(let requests, let requester, let end): accept(requests, from: requester, forwardingUntil: end)
        case .forwarded(let request, let requester, let clusterID): accept(request, from: requester, of: clusterID)
        case .leaderReply(let reply): send(reply)
        case .time: act(at: now)
        case .due(let due): act(on: due, at: now)
        case .written: finishWriting(at: now)
        case .snapshotWritten(let outcome):
            memory.isDrafting = false
            handle(.snapshotWritten(outcome), at: now)
        case .taskDone(let result):
            memory.isAtTask = false
            if let result { handle(result, at: now) }
        case .opened(let disk, let port): begin(disk, port: port, at: now)
        case .diskOperationEnded(let failure): finishDiskOperation(failure, at: now)
        case .diskFailed(let reason): failDisk(reason, at: now)
        case .intervention(let intervention):
            // After a disk failure the node may not have stopped yet. The intervention is meant for its next run.
            if mustStop { end(.kill) }
            if diskOperation == nil { carryOut(intervention, at: now) } else { orders.append(intervention) }
        case .settings(let settings):
            self.settings = settings
            memory.node?.adopt(settings)
            memory.glance = memory.node?.glance()
        case .clock(let isFrozen): self.isFrozen = isFrozen
        case .holdTurns(let holdsTurns): holdTurns(holdsTurns)
        case .seen: continueTurn()
        case .check:
            precondition(memory.glance == memory.node?.glance(), "the node has changed without a new glance")
            handle(.raft(.check), at: now)
        }
    }

    /// Passes `input` to the node, or defers it while the node is paused or waits for the viewer.
    mutating func handle(_ input: NodeInput, at now: Instant) {
        guard isAwake else {
            if isRunning { memory.deferred.append(input) }
            return
        }
        if case .raft(.message(let message)) = input, !admit(message, at: now) { return }
        let before = memory.glance
        let first = effects.messages.count
        memory.node?.handle(input, at: now, into: &effects)
        stampMessages(from: first, after: input)
        takeEffects()
        if isStandalone, case .raft(.message(let message)) = input { learnLogs(from: message) }
        guard let before, let glance = memory.glance else { return }
        updateStanding(from: before, to: glance)
        if before.isLeader, glance.committedChange > before.committedChange {
            notifyRemoved(by: glance.committedChange)
        }
    }

    /// Moves everything but the messages out of ``effects``. The messages stay there until the turn ends, because a
    /// command may cut a link before that.
    mutating func takeEffects() {
        memory.glance = memory.node?.glance()
        if let write = effects.write {
            memory.writes.append(write)
            effects.write = nil
        }
        for event in effects.events { emit(event) }
        effects.events.removeAllKeepingLittle()
        for reply in effects.replies { send(reply) }
        effects.replies.removeAll(keepingCapacity: true)
        if let draft = effects.draft { memory.draft = draft }
        effects.draft = nil
        memory.tasks += effects.snapshotTasks
        effects.snapshotTasks.removeAll(keepingCapacity: true)
        if let replaced = effects.replaced { turn.replaced = replaced }
        effects.replaced = nil
    }

    // MARK: - Events

    /// Whether a follower sends its messages and writes before it applies committed entries. Off while the node is
    /// observed: a committed write would be visible before it is in the store.
    package var appliesLater = false {
        didSet { memory.node?.appliesLater = appliesLater }
    }

    /// Whether the node emits events.
    package var isObserved: Bool {
        get { effects.isObserved }
        set { effects.isObserved = newValue }
    }

    /// Adds an event of this node to the current turn.
    package mutating func emit(_ event: NodeEvent) { turn.events.append(.node(id, term, event)) }

    /// Returns a message number that is unique in the cluster. Its last two digits are the number of this node.
    mutating func drawNumber() -> UInt64 {
        messageCount += 1
        return messageCount * 100 + UInt64(id.rawValue)
    }
}
