import Canvas
import KeyValue
import Moment
import Painter
import Picture
import RaftEvents

/// The history and the timeline. In a wide window, the history is a column beside the cards. Otherwise it is below the
/// logs, and the timeline is the rule above it.
package struct HistoryView: View {
    package let moment: Moment
    /// `nil` while the screen doesn't show the picture.
    private let picture: PictureView?
    /// The place of the history's lines; `nil` if it has none.
    private var area: Rect?
    private var column: Rect?
    /// `nil` if the timeline has no room.
    package private(set) var timelineRow: Int?

    private static let title = "History"

    /// - Parameters:
    ///   - rows: The rows below the screen's body that are free for the timeline and the history.
    ///   - isCovered: True while a page or a list is open.
    package init(_ moment: Moment, rows: Range<Int>, isCovered: Bool) {
        self.moment = moment
        picture = isCovered || !moment.showsPicture ? nil : BodyView(moment).picture
        timelineRow = moment.lens?.hidesCluster == true ? nil : rows.first
        guard let picture, moment.display.hasSentence else { return }
        if var beside = picture.layout.historyColumn {
            beside.row += picture.area.row
            _ = beside.takeLeft(1)
            column = beside
            _ = beside.takeTop(1)
            area = beside
        } else if picture.layout.historyRows > 0 {
            let top = picture.room.rows.upperBound - picture.layout.historyRows
            let end = rows.isEmpty ? picture.room.rows.upperBound : rows.upperBound
            // The last row that is left goes to the history. The console has a rule of its own.
            timelineRow = end - top > 1 && moment.consoleRows == 0 ? top : nil
            let first = timelineRow == nil ? top : top + 1
            area = Rect(row: first, column: 0, size: Size(rows: end - first, columns: moment.size.columns))
        }
    }

    private var painter: HistoryPainter? {
        area.map { HistoryPainter(moment.history, in: $0, isPast: moment.isPast) }
    }

    package func draw(on canvas: inout Canvas) {
        let skipped = painter?.draw(on: &canvas) ?? 0
        if let column {
            let columns = column.columns.dropFirst().dropLast()
            canvas.fill(symbols.barLine, row: column.row, columns: columns, style: .faint)
            let title = heading.prefix(1) + [(skipped > 0 ? "(L: \(skipped) more) " : "(L) ", Style.faint)]
            canvas.write(Array(title), row: column.row, column: column.column, limit: column.size.columns)
        }
        guard let row = timelineRow else { return }
        let (note, columns) = rule
        var bar = Canvas(Size(rows: 1, columns: columns.count))
        TimelineBar(moment).draw(row: 0, on: &bar)
        canvas.draw(bar, row: row, column: columns.lowerBound)
        if columns.lowerBound > 0 { canvas.write(heading, row: row, column: 0, limit: columns.lowerBound) }
        canvas.write(
            note, row: row, column: columns.upperBound, limit: moment.size.columns - columns.upperBound,
            cutMark: symbols.ellipsis)
    }

    private var heading: StyledText { [(" \(HistoryView.title) ", .plain.bold), ("(L) ", .faint)] }

    /// The note at the end of the timeline's row, and the columns that are left for the timeline.
    private var rule: (note: StyledText, columns: Range<Int>) {
        let width = moment.size.columns
        let note = note
        let end = width - min(note.reduce(0) { $0 + Glyph.width(of: $1.text) }, width * 3 / 4)
        let hasTitle = column == nil && area != nil && end >= 40
        return (note, (hasTitle ? heading.reduce(0) { $0 + $1.text.count } : 0)..<end)
    }

    /// What must stay in sight whatever the headline has room for.
    private var note: StyledText {
        guard let picture else { return [] }
        var note: StyledText = []
        let calls = picture.callsOutOfSight
        if let first = calls.first {
            let others = calls.count > 1 ? " and \(calls.count - 1) more" : ""
            note += [
                (" \(first)\(others) ", .plain.bold), (calls.count > 1 ? " wait " : " waits ", .plain.bold.reversed),
            ]
        }
        if calls.isEmpty, column == nil, let answer = moment.answerOfLesson { note.append((" \(answer) ", .plain)) }
        let count = moment.counterRows > 0 ? "" : moment.promiseLine ?? moment.loadNote
        return count.isEmpty ? note : note + [(" \(count) ", .plain)]
    }

    package func target(row: Int, column: Int) -> MouseTarget? {
        if let line = painter?.line(row: row, column: column) { return .historyLine(line.index) }
        if row == self.column?.row, self.column?.columns.contains(column) == true { return .history }
        guard row == timelineRow else { return nil }
        let columns = rule.columns
        guard column >= columns.lowerBound else { return .history }
        return TimelineBar(moment).index(atColumn: column - columns.lowerBound, of: columns.count).map { .moment($0) }
    }
}
