import KeyValue
import RaftCore
import RaftEvents

/// A snapshot to be written: a copy of the state machine right after a certain entry was applied. Later entries don't
/// change it. Both share the memory of what is equal in them, so creating the copy takes no time (paper §7).
package struct SnapshotDraft: Sendable {
    package let metadata: SnapshotMetadata
    package let machine: StateMachine
}

/// A snapshot that was received from the leader and loaded.
package struct ArrivedSnapshot: Sendable {
    package let image: SnapshotImage
    /// The state machine that was loaded from the snapshot's file.
    package let machine: StateMachine
    /// The state machine's digest; `nil` while the node isn't observed.
    package let digest: UInt64?

    package init(image: SnapshotImage, machine: StateMachine, digest: UInt64?) {
        self.image = image
        self.machine = machine
        self.digest = digest
    }
}

/// The snapshot that a node is writing.
struct SnapshotWriting: Sendable {
    let metadata: SnapshotMetadata
    /// How many of the entries in the snapshot stay in the log; `nil` for none, even if a follower lacks them.
    let keeping: Int?
}

extension Node {
    /// Takes a snapshot if enough entries were applied since the last one, by number or by weight (``Compaction``). The
    /// limit for the weight is at least twice the store's size, because most of a large store's work would be snapshots
    /// otherwise.
    mutating func takeSnapshotIfDue(_ effects: inout Effects) {
        let compaction = raft.settings.compaction
        guard let every = compaction.every, writing == nil else { return }
        let last = max(raft.snapshot?.last.index ?? .zero, tooLarge ?? .zero)
        guard applied > last else { return }
        let isHeavy = raft.log.weight(after: last, upTo: applied) > max(compaction.bytesMax, 2 * machine.store.bytes)
        guard isHeavy || last.distance(to: applied) >= max(1, every) else { return }
        takeSnapshot(keeping: compaction.trailing, &effects)
    }

    /// Takes a snapshot of the applied state, unless one is being written, or nothing was applied since the last one.
    mutating func takeSnapshot(keeping count: Int?, _ effects: inout Effects) {
        // If a snapshot from the leader is still being written, wait: it would replace this later snapshot on disk.
        guard writing == nil, raft.violation == nil, applied > raft.snapshot?.last.index ?? .zero,
            raft.durableIndex >= raft.log.base.index, let term = raft.log.term(at: applied)
        else { return }
        let last = LogPosition(term: term, index: applied)
        let metadata = SnapshotMetadata(last: last, configuration: raft.configuration(at: applied))
        writing = SnapshotWriting(metadata: metadata, keeping: count)
        let holdsSessions = raft.settings.rules[.snapshotHoldsSessions]
        if !holdsSessions { skip(.snapshotHoldsSessions, &effects) }
        effects.draft = SnapshotDraft(metadata: metadata, machine: holdsSessions ? machine : machine.withoutSessions)
        if effects.isObserved { effects.events.append(.snapshot(SnapshotStep(stage: .began, last: last))) }
    }

    /// Handles the result of writing a snapshot.
    mutating func finishSnapshot(_ outcome: SnapshotOutcome, at now: Instant, _ effects: inout Effects) {
        guard let writing else { return }
        self.writing = nil
        switch outcome {
        case .taken(let size, let digest):
            let step = SnapshotStep(stage: .taken, last: writing.metadata.last, size: size, digest: digest)
            effects.events.append(.snapshot(step))
            self.step(.snapshotTaken(writing.metadata, keeping: writing.keeping), at: now, &effects)
        case .tooLarge(let size):
            tooLarge = writing.metadata.last.index
            effects.events.append(.snapshot(SnapshotStep(stage: .tooLarge, last: writing.metadata.last, size: size)))
        case .overtaken:
            effects.events.append(.snapshot(SnapshotStep(stage: .overtaken, last: writing.metadata.last)))
        }
    }

    /// Handles a snapshot from the leader. If Raft installs it, the node continues from its state machine.
    mutating func install(_ arrived: ArrivedSnapshot, at now: Instant, _ effects: inout Effects) {
        self.arrived = arrived
        step(.snapshot(.arrived(arrived.image)), at: now, &effects)
        self.arrived = nil
    }

    /// Replaces the state machine with that of the snapshot that has replaced the log.
    mutating func restore(_ image: SnapshotImage, _ effects: inout Effects) {
        guard let arrived, arrived.image == image else { preconditionFailure("\(image.metadata.last) was not read") }
        effects.replaced = machine
        machine = arrived.machine
        applied = image.metadata.last.index
        let step = SnapshotStep(stage: .restored, last: image.metadata.last, size: image.size, digest: arrived.digest)
        effects.events.append(.snapshot(step))
        if effects.isObserved { effects.events.append(.state(state)) }
        releaseWrites(upTo: applied, &effects)
    }
}

/// The result of writing a snapshot.
package enum SnapshotOutcome: Hashable, Sendable {
    /// The snapshot is on disk. `size` is in bytes, `digest` is the state machine's.
    case taken(size: Int, digest: UInt64)
    /// The snapshot was dropped, because a later one has arrived from the leader.
    case overtaken
    /// The snapshot was discarded, because its size in bytes exceeds ``SnapshotImage/sizeMax``.
    case tooLarge(Int)
}
