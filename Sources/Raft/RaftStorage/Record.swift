import ByteCoding
import RaftCore

/// A record in a frame of the log. Later records override earlier ones.
package enum Record: Hashable, Sendable {
    /// The first record of every file. It summarizes the files before it, so that they can be removed.
    case start(SegmentStart)
    /// The new term and vote.
    case hardState(HardState)
    /// Entries that replace the log from `first` on.
    case entries(first: LogIndex, [Entry])
    /// The new start of the log, after this position. A snapshot on disk includes everything up to it (paper §7). If it
    /// is the node's own, the entries after it stay. If it is the leader's, it has replaced the whole log (`isReset`).
    /// Recovery can't infer this from the entries, because their files may have been removed.
    case base(LogPosition, isReset: Bool)
    /// The minimum length of the file in bytes, including zeros. It is durable.
    case length(Int)
    /// Another file follows. This is written last, when that file exists. It is missing only after a crash in between.
    case continued
    /// The cluster ID of the log, as it is after this frame. It follows the start of a file too, unless its ID is zero.
    case clusterID(ClusterID)
}

/// A summary of the log at the start of a file.
package struct SegmentStart: Hashable, Sendable {
    /// The number of the file, from 1.
    package var segment: UInt64
    /// The number of this frame. The numbers continue across files.
    package var frame: UInt64
    /// Term and vote.
    package var hardState: HardState
    /// The position before the log's first entry.
    package var base: LogPosition
    /// The index of the last entry.
    package var last: LogIndex
    /// The minimum length of the file in bytes, including zeros. It is durable.
    package var length: Int
    package var format = SegmentFormat.marked
}

extension Record: ByteCodable {
    private enum Code: UInt8 {
        case start = 1
        case hardState
        case entries
        case base
        case length
        case continued
        case clusterID
    }

    package func write<Output>(to writer: inout ByteWriter<Output>) {
        switch self {
        case .start(let start): writer.write(case: Code.start, start)
        case .hardState(let state): writer.write(case: Code.hardState, state)
        case .entries(let first, let entries):
            writer.write(case: Code.entries, first)
            writer.write(entries)
        case .base(let position, let isReset):
            writer.write(case: Code.base, position)
            writer.write(isReset)
        case .length(let length):
            writer.write(case: Code.length)
            writer.writeSize(length)
        case .continued: writer.write(case: Code.continued)
        case .clusterID(let clusterID): writer.write(case: Code.clusterID, clusterID)
        }
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self =
            switch try reader.readCode("record type") as Code {
            case .start: .start(try reader.read())
            case .hardState: .hardState(try reader.read())
            case .entries: .entries(first: try reader.read(), try reader.read())
            case .base: .base(try reader.read(), isReset: try reader.read())
            case .length: .length(try reader.readSize(max: Record.lengthMax))
            case .continued: .continued
            case .clusterID: .clusterID(try reader.read())
            }
    }

    /// The largest length of a file that is accepted.
    fileprivate static let lengthMax = Int.max / 8

    /// Decodes the records in the payload of a frame.
    static func all(in payload: ArraySlice<UInt8>) throws(ByteReadingError) -> [Record] {
        var reader = ByteReader(payload)
        var records: [Record] = []
        while reader.remaining > 0 { records.append(try reader.read()) }
        return records
    }
}

extension SegmentStart: ByteCodable {
    package func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(format.rawValue)
        writer.writeVarint(segment)
        writer.writeVarint(frame)
        writer.write(hardState)
        writer.write(base)
        writer.write(last)
        writer.writeSize(length)
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let version = try reader.readByte()
        guard let format = SegmentFormat(rawValue: version) else { throw .unknownVersion(version) }
        self.init(
            segment: try reader.readVarint(), frame: try reader.readVarint(), hardState: try reader.read(),
            base: try reader.read(), last: try reader.read(), length: try reader.readSize(max: Record.lengthMax),
            format: format)
    }
}
