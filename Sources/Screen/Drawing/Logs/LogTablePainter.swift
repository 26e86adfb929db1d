import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Draws logs below a row of indices, each with its node's name.
package struct LogTablePainter {
    private let cards: [Picture.Card]
    private let area: Rect
    private let painter: LogPainter
    private let selected: NodeID?

    /// - Parameters:
    ///   - cards: The card of each log's node.
    ///   - held: Earlier logs whose columns stay in their places.
    ///   - boxWidth: The width of each box; `nil` to fold the logs so that they fit.
    ///   - otherCommands: The commands in the screen's other tables.
    package init(
        _ logs: Picture.Logs, _ cards: [Picture.Card], in area: Rect, rowHeight: Int = 1, _ options: Painter.Options,
        held: Picture.Logs? = nil, boxWidth: Int? = nil, otherCommands: [String] = [], hasCommits: Bool = true
    ) {
        self.cards = cards
        self.area = area
        selected = options.selected
        let columns = area.columns.dropFirst(6 + LogTablePainter.aliasWidth(of: cards, in: area))
        let layout =
            boxWidth.map { LogLayout(logs, in: columns, boxWidth: $0) }
            ?? LogLayout(logs, held: held, in: columns, hasCommits: hasCommits)
        painter = LogPainter(
            logs: logs, layout: layout, box: BoxPainter(height: rowHeight, isASCII: options.isASCII),
            otherCommands: otherCommands)
    }

    private static func aliasWidth(of cards: [Picture.Card], in area: Rect) -> Int {
        cards.compactMap { $0.name }.map { min($0.width, max(2, area.size.columns / 10)) + 1 }
            .max() ?? 0
    }

    /// The number of entries that are shown with their words.
    package var unfoldedCount: Int { painter.layout.slots.count { $0.hasWords && !$0.isBand } }
    package var width: Int { painter.layout.boxes.count + painter.layout.commits.count }

    /// The width of the widest entry with its words.
    package var widestBox: Int {
        let limit = max(14, min(40, width / 3))
        return painter.logs.columns.indices.map { painter.layout.fullWidth(of: $0, in: painter.logs, wordsMax: limit) }
            .max() ?? 0
    }

    private var rows: NodeRows {
        NodeRows([cards.map { $0.id }], selected: selected, in: area, height: painter.box.height)
    }

    package func node(atRow row: Int) -> NodeID? { rows.node(at: row) }

    package func draw(on canvas: inout Canvas) {
        painter.drawHeading(row: area.row, on: &canvas)
        let aliasWidth = LogTablePainter.aliasWidth(of: cards, in: area)
        let rows = rows
        for (row, item) in rows.items {
            guard let place = cards.firstIndex(where: { .node($0.id) == item }) else { continue }
            let card = cards[place]
            let alias = card.name.map { " " + $0.cut(to: aliasWidth - 1) } ?? ""
            let style: Style = card.role.isFault ? .fault : .plain.bold
            let end = canvas.write("\(card.id)\(alias) ", row: row, column: area.column + 1, style: style)
            if card.role == .leader { canvas.write("★", row: row, column: end, style: Style(Ink(card.term ?? .zero))) }
            painter.draw(painter.logs.rows[place], at: row, on: &canvas)
        }
        rows.drawMarks(on: &canvas)
    }

    /// Draws the logs and the stores beside them, below a rule with their titles.
    static func draw(
        _ logs: Picture.Logs, _ cards: [Picture.Card], in area: Rect, rowHeight: Int, _ options: Painter.Options,
        on canvas: inout Canvas
    ) {
        var stores = area
        let table = stores.takeLeft(area.size.columns - Layout.storeWidth(in: area.size.columns))
        canvas.drawRule(titled: Pane.logs.title, above: table)
        LogTablePainter(logs, cards, in: table, rowHeight: rowHeight, options).draw(on: &canvas)
        StorePainter(logs, in: stores, isFramed: false).draw(rowHeight: rowHeight, on: &canvas)
    }
}
