extension Bytes {
    /// The longest key or value, in bytes, that events contain uncut outside this process. Longer ones are cut, because
    /// a write appears in half a dozen events, and every reader receives them all.
    package static let unabridgedMax = 256

    /// The bytes as events show them. Long ones are cut, and their length and hash follow: `aaa…[1048576 bytes,
    /// 9ce484222325cbf2]`.
    ///
    /// A cut value is longer than ``unabridgedMax``, so it can't be confused with an uncut one. Two different values
    /// look the same with a probability of 2⁻⁶⁴.
    package var abridged: Bytes {
        guard count > Bytes.unabridgedMax else { return self }
        let end = startOfScalar(at: Bytes.unabridgedMax)
        let digits = String(digest, radix: 16)
        let zeros = String(repeating: "0", count: 16 - digits.count)
        return prefix(end) + Bytes("…[\(count) bytes, \(zeros)\(digits)]".utf8)
    }

    /// Returns the last position up to `place` at which a cut doesn't split a UTF-8 character. A character has at most
    /// three bytes after its first.
    package func startOfScalar(at place: Int) -> Int {
        guard place < count else { return count }
        var start = Swift.max(0, place)
        while start > Swift.max(0, place - 3), self[start] & 0xc0 == 0x80 { start -= 1 }
        return start
    }

    /// The longest value that a dashboard keeps whole, in bytes. A line at its prompt is shorter.
    package static let unshortenedMax: Int = 16 << 10

    /// The value as a dashboard keeps it: ``abridged`` if it is very long.
    package var shortened: Bytes { count > Bytes.unshortenedMax ? abridged : self }

    /// Whether a value from an event stands for this one.
    package func isReported(as value: Bytes?) -> Bool { value == self || value == shortened }

    /// True for a cut value that may have been a number, because only leading zeros are left of it.
    package var mayBeCutNumber: Bool {
        guard count > Bytes.unabridgedMax, last == UInt8(ascii: "]") else { return false }
        return self[1..<Bytes.unabridgedMax].allSatisfy { $0 == UInt8(ascii: "0") }
    }

    /// A 64-bit hash of all bytes, eight at a time, similar to FNV-1a. Two values of the same length that differ in
    /// only one group of eight never have the same hash.
    private var digest: UInt64 {
        withUnsafeBytes { bytes in
            var hash = 0xcbf2_9ce4_8422_2325 ^ UInt64(bytes.count)
            func take(_ word: UInt64) { hash = ((hash << 23 | hash >> 41) ^ word) &* 0x0000_0100_0000_01b3 }
            let whole = bytes.count & ~7
            for offset in stride(from: 0, to: whole, by: 8) {
                take(UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)))
            }
            for byte in bytes[whole...] { take(UInt64(byte)) }
            return hash ^ hash >> 32
        }
    }
}

extension Operation {
    /// The operation with long keys and values cut (``Swift/Array/abridged``).
    package var abridged: Operation {
        switch self {
        case .set(let key, let value): .set(key: key.abridged, value: value.abridged)
        case .setIfAbsent(let key, let value): .setIfAbsent(key: key.abridged, value: value.abridged)
        case .delete(let key): .delete(key: key.abridged)
        case .increment(let key, let amount): .increment(key: key.abridged, by: amount)
        case .compareAndSet(let key, let old, let new):
            .compareAndSet(key: key.abridged, old: old.abridged, new: new.abridged)
        }
    }
}
