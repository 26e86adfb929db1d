import DequeModule
import RaftCore

/// Every entry that was in any log, with its content and the term of the previous entry. Only the latest part of a long
/// history is stored.
///
/// Entries of one term are consecutive. So they are stored in pages, arrays of a few consecutive entries. These take a
/// fraction of the memory of a table of entries.
struct EntryHistory: Sendable {
    private struct Known: Sendable {
        var previous: Term
        var content: Digest?
        var node: NodeID
    }

    /// The entries of one term in a range of ``length`` indices.
    private struct Page: Sendable {
        var entries: [Known?] = Array(repeating: nil, count: Page.length)
        var count = 0

        static let length = 32
    }

    private struct PageNumber: Hashable, Sendable {
        var term: Term
        var number: UInt64
    }

    private var pages: [PageNumber: Page] = [:]
    /// The pages in the order of their creation.
    private var order = Deque<PageNumber>()
    private(set) var count = 0
    /// The number of latest entries that are stored, at least. Fewer are stored only if there are ``pagesMax`` pages.
    private let size: Int

    /// The largest number of pages. If every entry has a term of its own, each needs a page.
    private static let pagesMax = 10_000

    init(size: Int) { self.size = size }

    /// Adds an entry. If it contradicts an earlier one with the same index and term, by its content or by the term of
    /// the previous entry, returns the earlier one's node.
    mutating func conflict(at position: LogPosition, previous: Term, content: ObservedEntry.Content?, on node: NodeID)
        -> NodeID?
    {
        let (number, index) = position.index.rawValue.quotientAndRemainder(dividingBy: UInt64(Page.length))
        let page = PageNumber(term: position.term, number: number)
        let content = content.map(Digest.of)
        guard let before = pages[page]?.entries[Int(index)] else {
            if pages[page] == nil { begin(page) }
            pages[page]?.entries[Int(index)] = Known(previous: previous, content: content, node: node)
            pages[page]?.count += 1
            count += 1
            return nil
        }
        if before.previous != previous { return before.node }
        guard let content else { return nil }
        guard let other = before.content else {
            pages[page]?.entries[Int(index)]?.content = content
            return nil
        }
        return other == content ? nil : before.node
    }

    /// Adds a page. Removes the oldest pages if enough entries remain without them, or if there are too many pages.
    private mutating func begin(_ page: PageNumber) {
        while let oldest = order.first, let few = pages[oldest]?.count,
            count - few >= size || pages.count >= EntryHistory.pagesMax
        {
            pages[oldest] = nil
            count -= few
            order.removeFirst()
        }
        pages[page] = Page()
        order.append(page)
    }
}
