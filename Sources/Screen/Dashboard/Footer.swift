import Canvas
import RaftCore
import RaftEvents
import Script

// The last two lines of the screen: the prompt or the notice, and the keys.

extension Model {
    /// Draws the line being typed, or the notice.
    func drawPrompt(on canvas: inout Canvas) {
        let row = size.rows - 2
        switch mode {
        case .prompt(let prompt): drawLine(prompt.line, after: ":", row: row, on: &canvas)
        case .filter(let line): drawLine(line, after: "/", row: row, on: &canvas)
        case .help(let line, _): drawLine(line, after: "help: ", row: row, on: &canvas)
        case .link where !notice.isTrouble:
            let others = clusterState.nodes.filter { $0.id != viewport.selected }.map { String($0.id.rawValue) }
            let question = "cut which link of \(viewport.selected)? \(others.joined(separator: " "))"
            canvas.write(question, row: row, column: 0, style: .plain.bold)
        case .watching, .lessons, .page, .link: drawNotice(row: row, on: &canvas)
        }
    }

    /// The lines of the notice. A broken rule can take the place of the keys, too, so that its sentence is whole.
    private var noticeLines: [String] {
        guard notice.isTrouble, Glyph.width(of: notice.text) > size.columns else { return [notice.text] }
        let lines = Glyph.wrapped(notice.text, columns: size.columns)
        return lines.prefix(1) + (lines.count > 1 ? [lines.dropFirst().joined(separator: " ")] : [])
    }

    /// Draws the notice, cut at the edge. A small terminal shows the timeline bar here while there is no notice.
    private func drawNotice(row: Int, on canvas: inout Canvas) {
        if notice.text.isEmpty, !hasTimelineBar { return drawTimelineBar(row: row, on: &canvas) }
        // Other modes need the row of the keys, so the notice has one line there.
        var text = notice.text
        if case .watching = mode { text = noticeLines[0] }
        canvas.write(text, row: row, column: 0, style: noticeStyle, limit: size.columns, cutMark: symbols.ellipsis)
    }

    /// Draws the last two lines where buttons and a text field replace the keys and the prompt. A long notice covers
    /// the panes above them, too.
    func drawNoticeAboveButtons(on canvas: inout Canvas) {
        if let barRow, !hasTimelineBar { drawTimelineBar(row: barRow, on: &canvas) }
        let lines = Glyph.wrapped(notice.text, columns: size.columns).prefix(4)
        for (offset, line) in lines.enumerated() {
            let row = size.rows - lines.count + offset
            canvas.fill(row: row, columns: 0..<size.columns)
            canvas.write(line, row: row, column: 0, style: noticeStyle)
        }
        if lines.isEmpty { canvas.write(touchHint, row: size.rows - 1, column: 0, style: .faint) }
    }

    private var noticeStyle: Style { notice.isTrouble ? Style(.red, isBold: true) : .plain }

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

    /// Draws the keys that work now; at the prompt, the possible completions.
    func drawFooter(on canvas: inout Canvas) {
        let row = size.rows - 1
        var hint = ""
        switch mode {
        case .prompt where notice.isTrouble: drawNotice(row: row, on: &canvas)
        case .prompt(let prompt): drawCandidates(prompt, row: row, on: &canvas)
        case .filter: hint = "Enter: keep the filter, Esc: show all events"
        case .help where size.columns < 48: hint = "type: filter, arrows: scroll, Esc: close"
        case .help: hint = "type: filter, arrows and Page Down: scroll, Esc: close"
        case .link: hint = "digit: cut both ways, then one way, the other way, heal; Esc: done"
        // Drawn with the page, because its keys depend on the selected line.
        case .page: break
        case .lessons: hint = "arrows: choose, Enter: start the lesson, Esc: close"
        case .watching: drawKeys(row: row, on: &canvas)
        }
        canvas.write(hint, row: row, column: 0, style: .faint)
    }

    /// Draws as many keys as fit. Help and quit are always shown, on the right.
    private func drawKeys(row: Int, on canvas: inout Canvas) {
        let items = keyHints
        func width(_ item: KeyHint) -> Int { Glyph.width(of: item.keys + item.effect) + 3 }
        func draw(_ item: KeyHint, at column: Int) -> Int {
            let next = canvas.write(item.keys, row: row, column: column, style: .plain.bold) + 1
            return canvas.write(item.effect, row: row, column: next, style: .faint) + 2
        }
        let always = items.suffix(2)
        let edge = size.columns - always.reduce(0) { $0 + width($1) } + 2
        var column = edge
        for item in always { column = draw(item, at: column) }
        column = 0
        if noticeLines.count > 1 {
            canvas.write(
                noticeLines[1], row: row, column: 0, style: noticeStyle, limit: edge - 1, cutMark: symbols.ellipsis)
            return
        }
        for item in items.dropLast(2) where column + width(item) <= edge { column = draw(item, at: column) }
    }

    private func drawCandidates(_ prompt: Prompt, row: Int, on canvas: inout Canvas) {
        let candidates =
            prompt.candidates.isEmpty
            ? Completion(of: prompt.line.head, in: clusterState).candidates : prompt.candidates
        if let next = prompt.waiting.first {
            let count = prompt.waiting.count
            let hint = "Enter: run, then \(count) more: \(next)\(count > 1 ? " …" : ""), Esc: cancel all"
            canvas.write(hint, row: row, column: 0, style: .faint, limit: size.columns, cutMark: symbols.ellipsis)
            return
        }
        guard !candidates.isEmpty else {
            canvas.write("Enter: run, Esc: cancel", row: row, column: 0, style: .faint)
            return
        }
        var column = canvas.write("Tab completes: ", row: row, column: 0, style: .faint)
        for (index, candidate) in candidates.enumerated() {
            guard column + Glyph.width(of: candidate) < size.columns - 2 else {
                canvas.write(symbols.ellipsis, row: row, column: column, style: .faint)
                break
            }
            column =
                canvas.write(
                    candidate, row: row, column: column, style: index == prompt.candidate ? .plain.reversed : .plain)
                + 1
        }
    }
}
