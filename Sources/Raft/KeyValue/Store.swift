import HashTreeCollections

/// The keys and their values. Copying takes constant time, because copies share their unchanged parts.
package struct Store: Hashable, Sendable {
    private var values: TreeDictionary<Key, Bytes> = [:]

    /// A key that is hashed as a whole instead of byte by byte.
    struct Key: Hashable, Sendable {
        let bytes: Bytes

        init(_ bytes: Bytes) { self.bytes = bytes }

        /// Compares whole blocks, because a list searches all keys.
        func starts(with prefix: Bytes) -> Bool {
            guard bytes.count >= prefix.count else { return false }
            return prefix.withUnsafeBytes { prefix in
                bytes.withUnsafeBytes { $0.prefix(prefix.count).elementsEqual(prefix) }
            }
        }

        func hash(into hasher: inout Hasher) { bytes.withUnsafeBytes { hasher.combine(bytes: $0) } }
    }

    package init() {}

    /// The total size of the keys and values.
    package private(set) var bytes = 0

    /// The largest total size of keys and values. A leader rejects writes beyond it, because a snapshot must have room
    /// for the store and the sessions.
    package static let bytesMax = 768 << 20

    /// The number of values that ``shortened`` cuts.
    private var longCount = 0

    /// The store with its very long values cut (``Swift/Array/shortened``).
    package var shortened: Store {
        guard longCount > 0 else { return self }
        var store = self
        for (key, value) in pairs where value.count > Bytes.unshortenedMax {
            _ = store.apply(.set(key: key, value: value.shortened))
        }
        return store
    }

    package var count: Int { values.count }

    /// The value of `key`; `nil` if the key doesn't exist.
    package subscript(key: Bytes) -> Bytes? { values[Key(key)] }

    /// The most keys in one list, and their largest total size, because the response must fit into a message.
    package static let listedMax = (keys: 10_000, bytes: 4 << 20)

    /// Returns the keys that start with `prefix`, in ascending order, or `nil` if they exceed ``listedMax``.
    package func keys(withPrefix prefix: Bytes = []) -> [Bytes]? {
        var found: [Bytes] = []
        var bytes = 0
        for key in values.keys where key.starts(with: prefix) {
            found.append(key.bytes)
            bytes += key.bytes.count
            guard found.count <= Store.listedMax.keys, bytes <= Store.listedMax.bytes else { return nil }
        }
        return found.sorted { $0.lexicographicallyPrecedes($1) }
    }

    /// Returns a page of the keys that start with `prefix`, in ascending order. If more follow, the first of them is
    /// included.
    package func keys(withPrefix prefix: Bytes, on page: ListPage) -> [Bytes] {
        var found: [Bytes] = []
        // Once enough keys are known, the later ones needn't be kept.
        var bound: Bytes?
        for key in values.keys where key.starts(with: prefix) && page.after.lexicographicallyPrecedes(key.bytes) {
            if bound?.lexicographicallyPrecedes(key.bytes) == true { continue }
            found.append(key.bytes)
            guard found.count > 2 * (page.limit + 1) else { continue }
            found = page.cut(found)
            bound = found.last
        }
        return page.cut(found)
    }

    /// All keys, in no particular order.
    package var allKeys: AllKeys { AllKeys(rest: values.keys.makeIterator()) }

    /// The keys of a store as it was. Reading them can pause and go on later.
    package struct AllKeys: Sequence, IteratorProtocol, Sendable {
        fileprivate var rest: TreeDictionary<Key, Bytes>.Keys.Iterator

        package mutating func next() -> Bytes? { rest.next()?.bytes }
    }

    /// All keys with their values, in no particular order.
    package var pairs: some Sequence<(key: Bytes, value: Bytes)> {
        values.lazy.map { (key: $0.key.bytes, value: $0.value) }
    }

    /// Applies `operation` and returns its result.
    package mutating func apply(_ operation: Operation) -> Outcome {
        if case .set(let key, let value) = operation {
            // The old value doesn't matter here, so no lookup is needed.
            let old = values.updateValue(value, forKey: Key(key))
            count(key, from: old, to: value)
            return .done
        }
        let key = Key(operation.key)
        let old = values[key]
        let (value, outcome) = operation.applied(to: old)
        switch outcome {
        case .notFound, .mismatch, .sessionExpired, .nameUsed: break
        case .done, .value:
            values[key] = value
            count(key.bytes, from: old, to: value)
        }
        return outcome
    }

    private mutating func count(_ key: Bytes, from old: Bytes?, to new: Bytes?) {
        if let old, old.count > Bytes.unshortenedMax { longCount -= 1 }
        if let new, new.count > Bytes.unshortenedMax { longCount += 1 }
        bytes += (new.map { key.count + $0.count } ?? 0) - (old.map { key.count + $0.count } ?? 0)
    }
}

extension Operation {
    /// Returns the key's new value and the operation's result. `present` is the old value. A value is `nil` if the key
    /// doesn't exist.
    package func applied(to present: Bytes?) -> (value: Bytes?, outcome: Outcome) {
        switch self {
        case .set(_, let value): return (value, .done)
        case .setIfAbsent(_, let value): return present == nil ? (value, .done) : (present, .mismatch(present))
        case .delete: return (nil, present == nil ? .notFound : .done)
        case .increment(_, let amount): return Operation.incremented(present, by: amount)
        case .compareAndSet(_, let old, let new):
            guard let present else { return (nil, .notFound) }
            return present == old ? (new, .done) : (present, .mismatch(present))
        }
    }

    private static func incremented(_ present: Bytes?, by amount: Int64) -> (value: Bytes?, outcome: Outcome) {
        let digits = present ?? Bytes("0".utf8)
        guard let number = Int64(String(decoding: digits, as: UTF8.self)) else { return (present, .mismatch(digits)) }
        let (sum, isOverflow) = number.addingReportingOverflow(amount)
        guard !isOverflow else { return (present, .mismatch(digits)) }
        let value = Bytes(String(sum).utf8)
        return (value, .value(value))
    }
}
