import RaftCore
import RaftEvents

// Work for the disk: writes to the log, this node's own snapshots, and tasks with snapshot files. Writes that arrive
// while the disk is busy share a sync. While the disk is stalled by a command, it gets no new work.

extension Replica {
    private var canWrite: Bool {
        (!memory.writes.isEmpty || memory.idCheck.unsaved != nil || memory.isIdentityUnsaved) && memory.writing == nil
    }
    private var canDraft: Bool { memory.draft != nil && !memory.isDrafting && isIdentitySaved }
    private var canDoTask: Bool { !memory.tasks.isEmpty && !memory.isAtTask && isIdentitySaved }
    /// True if the identity and the cluster ID are on disk. Snapshots wait for this, because after a crash they would be left
    /// with the cluster ID of an earlier log.
    var isIdentitySaved: Bool {
        memory.idCheck.unsaved == nil && !memory.isIdentityUnsaved && memory.writing?.hasIdentity != true
    }

    /// Whether the disk can start some work now.
    var hasWorkForDisk: Bool { disk != .stall && !hasFailed && (canWrite || canDraft || canDoTask) }

    /// Moves all work that the disk can start now to `actions`.
    mutating func startDiskWork(_ actions: inout Actions) {
        guard hasWorkForDisk else { return }
        if canWrite {
            swap(&actions.writes, &memory.writes)
            swap(&actions.clusterID, &memory.idCheck.unsaved)
            if memory.isIdentityUnsaved { actions.identity = diskIdentity }
            memory.writing = Writing(
                last: actions.writes.last?.number, hasIdentity: actions.clusterID != nil || memory.isIdentityUnsaved)
            memory.isIdentityUnsaved = false
        }
        if canDraft {
            swap(&actions.draft, &memory.draft)
            memory.isDrafting = true
        }
        if canDoTask {
            actions.task = memory.tasks.removeFirst()
            memory.isAtTask = true
        }
    }

    mutating func finishWriting(at now: Instant) {
        let last = memory.writing?.last
        memory.writing = nil
        if let last { handle(.raft(.durable(last)), at: now) }
    }

    /// Replaces the snapshot that the node sends to its followers. A new driver has its own file.
    package mutating func replaceOpenSnapshot(by image: SnapshotImage, at now: Instant) {
        handle(.raft(.snapshot(.opened(image))), at: now)
    }

    /// Passes the disk failure to the node at once, even if the node was paused.
    mutating func failDisk(_ reason: String, at now: Instant) {
        dropTurn()
        memory.isPaused = false
        handle(.diskFailed(reason), at: now)
    }
}
