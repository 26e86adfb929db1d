import Essentials
import Platform
import RaftCore
import RaftStorage

// Moving and copying the disks of stopped nodes.

extension DataDirectory {
    /// The contents of the nodes' files, by the names of the node and of the file.
    package typealias Copy = [String: [String: Data]]

    /// The record of a node's disk that was moved out of the way.
    package struct Vacancy: Sendable {
        fileprivate let directory: NodeDirectory
        fileprivate let hadDisk: Bool
        fileprivate let lastBackup: Int

        /// Deletes the disks that were created in this place since, and moves the disk back.
        package func end() throws(StorageError) {
            try directory.delete(keepingBackups: lastBackup)
            if hadDisk { try directory.unwipe() }
        }
    }

    private static let allNodes = NodeID.range.map { NodeID(Int($0)) }

    /// Renames all disks as a wipe does. After an error, `vacancies` has those that were renamed.
    package func vacate(into vacancies: inout [Vacancy]) throws(StorageError) {
        for directory in Self.allNodes.map(directory) {
            let hadDisk = directory.exists
            try directory.wipe()
            vacancies.append(Vacancy(directory: directory, hadDisk: hadDisk, lastBackup: directory.lastBackup))
        }
    }

    /// Restores the wiped disks of these nodes, unless they have new ones.
    package func unwipe(_ nodes: [NodeID]) throws(StorageError) {
        for directory in nodes.map(directory) where !directory.exists { try directory.unwipe() }
    }

    /// Returns the contents of all disks; `nil` if they are larger than the limit.
    package func copy(bytesMax: Int) throws -> Copy? {
        var copy = Copy()
        var size = 0
        for node in Self.allNodes where directory(of: node).exists {
            let folder = directory(of: node).path
            for name in try FileManager.default.contentsOfDirectory(atPath: folder) {
                var status = stat()
                guard stat("\(folder)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG else { continue }
                size += Int(status.st_size)
                guard size <= bytesMax else { return nil }
                copy["\(node)", default: [:]][name] = try Data(contentsOf: URL(filePath: "\(folder)/\(name)"))
            }
        }
        return copy
    }

    /// Writes copied disks into this directory, which must be new.
    package func fill(with copy: Copy) throws {
        for node in Self.allNodes {
            guard let files = copy["\(node)"] else { continue }
            let folder = directory(of: node).path
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
            for (name, bytes) in files where !name.contains("/") {
                try bytes.write(to: URL(filePath: "\(folder)/\(name)"))
            }
        }
    }
}
