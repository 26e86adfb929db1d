import ByteCoding
import RaftStorage

/// A record of a member's write-ahead log.
enum WriteAheadLogRecord: Hashable, Sendable {
    /// The log's member and cluster. Each file begins with this record.
    case metadata(member: UInt64, cluster: UInt64)
    /// An entry. It replaces an earlier one with the same index, and all entries after that.
    case entry(RaftEntry)
    /// The state that a member must store: its term and vote, and its commit index at that time.
    case state(term: UInt64, vote: UInt64, commit: UInt64)
    /// The last entry that a snapshot of the store includes.
    case snapshot(index: UInt64, term: UInt64)
}

/// Decodes the records of a write-ahead log. Its files are one sequence of records:
///
///     length: 7 bytes, little-endian │ padding: 1 byte │ type, checksum, data as protobuf │ 0 to 7 zeros
///
/// The checksum covers the data of all records so far, so that a half-written record is never accepted.
struct WriteAheadLogDecoder: Sendable {
    private var checksum: UInt32 = 0

    /// The result of ``read(_:)``.
    struct Result {
        var records: [WriteAheadLogRecord] = []
        /// The number of bytes that were decoded.
        var count = 0
        /// The size of the next record in bytes, or of its beginning if the size isn't known yet; `nil` if no record
        /// follows.
        var next: Int?
    }

    /// Decodes all complete records in `bytes`, which continue where the last call ended.
    mutating func read(_ bytes: [UInt8]) -> Result {
        var result = Result()
        while true {
            var reader = ByteReader(bytes[result.count...])
            guard let length = try? reader.read(UInt64.self) else {
                result.next = 8
                return result
            }
            let size = Int(length & 0xff_ffff_ffff_ffff)
            // etcd creates files of zeros, and overwrites them.
            guard size > 0 else { return result }
            // If the highest bit is set, the next seven are the length of the padding.
            let padding = length >> 63 == 1 ? Int(length >> 56 & 7) : 0
            guard let bytes = try? reader.read(size), (try? reader.read(padding)) != nil else {
                result.next = 8 + size + padding
                return result
            }
            do {
                if let record = try read(bytes) { result.records.append(record) }
            } catch {
                // The record is only half written.
                return result
            }
            result.count += 8 + size + padding
        }
    }

    /// Decodes a `walpb.Record`; `nil` if only this decoder needs it, or its data can't be decoded.
    private mutating func read(_ bytes: ArraySlice<UInt8>) throws(ByteReadingError) -> WriteAheadLogRecord? {
        let fields = try ProtobufField.all(in: bytes)
        let (type, written, data) = (fields.number(1), fields.number(2), fields.bytes(3))
        // Each file begins with the checksum of the files before it.
        let isStart = type == 4
        let checksum = isStart ? UInt32(truncatingIfNeeded: written) : Checksum.of(data, seed: checksum)
        guard written == UInt64(checksum) else { throw .invalid("wrong checksum") }
        self.checksum = checksum
        // The record is complete. If it can't be decoded, the others still can.
        return isStart ? nil : try? WriteAheadLogRecord(type: type, data: data)
    }
}

extension WriteAheadLogRecord {
    /// Decodes the data of a record; `nil` if the type is unknown.
    fileprivate init?(type: UInt64, data: ArraySlice<UInt8>) throws(ByteReadingError) {
        if type == 2 {
            self = .entry(try RaftEntry(decoding: data))
            return
        }
        let fields = try ProtobufField.all(in: data)
        switch type {
        case 1: self = .metadata(member: fields.number(1), cluster: fields.number(2))
        case 3: self = .state(term: fields.number(1), vote: fields.number(2), commit: fields.number(3))
        case 5: self = .snapshot(index: fields.number(1), term: fields.number(2))
        default: return nil
        }
    }
}
