import ClusterControl
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

/// A real node's disk as its turns show it: the contents, and the work that is unfinished.
struct RecordedDisk {
    /// False until the node has read its disk, which may have data of an earlier run.
    private(set) var isKnown: Bool
    /// The size of all contents, including the wiped ones.
    private(set) var size = DataSize()
    /// `nil` for an empty disk.
    private var contents: DiskContents?
    /// The contents that `undo` can restore, until the node starts again.
    private var wiped: DiskContents?
    private var isOpen = false

    private var sync: NodeTurn.Sync?
    private var draft: SnapshotDraft?
    private var task: SnapshotTask?
    private var operation: Replica.DiskOperation?

    /// The snapshot that the node has opened for its followers.
    private var sent: SnapshotImage?
    /// The parts of a leader's snapshot so far, and the complete one until it is installed.
    private var parts: [SnapshotPart] = []
    private var arrived: (name: String, snapshot: DiskContents.Snapshot)?

    init(isKnown: Bool = true) { self.isKnown = isKnown }

    var isOpening: Bool { if case .open? = operation { true } else { false } }

    mutating func note(_ input: Replica.Input) {
        switch input {
        case .opened(let opened, _):
            contents = DiskContents(opened)
            isKnown = true
            isOpen = true
            wiped = nil
        case .written: finishSync()
        case .snapshotWritten(let outcome):
            guard let draft = draft.take(), case .taken = outcome else { return }
            contents?.adopt(DiskContents.Snapshot(draft.metadata, draft.machine))
        case .taskDone(let result): finishTask(with: result)
        case .diskFailed:
            sync = nil
            draft = nil
        case .diskOperationEnded(let failure):
            if case .salvage(let random)? = operation.take(), failure == nil { contents?.salvages.append(random) }
        default: return
        }
        size = (contents?.size ?? wiped?.size ?? DataSize()) + (arrived?.snapshot.size ?? DataSize())
    }

    mutating func note(_ output: NodeTurn.Output) {
        switch output {
        case .sync(let begun): sync = begun
        case .draft(let begun): draft = begun
        case .task(let begun): task = begun
        case .operation(let begun):
            operation = begun
            if case .close(let how) = begun { close(how) }
            if case .restore = begun { contents = wiped.take() }
        case .message, .notice, .reply: break
        }
    }

    private mutating func finishSync() {
        guard let sync = sync.take(), sync.condition.writeFailure == nil else { return }
        let installed = sync.writes.contains { $0.snapshot != nil } ? arrived.take() : nil
        contents?.apply(sync, arrived: installed?.snapshot)
    }

    private mutating func finishTask(with result: NodeInput?) {
        switch (task.take(), result) {
        case (_, .raft(.snapshot(.opened(let image)))?): sent = image
        case (.close?, _): sent = nil
        case (_, .snapshotArrived(let whole)?):
            parts = []
            let snapshot = DiskContents.Snapshot(whole.image.metadata, whole.machine)
            arrived = (SnapshotFile.receivedName(of: whole.image), snapshot)
        case (.store(let part)?, _):
            parts.removeAll { $0.image != part.image }
            let isNew = !parts.contains { $0.offset == part.offset } && !part.bytes.isEmpty
            if isNew, part.image.size <= PastLimit.dataBytes { parts.append(part) }
        case (.discard?, _):
            parts = []
            arrived = nil
        default: break
        }
    }

    private mutating func close(_ how: CrashKind) {
        // The disk's thread finishes a write before it closes the files, unless the power is cut.
        if how != .power { finishSync() }
        isOpen = false
        sync = nil
        draft = nil
        task = nil
        sent = nil
        guard how == .wipe else { return }
        wiped = contents.take()
        parts = []
        arrived = nil
    }

    // MARK: - Branching

    /// Gives a simulated node these files, and lets the simulator finish the work in progress.
    func handOver(to world: inout World, at index: Int) throws(StorageError) {
        if let wiped {
            try fill(&world, at: index, with: wiped, isOpen: false)
            world.begin(.close(.wipe), of: index)
        }
        try fill(&world, at: index, with: contents, isOpen: isOpen)
        try continueTransfers(in: &world, at: index)
        if let draft { world.write(draft, of: index) }
        if let sync {
            world.servers[index].files?.log.disk.condition = sync.condition
            world.write(sync.writes, clusterID: sync.clusterID, identity: sync.identity, of: index)
        }
        world.setDiskCondition(of: index)
        if let task { world.begin(task, of: index) }
        if isOpening, isOpen {
            world.step(.diskOperationEnded(failure: nil), on: index)
            world.setDiskCondition(of: index)
        } else if let operation {
            world.scheduleEnd(of: operation, on: index)
        }
    }

    private func fill(_ world: inout World, at index: Int, with contents: DiskContents?, isOpen: Bool)
        throws(StorageError)
    {
        guard let contents else { return }
        let log = try contents.log(on: world.servers[index].disk, segmentBytes: world.profile.segmentBytes)
        world.servers[index].files = SimulatedServer.Files(log: log)
        guard !isOpen else { return }
        world.servers[index].close()
        for random in contents.salvages { try world.salvage(index, random: random) }
    }

    private func continueTransfers(in world: inout World, at index: Int) throws(StorageError) {
        guard var files = world.servers[index].files.take() else { return }
        defer { world.servers[index].files = files }
        for part in parts { _ = try files.perform(.store(part)) }
        if let arrived { try arrived.snapshot.write(to: &files.log.disk, as: arrived.name) }
        // The node may have a newer snapshot by now, or the keys may be in another order. Then the transfer starts again.
        guard let sent, case .raft(.snapshot(.opened(let image)))? = try files.perform(.open), image != sent else {
            return
        }
        let now = world.now
        world.servers[index].replica.replaceOpenSnapshot(by: image, at: now)
    }
}
