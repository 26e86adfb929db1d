import Canvas
import DashboardState
import Explanations
import RaftEvents
import ScreenContent

/// The latest events as sentences, which the pane History shows in the details.
struct EventList: View {
    let moment: Moment
    let area: Rect

    /// The width of a time and a usual event.
    private static let lineWidthMin = 60

    private var isNarrow: Bool { area.size.columns < EventList.lineWidthMin }

    func draw(on canvas: inout Canvas) {
        let rows = rows
        let isChoosing = viewport.focus == .history
        for (row, (line, isLast)) in zip(area.rows, rows) {
            let time = isNarrow ? "" : line.at.clockText + " "
            let concernsSelected = line.nodes.contains(viewport.selected) && line.nodes.count < 3
            let start = canvas.write(
                time, row: row, column: area.column + 1, style: concernsSelected ? .plain.bold : .faint)
            var style: Style =
                switch line.weight {
                case .background, .normal: .plain
                case .important: .plain.bold
                case .alarming: .fault
                }
            style = style.filled(if: isChoosing && isLast)
            let limit = area.columns.upperBound - start
            let text = line.text(columns: limit, ellipsis: symbols.ellipsis)
            canvas.write(text, row: row, column: start, style: style, limit: limit, cutMark: symbols.ellipsis)
        }
    }

    func target(row: Int) -> MouseTarget? { rows.dropFirst(row - area.row).first.map { .event($0.line.index) } }

    /// The rows from the top. In a narrow pane, an event takes several rows, and has no time.
    var rows: [(line: EventLog.Line, isLast: Bool)] {
        let room = area.size.rows
        var rows: [(line: EventLog.Line, isLast: Bool)] = []
        for line in moment.run.scrolledLines.suffix(room).reversed() where rows.count < room {
            var parts = isNarrow ? line.wrapped(columns: area.size.columns - 1) : [line]
            // An event that doesn't fit any more is shortened to one row.
            if rows.count + parts.count > room { parts = [line] }
            rows = parts.map { ($0, rows.isEmpty) } + rows
        }
        return rows
    }
}
