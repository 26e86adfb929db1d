import ByteCoding

/// A frame of a stream between two members.
enum StreamFrame: Hashable, Sendable {
    /// A heartbeat of the connection, not a Raft message.
    case heartbeat
    /// A message, and its `raftpb.Message` as bytes, even if the stream contained only its short form.
    case message(RaftMessage, bytes: [UInt8])
}

/// Splits the bytes of a stream between two members into frames.
///
/// An ``StreamFraming/append`` stream omits the fields that both ends can compute from the previous message:
///
///     frame           term, index after it          message
///     02 message      the message's term,           as it is
///                     the last entry's index
///     01 entries      term as before,               term = logTerm = the term counted,
///                     index + number of entries     index = the index counted before
///
/// A decoder must therefore read a stream from its first byte. If a frame is missing, the receiver counts wrongly, and
/// etcd panics. ``StreamFraming/frame(_:)`` writes the form that doesn't depend on other frames.
struct StreamDecoder: Sendable {
    /// Whether the stream can't be decoded any more. A new connection solves this, because both ends start counting
    /// again.
    private(set) var isLost = false

    private let framing: StreamFraming
    private let from: UInt64
    private let to: UInt64
    private var buffer: [UInt8] = []
    /// The start of the first frame in ``buffer`` that wasn't returned yet.
    private var position = 0
    /// In an ``StreamFraming/append`` stream, the term and the last index of the previous message, which the next one
    /// omits.
    private var term: UInt64 = 0
    private var index: UInt64 = 0

    /// The maximum length of a message that etcd accepts.
    private static let longestMessage = 512 << 20

    /// A decoder at the start of a stream from member `from` to member `to`.
    init(_ framing: StreamFraming, from: UInt64, to: UInt64) {
        self.framing = framing
        self.from = from
        self.to = to
    }

    /// Adds bytes that arrived.
    mutating func append(_ bytes: some Collection<UInt8>) {
        if position == buffer.count {
            buffer.removeAll(keepingCapacity: true)
            position = 0
        } else if position > 1 << 16 {
            buffer.removeFirst(position)
            position = 0
        }
        buffer.append(contentsOf: bytes)
    }

    /// Returns the next frame; `nil` if more bytes are needed, or the decoder ``isLost``.
    mutating func next() -> StreamFrame? {
        guard !isLost else { return nil }
        var reader = ByteReader(buffer[position...])
        do {
            let frame = try framing == .message ? readMessageFrame(&reader) : readAppendFrame(&reader)
            position = buffer.count - reader.remaining
            return frame
        } catch {
            isLost = error != .truncated
            return nil
        }
    }

    private typealias Reader = ByteReader<ArraySlice<UInt8>>

    private func readMessageFrame(_ reader: inout Reader) throws(ByteReadingError) -> StreamFrame {
        let bytes = try reader.readBlock(max: Self.longestMessage)
        let message = RaftMessage(forwarding: bytes)
        let isHeartbeat = message.type == .heartbeat && message.from == 0 && message.to == 0
        return isHeartbeat ? .heartbeat : .message(message, bytes: Array(bytes))
    }

    private mutating func readAppendFrame(_ reader: inout Reader) throws(ByteReadingError) -> StreamFrame {
        switch try reader.readByte() {
        case FrameType.heartbeat: return .heartbeat
        case FrameType.entries: return try readEntries(&reader)
        case FrameType.message:
            let bytes = try reader.readBlock(max: Self.longestMessage)
            let message: RaftMessage
            // Without this message's term and index, the next short form can't be decoded. The error `truncated` would
            // mean that more bytes are needed.
            do { message = try RaftMessage(decoding: bytes) } catch { throw .invalid("unreadable message") }
            term = message.term
            index = message.entries.last?.index ?? message.index
            return .message(message, bytes: Array(bytes))
        case let type: throw .invalid("unknown frame type \(type)")
        }
    }

    /// Reads the short form of a `MsgApp`.
    private mutating func readEntries(_ reader: inout Reader) throws(ByteReadingError) -> StreamFrame {
        var message = RaftMessage(type: .append, to: to, from: from, term: term, logTerm: term, index: index)
        let count = try reader.read(UInt64.self).byteSwapped
        // Each entry has a length field of eight bytes.
        guard count <= UInt64(Self.longestMessage / 8) else { throw .invalid("absurd number of entries") }
        var entries: [ArraySlice<UInt8>] = []
        for _ in 0..<count { entries.append(try reader.readBlock(max: Self.longestMessage)) }
        message.commit = try reader.read(UInt64.self).byteSwapped
        index &+= count
        let bytes = message.encoded(entries: entries)
        guard let decoded = try? entries.map(RaftEntry.init(decoding:)) else {
            return .message(RaftMessage(type: .unreadable), bytes: bytes)
        }
        message.entries = decoded
        return .message(message, bytes: bytes)
    }
}

extension ByteReader {
    /// Reads a big-endian length of eight bytes, and as many bytes.
    fileprivate mutating func readBlock(max: Int) throws(ByteReadingError) -> Input {
        let count = try read(UInt64.self).byteSwapped
        guard count <= UInt64(max) else { throw .invalid("message of \(count) bytes") }
        return try read(Int(count))
    }
}
