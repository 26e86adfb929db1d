import KeyValue
import RaftCore
import RaftEvents

extension Picture {
    /// A column in the table of stores. A painter shows the first keys that fit, ordered by their ranks. Neither its
    /// choice nor the order changes when a key that it shows is written.
    package struct StoreKey: Hashable, Sendable {
        package let name: String
        /// The first known value, which decides how much room the column asks for.
        package let firstValue: String
        /// The column's position among all of ``Logs/keys``. Older keys are further left.
        package let rank: Int
    }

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
        /// True if the store lacks a committed write to the key.
        package let isBehind: Bool

        package init(text: String, isBehind: Bool) {
            self.text = text
            self.isBehind = isBehind
        }
    }
}

extension Bytes {
    /// The order of keys on the screen: ascending, but those of the user before those of the traffic.
    package func isListed(before other: Bytes) -> Bool {
        let owner = Owner(ofKey: self)
        return owner == Owner(ofKey: other) ? lexicographicallyPrecedes(other) : owner == .user
    }
}

extension StoreState {
    fileprivate func firstKeys(limit: Int) -> [Bytes] { keys(limit: limit) { $0.isListed(before: $1) } }
}

extension RecentEvents {
    /// The number of entries that a frame searches for writes.
    private static let searchedMax = 32

    /// Returns the keys that the last entries of a range change, the latest first.
    fileprivate func keysWritten(in log: LogState, after start: LogIndex, upTo end: LogIndex) -> [Bytes] {
        guard start < end else { return [] }
        var keys: [Bytes] = []
        for index in (start.next.rawValue...end.rawValue).reversed().prefix(RecentEvents.searchedMax) {
            guard let entry = log.recalledEntry(at: LogIndex(index)), let key = entry.command?.operation.key else {
                continue
            }
            let position = LogPosition(term: entry.term, index: LogIndex(index))
            if remark(on: position) == nil, !keys.contains(key) { keys.append(key) }
        }
        return keys
    }
}

/// Compares the stores of the running nodes with that of the node that has applied most.
package struct StoreComparison {
    private let state: ClusterState
    private let changed: ChangedKeys
    /// `nil` if no store can be seen.
    private let newest: StoreState?
    /// The stores that may differ from the newest.
    private let others: [StoreState]

    /// The keys of the committed writes that no running node has applied, the latest first. After a leader's crash, its
    /// followers learn of its last commit only from the next leader.
    private let unapplied: [Bytes]

    /// The number of keys that a wide pane has room for.
    private static let columnsMax = 12

    /// Compares all nodes of a cluster.
    package init(_ state: ClusterState, _ recent: RecentEvents) {
        self.init(state.nodes, in: state, recent, committed: recent.committed(in: state), changed: ChangedKeys())
    }

    init(
        _ nodes: [NodeState], in state: ClusterState, _ recent: RecentEvents, committed: LogIndex, changed: ChangedKeys
    ) {
        self.state = state
        self.changed = changed
        let running = state.shows(.stores) ? nodes.filter { $0.isRunning } : []
        let foremost = running.max { $0.applied < $1.applied }
        newest = foremost?.store
        // The most up-to-date log has all committed entries (paper §5.4.1).
        let log = nodes.max { $0.log.end < $1.log.end }?.log ?? LogState()
        unapplied = foremost.map { recent.keysWritten(in: log, after: $0.applied, upTo: committed) } ?? []
        // With all rules, nodes that have applied the same entries have equal stores (paper §5.4.3). The
        // stores of etcd are read apart from its logs, so they may lag.
        let isSafe = state.keepsAllRules && state.shows(.decisions)
        others = running.filter { node in
            let isLevel = node.applied == foremost?.applied && node.log.end == foremost?.log.end
            return !isSafe || !isLevel
        }.map { $0.store }
    }

    /// The first keys, the most recently changed first. If a store differs only in a later key, that key follows.
    var firstKeys: [Bytes] {
        guard let newest else { return [] }
        let limit = StoreComparison.columnsMax
        let latest = changed.keys.filter(exists)
        var keys = Array((unapplied.filter { !latest.contains($0) } + latest).prefix(limit))
        let userCount = keys.count { Owner(ofKey: $0) == .user }
        // After a resume, the store has keys that no event has changed.
        if userCount < min(limit, newest.count) {
            let all = keys + newest.firstKeys(limit: limit).filter { !keys.contains($0) }
            let parts = [Owner.user, .traffic].flatMap { owner in all.filter { Owner(ofKey: $0) == owner } }
            keys = Array(parts.prefix(limit))
        }
        for store in others {
            let differs = { (key: Bytes) in store.differs(from: newest, in: key) }
            guard !keys.contains(where: differs) else { continue }
            if let key = (changed.keys + newest.someKeys + store.someKeys).first(where: differs) { keys.append(key) }
        }
        return keys
    }

    /// Returns the columns of these keys.
    func columns(of keys: [Bytes]) -> [Picture.StoreKey] {
        let origins = keys.map { changed.origin(of: $0) ?? ChangedKeys.Origin(value: newest?[$0] ?? []) }
        let order = keys.indices.sorted { one, other in
            let owner = Owner(ofKey: keys[one])
            guard owner == Owner(ofKey: keys[other]) else { return owner == .user }
            guard origins[one].index == origins[other].index else { return origins[one].index < origins[other].index }
            return keys[one].lexicographicallyPrecedes(keys[other])
        }
        return keys.indices.map { place in
            let value = String(decoding: origins[place].value, as: UTF8.self)
            return Picture.StoreKey(
                name: name(of: keys[place]), firstValue: Word.shown(Bytes(value.utf8)),
                rank: order.firstIndex(of: place) ?? place)
        }
    }

    /// Returns the keys under traffic, with their columns: those that the user has typed, and then the first ones in
    /// ascending order. The values of those change too often to decide a width.
    func steadyColumns(after typed: [Bytes]) -> (keys: [Bytes], columns: [Picture.StoreKey]) {
        let first = typed.filter(exists)
        let others = newest?.firstKeys(limit: StoreComparison.columnsMax / 2) ?? []
        let keys = first + others.filter { !first.contains($0) }
        let columns = keys.enumerated().map { place, key in
            let value = place < first.count ? Word.shown((newest?[key] ?? []).excerpt()) : ""
            return Picture.StoreKey(name: name(of: key), firstValue: value, rank: place)
        }
        return (keys, columns)
    }

    /// The keys of the enlarged Store: those of the newest store, and those that only other nodes have. Of a very large
    /// store that is behind, only some are compared, with those that have changed last.
    package var listedKeys: (store: StoreState, others: Set<Bytes>) {
        if let store = state.clientStore { return (store, []) }
        guard let newest else { return (StoreState(), []) }
        let candidates = changed.keys + others.flatMap { $0.someKeys } + unapplied
        return (newest, Set(candidates.filter { newest[$0] == nil && exists($0) }))
    }

    private func exists(_ key: Bytes) -> Bool {
        newest?[key] != nil || others.contains { $0[key] != nil } || unapplied.contains(key)
    }

    /// A `?` marks a key that a client outside this program has changed. The audit doesn't check such keys.
    package func name(of key: Bytes) -> String {
        (state.foreignKeys.contains(key) ? "?" : "") + Word.shown(key.abridged)
    }

    /// Returns `nil` if the store is unknown, or lost with the node's memory.
    package func store(of node: NodeState, keys: [Bytes]) -> Picture.Store? {
        guard node.isRunning, let newest else { return nil }
        let values = keys.map { key in
            // A value that looks like a sign is in quotes.
            let value = node.store[key]?.excerpt(beside: ([newest] + others).compactMap { $0[key] })
            let shown = value.map(Word.shown).map { $0 == "?" || $0 == "–" ? "\"\($0)\"" : $0 }
            let text = shown ?? (node.store.knows(key) ? "–" : "?")
            let isBehind = node.store.differs(from: newest, in: key) || unapplied.contains(key)
            return Picture.Value(text: text, isBehind: isBehind)
        }
        return Picture.Store(values: values, size: node.store.isEmpty ? "empty" : node.store.size)
    }
}
