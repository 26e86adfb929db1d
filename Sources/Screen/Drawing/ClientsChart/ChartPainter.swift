import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Draws the chart of the pane Clients.
package struct ChartPainter {
    let chart: ServiceChart
    package let place: ChartPlace
    let options: Painter.Options
    /// The moment on the screen, if it is an earlier one.
    package var shown: Instant?
    /// The first moment that can be shown.
    package var firstKept: Instant = .zero

    /// Words in the plot's columns.
    struct Label {
        let text: String
        let row: Int
        let column: Int
        let style: Style
        /// The moment that a click shows.
        let time: Instant

        var columns: Range<Int> { column..<column + text.width }
    }

    package init(_ chart: ServiceChart, in place: ChartPlace, _ options: Painter.Options) {
        self.chart = chart
        self.place = place
        self.options = options
    }

    var width: Int { place.plot.count }

    private var labels: [Label] {
        let lengths = outageLabels
        return faultLabels(above: lengths) + lengths
    }

    package func draw(on canvas: inout Canvas) {
        drawPlots(on: &canvas)
        drawLanes(on: &canvas)
        drawAxis(on: &canvas)
        drawCursor(on: &canvas)
        for label in labels { write(label.text, label.row, label.column, label.style, on: &canvas) }
    }

    func write(_ text: String, _ row: Int, _ column: Int, _ style: Style, on canvas: inout Canvas) {
        canvas.write(text, row: row, column: place.plot.lowerBound + column, style: style, limit: width - column)
    }

    // MARK: - The plots

    private func drawPlots(on canvas: inout Canvas) {
        let scales = chart.scales
        drawScale(top: scales.rate, in: place.answers, on: &canvas)
        drawScale(top: scales.wait, in: place.wait, on: &canvas)
        let holes = chart.outages.map(chart.hole)
        var term = Term.zero
        for (index, column) in chart.columns.enumerated() {
            // The answers at the end of an election come from its winner.
            let hasElection = column.parts.contains { $0.kind.isCampaign }
            let parts = chart.columns[index...].prefix(hasElection ? 2 : 1).flatMap { $0.parts }
            term = parts.reduce(term) { max($0, $1.term) }
            guard let wait = column.calls.wait else {
                if column.calls.failed > 0 { drawFloor(at: index, on: &canvas) }
                continue
            }
            drawBar(wait / Double(scales.wait), at: index, in: place.wait, .grey, on: &canvas)
            guard !holes.contains(where: { $0.contains(index) }) else { continue }
            drawBar(chart.rate(at: index) / Double(scales.rate), at: index, in: place.answers, Ink(term), on: &canvas)
        }
        for column in chart.outages.flatMap(chart.columns) { drawFloor(at: column, on: &canvas) }
    }

    /// Draws a vertical axis. The plus says that a full bar may be higher than the scale.
    private func drawScale(top: Int, in rows: Range<Int>, on canvas: inout Canvas) {
        guard let first = rows.first, let last = rows.last else { return }
        let edge = place.figures.upperBound
        for row in rows { canvas.write("│", row: row, column: edge, style: Style(.shade)) }
        canvas.writeRight("\(top)+", row: first, before: edge, style: .faint)
        if first < last { canvas.writeRight("0", row: last, before: edge, style: .faint) }
    }

    /// Draws a bar with a share of the rows' height.
    private func drawBar(_ share: Double, at column: Int, in rows: Range<Int>, _ ink: Ink, on canvas: inout Canvas) {
        let blocks = Spark.column(share, rows: rows.count, isASCII: options.isASCII)
        for (row, block) in zip(rows.reversed(), blocks) { write(block, row, column, Style(ink), on: &canvas) }
    }

    /// Marks a column in which calls got no answer.
    private func drawFloor(at column: Int, on canvas: inout Canvas) {
        if let row = place.answers.last { write("▁", row, column, Style(.red), on: &canvas) }
    }

    // MARK: - Time

    /// Draws the axis with times in the format of History. It is dotted where its moments are no longer kept.
    private func drawAxis(on canvas: inout Canvas) {
        let row = place.lanes.axisRow
        let gone = max(0, chart.column(at: firstKept))
        canvas.fill("·", row: row, columns: place.plot.prefix(gone), style: Style(.shade))
        canvas.fill("─", row: row, columns: place.plot.dropFirst(gone), style: Style(.shade))
        canvas.write("╰", row: row, column: place.figures.upperBound, style: Style(.shade))
        let moment = momentLabel
        let tick = chart.step.nanoseconds * Int64(ServiceChart.columnsPerTick)
        for column in 0..<width where chart.time(at: column).nanoseconds.isMultiple(of: tick) {
            let text = "┴ \(chart.time(at: column).historyTime) "
            let columns = column..<column + text.width
            guard columns.upperBound <= width, !columns.overlaps(moment.columns) else { continue }
            write(text, row, column, .faint, on: &canvas)
        }
        write(moment.text, row, moment.column, moment.style, on: &canvas)
    }

    /// The moment on the screen, as a label of the axis.
    private var momentLabel: Label {
        let text = shown.map { " \($0.historyTime) " } ?? " now "
        let middle = shown.map(chart.column) ?? chart.columns.count - 1
        let column = max(0, min(middle - text.width / 2, width - text.width))
        let style = Style.plain.bold.filled(if: shown != nil)
        return Label(text: text, row: place.lanes.axisRow, column: column, style: style, time: shown ?? chart.start)
    }

    private func drawCursor(on canvas: inout Canvas) {
        guard let column = shown.map(chart.column), (0..<width).contains(column) else { return }
        // The words in the lanes stay whole.
        let lanes = place.lanes.rows.map { $0.row }.filter {
            canvas[$0, place.plot.lowerBound + column].text.first?.isLetter != true
        }
        for row in Array(place.answers) + place.wait + lanes { write("┃", row, column, .plain.bold, on: &canvas) }
    }

    // MARK: - Clicks

    /// Returns the node whose name is at a cell.
    package func node(row: Int, column: Int) -> NodeID? {
        place.figures.contains(column) ? place.lanes.rows.first { $0.row == row }?.node : nil
    }

    /// Returns the time at a cell: that of a label, the start of an outage, or else the middle of the column.
    package func time(row: Int, column: Int) -> Instant? {
        guard place.rows.contains(row), place.plot.contains(column) else { return nil }
        let index = column - place.plot.lowerBound
        if let label = labels.first(where: { $0.row == row && $0.columns.contains(index) }) { return label.time }
        if let outage = chart.outages.first(where: { chart.columns(of: $0).prefix(2).contains(index) }) {
            return outage.start
        }
        return chart.time(at: index) + Interval(nanoseconds: chart.step.nanoseconds / 2)
    }
}
