import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

/// A simulated disk: files in memory. A power cut may lose, keep or tear data that was not synced.
///
/// A sector is written completely or not at all. Sectors that a torn write left out read as zeros, or the file ends
/// before them.
struct SimulatedDisk: Disk, Sendable {
    /// The path in error messages.
    let path: String
    var condition = DiskCondition.ok
    /// Whether syncs succeed without any effect. Some real disks do this.
    var isLying = false
    private var files: [String: File] = [:]
    /// The former files of names to which another file was renamed. A power cut may bring them back until the rename is
    /// synced.
    private var replaced: [String: File] = [:]

    private struct File: Sendable {
        /// The written bytes.
        var bytes: [UInt8] = []
        /// The number of bytes that survive a power cut.
        var synced = 0
        /// The number of zeros after ``bytes``.
        var zeros = 0
        /// The length that survives a power cut, including zeros.
        var syncedLength = 0
        var isNameSynced = false
        /// True after a failed sync. Its bytes can still be read, but no later sync writes them.
        var hasLostPages = false

        mutating func sync() {
            synced = bytes.count
            syncedLength = bytes.count + zeros
        }
    }

    private static let sector = 512

    init(path: String) { self.path = path }

    /// Loses, keeps or tears data that was not synced. This draws only one number from the world's generator, whatever
    /// is on the disk. Changes of the file format therefore don't affect the rest of the simulation.
    mutating func losePower(_ world: inout Generator) {
        var random = Generator(seed: world.next(), stream: 1)
        for name in replaced.keys.sorted() where random.chance(0.5) { files[name] = replaced[name] }
        replaced = [:]
        for name in files.keys.sorted() {
            guard var file = files[name] else { continue }
            if !file.isNameSynced, random.chance(0.5) {
                files[name] = nil
                continue
            }
            SimulatedDisk.tear(&file, &random)
            (file.isNameSynced, file.hasLostPages) = (true, false)
            file.sync()
            files[name] = file
        }
    }

    private static func tear(_ file: inout File, _ random: inout Generator) {
        guard file.synced < file.bytes.count else { return }
        switch random.below(3) {
        case 0:
            file.bytes.removeSubrange(file.synced...)
            file.zeros = max(0, file.syncedLength - file.synced)
        case 1: break
        default:
            cut(&file, &random)
            var start = file.synced
            while start < file.bytes.count {
                let end = min(file.bytes.count, (start / sector + 1) * sector)
                if random.chance(0.5) { for index in start..<end { file.bytes[index] = 0 } }
                start = end
            }
            // Zeros at the end are the same as a part that was never written.
            let end = (file.bytes.lastIndex { $0 != 0 } ?? -1) + 1
            file.zeros += file.bytes.count - end
            file.bytes.removeSubrange(end...)
        }
    }

    /// Truncates the file somewhere in the part that was appended since the last sync.
    private static func cut(_ file: inout File, _ random: inout Generator) {
        let certain = max(file.synced, file.syncedLength)
        guard certain < file.bytes.count else { return }
        file.bytes.removeSubrange((certain + Int(random.below(UInt64(file.bytes.count - certain))) + 1)...)
        file.zeros = 0
    }

    /// Flips a bit of a byte that was written.
    mutating func flip(bit: Int, at offset: Int, of name: String) { files[name]?.bytes[offset] ^= 1 << UInt8(bit) }

    // MARK: - Disk

    func names() throws(StorageError) -> [String] { files.keys.sorted() }

    func contents(of name: String) throws(StorageError) -> [UInt8] {
        guard let file = files[name] else { throw failure("read", name, "No such file or directory") }
        return file.bytes + [UInt8](repeating: 0, count: file.zeros)
    }

    func open(_ name: String) throws(StorageError) -> any ReadableFile { OpenFile(bytes: try contents(of: name)) }

    /// A file's contents at the time when it was opened. Later writes are not visible.
    private final class OpenFile: ReadableFile {
        let bytes: [UInt8]
        init(bytes: [UInt8]) { self.bytes = bytes }
        var size: Int { bytes.count }

        func read(_ range: Range<Int>) throws(StorageError) -> [UInt8] { Array(bytes[range]) }
    }

    mutating func create(_ name: String) throws(StorageError) {
        try check("make", name)
        guard files[name] == nil else { throw failure("make", name, "File exists") }
        files[name] = File()
    }

    mutating func write(_ bytes: [UInt8], to name: String, at offset: Int) throws(StorageError) {
        try check("write", name)
        guard var file = files.removeValue(forKey: name) else { return }
        if offset == file.bytes.count + file.zeros {
            file.bytes.append(contentsOf: repeatElement(0, count: file.zeros))
            file.zeros = 0
        }
        precondition(offset == file.bytes.count, "\(name) is written at \(offset), not at \(file.bytes.count)")
        file.bytes.append(contentsOf: bytes)
        file.zeros = max(0, file.zeros - bytes.count)
        files[name] = file
    }

    mutating func writeZeros(_ range: Range<Int>, to name: String) throws(StorageError) {
        try check("write", name)
        guard var file = files.removeValue(forKey: name) else { return }
        let length = max(range.upperBound, file.bytes.count + file.zeros)
        file.bytes.removeSubrange(min(range.lowerBound, file.bytes.count)...)
        file.synced = min(file.synced, file.bytes.count)
        file.zeros = length - file.bytes.count
        files[name] = file
    }

    mutating func sync(_ name: String) throws(StorageError) {
        do { try check("sync", name) } catch {
            files[name]?.hasLostPages = true
            throw error
        }
        if !isLying, files[name]?.hasLostPages == false { files[name]?.sync() }
    }

    mutating func dropCache(of name: String) {
        guard var file = files[name], file.hasLostPages else { return }
        file.zeros += file.bytes.count - file.synced
        file.bytes.removeSubrange(file.synced...)
        file.hasLostPages = false
        files[name] = file
    }

    mutating func syncNames() throws(StorageError) {
        try check("sync", "")
        for name in files.keys { files[name]?.isNameSynced = true }
        replaced = [:]
    }

    mutating func rename(_ name: String, to newName: String) throws(StorageError) {
        try check("rename", name)
        if let old = files[newName] { replaced[newName] = old }
        files[newName] = files.removeValue(forKey: name)
    }

    mutating func remove(_ name: String) throws(StorageError) { files[name] = nil }

    mutating func truncate(_ name: String, to length: Int) throws(StorageError) {
        guard var file = files[name] else { return }
        file.zeros = max(0, length - file.bytes.count)
        file.bytes.removeSubrange(min(length, file.bytes.count)...)
        file.synced = min(file.synced, length)
        file.syncedLength = min(file.syncedLength, length)
        files[name] = file
    }

    private func check(_ operation: String, _ name: String) throws(StorageError) {
        // A full disk can still sync what was written before.
        guard let reason = condition.writeFailure, condition != .full || operation != "sync" else { return }
        throw failure(operation, name, reason)
    }

    private func failure(_ operation: String, _ name: String, _ reason: String) -> StorageError {
        .system(operation: operation, path: "\(path)/\(name)", reason: reason)
    }
}
