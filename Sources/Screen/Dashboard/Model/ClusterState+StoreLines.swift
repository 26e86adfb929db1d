import KeyValue
import RaftCore
import RaftEvents

// The answer to `store`.

extension ClusterState {
    /// Returns the nodes' stores, such as `n1, n2: x=1 y=2`. Nodes with the same data share a line.
    ///
    /// Of a large store, a line has the keys in which the nodes differ, the first keys, and the size.
    ///
    /// - Parameter isForScript: True for `--plain`, whose format is fixed. There, differing keys come first only if the
    ///   lines would otherwise be equal.
    package func storeLines(isForScript: Bool, naming name: (NodeID) -> String) -> [String] {
        var listing = StoreListing(notesUnknownKeys: !isForScript)
        if let clientStore { return ["as clients have seen it last: \(listing.text(of: clientStore))"] }
        guard shows(.stores) else { return ["these nodes don't report their stores: keys lists the keys"] }
        let shown = nodes.filter { !$0.hasLeft }
        let differing = StoreState.differingKeys(among: shown.filter { $0.isRunning }.map { $0.store }) {
            !isForScript || listing.text(of: $0) == listing.text(of: $1)
        }
        listing.leadingKeys = differing
        var groups: [(names: String, text: String)] = []
        for node in shown {
            let text = node.isRunning ? listing.text(of: node.store) : "not running"
            if let index = groups.firstIndex(where: { $0.text == text }) {
                groups[index].names += ", " + name(node.id)
            } else {
                groups.append((name(node.id), text))
            }
        }
        return groups.map { "\($0.names): \($0.text)" }
    }
}

/// The form of a store's line.
private struct StoreListing {
    let notesUnknownKeys: Bool
    /// The keys with which the line of a large store begins.
    var leadingKeys: [Bytes] = []

    static let keysMax = 20

    func text(of store: StoreState) -> String {
        if store.isEmpty { return "empty" }
        func pair(_ key: Bytes) -> String {
            "\(Word.inPair(key.abridged))=\(store[key].map { Word.inPair($0.abridged) } ?? "–")"
        }
        let first = store.keys(limit: StoreListing.keysMax)
        if store.isWhole, first.count == store.count { return first.map(pair).joined(separator: " ") }
        let keys = leadingKeys.filter(store.knows) + first.filter { !leadingKeys.contains($0) }
        let note = notesUnknownKeys && !store.isWhole ? ", not all known" : ""
        return (keys.prefix(StoreListing.keysMax).map(pair) + ["… (\(store.size)\(note))"]).joined(separator: " ")
    }
}

extension StoreState {
    /// Returns as many keys as a line has room for. They include one for each pair of stores that differ and are compared.
    fileprivate static func differingKeys(
        among stores: [StoreState], comparing isCompared: (StoreState, StoreState) -> Bool
    ) -> [Bytes] {
        var distinct: [StoreState] = []
        var differences: [[Bytes]] = []
        for store in stores where !distinct.contains(store) {
            differences += distinct.filter { isCompared($0, store) }.map { store.firstKeys(differingFrom: $0) }
            distinct.append(store)
        }
        var keys: [Bytes] = []
        for key in differences.compactMap({ $0.first }) + differences.joined() where !keys.contains(key) {
            keys.append(key)
        }
        return keys.prefix(StoreListing.keysMax).sorted { $0.lexicographicallyPrecedes($1) }
    }

    private func firstKeys(differingFrom other: StoreState) -> [Bytes] {
        var first = FirstKeys(StoreListing.keysMax) { $0.lexicographicallyPrecedes($1) }
        for key in allKeys where differs(from: other, in: key) { first.add(key) }
        for key in other.allKeys where self[key] == nil && differs(from: other, in: key) { first.add(key) }
        return first.sorted
    }
}
