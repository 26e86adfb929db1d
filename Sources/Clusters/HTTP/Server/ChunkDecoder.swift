import NIOCore

/// Decodes a chunked body (RFC 9112, 7.1). It drops chunk extensions and trailers as they arrive, and keeps no bytes.
///
/// SwiftNIO's decoder has no limit for extensions, collects the blanks of a trailer, and rejects a blank before an
/// extension.
struct ChunkDecoder {
    private enum Place {
        case size(digits: Int), blanksAfterSize, extensions, quoted, escaped, sizeLineFeed
        case data, dataReturn, dataLineFeed
        case trailerStart, trailerName, trailerValue, trailerLineFeed, lastLineFeed
    }

    private let limits: HeadLimits
    private var place = Place.size(digits: 0)
    /// The number of bytes of the current chunk that haven't arrived.
    private var size = 0
    /// The number of bytes that extensions and trailers may still have.
    private var room: Int

    /// No body may be as large as this, so a larger size is cut to prevent an overflow.
    private static let sizeMax = 1 << 40
    /// Further digits of a size count like an extension.
    private static let digitsMax = 16

    /// - Parameter headersSize: The bytes of the request's headers, which count towards the same limit.
    init(limits: HeadLimits, headersSize: Int) {
        self.limits = limits
        room = limits.headers - headersSize
    }

    /// Consumes bytes up to the end of the next part. Returns `nil` if more bytes are needed.
    mutating func next(from bytes: inout ByteBuffer) throws(HTTPError) -> RequestPart? {
        if case .data = place {
            guard bytes.readableBytes > 0 else { return nil }
            let piece = bytes.readSlice(upTo: size)
            size -= piece.readableBytes
            if size == 0 { place = .dataReturn }
            return .body(piece)
        }
        while let byte = bytes.readInteger(as: UInt8.self) {
            if let part = try advance(past: byte) { return part }
        }
        return nil
    }

    private mutating func advance(past byte: UInt8) throws(HTTPError) -> RequestPart? {
        if case .size(let digits) = place, let digit = byte.hexDigit {
            size = min(size * 16 + Int(digit), ChunkDecoder.sizeMax)
            place = .size(digits: digits + 1)
            if digits >= ChunkDecoder.digitsMax { try drop(movingTo: place) }
            return nil
        }
        switch (place, byte) {
        case (.size(1...), .carriageReturn), (.extensions, .carriageReturn): place = .sizeLineFeed
        case (.size(1...), _) where byte.isBlank: try drop(movingTo: .blanksAfterSize)
        case (.blanksAfterSize, _) where byte.isBlank: try drop(movingTo: .blanksAfterSize)
        case (.size(1...), UInt8(ascii: ";")), (.blanksAfterSize, UInt8(ascii: ";")): try drop(movingTo: .extensions)
        // A proxy might read on after a line break in quotation marks, so it is an error.
        case (.extensions, UInt8(ascii: "\"")): try drop(movingTo: .quoted)
        case (.quoted, UInt8(ascii: "\"")): try drop(movingTo: .extensions)
        case (.quoted, UInt8(ascii: "\\")): try drop(movingTo: .escaped)
        case (.quoted, _) where byte.isFieldText: try drop(movingTo: .quoted)
        case (.escaped, _) where byte.isFieldText: try drop(movingTo: .quoted)
        case (.extensions, _) where byte.isFieldText: try drop(movingTo: .extensions)
        case (.sizeLineFeed, .lineFeed):
            place = size == 0 ? .trailerStart : .data
            return .chunkSize(size)
        case (.dataReturn, .carriageReturn): place = .dataLineFeed
        case (.dataLineFeed, .lineFeed): place = .size(digits: 0)
        case (.trailerStart, .carriageReturn): place = .lastLineFeed
        case (.trailerStart, _) where byte.isInToken: try drop(movingTo: .trailerName)
        case (.trailerName, _) where byte.isInToken: try drop(movingTo: .trailerName)
        case (.trailerName, UInt8(ascii: ":")): try drop(movingTo: .trailerValue)
        case (.trailerValue, _) where byte.isFieldText: try drop(movingTo: .trailerValue)
        case (.trailerValue, .carriageReturn): try drop(movingTo: .trailerLineFeed)
        case (.trailerLineFeed, .lineFeed): try drop(movingTo: .trailerStart)
        case (.lastLineFeed, .lineFeed): return .end
        default: throw .malformedChunks
        }
        return nil
    }

    /// Counts a byte of an extension or a trailer.
    private mutating func drop(movingTo next: Place) throws(HTTPError) {
        guard room > 0 else { throw .headersTooLong(limits) }
        room -= 1
        place = next
    }
}

extension UInt8 {
    static let carriageReturn = UInt8(ascii: "\r")
    static let lineFeed = UInt8(ascii: "\n")

    var isBlank: Bool { self == UInt8(ascii: " ") || self == UInt8(ascii: "\t") }

    /// Whether the value of a field may have this byte (RFC 9110, 5.5).
    fileprivate var isFieldText: Bool { isBlank || self > 0x20 && self != 0x7f }

    /// Whether the name of a field may have this byte (RFC 9110, 5.6.2).
    fileprivate var isInToken: Bool { (0x21...0x7e).contains(self) && !#""(),/:;<=>?@[\]{}"#.utf8.contains(self) }
}
