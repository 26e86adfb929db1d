import Essentials
import Platform
import RaftStorage

/// The directory with one node's files.
struct NodeDirectory: Sendable {
    let path: String
    /// The data directory, if its name has yet to be synced.
    var unsyncedParent: String?

    var exists: Bool { access(path, F_OK) == 0 }
    var hasIdentity: Bool { (try? Identity.exists(on: DirectoryDisk(readingOnly: path))) == true }

    /// Moves the files out of the way by renaming the directory, so that an accidental wipe can be undone. Returns the
    /// number of that backup.
    func wipe() throws(StorageError) -> Int {
        let number = lastBackup + 1
        if exists, rename(path, backup(number: number)) != 0 { throw failure("move", path) }
        return number
    }

    func hasBackup(_ number: Int) -> Bool { access(backup(number: number), F_OK) == 0 }

    /// Moves a backup back.
    func restore(_ number: Int) throws(StorageError) {
        guard !exists else { throw .system(operation: "restore", path: path, reason: "it exists already") }
        if rename(backup(number: number), path) != 0 { throw failure("restore", path) }
    }

    /// Deletes the directory, and the backups with a higher number than `last`.
    func delete(keepingBackups last: Int) throws(StorageError) {
        for path in backups.filter({ $0 > last }).map(backup) + (exists ? [path] : []) {
            do { try FileManager.default.removeItem(atPath: path) } catch { throw failure("delete", path) }
        }
    }

    /// The number of the directory that was wiped last; 0 if there is none.
    var lastBackup: Int { backups.max() ?? 0 }

    /// The path of the directory that was wiped last; `nil` if there is none.
    var lastBackupPath: String? { backups.max().map(backup) }

    /// The numbers of all backups. They have gaps if the user has deleted some.
    private var backups: [Int] {
        let (place, prefix) = (URL(filePath: path), URL(filePath: path).lastPathComponent + ".wiped-")
        let names = (try? FileManager.default.contentsOfDirectory(atPath: place.deletingLastPathComponent().path)) ?? []
        return names.filter { $0.hasPrefix(prefix) }.compactMap { Int32($0.dropFirst(prefix.count)) }.map { Int($0) }
    }

    private func backup(number: Int) -> String { "\(path).wiped-\(number)" }

    private func failure(_ operation: String, _ path: String) -> StorageError {
        .system(operation: operation, path: path, reason: SystemError().description)
    }
}
