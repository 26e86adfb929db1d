import Basics
import Canvas
import ClusterControl
import DashboardState
import RaftCore
import TextColumns

/// The console's commands and answers, between the picture and the prompt.
package struct ConsoleView: View {
    package let moment: Moment
    private let extent: Extent
    private let layout: Layout

    /// The rows that the console shows. Those beyond its own cover the lower part of the picture.
    package enum Extent: Hashable, Sendable {
        case ownRows
        /// As many as the last answer needs.
        case lastAnswer
        /// Half the screen, scrolled back by this many rows.
        case scrolled(Int)
    }

    package init(_ moment: Moment, _ extent: Extent = .ownRows) {
        self.moment = moment
        self.extent = extent
        layout = moment.layout
    }

    /// The number of rows below the title.
    private var height: Int {
        let own = max(1, promptRow - layout.console.row - 1)
        switch extent {
        case .ownRows: return own
        case .lastAnswer: return max(own, min(pageHeight, lastRows(atLeast: 1).count))
        case .scrolled: return max(own, min(pageHeight, lastRows(atLeast: pageHeight).count))
        }
    }

    package var pageHeight: Int { moment.size.rows / 2 }
    package var titleRow: Int { promptRow - 1 - height }
    private var promptRow: Int { moment.size.rows - (layout.hasHintRow ? 2 : 1) }
    private var rowsBack: Int { if case .scrolled(let count) = extent { count } else { 0 } }

    /// Returns the extent after scrolling down by some rows. The first step up only makes the console higher.
    package func scrolled(by step: Int) -> Extent {
        if step > 0, rowsBack == 0 { return .ownRows }
        let wanted = height < pageHeight ? 0 : rowsBack - step
        return .scrolled(max(0, min(wanted, lastRows(atLeast: wanted + pageHeight).count - pageHeight)))
    }

    /// - Parameter hint: The prompt's hint, for the title of a low console.
    package func draw(hint: StyledText, on canvas: inout Canvas) {
        guard moment.showsConsole else { return }
        let (columns, height, titleRow) = (moment.size.columns, height, titleRow)
        let rows = lastRows(atLeast: rowsBack + height + 1)
        let upper = rows.dropLast(max(0, min(rowsBack, rows.count - height)))
        for row in titleRow...titleRow + height { canvas.fill(row: row, columns: 0..<columns) }
        for (offset, row) in upper.suffix(height).reversed().enumerated() {
            canvas.write(row, row: titleRow + height - offset, column: 0, limit: columns)
        }
        var keys = ["Esc: leave"]
        if upper.count < rows.count { keys.append("Ctrl-V: later") }
        if moment.run.limits[.clock] == nil, !moment.activity.isTask {
            keys.append("Ctrl-S: " + moment.clockVerb)
        }
        keys.append(moment.isPast ? "Shift-Right: forward" : "Shift-Left: back")
        if upper.count > height { keys.append("Page Up: more") }
        let note = moment.loadNote.isEmpty ? [] : [(moment.loadNote, Style.plain)] as StyledText
        drawTitle(coverNote(from: titleRow) + (hint.isEmpty ? note : hint), keys: keys, row: titleRow, on: &canvas)
    }

    /// Returns the mark for the nodes' rows that a long answer covers.
    private func coverNote(from row: Int) -> StyledText {
        guard row < layout.console.row, moment.lens == nil else { return [] }
        let count = BodyView(moment, layout).picture.logsHidden(from: row)
        return count == 0 ? [] : [("covers " + count.of("more log", "more logs") + " ", .plain)]
    }

    /// Draws the title with a note, and as many of the first keys as fit.
    private func drawTitle(_ note: StyledText, keys: [String], row: Int, on canvas: inout Canvas) {
        let columns = moment.size.columns
        canvas.fill(symbols.barLine, row: row, columns: 0..<columns, style: Style(.shade))
        let title: StyledText =
            [(moment.isPast ? " Console (now) " : " Console ", .plain.bold)]
            + (note.isEmpty ? [] : [(" ", .plain)] + note + [(" ", .plain)])
        canvas.write(title, row: row, column: 0, limit: columns - 1, cutMark: symbols.ellipsis)
        let room = columns - 3 - title.width
        let forms = keys.indices.map { " " + keys[...$0].reversed().joined(separator: "  ") + " " }
        canvas.writeRight(forms.last { $0.count <= room } ?? "", row: row, before: columns - 1, style: .faint)
    }

    private func lastRows(atLeast count: Int) -> [StyledText] {
        var rows: [StyledText] = []
        for entry in moment.run.consoleEntries.reversed() where rows.count < count {
            rows = self.rows(of: entry) + rows
        }
        return rows
    }

    /// Returns the rows of an entry. The answer is beside its command if it fits there.
    private func rows(of entry: ConsoleLog.Entry) -> [StyledText] {
        let style: Style = entry.isTrouble ? .fault : entry.detail.isEmpty ? .plain : .plain.bold
        var answer: [StyledText] = entry.result.split(separator: "\n").map { [(String($0), style)] }
        if !entry.detail.isEmpty, !answer.isEmpty { answer[answer.count - 1].append((": " + entry.detail, .plain)) }
        var rows = entry.line.isEmpty ? [] : wrapped([(entry.line, .plain)], after: "> ")
        if rows.count == 1, answer.count == 1 {
            let room =
                moment.size.columns - 3 - symbols.arrow.count - answer[0].width
            let gap = String(repeating: " ", count: max(1, min(20, room) - Glyph.width(of: entry.line)))
            let joined = rows[0] + [(text: gap + symbols.arrow + " ", style: .faint)] + answer[0]
            if joined.width <= moment.size.columns {
                (rows, answer) = ([joined], [])
            }
        }
        if let hint = entry.hint { answer.append([(hint, .faint)]) }
        return rows + answer.flatMap { wrapped($0, after: "  ") }
    }

    /// Wraps a text after a space if possible. It keeps all spaces, because they may be part of a value.
    private func wrapped(_ text: StyledText, after sign: String) -> [StyledText] {
        let room = moment.size.columns - sign.count
        var rest = text.flatMap { piece in Glyph.all(in: piece.text).map { (glyph: $0, style: piece.style) } }[...]
        var rows: [StyledText] = []
        while !rest.isEmpty {
            var width = 0
            var row = rest.prefix {
                width += $0.glyph.width
                return width <= max(2, room)
            }
            if row.count < rest.count, let space = row.suffix(room / 3).lastIndex(where: { $0.glyph.text == " " }) {
                row = row[...space]
            }
            rows.append(
                [(text: rows.isEmpty ? sign : "  ", style: .faint)] + row.map { (text: $0.glyph.text, style: $0.style) }
            )
            rest = rest.dropFirst(row.count)
        }
        return rows
    }
}
