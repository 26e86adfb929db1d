import DequeModule
import RaftCore
import RaftEvents

/// The entries that were seen lately. Each appears many times, on every link and in every log, but is decoded only
/// once.
struct EntryTable: Sendable {
    /// A decoded entry.
    struct Known: Sendable {
        var term: Term
        var observed: ObservedEntry
        var content: EntryContent
        /// The hash of the entry's bytes, which distinguishes a changed entry from the same one seen again.
        var hash: Int
        /// The size of the entry's data in bytes.
        var size: Int
    }

    private var first = LogIndex(1)
    private var entries: Deque<Known?> = []

    /// The maximum number of entries.
    private static let size = 4_096
    /// The maximum size of all entries in bytes.
    private static let bytesMax = 16 << 20
    private var bytes = 0

    /// The entry at an index; `nil` if none was seen lately. If several were seen there, the last one.
    subscript(index: LogIndex) -> Known? {
        guard index >= first, first.distance(to: index) < entries.count else { return nil }
        return entries[first.distance(to: index)]
    }

    /// Converts an entry for an event. `text` describes its content.
    ///
    /// - Parameter isProposed: Whether the entry has no index yet.
    mutating func observed(_ entry: RaftEntry, isProposed: Bool = false, text: (EntryContent) -> String)
        -> ObservedEntry
    {
        let (index, term) = (LogIndex(entry.index), Term(entry.term))
        if !isProposed, let known = self[index], known.term == term, known.hash == entry.data.hashValue {
            return known.observed
        }
        let content = EntryContent(entry)
        let observed = ObservedEntry(term: term, content: content == .empty ? .payload(.noop) : .text(text(content)))
            .abridged
        if !isProposed {
            keep(
                Known(
                    term: term, observed: observed, content: content, hash: entry.data.hashValue, size: entry.data.count
                ), at: index)
        }
        return observed
    }

    private mutating func keep(_ known: Known, at index: LogIndex) {
        guard index >= first else { return }
        if entries.isEmpty || first.distance(to: index) > entries.count + EntryTable.size {
            (first, entries, bytes) = (index, [], 0)
        }
        while first.distance(to: index) >= entries.count { entries.append(nil) }
        bytes += known.size - (entries[first.distance(to: index)]?.size ?? 0)
        entries[first.distance(to: index)] = known
        while entries.count > EntryTable.size || bytes > EntryTable.bytesMax && entries.count > 1 {
            bytes -= entries.removeFirst()?.size ?? 0
            first = first.next
        }
    }
}
