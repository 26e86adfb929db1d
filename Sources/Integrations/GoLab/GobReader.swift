import Basics
import OutsideView

/// Reads values of Go's encoding `gob`, in which `labrpc` sends messages. A value comes with the definitions of its types,
/// so that the program that has written it needn't be known.
///
/// A reader remembers the types that it has read. gob leaves out fields that are 0, empty or `nil`; this reader returns
/// them.
struct GobReader {
    private indirect enum Kind {
        case bool, int, uint, float, bytes, text, complex, interface
        /// The elements' type.
        case list(Int)
        case map(key: Int, value: Int)
        case structure([(name: String, type: Int)])
        /// A type with an encoding of its own.
        case own
    }

    /// An invalid or unsupported gob.
    private struct Invalid: Error {}

    /// Types by their numbers. gob describes all other types by these.
    private var types: [Int: Kind] = [
        1: .bool, 2: .int, 3: .uint, 4: .float, 5: .bytes, 6: .text, 7: .complex, 8: .interface,
        GobReader.definition: .structure([
            ("array", 17), ("slice", 19), ("structure", 20), ("map", 23), ("own", 24), ("own", 24), ("own", 24),
        ]),
        17: .structure([("common", 18), ("element", 2), ("count", 2)]),
        18: .structure([("name", 6), ("number", 2)]),
        19: .structure([("common", 18), ("element", 2)]),
        20: .structure([("common", 18), ("fields", 22)]),
        21: .structure([("name", 6), ("type", 2)]),
        22: .list(21),
        23: .structure([("common", 18), ("key", 2), ("value", 2)]),
        24: .structure([("common", 18)]),
    ]
    private var bytes: ArraySlice<UInt8> = []
    /// The end of the message that contains the next byte. A gob is a sequence of messages, each with its length.
    private var end = 0

    /// The type of a type's definition.
    private static let definition = 16
    private static let depthMax = 48
    /// The zero of a type that contains itself ends here.
    private static let zeroDepthMax = 4

    /// Returns the value that `gob` contains; `nil` if it is invalid, or if the definition of a type is missing.
    mutating func value(_ gob: some Collection<UInt8>) -> JSONValue? {
        bytes = ArraySlice(gob)
        end = bytes.startIndex
        return try? value(of: nextType(), depth: 0)
    }

    /// Reads definitions of types without a value after them.
    mutating func learnTypes(_ gob: some Collection<UInt8>) {
        bytes = ArraySlice(gob)
        end = bytes.startIndex
        _ = try? nextType()
    }

    // MARK: - Types

    /// Reads the definitions that come before a value. Returns the value's type.
    private mutating func nextType() throws -> Int {
        while true {
            if bytes.startIndex >= end { end = try bytes.startIndex + length() }
            let number = try int()
            if number >= 0 { return number }
            guard number > Int.min, case .object(let fields)? = try structure(GobReader.definition, depth: 0),
                let field = fields.first
            else { throw Invalid() }
            types[-number] = try GobReader.kind(field.name, field.value)
            // In an interface, the length of the value's next part follows.
            if bytes.startIndex < end { _ = try uint() }
        }
    }

    private static func kind(_ name: String, _ value: JSONValue) throws -> Kind {
        switch name {
        case "array", "slice": return .list(value["element"]?.int ?? 0)
        case "map": return .map(key: value["key"]?.int ?? 0, value: value["value"]?.int ?? 0)
        case "structure":
            return .structure(
                (value["fields"]?.list ?? []).map { ($0["name"]?.string ?? "", $0["type"]?.int ?? 0) })
        case "own": return .own
        default: throw Invalid()
        }
    }

    // MARK: - Values

    private mutating func value(of type: Int, depth: Int) throws -> JSONValue {
        if case .structure? = types[type] { return try structure(type, depth: depth) ?? .null }
        // Any other value has a zero before it.
        guard try uint() == 0 else { throw Invalid() }
        return try element(of: type, depth: depth)
    }

    private mutating func element(of type: Int, depth: Int) throws -> JSONValue {
        guard depth < GobReader.depthMax, let kind = types[type] else { throw Invalid() }
        switch kind {
        case .bool: return .bool(try uint() != 0)
        case .int: return .int(try int())
        case .uint:
            let number = try uint()
            return Int(exactly: number).map(JSONValue.int) ?? .number(Double(number))
        case .float: return .number(try float())
        case .complex: return .list([.number(try float()), .number(try float())])
        case .text: return .text(String(decoding: try data(), as: UTF8.self))
        case .bytes: return .text(GobReader.text(of: try data()))
        // The same value can have other bytes each time.
        case .own: return .text("encoded value of \(try data().count) bytes")
        case .interface: return try interface(depth: depth)
        case .structure: return try structure(type, depth: depth) ?? .null
        case .list(let element):
            return .list(try (0..<length()).map { _ in try self.element(of: element, depth: depth + 1) })
        case .map(let key, let value):
            let fields = try (0..<length()).map { _ in
                let name = try element(of: key, depth: depth + 1).plainText
                return JSONValue.Field(name: name, value: try element(of: value, depth: depth + 1))
            }
            // Go writes them in another order each time.
            return .object(fields.sorted { $0.name < $1.name })
        }
    }

    /// Returns all fields of a structure, or only those that are there if it defines a type.
    private mutating func structure(_ type: Int, depth: Int) throws -> JSONValue? {
        guard depth < GobReader.depthMax, case .structure(let known)? = types[type] else { throw Invalid() }
        let isDefinition = type == GobReader.definition
        var fields: [JSONValue.Field] = []
        var next = 0
        while true {
            let step = Int(clamping: try uint())
            guard step <= known.count - next else { throw Invalid() }
            let place = step == 0 ? known.count : next + step - 1
            if !isDefinition {
                for field in known[next..<place] {
                    fields.append(JSONValue.Field(name: field.name, value: zero(of: field.type)))
                }
            }
            guard step > 0 else { return .object(fields) }
            let (name, type) = known[place]
            fields.append(JSONValue.Field(name: name, value: try element(of: type, depth: depth + 1)))
            next = place + 1
        }
    }

    private mutating func interface(depth: Int) throws -> JSONValue {
        // The name of the concrete type, which is empty for nil.
        guard try !data().isEmpty else { return .null }
        let type = try nextType()
        _ = try uint()
        return try value(of: type, depth: depth + 1)
    }

    private func zero(of type: Int, depth: Int = 0) -> JSONValue {
        switch types[type] {
        case .bool: .bool(false)
        case .int, .uint: .int(0)
        case .float: .number(0)
        case .text, .bytes, .own: .text("")
        case .list: .list([])
        case .map: .object([])
        case .structure(let fields) where depth < GobReader.zeroDepthMax:
            .object(fields.map { JSONValue.Field(name: $0.name, value: zero(of: $0.type, depth: depth + 1)) })
        case .structure, .complex, .interface, nil: .null
        }
    }

    /// Returns bytes as text if they are readable, or else their number and a hash.
    private static func text(of data: ArraySlice<UInt8>) -> String {
        if let text = String(validating: data, as: UTF8.self), text.unicodeScalars.allSatisfy({ $0.value >= 0x20 }) {
            return text
        }
        return "\(data.count) bytes #\(String(FNV1a.hash(data), radix: 16))"
    }

    // MARK: - Numbers

    private mutating func byte() throws -> UInt8 {
        guard let byte = bytes.popFirst() else { throw Invalid() }
        return byte
    }

    private mutating func uint() throws -> UInt64 {
        let first = try byte()
        if first < 128 { return UInt64(first) }
        let count = 256 - Int(first)
        guard count <= 8 else { throw Invalid() }
        var number: UInt64 = 0
        for _ in 0..<count { number = number << 8 | UInt64(try byte()) }
        return number
    }

    /// The lowest bit is the sign.
    private mutating func int() throws -> Int {
        let number = try uint()
        return Int(truncatingIfNeeded: number & 1 == 1 ? ~(number >> 1) : number >> 1)
    }

    /// The bytes are in reverse order, because the last ones are often 0.
    private mutating func float() throws -> Double { Double(bitPattern: try uint().byteSwapped) }

    /// Reads the number of elements or bytes that follow. Each has at least one byte.
    private mutating func length() throws -> Int {
        guard let count = Int(exactly: try uint()), count <= bytes.count else { throw Invalid() }
        return count
    }

    private mutating func data() throws -> ArraySlice<UInt8> {
        let count = try length()
        defer { bytes = bytes.dropFirst(count) }
        return bytes.prefix(count)
    }
}
