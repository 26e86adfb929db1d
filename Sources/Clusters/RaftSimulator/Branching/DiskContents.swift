import ClusterControl
import KeyValue
import RaftCore
import RaftReplica
import RaftStorage

/// The durable contents of a real node's disk. They share their memory with the node's log and store, and become files
/// only for a branch.
struct DiskContents {
    struct Snapshot {
        let metadata: SnapshotMetadata
        let size: DataSize
        /// Empty if the store is too large for a branch, so that its old values can be freed.
        private let machine: StateMachine

        init(_ metadata: SnapshotMetadata, _ machine: StateMachine) {
            self.metadata = metadata
            size = DataSize(machine)
            self.machine = size.bytes > PastLimit.dataBytes ? StateMachine() : machine
        }

        /// Writes the file in blocks of the same size as a real node does.
        func write(to disk: inout SimulatedDisk, as name: String) throws(StorageError) {
            var blocks: [Bytes] = []
            _ = machine.write { blocks.append($0) }
            var writer = try SnapshotWriter(metadata, to: &disk, as: name)
            for block in blocks { try writer.write(block, to: &disk) }
            _ = try writer.finish(on: &disk)
            try disk.sync(name)
        }
    }

    private var identity: Identity
    private var hardState: HardState
    private var clusterID: ClusterID
    private var base: LogPosition
    private var entries: [Entry]
    private var logSize: DataSize
    private var snapshot: Snapshot?
    /// The random numbers of the salvages since the node has last read the disk.
    var salvages: [UInt64] = []

    init(_ opened: OpenedDisk) {
        identity = opened.identity
        hardState = opened.recovered.hardState
        clusterID = opened.recovered.clusterID
        base = opened.recovered.base
        entries = opened.recovered.entries
        logSize = DataSize(entries)
        snapshot = opened.recovered.snapshot.map { Snapshot($0.metadata, opened.machine) }
    }

    var size: DataSize { logSize + (snapshot?.size ?? DataSize()) }

    /// Replaces the snapshot, unless that one includes more entries.
    mutating func adopt(_ new: Snapshot) {
        if new.metadata.last.index > snapshot?.metadata.last.index ?? .zero { snapshot = new }
    }

    /// - Parameter arrived: The leader's snapshot, which one of the writes may install.
    mutating func apply(_ sync: NodeTurn.Sync, arrived: Snapshot?) {
        identity = sync.identity ?? identity
        clusterID = sync.clusterID ?? clusterID
        for write in sync.writes {
            let count = entries.count
            hardState = write.hardState ?? hardState
            if write.snapshot != nil {
                snapshot = arrived
                entries = []
            }
            if let new = write.base {
                entries = Array(entries.dropFirst(base.index.distance(to: max(base.index, new.index))))
                base = new
            }
            entries.removeLast(max(0, entries.count - base.index.distance(to: write.first.previous)))
            if entries.count < count { logSize = DataSize(entries) }
            entries += write.entries
            logSize = logSize + DataSize(write.entries)
        }
    }

    /// Writes everything to an empty disk, and returns its open log.
    func log(on disk: SimulatedDisk, segmentBytes: Int) throws(StorageError) -> WriteAheadLog<SimulatedDisk> {
        var (_, log, _) = try identity.open(disk, segmentBytesMax: segmentBytes)
        var write = Write(number: 1, hardState: hardState, first: base.index.next, entries: entries)
        if let snapshot {
            // It is installed like a leader's snapshot, whose size and checksum only name its file.
            let image = SnapshotImage(metadata: snapshot.metadata, size: 0, checksum: 0)
            try snapshot.write(to: &log.disk, as: SnapshotFile.receivedName(of: image))
            write.snapshot = image
            write.base = base == .zero ? nil : base
        }
        try log.append([write], clusterID: clusterID == ClusterID() ? nil : clusterID)
        try log.sync()
        return log
    }
}
