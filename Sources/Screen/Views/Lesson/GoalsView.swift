import Canvas
import Moment
import Painter

/// A task's title and its goals, below the status line.
struct GoalsView: View {
    let moment: Moment

    init(_ moment: Moment) { self.moment = moment }

    /// The height of the view; 0 without a task, and in a browser, which has the goals beside the screen.
    var rows: Int { lines.isEmpty ? 0 : 1 + min(lines.count, max(2, moment.body.rows - 8)) }

    /// The verdict, and then the goals, as many in a line as fit.
    private var lines: [StyledText] {
        guard let task = moment.activity.task, !moment.display.hasButtons else { return [] }
        let columns = moment.size.columns - 2
        let style: Style = task.isSolved ? Style(.green, isBold: true) : .fault
        var lines: [StyledText] =
            moment.verdictOnTask.map { Glyph.wrapped($0, columns: columns).map { [($0, style)] } } ?? []
        var room = 0
        for goal in task.goals {
            let style: Style = goal.isMet ? Style(.green) : .plain
            let pieces = Glyph.wrapped(goal.text, columns: columns - 4)
            for (index, piece) in pieces.enumerated() {
                let text = (index > 0 ? "    " : "[\(goal.isMet ? symbols.tick : " ")] ") + piece
                if pieces.count > 1 && index == 0 || Glyph.width(of: text) > room {
                    lines.append([])
                    room = columns
                }
                lines[lines.count - 1].append((text + "  ", style))
                room -= Glyph.width(of: text) + 2
            }
        }
        return lines
    }

    func draw(on canvas: inout Canvas) {
        guard let task = moment.activity.task, rows > 0 else { return }
        let columns = moment.size.columns
        let note = " \(task.goals.count { $0.isMet }) of \(task.goals.count) goals "
        canvas.fill(symbols.barLine, row: 1, columns: 0..<columns, style: .faint)
        canvas.write(
            " Task: \(task.title) ", row: 1, column: 0, style: .plain.bold, limit: columns - note.count - 1,
            cutMark: "… ")
        canvas.writeRight(note, row: 1, before: columns - 1, style: .plain)
        for (index, line) in lines.prefix(rows - 1).enumerated() {
            canvas.write(line, row: 2 + index, column: 1, limit: columns - 1)
        }
    }
}
