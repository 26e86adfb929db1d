/// A value with a binary form, which is the same in the log, in snapshots and on connections.
public protocol ByteCodable {
    /// Appends the value.
    func write<Output>(to writer: inout ByteWriter<Output>)
    /// Reads a value that ``write(to:)`` has written. The input may be any bytes.
    init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError)
}

extension ByteCodable {
    /// The binary form on its own.
    @inlinable
    public func encoded() -> [UInt8] {
        var writer = ByteWriter()
        write(to: &writer)
        return writer.bytes
    }

    /// Decodes a value.
    ///
    /// - Throws: ``ByteReadingError`` unless `bytes` are exactly one valid value.
    @inlinable
    public init(decoding bytes: ArraySlice<UInt8>) throws(ByteReadingError) {
        // Reading from an array would count its references at each step.
        self = try bytes.withUnsafeBufferPointer { buffer throws(ByteReadingError) in
            var reader = ByteReader(UnsafeRawBufferPointer(buffer)[...])
            let value: Self = try reader.read()
            try reader.finish()
            return value
        }
    }

    @inlinable
    public init(decoding bytes: [UInt8]) throws(ByteReadingError) { try self.init(decoding: bytes[...]) }
}

/// Numbers of fixed width.
extension ByteCodable where Self: FixedWidthInteger {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        withUnsafeBytes(of: littleEndian) { writer.bytes.append(contentsOf: $0) }
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let bytes = try reader.read(Self.bitWidth / 8)
        self = 0
        for index in 0..<bytes.count { self |= Self(bytes[bytes.startIndex + index]) << Self(8 * index) }
    }
}

extension UInt32: ByteCodable {}
extension UInt64: ByteCodable {}

extension Bool: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) { writer.write(self ? 1 : 0 as UInt8) }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let byte = try reader.readByte()
        guard byte <= 1 else { throw .invalid("invalid boolean") }
        self = byte == 1
    }
}

extension String: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) { writer.writeCounted(utf8) }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        // This takes a quarter of the time of `String(validating:as:)`.
        let text = try reader.readCounted().withContiguousStorageIfAvailable { bytes -> String? in
            guard #available(macOS 26, *) else { return String(validating: bytes, as: UTF8.self) }
            guard let text = try? UTF8Span(validating: bytes.span) else { return nil }
            return String(copying: text)
        }
        guard let text = text ?? nil else { throw .invalid("invalid text") }
        self = text
    }
}

/// Enumerations whose cases have names.
extension ByteCodable where Self: RawRepresentable<String> {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) { writer.write(rawValue) }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let name: String = try reader.read()
        guard let value = Self(rawValue: name) else { throw .invalid("unknown name") }
        self = value
    }
}

extension Array: ByteCodable where Element: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.writeSize(count)
        for element in self { writer.write(element) }
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self = try reader.readList(max: .max)
    }
}
