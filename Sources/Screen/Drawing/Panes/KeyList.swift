import DashboardState
import KeyValue
import ScreenContent

/// A page of a store's keys in ascending order, the traffic's keys last. A store can have a million keys, so each is read
/// only once, and only those near the page and at the end are sorted.
package struct KeyList {
    /// The number of keys without the filter.
    let total: Int
    /// The number of keys that pass the filter.
    let count: Int
    /// The keys of the last page, the last one first.
    private let last: [Bytes]
    private let position: KeyListPosition
    package let pageLength: Int
    /// The page's keys, and up to two pages on each side.
    private let near: [Bytes]
    /// The number of keys before ``near``.
    private let offset: Int
    /// The page's positions in ``near``.
    private let page: Range<Int>

    init(at position: KeyListPosition, pageLength: Int, forEachKey: (_ add: (Bytes) -> Void) -> Void) {
        self.position = position
        self.pageLength = pageLength
        let pattern = KeyPattern(position.filter)
        var earlier = FirstKeys(2 * pageLength) { $1.isListed(before: $0) }
        var later = FirstKeys(2 * pageLength) { $0.isListed(before: $1) }
        var last = FirstKeys(pageLength) { $1.isListed(before: $0) }
        var total = 0
        forEachKey { key in
            total += 1
            guard pattern.matches(key) else { return }
            key.isListed(before: position.first) ? earlier.add(key) : later.add(key)
            last.add(key)
        }
        self.total = total
        self.last = last.sorted
        count = last.seen
        let before = earlier.sorted
        near = before.reversed() + later.sorted
        offset = earlier.seen - before.count
        page = near.indices.dropFirst(min(before.count, max(0, near.count - pageLength))).prefix(pageLength)
    }

    var keys: [Bytes] { Array(near[page]) }
    /// The positions of ``keys`` in the whole list.
    var range: Range<Int> { offset + page.lowerBound..<offset + page.upperBound }

    private var chosen: Int? { page.first { !near[$0].isListed(before: position.chosen) } ?? page.last }
    package var chosenKey: Bytes? { chosen.map { near[$0] } }

    /// Returns the position after both the page and the chosen row have moved, as far as they can. A step of more than
    /// a page leads to the list's beginning or end.
    package func position(after step: Int) -> KeyListPosition {
        var next = KeyListPosition(filter: position.filter)
        guard let chosen, step >= -pageLength else { return next }
        guard step <= pageLength else {
            next.first = last.last ?? []
            next.chosen = last.first ?? []
            return next
        }
        let first = max(0, min(page.lowerBound + step, near.count - pageLength))
        // At the beginning, the list also shows keys that are added before its first one.
        if offset + first > 0 { next.first = near[first] }
        next.chosen = near[max(0, min(chosen + step, near.count - 1))]
        return next
    }
}

/// A part of a key, in which the case of ASCII letters doesn't matter. `user*` is a prefix, as it is after `keys`.
private struct KeyPattern {
    private let wanted: Bytes
    private let isPrefix: Bool

    init(_ text: String) {
        let star = UInt8(ascii: "*")
        wanted = text.utf8.drop { $0 == star }.reversed().drop { $0 == star }.reversed().map(KeyPattern.lowercased)
        isPrefix = text.utf8.last == star && text.utf8.first != star
    }

    func matches(_ key: Bytes) -> Bool {
        guard key.count >= wanted.count else { return false }
        return (0...(isPrefix ? 0 : key.count - wanted.count)).contains { start in
            wanted.indices.allSatisfy { KeyPattern.lowercased(key[start + $0]) == wanted[$0] }
        }
    }

    private static func lowercased(_ byte: UInt8) -> UInt8 {
        (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte | 0x20 : byte
    }
}
