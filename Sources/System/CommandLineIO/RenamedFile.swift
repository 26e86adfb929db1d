import Platform

/// A file that has made room for a new one of the same name. It got the first number that no earlier such file has, as in
/// `demo.raft.2`.
package struct RenamedFile {
    private let oldPath: String
    private let newPath: String

    /// Renames the file that writing to `path` would destroy. A link stays a link, and its target is renamed.
    ///
    /// - Returns: `nil` if there is nothing to lose: no file, an empty one, or a device.
    /// - Throws: ``Failure`` for a folder, or for a pipe, which would block until it is read. ``WriteError`` if the file
    ///   can't be renamed, or is read-only.
    package static func makeRoom(at path: String) throws -> RenamedFile? {
        guard try Files.hasContent(path) else { return nil }
        let target = try Files.realPath(path)
        var (number, status) = (1, stat())
        while lstat("\(target).\(number)", &status) == 0 { number += 1 }
        let renaming = RenamedFile(oldPath: target, newPath: "\(target).\(number)")
        guard access(target, W_OK) == 0, rename(target, renaming.newPath) == 0 else { throw WriteError(path: path) }
        return renaming
    }

    /// `the old demo.raft is now demo.raft.1`.
    package var sentence: String { "the old \(name(of: oldPath)) is now \(name(of: newPath))" }

    /// The same, to follow the name of the new file.
    package var remark: String { " (the old one is now \(name(of: newPath)))" }

    private func name(of path: String) -> Substring { path.split(separator: "/").last ?? "" }

    /// Replaces the new file by the old one again.
    fileprivate func undo() { rename(newPath, oldPath) }

    /// Gives the new file the old one's permissions.
    fileprivate func passOnPermissions() {
        var old = stat()
        if stat(newPath, &old) == 0 { chmod(oldPath, old.st_mode & 0o777) }
    }
}

extension Files {
    /// Writes a file, after renaming the one that it would replace. After a failure, that one has its name back.
    package static func writeKeepingOld(_ text: String, to path: String) throws -> RenamedFile? {
        let renaming = try RenamedFile.makeRoom(at: path)
        do { try write(text, to: path) } catch {
            renaming?.undo()
            throw error
        }
        renaming?.passOnPermissions()
        return renaming
    }
}
