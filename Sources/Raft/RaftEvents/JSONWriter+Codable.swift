import Basics

/// Encodes events as JSON, with the same bytes as Foundation's `JSONEncoder` with sorted keys and unescaped slashes.
///
/// That encoder builds a tree of dictionaries, and tests each value for special types, which takes most of its time. This
/// one writes each value at once, and then sorts the fields of an object in place. It has no nested containers, because
/// no event needs them. With Foundation's encoder, `--trace` falls behind a load of 2,000 writes per second.
///
/// Its properties go without checks of exclusive access, which took a quarter of its time. No access to one of them lasts
/// while a value encodes itself.
package final class JSONWriter {
    /// The encoded bytes.
    @exclusivity(unchecked) package var bytes: [UInt8] = []
    /// The fields of all open objects, the innermost last.
    @exclusivity(unchecked) private var fields: [Field] = []
    /// The kind of the innermost open value, as soon as it has asked for a container.
    @exclusivity(unchecked) private var shape = Shape.unknown
    /// The number of elements in the innermost open array.
    @exclusivity(unchecked) private var elementCount = 0
    @exclusivity(unchecked) private var unsorted: [UInt8] = []

    private enum Shape {
        case unknown, single, array, object
    }

    /// The place of `"key":value` in ``bytes``.
    private struct Field {
        let start: Int
        /// The offset of the key's closing quotation mark.
        let keyEnd: Int
        /// The first eight bytes of the key, which decide most comparisons.
        let rank: UInt64
        var end = 0
    }

    package init() {}

    /// Appends `value` to ``bytes``.
    package func write(_ value: some Encodable) throws {
        let outerShape = shape
        let outerCount = elementCount
        let firstField = fields.count
        shape = .unknown
        defer {
            shape = outerShape
            elementCount = outerCount
            if fields.count > firstField { fields.removeLast(fields.count - firstField) }
        }
        try value.encode(to: self)
        switch shape {
        case .single: break
        case .array: bytes.append(UInt8(ascii: "]"))
        case .object, .unknown: closeObject(from: firstField)
        }
    }

    private func beginField(_ key: String) {
        let start = bytes.count
        write(string: key)
        var rank: UInt64 = 0
        for index in start + 1..<start + 9 { rank = rank << 8 | (index < bytes.count - 1 ? UInt64(bytes[index]) : 0) }
        fields.append(Field(start: start, keyEnd: bytes.count - 1, rank: rank))
        bytes.append(UInt8(ascii: ":"))
    }

    /// Sorts the fields from `first` on, and puts them into braces. Of two fields with the same key, the later one stays.
    private func closeObject(from first: Int) {
        let start = first < fields.count ? fields[first].start : bytes.count
        for index in first..<fields.count {
            fields[index].end = index + 1 < fields.count ? fields[index + 1].start : bytes.count
        }
        // An insertion sort is stable, and the fastest for so few.
        for index in first..<fields.count {
            var place = index
            while place > first, precedes(fields[place], fields[place - 1]) {
                fields.swapAt(place, place - 1)
                place -= 1
            }
        }
        unsorted.removeAll(keepingCapacity: true)
        unsorted += bytes[start...]
        bytes.removeLast(unsorted.count)
        bytes.append(UInt8(ascii: "{"))
        for index in first..<fields.count {
            let field = fields[index]
            if index + 1 < fields.count, isSameKey(field, fields[index + 1], offset: start) { continue }
            if bytes.count > start + 1 { bytes.append(UInt8(ascii: ",")) }
            bytes += unsorted[field.start - start..<field.end - start]
        }
        bytes.append(UInt8(ascii: "}"))
    }

    private func precedes(_ one: Field, _ other: Field) -> Bool {
        guard one.rank == other.rank else { return one.rank < other.rank }
        return bytes[one.start..<one.keyEnd].lexicographicallyPrecedes(bytes[other.start..<other.keyEnd])
    }

    private func isSameKey(_ one: Field, _ other: Field, offset: Int) -> Bool {
        one.rank == other.rank
            && unsorted[one.start - offset..<one.keyEnd - offset]
                == unsorted[other.start - offset..<other.keyEnd - offset]
    }

    // MARK: - Single values

    private func write(string: String) {
        var string = string
        bytes.append(UInt8(ascii: "\""))
        string.withUTF8 { text in
            var start = 0
            for (index, byte) in text.enumerated() where byte < 0x20 || byte == 0x22 || byte == 0x5c {
                bytes += UnsafeBufferPointer(rebasing: text[start..<index])
                bytes += JSONEscape.text(for: byte).utf8
                start = index + 1
            }
            bytes += UnsafeBufferPointer(rebasing: text[start...])
        }
        bytes.append(UInt8(ascii: "\""))
    }

    private func write(integer: some FixedWidthInteger) {
        if integer < 0 { bytes.append(UInt8(ascii: "-")) }
        var rest = UInt64(integer.magnitude)
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 20) { digits in
            var start = digits.count
            repeat {
                start -= 1
                digits[start] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10)
                rest /= 10
            } while rest > 0
            bytes += UnsafeBufferPointer(rebasing: digits[start...])
        }
    }

    private func write(number: some FloatingPoint & CustomStringConvertible) throws {
        guard number.isFinite else {
            throw EncodingError.invalidValue(number, .init(codingPath: [], debugDescription: "JSON has no \(number)"))
        }
        let text = number.description
        bytes += text.utf8.dropLast(text.hasSuffix(".0") ? 2 : 0)
    }

    private func write(word: String) { bytes += word.utf8 }
}

extension JSONWriter: Encoder {
    package var codingPath: [any CodingKey] { [] }
    package var userInfo: [CodingUserInfoKey: Any] { [:] }

    package func container<Key>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        shape = .object
        return KeyedEncodingContainer(Object(writer: self))
    }

    package func unkeyedContainer() -> any UnkeyedEncodingContainer {
        shape = .array
        elementCount = 0
        bytes.append(UInt8(ascii: "["))
        return Elements(writer: self)
    }

    package func singleValueContainer() -> any SingleValueEncodingContainer {
        shape = .single
        return self
    }
}

extension JSONWriter: SingleValueEncodingContainer {
    package func encodeNil() { write(word: "null") }
    package func encode(_ value: Bool) { write(word: value ? "true" : "false") }
    package func encode(_ value: String) { write(string: value) }
    package func encode(_ value: Double) throws { try write(number: value) }
    package func encode(_ value: Float) throws { try write(number: value) }
    package func encode(_ value: Int) { write(integer: value) }
    package func encode(_ value: Int8) { write(integer: value) }
    package func encode(_ value: Int16) { write(integer: value) }
    package func encode(_ value: Int32) { write(integer: value) }
    package func encode(_ value: Int64) { write(integer: value) }
    package func encode(_ value: UInt) { write(integer: value) }
    package func encode(_ value: UInt8) { write(integer: value) }
    package func encode(_ value: UInt16) { write(integer: value) }
    package func encode(_ value: UInt32) { write(integer: value) }
    package func encode(_ value: UInt64) { write(integer: value) }
    package func encode(_ value: some Encodable) throws { try write(value) }
}

extension JSONWriter {
    private struct Object<Key: CodingKey>: KeyedEncodingContainerProtocol {
        let writer: JSONWriter
        var codingPath: [any CodingKey] { [] }

        func encodeNil(forKey key: Key) {
            writer.beginField(key.stringValue)
            writer.encodeNil()
        }

        func encode(_ value: some Encodable, forKey key: Key) throws {
            writer.beginField(key.stringValue)
            try writer.write(value)
        }

        // The most common types skip the detour through a container of their own.

        func encode(_ value: String, forKey key: Key) {
            writer.beginField(key.stringValue)
            writer.encode(value)
        }

        func encode(_ value: Bool, forKey key: Key) {
            writer.beginField(key.stringValue)
            writer.encode(value)
        }

        func encode(_ value: Int, forKey key: Key) {
            writer.beginField(key.stringValue)
            writer.encode(value)
        }

        func encode(_ value: UInt64, forKey key: Key) {
            writer.beginField(key.stringValue)
            writer.encode(value)
        }

        func encodeIfPresent(_ value: (some Encodable)?, forKey key: Key) throws {
            if let value { try encode(value, forKey: key) }
        }

        func nestedContainer<Nested>(keyedBy: Nested.Type, forKey: Key) -> KeyedEncodingContainer<Nested> { unused() }
        func nestedUnkeyedContainer(forKey: Key) -> any UnkeyedEncodingContainer { unused() }
        func superEncoder() -> any Encoder { unused() }
        func superEncoder(forKey: Key) -> any Encoder { unused() }
    }

    private struct Elements: UnkeyedEncodingContainer {
        let writer: JSONWriter
        var codingPath: [any CodingKey] { [] }
        var count: Int { writer.elementCount }

        func encodeNil() throws { try encode(Int?.none) }

        func encode(_ value: some Encodable) throws {
            if writer.elementCount > 0 { writer.bytes.append(UInt8(ascii: ",")) }
            writer.elementCount += 1
            try writer.write(value)
        }

        func nestedContainer<Nested>(keyedBy: Nested.Type) -> KeyedEncodingContainer<Nested> { unused() }
        func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer { unused() }
        func superEncoder() -> any Encoder { unused() }
    }
}

/// A test encodes an example of each event, and so would find a use.
private func unused() -> Never { preconditionFailure("events have no nested containers") }
