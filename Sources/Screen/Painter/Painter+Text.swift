import Canvas
import Picture
import RaftCore

// The sentence, the clients' calls and the story.

extension Painter {
    /// Draws as many claims as fit, in their long forms where there is room. The first one is cut if it must be.
    func drawSentence(on canvas: inout Canvas) {
        let area = layout.sentence
        guard let first = picture.claims.first, area.size.rows > 0 else { return }
        let width = area.size.columns - 2
        // Two long rows are too much to read at a glance.
        let rows = width >= 100 && !first.isAlarming ? 1 : area.size.rows
        func fits(_ parts: [String]) -> Bool {
            Glyph.wrapped(parts.joined(separator: " "), columns: width).count <= rows
        }
        let texts = picture.claims.prefix(Picture.Claim.shownMax).map { picture.names.texts(of: $0) }
        var parts = [texts[0].short]
        for text in texts.dropFirst() {
            guard fits(parts + [text.short]) else { break }
            parts.append(text.short)
        }
        for index in parts.indices {
            var longer = parts
            longer[index] = texts[index].long
            if fits(longer) { parts = longer }
        }
        let text = parts.joined(separator: " ")
        var lines = Glyph.wrapped(text, columns: width)[...]
        for row in area.rows {
            guard let line = lines.popFirst() else { break }
            let shown = row + 1 < area.rows.upperBound ? line : ([line] + lines).joined(separator: " ").cut(to: width)
            canvas.write(shown, row: row, column: 1, style: first.isAlarming ? .fault : .plain.bold)
        }
    }

    // MARK: - Calls

    /// Draws the calls that fit, in their order: the latest one, those that wait, and then other late ones.
    func drawCalls(on canvas: inout Canvas) {
        let area = layout.calls
        guard area.size.rows > 0 else { return }
        let start = area.size.columns < 60 ? 1 : 8
        if start > 1, !picture.calls.isEmpty || !options.callsNote.isEmpty {
            canvas.write("client", row: area.row, column: 1, style: .faint)
        }
        let width = area.size.columns - start
        var items = picture.calls.map { CallText($0, width: width) }
        if !options.callsNote.isEmpty { items.append(CallText(note: options.callsNote.cut(to: width))) }
        let order = items.indices.sorted { one, other in
            let isFirst = { (index: Int) in index >= picture.calls.count - 1 ? 2 : items[index].isWaiting ? 1 : 0 }
            return (isFirst(one), one) > (isFirst(other), other)
        }
        var chosen: [Int] = []
        for index in order.prefix(4) {
            let trial = (chosen + [index]).sorted()
            guard Painter.flow(trial.map { items[$0].width }, width: width).last?.row ?? 0 < area.size.rows else {
                break
            }
            chosen = trial
        }
        for (index, place) in zip(chosen, Painter.flow(chosen.map { items[$0].width }, width: width)) {
            let item = items[index]
            let end = canvas.write(
                item.head, row: area.row + place.row, column: start + place.column, style: item.headStyle)
            canvas.write(item.tail, row: area.row + place.row, column: end, style: item.tailStyle)
        }
    }

    /// Returns the places of texts with these widths, one after the other.
    private static func flow(_ widths: [Int], width: Int) -> [(row: Int, column: Int)] {
        var next = (row: 0, column: 0)
        return widths.map { own in
            if next.column + own > width { next = (next.row + 1, 0) }
            defer { next.column += own + 3 }
            return next
        }
    }

    // MARK: - The story

    /// The latest lines of the story with their rows.
    var storyRows: [(row: Int, line: Picture.StoryLine)] {
        let area = layout.story
        guard area.size.columns > 0, area.size.rows > 1 else { return [] }
        return picture.story.suffix(area.size.rows - 1).enumerated().map { (area.row + 1 + $0, $1) }
    }

    func drawStory(on canvas: inout Canvas) {
        let rows = storyRows
        guard !rows.isEmpty else { return }
        let columns = layout.story.columns.dropFirst(layout.story.column > 0 ? 3 : 1).dropLast()
        canvas.write("what happened", row: layout.story.row, column: columns.lowerBound, style: .faint)
        for (row, line) in rows {
            let style: Style =
                switch line.tone {
                case .plain: .plain
                case .term(let term): Style(Ink(term))
                case .fault: Style(.red)
                }
            let end = canvas.write(line.text.cut(to: columns.count), row: row, column: columns.lowerBound, style: style)
            guard let section = line.section, end + section.width < columns.upperBound else { continue }
            canvas.writeRight(section, row: row, before: columns.upperBound, style: .faint)
        }
    }
}

/// A call and its outcome, in at most one row.
private struct CallText {
    let head: String
    var headStyle = Style.plain
    var tail = ""
    var tailStyle = Style.plain.bold
    var isWaiting = false

    var width: Int { head.width + tail.width }

    init(note: String) { head = note }

    init(_ call: Picture.Call, width: Int) {
        switch call.outcome {
        case .waiting:
            tail = " waits "
            tailStyle = .plain.bold.reversed
            headStyle = .plain.bold
            isWaiting = true
        case .answered(let answer), .redirected(let answer): tail = "→ \(answer)"
        case .stale(let answer):
            tail = " → \(answer.cut(to: width / 4)): STALE "
            tailStyle = .fault.reversed
        case .failed(let reason):
            tail = "→ \(reason)"
            tailStyle = .fault
        }
        tail = tail.cut(to: max(width / 2, width - call.words.width - 1))
        let node = call.node.map { " at \($0)" } ?? ""
        head = call.request.cut(to: min(40, width - tail.width - node.width - 1)) + node + " "
    }
}
