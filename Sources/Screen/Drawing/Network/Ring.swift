import Canvas

/// The seats of the tiles, clockwise from the top or the top left.
///
/// Tiles sit in pairs, one on the left and one on the right. An odd ring has one more, centred above them.
struct Ring {
    /// The heights of a ring: the least that holds its tiles, one with room for the labels of messages, a good one, and
    /// the most that looks good.
    struct Heights {
        let least: Int
        let roomy: Int
        let good: Int
        let most: Int
        /// True if three tiles fit side by side, so that the first pair can move up beside the top tile.
        let isBroad: Bool

        /// `nil` if a pair of tiles would leave no room for a message.
        init?(seats count: Int, columns: Int, tileWidth: Int) {
            guard count > 0, count == 1 || columns >= 2 * tileWidth + Ring.messageWidth else { return nil }
            let levels = (count + 1) / 2
            isBroad = columns >= 3 * tileWidth + 8
            let isNested = isBroad && count > 1 && !count.isMultiple(of: 2)
            least = isNested ? Ring.pitch * (levels - 1) + 1 : Ring.pitch * levels
            good = max(Ring.pitch * levels + 1, count > 2 ? 11 : 0)
            roomy = min(good, max(least + 2, 9))
            most = max(Ring.pitch * levels + 6, 6 * levels)
        }
    }

    /// The size of the whole network.
    let size: Size
    private(set) var seats: [Rect] = []
    /// The seats of each pair, from the top.
    private(set) var pairs: [(left: Int, right: Int)] = []

    /// The height of a tile, and of a row for its client's tab.
    private static let pitch = TilePainter.rows + 1
    private static let messageWidth = 22
    /// A wider ring would have long, flat links.
    private static let columnsPerRow = 7

    var hasTopTile: Bool { !seats.count.isMultiple(of: 2) }

    /// `nil` if the tiles don't fit.
    init?(seats count: Int, in size: Size, tileWidth: Int) {
        guard let heights = Heights(seats: count, columns: size.columns, tileWidth: tileWidth),
            size.rows >= heights.least
        else { return nil }
        self.size = size
        let tile = Size(rows: TilePainter.rows, columns: tileWidth)
        let rows = Ring.rows(ofSeats: count, in: size.rows, heights)
        let isOdd = !count.isMultiple(of: 2)
        let width = min(size.columns - 2, max(3 * tileWidth + 6, Ring.columnsPerRow * min(size.rows, heights.most)))
        let gapMin = count < 8 ? 16 : 10
        let indent = max(0, min(width / 8, (width - 2 * tileWidth - gapMin) / 2))
        seats = Array(repeating: Rect(row: rows[0], column: (size.columns - tileWidth) / 2, size: tile), count: count)
        let pairRows = Array(rows.dropFirst(isOdd ? 1 : 0))
        for (level, row) in pairRows.enumerated() {
            // The first and the last pair move inwards, which makes the ring round.
            let isBelowTop = !isOdd || row - rows[0] >= Ring.pitch
            let isIndented = level == pairRows.count - 1 ? count > 4 : level == 0 && count > 5 && isBelowTop
            let column = (size.columns - width) / 2 + (isIndented ? indent : 0)
            let pair = (left: (count - level - (isOdd ? 1 : 0)) % count, right: level + 1)
            seats[pair.left] = Rect(row: row, column: column, size: tile)
            seats[pair.right] = Rect(row: row, column: size.columns - column - tileWidth, size: tile)
            pairs.append(pair)
        }
    }

    /// Returns the first row of the top tile, if there is one, and of each pair.
    private static func rows(ofSeats count: Int, in room: Int, _ heights: Heights) -> [Int] {
        guard count > 2 else { return [(room - 2) / 2] }
        let (pairs, isOdd) = (count / 2, !count.isMultiple(of: 2))
        let height = min(room, heights.most)
        let above = isOdd && height == pitch * pairs + 1 ? 0 : 1
        let below = height > heights.good ? 1 : 0
        let span = height - above - TilePainter.rows - below
        // Two pairs get two free rows between them before the first pair leaves the top tile's side.
        let drop = max(heights.isBroad ? 2 : pitch, min(span / pairs, span - (pitch + 1) * (pairs - 1)))
        let first = isOdd ? drop : 0
        let offsets = (0..<pairs).map { first + (span - first) * $0 / max(1, pairs - 1) }
        return ((isOdd ? [0] : []) + offsets).map { $0 + above + (room - height) / 2 }
    }
}

extension Rect {
    /// The place of a client's tab at this tile: above it, or below it in the ring's first row.
    var tab: Rect { Rect(row: row > 0 ? row - 1 : rows.upperBound, columns: columns) }
}
