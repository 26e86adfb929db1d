import KeyValue
import RaftCore
import RaftEvents
import Views

// The answer to `store`.

extension ClusterState {
    /// Returns the nodes' stores, such as `n1, n2: x=1 y=2`. Nodes with the same data share a line.
    package func storeLines(naming name: (NodeID) -> String) -> [String] {
        if isOnlyAsked { return ["these nodes don't report their stores: keys lists the keys"] }
        if isDerived { return ["as clients have seen it last: \(clientStore.listing(beside: []))"] }
        let groups = nodeGroups { $0.store == $1.store }
        let stores = groups.filter { $0[0].isRunning }.map { $0[0].store }
        return groups.map { nodes in
            let text = nodes[0].isRunning ? nodes[0].store.listing(beside: stores) : "not running"
            return nodes.map { name($0.id) }.joined(separator: ", ") + ": " + text
        }
    }
}

extension StoreState {
    private static let listedMax = 20

    /// Returns the keys with their values. Of a larger store, these are the keys in which it differs from `others`, the
    /// first keys, and its size.
    fileprivate func listing(beside others: [StoreState]) -> String {
        if isEmpty { return "empty" }
        var keys = keys(limit: StoreState.listedMax)
        let isComplete = isWhole && keys.count == count
        if !isComplete, others.count > 1 {
            let differing = Set(others.flatMap { $0.allKeys }).filter { key in
                others.contains { differs(from: $0, in: key) }
            }
            keys = differing.sorted { $0.lexicographicallyPrecedes($1) } + keys.filter { !differing.contains($0) }
        }
        let pairs = keys.prefix(StoreState.listedMax).map { key in
            "\(Word.shown(key.abridged))=\(self[key].map { Word.shown($0.abridged) } ?? "–")"
        }
        let rest = isWhole ? "… (\(size))" : "… (\(size), not all known)"
        return (isComplete ? pairs : pairs + [rest]).joined(separator: " ")
    }
}
