import KeyValue
import RaftCore
import RaftEvents

// The answer to `store`.

extension ClusterState {
    /// Returns the nodes' stores, such as `n1, n2: x=1 y=2`. Nodes with the same text share a line.
    package func storeLines(naming name: (NodeID) -> String) -> [String] {
        if isOnlyAsked { return ["these nodes don't report their stores: keys lists the keys"] }
        if isDerived { return ["as clients have seen it last: \(clientStore.listing)"] }
        var groups: [(names: String, text: String)] = []
        for node in nodes where !node.hasLeft {
            let text = node.isRunning ? node.store.listing : "not running"
            if let index = groups.firstIndex(where: { $0.text == text }) {
                groups[index].names += ", " + name(node.id)
            } else {
                groups.append((name(node.id), text))
            }
        }
        return groups.map { "\($0.names): \($0.text)" }
    }
}

extension StoreState {
    private static let listedMax = 20

    /// The first keys with their values, and the store's size if there are more.
    fileprivate var listing: String {
        if isEmpty { return "empty" }
        let pairs = keys(limit: StoreState.listedMax).compactMap { key in
            self[key].map { "\(Word.shown(key.abridged))=\(Word.shown($0.abridged))" }
        }
        let isComplete = isWhole && pairs.count == count
        return (isComplete ? pairs : pairs + ["… (\(size))"]).joined(separator: " ")
    }
}
