import ByteCoding
import Platform

/// A frame of the log: the data that one sync makes durable, as a whole or not at all.
///
/// ```
/// ┌──────────────┬──────────────┬───────────────┬──────────────┬─────────┬─────────┐
/// │ length  u32  │ number  u32  │ checksum u32  │ header's u32 │ payload │ padding │
/// └──────────────┴──────────────┴───────────────┴──────────────┴─────────┴─────────┘
///   of the payload  of the frame   of payload      checksum                 0xA5, 1 to 16 bytes
///                                  and padding
/// ```
///
/// Frames start at multiples of 16 bytes, so that a header is always within one sector. They end with a byte that isn't
/// zero. A disk writes a sector as a whole or not at all. A wrong header is therefore damage. A wrong payload is the
/// result of a crash only if one of its sectors is missing: beyond the end of the file, or all zeros
/// (``SegmentFormat``). The header's checksum includes the frame's position, so that an old frame in another place is
/// invalid.
enum RecordFrame {
    static let headerSize = 16
    static let alignment = 16
    static let sectorSize = 512
    static let padding: UInt8 = 0xa5
    /// The maximum size of a payload in bytes. A header with a larger one is invalid.
    static let payloadMax = 1 << 30

    /// Returns the size of a frame whose payload has `length` bytes. At least one byte is padding.
    static func size(payload length: Int) -> Int { headerSize + (length / alignment + 1) * alignment }

    /// Returns the frame of `payload`, for `offset` in the file `segment`.
    static func encoded(_ payload: [UInt8], number: UInt64, segment: UInt64, offset: Int) -> [UInt8] {
        var writer = ByteWriter()
        begin(&writer)
        writer.bytes += payload
        finish(&writer, number: number, segment: segment, offset: offset)
        return writer.bytes
    }

    /// Prepares `writer` for the payload of a frame. Its former contents are removed, and their memory is reused.
    static func begin(_ writer: inout ByteWriter<[UInt8]>) {
        writer.bytes.removeAll(keepingCapacity: true)
        writer.bytes.append(contentsOf: repeatElement(0, count: headerSize))
    }

    /// Completes a frame that ``begin(_:)`` has started, for `offset` in the file `segment`.
    static func finish(_ writer: inout ByteWriter<[UInt8]>, number: UInt64, segment: UInt64, offset: Int) {
        let length = writer.bytes.count - headerSize
        precondition(length <= payloadMax, "a frame holds at most \(payloadMax) bytes, not \(length)")
        let size = size(payload: length)
        writer.bytes.append(contentsOf: repeatElement(padding, count: size - writer.bytes.count))
        var header = ByteWriter()
        header.write(UInt32(length))
        header.write(UInt32(truncatingIfNeeded: number))
        header.write(Checksum.of(writer.bytes[headerSize...]))
        header.write(headerChecksum(header.bytes[...], segment: segment, offset: offset))
        writer.bytes.replaceSubrange(..<headerSize, with: header.bytes)
    }

    /// The result of reading at an offset of a file.
    enum Reading: Equatable {
        /// A valid frame, and the offset after it.
        case frame(payload: ArraySlice<UInt8>, number: UInt32, next: Int)
        /// The end of the file, or only zeros from here on.
        case end
        /// A frame that a crash has left incomplete, and how that was recognized.
        case torn(reason: String)
        /// Damage that a crash can't cause.
        case damaged(reason: String)
    }

    /// Reads the frame at `offset` of a file.
    static func read(_ file: [UInt8], at offset: Int, segment: UInt64) -> Reading {
        let left = file.count - offset
        let header = file[offset..<offset + min(left, headerSize)]
        if header.isAllZeros { return readZeros(file, at: offset, segment: segment) }
        guard left >= headerSize else { return .torn(reason: "the file ends within a header") }
        guard let (length, number, checksum) = parse(header, segment: segment, offset: offset) else {
            return .damaged(reason: "wrong checksum in the header")
        }
        let size = size(payload: length)
        guard left >= size else { return .torn(reason: "the file ends within a frame") }
        let body = file[offset + headerSize..<offset + size]
        guard Checksum.of(body) == checksum else {
            return readWrongBody(file, offset..<offset + size, segment: segment)
        }
        return .frame(payload: body.prefix(length), number: number, next: offset + size)
    }

    /// Whether there is a complete, valid frame at `offset` or after it.
    static func isAnyFrame(in file: [UInt8], from offset: Int, segment: UInt64) -> Bool {
        // Usually, only the unused end of the file follows.
        guard !file.dropFirst(offset).isAllZeros else { return false }
        var index = offset
        while index + headerSize <= file.count {
            if let (length, _, checksum) = parse(file[index..<index + headerSize], segment: segment, offset: index) {
                let end = index + size(payload: length)
                if end <= file.count, Checksum.of(file[index + headerSize..<end]) == checksum { return true }
            }
            index += alignment
        }
        return false
    }

    private static func readZeros(_ file: [UInt8], at offset: Int, segment: UInt64) -> Reading {
        guard !file[offset...].isAllZeros else { return .end }
        if isAnyFrame(in: file, from: offset, segment: segment) {
            return .damaged(reason: "zeros in place of a frame, before valid frames")
        }
        return .torn(reason: "a frame's first sector is missing")
    }

    private static func readWrongBody(_ file: [UInt8], _ range: Range<Int>, segment: UInt64) -> Reading {
        if isAnyFrame(in: file, from: range.upperBound, segment: segment) {
            return .damaged(reason: "wrong checksum in a frame, before valid frames")
        }
        // The header's sector was written. A later one is missing if it contains only zeros.
        var sector = (range.lowerBound / sectorSize + 1) * sectorSize
        while sector < range.upperBound {
            let end = min(sector + sectorSize, range.upperBound)
            if file[sector..<end].isAllZeros {
                return .torn(reason: "a sector of the last frame is missing")
            }
            sector = end
        }
        return .damaged(reason: "wrong checksum in the last frame, though no sector is missing")
    }

    /// Returns the fields of a header; `nil` if it is invalid.
    private static func parse(
        _ header: ArraySlice<UInt8>, segment: UInt64, offset: Int
    ) -> (length: Int, number: UInt32, checksum: UInt32)? {
        var reader = ByteReader(header)
        guard let length = try? reader.read(UInt32.self), let number = try? reader.read(UInt32.self),
            let checksum = try? reader.read(UInt32.self), let own = try? reader.read(UInt32.self),
            own == headerChecksum(header.prefix(12), segment: segment, offset: offset), length <= payloadMax
        else { return nil }
        return (Int(length), number, checksum)
    }

    private static func headerChecksum(_ fields: ArraySlice<UInt8>, segment: UInt64, offset: Int) -> UInt32 {
        var index = ByteWriter()
        index.write(segment)
        index.write(UInt64(offset))
        return Checksum.of(fields, seed: Checksum.of(index.bytes))
    }
}

extension ArraySlice<UInt8> {
    /// Whether all bytes are zero. A file may end with millions of zeros, so the C library compares them.
    fileprivate var isAllZeros: Bool {
        withUnsafeBytes { bytes in
            guard let start = bytes.baseAddress, let first = bytes.first else { return true }
            return first == 0 && memcmp(start, start + 1, bytes.count - 1) == 0
        }
    }
}
