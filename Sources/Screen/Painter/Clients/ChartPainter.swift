import Canvas
import Picture
import RaftCore

/// Draws the chart of the pane Clients. From the top, it has the faults, the answers per second, the time axis with the
/// outages, the waiting times, and a lane for each node.
package struct ChartPainter {
    package let chart: ServiceChart
    let options: Painter.Options
    let nodes: [NodeID]
    /// The columns of the plots.
    let plot: Range<Int>
    private let area: Rect
    /// The rows of each part. In a low pane, some have none.
    let rows: (marks: Range<Int>, rate: Range<Int>, axis: Range<Int>, wait: Range<Int>, lanes: Range<Int>)
    /// The moment on the screen, if it is an earlier one.
    package var shown: Instant?
    /// The first moment that can be shown.
    package var firstKept: Instant = .zero

    /// Returns the number of a chart's columns in a window.
    package static func width(in window: Size, isFramed: Bool) -> Int {
        let frame = isFramed ? 2 : 0
        return max(1, window.columns - (SizeClass(window) == .narrow ? 9 : 15) - frame)
    }

    /// Returns the range of heights in which the chart has all its parts.
    package static func heights(nodes: Int) -> ClosedRange<Int> { nodes + 7...nodes + 13 }

    package init(_ chart: ServiceChart, nodes: [NodeID], in area: Rect, width: Int, _ options: Painter.Options) {
        self.chart = chart
        self.options = options
        self.nodes = nodes
        self.area = area
        plot = area.columns.dropLast().suffix(width)
        let lanes = area.size.rows >= nodes.count + 4 ? nodes.count : 0
        // The parts get their rows in this order: marks 0, rate 1, axis 2, wait 3.
        let order = [1, 2, 0, 3, 1, 3, 0, 1, 3, 1, 0, 3, 1, 3, 1, 3].prefix(area.size.rows - lanes)
        var rest = area
        let parts = (0..<4).map { part in rest.takeTop(order.count { $0 == part }).rows }
        rows = (parts[0], parts[1], parts[2], parts[3], rest.takeTop(lanes).rows)
    }

    package func draw(on canvas: inout Canvas) {
        let scales = chart.scales
        drawScale("answers", "\(scales.rate)/s", in: rows.rate, on: &canvas)
        drawScale(
            "wait", scales.wait < 1_000 ? "\(scales.wait) ms" : "\(Double(scales.wait) / 1e3) s", in: rows.wait,
            on: &canvas)
        for outage in chart.outages {
            let columns = chart.mainColumns(of: outage)
            for row in Array(rows.rate) + rows.wait {
                for column in columns { write(options.isASCII ? "x" : "░", row, column, Style(.red), on: &canvas) }
            }
        }
        var term = Term.zero
        for (index, column) in chart.columns.prefix(max(0, chart.measured)).enumerated() {
            // The answers at the end of an election come from its winner.
            let hasElection = column.parts.contains { $0.kind == .campaigning }
            let parts = chart.columns[index...].prefix(hasElection ? 2 : 1).flatMap { $0.parts }
            term = parts.reduce(term) { max($0, $1.term) }
            guard let wait = column.calls.wait else {
                if column.calls.failed > 0, let row = rows.rate.last { write("×", row, index, .fault, on: &canvas) }
                continue
            }
            drawBar(chart.rate(at: index) / Double(scales.rate), at: index, in: rows.rate, Ink(term), on: &canvas)
            drawBar(wait / Double(scales.wait), at: index, in: rows.wait, .grey, on: &canvas)
        }
        drawLanes(on: &canvas)
        drawAxis(on: &canvas)
        for label in labels { write(label.text, label.row, label.columns.lowerBound, label.style, on: &canvas) }
        drawCursor(on: &canvas)
    }

    func write(_ text: String, _ row: Int, _ column: Int, _ style: Style, on canvas: inout Canvas) {
        canvas.write(text, row: row, column: plot.lowerBound + column, style: style, limit: plot.count - column)
    }

    private func drawScale(_ name: String, _ top: String, in rows: Range<Int>, on canvas: inout Canvas) {
        guard let first = rows.first, let last = rows.last else { return }
        let edge = plot.lowerBound - 1
        canvas.writeRight(top, row: first, before: edge, style: .faint)
        for row in rows { canvas.write("│", row: row, column: edge, style: Style(.shade)) }
        let room = edge - area.column - 1
        let number = first < last ? "0" : top
        if name.count + number.count < room { canvas.writeRight(number, row: last, before: edge, style: .faint) }
        guard name.count + (first < last ? 0 : top.count + 1) <= room else { return }
        canvas.write(name, row: last, column: area.column + 1, style: .plain.bold)
    }

    /// Draws a bar with a share of the rows' height. An arrow marks a bar that is higher than the scale.
    private func drawBar(_ share: Double, at column: Int, in rows: Range<Int>, _ ink: Ink, on canvas: inout Canvas) {
        let blocks = Spark.column(share, rows: rows.count, isASCII: options.isASCII)
        for (row, block) in zip(rows.reversed(), blocks) { write(block, row, column, Style(ink), on: &canvas) }
        if share > 1, let top = rows.first { write("↑", top, column, Style(ink).filled, on: &canvas) }
    }

    /// Draws the axis as a line where its moments are still kept.
    private func drawAxis(on canvas: inout Canvas) {
        guard let row = rows.axis.first else { return }
        let kept = min(chart.columns.count, max(0, chart.column(at: firstKept)))..<chart.columns.count
        canvas.fill("─", row: row, columns: plot.dropFirst(kept.lowerBound).prefix(kept.count), style: Style(.shade))
        canvas.writeRight("time", row: row, before: plot.lowerBound - 1, style: .faint)
    }

    private func drawCursor(on canvas: inout Canvas) {
        guard let column = shown.map(chart.column(at:)), plot.indices.count > column, column >= 0 else { return }
        // The words in the lanes stay whole.
        let free = rows.lanes.filter { canvas[$0, plot.lowerBound + column].text.first?.isLetter != true }
        for row in rows.wait + free { write("┃", row, column, .plain.bold, on: &canvas) }
    }

    // MARK: - Lanes

    private func drawLanes(on canvas: inout Canvas) {
        for (row, node) in zip(rows.lanes, nodes) {
            let start = plot.lowerBound - 1 - "\(node)".count
            canvas.write("\(node)", row: row, column: start, style: .plain.bold)
            if node == options.selected { canvas.markSelection(row: row, column: start - 1) }
            let parts = chart.columns.map { $0.parts.first { $0.node == node } }
            var first = 0
            while first < parts.count {
                let end = parts[first...].firstIndex { $0 != parts[first] } ?? parts.count
                if let part = parts[first] { draw(part, in: first..<end, row: row, on: &canvas) }
                first = end
            }
        }
    }

    private func draw(_ part: NodePart, in columns: Range<Int>, row: Int, on canvas: inout Canvas) {
        let (sign, style): (String, Style) =
            switch part.kind {
            case .absent: (" ", .plain)
            case .follower: ("─", Style(.shade))
            case .leader: (options.isASCII ? "=" : " ", Style(Ink(part.term), isBold: true).filled)
            case .campaigning: ("◐", .plain.bold)
            case .unknown: ("?", .faint)
            case .cutOff, .paused, .faultyDisk, .halted, .down: ("━", Style(.red))
            }
        let cells = plot.dropFirst(columns.lowerBound).prefix(columns.count)
        canvas.fill(sign, row: row, columns: cells, style: style)
        let forms = part.kind.words.flatMap {
            part.kind == .follower ? [" \($0) "] : [$0 + " "] + (part.kind.isFault ? [$0] : [])
        }
        guard let words = forms.fitting(columns.count - (part.kind == .follower ? 2 : 0)) else { return }
        let isFollower = part.kind == .follower
        write(words, row, columns.lowerBound + (isFollower ? 1 : 0), isFollower ? .faint : style.bold, on: &canvas)
    }

    // MARK: - Clicks

    /// Returns the node whose name is at a cell.
    package func node(row: Int, column: Int) -> NodeID? {
        rows.lanes.contains(row) && column < plot.lowerBound ? nodes[row - rows.lanes.lowerBound] : nil
    }

    /// Returns the time at a cell: that of a label, the start of an outage, or else the middle of the column.
    package func time(row: Int, column: Int) -> Instant? {
        guard area.contains(row: row, column: column), plot.contains(column) else { return nil }
        let index = column - plot.lowerBound
        if let time = labels.first(where: { $0.row == row && $0.columns.contains(index) })?.time { return time }
        if let outage = chart.outages.first(where: { chart.mainColumns(of: $0).prefix(2).contains(index) }) {
            return outage.start
        }
        return chart.time(at: index) + Interval(nanoseconds: chart.step.nanoseconds / 2)
    }
}
