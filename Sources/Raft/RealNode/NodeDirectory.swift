import Essentials
import Platform
import RaftStorage

/// The directory with one node's files.
struct NodeDirectory: Sendable {
    let path: String
    /// The data directory, if its name has yet to be synced.
    var unsyncedParent: String?

    var exists: Bool { access(path, F_OK) == 0 }

    /// Moves the files out of the way by renaming the directory, so that an accidental wipe can be undone.
    func wipe() throws(StorageError) {
        guard exists else { return }
        if rename(path, backup(number: lastBackup + 1)) != 0 { throw failure("move", path) }
    }

    /// Restores the directory that was wiped last.
    func unwipe() throws(StorageError) {
        let number = lastBackup
        guard number > 0 else { return }
        guard !exists else { throw failure("restore", path) }
        if rename(backup(number: number), path) != 0 { throw failure("restore", path) }
    }

    /// Deletes the directory, and the wiped ones after the first `count`.
    func delete(keepingBackups count: Int) throws(StorageError) {
        let later = stride(from: lastBackup, to: count, by: -1).map(backup)
        for path in later + (exists ? [path] : []) {
            do { try FileManager.default.removeItem(atPath: path) } catch { throw failure("delete", path) }
        }
    }

    /// The number of the directory that was wiped last; 0 if there is none.
    var lastBackup: Int {
        var number = 0
        while access(backup(number: number + 1), F_OK) == 0 { number += 1 }
        return number
    }

    private func backup(number: Int) -> String { "\(path).wiped-\(number)" }

    private func failure(_ operation: String, _ path: String) -> StorageError {
        .system(operation: operation, path: path, reason: SystemError().description)
    }
}
