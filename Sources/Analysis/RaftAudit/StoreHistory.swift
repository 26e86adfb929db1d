import KeyValue
import RaftCore
import RaftEvents

/// The values of a store's keys at each revision, as reported by the members.
struct StoreHistory: Sendable {
    /// The latest revision with an observed change. An empty store has revision 1.
    private(set) var latest: UInt64 = 1
    /// The revision from which on all changes were observed.
    private var first: UInt64 = 1
    /// The latest revision that each member reported.
    private var reported: [NodeID: UInt64] = [:]
    private var keys: [Bytes: [(revision: UInt64, value: Digest)]] = [:]

    /// The largest number of stored changes per key, and of keys.
    private static let changesMax = 16
    private static let keysMax = 50_000

    /// The value of a key at a revision, as far as it is known.
    enum Value: Equatable {
        case known(Digest)
        /// No member has reported the revision yet.
        case notYet
        /// The value is no longer stored here, or was never observed.
        case unknown
    }

    /// Records a change that a member reported. Each member reports its changes in order. But if its stream restarts,
    /// it first reports only the present values of its keys.
    mutating func record(_ applied: Applied, of node: NodeID) {
        guard let key = applied.key, let revision = applied.revision else { return }
        reported[node] = revision
        if revision > latest + 1 {
            // The changes in between will come from another member, or weren't observed.
            guard !reported.values.contains(where: { $0 <= latest }) else { return }
            forget(before: revision)
        }
        if keys.count >= StoreHistory.keysMax { forget(before: revision) }
        latest = max(latest, revision)
        guard revision >= first else { return }
        var changes = keys.removeValue(forKey: key) ?? []
        let index = changes.lastIndex { $0.revision <= revision }
        if index.map({ changes[$0].revision }) != revision {
            changes.insert((revision, Digest.of(applied.value)), at: index.map { $0 + 1 } ?? 0)
        }
        if changes.count > StoreHistory.changesMax { changes.removeFirst() }
        keys[key] = changes
    }

    /// Records that a member reports nothing more.
    mutating func end(_ node: NodeID) { reported[node] = nil }

    private mutating func forget(before revision: UInt64) { (keys, first) = ([:], revision) }

    func value(of key: Bytes, at revision: UInt64) -> Value {
        guard revision <= latest else { return .notYet }
        guard revision >= first else { return .unknown }
        let changes = keys[key] ?? []
        if let change = changes.last(where: { $0.revision <= revision }) { return .known(change.value) }
        return first == 1 && changes.count < StoreHistory.changesMax ? .known(Digest.of(nil)) : .unknown
    }
}
