import ByteCoding
import RaftCore

/// The owner of a disk. A node must not start from another node's directory, and a node whose disk was wiped is a new
/// node (thesis §3.8).
package struct Identity: Hashable, Sendable {
    /// A random number that identifies the cluster.
    package var cluster: UInt64
    package var node: NodeID
    package var incarnation: Incarnation
    /// The initial members of the cluster.
    package var configuration: Configuration
    /// True if a node that has joined later has learned ``configuration`` from a leader. Otherwise such a node has only its
    /// own guess.
    package var isAdopted: Bool = false
    /// Whether the disk has ever had a log. If so, a missing log is an error.
    var hasLog = false
    /// Set once a leader has found that this disk lacks acknowledged entries. The node then halts at every start.
    package var loss: Loss?
    /// It is stored in a second frame of the file.
    package var knownLogs: KnownLogs = KnownLogs()

    /// The proof of a lost disk: the node had acknowledged more entries than its log has.
    package struct Loss: Hashable, Sendable {
        package let acknowledged: LogIndex
        package let last: LogIndex

        package init(acknowledged: LogIndex, last: LogIndex) { (self.acknowledged, self.last) = (acknowledged, last) }
    }

    package init(cluster: UInt64, node: NodeID, incarnation: Incarnation, configuration: Configuration) {
        self.cluster = cluster
        self.node = node
        self.incarnation = incarnation
        self.configuration = configuration
    }
}

extension Identity {
    static let name = "identity"
    /// The file's name while a ``Salvage`` cuts the log, so that no node starts from half of that change.
    static let nameDuringSalvage = "identity.salvage"
    private static let draft = "identity.new"

    /// Returns true if a node has started from `disk` before. This reads no file.
    package static func exists(on disk: some Disk) -> Bool { (try? disk.names().contains(name)) == true }

    /// Reads the identity of `disk`; `nil` if the disk is new. An identity that wasn't written completely is ignored.
    package static func read(from disk: some Disk) throws(StorageError) -> Identity? {
        if try disk.names().contains(nameDuringSalvage) {
            throw .system(
                operation: "use", path: disk.path, reason: "raft-tui salvage was interrupted, so run it again")
        }
        guard try disk.names().contains(name) else {
            guard let first = try Segment.numbers(on: disk).first else { return nil }
            let file = disk.path + "/" + Segment.name(first)
            throw .damaged(file: file, offset: 0, reason: "the identity file '\(name)' is missing")
        }
        return try read(name, from: disk)
    }

    static func read(_ name: String, from disk: some Disk) throws(StorageError) -> Identity {
        let file = disk.path + "/" + name
        let contents = try disk.contents(of: name)
        guard case .frame(let payload, _, let next) = RecordFrame.read(contents, at: 0, segment: 0) else {
            throw .damaged(file: file, offset: 0, reason: "it contains no node identity")
        }
        var logs: ArraySlice<UInt8>?
        switch RecordFrame.read(contents, at: next, segment: 0) {
        case .frame(let payload, _, _): logs = payload
        case .end: break
        case .torn(let reason), .damaged(let reason): throw .damaged(file: file, offset: next, reason: reason)
        }
        do {
            var identity = try Identity(decoding: payload)
            if let logs { identity.knownLogs = try KnownLogs(decoding: logs) }
            return identity
        } catch .unknownVersion(let version) {
            throw .unknownVersion(file: file, version: version)
        } catch {
            throw .damaged(file: file, offset: 0, reason: error.description)
        }
    }

    /// Writes the identity to `disk`, as a whole or not at all: a draft is synced, and then renamed.
    package func write(to disk: inout some Disk) throws(StorageError) {
        if try disk.names().contains(Identity.draft) { try disk.remove(Identity.draft) }
        try disk.create(Identity.draft)
        var contents = RecordFrame.encoded(encoded(), number: 0, segment: 0, offset: 0)
        if !knownLogs.owners.isEmpty {
            contents += RecordFrame.encoded(knownLogs.encoded(), number: 1, segment: 0, offset: contents.count)
        }
        try disk.write(contents, to: Identity.draft, at: 0)
        try disk.sync(Identity.draft)
        try disk.rename(Identity.draft, to: Identity.name)
        try disk.syncNames()
    }

    /// Checks that `disk` belongs to this node. A new disk gets this identity.
    ///
    /// - Returns: The identity on the disk, which may have another incarnation.
    /// - Throws: ``StorageError/foreign(path:reason:)`` if the disk belongs to another node or cluster.
    @discardableResult
    package func claim(_ disk: inout some Disk) throws(StorageError) -> Identity {
        guard let found = try Identity.read(from: disk) else {
            var fresh = self
            fresh.hasLog = false
            try fresh.write(to: &disk)
            return fresh
        }
        if found.cluster != cluster {
            throw .foreign(path: disk.path, reason: "belongs to another cluster")
        }
        if found.node != node {
            throw .foreign(path: disk.path, reason: "belongs to \(found.node), not to \(node)")
        }
        return found
    }

    /// Checks that `disk` belongs to this node, and opens its log.
    ///
    /// - Returns: The identity on the disk, the log, and its contents.
    /// - Throws: ``StorageError`` if the disk belongs to another node, or if synced data is missing or wrong.
    package func open<D: Disk>(
        _ disk: D, segmentBytesMax: Int = WriteAheadLog<D>.segmentBytesMax
    ) throws(StorageError) -> (identity: Identity, log: WriteAheadLog<D>, recovered: Recovered) {
        var contents = NoContents()
        return try open(disk, segmentBytesMax: segmentBytesMax, loading: &contents)
    }

    /// Opens the log like ``open(_:segmentBytesMax:)``, and adds the snapshot's contents to `contents`.
    package func open<D: Disk>(
        _ disk: D, segmentBytesMax: Int = WriteAheadLog<D>.segmentBytesMax, format: SegmentFormat = .marked,
        loading contents: inout some BlockReadable
    ) throws(StorageError) -> (identity: Identity, log: WriteAheadLog<D>, recovered: Recovered) {
        var disk = disk
        var found = try claim(&disk)
        try found.checkLogIsThere(on: disk)
        var (log, recovered) = try WriteAheadLog.open(
            on: disk, segmentBytesMax: segmentBytesMax, format: format, loading: &contents)
        if !found.hasLog {
            found.hasLog = true
            try found.write(to: &log.disk)
        }
        return (found, log, recovered)
    }

    /// Throws ``StorageError/damaged(file:offset:reason:)`` if the disk has had a log that is now missing.
    package func checkLogIsThere(on disk: some Disk) throws(StorageError) {
        guard hasLog, try Segment.numbers(on: disk).isEmpty else { return }
        throw .damaged(file: disk.path + "/" + Segment.name(1), offset: 0, reason: "the log's files are missing")
    }
}

extension Identity: ByteCodable {
    private static let version: UInt8 = 2
    /// The same format for ``isAdopted``.
    private static let adoptedVersion: UInt8 = 3
    /// The same format, followed by ``isAdopted`` and ``loss``. Earlier programs refuse it, so they can't vote either.
    private static let lossVersion: UInt8 = 4

    package func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(loss != nil ? Identity.lossVersion : isAdopted ? Identity.adoptedVersion : Identity.version)
        writer.write(cluster)
        writer.write(node)
        writer.write(incarnation)
        writer.write(hasLog)
        writer.write(configuration)
        guard let loss else { return }
        writer.write(isAdopted)
        writer.write(loss.acknowledged)
        writer.write(loss.last)
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let version = try reader.readByte()
        isAdopted = version == Identity.adoptedVersion
        guard (Identity.version...Identity.lossVersion).contains(version) else { throw .unknownVersion(version) }
        cluster = try reader.read()
        node = try reader.read()
        incarnation = try reader.read()
        hasLog = try reader.read()
        configuration = try reader.read()
        guard version == Identity.lossVersion else { return }
        isAdopted = try reader.read()
        loss = Loss(acknowledged: try reader.read(), last: try reader.read())
    }
}
