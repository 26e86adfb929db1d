import RaftCore

/// A directory of files, in which a node stores its log and its snapshots. ``DirectoryDisk`` is a real directory. A
/// simulated disk can lose data that was not synced.
package protocol Disk {
    /// The directory's path, for error messages.
    var path: String { get }

    /// Returns the names of all files, in no particular order.
    func names() throws(StorageError) -> [String]

    /// Returns the whole contents of a file.
    func contents(of name: String) throws(StorageError) -> [UInt8]

    /// Opens a file for reading. Its bytes stay readable when the file is replaced or removed.
    func open(_ name: String) throws(StorageError) -> any ReadableFile

    /// Creates an empty file. It must not exist yet.
    mutating func create(_ name: String) throws(StorageError)

    /// Writes `bytes` at `offset` of a file, either at its end or over zeros. They may be lost until the file is
    /// synced.
    mutating func write(_ bytes: [UInt8], to name: String, at offset: Int) throws(StorageError)

    /// Writes zeros to `range` of a file, and extends it if necessary. Any bytes after `range` are zeros already.
    /// Syncing data that overwrites zeros is cheaper than syncing a file that has grown. The zeros may be lost until
    /// the file is synced.
    mutating func writeZeros(_ range: Range<Int>, to name: String) throws(StorageError)

    /// Starts to write `range` of a file to the device, without waiting and without any guarantee. A later sync then
    /// has less to do.
    mutating func beginSync(_ range: Range<Int>, of name: String) throws(StorageError)

    /// Returns when everything that was written to a file is durable.
    mutating func sync(_ name: String) throws(StorageError)

    /// Makes the next read of a file come from the device. After a failed sync, Linux keeps the data in its cache, but
    /// no later sync writes it (Rebello et al., "Can Applications Recover from fsync Failures?", ATC 2020).
    mutating func dropCache(of name: String) throws(StorageError)

    /// Returns when the names of all files are durable.
    mutating func syncNames() throws(StorageError)

    /// Renames a file. This replaces any file that has the new name.
    mutating func rename(_ name: String, to newName: String) throws(StorageError)

    mutating func remove(_ name: String) throws(StorageError)

    /// Truncates a file, or extends it with zeros that take no space on the device.
    mutating func truncate(_ name: String, to length: Int) throws(StorageError)
}

/// A file that is open for reading.
package protocol ReadableFile: AnyObject, Sendable {
    /// The size in bytes.
    var size: Int { get }

    /// Returns the bytes in `range`, which must be within the file.
    func read(_ range: Range<Int>) throws(StorageError) -> [UInt8]
}

extension Disk {
    /// By default, does nothing.
    package mutating func beginSync(_ range: Range<Int>, of name: String) throws(StorageError) {}

    package mutating func dropCache(of name: String) throws(StorageError) {}
}

/// Why a disk or its contents can't be used, with advice for the user.
package enum StorageError: Error, Hashable, Sendable, CustomStringConvertible {
    /// A system call failed.
    case system(operation: String, path: String, reason: String)
    /// Another process has the directory open.
    case inUse(path: String)
    /// Synced data is missing or wrong.
    case damaged(file: String, offset: Int, reason: String)
    /// The directory of a node that has run on it is gone or empty.
    case missing(path: String)
    /// The directory belongs to another node or cluster.
    case foreign(path: String, reason: String)
    /// The file has a format that this version doesn't know.
    case unknownVersion(file: String, version: UInt8)

    /// What is wrong, and where. Also what to do, except after a failed system call.
    ///
    /// The advice must never lead to an empty or older disk for a node that still votes: that loses writes.
    package var description: String {
        switch self {
        case .system(let operation, let path, let reason):
            "can't \(operation) \(path): \(reason)"
        case .inUse(let path):
            "\(path) is in use by another raft-tui: stop that process first"
        case .damaged(let file, let offset, let reason):
            "\(file) is damaged at byte \(offset): \(reason). Don't restore a copy, which lacks later votes and writes: "
                + Violation.diskAdvice + ". Unless a majority of other nodes has the keys, "
                + "this may be their only copy: use raft-tui salvage instead"
        case .missing(let path):
            "its disk is missing: put it back at \(path) and revive the node, or wipe the node to go on without it"
        case .foreign(let path, let reason):
            "\(path) \(reason): correct --id, --cluster or --data-dir"
        case .unknownVersion(let file, let version):
            "\(file) has format \(version), unknown to this version of raft-tui: use the version that wrote it"
        }
    }
}
