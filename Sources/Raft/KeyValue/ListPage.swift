/// A part of a list of keys. It has at most ``Store/listedMax``, whatever its limit.
package struct ListPage: Hashable, Sendable {
    /// The page begins with the first key after this one.
    package let after: Bytes
    /// The largest number of keys on the page.
    package let limit: Int

    package init(after: Bytes, limit: Int) {
        self.after = after
        self.limit = max(1, min(limit, Store.listedMax.keys))
    }

    /// Whether the last of these keys belongs to the next page.
    package func isOverfull(with keys: [Bytes]) -> Bool {
        isOverfull(count: keys.count, bytes: keys.reduce(0) { $0 + $1.count })
    }

    private func isOverfull(count: Int, bytes: Int) -> Bool { count > limit || bytes > Store.listedMax.bytes }

    /// Sorts keys, and drops those after the first one that doesn't fit.
    func cut(_ keys: [Bytes]) -> [Bytes] {
        var (kept, bytes) = ([Bytes](), 0)
        for key in keys.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            if isOverfull(count: kept.count, bytes: bytes) { break }
            kept.append(key)
            bytes += key.count
        }
        return kept
    }
}
