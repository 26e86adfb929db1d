import Essentials

@testable import EtcdCluster

/// Bytes that members of etcd 3.4.23 have written.
enum Captured {
    /// Frames of three members in the order in which they were sent: an election, the members' first entries, a put, a
    /// transaction, a linearizable read, the death of the leader, a delete, the leader's return, and a put. Most
    /// heartbeats are left out.
    static let frames = text("frames.txt").split(separator: "\n").map(Frame.init)

    /// A file beside this one.
    static func file(_ name: String) -> [UInt8] {
        let directory = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../Captured")
        return (try? Data(contentsOf: directory.appending(path: name))).map { Array($0) } ?? []
    }

    private static func text(_ name: String) -> String { String(decoding: file(name), as: UTF8.self) }

    /// A frame on the way from one member to another.
    struct Frame {
        /// The connection: its number, framing and members, as `4 msgapp n3→n1`.
        var stream: String
        var framing: StreamFraming
        var to: String
        var bytes: [UInt8]

        /// Reads a line: the connection, and the bytes in hexadecimal.
        init(_ line: Substring) {
            let words = line.split(separator: " ")
            stream = words.dropLast().joined(separator: " ")
            framing = words[1] == "msgapp" ? .append : .message
            to = String(words[2].suffix(2))
            let digits = words[3].utf8.map { UInt8($0 > 57 ? $0 - 87 : $0 - 48) }
            bytes = stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
        }
    }
}
