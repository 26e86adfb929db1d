import Canvas
import Picture
import RaftCore

/// Draws logs below a row of indices, each with its node's name.
struct LogTablePainter {
    private let logs: Picture.Logs
    private let held: Picture.Logs?
    private let cards: [Picture.Card]
    private let rowHeight: Int
    private let options: Painter.Options

    /// - Parameter cards: The card of each log's node.
    init(
        _ logs: Picture.Logs, _ cards: [Picture.Card], rowHeight: Int, _ options: Painter.Options,
        held: Picture.Logs? = nil
    ) {
        self.held = held
        self.logs = logs
        self.cards = cards
        self.rowHeight = rowHeight
        self.options = options
    }

    func draw(in area: Rect, on canvas: inout Canvas) {
        var area = area
        let ownWidth = Painter.width(ofNames: cards.compactMap { $0.name }, in: area.size.columns)
        let isNarrow = area.size.columns < 60
        _ = area.takeLeft((isNarrow ? 5 : logs.isBoard ? 6 : 7) + ownWidth)
        let table = LogPainter(logs, held: held, in: area, rowHeight: rowHeight, options)
        canvas.write("log", row: area.row, column: 1, style: .faint)
        table.drawHeading(row: area.row, on: &canvas)
        for (offset, card) in cards.enumerated() {
            let row = area.row + 1 + offset * rowHeight + (rowHeight - 1) / 2
            let sign = card.role == .leader || card.role.isFault ? String(card.role.words[0].prefix(1)) : ""
            let own = card.name.map { " " + $0.cut(to: ownWidth - 1) } ?? ""
            let name = "\(card.id)\(own)\(isNarrow ? "" : " ")\(sign)"
            if card.id == options.selected { canvas.write("›", row: row, column: 0, style: .faint) }
            canvas.write(name, row: row, column: 1, style: card.role.isFault ? .fault : .plain.bold)
            table.draw(logs.rows[offset], at: row, on: &canvas)
        }
    }
}
