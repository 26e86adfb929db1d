import ByteCoding
import RaftCore

/// A node's snapshot on disk: one file, replaced as a whole. A new snapshot is written under another name, synced, and
/// then renamed, so that either the old or the new one exists at any time (paper §7).
///
/// ```
/// ┌───────────┬─────────────┬───────────────────────────┬──────────────────┐
/// │ magic u32 │ version u32 │ blocks: length u32, bytes │  checksum  u32   │
/// └───────────┴─────────────┴───────────────────────────┴──────────────────┘
///                             the first is the metadata       of all before it
/// ```
///
/// Writing and reading keep only one block in memory.
package enum SnapshotFile {
    package static let name = "snapshot"
    /// The name of a snapshot that the node is writing.
    package static let draft = "snapshot.taken"
    /// The prefix of the names of snapshots that are being received from a leader.
    static let receivedPrefix = "snapshot.received-"

    static let magic: UInt32 = 0x6e73_7472  // "rtsn"
    static let version: UInt32 = 2
    /// The magic number with the version.
    static let headerSize = 8
    /// The checksum.
    static let endSize = 4

    /// The name of a leader's snapshot while it is being received. It identifies the snapshot, so that the transfer can
    /// continue after a restart.
    package static func receivedName(of image: SnapshotImage) -> String {
        "\(receivedPrefix)\(image.size)-\(String(image.checksum, radix: 16))"
    }

    /// Replaces the node's snapshot with one that was received from a leader.
    package static func install(_ image: SnapshotImage, on disk: inout some Disk) throws(StorageError) {
        try disk.rename(receivedName(of: image), to: name)
        try disk.syncNames()
    }

    /// Removes a snapshot that the node hasn't finished.
    static func removeDrafts(from disk: inout some Disk) throws(StorageError) {
        for name in try disk.names() where name == draft { try disk.remove(name) }
    }

    /// Removes the snapshots that were received from a leader, completely or not, and are not installed.
    static func removeReceived(from disk: inout some Disk) throws(StorageError) {
        for name in try disk.names() where name.hasPrefix(receivedPrefix) { try disk.remove(name) }
    }

    /// Calculates the checksum with which the file should end.
    static func checksum(of file: any ReadableFile) throws(StorageError) -> UInt32 {
        let end = file.size - endSize
        var checksum: UInt32 = 0
        for start in stride(from: 0, to: end, by: 1 << 20) {
            checksum = Checksum.of(try file.read(start..<min(start + (1 << 20), end)), seed: checksum)
        }
        return checksum
    }

    /// Reads the whole snapshot on `disk`, and returns its description; `nil` if the disk has no snapshot.
    ///
    /// - Throws: ``StorageError/damaged(file:offset:reason:)`` if the snapshot is damaged.
    package static func read(from disk: some Disk) throws(StorageError) -> SnapshotImage? {
        var contents = NoContents()
        return try read(from: disk, into: &contents)
    }

    /// Reads the snapshot like ``read(from:)``, and adds its contents to `contents`.
    static func read(
        from disk: some Disk, into contents: inout some BlockReadable
    ) throws(StorageError) -> SnapshotImage? {
        guard try disk.names().contains(name) else { return nil }
        var reader = try SnapshotReader(name, on: disk)
        do throws(StorageError) {
            try reader.load(into: &contents)
        } catch {
            // A wrong checksum explains more than the errors that follow from the damage.
            try reader.finish()
            throw error
        }
        try reader.finish()
        return try reader.image()
    }
}

/// Ignores the contents of a snapshot, for when only the file matters.
struct NoContents: BlockReadable {
    mutating func load(_ block: [UInt8]) {}
}

/// Writes a snapshot to a disk, block by block. It is durable only after the file is synced.
package struct SnapshotWriter {
    private let metadata: SnapshotMetadata
    private let name: String
    private var checksum: UInt32 = 0
    /// The number of bytes written so far.
    package private(set) var size = 0

    /// Creates the file `name` on `disk`.
    package init(
        _ metadata: SnapshotMetadata, to disk: inout some Disk, as name: String = SnapshotFile.draft
    ) throws(StorageError) {
        self.metadata = metadata
        self.name = name
        if try disk.names().contains(name) { try disk.remove(name) }
        try disk.create(name)
        try append(SnapshotFile.magic.encoded() + SnapshotFile.version.encoded(), to: &disk)
        try write(metadata.encoded(), to: &disk)
    }

    /// Writes a block of the state machine.
    package mutating func write(_ block: [UInt8], to disk: inout some Disk) throws(StorageError) {
        try append(UInt32(block.count).encoded() + block, to: &disk)
    }

    /// Writes the checksum, which ends the file. Returns the file's description.
    package mutating func finish(on disk: inout some Disk) throws(StorageError) -> SnapshotImage {
        let image = SnapshotImage(metadata: metadata, size: size + SnapshotFile.endSize, checksum: checksum)
        try append(checksum.encoded(), to: &disk)
        return image
    }

    private mutating func append(_ bytes: [UInt8], to disk: inout some Disk) throws(StorageError) {
        try disk.write(bytes, to: name, at: size)
        checksum = Checksum.of(bytes, seed: checksum)
        size += bytes.count
    }
}

/// Reads a snapshot from a disk, block by block. The file may be incomplete while it is being received.
package struct SnapshotReader: Sendable {
    /// The last included entry and its configuration; `nil` until the first block is read.
    package private(set) var metadata: SnapshotMetadata?
    /// The file, as far as it has arrived.
    var file: any ReadableFile
    private let path: String
    /// The size of the complete file in bytes.
    private let size: Int
    private var offset = 0
    private var checksum: UInt32 = 0

    /// Opens the file `name` on `disk`, which must be complete.
    ///
    /// - Throws: ``StorageError/damaged(file:offset:reason:)`` if it isn't a valid snapshot.
    package init(_ name: String = SnapshotFile.name, on disk: some Disk) throws(StorageError) {
        let file = try disk.open(name)
        self.init(file, path: disk.path + "/" + name, size: file.size)
        try readMark()
    }

    /// Creates a reader at the start of the file at `path`, which will have `size` bytes when it is complete.
    init(_ file: any ReadableFile, path: String, size: Int) { (self.file, self.path, self.size) = (file, path, size) }

    /// Returns the snapshot's description. The file must be complete.
    func image() throws(StorageError) -> SnapshotImage {
        guard let metadata, file.size == size else { throw damaged("incomplete file") }
        return SnapshotImage(metadata: metadata, size: size, checksum: try decode(try file.read(end..<size)[...]))
    }

    /// Reads all blocks, and verifies the checksum of the file.
    ///
    /// - Throws: ``StorageError/damaged(file:offset:reason:)`` if the file is damaged, or its blocks aren't a valid
    ///   `Value`.
    package mutating func contents<Value: BlockReadable>(as: Value.Type = Value.self) throws(StorageError) -> Value {
        var value = Value()
        try load(into: &value)
        try finish()
        return value
    }

    /// Adds the available blocks to `value`.
    mutating func load(into value: inout some BlockReadable) throws(StorageError) {
        try readMark()
        while let block = try next() {
            do throws(ByteReadingError) {
                try value.load(block)
            } catch .unknownVersion(let version) {
                throw .unknownVersion(file: path, version: version)
            } catch {
                throw damaged("\(error)")
            }
        }
    }

    /// Reads the rest of the file, and verifies its checksum.
    mutating func finish() throws(StorageError) {
        while try next() != nil {}
        guard offset == end, try image().checksum == checksum else { throw damaged("wrong checksum") }
    }

    /// Where the blocks end.
    private var end: Int { size - SnapshotFile.endSize }

    private mutating func readMark() throws(StorageError) {
        guard metadata == nil, let first = try next() else { return }
        metadata = try decode(first[...])
    }

    /// Returns the next block; `nil` after the last one, or if the next one hasn't arrived completely.
    private mutating func next() throws(StorageError) -> [UInt8]? {
        if offset == 0 {
            guard file.size >= SnapshotFile.headerSize else { return nil }
            try readHeader()
        }
        guard offset + 4 <= min(file.size, end) else { return nil }
        let length = Int(try decode(try file.read(offset..<offset + 4)[...]) as UInt32)
        guard length <= end - offset - 4 else { throw damaged("block longer than the file") }
        guard offset + 4 + length <= file.size else { return nil }
        return Array(try take(4 + length)[4...])
    }

    private mutating func readHeader() throws(StorageError) {
        let header = try take(SnapshotFile.headerSize)
        let (magic, version): (UInt32, UInt32) = (try decode(header[..<4]), try decode(header[4...]))
        // The first format had the number of a frame here, which was zero.
        if version == 0 { throw .unknownVersion(file: path, version: 1) }
        guard magic == SnapshotFile.magic else { throw damaged("wrong magic number") }
        guard version == SnapshotFile.version else {
            throw .unknownVersion(file: path, version: UInt8(truncatingIfNeeded: version))
        }
    }

    private mutating func take(_ count: Int) throws(StorageError) -> [UInt8] {
        let bytes = try file.read(offset..<offset + count)
        guard bytes.count == count else { throw damaged("truncated during the read") }
        checksum = Checksum.of(bytes, seed: checksum)
        offset += count
        return bytes
    }

    private func damaged(_ reason: String) -> StorageError {
        .damaged(file: path, offset: offset, reason: "invalid snapshot, \(reason)")
    }

    /// Decodes a value in the file.
    private func decode<Value: ByteCodable>(_ bytes: ArraySlice<UInt8>) throws(StorageError) -> Value {
        do { return try Value(decoding: bytes) } catch { throw damaged("\(error)") }
    }
}
