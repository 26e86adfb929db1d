import KeyValue
import RaftCore
import RaftEvents

/// A 64-bit hash of an entry's content or effect. A long history stores it in place of the content. Two different
/// contents have the same hash with a probability of 1 in 2^64.
struct Digest: Hashable, Sendable {
    private let value: UInt64

    private init(_ hasher: consuming Hasher) { value = UInt64(bitPattern: Int64(hasher.finalize())) }

    /// Returns the digest of an entry's content.
    static func of(_ content: ObservedEntry.Content) -> Digest {
        var hasher = Hasher()
        if case .payload(.command(let bytes)) = content {
            hasher.combine(bytesOf: bytes)
        } else {
            hasher.combine(content)
        }
        return Digest(hasher)
    }

    /// Returns the digest of a value; `nil` stands for a key that doesn't exist.
    static func of(_ value: Bytes?) -> Digest {
        var hasher = Hasher()
        hasher.combine(bytesOf: value)
        return Digest(hasher)
    }

    /// Returns the digest of an entry's effect.
    static func of(_ applied: Applied) -> Digest {
        var hasher = Hasher()
        hasher.combine(bytesOf: applied.key)
        hasher.combine(bytesOf: applied.value)
        hasher.combine(applied.client)
        hasher.combine(applied.sequence)
        hasher.combine(applied.isDuplicate)
        return Digest(hasher)
    }
}

extension Hasher {
    /// Hashes all bytes at once, because an array would hash them one by one.
    mutating func combine(bytesOf bytes: Bytes?) {
        combine(bytes?.count)
        bytes?.withUnsafeBytes { combine(bytes: $0) }
    }
}
