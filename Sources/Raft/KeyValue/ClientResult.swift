import RaftCore

package enum ClientResult: Hashable, Sendable {
    /// The write is done, and the cluster must not lose it.
    case ok
    /// The value that was read, or the result of an increment.
    case value(Bytes)
    /// The requested keys, in ascending order.
    case keys([Bytes])
    /// The key doesn't exist.
    case notFound
    /// The write changed nothing, because the key has this value. A conditional write expects another value or none,
    /// or the value can't be incremented. `nil` if the write was retried and the value is long.
    case mismatch(Bytes?)
    /// The node isn't the leader and appended nothing. The associated value is the leader that the node knows.
    case notLeader(NodeID?)
    /// The write may have been done, or may still be done.
    case unknown
    /// The request failed, and nothing was appended.
    case error(Failure)
    /// Every node rejects the request. It wasn't done and won't be.
    case refused(Refused)

    /// The reason that every node rejects a request.
    package enum Refused: String, Hashable, Sendable, CaseIterable {
        /// The store has reached its size limit (``Store/bytesMax``).
        case full
        /// The keys that match are too many for one list (``Store/listedMax``).
        case tooMany = "too-many"
        /// The idempotency key of the write was already used for a different write.
        case nameUsed = "name-used"
    }

    package init(_ outcome: Outcome) {
        switch outcome {
        case .done: self = .ok
        case .value(let value): self = .value(value)
        case .notFound: self = .notFound
        case .mismatch(let value): self = .mismatch(value)
        case .sessionExpired: self = .unknown
        case .nameUsed: self = .refused(.nameUsed)
        }
    }

    /// The result's name in scripts and traces.
    package var name: String {
        switch self {
        case .ok, .value, .keys: "ok"
        case .notFound: "not-found"
        case .mismatch: "mismatch"
        case .notLeader: "not-leader"
        case .unknown: "unknown"
        case .error: "error"
        case .refused: "refused"
        }
    }

    /// Whether the result comes from the store, so the call took effect.
    package var isAnswer: Bool {
        switch self {
        case .ok, .value, .keys, .notFound, .mismatch: true
        case .notLeader, .unknown, .error, .refused: false
        }
    }

    /// Whether the results are equal. A mismatch without a value equals any mismatch.
    package func agrees(with other: ClientResult) -> Bool {
        switch (self, other) {
        case (.mismatch(nil), .mismatch), (.mismatch, .mismatch(nil)): true
        default: self == other
        }
    }

    /// Whether the request succeeded.
    package var isOK: Bool { name == "ok" }
}

extension ClientResult: CustomStringConvertible {
    /// The result as scripts and the screen show it: `ok 5`, `not-leader 3`, `error n2 is down`.
    package var description: String {
        guard !detail.isEmpty else { return name }
        return switch self {
        case .keys, .error: name + " " + String(decoding: detail, as: UTF8.self)
        default: name + " " + Word.quoted(detail)
        }
    }

    /// The data that follows the name in ``description``: a value, keys, a leader's number or a reason. Empty if there
    /// is none.
    package var detail: Bytes {
        switch self {
        case .ok, .notFound, .unknown, .notLeader(nil), .mismatch(nil): []
        case .value(let value), .mismatch(let value?): value
        case .keys(let keys): Bytes(keys.map(Word.quoted).joined(separator: " ").utf8)
        case .error(let failure): Bytes(failure.description.utf8)
        case .notLeader(let leader?): Bytes(String(leader.rawValue).utf8)
        case .refused(let reason): Bytes(reason.rawValue.utf8)
        }
    }
}
