import Canvas
import DashboardState
import RaftCore
import Script
import TextColumns

/// A task's title, its verdict and its goals, below the status line.
package struct GoalsView: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// The height of the view; 0 without a task, and in a browser, which has the goals beside the screen.
    var rows: Int {
        let count = lines.count
        return count == 0 ? 0 : 1 + count
    }

    private var width: Int { moment.size.columns - 2 }

    private var lines: [StyledText] {
        guard let task = moment.activity.task, !moment.display.hasButtons else { return [] }
        let words =
            verdict(on: task) + wrapped(moment.sequelOfTask, .plain)
            + wrapped(moment.latestHint.map { "Hint: " + $0 }, .plain.bold)
        // In a small window, the picture needs the rows more than a list in which all is ticked.
        return task.isSolved && moment.sizeClass != .large ? words : words + lines(ofGoalsOf: task)
    }

    private func verdict(on task: TaskState) -> [StyledText] {
        guard task.isSolved else { return wrapped(moment.verdictOnTask, task.hasTrouble ? .fault : .plain.bold) }
        let pill = " SOLVED \(symbols.tick) "
        let sentence = Glyph.wrapped(task.guide.conclusions.first ?? "", columns: width - pill.width - 1)
        let indent = String(repeating: " ", count: pill.width + 1)
        let first: StyledText = [(pill, .plain.bold.filled), (" " + (sentence.first ?? ""), .plain.bold)]
        return [first] + sentence.dropFirst().map { [(indent + $0, .plain.bold)] }
    }

    private func wrapped(_ text: String?, _ style: Style) -> [StyledText] {
        text.map { Glyph.wrapped($0, columns: width).map { [($0, style)] } } ?? []
    }

    /// Returns the goals, as many in a line as fit, or else one below the other.
    package func lines(ofGoalsOf task: TaskState, sharesLines: Bool = true) -> [StyledText] {
        var lines: [StyledText] = []
        var room = 0
        for (goal, isMet) in task.goals {
            let log: StyledText = goal.log.map { ("[t\($0)]", Style(Ink($0), isBold: true)) }
            let logWidth = log.reduce(0) { $0 + $1.text.count }
            let pieces = Glyph.wrapped(goal.text, columns: max(10, width - 5 - logWidth))
            for (index, piece) in pieces.enumerated() {
                let text = (index > 0 ? "    " : "[\(isMet ? symbols.tick : " ")] ") + piece + " "
                var parts: StyledText = [(text, isMet ? .plain.bold : .plain)]
                if index == pieces.count - 1, !log.isEmpty { parts += log + [(" ", .plain)] }
                let length = parts.reduce(0) { $0 + Glyph.width(of: $1.text) }
                if !sharesLines || pieces.count > 1 || length - 1 > room {
                    lines.append([])
                    room = width
                }
                lines[lines.count - 1] += parts + [(" ", .plain)]
                room -= length + 1
            }
        }
        return lines
    }

    func draw(in area: Rect, on canvas: inout Canvas) {
        guard let task = moment.activity.task, rows > 0, area.size.rows > 0 else { return }
        let columns = moment.size.columns
        let note = task.score.map { " \($0) " } ?? ""
        canvas.fill(symbols.barLine, row: 1, columns: 0..<columns, style: Style(.shade))
        canvas.write(
            " \(task.heading) ", row: 1, column: 0, style: .plain.bold, limit: columns - note.count - 1, cutMark: "… ")
        canvas.writeRight(note, row: 1, before: columns - 1, style: .plain)
        for (index, line) in lines.prefix(area.size.rows - 1).enumerated() {
            canvas.write(line, row: 2 + index, column: 1, limit: columns - 1)
        }
    }
}
