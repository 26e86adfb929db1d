import Essentials
import Platform
import RaftCore
import RaftStorage

// Moving and copying the disks of stopped nodes.

extension DataDirectory {
    /// The contents of the nodes' files, by the names of the node and of the file.
    package typealias Copy = [String: [String: Data]]

    /// The initial contents of a temporary directory.
    package enum Source: Sendable {
        case files(Copy)
        /// The path of another data directory, which stays as it is.
        case folder(String)
    }

    /// The record of a node's disk that was moved out of the way.
    package struct Vacancy: Sendable {
        fileprivate let directory: NodeDirectory
        /// The number of its backup; `nil` if the node had no disk.
        fileprivate let backup: Int?
        fileprivate let lastBackup: Int

        /// Deletes the disks that were created in this place since, and moves the disk back. If it is missing, its node
        /// reports that at its next start.
        package func end() throws(StorageError) {
            try directory.delete(keepingBackups: lastBackup)
            if let backup, directory.hasBackup(backup) { try directory.restore(backup) }
        }
    }

    static let allNodes = NodeID.range.map { NodeID(Int($0)) }

    /// Renames all disks as a wipe does. After an error, `vacancies` has those that were renamed.
    package func vacate(into vacancies: inout [Vacancy]) throws(StorageError) {
        for directory in Self.allNodes.map(directory) {
            let backup = directory.exists ? try directory.wipe() : nil
            vacancies.append(Vacancy(directory: directory, backup: backup, lastBackup: directory.lastBackup))
        }
    }

    /// Restores the wiped disks of these nodes, unless they have new ones.
    package func unwipe(_ nodes: [NodeID]) throws(StorageError) {
        for directory in nodes.map(directory) where !directory.exists && directory.lastBackup > 0 {
            try directory.restore(directory.lastBackup)
        }
    }

    /// Copies the disks in one data directory to another, which must be empty.
    ///
    /// - Parameter mayLink: True if the first directory is about to be removed.
    package static func copyDisks(from source: String, to target: String, mayLink: Bool) throws(StorageError) {
        for node in allNodes where access("\(source)/\(node)", F_OK) == 0 {
            let disk = try DirectoryDisk(readingOnly: "\(source)/\(node)")
            try disk.copyFiles(to: DirectoryDisk(path: "\(target)/\(node)"), mayLink: mayLink)
        }
        try DirectoryDisk.syncNames(in: target)
        try DirectoryDisk.syncName(of: target)
    }

    /// Creates disks in this directory, which must be new.
    package func fill(from source: Source) throws {
        switch source {
        case .files(let copy): try write(copy)
        case .folder(let folder): try DataDirectory.copyDisks(from: folder, to: path, mayLink: false)
        }
    }

    private func write(_ copy: Copy) throws {
        for node in Self.allNodes {
            guard let files = copy["\(node)"] else { continue }
            let folder = directory(of: node).path
            try FileManager.default.createDirectory(
                atPath: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
            for (name, bytes) in files where !name.contains("/") {
                try bytes.write(to: URL(filePath: "\(folder)/\(name)"))
            }
        }
    }
}
