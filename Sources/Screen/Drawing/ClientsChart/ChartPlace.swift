import Canvas
import RaftCore

/// The places of the chart's parts. From the top, it has the faults, the answers, the waiting times, the time axis, and a
/// lane for each node. Figures and the nodes' names are on the left of these.
package struct ChartPlace {
    /// The nodes' lanes, with the time axis above them.
    package struct Lanes {
        let axisRow: Int
        let rows: [(row: Int, node: NodeID)]
        /// The first column that is free of the nodes' names and numbers.
        let start: Int
    }

    private enum Part { case faults, answers, wait }

    let faults: Range<Int>
    package let answers: Range<Int>
    package let wait: Range<Int>
    let lanes: Lanes
    /// The columns on the left of the vertical axis, and those on its right.
    package let figures: Range<Int>
    package let plot: Range<Int>

    /// The parts get their rows in this order.
    private static let order: [Part] = [
        .answers, .faults, .answers, .answers, .answers, .answers, .wait, .wait, .faults, .answers, .answers, .wait,
        .answers, .answers, .wait,
    ]
    /// The rows above the axis: with five for the answers; with the waiting times; and with two for the faults.
    static let heights = (least: 6, good: 8, roomy: 9, most: order.count)
    /// The width of the figures where no rows of nodes decide it.
    private static let figuresWidths = (narrow: 19, usual: 32)

    /// Places the chart above lanes that continue the nodes' rows.
    package init(in area: Rect, above lanes: Lanes) {
        self.lanes = lanes
        figures = area.columns.prefix(lanes.start - area.column)
        plot = area.columns.dropFirst(figures.count + 1).dropLast()
        let parts = ChartPlace.order.prefix(area.size.rows)
        var rest = area
        faults = rest.takeTop(parts.count { $0 == .faults }).rows
        answers = rest.takeTop(rest.size.rows - parts.count { $0 == .wait }).rows
        wait = rest.rows
    }

    /// Places the chart with its axis, and with lanes if there is room for them.
    package init(in area: Rect, nodes: [NodeID], _ sizeClass: SizeClass) {
        let shown = area.size.rows > ChartPlace.heights.least + nodes.count ? nodes : []
        var rest = area
        let plots = rest.takeTop(max(0, area.size.rows - shown.count - 1))
        let width = sizeClass == .narrow ? ChartPlace.figuresWidths.narrow : ChartPlace.figuresWidths.usual
        let rows = zip(rest.rows.dropFirst(), shown).map { (row: $0, node: $1) }
        self.init(in: plots, above: Lanes(axisRow: rest.row, rows: rows, start: area.column + width))
    }

    /// The area on the left of the axis and the lanes; `nil` without lanes.
    package var besideLanes: Rect? {
        guard !lanes.rows.isEmpty else { return nil }
        return Rect(row: lanes.axisRow, column: figures.lowerBound, rows: lanes.rows.count + 1, columns: figures.count)
    }

    var rows: Range<Int> { faults.lowerBound..<lanes.axisRow + 1 + lanes.rows.count }
}
