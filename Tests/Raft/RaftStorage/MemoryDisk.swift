import RaftCore
import RaftStorage

/// Files in memory that know which of their bytes and names were synced.
struct MemoryDisk: Disk {
    struct File: Equatable {
        var bytes: [UInt8] = []
        var synced = 0
        /// The number of zeros after ``bytes``.
        var zeros = 0
        /// The synced length, including zeros.
        var syncedLength = 0

        /// The length, including zeros.
        var length: Int { bytes.count + zeros }

        /// The whole file, or its first bytes.
        func contents(upTo length: Int = .max) -> [UInt8] {
            Array((bytes + [UInt8](repeating: 0, count: zeros)).prefix(length))
        }
    }

    var files: [String: File] = [:]
    /// The names at the last sync of the directory, each with the present name of its file.
    private var certainNames: [String: String] = [:]
    /// Files that were removed since then, by their synced names.
    private var lost: [String: File] = [:]
    var path: String { "disk" }
    /// The number of operations before one fails.
    var failsAfter: Int?
    /// The kind of operation that always fails, as on a full disk.
    var refused: String?
    /// The number of zeros written, and the number of syncs.
    private(set) var zerosWritten = 0
    private(set) var syncs = 0
    /// The number of bytes that a failing write still writes.
    var writtenOfFailed = 0

    /// The names at the last sync of the directory.
    var syncedNames: Set<String> { Set(certainNames.keys) }

    /// The disk after a power cut: the synced bytes under the synced names.
    func afterPowerCut() -> MemoryDisk {
        var disk = MemoryDisk()
        for (name, present) in certainNames {
            guard let file = lost[name] ?? files[present] else { continue }
            disk.files[name] = File(
                bytes: Array(file.bytes.prefix(file.synced)), synced: file.synced,
                zeros: file.syncedLength - file.synced, syncedLength: file.syncedLength)
            disk.certainNames[name] = name
        }
        return disk
    }

    func names() throws(StorageError) -> [String] { Array(files.keys) }

    func contents(of name: String) throws(StorageError) -> [UInt8] {
        guard let file = files[name] else { throw failure("read", name) }
        return file.contents()
    }

    func open(_ name: String) throws(StorageError) -> any ReadableFile { OpenFile(bytes: try contents(of: name)) }

    /// A file's content when it was opened.
    private final class OpenFile: ReadableFile {
        let bytes: [UInt8]

        init(bytes: [UInt8]) { self.bytes = bytes }
        var size: Int { bytes.count }

        func read(_ range: Range<Int>) throws(StorageError) -> [UInt8] { Array(bytes[range]) }
    }

    mutating func create(_ name: String) throws(StorageError) {
        try count("make", name)
        files[name] = File()
    }

    mutating func write(_ bytes: [UInt8], to name: String, at offset: Int) throws(StorageError) {
        precondition(offset == files[name]?.bytes.count, "the log is written in order")
        do throws(StorageError) {
            try count("write", name)
        } catch {
            put(bytes.prefix(beginningOfFailed(offset, name)), in: name)
            throw error
        }
        put(bytes[...], in: name)
    }

    /// The number of bytes that a failing write still writes. Over zeros it ends at a sector's boundary, because a disk
    /// writes whole sectors. If the file grows, it may end anywhere.
    private func beginningOfFailed(_ offset: Int, _ name: String) -> Int {
        let end = offset + writtenOfFailed
        return files[name]?.zeros == 0 ? writtenOfFailed : max(0, end / 512 * 512 - offset)
    }

    private mutating func put(_ bytes: ArraySlice<UInt8>, in name: String) {
        guard var file = files.removeValue(forKey: name) else { return }
        file.bytes += bytes
        file.zeros = max(0, file.zeros - bytes.count)
        files[name] = file
    }

    mutating func writeZeros(_ range: Range<Int>, to name: String) throws(StorageError) {
        try count("allocate", name)
        guard var file = files[name] else { return }
        zerosWritten += range.count
        let length = max(range.upperBound, file.length)
        file.bytes.removeSubrange(min(range.lowerBound, file.bytes.count)...)
        file.synced = min(file.synced, file.bytes.count)
        file.zeros = length - file.bytes.count
        files[name] = file
    }

    mutating func sync(_ name: String) throws(StorageError) {
        try count("sync", name)
        syncs += 1
        guard let file = files[name] else { return }
        files[name]?.synced = file.bytes.count
        files[name]?.syncedLength = file.length
    }

    mutating func syncNames() throws(StorageError) {
        try count("sync", path)
        certainNames = Dictionary(uniqueKeysWithValues: files.keys.map { ($0, $0) })
        lost = [:]
    }

    mutating func rename(_ name: String, to newName: String) throws(StorageError) {
        try count("rename", name)
        lose(newName)
        files[newName] = files.removeValue(forKey: name)
        for (certain, present) in certainNames where present == name { certainNames[certain] = newName }
    }

    mutating func remove(_ name: String) throws(StorageError) {
        try count("remove", name)
        lose(name)
        files[name] = nil
    }

    /// Keeps the file if its name was synced, because a power cut brings it back.
    private mutating func lose(_ name: String) {
        for (certain, present) in certainNames where present == name && lost[certain] == nil {
            lost[certain] = files[name]
        }
    }

    mutating func truncate(_ name: String, to length: Int) throws(StorageError) {
        try count("cut", name)
        guard var file = files[name] else { return }
        file.zeros = max(0, length - file.bytes.count)
        file.bytes.removeSubrange(min(length, file.bytes.count)...)
        file.synced = min(file.synced, length)
        file.syncedLength = min(file.syncedLength, length)
        files[name] = file
    }

    private mutating func count(_ operation: String, _ name: String) throws(StorageError) {
        if operation == refused { throw failure(operation, name) }
        guard let left = failsAfter else { return }
        guard left > 0 else { throw failure(operation, name) }
        failsAfter = left - 1
    }

    /// The reason in the error of an operation that fails.
    static let noSpace = "No space left on device"

    private func failure(_ operation: String, _ name: String) -> StorageError {
        .system(operation: operation, path: name, reason: MemoryDisk.noSpace)
    }
}

/// A disk that can be reopened after its user has failed.
final class SharedDisk: Disk {
    var memory = MemoryDisk()

    var path: String { memory.path }

    func names() throws(StorageError) -> [String] { try memory.names() }

    func contents(of name: String) throws(StorageError) -> [UInt8] { try memory.contents(of: name) }

    func open(_ name: String) throws(StorageError) -> any ReadableFile { try memory.open(name) }

    func create(_ name: String) throws(StorageError) { try memory.create(name) }

    func write(_ bytes: [UInt8], to name: String, at offset: Int) throws(StorageError) {
        try memory.write(bytes, to: name, at: offset)
    }

    func writeZeros(_ range: Range<Int>, to name: String) throws(StorageError) {
        try memory.writeZeros(range, to: name)
    }

    func sync(_ name: String) throws(StorageError) { try memory.sync(name) }

    func syncNames() throws(StorageError) { try memory.syncNames() }

    func rename(_ name: String, to newName: String) throws(StorageError) { try memory.rename(name, to: newName) }

    func remove(_ name: String) throws(StorageError) { try memory.remove(name) }

    func truncate(_ name: String, to length: Int) throws(StorageError) { try memory.truncate(name, to: length) }
}

extension WriteAheadLog {
    mutating func appendAndSync(_ batch: [Write]) throws(StorageError) {
        try append(batch)
        try sync()
    }
}
