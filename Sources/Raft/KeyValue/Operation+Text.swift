extension Operation: CustomStringConvertible {
    /// The operation as it is written on a command line, for example `set x 1`.
    package var description: String {
        switch self {
        case .set(let key, let value): "set \(Word.quoted(key)) \(Word.quoted(value))"
        case .setIfAbsent(let key, let value):
            // `setnx = 1` is an assignment to the key `setnx`.
            "setnx \(key.first == UInt8(ascii: "=") ? Word.inQuotes(key) : Word.quoted(key)) \(Word.quoted(value))"
        case .delete(let key): "del \(Word.quoted(key))"
        case .increment(let key, 1): "incr \(Word.quoted(key))"
        case .increment(let key, let amount): "incr \(Word.quoted(key)) \(amount)"
        case .compareAndSet(let key, let old, let new):
            "cas \(Word.quoted(key)) \(Word.quoted(old)) \(Word.quoted(new))"
        }
    }
}
