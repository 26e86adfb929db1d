import RaftCore
import RaftEvents
import RaftReplica

/// A node of a small world: the same ``Raft`` as in a live cluster, and a disk.
struct SmallServer: Sendable {
    private(set) var raft: Raft
    private(set) var disk: MemoryStorage
    /// The writes that are not on disk yet, oldest first.
    private(set) var writes: [Write] = []
    /// The members at the start of the cluster.
    private let firstMembers: Configuration

    /// The output of a node's step.
    struct Outcome: Sendable {
        var messages: [Message] = []
        /// The events inside the node, each with its term at the time; empty unless `isObserved` is true.
        var events: [(term: Term, event: NodeEvent)] = []
        let isObserved: Bool
    }

    /// Creates a node that starts from `disk`.
    init(id: NodeID, configuration: Configuration, settings: Settings, disk: MemoryStorage = MemoryStorage()) {
        raft = Raft(
            id: id, configuration: configuration, settings: settings, hardState: disk.hardState, log: disk.log,
            snapshot: disk.snapshot?.metadata, seed: 0, now: .zero)
        self.disk = disk
        firstMembers = configuration
    }

    /// Takes a snapshot of the committed entries. It is on disk at once. The state machine's contents are the terms of
    /// all entries.
    mutating func takeSnapshot(diskTakesSteps: Bool, into outcome: inout Outcome) {
        let index = raft.commitIndex
        guard let term = raft.log.term(at: index) else { return }
        let metadata = SnapshotMetadata(
            last: LogPosition(term: term, index: index), configuration: raft.configuration(at: index))
        var bytes = disk.snapshot?.bytes ?? []
        for index in LogIndex(UInt64(bytes.count) + 1)..<index.next {
            bytes.append(UInt8(truncatingIfNeeded: raft.log.term(at: index)?.rawValue ?? 0))
        }
        disk.snapshot = MemoryStorage.Snapshot(metadata: metadata, bytes: bytes)
        handle(.snapshotTaken(metadata, keeping: 0), diskTakesSteps: diskTakesSteps, into: &outcome)
    }

    /// Handles one input. Writes complete at once, unless `diskTakesSteps` is true.
    mutating func handle(_ input: Input, diskTakesSteps: Bool, into outcome: inout Outcome) {
        handle(input, into: &outcome)
        while !diskTakesSteps, !writes.isEmpty { completeWrite(into: &outcome) }
    }

    /// Completes the oldest write.
    mutating func completeWrite(into outcome: inout Outcome) {
        let write = writes.removeFirst()
        disk.apply(write)
        handle(.durable(write.number), into: &outcome)
    }

    /// Loses the memory and all unfinished writes, and restarts from the disk.
    mutating func crash(into outcome: inout Outcome) {
        if outcome.isObserved {
            outcome.events.append((raft.currentTerm, .stopped(NodeStopped(how: writes.isEmpty ? .kill : .power))))
        }
        _ = disk.perform(.close)
        self = SmallServer(id: raft.id, configuration: firstMembers, settings: raft.settings, disk: disk)
        guard outcome.isObserved else { return }
        let started = NodeStarted(
            incarnation: raft.incarnation, vote: raft.votedFor, log: TermRun.runs(of: disk.log),
            base: disk.log.reportedBase, snapshot: disk.snapshot?.metadata.last)
        outcome.events.append((raft.currentTerm, .started(started)))
    }

    private mutating func handle(_ input: Input, into outcome: inout Outcome) {
        var output = Output(isObserved: outcome.isObserved)
        var now = Instant.zero
        // Add a second, because a leader has two deadlines, and both must have passed.
        if case .deadline = input, let deadline = raft.deadline { now = deadline + .seconds(1) }
        raft.handle(input, at: now, into: &output)
        if let write = output.write { writes.append(write) }
        outcome.messages += output.messages.map { $0.withoutAcknowledgement }
        outcome.events += output.observations.map { (raft.currentTerm, .raft($0)) }
        for task in output.snapshotTasks {
            if let result = disk.perform(task) { handle(.snapshot(result), into: &outcome) }
        }
    }
}

extension SmallServer: Part {
    /// The node's protocol state and its disk. The numbers of writes are left out, because they make no difference.
    struct Identity: Hashable, Sendable {
        var state: ProtocolState
        var disk: MemoryStorage
        var writes: [Write]
    }

    func identity(under renaming: NodePermutation) -> Identity {
        var identity = Identity(state: raft.protocolState.renamed(by: renaming), disk: disk, writes: writes)
        identity.disk.hardState.vote = disk.hardState.vote.map { renaming.name(of: $0) }
        for (index, write) in writes.enumerated() {
            identity.writes[index].number = UInt64(index)
            identity.writes[index].hardState?.vote = write.hardState?.vote.map { renaming.name(of: $0) }
        }
        return identity
    }
}

extension Message {
    /// The message without the acknowledged index. It makes no difference here, because no disk is ever lost.
    fileprivate var withoutAcknowledgement: Message {
        var message = self
        switch body {
        case .append(var append):
            append.acknowledged = .zero
            message.body = .append(append)
        case .snapshot(var chunk):
            chunk.acknowledged = .zero
            message.body = .snapshot(chunk)
        default: break
        }
        return message
    }
}
