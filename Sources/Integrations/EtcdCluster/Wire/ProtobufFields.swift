import ByteCoding

/// One field of a protobuf message.
struct ProtobufField {
    /// The number of the field in the message's definition.
    var id: UInt64
    /// The value of a number, an enumeration or a Boolean.
    var number: UInt64 = 0
    /// A text, bytes, or a message; `nil` for a number.
    var bytes: ArraySlice<UInt8>?

    /// Decodes a message.
    static func all(in message: ArraySlice<UInt8>) throws(ByteReadingError) -> [ProtobufField] {
        var fields: [ProtobufField] = []
        var reader = ByteReader(message)
        while reader.remaining > 0 { fields.append(try reader.readField()) }
        return fields
    }
}

/// The fields of a message. A missing one is 0 or empty. If one is repeated, the last value counts.
extension [ProtobufField] {
    func number(_ id: UInt64) -> UInt64 { last { $0.id == id }?.number ?? 0 }

    func bytes(_ id: UInt64) -> ArraySlice<UInt8> { last { $0.id == id }?.bytes ?? [] }

    func text(_ id: UInt64) -> String { String(decoding: bytes(id), as: UTF8.self) }

    /// All values of a repeated field.
    func all(_ id: UInt64) -> [ArraySlice<UInt8>] { compactMap { $0.id == id ? $0.bytes : nil } }
}

extension ByteReader<ArraySlice<UInt8>> {
    /// Reads the next field of a protobuf message.
    fileprivate mutating func readField() throws(ByteReadingError) -> ProtobufField {
        let tag = try readVarint()
        let id = tag >> 3
        guard id != 0 else { throw .invalid("protobuf field without a number") }
        return switch tag & 7 {
        case 0: ProtobufField(id: id, number: try readVarint())
        case 1: ProtobufField(id: id, number: try read())
        case 2: ProtobufField(id: id, bytes: try readCounted())
        case 5: ProtobufField(id: id, number: UInt64(try read(UInt32.self)))
        default: throw .invalid("unknown protobuf wire type \(tag & 7)")
        }
    }
}

extension ByteWriter {
    /// Writes a field that is a number, an enumeration or a Boolean.
    mutating func writeField(_ number: UInt64, _ value: UInt64) {
        writeVarint(number << 3)
        writeVarint(value)
    }

    /// Writes a field that is a text, bytes or a message.
    mutating func writeField(_ number: UInt64, _ value: some Collection<UInt8>) {
        writeVarint(number << 3 | 2)
        writeCounted(value)
    }
}
