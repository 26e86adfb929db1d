import Essentials
import HTTP
import KeyValue

/// The arguments of a request, wherever the client has put them: in the query, in a form, or in a JSON body.
struct Arguments: Sendable {
    enum Value: Hashable, Sendable {
        /// Text from a query or a form, still percent-encoded.
        case encoded(ArraySlice<UInt8>)
        case text(Bytes)
        /// A JSON number, `true`, `false` or `null`, as it is written.
        case literal(String)
        /// A JSON array or object.
        case structure
    }

    struct Argument: Sendable {
        let name: String
        let value: Value
        let isInQuery: Bool
    }

    /// The reason why a body or an argument can't be read.
    struct Unreadable: Error {
        let reason: String
    }

    private(set) var all: [Argument] = []

    init() {}

    init(query: ArraySlice<UInt8>) { if !query.isEmpty { add(form: query, isInQuery: true) } }

    /// Adds the arguments in a body. Its content type counts only for a multipart form, because curl labels every other
    /// body as a form.
    mutating func add(body: Bytes, type: String?) throws(Unreadable) {
        if let type, type.lowercased().hasPrefix("multipart/") { return try add(parts: body) }
        let byteOrderMark: Bytes = [0xef, 0xbb, 0xbf]
        let content = body.dropFirst(body.starts(with: byteOrderMark) ? 3 : 0).drop { $0 <= 0x20 }
        guard let first = content.first, "{['\"".utf8.contains(first) else {
            // An editor or `echo` adds a newline.
            return add(
                form: content.dropLast(content.reversed().prefix { $0 == 0x0a || $0 == 0x0d }.count), isInQuery: false)
        }
        guard body.isText else { throw Unreadable(reason: "the body is not valid UTF-8") }
        let count = all.count
        do {
            let fields = try JSONDecoder().decode([String: Value].self, from: Data(content))
            all += fields.sorted { $0.key < $1.key }.map { Argument(name: $0.key, value: $0.value, isInQuery: false) }
        } catch DecodingError.typeMismatch {
            throw Unreadable(reason: "the body must be a JSON object")
        } catch {
            throw Unreadable(reason: "the body is not valid JSON")
        }
        guard all.count - count == Arguments.fieldCount(inObject: content) else {
            throw Unreadable(reason: "the body has a duplicate field")
        }
    }

    /// Counts the fields of a valid JSON object. The decoder would keep only one of two with the same name.
    private static func fieldCount(inObject bytes: ArraySlice<UInt8>) -> Int {
        var count = 0
        var depth = 0
        var isInString = false
        var isEscaped = false
        for byte in bytes {
            switch Unicode.Scalar(byte) {
            case _ where isEscaped: isEscaped = false
            case "\"": isInString.toggle()
            case "\\": isEscaped = true
            case _ where isInString: break
            case "{": depth += 1
            case "}": depth -= 1
            case ":" where depth == 1: count += 1
            default: break
            }
        }
        return count
    }

    private mutating func add(form: ArraySlice<UInt8>, isInQuery: Bool) {
        for pair in form.split(separator: UInt8(ascii: "&"), maxSplits: Arguments.countMax) {
            let name = pair.prefix { $0 != UInt8(ascii: "=") }
            all.append(
                Argument(
                    name: String(decoding: Bytes(percentEncoded: name) ?? Bytes(name), as: UTF8.self),
                    value: .encoded(pair.dropFirst(name.count + 1)), isInQuery: isInQuery))
        }
    }

    /// Adds the fields of a multipart form (RFC 7578). Its first line is the boundary.
    private mutating func add(parts body: Bytes) throws(Unreadable) {
        let unreadable = Unreadable(reason: "the multipart form is malformed")
        let boundary = body.prefix { $0 != 0x0d }
        guard (3...72).contains(boundary.count) else { throw unreadable }
        let parts = body.dropFirst(boundary.count).split(
            separator: [0x0d, 0x0a] + boundary, maxSplits: Arguments.countMax)
        guard parts.last?.starts(with: "--".utf8) == true else { throw unreadable }
        for part in parts.dropLast() {
            guard let gap = part.firstRange(of: "\r\n\r\n".utf8),
                let label = part[..<gap.lowerBound].firstRange(of: " name=".utf8)
            else { throw unreadable }
            let name = part[label.upperBound...].drop { $0 == UInt8(ascii: "\"") }.prefix { !"\";\r".utf8.contains($0) }
            all.append(
                Argument(
                    name: String(decoding: name, as: UTF8.self), value: .text(Bytes(part[gap.upperBound...])),
                    isInQuery: false))
        }
    }

    /// The largest number of arguments in a request.
    static let countMax = 1_000

    /// Returns an argument that must be a string; `nil` if it is missing.
    func bytes(_ name: String) throws(Unreadable) -> Bytes? { try value(name, allowsLiteral: false) }

    /// Returns an argument that may also be a JSON number or truth value; `nil` if it is missing.
    func text(_ name: String) throws(Unreadable) -> String? {
        try value(name, allowsLiteral: true).map { String(decoding: $0, as: UTF8.self) }
    }

    private func value(_ name: String, allowsLiteral: Bool) throws(Unreadable) -> Bytes? {
        var found: (bytes: Bytes, isInQuery: Bool)?
        for argument in all where argument.name == name {
            let bytes: Bytes
            switch argument.value {
            case .encoded(let text):
                // In a query or a form, a plus sign stands for a space.
                guard let decoded = Bytes(percentEncoded: text.map { $0 == UInt8(ascii: "+") ? 0x20 : $0 }) else {
                    throw Unreadable(reason: "invalid % in '\(name)', which must be written as %25")
                }
                bytes = decoded
            case .text(let text): bytes = text
            case .literal("null") where allowsLiteral: continue
            case .literal(let text) where allowsLiteral: bytes = Bytes(text.utf8)
            case .literal, .structure: throw Unreadable(reason: "'\(name)' must be a string")
            }
            // The body may repeat what the query says.
            if let found, found.bytes != bytes || found.isInQuery == argument.isInQuery {
                throw Unreadable(reason: "duplicate argument '\(name)'")
            }
            found = (bytes, argument.isInQuery)
        }
        return found?.bytes
    }
}

extension Arguments.Value: Decodable {
    init(from decoder: any Decoder) throws {
        let field = try decoder.singleValueContainer()
        do {
            self = field.decodeNil() ? .literal("null") : .text(Bytes(try field.decode(String.self).utf8))
        } catch DecodingError.typeMismatch {
            let literal =
                (try? field.decode(Int64.self).description) ?? (try? field.decode(Double.self).description)
                ?? (try? field.decode(Bool.self).description)
            self = literal.map { .literal($0) } ?? .structure
        }
    }

    /// Whether the value switches an option off: `0`, `false` or `null`, or an empty JSON string.
    var isOff: Bool {
        switch self {
        case .encoded(let text): ["0", "false"].contains(String(decoding: text, as: UTF8.self).lowercased())
        case .text(let text): ["", "0", "false"].contains(String(decoding: text, as: UTF8.self).lowercased())
        case .literal(let text): ["0", "false", "null"].contains(text)
        case .structure: false
        }
    }
}
