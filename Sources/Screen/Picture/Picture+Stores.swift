import KeyValue
import RaftCore
import RaftEvents

extension Picture {
    /// A node's store, for a column of any width.
    package struct Store: Hashable, Sendable {
        /// The first keys with their values: `x=1`.
        package let pairs: [String]
        /// The same, but beginning with the keys in which nodes differ. One that this node lacks reads `no x`.
        let ranked: [String]
        /// True if ``pairs`` are the whole store.
        let isWhole: Bool
        /// The number of keys in words.
        let size: String

        /// The store in several lengths, the best first.
        package var words: [String] {
            let whole = isWhole ? [pairs.joined(separator: " ")] : []
            guard !isWhole || pairs.count > 1 else { return whole }
            let parts = ranked.indices.reversed().map { ranked[...$0].joined(separator: " ") + " …" }
            return whole + parts + [size]
        }
    }
}

extension ClusterState {
    /// The number of a node's latest writes among which differences are looked for first.
    private static let latestMax = 32

    /// Returns keys in which the stores of running nodes are known to differ, the latest written first.
    package func differingKeys(limit: Int) -> [Bytes] {
        let running = nodes.filter { $0.isRunning }
        guard let newest = running.max(by: { $0.applied < $1.applied }) else { return [] }
        // With all rules, nodes that have applied the same entries have equal stores (paper §5.4.3).
        let isSafe = !isForeign && settings?.rulesOff.isEmpty != false
        let others = running.filter { !isSafe || $0.applied != newest.applied || $0.log.end != newest.log.end }
        guard let oldest = others.min(by: { $0.applied < $1.applied }) else { return [] }
        var keys: [Bytes] = []
        func add(_ candidates: @autoclosure () -> [Bytes]) {
            guard keys.count < limit else { return }
            for key in candidates() where keys.count < limit && !keys.contains(key) {
                if others.contains(where: { $0.store.differs(from: newest.store, in: key) }) { keys.append(key) }
            }
        }
        let latest = (0..<min(UInt64(ClusterState.latestMax), newest.applied.rawValue)).map {
            LogIndex(newest.applied.rawValue - $0)
        }
        add(latest.compactMap { newest.log.entry(at: $0)?.shortKey })
        add(newest.store.keysToCompare)
        add(oldest.store.keysToCompare)
        return keys
    }
}

extension ObservedEntry {
    /// The key that the entry writes; `nil` if the entry is too long to be decoded for each screen.
    fileprivate var shortKey: Bytes? { byteCount <= Bytes.unabridgedMax ? command?.operation.key : nil }
}

extension StoreState {
    /// The keys in ascending order, unless there are too many to sort them for each screen.
    fileprivate var keysToCompare: [Bytes] { count <= NodeKeyframe.storeMax ? keys() : someKeys }
}

extension ClusterView {
    static let pairsMax = 8

    func store(of node: NodeState, differing: [Bytes]) -> Picture.Store? {
        guard node.isRunning, !state.isDerived, !state.isOnlyAsked else { return nil }
        let store = node.store
        func pair(_ key: Bytes) -> String {
            let name = Word.shown(key.abridged)
            return store[key].map { "\(name)=\(Word.shown($0.abridged))" } ?? "no \(name)"
        }
        let keys = store.keys(limit: ClusterView.pairsMax)
        let pairs = keys.map(pair)
        let others = zip(keys, pairs).filter { !differing.contains($0.0) }.map { $0.1 }
        let ranked = differing.filter(store.knows).map(pair) + others
        return Picture.Store(
            pairs: pairs, ranked: Array(ranked.prefix(ClusterView.pairsMax)),
            isWhole: store.isWhole && keys.count == store.count, size: store.size)
    }
}
