/// A place in a chunked body (RFC 9112, 7.1). It knows where a chunk's data ends, so that the data can be decoded in one
/// piece. It checks nothing: the decoder rejects a malformed body.
enum ChunkCursor {
    /// In the line before a chunk. `size` is the value of its digits so far.
    case sizeLine(size: Int, hasAllDigits: Bool)
    case data(left: Int)
    case lineEndAfterData
    case trailers

    static let start = ChunkCursor.sizeLine(size: 0, hasAllDigits: false)

    /// Moves past the data, or the line, with which `bytes` begin. Returns the number of bytes that it has passed.
    mutating func advance(in bytes: some Collection<UInt8>) -> Int {
        if case .data(let left) = self {
            let length = min(left, bytes.count)
            self = length == left ? .lineEndAfterData : .data(left: left - length)
            return length
        }
        var length = 0
        for byte in bytes {
            length += 1
            advance(past: byte)
            if byte == 0x0a { break }
        }
        return length
    }

    private mutating func advance(past byte: UInt8) {
        switch self {
        case .sizeLine(let size, _) where byte == 0x0a: self = size == 0 ? .trailers : .data(left: size)
        case .sizeLine(let size, hasAllDigits: false):
            let digit = byte.hexDigit.map(Int.init)
            // No body may be as large as the cap, which only prevents an overflow.
            self = .sizeLine(size: digit.map { min(size, 1 << 40) * 16 + $0 } ?? size, hasAllDigits: digit == nil)
        case .lineEndAfterData where byte == 0x0a: self = .start
        case .sizeLine, .data, .lineEndAfterData, .trailers: break
        }
    }
}
