import KeyValue
import RaftCore
import RaftEvents

extension Picture {
    /// A node's row in the table of stores.
    package struct Store: Hashable, Sendable {
        /// A value for each of ``Logs/keys``.
        package let values: [Value]
        /// The number of keys in words; under traffic, how far the store is behind.
        package let size: String
    }

    package struct Value: Hashable, Sendable {
        /// The value; `–` if the store lacks the key, and `?` if that is unknown.
        package let text: String
        /// True if the node that has applied most has another value.
        package let isBehind: Bool
    }
}

/// The keys that were changed last in the cluster, the latest first.
package struct ChangedKeys: Sendable {
    package private(set) var keys: [Bytes] = []
    private(set) var latest: LogIndex = .zero

    private static let countMax = 64

    /// Only the first node that applies an entry counts, so that a node that catches up doesn't change the order.
    mutating func apply(_ applied: Applied, to store: StoreState) {
        guard let key = applied.key, applied.index >= latest, store[key] != applied.value else { return }
        latest = applied.index
        guard keys.first != key else { return }
        if let place = keys.firstIndex(of: key) { keys.remove(at: place) }
        keys.insert(key, at: 0)
        if keys.count > ChangedKeys.countMax { keys.removeLast() }
    }
}

/// Compares the stores of the running nodes with that of the node that has applied most.
package struct StoreComparison {
    private let state: ClusterState
    private let changed: [Bytes]
    /// `nil` if no store can be seen.
    private let newest: StoreState?
    /// The stores that may differ from the newest.
    private let others: [StoreState]

    /// The number of keys that a wide pane has room for.
    private static let columnsMax = 12

    package init(_ nodes: [NodeState], in state: ClusterState, changed: [Bytes]) {
        self.state = state
        self.changed = changed
        let running = state.isDerived || state.isOnlyAsked ? [] : nodes.filter { $0.isRunning }
        let foremost = running.max { $0.applied < $1.applied }
        newest = foremost?.store
        // With all rules, nodes that have applied the same entries have equal stores (paper §5.4.3).
        let isSafe = !state.isForeign && (state.settings?.rulesOff ?? []).isEmpty
        others = running.filter { node in
            let isLevel = node.applied == foremost?.applied && node.log.end == foremost?.log.end
            return !isSafe || !isLevel
        }.map { $0.store }
    }

    /// The first keys, the most recently changed first. If a store differs only in a later key, that key follows.
    var firstKeys: [Bytes] {
        guard let newest else { return [] }
        let limit = StoreComparison.columnsMax
        var keys = Array(changed.filter(exists).prefix(limit))
        if keys.count < min(limit, newest.count) {
            keys += newest.keys(limit: limit).filter { !keys.contains($0) }.prefix(limit - keys.count)
        }
        for store in others {
            let differs = { (key: Bytes) in store.differs(from: newest, in: key) }
            guard !keys.contains(where: differs) else { continue }
            if let key = (changed + newest.someKeys + store.someKeys).first(where: differs) { keys.append(key) }
        }
        return keys
    }

    /// Returns these keys, and then the first ones in ascending order.
    func steadyKeys(after preferred: [Bytes]) -> [Bytes] {
        let first = preferred.filter(exists)
        let others = newest?.keys(limit: StoreComparison.columnsMax / 2) ?? []
        return first + others.filter { !first.contains($0) }
    }

    /// All keys that are known on any node, the most recently changed first.
    package var allKeys: [Bytes] {
        guard let newest else { return [] }
        let latest = changed.filter(exists)
        var listed = Set(latest)
        let deleted = others.flatMap { $0.allKeys }.filter { newest[$0] == nil && listed.insert($0).inserted }
        return latest + deleted + newest.allKeys.filter { !listed.contains($0) }
    }

    private func exists(_ key: Bytes) -> Bool { newest?[key] != nil || others.contains { $0[key] != nil } }

    /// A `?` marks a key that a client outside this program has changed. The audit doesn't check such keys.
    package func name(of key: Bytes) -> String {
        (state.foreignKeys.contains(key) ? "?" : "") + Word.shown(key.abridged)
    }

    /// Returns `nil` if the store is unknown, or lost with the node's memory.
    package func store(of node: NodeState, keys: [Bytes]) -> Picture.Store? {
        guard node.isRunning, let newest else { return nil }
        let values = keys.map { key in
            // A value that looks like a sign is in quotes.
            let shown = node.store[key].map { Word.shown($0.abridged) }.map {
                $0 == "?" || $0 == "–" ? "\"\($0)\"" : $0
            }
            let text = shown ?? (node.store.knows(key) ? "–" : "?")
            return Picture.Value(text: text, isBehind: node.store.differs(from: newest, in: key))
        }
        return Picture.Store(values: values, size: node.store.isEmpty ? "empty" : node.store.size)
    }
}
