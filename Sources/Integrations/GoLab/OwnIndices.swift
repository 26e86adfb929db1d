import OutsideView
import RaftCore

/// Compares the indices that entries carry with their places, which follow from the previous entry of their messages.
/// If the two don't increase together, the program counts in its own way, such as from 0 in each term.
struct OwnIndices {
    private var first: (index: Int, place: Int, term: Term)?
    /// True if the program never sets the field.
    private var areUnused = false
    /// The first entry that doesn't fit, in words.
    private(set) var mismatch: String?

    /// Compares the last entry of a message. The first one may be a placeholder.
    mutating func compare(_ message: ReadMessage, with body: JSONValue) {
        guard !areUnused, mismatch == nil, let previous = message.previous, let entries = message.entries,
            let term = entries.last?.term, let index = OwnIndices.lastIndex(in: body)
        else { return }
        let place = Int(clamping: previous.index.advanced(by: entries.count).rawValue)
        let first = self.first ?? (index, place, term)
        self.first = first
        guard index &- first.index != place &- first.place else { return }
        areUnused = index == first.index && term == first.term
        if !areUnused { mismatch = "an entry with the index \(index) was sent as entry \(place)" }
    }

    private static func lastIndex(in body: JSONValue) -> Int? {
        guard case .object(let fields) = body,
            case .object(let entry)? = fields.compactMap({ $0.value.list?.last }).first
        else { return nil }
        return entry.first { ["index", "logindex"].contains($0.name.lowercased()) }?.value.int
    }
}
