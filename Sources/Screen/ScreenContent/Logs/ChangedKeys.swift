import KeyValue
import RaftCore
import RaftEvents

/// The keys that were changed last in the cluster, the latest first. The traffic's keys follow those of the user, and
/// never displace them.
package struct ChangedKeys: Sendable {
    /// The facts that place a key's column in the table of stores. Writes to the key don't change them.
    struct Origin: Sendable {
        /// The entry that created the key; zero if it is unknown.
        var index: LogIndex
        /// The beginning of the first known value.
        var value: Bytes

        init(index: LogIndex = .zero, value: Bytes) {
            self.index = index
            self.value = value.count > Origin.bytesMax ? Bytes(value.prefix(Origin.bytesMax)) : value
        }

        /// More than any column shows.
        private static let bytesMax = 120
    }

    package private(set) var keys: [Bytes] = []
    /// The origin of each of ``keys``.
    private var origins: [Origin] = []
    private(set) var latest: LogIndex = .zero

    private static let countMax = 64

    package init() {}

    func origin(of key: Bytes) -> Origin? { keys.firstIndex(of: key).map { origins[$0] } }

    /// Only the first node that applies an entry counts, so that a node that catches up doesn't change the order.
    mutating func apply(_ applied: Applied, to store: StoreState) {
        guard let key = applied.key, applied.index >= latest else { return }
        let old = store[key]
        guard old != applied.value else { return }
        latest = applied.index
        if old != nil, keys.first == key { return }
        var origin = old.map { Origin(value: $0) } ?? Origin(index: applied.index, value: applied.value ?? [])
        if let place = keys.firstIndex(of: key) {
            keys.remove(at: place)
            let known = origins.remove(at: place)
            if old != nil { origin = known }
        }
        let place = Owner(ofKey: key) == .traffic ? keys.prefix { Owner(ofKey: $0) == .user }.count : 0
        keys.insert(key, at: place)
        origins.insert(origin, at: place)
        guard keys.count > ChangedKeys.countMax else { return }
        keys.removeLast()
        origins.removeLast()
    }
}
