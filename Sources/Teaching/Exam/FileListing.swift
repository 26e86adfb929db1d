import Basics
import Essentials
import Platform

/// A digest of the names, sizes and times of files.
struct FileListing {
    static let countMax = 50_000
    /// Folders that change while a program doesn't.
    private static let ignoredNames = [".git", "__pycache__"]

    private(set) var digest = FNV1a.offsetBasis
    private(set) var isComplete = true
    /// The files that were listed or are left out, by their device and inode.
    private var seen: Set<String> = []

    init(leavingOut paths: [String]) {
        // The exam's own output may go to a file beside the program.
        leaveOut(paths + ["/dev/stdout", "/dev/stderr"])
    }

    mutating func leaveOut(_ paths: [String]) { for path in paths { _ = visit(path) } }

    /// Adds a file, or a folder with all that is in it.
    mutating func add(_ path: String) {
        guard isComplete, let status = visit(path) else { return }
        isComplete = seen.count <= FileListing.countMax
        guard status.st_mode & S_IFMT == S_IFDIR else {
            #if canImport(Darwin)
                let time = status.st_ctimespec
            #else
                let time = status.st_ctim
            #endif
            // Unlike the time of modification, the time of the last status change can't be set back, as by `cp -p`.
            let line = "\(path) \(status.st_size) \(time.tv_sec) \(time.tv_nsec)\n"
            if status.st_mode & S_IFMT == S_IFREG { digest = FNV1a.hash(ArraySlice(line.utf8), seed: digest) }
            return
        }
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else { return isComplete = false }
        for name in names.sorted() where !FileListing.ignoredNames.contains(name) && !name.hasSuffix(".log") {
            add("\(path)/\(name)")
        }
    }

    /// Returns the status of a file; `nil` if it doesn't exist, or was visited before.
    private mutating func visit(_ path: String) -> stat? {
        var status = stat()
        return stat(path, &status) == 0 && seen.insert("\(status.st_dev) \(status.st_ino)").inserted ? status : nil
    }
}
