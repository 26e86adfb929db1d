import Dispatch
import Essentials
import Platform
import Synchronization

/// A new directory for temporary files.
///
/// The directory itself stays locked while this object lives, because systemd's cleaner of `/tmp` spares only such
/// directories. The kernel frees the lock of a killed process. The next new directory beside it then removes it.
package final class ScratchDirectory: Sendable {
    package let path: String
    private let lock: DirectoryLock?
    private let keeps = Atomic<Bool>(false)

    /// The reason why a directory can't be created, as a sentence for the user.
    package struct CreationError: Error, CustomStringConvertible {
        package let description: String
    }

    private static let prefix = "raft-tui-"

    /// `$TMPDIR`, or `/tmp`.
    package static var usualParent: String {
        let chosen = getenv("TMPDIR").map { String(cString: $0) } ?? ""
        return chosen.isEmpty ? "/tmp" : chosen
    }

    /// - Parameters:
    ///   - purpose: A word for the directory's name.
    ///   - isReport: True if the user opens the files after the program has ended. No later start removes them.
    package init(for purpose: String, in parent: String = usualParent, isReport: Bool = false) throws(CreationError) {
        var template = Array("\(parent)/\(Self.prefix)\(purpose)-XXXXXX".utf8CString)
        guard mkdtemp(&template) != nil else {
            throw CreationError(description: "can't create a directory in \(parent): \(SystemError())")
        }
        path = String(decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
        lock = DirectoryLock(path)
        // The mark comes after the lock, so that no other process takes a new directory for an abandoned one.
        if lock != nil, !isReport { addMark() }
        // Removing a large directory takes seconds. If the program ends before that, its next start continues.
        DispatchQueue.global().async { Self.removeAbandoned(in: parent) }
    }

    private func addMark() { close(open(Self.mark(of: path), O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)) }

    /// True while neither ``remove()`` nor a later start removes the directory.
    package var isKept: Bool {
        get { keeps.load(ordering: .relaxed) }
        set {
            keeps.store(newValue, ordering: .relaxed)
            if newValue { Self.keep(path) } else { addMark() }
        }
    }

    /// Removes the directory with its contents.
    package func remove() { if !isKept { Self.remove(path) } }

    /// Protects the directory of a killed process from later starts, because the user continues with its files.
    package static func keep(_ path: String) { unlink(mark(of: path)) }

    /// Removes this user's temporary directories in `parent` whose locks are free.
    static func removeAbandoned(in parent: String) {
        for name in names(in: parent) where name.hasPrefix(prefix) {
            let path = parent + "/" + name
            var status = stat()
            guard lstat(path, &status) == 0, status.st_uid == geteuid(), access(mark(of: path), F_OK) == 0,
                let lock = DirectoryLock(path)
            else { continue }
            withExtendedLifetime(lock) { remove(path) }
        }
    }

    /// The empty file that marks a directory as temporary. It has the directory's name, so it doesn't mark a copy.
    private static func mark(of path: String) -> String {
        "\(path)/.\(path.split(separator: "/").last ?? "").temporary"
    }

    /// The mark goes last, so that the next start continues an interrupted removal.
    private static func remove(_ path: String) {
        let others = names(in: path).map { path + "/" + $0 }.filter { $0 != mark(of: path) }
        for file in others + [path] { try? FileManager.default.removeItem(atPath: file) }
    }

    private static func names(in path: String) -> [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
    }
}

/// An exclusive lock on a directory.
private final class DirectoryLock: Sendable {
    private let descriptor: Int32

    /// Returns `nil` if the directory is locked already, or if `path` is a link or a file.
    init?(_ path: String) {
        descriptor = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
        guard descriptor >= 0, flock(descriptor, LOCK_EX | LOCK_NB) == 0 else { return nil }
    }

    /// Unlocks explicitly: closing isn't enough while a process that is being started has a copy of the descriptor.
    deinit {
        guard descriptor >= 0 else { return }
        flock(descriptor, LOCK_UN)
        close(descriptor)
    }
}
