/// Collects the first keys of an order without sorting all of them.
package struct FirstKeys {
    private let limit: Int
    private let precedes: (Bytes, Bytes) -> Bool
    private var keys: [Bytes] = []
    /// At least ``limit`` keys don't follow this one.
    private var bound: Bytes?
    /// The number of added keys.
    package private(set) var seen: Int = 0

    package init(_ limit: Int, by precedes: @escaping (Bytes, Bytes) -> Bool) {
        self.limit = limit
        self.precedes = precedes
    }

    package var sorted: [Bytes] { Array(keys.sorted(by: precedes).prefix(limit)) }

    package mutating func add(_ key: Bytes) {
        seen += 1
        if let bound, precedes(bound, key) { return }
        keys.append(key)
        guard keys.count > 2 * limit else { return }
        keys = sorted
        bound = keys.last
    }
}
