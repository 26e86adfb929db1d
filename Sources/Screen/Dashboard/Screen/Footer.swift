import Canvas
import Moment
import Views

/// The last lines of the screen: the timeline and the history, the prompt or the notice, and the keys or the prompt's hints.
struct Footer: View {
    let moment: Moment
    let overlay: (any Overlay)?
    /// True while a page or a list covers the picture.
    let isCovered: Bool

    private var size: Size { moment.size }
    private var notice: Notice { moment.run.notice }
    var keyBar: KeyBar { KeyBar(moment, overlay) }
    var question: String? { overlay?.question(at: moment) }

    /// True while the row of the prompt has a line that is being typed, or a question.
    var isAsking: Bool { overlay?.traits.field != nil || question != nil }

    private var isNoticeRaised: Bool { overlay == nil && moment.hasNoticeAboveKeys }

    private var hasHint: Bool { overlay == nil && moment.hasHintOnTimeline }

    var history: HistoryView { history(above: keyBar) }

    func history(above keyBar: KeyBar) -> HistoryView {
        HistoryView(moment, rows: freeRows(beside: keyBar), isCovered: isCovered)
    }

    /// Returns the rows above the key bar that the prompt, a notice and further keys leave free.
    private func freeRows(beside keyBar: KeyBar) -> Range<Int> {
        guard moment.consoleRows == 0 else { return 0..<0 }
        // With buttons, a short notice has the last line.
        let hasNotice = !hasHint && Glyph.width(of: notice.text) > (moment.display.hasButtons ? size.columns : 0)
        let isTaken = isAsking || hasNotice || !keyBar.upper.isEmpty
        let first = size.rows - (moment.hasTimelineBar ? 3 : 2)
        return first..<max(first, size.rows - (isNoticeRaised ? 3 : isTaken ? 2 : 1))
    }

    func draw(with keyBar: KeyBar, on canvas: inout Canvas) {
        guard !moment.display.hasButtons else { return drawNoticeAboveButtons(on: &canvas) }
        func write(_ text: String, row: Int, _ style: Style, limit: Int? = nil) {
            canvas.write(
                text, row: row, column: 0, style: style, limit: limit ?? size.columns, cutMark: symbols.ellipsis)
        }
        keyBar.draw(on: &canvas)
        if let field = overlay?.traits.field {
            drawLine(field.line, after: field.sign, row: size.rows - (moment.hasHintRow ? 2 : 1), on: &canvas)
        } else if let question, notice.text.isEmpty {
            write(question, row: size.rows - 2, .plain.bold)
        } else if hasHint {
            // Without a timeline, the keys give way. The history never does.
            let row = history(above: keyBar).timelineRow ?? size.rows - 1
            canvas.fill(row: row, columns: 0..<size.columns)
            write(notice.text, row: row, notice.style)
        } else {
            // An overlay needs the row of the keys, so the notice has one line there.
            let lines = overlay == nil ? notice.lines(in: size) : [notice.text]
            write(lines[0], row: size.rows - (isNoticeRaised ? 3 : 2), notice.style)
            let room = (keyBar.lower.first?.columns.lowerBound ?? size.columns) - 1
            if lines.count > 1 { write(lines[1], row: size.rows - 1, notice.style, limit: room) }
        }
        guard moment.hasHintRow, let hint = overlay?.traits.prompt?.hint(at: moment) else { return }
        guard !notice.isTrouble else { return write(notice.text, row: size.rows - 1, notice.style) }
        canvas.write(hint, row: size.rows - 1, column: 0, limit: size.columns, cutMark: symbols.ellipsis)
    }

    /// Draws the last two lines where buttons and a text field replace the keys and the prompt. A long notice covers
    /// the panes above them, too.
    private func drawNoticeAboveButtons(on canvas: inout Canvas) {
        let lines = Glyph.wrapped(notice.text, columns: size.columns).prefix(4)
        for (offset, line) in lines.enumerated() {
            let row = size.rows - lines.count + offset
            canvas.fill(row: row, columns: 0..<size.columns)
            canvas.write(line, row: row, column: 0, style: notice.style)
        }
        if lines.isEmpty { canvas.write(touchHint, row: size.rows - 1, column: 0, style: .faint) }
    }

    /// The advice in the last line of a screen with buttons.
    private var touchHint: String {
        if let field = overlay?.traits.field { return "Type \(field.purpose)." }
        if let question { return question }
        if overlay != nil || moment.activity.isScript { return "" }
        if moment.activity.isTask, !moment.isPast { return "What you do becomes a line of your script." }
        if moment.run.viewport.isZoomed { return "Tap the title to shrink this pane." }
        return moment.isPast ? "The line above is time: choose a moment." : "Choose a node, a link or an event."
    }

    /// Draws the line being typed. A long line is scrolled to its cursor.
    private func drawLine(_ line: LineEditor, after sign: String, row: Int, on canvas: inout Canvas) {
        let start = canvas.write(sign, row: row, column: 0, style: .plain.bold)
        let room = size.columns - start - 1
        let head = Glyph.all(in: line.head)
        var shown = head[...]
        while shown.reduce(0, { $0 + $1.width }) > room { shown.removeFirst() }
        let cursor = canvas.write(shown.map { $0.text }.joined(), row: row, column: start)
        let tail = String(line.text[line.cursor...])
        canvas.write(tail, row: row, column: cursor, limit: size.columns - cursor)
        canvas.showCursor(row: row, column: min(cursor, size.columns - 1))
    }
}

extension Moment {
    /// True if a hint covers the timeline for a few seconds, so that the history and the keys stay as they are.
    var hasHintOnTimeline: Bool { run.notice.isHint && lens == nil && !display.hasButtons }

    /// True if the notice covers the timeline. A student in a task needs both rows of keys.
    var hasNoticeAboveKeys: Bool {
        activity.isTask && hasTimelineBar && !display.hasButtons && !run.notice.text.isEmpty
            && run.notice.lines(in: size).count == 1
    }
}

extension Notice {
    /// The notice's lines. A failure can take the place of the keys, too, so that its sentence is whole.
    func lines(in size: Size) -> [String] {
        guard isTrouble, Glyph.width(of: text) > size.columns else { return [text] }
        let lines = Glyph.wrapped(text, columns: size.columns)
        return lines.prefix(1) + (lines.count > 1 ? [lines.dropFirst().joined(separator: " ")] : [])
    }

    fileprivate var style: Style { isTrouble ? .fault : .plain }
}
