import ByteCoding

// The binary format of commands in log entries: a byte for the version, a byte for the operation and the tick, and the
// fields.

extension SessionCommand: ByteCodable {
    private static let version: UInt8 = 1
    /// The flag for a tick, in the same byte as the operation's code.
    private static let tick: UInt8 = 0x80

    private enum Code: UInt8 {
        case set = 1
        case delete
        case increment
        case compareAndSet
        case setIfAbsent
    }

    /// Returns the command's binary form.
    package func encoded() -> Bytes {
        var writer = ByteWriter()
        // Enough for the version, the code, and all counts and numbers, so that the buffer doesn't have to grow.
        writer.bytes.reserveCapacity(52 + client.utf8.count + operation.bytes)
        write(to: &writer)
        return writer.bytes
    }

    /// Decodes a command.
    ///
    /// - Throws: ``ByteReadingError`` unless `bytes` are exactly one command.
    package init(decoding bytes: Bytes) throws(ByteReadingError) { try self.init(decoding: bytes[...]) }

    package func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(SessionCommand.version)
        let code: Code =
            switch operation {
            case .set: .set
            case .delete: .delete
            case .increment: .increment
            case .compareAndSet: .compareAndSet
            case .setIfAbsent: .setIfAbsent
            }
        writer.write(code.rawValue | (isTick ? SessionCommand.tick : 0))
        writer.write(client)
        writer.writeVarint(sequence)
        writer.writeVarint(firstIncomplete)
        writer.writeCounted(operation.key)
        switch operation {
        case .set(_, let value), .setIfAbsent(_, let value): writer.writeCounted(value)
        case .delete: break
        case .increment(_, let amount): writer.write(UInt64(bitPattern: amount))
        case .compareAndSet(_, let old, let new):
            writer.writeCounted(old)
            writer.writeCounted(new)
        }
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let version = try reader.readByte()
        guard version == SessionCommand.version else { throw .unknownVersion(version) }
        let first = try reader.readByte()
        guard let code = Code(rawValue: first & ~SessionCommand.tick) else { throw .invalid("unknown operation") }
        client = try reader.read()
        sequence = try reader.readVarint()
        firstIncomplete = try reader.readVarint()
        let key = try reader.readBytes()
        operation =
            switch code {
            case .set: .set(key: key, value: try reader.readBytes())
            case .setIfAbsent: .setIfAbsent(key: key, value: try reader.readBytes())
            case .delete: .delete(key: key)
            case .increment: .increment(key: key, by: Int64(bitPattern: try reader.read()))
            case .compareAndSet: .compareAndSet(key: key, old: try reader.readBytes(), new: try reader.readBytes())
            }
        isTick = first & SessionCommand.tick != 0
    }
}
