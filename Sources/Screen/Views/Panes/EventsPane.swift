import Canvas
import Explanations
import Moment
import RaftEvents

/// The latest events, as sentences.
struct EventsPane: View {
    let moment: Moment

    func draw(_ size: Size) -> Canvas {
        let lines = moment.run.shownLines
        let back = min(viewport.eventsBack, max(0, lines.count - 1))
        let (filter, isNegative) = (viewport.filter, viewport.filter.first == "!")
        var title =
            filter.isEmpty ? "Events" : "Events with\(isNegative ? "out '\(filter.dropFirst())'" : " '\(filter)'")"
        if back > 0 { title += ", \(back) back" }
        let dropped = clusterState.droppedEvents > 0 ? "\(clusterState.droppedEvents) dropped" : ""
        var canvas = moment.framed(.events, size, title: title, note: dropped)
        for (offset, line) in eventRows(in: size).enumerated() {
            draw(line, row: 1 + offset, on: &canvas)
        }
        return canvas
    }

    func target(row: Int, in size: Size) -> MouseTarget? {
        row < 1 ? nil : eventRows(in: size).dropFirst(row - 1).first.map { .event($0.index) }
    }

    /// Returns the rows of a pane of this size. On a narrow screen, an event takes several rows, and has no time.
    func eventRows(in pane: Size) -> [EventLog.Line] {
        let (lines, room) = (moment.run.scrolledLines.suffix(pane.rows - 2), pane.rows - 2)
        guard moment.isNarrow, room > 1 else { return Array(lines) }
        var rows: [EventLog.Line] = []
        for line in lines.reversed() where rows.count < room {
            let parts = line.wrapped(columns: pane.columns - 2)
            // An event that doesn't fit any more is shortened to one row.
            rows = (rows.count + parts.count <= room ? parts : rows.isEmpty ? Array(parts[..<room]) : [line]) + rows
        }
        return rows
    }

    private func draw(_ line: EventLog.Line, row: Int, on canvas: inout Canvas) {
        let room = canvas.inside.columns
        let time = moment.isNarrow ? "" : line.at.clockText + " "
        let start = canvas.write(time, row: row, column: 1, style: .faint, limit: room)
        let style: Style =
            switch line.weight {
            case .background, .normal: .plain
            case .important: .plain.bold
            case .alarming: Style(.red, isBold: true)
            }
        let limit = room + 1 - start
        canvas.write(
            line.text(columns: limit, ellipsis: symbols.ellipsis), row: row, column: start, style: style, limit: limit,
            cutMark: symbols.ellipsis)
        if line.nodes.contains(viewport.selected), line.nodes.count < 3, canvas.size.columns >= 70, !moment.isNarrow {
            canvas.restyle(row: row, columns: 1..<start - 1) { $0 = Style(.sky, isBold: true) }
        }
    }
}
