import Canvas
import Picture

/// The places of the panes. They depend on the size and the number of nodes, so nothing jumps while the cluster runs.
///
/// Cluster is at the top, with Logs and Store side by side below it. History is beside Cluster in a wide window, and
/// otherwise at the bottom. The panes get frames, and the history more room, only if the cards stay whole. Clients is
/// below all others. Where that would crowd the ring, a strip of nodes takes its place.
package struct Layout {
    private(set) var area: Rect
    package let headline: Rect
    package let isFramed: Bool
    /// The place of each pane that has one, with its frame. A history below the logs may have ``historyRows`` instead.
    package private(set) var panes: [Pane: Rect] = [:]
    private(set) var network = Rect(row: 0, column: 0, rows: 0, columns: 0)
    /// The cards' places in ``network``; `nil` if there is no room for a ring.
    private(set) var ring: Ring?
    /// The place of the list that replaces the ring and the logs in a small window.
    package private(set) var list: Rect?
    /// The place of the strip of nodes that replaces the ring above Clients.
    private(set) var strip: Rect?
    /// The place of the table of nodes.
    package private(set) var table: Rect?
    /// The number of rows of each log.
    private(set) var logHeight: Int = 1
    /// The number of rows that are left for a history without a frame below the logs.
    package private(set) var historyRows: Int = 0
    package private(set) var enlarged: Pane?

    package struct Needs {
        package let nodes: Int
        package var hasHeadline: Bool = true
        package var history: HistoryShare = .full
        package var hasTable: Bool = false
        package var hasClients: Bool = false
        /// The width beyond which a store without a frame would take room from the logs in vain.
        package var storeWidthMax: Int = .max

        package init(nodes: Int) { self.nodes = nodes }
    }

    /// The room that the history asks for.
    package enum HistoryShare: Hashable, Sendable {
        case none
        /// A column in a wide window, and otherwise at least one row.
        case full
        /// This many rows, and more only if the cards stay as large.
        case spare(rowsMin: Int)
    }

    private static let framedSizeMin = Size(rows: 25, columns: 80)
    /// The width from which the history has a column beside the cluster.
    private static let columnsForHistory = 108
    /// The width of the table of nodes with its main columns, and with all.
    private static let tableWidths = (least: 45, whole: 80)
    /// The height of the ring from which the table is shown without being asked for.
    private static let ampleRingRows = 22

    package init(_ area: Rect, _ needs: Needs) {
        guard needs.hasClients else {
            self = Layout.best(for: area, needs)
            addTable(needs)
            return
        }
        self = Layout.aboveClients(area, needs) ?? Layout(area, needs, stripRows: area.size.rows >= 17 ? 3 : 2)
    }

    /// Returns the framed panes with Clients below them; `nil` if the cards wouldn't stay whole.
    private static func aboveClients(_ area: Rect, _ needs: Needs) -> Layout? {
        let isWide = area.size.columns >= columnsForHistory
        let historyRows = needs.history == .none || isWide ? 0 : 5
        let heights = ChartPainter.heights(nodes: needs.nodes)
        // The headline, a ring of 11 rows, the logs with their heading, and three frames.
        let spare = area.size.rows - (1 + 11 + needs.nodes + 1 + 6) - historyRows
        guard area.size.columns >= framedSizeMin.columns, spare >= heights.lowerBound else { return nil }
        let chartRows = min(heights.upperBound, (heights.lowerBound + spare + 1) / 2)
        var rest = area
        let top = rest.takeTop(area.size.rows - chartRows - 2)
        let column = isWide && needs.history != .none ? min(72, area.size.columns / 3) : 0
        var layout = Layout(top, needs, isFramed: true, historyRows: historyRows, historyColumns: column)
        guard layout.cardSize.rows >= 2 else { return nil }
        layout.area = area
        layout.historyRows = 0
        layout.panes[.clients] = rest
        layout.addTable(needs)
        return layout
    }

    /// A layout without frames, in which Clients has most of the room.
    private init(_ area: Rect, _ needs: Needs, stripRows: Int) {
        self.area = area
        isFramed = false
        var rest = area
        headline = rest.takeTop(needs.hasHeadline ? 1 : 0)
        let heights = ChartPainter.heights(nodes: needs.nodes)
        let hasTable = needs.hasTable && rest.size.rows >= needs.nodes + 8
        let nodes = rest.takeTop(hasTable ? needs.nodes + 1 : stripRows)
        panes[.cluster] = nodes
        if hasTable { table = nodes } else { strip = nodes }
        let historyMin = needs.history == .none || rest.size.rows < 12 ? 0 : 1
        if !hasTable, rest.size.rows >= needs.nodes + 1 + heights.lowerBound + 1 + 3 {
            var records = rest.takeTop(needs.nodes + 1)
            panes[.logs] = records.takeLeft(area.size.columns - Layout.storeWidth(in: area.size.columns))
            panes[.store] = records
        }
        let room = rest.size.rows - 1
        panes[.clients] = rest.takeTop(
            1 + min(heights.upperBound, room - historyMin, max(heights.lowerBound, room - 3)))
        historyRows = rest.size.rows
    }

    /// A layout with only one pane.
    ///
    /// - Parameter headlineRowsMin: The height of the whole headline, if it must be shown.
    package init(_ area: Rect, _ needs: Needs, enlarging pane: Pane, headlineRowsMin: Int) {
        self.area = area
        var rest = area
        let hasRoom = pane != .logs || area.size.rows >= Layout.framedSizeMin.rows
        headline = rest.takeTop(max(headlineRowsMin, hasRoom ? Layout.headlineRows(in: area.size, needs) : 0))
        isFramed = true
        enlarged = pane
        panes[pane] = rest
        guard pane == .cluster else { return }
        network = rest.inset
        ring = Ring(seats: needs.nodes, in: network.size)
        addTable(needs)
    }

    private static func best(for area: Rect, _ needs: Needs) -> Layout {
        let size = area.size
        var rowsMin = needs.history == .full ? 1 : 0
        if case .spare(let rows) = needs.history { rowsMin = rows }
        let hasHistory = needs.history != .none
        let isWide = hasHistory && size.columns >= columnsForHistory
        let column = isWide ? min(72, size.columns / 3) : 0
        if size.rows >= framedSizeMin.rows, size.columns >= framedSizeMin.columns {
            let rows = hasHistory && !isWide ? max(5, size.rows / 6) : 0
            let framed = Layout(area, needs, isFramed: true, historyRows: rows, historyColumns: column)
            let hasWholeCards = framed.cardSize.rows >= (needs.nodes > 5 ? 2 : 3)
            if hasWholeCards, framed.network.size.rows >= 12 { return framed }
        }
        let least = Layout(area, needs, historyRows: rowsMin)
        guard hasHistory else { return least }
        func keepsCards(_ other: Layout) -> Bool {
            other.ring != nil && other.cardSize.rows >= least.cardSize.rows
                && other.cardSize.columns >= least.cardSize.columns
        }
        if isWide {
            let beside = Layout(area, needs, historyColumns: column)
            if keepsCards(beside) || beside.ring != nil && needs.history == .full { return beside }
        }
        let rowsInLowWindow = size.columns < 70 ? 2 : 1
        let rowsMax = size.rows >= 24 ? 3 : rowsInLowWindow
        let below = (rowsMin..<rowsMax).reversed().lazy.map { Layout(area, needs, historyRows: $0 + 1) }
        return below.first(where: keepsCards) ?? least
    }

    private init(_ area: Rect, _ needs: Needs, isFramed: Bool = false, historyRows: Int = 0, historyColumns: Int = 0) {
        self.area = area
        self.isFramed = isFramed
        var rest = area
        headline = rest.takeTop(Layout.headlineRows(in: area.size, needs))
        let frame = isFramed ? 2 : 0
        let room = rest.size.rows - historyRows - 2 * frame - 1
        let hasSpacedLogs = size.columns >= 70 && room - 2 * needs.nodes >= (needs.nodes <= 3 ? 11 + frame : 17)
        logHeight = hasSpacedLogs ? 2 : 1
        var ringSize = Size(rows: room - logHeight * needs.nodes, columns: size.columns - historyColumns - frame)
        // A ring that is higher than this looks stretched. The history gets the other rows.
        let highest = size.columns * 2 / 5 + (needs.hasTable ? needs.nodes : 0)
        if ringSize.rows >= highest + 4, historyColumns == 0 { ringSize.rows = highest }
        ring = Ring(seats: needs.nodes, in: ringSize)
        guard ring != nil else {
            // A list has a row for each node, and needs some for walls.
            addList(in: rest.takeTop(min(rest.size.rows - historyRows, needs.nodes + (needs.hasTable ? 1 : 3))), needs)
            self.historyRows = rest.size.rows
            return
        }
        var top = rest.takeTop(ringSize.rows + frame)
        let cluster = top.takeLeft(ringSize.columns + frame)
        network = isFramed ? cluster.inset : cluster
        var records = rest.takeTop(1 + logHeight * needs.nodes + frame)
        let storeWidth = min(Layout.storeWidth(in: size.columns), isFramed ? .max : needs.storeWidthMax)
        panes[.cluster] = cluster
        panes[.logs] = records.takeLeft(size.columns - storeWidth - frame)
        if storeWidth > 0 { panes[.store] = records }
        if historyColumns > 0 {
            panes[.history] = top
        } else if isFramed, historyRows > 0 {
            panes[.history] = rest
        } else {
            self.historyRows = rest.size.rows
        }
    }

    private mutating func addList(in area: Rect, _ needs: Needs) {
        var rest = area
        let hasStore = size.columns >= 70 && !needs.hasTable && needs.storeWidthMax > 0
        network = rest.takeLeft(size.columns - (hasStore ? min(needs.storeWidthMax, size.columns / 7) : 0))
        panes[.cluster] = network
        if hasStore { panes[.store] = rest }
        if !needs.hasTable { list = network }
    }

    /// Puts the table below the ring or beside it, or else in its place.
    private mutating func addTable(_ needs: Needs) {
        let tableRows = needs.nodes + 1
        let spareRows = network.size.rows - tableRows - 1
        let isAmple = spareRows >= Layout.ampleRingRows && network.size.columns >= Layout.tableWidths.whole
        let isEmpty = ring == nil && list == nil
        guard needs.hasTable || isAmple && needs.history == .full || isEmpty else { return }
        var rest = network
        if spareRows >= max(10, needs.nodes + 3) {
            network = rest.takeTop(spareRows)
            _ = rest.takeTop(1)
        } else {
            let width = max(Layout.tableWidths.least, min(Layout.tableWidths.whole, rest.size.columns - 64))
            network = rest.takeLeft(rest.size.columns >= 2 * Layout.tableWidths.least ? rest.size.columns - width : 0)
        }
        ring = Ring(seats: needs.nodes, in: network.size)
        table = ring == nil ? inside(.cluster) : rest
    }

    /// Returns the place of a pane without its frame.
    package func inside(_ pane: Pane) -> Rect? { isFramed ? panes[pane]?.inset : panes[pane] }

    /// Returns the width of the store, without a frame, in a window of this width.
    static func storeWidth(in columns: Int) -> Int { columns < 60 ? 7 : columns / 4 - 2 }

    private static func headlineRows(in size: Size, _ needs: Needs) -> Int {
        guard needs.hasHeadline else { return 0 }
        let isRoomy = size.rows >= 26 + needs.nodes / 2 && size.columns < 160
        let isNarrow = size.columns < 70 && size.rows >= needs.nodes + 7
        return isRoomy || isNarrow ? 2 : 1
    }

    var size: Size { area.size }

    private var cardSize: Size { ring?.seats[0].size ?? Size(rows: 0, columns: 0) }
}
