import Canvas
import ScreenContent

/// The height of each part of the screen between the status bar and the key bar.
///
/// The plan takes the first form whose least rows fit. It then gives out the spare rows in one fixed order, so a window
/// that shrinks gives them up in the reverse order.
struct RowPlan {
    /// The parts, from the top. The strip has the timeline, the history, notices and the prompt.
    enum Part: Int, CaseIterable { case text, headline, cluster, clients, logs, counter, strip, console }

    let form: Layout.Form
    let window: Size
    let needs: Layout.Needs
    private var heights = Part.allCases.map { _ in 0 }

    /// The console's title, two lines, and the prompt, which replaces the key bar.
    private static let consoleRowsMin = 4
    private static let counterRows = 3
    /// The timeline and two lines.
    static let historyRows = 3
    /// The title and two rows of the chart.
    private static let clientsRowsMin = 3
    /// The free rows of a large Cluster that has the table below its ring.
    private static let rowsAroundTable = 3
    /// The heading and three nodes.
    private static let someNodesRows = 4

    init(_ window: Size, _ needs: Layout.Needs) {
        guard needs.content == .panes else {
            self.init(.single, window, needs)
            growAroundSinglePane()
            return
        }
        let forms: [Layout.Form] = [.framedRing, .ring, .rows]
        let fitting = forms.lazy.map { RowPlan($0, window, needs) }.first { $0.isPossible && $0.spare >= 0 }
        self = fitting ?? RowPlan(needs.hasClients && !needs.hasTable ? .lanes : .joinedRows, window, needs)
        // The form stays the same when the first entry arrives.
        if needs.hasEmptyLogs { self[.logs] = min(self[.logs], 1 + frameRows) }
        shrinkToFit()
        if needs.hasClients { growPanesWithChart() } else { growPanes() }
    }

    subscript(part: Part) -> Int {
        get { heights[part.rawValue] }
        set { heights[part.rawValue] = newValue }
    }

    /// The width of History beside Cluster.
    var historyColumns: Int { form == .framedRing && needs.hasHistory ? min(72, window.columns / 3) : 0 }

    /// Returns the number of a lesson's lines that leave the ring a good height.
    static func lessonLines(in window: Size, _ needs: Layout.Needs) -> Int {
        let linesMin = 3
        var plain = Layout.Needs(nodes: needs.nodes)
        plain.hasCounter = needs.hasCounter
        let plan = RowPlan(.ring, window, plain)
        let growth = plan.ring.map { $0.roomy - $0.least } ?? plain.nodes
        let titleRows = 1
        return max(linesMin, plan.spare + plan[.headline] - titleRows - growth)
    }

    // MARK: - The least rows

    private init(_ form: Layout.Form, _ window: Size, _ needs: Layout.Needs) {
        self.form = form
        self.window = window
        self.needs = needs
        if needs.hasConsole { self[.console] = RowPlan.consoleRowsMin } else { self[.strip] = 1 }
        self[.text] = min(needs.text.rows, textRowsMax)
        guard form != .single else { return }
        self[.headline] = needs.headline == .needed ? 1 : 0
        self[.cluster] = clusterRowsMin
        if form != .joinedRows, !needs.hasClients { self[.logs] = logsRows }
        self[.counter] = needs.hasCounter && !window.isLow ? RowPlan.counterRows : 0
        if needs.hasClients { self[.clients] = form.hasRing ? chartRowsWithoutLanes : RowPlan.clientsRowsMin }
        // The chart has its own time axis, and a notice can cover a frame.
        if needs.hasClients, form == .framedRing { self[.strip] = keyRows }
        if hasHistoryBelow { self[.strip] += keyRows }
        // The details are about events, so a ring must leave them room.
        if needs.hasTable, form == .ring { self[.strip] += RowPlan.historyRows }
    }

    private var isPossible: Bool {
        switch form {
        case .framedRing: SizeClass(window) == .large && ring != nil
        // Without frames, rows with lanes read better than a ring with a small chart.
        case .ring where needs.hasClients:
            ring != nil && self[.clients] + spare >= chartRows(ChartPlace.heights.good) + RowPlan.historyRows - 1
        case .ring: ring != nil
        case .rows: !needs.hasClients
        case .joinedRows, .lanes, .single: true
        }
    }

    var allRows: Int { window.rows - (needs.hasConsole ? 1 : 2) }
    var spare: Int { allRows - heights.reduce(0, +) }
    var frameRows: Int { form == .framedRing ? 2 : 0 }
    /// A heading, and a row for each node.
    var tableRows: Int { needs.nodes + 1 }
    var hasHistoryBelow: Bool { needs.hasHistory && form != .framedRing }
    var logsRows: Int { tableRows + frameRows }
    var keyRows: Int { needs.hasSecondKeyRow && !needs.hasConsole ? 1 : 0 }

    private var ring: Ring.Heights? {
        let columns = window.columns - historyColumns - frameRows
        return Ring.Heights(seats: needs.nodes, columns: columns, tileWidth: SizeClass(window).tileWidth)
    }

    /// The rows of Cluster besides its ring.
    private var rowsAroundRing: Int { frameRows + (needs.hasTable ? tableRows : 0) }

    private var clusterRowsMin: Int {
        guard form.hasRing, let ring else { return tableRows + (form == .lanes ? 0 : needs.walls) }
        // Beside a table or a chart, rows read better than a flat ring.
        let needsGoodRing = needs.hasTable || needs.hasClients && form == .ring
        return (needsGoodRing ? ring.good : ring.least) + rowsAroundRing
    }

    var textRowsMax: Int {
        let room = allRows - self[.console] - self[.strip]
        switch needs.text.leaves {
        case .nothing: return room
        case .someNodes: return max(min(room, 3), room - RowPlan.someNodesRows)
        case .allNodes: return room - tableRows - 1 >= needs.text.rows ? room - tableRows - 1 : 0
        }
    }

    /// Makes the last form fit. Its rows scroll if nothing else can go.
    private mutating func shrinkToFit() {
        if spare < 0 { self[.counter] = 0 }
        if spare < 0 { self[.strip] = min(1, self[.strip]) }
        if spare < 0, self[.text] > 0 { self[.headline] = 0 }
        if spare < 0 { self[.cluster] = max(min(RowPlan.someNodesRows, tableRows), self[.cluster] + spare) }
        if spare < 0 { self[.clients] = 0 }
        if spare < 0 { self[.cluster] = max(0, self[.cluster] + spare) }
    }

    // MARK: - The spare rows

    private mutating func growPanes() {
        keepRingInPlace()
        // A long question may press the ring together, but the lesson's other steps leave it room.
        if needs.text.rows > 0 { growRing { $0.roomy } }
        grow(.text, to: min(needs.text.steadyRows, textRowsMax))

        if SizeClass(window) == .narrow, needs.headline == .needed { grow(.headline, to: 2) }
        if hasHistoryBelow || !needs.hasConsole { grow(.strip, to: 1 + keyRows) }

        growRing { min($0.roomy + 1, $0.good) }
        if hasHistoryBelow { grow(.strip, to: RowPlan.historyRows + keyRows) }
        if needs.headline != .hidden { grow(.headline, to: 1) }
        growRing { $0.good }

        growConsole()
        // A narrow row has no room for messages beside it, so they get a row below it.
        if form == .rows, !needs.hasTable, SizeClass(window) == .narrow { addRowForEachNode(to: .cluster) }
        // The events of the details need the rows more than the logs do.
        if self[.logs] > 0, !needs.hasEmptyLogs, !needs.hasTable || !hasHistoryBelow { addRowForEachNode(to: .logs) }
        if needs.headline == .needed, mayMoveRing { grow(.headline, to: 2) }
        // The chart will take the rows of Logs and the timeline. In the past, it shares them with Logs.
        if keepsRoomForChart { grow(.logs, to: chartRowsWithoutLanes + logsRows - self[.strip]) }
        growRing { $0.most }
        let roomForTable = tableRows + RowPlan.rowsAroundTable
        if keepsRoomForChart { growRing { $0.most + roomForTable } }
        grow(partForRest, to: allRows)
    }

    private mutating func growAroundSinglePane() {
        grow(.text, to: min(needs.text.steadyRows, textRowsMax))
        if !window.isLow, needs.text.rows == 0 { grow(.strip, to: self[.strip] + keyRows) }
        // Enlarged logs need each row of a usual window for their strips.
        let hasRoom = needs.content != .enlarged(.logs) || window.rows > SizeClass.usualSize.rows
        if needs.content != .lens {
            let usualRows = needs.headline == .needed && hasRoom ? 1 : 0
            grow(.headline, to: min(max(usualRows, needs.wholeHeadlineRows), spare - RowPlan.historyRows))
        }
        growConsole()
        grow(.cluster, to: allRows)
    }

    var partForRest: Part {
        if hasHistoryBelow { return .strip }
        if needs.hasConsole { return .console }
        if needs.hasClients { return .clients }
        if keepsRoomForChart { return .logs }
        return form.hasRing ? .cluster : .strip
    }

    /// True if the ring has the same place with the chart and without it.
    private var isRingSteady: Bool { form == .framedRing && needs.text.rows == 0 }
    private var keepsRoomForChart: Bool { isRingSteady && !needs.hasConsole }

    /// False while a ring must stay where it was before the console or the chart opened.
    var mayMoveRing: Bool {
        let staysForConsole = needs.hasConsole && form.hasRing
        let staysForChart = needs.hasClients && isRingSteady
        return !staysForConsole && !staysForChart
    }

    mutating func keepRingInPlace() {
        guard !mayMoveRing else { return }
        var closed = needs
        closed.hasConsole = false
        if isRingSteady { closed.hasClients = false }
        let usual = RowPlan(window, closed)
        guard usual.form == form else { return }
        grow(.text, to: usual[.text])
        grow(.headline, to: usual[.headline])
        // History's newest line says what a command has led to, so it is worth a row of the ring.
        if hasHistoryBelow, !needs.hasClients { grow(.strip, to: 1) }
        grow(.cluster, to: usual[.cluster])
    }

    mutating func growRing(to height: (Ring.Heights) -> Int) {
        guard form.hasRing, mayMoveRing, let ring else { return }
        grow(.cluster, to: height(ring) + rowsAroundRing)
    }

    mutating func growConsole() {
        if needs.hasConsole, !window.isLow { grow(.console, to: allRows / (needs.text.rows > 0 ? 5 : 4)) }
    }

    private mutating func addRowForEachNode(to part: Part) {
        if spare >= needs.nodes { self[part] += needs.nodes }
    }

    mutating func grow(_ part: Part, to height: Int) { self[part] += max(0, min(height - self[part], spare)) }
}
