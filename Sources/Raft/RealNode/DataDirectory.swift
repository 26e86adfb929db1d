import Platform
import RaftCore
import RaftStorage
import Scratch

/// The directory with the nodes' disks: the user's own, or a temporary one that is removed with the cluster.
package struct DataDirectory: Sendable {
    /// The path of the directory. Each node has its own directory in it.
    package let path: String
    /// The temporary directory; `nil` for the user's own.
    private let scratch: ScratchDirectory?
    private let defersSync: Bool

    /// Opens or creates the directory at `path`. If `path` is `nil`, creates a temporary directory in
    /// `temporaryParent`, or by default in `$TMPDIR` or `/tmp`.
    ///
    /// - Parameter defersSync: True to sync the directory's name only when a node opens its disk, because that may take
    ///   seconds.
    package init(path: String?, temporaryParent: String? = nil, defersSync: Bool = false) throws {
        self.defersSync = defersSync
        guard let path else {
            let made = try ScratchDirectory(for: "disks", in: temporaryParent ?? ScratchDirectory.usualParent)
            (self.path, scratch) = (made.path, made)
            return
        }
        (self.path, scratch) = (path, nil)
        if mkdir(path, 0o700) != 0, errno != EEXIST {
            throw StorageError.system(operation: "create the directory", path: path, reason: SystemError().description)
        }
        ScratchDirectory.keep(path)
        // Sync the directory's name, because losing it would lose everything in the directory.
        if !defersSync { try DirectoryDisk.syncName(of: path) }
    }

    func directory(of node: NodeID) -> NodeDirectory {
        NodeDirectory(path: "\(path)/\(node)", unsyncedParent: defersSync ? path : nil)
    }

    /// Returns the identities of all disks in the directory, in ascending order of the nodes.
    package func identities() throws(StorageError) -> [Identity] {
        var identities: [Identity] = []
        for number in NodeID.range {
            let node = NodeID(Int(number))
            let path = directory(of: node).path
            guard access(path, F_OK) == 0 else { continue }
            guard let identity = try Identity.read(from: try DirectoryDisk(path: path)) else { continue }
            guard identity.node == node else {
                throw .foreign(path: path, reason: "belongs to \(identity.node), not to \(node)")
            }
            // A temporary directory has copies from one dashboard, in which `salvage` may have founded a second cluster.
            if !isTemporary, let first = identities.first, first.cluster != identity.cluster {
                throw .foreign(
                    path: path, reason: "belongs to a different cluster than \(directory(of: first.node).path)")
            }
            identities.append(identity)
        }
        return identities
    }

    package var isTemporary: Bool { scratch != nil }

    /// Protects a temporary directory from removal, also after a crash, or ends that protection.
    package func setKept(_ isKept: Bool) { scratch?.isKept = isKept }

    package func removeIfTemporary() { scratch?.remove() }
}
