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
    package init?(percentEncoded text: some Sequence<UInt8>) {
        self = []
        var rest = [UInt8](text)[...]
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "%") else {
                append(byte)
                continue
            }
            let digits = rest.prefix(2).compactMap { Character(Unicode.Scalar($0)).hexDigitValue }
            guard digits.count == 2 else { return nil }
            append(UInt8(digits[0] << 4 | digits[1]))
            rest = rest.dropFirst(2)
        }
    }
}
