import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

/// Keeps a node's simulated disk like its real one during a ``JournalReplay``, and knows the work that is unfinished.
struct ReplayedDisk {
    /// False until the node has read its disk, which may have data of an earlier run.
    private(set) var isKnown: Bool
    /// The writes of the sync in progress, and the disk's condition when it began.
    private var unsynced: (actions: Replica.Actions, condition: DiskCondition)?
    /// The operation on the whole disk that hasn't ended yet.
    private var operation: Replica.DiskOperation?
    private var task: SnapshotTask?

    init(isKnown: Bool) { self.isKnown = isKnown }

    mutating func note(_ input: Replica.Input, of index: Int, in world: inout World) throws(StorageError) {
        switch input {
        case .opened(let opened, _): try fill(&world, at: index, with: opened)
        case .written:
            try append(to: &world.servers[index])
            try world.servers[index].files?.log.sync()
        case .taskDone: task = nil
        case .diskFailed: unsynced = nil
        case .diskOperationEnded(let failure):
            if failure == nil, case .salvage(let random)? = operation { try world.salvage(index, random: random) }
            operation = nil
        default: break
        }
    }

    mutating func note(_ actions: Replica.Actions, of index: Int, in world: inout World) throws(StorageError) {
        if actions.hasWrites { unsynced = (actions, world.servers[index].replica.disk) }
        task = actions.task ?? task
        guard let begun = actions.diskOperation else { return }
        task = nil
        // The disk's thread finishes a write before it closes the files. A power cut may then tear that write.
        try append(to: &world.servers[index])
        world.begin(begun, of: index)
        operation = begun
    }

    /// Lets the simulator finish the work in progress.
    func schedule(for index: Int, in world: inout World) {
        if let (actions, condition) = unsynced {
            world.servers[index].files?.log.disk.condition = condition
            world.write(actions.writes, clusterID: actions.clusterID, identity: actions.identity, of: index)
        }
        world.setDiskCondition(of: index)
        if let task { world.begin(task, of: index) }
        guard let operation else { return }
        if case .open = operation, world.servers[index].files != nil {
            world.step(.diskOperationEnded(failure: nil), on: index)
        } else {
            world.scheduleEnd(of: operation, on: index)
        }
    }

    /// Replaces the disk by one with the contents that the real node has read.
    private mutating func fill(_ world: inout World, at index: Int, with opened: OpenedDisk) throws(StorageError) {
        let disk = world.newDisk(of: opened.identity.node)
        var (_, log, _) = try opened.identity.open(disk, segmentBytesMax: world.profile.segmentBytes)
        let recovered = opened.recovered
        let write = Write(number: 1, hardState: recovered.hardState, first: LogIndex(1), entries: recovered.entries)
        try log.append([write], clusterID: recovered.clusterID == ClusterID() ? nil : recovered.clusterID)
        try log.sync()
        world.servers[index].files = SimulatedServer.Files(log: log)
        isKnown = true
    }

    private mutating func append(to server: inout SimulatedServer) throws(StorageError) {
        guard let (actions, condition) = unsynced.take(), condition.writeFailure == nil else { return }
        if let identity = actions.identity, var disk = server.files?.log.disk {
            try identity.write(to: &disk)
            server.files?.log.disk = disk
        }
        try server.files?.log.append(actions.writes, clusterID: actions.clusterID)
    }
}
