/// The framing of a stream of messages between two members, with the path at which a member requests it.
enum StreamFraming: String, CaseIterable, Sendable {
    /// A big-endian length of eight bytes, and a `raftpb.Message`.
    case message = "/raft/stream/message/"
    /// A type byte, and the data for this type. Contains only `MsgApp`.
    case append = "/raft/stream/msgapp/"

    /// Returns a whole `raftpb.Message` as a frame. It doesn't depend on earlier frames, and resets what both ends of
    /// an ``append`` stream count. Earlier messages may therefore be missing.
    func frame(_ message: [UInt8]) -> [UInt8] {
        let length = withUnsafeBytes(of: UInt64(message.count).bigEndian) { Array($0) }
        return (self == .append ? [FrameType.message] : []) + length + message
    }

    /// A frame that only keeps the connection alive. A member closes a stream that is silent for 5 s.
    var heartbeat: [UInt8] {
        switch self {
        case .message: frame(RaftMessage(type: .heartbeat).encoded())
        case .append: [FrameType.heartbeat]
        }
    }
}

/// The type bytes of ``StreamFraming/append``.
enum FrameType {
    static let heartbeat: UInt8 = 0
    /// Entries and a commit index; both ends count the rest of the message.
    static let entries: UInt8 = 1
    static let message: UInt8 = 2
}
