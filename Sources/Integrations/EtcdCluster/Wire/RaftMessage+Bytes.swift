import ByteCoding
import RaftCore

extension RaftMessage {
    /// Decodes a `raftpb.Message`. For a snapshot, only its mark is decoded, not its data.
    init(decoding bytes: ArraySlice<UInt8>) throws(ByteReadingError) {
        let fields = try ProtobufField.all(in: bytes)
        self.init(
            type: MessageType(rawValue: fields.number(1)), to: fields.number(2), from: fields.number(3),
            term: fields.number(4), logTerm: fields.number(5), index: fields.number(6),
            entries: try fields.all(7).map(RaftEntry.init(decoding:)), commit: fields.number(8),
            reject: fields.number(10) != 0, rejectHint: fields.number(11), context: Array(fields.bytes(12)))
        // A `raftpb.Snapshot` with a `raftpb.SnapshotMetadata`.
        let mark = try ProtobufField.all(in: ProtobufField.all(in: fields.bytes(9)).bytes(2))
        let last = LogPosition(term: Term(mark.number(3)), index: LogIndex(mark.number(2)))
        if last > .zero { snapshot = last }
    }

    /// Decodes a message that is forwarded, even if it is ``MessageType/unreadable``.
    init(forwarding bytes: ArraySlice<UInt8>) {
        self = (try? RaftMessage(decoding: bytes)) ?? RaftMessage(type: .unreadable)
    }

    /// etcd 3.4 writes an empty `raftpb.Snapshot` into messages that have none.
    private static let emptySnapshot: [UInt8] = [0x12, 8, 0x0a, 2, 0x28, 0, 0x10, 0, 0x18, 0]

    /// The message as a `raftpb.Message`, byte for byte as etcd 3.4 writes it. Its snapshot and unknown fields are
    /// omitted.
    func encoded() -> [UInt8] { encoded(entries: entries.map { $0.encoded() }) }

    /// The message with `entries` instead of its own.
    func encoded(entries: [some Collection<UInt8>]) -> [UInt8] {
        var writer = ByteWriter()
        writer.writeField(1, type.rawValue)
        writer.writeField(2, to)
        writer.writeField(3, from)
        writer.writeField(4, term)
        writer.writeField(5, logTerm)
        writer.writeField(6, index)
        for entry in entries { writer.writeField(7, entry) }
        writer.writeField(8, commit)
        writer.writeField(9, RaftMessage.emptySnapshot)
        writer.writeField(10, reject ? 1 : 0)
        writer.writeField(11, rejectHint)
        if !context.isEmpty { writer.writeField(12, context) }
        return writer.bytes
    }
}

extension RaftEntry {
    /// Reads a `raftpb.Entry`.
    init(decoding bytes: ArraySlice<UInt8>) throws(ByteReadingError) {
        let fields = try ProtobufField.all(in: bytes)
        self.init(
            type: Kind(rawValue: fields.number(1)), term: fields.number(2), index: fields.number(3),
            data: Array(fields.bytes(4)))
    }

    /// The entry as a `raftpb.Entry`.
    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.writeField(1, type.rawValue)
        writer.writeField(2, term)
        writer.writeField(3, index)
        if !data.isEmpty { writer.writeField(4, data) }
        return writer.bytes
    }
}
