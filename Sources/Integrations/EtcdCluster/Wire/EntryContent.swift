import KeyValue

/// The request in an entry of etcd's log.
enum EntryContent: Hashable, Sendable {
    /// The first entry of a new leader. It also replaces a membership change that a leader has rejected.
    case empty
    case operation(StoreOperation)
    /// Removes the history of all keys before this revision.
    case compaction(revision: UInt64)
    case leaseGrant(id: UInt64, seconds: UInt64)
    /// Deletes the keys that are attached to the lease. Sent by a client, or by the leader when the lease expires.
    case leaseRevoke(id: UInt64)
    case memberChanges([MemberChange])
    /// Publishes the name of a member that has started.
    case memberName(id: UInt64, name: String)
    /// The minimum version of all members, like `3.4.0`.
    case clusterVersion(String)
    /// Anything else, in a few words.
    case other(String)
}

extension EntryContent {
    /// Whether applying the entry can set `key` to `value`, or delete it where `value` is `nil`.
    func canWrite(_ key: Bytes, _ value: Bytes?) -> Bool {
        switch self {
        case .operation(let operation): operation.canWrite(key, value)
        case .leaseRevoke: value == nil
        default: false
        }
    }
}

// MARK: - Text

extension EntryContent: CustomStringConvertible {
    /// The entry in a few words, with members by their ids.
    var description: String { summary { _ in nil } }

    /// The entry in a few words, in etcdctl's words if possible: `put x 1`, `add member n1`.
    ///
    /// - Parameter name: Returns the name of a member ID on the screen.
    func summary(name: (UInt64) -> String?) -> String {
        switch self {
        case .empty: "no-op"
        case .operation(let operation): operation.description
        case .compaction(let revision): "compact \(revision)"
        case .leaseGrant(let id, let seconds): "lease grant \(hexadecimal(id)) (\(Int64(bitPattern: seconds)) s)"
        case .leaseRevoke(let id): "lease revoke \(hexadecimal(id))"
        case .memberChanges(let changes):
            changes.isEmpty
                ? "member change" : changes.prefix(3).map { $0.summary(name: name) }.joined(separator: ", ")
        case .memberName(_, let name): "name \(Word.quoted(Bytes(name.utf8).abridged))"
        case .clusterVersion(let version):
            // The third number is always 0.
            "cluster version \(version.split(separator: ".").prefix(2).joined(separator: "."))"
        case .other(let text): text
        }
    }
}

extension MemberChange {
    /// The change in a few words, like `add member n1`.
    fileprivate func summary(name known: (UInt64) -> String?) -> String {
        let name = known(member) ?? (name.isEmpty ? hexadecimal(member) : Word.quoted(Bytes(name.utf8).abridged))
        return switch kind {
        case .add: "add member \(name)"
        case .addLearner: "add learner \(name)"
        case .promote: "promote member \(name)"
        case .remove: "remove member \(name)"
        case .update: "update member \(name)"
        case .unknown(let number): "member change \(number) of \(name)"
        }
    }
}

/// An id as etcdctl prints it.
private func hexadecimal(_ id: UInt64) -> String { String(id, radix: 16) }
