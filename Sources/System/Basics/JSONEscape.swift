/// The escapes in a JSON string (RFC 8259, 7).
package enum JSONEscape {
    package static func isNeeded(for byte: UInt8) -> Bool { byte < 0x20 || byte == 0x22 || byte == 0x5c }

    /// Returns the escape for a byte that needs one.
    package static func text(for byte: UInt8) -> String {
        switch byte {
        case 0x08: "\\b"
        case 0x09: "\\t"
        case 0x0a: "\\n"
        case 0x0c: "\\f"
        case 0x0d: "\\r"
        case 0x22: "\\\""
        case 0x5c: "\\\\"
        default: (byte < 0x10 ? "\\u000" : "\\u00") + String(byte, radix: 16)
        }
    }

    /// Returns a text as a JSON string, with its quotes.
    package static func quoted(_ string: String) -> String {
        var bytes: [UInt8] = [0x22]
        for byte in string.utf8 {
            if isNeeded(for: byte) { bytes += text(for: byte).utf8 } else { bytes.append(byte) }
        }
        return String(decoding: bytes, as: UTF8.self) + "\""
    }
}
