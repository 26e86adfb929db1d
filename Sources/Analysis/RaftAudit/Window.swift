import DequeModule
import RaftCore

/// The latest elements of a sequence that is numbered from 1. Older ones are removed.
struct Window<Element: Sendable>: Sendable {
    private var elements = Deque<Element>()
    /// The number of removed elements.
    private var forgotten = 0
    private let size: Int

    init(size: Int) { self.size = size }

    /// The number of elements so far, including the removed ones.
    var count: Int { forgotten + elements.count }

    /// The element at `index`; `nil` if it was removed or doesn't exist yet.
    subscript(index: LogIndex) -> Element? {
        let offset = Int(index.rawValue) - 1 - forgotten
        return elements.indices.contains(offset) ? elements[offset] : nil
    }

    /// Changes the element at `index` if it is stored.
    @discardableResult
    mutating func update<Result>(_ index: LogIndex, _ change: (inout Element) -> Result) -> Result? {
        let offset = Int(index.rawValue) - 1 - forgotten
        return elements.indices.contains(offset) ? change(&elements[offset]) : nil
    }

    /// Whether the element at `index` was removed.
    func hasForgotten(_ index: LogIndex) -> Bool { index.rawValue <= UInt64(forgotten) }

    /// The indices of the stored elements.
    var known: ClosedRange<UInt64>? {
        elements.isEmpty ? nil : UInt64(forgotten) + 1...UInt64(count)
    }

    /// Continues the sequence after `index` and fills the gap with `filler`. A gap longer than the window removes all
    /// elements.
    mutating func skip(to index: LogIndex, with filler: Element) {
        let missing = Int(index.rawValue) - count
        guard missing <= size else {
            elements = []
            forgotten = Int(index.rawValue)
            return
        }
        for _ in 0..<Swift.max(0, missing) { append(filler) }
    }

    mutating func append(_ element: Element) {
        elements.append(element)
        guard elements.count > size else { return }
        elements.removeFirst()
        forgotten += 1
    }
}
