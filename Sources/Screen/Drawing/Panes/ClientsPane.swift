import Canvas
import DashboardState
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// The pane Clients: the chart of the service, with its figures. Enlarged, it also lists the calls.
package struct ClientsPane: View {
    package let moment: Moment
    private let layout: Layout
    /// The pane with its title.
    private let pane: Rect
    private let chart: ChartPainter
    /// The painter of the rest of the picture.
    private let painter: Painter
    /// `nil` unless the pane is enlarged.
    package let calls: CallList?

    /// The heading of the calls, and three of them.
    private static let listRowsMin = 4

    init?(_ moment: Moment, _ layout: Layout, beside others: @autoclosure () -> Painter) {
        guard let pane = layout.panes[.clients], var area = layout.inside(.clients) else { return nil }
        self.moment = moment
        self.layout = layout
        self.pane = pane
        painter = others()
        if !layout.isFramed { _ = area.takeTop(1) }
        let run = moment.run
        let wantedRows = 1 + max(1, run.shownCalls.operations.count)
        let listRows = min(wantedRows, max(ClientsPane.listRowsMin, area.size.rows * 2 / 5))
        let chartArea = area.takeTop(max(0, area.size.rows - (layout.enlarged == nil ? 0 : listRows)))
        calls = layout.enlarged == nil ? nil : CallList(moment: moment, area: area)
        let place =
            painter.lanes.map { ChartPlace(in: chartArea, above: $0) }
            ?? ChartPlace(in: chartArea, nodes: moment.clusterState.nodes.map { $0.id }, moment.sizeClass)
        let columns = ServiceChart(
            run.derived.service, run.derived.recent, now: run.presentNow, shown: run.past?.now,
            width: max(1, place.plot.count), zoom: run.viewport.chartZoom)
        var chart = ChartPainter(columns, in: place, painter.options)
        chart.shown = run.past?.now
        chart.firstKept = run.derived.firstMoment ?? .zero
        self.chart = chart
    }

    package var place: ChartPlace { chart.place }

    /// Draws the pane over its frame.
    func draw(name: StyledText, on canvas: inout Canvas) {
        if !layout.isFramed { canvas.drawRule(titled: "", above: pane) }
        let figures = ServiceFigures(moment: moment)
        drawTitle(name, notes: figures.notes, on: &canvas)
        // The chart would give away the answer to a lesson's question, unless the lesson is about the chart.
        guard !moment.hidesWords || activeLesson?.showsClients == true else { return }
        chart.draw(on: &canvas)
        figures.draw(in: place, on: &canvas)
        calls?.draw(on: &canvas)
        guard layout.form != .lanes, let area = place.besideLanes else { return }
        // Under traffic, the picture has the bars already.
        let bars = painter.picture.logs.isSteady ? painter.picture.logs : moment.logBars
        LogTablePainter(bars, painter.picture.cards, in: area, painter.options, hasCommits: false)
            .draw(on: &canvas)
    }

    /// Draws the name with the first note that fits, and the way out at the right end.
    private func drawTitle(_ name: StyledText, notes: [StyledText], on canvas: inout Canvas) {
        let columns = layout.isFramed ? pane.columns.dropFirst().dropLast(2) : pane.columns
        let exit = exit
        let room = columns.count - exit.width
        let title = notes.map { name + $0 }.first { $0.width <= room } ?? name + (notes.last ?? [])
        canvas.write(title, row: pane.row, column: columns.lowerBound, limit: room, cutMark: "…")
        canvas.write(exit, row: pane.row, column: columns.upperBound - exit.width, limit: exit.width)
    }

    /// The key that closes the pane, once the traffic has stopped. A browser has a button for that.
    private var exit: StyledText {
        let isOver = !moment.run.hasTraffic && !moment.isPast && !moment.isStaged
        let isEscapeFree = viewport.isPlain || viewport.focus == .clients
        guard isOver, isEscapeFree, !moment.display.hasButtons else { return [] }
        let key = (moment.hasConsole ? ActionID.close.key + " " : "") + ActionID.leave.key
        let words = moment.sizeClass == .narrow ? "closes" : "returns to the usual screen"
        return [(" \(key) ", .plain.bold), ("\(words) ", .faint)]
    }

    /// Returns the call, the node or the time at a cell. The lanes may be in the pane Cluster.
    func target(row: Int, column: Int) -> MouseTarget? {
        if let time = chart.time(row: row, column: column) { return .time(time) }
        guard pane.contains(row: row, column: column) else { return nil }
        if let position = calls?.position(atRow: row) { return .call(position) }
        return chart.node(row: row, column: column).map { .node($0, .clients) }
    }
}
