import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Turns a picture into cells.
package struct Painter {
    package let picture: Picture
    package let options: Options
    let layout: Layout

    package struct Options: Sendable {
        package var isASCII = false
        package var selected: NodeID?
        /// True while the user chooses one of the selected node's links.
        package var offersLinks: Bool = false
        /// True if the rows of the headline stay empty.
        package var isHeadlineBlank = false
        /// The seats that the cards are leaving, and the share of their way that they have covered.
        package var cardMovement: (from: [NodeID], share: Double)?

        /// The columns that the details add to the nodes' rows.
        package var details: [NodeColumn] = []

        package init() {}
    }

    package init(_ picture: Picture, in layout: Layout, options: Options) {
        self.picture = picture
        self.options = options
        self.layout = layout
    }

    package func paint() -> Canvas {
        var canvas = Canvas(layout.window)
        draw(on: &canvas)
        return canvas
    }

    package func draw(on canvas: inout Canvas) {
        if !options.isHeadlineBlank { drawHeadline(on: &canvas) }
        if let ring = layout.ring {
            var network = NetworkPainter(picture, ring, options)
            canvas.draw(network.paint(), row: layout.network.row, column: layout.network.column)
        }
        rows?.draw(
            title: layout.isFramed || layout.hasRing ? "" : Pane.cluster.title,
            stores: layout.hasLogsInRows ? stores : nil, on: &canvas)
        guard layout.enlarged == nil, let logs = layout.inside(.logs) else { return }
        if !layout.isFramed { canvas.drawRule(titled: Pane.logs.title, above: logs) }
        guard !layout.needs.hasEmptyLogs else {
            let indent = layout.isFramed ? 0 : Pane.logs.title.width + 2
            canvas.write(" all empty ", row: logs.row, column: logs.column + indent, style: .faint)
            return
        }
        let held = picture.heldLogs?.logs
        LogTablePainter(
            picture.logs, picture.cards, in: logs, rowHeight: layout.logHeight, options, held: held,
            hasCommits: !layout.nodesShowIndices
        )
        .draw(on: &canvas)
        stores?.draw(rowHeight: layout.logHeight, on: &canvas)
    }

    var rows: RowPainter? { layout.nodeRows.map { RowPainter(picture, in: $0, layout, options) } }

    package var lanes: ChartPlace.Lanes? { rows?.lanes }

    var stores: StorePainter? {
        layout.inside(.store).map { StorePainter(picture.logs, in: $0, isFramed: layout.isFramed) }
    }

    /// Returns the width that the user's names for the nodes get, with a space; 0 if there are none.
    static func width(ofNames names: some Sequence<String>, in columns: Int) -> Int {
        names.map { min($0.width, max(2, columns / 13)) + 1 }.max() ?? 0
    }
}
