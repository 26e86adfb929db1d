/// A key or value. Its meaning is up to the client.
package typealias Bytes = [UInt8]

/// A write to the store.
package enum Operation: Hashable, Sendable {
    /// Sets `key` to `value`.
    case set(key: Bytes, value: Bytes)
    case delete(key: Bytes)
    /// Adds `amount` to the decimal number at `key`. A missing key counts as 0.
    case increment(key: Bytes, by: Int64)
    /// Sets `key` to `new` if its value is `old`.
    case compareAndSet(key: Bytes, old: Bytes, new: Bytes)
    /// Sets `key` to `value` if the key doesn't exist. The HTTP API has no request for it.
    case setIfAbsent(key: Bytes, value: Bytes)

    package var key: Bytes {
        switch self {
        case .set(let key, _), .setIfAbsent(let key, _), .delete(let key), .increment(let key, _),
            .compareAndSet(let key, _, _):
            key
        }
    }

    /// The most bytes that an operation's key and values may have together. A message must have room for them, because
    /// an entry that can't be sent would block all later ones.
    package static let bytesMax = 1 << 20

    /// The number of bytes in the key and values.
    package var bytes: Int {
        switch self {
        case .set(let key, let value), .setIfAbsent(let key, let value): key.count + value.count
        case .delete(let key), .increment(let key, _): key.count
        case .compareAndSet(let key, let old, let new): key.count + old.count + new.count
        }
    }
}

/// The result of an operation.
package enum Outcome: Hashable, Sendable {
    /// The operation was applied.
    case done
    /// `increment` was applied. Contains the key's new value.
    case value(Bytes)
    /// The key doesn't exist.
    case notFound
    /// Nothing was changed, because `compareAndSet` expects another value, `setIfAbsent` expects none, or `increment`
    /// can't add to this one. Contains the key's present value; `nil` if the write is a repetition and the value is
    /// long.
    case mismatch(Bytes?)
    /// The client's session has expired, so it is unknown whether this write was applied before.
    case sessionExpired
    /// Nothing was changed: the idempotency key was already used for another write.
    case nameUsed
}

/// An operation as the log stores it: with its client's session, so that it is applied only once (paper §8, thesis
/// §6.3).
package struct SessionCommand: Hashable, Sendable {
    /// The name of the client's session. Empty for an operation without a session, which is applied each time it is
    /// sent.
    package var client: String
    /// The client's number for this operation, from 1. A retry has the same number.
    package var sequence: UInt64
    /// The client no longer needs the results of its operations with lower numbers.
    ///
    /// Zero in a session for a single write. The number of that write is its ``Operation/fingerprint``, and any other
    /// write in the session is rejected.
    package var firstIncomplete: UInt64
    package var operation: Operation
    /// Whether the command also marks that time has passed. Only leaders set this. Sessions expire by these ticks,
    /// so that they expire on all nodes alike (thesis §6.3).
    package var isTick = false

    package init(client: String, sequence: UInt64, firstIncomplete: UInt64, operation: Operation) {
        self.client = client
        self.sequence = sequence
        self.firstIncomplete = firstIncomplete
        self.operation = operation
    }

    /// The maximum length of ``client``, in bytes.
    package static let clientBytesMax = 512

    /// Whether a client can have sent this command: its numbers are consistent, and ``client`` isn't too long.
    package var isPossible: Bool {
        if client.isEmpty { return sequence == 0 && firstIncomplete == 0 }
        guard client.utf8.count <= SessionCommand.clientBytesMax else { return false }
        return firstIncomplete == 0 ? sequence == operation.fingerprint : firstIncomplete <= sequence
    }

    /// Creates a command without a session.
    package init(_ operation: Operation) {
        self.init(client: "", sequence: 0, firstIncomplete: 0, operation: operation)
    }
}
