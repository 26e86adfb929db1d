import Canvas
import Picture
import RaftCore

// Messages as slanted lines between the lanes. A request has the colour of its term, and an answer is grey.

extension TimePainter {
    func drawArrows(on canvas: inout Canvas) {
        let visible = diagram.arrows.filter { $0.end.map { column(of: $0) } ?? 0 >= 0 }
        // Requests are drawn over answers, and heads over all lines.
        for arrow in visible.filter({ $0.isAnswer }) + visible.filter({ !$0.isAnswer }) {
            drawLine(of: arrow, on: &canvas)
        }
        for arrow in visible {
            guard let end = arrow.end, let from = rows.rows[.node(arrow.from)], let to = rows.rows[.node(arrow.to)]
            else { continue }
            let head = arrow.isLost ? "✕" : to > from ? "▼" : "▲"
            let style = arrow.isLost ? Style.fault : arrow.style
            canvas.write(head, row: to > from ? to - 1 : to + 1, column: column(of: end), style: style)
        }
    }

    private func drawLine(of arrow: TimeDiagram.Arrow, on canvas: inout Canvas) {
        guard let from = rows.rows[.node(arrow.from)], let to = rows.rows[.node(arrow.to)], from != to else { return }
        let isDown = to > from
        // In dots: two to a column, and four to a row.
        let start = (x: Double(2 * column(of: arrow.start)), y: Double(isDown ? 4 * from + 4 : 4 * from - 1))
        let goal = Double(isDown ? 4 * to - 1 : 4 * to + 4)
        let last = arrow.end.map { column(of: $0) } ?? end - 1
        // A message that is still on its way has come halfway.
        let stop = (x: Double(2 * last + 1), y: arrow.end == nil ? (start.y + goal) / 2 : goal)
        for cell in Braille.line(from: start, to: stop) where cell.row < plot.rows && cell.column < plot.columns {
            guard (cell.row - from) % rows.pitch != 0 else { continue }
            let dots = isASCII ? (isDown ? "\\" : "/") : Braille.merged(cell.dots, canvas[cell.row, cell.column].text)
            canvas.write(dots, row: cell.row, column: cell.column, style: arrow.style)
        }
    }
}

extension TimeDiagram.Arrow {
    fileprivate var style: Style { isAnswer ? .faint : Style(Ink(term)) }
}
