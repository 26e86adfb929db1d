import RaftCore

package enum Request: Hashable, Sendable {
    /// A write, which goes through the log.
    case write(Operation)
    /// A read of one key's value.
    case get(key: Bytes, ReadMode)
    /// A list of the keys that start with a prefix, or one page of it.
    case keys(prefix: Bytes, ReadMode, page: ListPage? = nil)

    package var isRead: Bool { readMode != nil }

    /// The consistency of the read; `nil` for a write.
    package var readMode: ReadMode? {
        switch self {
        case .write: nil
        case .get(_, let mode), .keys(_, let mode, _): mode
        }
    }
}

/// The consistency of a read (thesis §6.4).
package enum ReadMode: String, Hashable, Sendable, Codable, CaseIterable {
    /// Linearizable: the leader notes its commit index and confirms with a majority that it still leads. The node that
    /// received the request answers once it has applied that index.
    case readindex
    /// Linearizable if clocks are accurate enough: a leader that a majority confirmed recently has a lease and answers
    /// at once (thesis §6.4.1). Without a lease, the read works like ``readindex``.
    case lease
    /// Answered at once by a node that believes it leads, from what it has applied. A deposed leader that doesn't know
    /// it yet may return an old value.
    case leader
    /// Answered at once by any node, from what it has applied. The value may be old.
    case local

    /// Whether the result includes every write that was acknowledged before the read started.
    package var isLinearizable: Bool { self == .readindex || self == .lease }
}
