import Canvas
import DashboardState
import Drawing
import Script
import TextColumns

/// The last lines of the screen: the timeline and the history, the prompt or the notice, and the keys or the prompt's hints.
struct Footer: View {
    let moment: Moment
    let layout: Layout
    let overlay: (any Overlay)?
    /// True while a page or a list covers the picture.
    let isCovered: Bool
    /// The keys of the view, or of the pane that has the focus.
    let frameKeys: [Button]

    private var size: Size { moment.size }
    private var notice: Notice { moment.run.notice }
    private var lastRow: Int { size.rows - 1 }
    var keyBar: KeyBar { KeyBar(moment, overlay, leaving: noticeRows) }
    var question: String? { overlay?.question(at: moment) }
    /// True while the row of the prompt has a line that is being typed, or a question.
    var isAsking: Bool { overlay?.traits.field != nil || question != nil }

    /// The rows of the notice or the question. They cover the timeline, so that the history and the keys stay.
    private var noticeRows: Range<Int> {
        let isTyping = overlay?.traits.field != nil
        guard !isTyping, !moment.display.hasButtons, !notice.text.isEmpty || question != nil else { return 0..<0 }
        guard !isCovered else { return lastRow - 1..<lastRow }
        guard layout.strip.size.rows > 0 else { return lastRow - noticeLines.count..<lastRow }
        let first = wouldHideHistory ? rowBesideHistory : layout.strip.row
        return first..<first + noticeLines.count
    }

    /// True if the strip has no timeline for a notice of one line, but only the history's newest line.
    private var wouldHideHistory: Bool {
        guard overlay == nil, layout.hasHistoryBelow, noticeLines.count == 1 else { return false }
        return layout.strip.size.rows <= (moment.hasSecondKeyRow ? 2 : 1)
    }

    /// A task's title gives way then. Elsewhere the keys do, but only for the few seconds of a hint.
    private var rowBesideHistory: Int {
        if moment.activity.isTask, let title = layout.text.rows.first { return title }
        return notice.isPassing ? lastRow : layout.strip.row
    }

    /// A failure or a recipe can have a second line, so that its sentence is whole. An overlay needs that row for its keys.
    private var noticeLines: [String] {
        guard !notice.text.isEmpty else { return [question ?? ""] }
        let mustBeWhole = notice.isTrouble || !notice.recipes.isEmpty
        guard mustBeWhole, overlay == nil, notice.text.width >= size.columns else { return [notice.sentence] }
        let lines = Glyph.wrapped(notice.sentence, columns: size.columns - 1)
        return [lines[0], lines.dropFirst().joined(separator: " ")]
    }

    var history: HistoryView { history(above: keyBar) }

    func history(above keyBar: KeyBar) -> HistoryView {
        var rows = isCovered ? layout.body.rows.upperBound..<layout.strip.rows.upperBound : layout.strip.rows
        let hasPromptRow = overlay?.traits.field != nil && !moment.showsConsole
        // With buttons, a short notice has the last line.
        let hasLongNotice = moment.display.hasButtons && notice.text.width > size.columns
        if hasPromptRow || hasLongNotice || !keyBar.upper.isEmpty { rows = rows.dropLast() }
        return HistoryView(
            moment, layout, keys: frameKeys, rows: rows, isCovered: isCovered,
            isTimelineCovered: noticeRows.overlaps(rows))
    }

    func draw(with keyBar: KeyBar, on canvas: inout Canvas) {
        guard !moment.display.hasButtons else { return drawNoticeAboveButtons(on: &canvas) }

        if !moment.showsConsole { keyBar.draw(on: &canvas) }
        if let field = overlay?.traits.field {
            drawLine(field.line, after: field.sign, row: layout.hasHintRow ? lastRow - 1 : lastRow, on: &canvas)
        }
        let style: Style = notice.text.isEmpty ? .plain.bold : notice.style
        for (row, line) in zip(noticeRows, noticeLines) {
            let keysStart = row == lastRow ? keyBar.lower.first?.columns.lowerBound : nil
            let end = keysStart.map { $0 - 1 } ?? size.columns
            canvas.fill(row: row, columns: 0..<end, style: Style(on: .bar))
            canvas.write(line, row: row, column: 1, style: style.on(.bar), limit: end - 1, cutMark: symbols.ellipsis)
        }
        guard layout.hasHintRow, let hint = overlay?.traits.prompt?.hint(at: moment) else { return }
        let text = notice.isTrouble ? [(notice.sentence, notice.style)] : hint
        canvas.fill(row: lastRow, columns: 0..<size.columns)
        canvas.write(text, row: lastRow, column: 0, limit: size.columns, cutMark: symbols.ellipsis)
    }

    /// Draws the last two lines where buttons and a text field replace the keys and the prompt. A long notice covers
    /// the panes above them, too.
    private func drawNoticeAboveButtons(on canvas: inout Canvas) {
        let lines = Glyph.wrapped(notice.sentence, columns: size.columns).prefix(4)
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
        canvas.fill(row: row, columns: 0..<size.columns)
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

extension Notice {
    fileprivate var style: Style { isTrouble ? .fault : .plain }

    /// The text with a capital, unless it begins with something to type: a key, a node, a command or a file's name.
    fileprivate var sentence: String {
        let word = String(text.prefix { !" :,".contains($0) })
        let hasOnlyLetters = word.allSatisfy { $0.isASCII && $0.isLowercase }
        let isKey = word.count <= 1 && word != "a"
        guard hasOnlyLetters, !isKey else { return text }
        return Catalogue.entry(for: word) == nil ? text.asTitle : text
    }
}
