private let unreserved = Set("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~".utf8)

extension [UInt8] {
    /// Whether the bytes are valid UTF-8.
    package var isText: Bool {
        guard #available(macOS 26, *) else { return String(validating: self, as: UTF8.self) != nil }
        return (try? UTF8Span(validating: span)) != nil
    }

    /// The bytes, encoded for a URL.
    package var percentEncoded: String {
        let digits = [UInt8]("0123456789ABCDEF".utf8)
        let encoded = flatMap { byte -> [UInt8] in
            unreserved.contains(byte) ? [byte] : [UInt8(ascii: "%"), digits[Int(byte >> 4)], digits[Int(byte & 15)]]
        }
        return String(decoding: encoded, as: UTF8.self)
    }

    /// Decodes a part of a URL. Returns `nil` if a % isn't followed by two hexadecimal digits.
    ///
    /// It is inlined, because a generic collection from another module would cost ten times as much for each byte.
    @inlinable
    package init?(percentEncoded text: some Collection<UInt8>) {
        self.init(decodingPercents: [UInt8](text))
    }

    @usableFromInline
    init?(decodingPercents text: [UInt8]) {
        guard text.contains(UInt8(ascii: "%")) else {
            self = text
            return
        }
        self = []
        reserveCapacity(text.count)
        var rest = text.makeIterator()
        while let byte = rest.next() {
            guard byte == UInt8(ascii: "%") else {
                append(byte)
                continue
            }
            guard let high = rest.next()?.hexDigit, let low = rest.next()?.hexDigit else { return nil }
            append(high << 4 | low)
        }
    }
}

extension UInt8 {
    /// The value of a hexadecimal digit in ASCII; `nil` for any other byte.
    var hexDigit: UInt8? {
        switch self {
        case 0x30...0x39: self - 0x30
        case 0x41...0x46, 0x61...0x66: (self & 7) + 9
        default: nil
        }
    }
}
