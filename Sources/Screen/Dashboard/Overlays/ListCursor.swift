/// The selected line of a list.
struct ListCursor: Sendable {
    /// The index of the line. Lists can shrink while they are open, so it is clamped to the last one.
    let index: Int
    let count: Int

    init(_ index: Int, of count: Int) {
        self.index = max(0, min(index, count - 1))
        self.count = count
    }

    /// Returns the index after a move, which stops at the ends unless it wraps around.
    func moved(by step: Int, wraps: Bool = false) -> Int {
        wraps ? (index + step + count) % max(1, count) : ListCursor(index + step, of: count).index
    }
}
