import KeyValue
import NIOCore
import Platform
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage
import Synchronization

/// A node's disk: its log and its snapshot. It is used on its own thread, so that a slow sync blocks nothing else. A
/// log in memory is also used on the node's event loop while that thread is idle.
final class DiskHost {
    private let directory: NodeDirectory
    private var log: WriteAheadLog<DirectoryDisk>?
    /// The number of the next write.
    private var nextWrite: WriteNumber = 1
    private let power: SharedSwitch
    /// How often the disk was opened or closed. A snapshot that was written for an earlier opening is ignored.
    private(set) var openings = 0
    /// Whether the log is only in memory, so a node that stops forgets everything. Snapshots are still written to
    /// files.
    private let isInMemory: Bool
    /// If the log is in memory: the node's directory, and the last entry in the snapshot there.
    private var snapshots: (disk: DirectoryDisk, last: LogPosition)?
    /// True if the node has opened its disk, and no wipe has followed.
    private var hasDisk = false
    /// The backup of the last wipe; `nil` if the node had no disk then.
    private var wipedDisk: Int?

    init(directory: NodeDirectory, power: SharedSwitch, isInMemory: Bool = false) {
        self.directory = directory
        self.power = power
        self.isInMemory = isInMemory
    }

    /// Opens the disk, checks that it is this node's, and returns its contents. A new disk gets `identity`.
    ///
    /// - Parameter mayBeLost: True for a standalone node, whose empty disk has no vote. Any other node would take an empty
    ///   disk for the one on which it has voted, and break its promises.
    func open(_ identity: Identity, mayBeLost: Bool = false) throws(StorageError) -> (
        contents: OpenedDisk, opening: Int
    ) {
        log = nil
        openings += 1
        power.isOn = true
        nextWrite = 1
        if isInMemory {
            let disk = try DirectoryDisk(path: directory.path)
            for name in try disk.names() { try disk.remove(name) }
            snapshots = (disk, .zero)
            return (OpenedDisk(identity: identity, recovered: Recovered(), machine: StateMachine()), openings)
        }
        if hasDisk, !mayBeLost, !directory.hasIdentity { throw .missing(path: directory.path) }
        if let parent = directory.unsyncedParent { try DirectoryDisk.syncName(of: parent) }
        var machine = StateMachine()
        let (found, log, recovered) = try identity.open(try DirectoryDisk(path: directory.path), loading: &machine)
        self.log = log
        hasDisk = true
        return (OpenedDisk(identity: found, recovered: recovered, machine: machine), openings)
    }

    var lastWipedPath: String? { directory.lastBackupPath }

    /// Creates the disk of a node that hasn't started yet. The disk contains `write`.
    func prepare(_ identity: Identity, _ write: Write) throws(StorageError) {
        var (_, log, _) = try identity.open(try DirectoryDisk(path: directory.path))
        try log.append([write])
        try log.sync()
    }

    /// Writes and syncs `writes`, unless `condition` makes that fail.
    func write(
        _ writes: [Write], clusterID: ClusterID? = nil, identity: Identity? = nil, _ condition: DiskCondition = .ok
    ) throws(StorageError) {
        for write in writes {
            // If a write were missing, it would count as durable with the next one.
            precondition(write.number == nextWrite, "write \(write.number) comes where \(nextWrite) is missing")
            nextWrite += 1
        }
        if let reason = condition.writeFailure {
            throw .system(operation: "write", path: directory.path, reason: reason)
        }
        if isInMemory { return try installSnapshots(of: writes) }
        if let identity, var disk = log?.disk { try identity.write(to: &disk) }
        try log?.append(writes, clusterID: clusterID)
        guard power.isOn else { throw .system(operation: "sync", path: directory.path, reason: "the power is cut") }
        try log?.sync()
    }

    /// Throws an error if the files have been deleted.
    func checkIsThere() throws(StorageError) { try log?.disk.checkIsThere() }

    private func installSnapshots(of writes: [Write]) throws(StorageError) {
        guard var (disk, last) = snapshots else { return }
        for image in writes.compactMap(\.snapshot) {
            try SnapshotFile.install(image, on: &disk)
            last = image.metadata.last
        }
        snapshots = (disk, last)
    }

    /// Makes the snapshot draft the node's current snapshot, if the disk was not closed since the given opening.
    ///
    /// - Returns: Whether the draft is the current snapshot now. False also if a later snapshot has arrived from the
    ///   leader.
    func adoptDraft(upTo last: LogPosition, opening: Int) throws(StorageError) -> Bool {
        guard opening == openings, power.isOn else { return false }
        if let present = snapshots {
            guard last.index > present.last.index else { return false }
            snapshots?.last = last
            try present.disk.rename(SnapshotFile.draft, to: SnapshotFile.name)
            return true
        }
        return try log?.adoptDraft(upTo: last) ?? false
    }

    /// Closes the disk, and leaves it as a crash of this kind does.
    func close(_ how: CrashKind) throws(StorageError) {
        if how == .power { try log?.losePower() }
        openings += 1
        (log, snapshots) = (nil, nil)
        guard how == .wipe else { return }
        let backup = try directory.wipe()
        wipedDisk = hasDisk || directory.hasBackup(backup) ? backup : nil
        hasDisk = false
    }

    /// Copies the closed disk, and makes its node the only member of a new cluster.
    func salvage(random: UInt64) throws(StorageError) {
        let disk = try DirectoryDisk(path: directory.path)
        guard let salvage = try Salvage(reading: disk) else { return }
        try disk.copyBeforeSalvage()
        try salvage.carryOut(on: disk, random: random)
    }

    /// Restores the disk that was wiped last.
    func unwipe() throws(StorageError) {
        guard let backup = wipedDisk.take() else { return }
        hasDisk = true
        if directory.hasBackup(backup) { return try directory.restore(backup) }
        // The user may have moved it back.
        guard directory.hasIdentity else { throw .missing(path: directory.path) }
    }
}

/// A switch whose state other threads see at once, such as a disk's power. When the power is cut, writes that are not
/// synced yet are lost.
final class SharedSwitch: Sendable {
    private let state = Atomic<Bool>(true)

    var isOn: Bool {
        get { state.load(ordering: .acquiring) }
        set { state.store(newValue, ordering: .releasing) }
    }
}
