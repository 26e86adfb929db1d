import DequeModule
import RaftCore

/// The latest elements of a sequence that is numbered from 1. Older ones are removed.
struct Window<Element: Sendable>: Sendable {
    /// Copies of the window share the pages that are full.
    private var pages = Deque<[Element]>()
    /// The number of elements before the first page.
    private var origin = 0
    /// The number of removed elements.
    private var forgotten = 0
    private let size: Int

    private static var pageLength: Int { 512 }

    init(size: Int) { self.size = size }

    /// The number of elements so far, including the removed ones.
    private(set) var count = 0

    private func place(of index: LogIndex) -> (quotient: Int, remainder: Int)? {
        guard !hasForgotten(index), index.rawValue <= UInt64(count) else { return nil }
        return (Int(index.rawValue) - 1 - origin).quotientAndRemainder(dividingBy: Window.pageLength)
    }

    /// The element at `index`; `nil` if it was removed or doesn't exist yet.
    subscript(index: LogIndex) -> Element? {
        place(of: index).map { page, offset in pages[page][offset] }
    }

    /// Changes the element at `index` if it is stored.
    @discardableResult
    mutating func update<Result>(_ index: LogIndex, _ change: (inout Element) -> Result) -> Result? {
        place(of: index).map { page, offset in change(&pages[page][offset]) }
    }

    /// Whether the element at `index` was removed.
    func hasForgotten(_ index: LogIndex) -> Bool { index.rawValue <= UInt64(forgotten) }

    /// The indices of the stored elements.
    var known: ClosedRange<UInt64>? {
        count == forgotten ? nil : UInt64(forgotten) + 1...UInt64(count)
    }

    /// Continues the sequence after `index` and fills the gap with `filler`. A gap longer than the window removes all
    /// elements.
    mutating func skip(to index: LogIndex, with filler: Element) {
        let missing = Int(index.rawValue) - count
        guard missing <= size else {
            pages = []
            count = Int(index.rawValue)
            (origin, forgotten) = (count, count)
            return
        }
        for _ in 0..<Swift.max(0, missing) { append(filler) }
    }

    mutating func append(_ element: Element) {
        if (count - origin).isMultiple(of: Window.pageLength) { pages.append([]) }
        pages[pages.count - 1].append(element)
        count += 1
        forgotten = Swift.max(forgotten, count - size)
        guard forgotten - origin >= Window.pageLength else { return }
        pages.removeFirst()
        origin += Window.pageLength
    }
}
