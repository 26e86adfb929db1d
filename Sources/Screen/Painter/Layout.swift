import Canvas

/// The places of a picture's parts. They depend only on the size and the number of nodes, so nothing jumps while the
/// cluster runs.
struct Layout {
    let size: Size
    let sentence: Rect
    let network: Rect
    /// The cards' places in ``network``; `nil` if there is no room for a ring. Each node then has one row of ``logs``.
    let ring: Ring?
    /// The row of indices, and the logs.
    let logs: Rect
    /// The number of rows of each log.
    let logHeight: Int
    let calls: Rect
    /// Empty if there is no room for the story.
    let story: Rect

    /// The width from which the story has a column beside the network.
    private static let storyColumnsMin = 112

    init(_ size: Size, nodes: Int, hasSentence: Bool, hasCalls: Bool) {
        self.size = size
        var rest = Rect(row: 0, column: 0, size: size)
        let isRoomy = size.rows >= 26 + nodes / 2
        let needsTwoRows = size.columns < 70 && size.rows >= nodes + 7
        sentence = rest.takeTop(!hasSentence ? 0 : isRoomy || needsTwoRows ? 2 : 1)
        let callRows = !hasCalls ? 0 : isRoomy && size.columns < 70 || size.rows >= 40 ? 2 : 1
        let gap = isRoomy ? 1 : 0
        let room = rest.size.rows - callRows - gap - 1
        // Higher logs must leave the network enough rows for its next larger cards.
        let wishes = nodes <= 3 ? [(3, 16), (2, 11)] : [(3, 23), (2, 16)]
        logHeight = size.columns < 70 ? 1 : wishes.first { room - $0.0 * nodes >= $0.1 }?.0 ?? 1
        let networkRows = room - logHeight * nodes
        // A network that is higher than this looks stretched. The story gets the other rows.
        let highest = size.columns * 2 / 5
        let storyRows = networkRows >= highest + 4 ? networkRows - highest : 0
        let storyColumns = size.columns >= Layout.storyColumnsMin ? min(48, size.columns / 4 + 2) : 0
        let ringSize = Size(rows: networkRows - storyRows, columns: size.columns - storyColumns)
        ring = Ring(seats: nodes, in: ringSize)
        var top = rest.takeTop(ring == nil ? 0 : ringSize.rows)
        network = top.takeLeft(ringSize.columns)
        _ = rest.takeTop(ring == nil ? 0 : gap)
        // A list has a row for each node, and needs some for walls.
        let listRows = min(rest.size.rows - callRows, nodes + 3)
        logs = rest.takeTop(ring == nil ? listRows : 1 + logHeight * nodes)
        calls = rest.takeTop(callRows)
        story = storyRows > 0 || ring == nil ? rest : top
    }
}
