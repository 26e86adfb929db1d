import Basics
import HashTreeCollections
import KeyValue

/// The known part of a node's store. It is a persistent collection: copies share memory, so that the states of a store at
/// many moments take little more memory than one.
///
/// Traces and other processes report only a part of a large store. A key without a value here is absent only if
/// ``knows(_:)`` says so.
package struct StoreState: Hashable, Sendable {
    private var known = Store()
    /// The keys that are known to be absent, while the store isn't known as a whole.
    private var deleted: TreeSet<Bytes> = []
    /// The least number of keys besides the known ones.
    private var hiddenCount = 0
    /// False if the store may have more keys than ``count``.
    package private(set) var isCountExact = true

    /// The most keys that are searched for one screen.
    private static let searchedMax = 2_000
    /// The most keys that are remembered of a store in another process.
    private static let rememberedMax = 100_000

    package init() {}

    /// A store of which nothing is known.
    static var unknown: StoreState {
        var store = StoreState()
        store.isCountExact = false
        return store
    }

    /// The value of a key; `nil` if the key doesn't exist or isn't known.
    package internal(set) subscript(key: Bytes) -> Bytes? {
        get { known[key] }
        set {
            if !knows(key) {
                hiddenCount = max(0, hiddenCount - 1)
                isCountExact = false
            }
            _ = known.apply(newValue.map { .set(key: key, value: $0) } ?? .delete(key: key))
            if newValue == nil, !isWhole { deleted.insert(key) }
        }
    }

    /// Whether the key's value or its absence is known.
    package func knows(_ key: Bytes) -> Bool { isWhole || known[key] != nil || deleted.contains(key) }

    /// Whether two stores are known to differ in a key.
    package func differs(from other: StoreState, in key: Bytes) -> Bool {
        self[key] != other[key] && knows(key) && other.knows(key)
    }

    /// True if all keys are known.
    package var isWhole: Bool { isCountExact && hiddenCount == 0 }

    package var knownCount: Int { known.count }

    /// The number of keys, known or not.
    package var count: Int { known.count + hiddenCount }

    /// True if the store is known to have no keys.
    package var isEmpty: Bool { isWhole && count == 0 }

    /// The number of keys in words: `3 keys`, `65+ keys`, `unknown`.
    package var size: String { isCountExact ? count.of("key", "keys") : count > 0 ? "\(count)+ keys" : "unknown" }

    /// All known keys, in no particular order.
    package var allKeys: Store.AllKeys { known.allKeys }

    /// The known keys in no particular order; of a very large store, only some.
    package var someKeys: [Bytes] { known.pairs.prefix(StoreState.searchedMax).map { $0.key } }

    /// Returns the first `limit` of ``someKeys`` in some order, which is ascending by default.
    package func keys(
        limit: Int = .max, by precedes: @escaping (Bytes, Bytes) -> Bool = { $0.lexicographicallyPrecedes($1) }
    ) -> [Bytes] {
        guard limit < known.count else { return someKeys.sorted(by: precedes) }
        var first = FirstKeys(limit) { precedes($0, $1) }
        for key in someKeys { first.add(key) }
        return first.sorted
    }

    /// Adds what a node's full state reveals.
    ///
    /// - Parameter isCurrent: True if no change was missed, so that what is known so far still holds.
    mutating func adopt(_ state: NodeKeyframe, isCurrent: Bool) {
        let isReplaced = state.wholeStore != nil || state.store.count == state.storeCount
        if isReplaced || !isCurrent || known.count + deleted.count > StoreState.rememberedMax { self = StoreState() }
        if let whole = state.wholeStore {
            known = whole
        } else {
            for pair in state.store { self[pair.key] = pair.value }
            setCount(state.storeCount)
        }
    }

    /// Sets the number of all keys, as the node has reported it.
    mutating func setCount(_ count: Int) {
        hiddenCount = max(count, known.count) - known.count
        isCountExact = true
    }
}

/// The messages in flight, by the numbers that the screen shows. This is a persistent collection too.
package struct Flights: Sendable {
    private var flights: TreeDictionary<UInt64, ClusterState.InFlight> = [:]

    /// The message with this number; `nil` if it isn't in flight.
    package internal(set) subscript(number: UInt64) -> ClusterState.InFlight? {
        get { flights[number] }
        set { flights[number] = newValue }
    }

    package var count: Int { flights.count }

    package var isEmpty: Bool { flights.isEmpty }

    /// All messages in flight, in the order of their numbers.
    package var all: [ClusterState.InFlight] { flights.values.sorted { $0.sent.number < $1.sent.number } }
}
