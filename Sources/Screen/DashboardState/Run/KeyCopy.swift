import KeyValue
import RaftCore
import RaftEvents
import ScreenContent

/// A copy of a large store's keys in one block of memory, for the enlarged Store.
///
/// The store's own keys lie all over the memory, so reading 100,000 of them takes longer than a key may wait. They are
/// copied in parts, one with each update of the model. Until a copy is whole, the one before it is shown.
package struct KeyCopy: Sendable {
    private struct Keys: Sendable {
        var bytes: Bytes = []
        var ends: [Int] = []

        mutating func append(_ key: Bytes) {
            bytes += key
            ends.append(bytes.count)
        }
    }

    private var whole: Keys?
    private var next = Keys()
    /// The keys that ``next`` still lacks; `nil` between two copies.
    private var rest: Store.AllKeys?
    private var expectedCount = 0
    /// The numbers that the cluster had when the latest copy began. One of them changes whenever its keys do.
    private var version: [UInt64] = []

    /// The number of keys in a part. A store with no more keys needs no copy.
    static let partSize = 10_000

    /// Whether further updates are needed, even without events.
    package var isCopying: Bool { rest != nil }

    /// The progress of the first copy; `nil` once that is whole.
    package var percent: Int? { whole == nil ? min(99, 100 * next.ends.count / max(1, expectedCount)) : nil }

    /// Visits the keys of the latest whole copy, or else those that are copied so far.
    package func forEach(_ body: (Bytes) -> Void) {
        let keys = whole ?? next
        var start = 0
        for end in keys.ends {
            body(Bytes(keys.bytes[start..<end]))
            start = end
        }
    }

    /// Copies the next part. If the latest copy is whole but out of date, begins another.
    mutating func advance(in state: ClusterState, _ recent: RecentEvents) {
        if isCopying { copyPart() }
        guard !isCopying, version != state.versionOfKeys else { return }
        let (store, others) = StoreComparison(state, recent).listedKeys
        version = state.versionOfKeys
        expectedCount = store.knownCount + others.count
        rest = store.allKeys
        for key in others { next.append(key) }
    }

    private mutating func copyPart() {
        for _ in 0..<KeyCopy.partSize {
            guard let key = rest?.next() else {
                whole = next
                next = Keys()
                rest = nil
                return
            }
            next.append(key)
        }
    }
}

extension ClusterState {
    fileprivate var versionOfKeys: [UInt64] {
        // Without the nodes' decisions, any event may bring news of a store.
        guard shows(.decisions) else { return [sequence] }
        return nodes.flatMap {
            [$0.applied.rawValue, $0.commit.rawValue, UInt64($0.store.knownCount), $0.isRunning ? 1 : 0]
        }
    }
}

extension Run {
    /// Keeps the copy only while the user is in the pane Store, and only for a large store. Call this after each update.
    package mutating func updateKeyCopy() {
        guard viewport.focus == .store else { return keyCopy = nil }
        let (state, recent) = (clusterState, shownRecent)
        let count = state.clientStore?.knownCount ?? state.nodes.map { $0.store.knownCount }.max() ?? 0
        guard count > KeyCopy.partSize else { return keyCopy = nil }
        if keyCopy == nil { keyCopy = KeyCopy() }
        keyCopy?.advance(in: state, recent)
    }
}
