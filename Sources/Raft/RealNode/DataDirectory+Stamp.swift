import Basics
import Essentials
import RaftCore
import RaftStorage

extension DataDirectory {
    /// The state of the disks in a directory whose nodes have stopped. It shows whether another program has used them.
    package struct Stamp: Hashable, Sendable, Codable {
        /// The ``Identity/cluster`` of the disks, which a reset changes; `nil` if there are none.
        package private(set) var cluster: UInt64?
        /// A hash of the names, sizes and times of all files.
        private let files: UInt64

        package init(of path: String) {
            var lines: [String] = []
            for node in DataDirectory.allNodes {
                guard let disk = try? DirectoryDisk(readingOnly: "\(path)/\(node)") else { continue }
                cluster = cluster ?? (try? Identity.read(from: disk))?.cluster
                for name in ((try? disk.names()) ?? []).sorted() {
                    let file = try? FileManager.default.attributesOfItem(atPath: "\(disk.path)/\(name)")
                    let time = (file?[.modificationDate] as? Date)?.timeIntervalSince1970
                    lines.append("\(node) \(name) \(file?[.size] as? UInt64 ?? 0) \(time ?? 0)")
                }
            }
            files = FNV1a.hash(lines.joined(separator: "\n"))
        }
    }
}
