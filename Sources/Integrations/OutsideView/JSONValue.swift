import Basics

/// A JSON value of any shape. Other programs' messages have fields that aren't known before, and come by the thousand:
/// `JSONDecoder` takes thirty times as long for them.
package enum JSONValue: Hashable, Sendable {
    case null
    case bool(Bool)
    case int(Int)
    /// A number that isn't whole, or is too large.
    case number(Double)
    case text(String)
    case list([JSONValue])
    /// The fields in the order in which they were written.
    case object([Field])

    package struct Field: Hashable, Sendable {
        package var name: String
        package var value: JSONValue

        package init(name: String, value: JSONValue) { (self.name, self.value) = (name, value) }
    }

    /// Parses a JSON text; `nil` if it is invalid, or nested more than ``depthMax`` times.
    package init?(_ text: some Collection<UInt8>) {
        let value = text.withContiguousStorageIfAvailable { JSONValue(parsing: $0) }
        guard let value = value ?? Array(text).withUnsafeBufferPointer({ JSONValue(parsing: $0) }) else { return nil }
        self = value
    }

    private init?(parsing text: UnsafeBufferPointer<UInt8>) {
        var parser = JSONParser(text: text)
        guard let value = parser.value(depth: 0), parser.isAtEnd else { return nil }
        self = value
    }

    package static let depthMax = 64

    /// The value of a field; `nil` if this is no object, or has no such field.
    package subscript(name: String) -> JSONValue? {
        guard case .object(let fields) = self else { return nil }
        return fields.last { $0.name == name }?.value
    }

    /// The value as a whole number, if it is one. Some languages write 7 as 7.0.
    package var int: Int? {
        switch self {
        case .int(let int): int
        case .number(let number): Int(exactly: number)
        default: nil
        }
    }
    package var bool: Bool? { if case .bool(let bool) = self { bool } else { nil } }
    package var string: String? { if case .text(let text) = self { text } else { nil } }
    package var list: [JSONValue]? { if case .list(let list) = self { list } else { nil } }

    /// The value as JSON, on one line.
    package var json: String {
        switch self {
        case .null: "null"
        case .bool, .int, .number: plainText
        case .text(let text): JSONEscape.quoted(text)
        case .list(let list): "[\(list.map(\.json).joined(separator: ","))]"
        case .object(let fields):
            "{\(fields.map { "\(JSONEscape.quoted($0.name)):\($0.value.json)" }.joined(separator: ","))}"
        }
    }

    /// The value as a short text, without names and brackets.
    package var plainText: String {
        switch self {
        case .null: ""
        case .bool(let bool): "\(bool)"
        case .int(let int): "\(int)"
        case .number(let number): int.map { "\($0)" } ?? "\(number)"
        case .text(let text): text
        case .list(let list): list.map(\.plainText).joined(separator: " ")
        case .object(let fields): fields.map(\.value.plainText).joined(separator: " ")
        }
    }
}

/// Parses a JSON text (RFC 8259).
private struct JSONParser {
    let text: UnsafeBufferPointer<UInt8>
    var position = 0

    private var next: UInt8? { position < text.count ? text[position] : nil }

    /// Whether only white space follows.
    var isAtEnd: Bool {
        mutating get {
            skipSpace()
            return position == text.count
        }
    }

    private mutating func skipSpace() {
        while let byte = next, byte == 0x20 || byte == 0x0a || byte == 0x0d || byte == 0x09 { position += 1 }
    }

    private mutating func skip(_ character: Unicode.Scalar) -> Bool {
        skipSpace()
        guard next == UInt8(ascii: character) else { return false }
        position += 1
        return true
    }

    mutating func value(depth: Int) -> JSONValue? {
        skipSpace()
        guard let first = next, depth < JSONValue.depthMax else { return nil }
        switch first {
        case UInt8(ascii: "\""): return string().map(JSONValue.text)
        case UInt8(ascii: "{"): return object(depth: depth)
        case UInt8(ascii: "["): return list(depth: depth)
        case UInt8(ascii: "t"): return word("true", .bool(true))
        case UInt8(ascii: "f"): return word("false", .bool(false))
        case UInt8(ascii: "n"): return word("null", .null)
        default: return number()
        }
    }

    private mutating func word(_ word: StaticString, _ value: JSONValue) -> JSONValue? {
        let end = position + word.utf8CodeUnitCount
        guard end <= text.count else { return nil }
        for offset in 0..<word.utf8CodeUnitCount where text[position + offset] != word.utf8Start[offset] { return nil }
        position = end
        return value
    }

    private mutating func object(depth: Int) -> JSONValue? {
        position += 1
        var fields: [JSONValue.Field] = []
        // As Foundation does, this accepts a comma at the end.
        while !skip("}") {
            guard next == UInt8(ascii: "\""), let name = string(), skip(":"), let value = value(depth: depth + 1) else {
                return nil
            }
            fields.append(JSONValue.Field(name: name, value: value))
            if !skip(",") { return skip("}") ? .object(fields) : nil }
        }
        return .object(fields)
    }

    private mutating func list(depth: Int) -> JSONValue? {
        position += 1
        var values: [JSONValue] = []
        while !skip("]") {
            guard let value = value(depth: depth + 1) else { return nil }
            values.append(value)
            if !skip(",") { return skip("]") ? .list(values) : nil }
        }
        return .list(values)
    }

    private mutating func number() -> JSONValue? {
        let start = position
        var isWhole = true
        while let byte = next {
            if byte < 0x30 || byte > 0x39 {
                guard [0x2b, 0x2d, 0x2e, 0x45, 0x65].contains(byte) else { break }
                // Only a minus at the beginning is part of a whole number.
                isWhole = isWhole && position == start && byte == UInt8(ascii: "-")
            }
            position += 1
        }
        let digits = String(decoding: text[start..<position], as: UTF8.self)
        if isWhole, let number = Int(digits) { return .int(number) }
        return Double(digits).map(JSONValue.number)
    }

    private mutating func string() -> String? {
        position += 1
        let start = position
        while let byte = next, byte != UInt8(ascii: "\""), byte != UInt8(ascii: "\\"), byte >= 0x20 { position += 1 }
        if next == UInt8(ascii: "\"") {
            position += 1
            return String(decoding: text[start..<position - 1], as: UTF8.self)
        }
        var units = Array(text[start..<position])
        while let byte = next, byte >= 0x20 {
            position += 1
            if byte == UInt8(ascii: "\"") { return String(decoding: units, as: UTF8.self) }
            if byte != UInt8(ascii: "\\") {
                units.append(byte)
            } else if let character = escaped() {
                units += Array(String(character).utf8)
            } else {
                return nil
            }
        }
        return nil
    }

    private mutating func escaped() -> Unicode.Scalar? {
        guard let byte = next else { return nil }
        position += 1
        switch byte {
        case UInt8(ascii: "n"): return "\n"
        case UInt8(ascii: "t"): return "\t"
        case UInt8(ascii: "r"): return "\r"
        case UInt8(ascii: "b"): return "\u{8}"
        case UInt8(ascii: "f"): return "\u{c}"
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): return Unicode.Scalar(byte)
        case UInt8(ascii: "u"): return unicode()
        default: return nil
        }
    }

    /// Parses the four digits after `\u`, and the second half of a surrogate pair.
    private mutating func unicode() -> Unicode.Scalar? {
        guard let unit = hexadecimal() else { return nil }
        guard 0xd800...0xdbff ~= unit else { return Unicode.Scalar(unit) ?? "\u{fffd}" }
        let second = position
        guard next == UInt8(ascii: "\\"), position + 1 < text.count, text[position + 1] == UInt8(ascii: "u") else {
            return "\u{fffd}"
        }
        position += 2
        guard let low = hexadecimal() else { return nil }
        if 0xdc00...0xdfff ~= low { return Unicode.Scalar(0x10000 + (unit - 0xd800) << 10 + (low - 0xdc00)) }
        position = second
        return "\u{fffd}"
    }

    private mutating func hexadecimal() -> UInt32? {
        guard position + 4 <= text.count else { return nil }
        defer { position += 4 }
        var value: UInt32 = 0
        for byte in text[position..<position + 4] {
            guard let digit = Character(Unicode.Scalar(byte)).hexDigitValue else { return nil }
            value = value << 4 + UInt32(digit)
        }
        return value
    }
}
