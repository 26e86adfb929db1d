import KeyValue

/// One key or a range of keys, as in etcd's requests.
struct KeyRange: Hashable, Sendable {
    /// The first key.
    var key: Bytes = []
    /// The first key after the range; empty for a single key, and a zero byte for all keys from ``key`` on.
    var end: Bytes = []

    /// Whether `other` is in the range.
    func contains(_ other: Bytes) -> Bool {
        if end.isEmpty { return other == key }
        return !other.lexicographicallyPrecedes(key) && (end == [0] || other.lexicographicallyPrecedes(end))
    }
}

extension KeyRange: CustomStringConvertible {
    /// `x`, `a…b`, `a…` or `all keys`.
    var description: String {
        let first = Word.quoted(key.abridged)
        if end.isEmpty { return first }
        if end == [0] { return key == [0] ? "all keys" : first + "…" }
        return first + "…" + Word.quoted(end.abridged)
    }
}
