import Canvas
import ScreenContent

/// The place of everything on the screen. Places depend on the window and on ``Needs``, so nothing jumps while the
/// cluster runs.
///
/// From the top come the status bar, a lesson's text, the headline, Cluster, Clients, Logs and Store, the strip with the
/// timeline and History, and the key bar or the console. ``RowPlan`` decides their heights.
package struct Layout {
    /// The forms of the picture, in the order of preference.
    package enum Form: Hashable, Sendable {
        /// Tiles on a ring. The panes have frames, and History is beside Cluster.
        case framedRing
        case ring
        /// A row for each node in Cluster, and another in Logs.
        case rows
        /// One row for each node, with its log.
        case joinedRows
        /// The chart of Clients, and below it a row for each node that continues as the node's lane.
        case lanes
        /// A lens, or an enlarged pane.
        case single

        var hasRing: Bool { self == .framedRing || self == .ring }
    }

    package let window: Size
    package let form: Form
    package let text: Rect
    package let headline: Rect
    package let counter: Rect
    /// The rows above the key bar. They have the timeline, and History if it isn't a pane.
    package let strip: Rect
    /// The console with its prompt.
    package let console: Rect
    /// The place of each pane that has one, with its frame.
    package private(set) var panes: [Pane: Rect] = [:]
    private(set) var network = Rect(row: 0, column: 0, rows: 0, columns: 0)
    /// The tiles' places in ``network``.
    private(set) var ring: Ring?
    /// The nodes' rows, which replace the ring or are below it.
    package private(set) var nodeRows: Rect?
    /// True if these rows have the columns of the details.
    package private(set) var hasTable: Bool = false
    /// The number of rows of each log, and of each node in ``nodeRows``.
    private(set) var logHeight: Int = 1
    private(set) var rowHeight: Int = 1
    let needs: Needs

    /// The height of a console that has a row for the prompt's hints.
    private static let consoleRowsWithHints = 7
    private static let columnsForIndicesBesideLanes = 60
    /// The widths of Store in a narrow window, and beside joined rows.
    private static let storeWidths = (narrow: 7, joined: 18)

    package init(_ window: Size, _ needs: Needs) {
        let plan = RowPlan(window, needs)
        self.window = window
        self.needs = needs
        form = plan.form
        var rest = Rect(row: 1, column: 0, rows: window.rows - 1, columns: window.columns)
        text = rest.takeTop(plan[.text])
        headline = rest.takeTop(plan[.headline])
        let upperChart = rest.takeTop(form == .lanes ? plan[.clients] : 0)
        let top = rest.takeTop(plan[.cluster])
        let clients = form == .lanes ? upperChart : rest.takeTop(plan[.clients])
        let records = rest.takeTop(plan[.logs])
        counter = rest.takeTop(plan[.counter])
        strip = rest.takeTop(plan[.strip])
        console = rest.takeTop(plan[.console])
        if form == .single {
            if let enlarged { panes[enlarged] = top }
        } else {
            placeTop(top, historyColumns: plan.historyColumns)
            placeRecords(records)
            if clients.size.rows > 0 { panes[.clients] = clients }
        }
        placeNodes()
    }

    /// Returns the number of a lesson's lines that leave the ring a good height.
    package static func lessonLines(in window: Size, _ needs: Needs) -> Int { RowPlan.lessonLines(in: window, needs) }

    /// Returns the width of the store, without a frame, in a window of this width.
    static func storeWidth(in columns: Int) -> Int { columns < 60 ? storeWidths.narrow : columns / 4 - 2 }

    package var enlarged: Pane? { if case .enlarged(let pane) = needs.content { pane } else { nil } }
    package var isFramed: Bool { form == .framedRing || enlarged != nil }
    package var hasClients: Bool { panes[.clients] != nil }
    package var hasRing: Bool { ring != nil }
    /// True if History has a pane or rows.
    package var hasHistory: Bool { hasHistoryBelow || needs.hasHistory && panes[.history] != nil }
    /// True if the strip has the history's lines.
    package var hasHistoryBelow: Bool { needs.hasHistory && form != .framedRing && form != .single }
    /// False if the prompt is in the last row, and its hints are in the console's title.
    package var hasHintRow: Bool { !needs.hasConsole || console.size.rows >= Layout.consoleRowsWithHints }

    /// The part of the screen that a list covers. The row of notices, or the console, is below it.
    package var body: Rect {
        let usualEnd = needs.hasConsole ? console.row : window.rows - 2
        return Rect(row: 1, column: 0, rows: (form == .single ? strip.row : usualEnd) - 1, columns: window.columns)
    }

    /// The rows of a counter, and those from the prompt or the console on.
    package var footerRows: Range<Int> {
        min(body.rows.upperBound, counter.size.rows > 0 ? counter.row : .max)..<window.rows
    }

    /// The part of the body below the lesson's text.
    package var belowText: Rect {
        var rest = body
        _ = rest.takeTop(text.size.rows)
        return rest
    }

    /// Returns the place of a pane without its frame.
    package func inside(_ pane: Pane) -> Rect? { isFramed ? panes[pane]?.inset : panes[pane] }

    package func hasPlace(for pane: Pane) -> Bool {
        let hasLines = hasHistoryBelow && strip.size.rows > (needs.hasSecondKeyRow && !needs.hasConsole ? 1 : 0)
        return panes[pane] != nil || pane == .history && hasLines
    }

    /// True if the tiles or rows show the last indices and the commit indices.
    var nodesShowIndices: Bool {
        if form == .lanes { return window.columns >= Layout.columnsForIndicesBesideLanes }
        return hasRing || hasTable || SizeClass(window) >= .standard
    }
    var hasLogsInRows: Bool { form == .joinedRows && !hasTable }

    private mutating func placeTop(_ area: Rect, historyColumns: Int) {
        var rest = area
        let hasStore = form == .joinedRows && !needs.hasTable && SizeClass(window) >= .wide
        let storeWidth = hasStore ? min(Layout.storeWidths.joined, needs.storeWidthMax) : 0
        panes[.cluster] = rest.takeLeft(window.columns - historyColumns - storeWidth)
        if rest.size.columns > 0 { panes[hasStore ? .store : .history] = rest }
    }

    private mutating func placeRecords(_ area: Rect) {
        guard area.size.rows > 0 else { return }
        guard !needs.hasEmptyLogs else { return panes[.logs] = area }
        var rest = area
        let frame = isFramed ? 2 : 0
        let storeWidth = min(Layout.storeWidth(in: window.columns), isFramed ? .max : needs.storeWidthMax)
        panes[.logs] = rest.takeLeft(window.columns - storeWidth - frame)
        if storeWidth > 0 { panes[.store] = rest }
        logHeight = area.size.rows - frame > 2 * needs.nodes ? 2 : 1
    }

    /// Divides Cluster between the ring and the rows. A large pane has the table without being asked for it.
    private mutating func placeNodes() {
        guard var area = inside(.cluster) else { return }
        let (tableRows, tileWidth) = (needs.nodes + 1, SizeClass(window).tileWidth)
        hasTable = needs.hasTable
        nodeRows = area
        if form == .rows, area.size.rows >= tableRows + needs.walls + needs.nodes { rowHeight = 2 }
        guard form.hasRing || form == .single,
            let heights = Ring.Heights(seats: needs.nodes, columns: area.size.columns, tileWidth: tileWidth),
            area.size.rows >= (hasTable ? heights.good + tableRows : heights.least)
        else { return }
        let isAmple = area.size.holds(Size(rows: heights.most + tableRows + 1, columns: SizeClass.usualSize.columns))
        let hasRoomForTable = isAmple && isFramed && needs.text.rows == 0
        if hasRoomForTable { hasTable = true }
        network = area.takeTop(area.size.rows - (hasTable ? tableRows : 0))
        ring = Ring(seats: needs.nodes, in: network.size, tileWidth: tileWidth)
        nodeRows = hasTable ? area : nil
    }
}
