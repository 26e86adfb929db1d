import Canvas

/// The places of a picture's parts. They depend only on the size and the number of nodes, so nothing jumps while the
/// cluster runs.
package struct Layout {
    let size: Size
    package let headline: Rect
    let network: Rect
    /// The cards' places in ``network``; `nil` if there is no room for a ring. Each node then has one row of ``logs``.
    let ring: Ring?
    /// The row of indices, and the logs.
    let logs: Rect
    /// The number of rows of each log.
    let logHeight: Int
    /// The history's column beside the network; `nil` if it has none.
    package let historyColumn: Rect?
    /// The number of rows that are left for the history below the logs.
    package let historyRows: Int

    /// The room that the history asks for.
    package enum HistoryShare: Hashable, Sendable {
        case none
        /// A column in a wide window, and otherwise at least one row.
        case full
        /// This many rows, and more only if the cards stay as large.
        case spare(rowsMin: Int)
    }

    /// The width from which the history has a column beside the network.
    private static let columnsForHistory = 112
    /// The height from which it asks for three rows.
    private static let rowsForHistory = 24

    package init(_ size: Size, nodes: Int, hasHeadline: Bool, history: HistoryShare) {
        func layout(rows: Int = 0, columns: Int = 0) -> Layout {
            Layout(size, nodes: nodes, hasHeadline: hasHeadline, historyRows: rows, historyColumns: columns)
        }
        var rowsMin = history == .full ? 1 : 0
        if case .spare(let rows) = history { rowsMin = rows }
        guard history != .none else {
            self = layout()
            return
        }
        let beside = size.columns >= Layout.columnsForHistory ? layout(columns: min(56, size.columns * 31 / 100)) : nil
        if let beside, beside.ring != nil, history == .full {
            self = beside
            return
        }
        let least = layout(rows: rowsMin)
        let rowsMax = size.rows >= Layout.rowsForHistory ? 3 : size.columns < 70 ? 2 : 1
        let below = (rowsMin..<rowsMax).reversed().lazy.map { layout(rows: $0 + 1) }
        let keepsCards = { (other: Layout) in other.ring != nil && other.cardArea >= least.cardArea }
        self = beside.flatMap { keepsCards($0) ? $0 : nil } ?? below.first(where: keepsCards) ?? least
    }

    private var cardArea: Int { ring.map { $0.seats[0].size.rows * $0.seats[0].size.columns } ?? 0 }

    private init(_ size: Size, nodes: Int, hasHeadline: Bool, historyRows: Int, historyColumns: Int) {
        self.size = size
        var rest = Rect(row: 0, column: 0, size: size)
        let isRoomy = size.rows >= 26 + nodes / 2
        let needsTwoRows = size.columns < 70 && size.rows >= nodes + 7
        headline = rest.takeTop(!hasHeadline ? 0 : isRoomy || needsTwoRows ? 2 : 1)
        let gap = isRoomy ? 1 : 0
        let room = rest.size.rows - historyRows - gap - 1
        // Higher logs must leave the network enough rows for its next larger cards.
        let wishes = nodes <= 3 ? [(3, 16), (2, 11)] : [(3, 23), (2, 16)]
        logHeight = size.columns < 70 ? 1 : wishes.first { room - $0.0 * nodes >= $0.1 }?.0 ?? 1
        let networkRows = room - logHeight * nodes
        // A network that is higher than this looks stretched. The history gets the other rows.
        let highest = size.columns * 2 / 5
        let isStretched = networkRows >= highest + 4 && historyColumns == 0
        let ringSize = Size(rows: isStretched ? highest : networkRows, columns: size.columns - historyColumns)
        ring = Ring(seats: nodes, in: ringSize)

        var top = rest.takeTop(ring == nil ? 0 : ringSize.rows)
        network = top.takeLeft(ringSize.columns)
        historyColumn = historyColumns > 0 ? top : nil
        _ = rest.takeTop(ring == nil ? 0 : gap)
        // A list has a row for each node, and needs some for walls.
        let listRows = min(rest.size.rows - historyRows, nodes + 3)
        logs = rest.takeTop(ring == nil ? listRows : 1 + logHeight * nodes)
        self.historyRows = rest.size.rows
    }
}
