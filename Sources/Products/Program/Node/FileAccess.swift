import CSupport
import Platform

/// The permissions of a file: its mode, and its access control list (ACL) if it has one. See acl(5).
struct FileAccess {
    /// An entry of an ACL, as Linux stores it.
    struct Entry {
        var tag: UInt16
        var permissions: UInt16
        var id: UInt32

        static let namedUser: UInt16 = 0x02
        static let owningGroup: UInt16 = 0x04
        static let namedGroup: UInt16 = 0x08
    }

    var mode: mode_t
    var owner: uid_t
    var entries: [Entry]

    private static let root: uid_t = 0
    private static let readAndWrite: mode_t = 0o6
    /// The list begins with the number of its format.
    private static let headerSize = 4
    private static let listSizeMax = 4_096

    /// Whether anyone except `user` and root may read or change the file. If `user` is root, as with `sudo`, the owner
    /// doesn't count.
    func isOpen(beyond user: uid_t) -> Bool {
        let hasForeignOwner = user != FileAccess.root && ![user, FileAccess.root].contains(owner)
        guard mode & FileAccess.readAndWrite == 0, !hasForeignOwner else { return true }
        // With an ACL, the group's bits are only the most that an entry can grant.
        let groupBits = mode >> 3 & FileAccess.readAndWrite
        guard !entries.isEmpty else { return groupBits != 0 }
        return entries.filter { mode_t($0.permissions) & groupBits != 0 }.contains { entry in
            switch entry.tag {
            case Entry.namedUser: ![user, owner, FileAccess.root].contains(entry.id)
            case Entry.owningGroup, Entry.namedGroup: true
            default: false
            }
        }
    }

    /// Returns the advice for restricting the file to `user`. Returns `nil` if no other user has access.
    func remedy(for user: uid_t) -> String? {
        guard isOpen(beyond: user) else { return nil }
        return user == owner ? "run chmod 600" : "run chown \(user) and chmod 600"
    }
}

extension FileAccess {
    /// Reads the permissions of a regular file. Returns `nil` for anything else, such as a pipe.
    init?(path: String) {
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
        var bytes = [UInt8](repeating: 0, count: FileAccess.listSizeMax)
        let size = access_list_read(path, &bytes, bytes.count)
        let offsets = stride(from: FileAccess.headerSize, to: size, by: MemoryLayout<Entry>.size)
        let entries = bytes.withUnsafeBytes { list in
            offsets.map { list.loadUnaligned(fromByteOffset: $0, as: Entry.self) }
        }
        self.init(mode: status.st_mode, owner: status.st_uid, entries: entries)
    }
}
