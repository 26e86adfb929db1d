import Canvas
import Picture
import RaftCore

/// Draws a node's card. Its hue is the node's term. A leader is filled, a candidate has a filled title and a heavy
/// border, and the border of a node without a vote or a voice is broken.
struct CardPainter {
    let card: Picture.Card
    let isSelected: Bool
    let isASCII: Bool
    /// True in a list, which has a column for the timers.
    var isTimerBeside: Bool = false

    private var ink: Ink {
        switch card.role {
        case .down, .halted: .red
        case .starting, .removed, .unknown, .outsider: .grey
        default: card.term.map { Ink($0) } ?? .plain
        }
    }

    private var isFilled: Bool { card.role == .leader || card.role == .halted }

    private var border: Border {
        switch card.role {
        case .candidate: isASCII ? .strongASCII : .strong
        case .follower: isASCII ? .ascii : .rounded
        default: isASCII ? .brokenASCII : .broken
        }
    }

    private var base: Style { Style(ink, isBold: isFilled).filled(if: isFilled) }

    private var titleStyle: Style {
        switch card.role {
        case .leader, .halted, .candidate: Style(ink, isBold: true).filled
        case .paused, .down: .fault
        default: .plain.bold
        }
    }

    private var termStyle: Style { isFilled ? base : card.role == .down ? .faint : Style(ink, isBold: true) }

    private var textStyle: Style { isFilled ? base : .plain }

    private func style(of fact: Picture.Fact) -> Style {
        fact.isFault ? .fault.filled(if: isFilled) : textStyle
    }

    private var terms: [String] { card.term.map { ["term \($0)", "t\($0)"] } ?? [] }

    /// The last index and the commit index, in several lengths.
    private var indices: [String] {
        guard let last = card.last else { return [] }
        guard let commit = card.commit else { return ["log \(last)"] }
        return ["log \(last) commit \(commit)", "log \(last) c \(commit)", "log \(last)"]
    }

    func paint(_ size: Size) -> Canvas {
        var canvas = Canvas(size)
        if isFilled {
            for row in 0..<size.rows { canvas.fill(row: row, columns: 0..<size.columns, style: base) }
        } else if size.rows > 1 {
            canvas.frame(border, title: "", style: base, titleStyle: base)
        }
        switch size.rows {
        case 1: drawOneRow(on: &canvas)
        case 2: drawTwoRows(on: &canvas)
        default: drawWhole(on: &canvas)
        }
        return canvas
    }

    private func drawOneRow(on canvas: inout Canvas) {
        drawTitleAndTerm(in: 0..<canvas.size.columns, on: &canvas)
        guard !isTimerBeside, card.role == .follower, card.timer != nil else { return }
        // A follower's timer says more than the name of its role.
        drawStatus(row: 0, columns: "\(card.id) ".count..<titles[0].width, on: &canvas)
    }

    private func drawTwoRows(on canvas: inout Canvas) {
        let inside = 1..<canvas.size.columns - 1
        let hasTerm = drawTitleAndTerm(in: inside, on: &canvas)
        // The timer needs a few columns, and the fact gets the others.
        let hasStatus = (card.timer != nil || card.condition != nil) && card.fact?.tally == nil
        let words = hasTerm ? card.factWords : terms
        let text = words.fitting(inside.count - (hasStatus ? 6 : 0)) ?? (isFilled ? words.fitting(inside.count) : nil)
        let style = hasTerm ? card.fact.map(style(of:)) ?? base : termStyle
        canvas.fill(row: 1, columns: text == nil && !hasStatus ? 0..<0 : inside, style: base)
        let end = text.map { canvas.write($0, row: 1, column: 1, style: style) + 1 } ?? 1
        drawStatus(row: 1, columns: min(end, inside.upperBound)..<inside.upperBound, on: &canvas)
    }

    private func drawWhole(on canvas: inout Canvas) {
        let margin = canvas.size.columns >= 18 ? 2 : 1
        let inside = margin..<canvas.size.columns - margin
        drawTitle(in: 1..<canvas.size.columns - 1, on: &canvas)
        let fact = factParts(in: canvas.size.columns - 2)
        let needStart = canvas.size.columns - 1 - fact.need.width
        canvas.write(fact.need, row: 1, column: needStart, style: textStyle)
        let room = fact.need.isEmpty ? inside : margin..<max(margin, needStart - 1)
        let status = card.timer != nil ? (fact.need.isEmpty ? 5 : 3) : card.condition?.words.last?.width ?? -1
        let term = terms.fitting(room.count - status - 1) ?? terms.last
        let end = term.map { canvas.write($0, row: 1, column: margin, style: termStyle) + 1 } ?? margin
        drawStatus(row: 1, columns: min(end, room.upperBound)..<room.upperBound, on: &canvas)
        if canvas.size.rows > 3, let text = indices.fitting(inside.count + 1) {
            canvas.write(text, row: 2, column: margin, style: textStyle)
        }
        canvas.write(fact.text, row: canvas.size.rows - 1, column: 1, style: card.fact.map(style(of:)) ?? base)
    }

    /// Returns the text of the last row, and the part of a tally that has no room there.
    private func factParts(in columns: Int) -> (text: String, need: String) {
        guard let fact = card.fact, let tally = fact.tally, columns >= 12 else {
            return (padded(card.factWords, in: columns) ?? "", "")
        }
        if let whole = padded([card.factWords[0]], in: columns) { return (whole, "") }
        // A question says more than the marks of its answers.
        let alone = fact.isUnusual ? ["win? \(tally.marks[1])", fact.subject] : tally.marks
        return (padded(tally.marks.map { "\(fact.subject) \($0)" } + alone, in: columns) ?? "", tally.need)
    }

    /// Returns the first text that fits, with a space on each side if there is room.
    private func padded(_ texts: [String], in columns: Int) -> String? {
        texts.flatMap { [" \($0) ", $0] }.fitting(columns)
    }

    /// The user's name for a node matters more than the word for its role, which the card's look also shows.
    private var titles: [String] {
        guard let name = card.name else { return card.role.words.map { "\(card.id) \($0)" } }
        let sign = card.role == .leader || card.role.isFault ? " " + card.role.words[0].prefix(1) : ""
        return card.role.words.map { "\(card.id) \(name) \($0)" }
            + ["\(card.id) \(name)\(sign)", "\(card.id) \(name.cut(to: 5))\(sign)"]
    }

    private func drawTitle(in columns: Range<Int>, on canvas: inout Canvas) {
        let title = padded(titles, in: columns.count) ?? (titles.last ?? "").cut(to: columns.count)
        if card.role == .candidate { canvas.fill(row: 0, columns: columns, style: titleStyle) }
        canvas.write(title, row: 0, column: columns.lowerBound, style: titleStyle)
        guard isSelected else { return }
        let start = columns.lowerBound + (title.first == " " ? 1 : 0)
        canvas.markSelection(of: card.id, row: 0, column: start)
    }

    /// Draws the title, and the term after it if there is room. Returns false if there is none.
    @discardableResult
    private func drawTitleAndTerm(in columns: Range<Int>, on canvas: inout Canvas) -> Bool {
        let term = terms.fitting(columns.count - (titles.last?.width ?? 0) - 1)
        let end = columns.upperBound - (term.map { $0.width + 1 } ?? 0)
        if term != nil { canvas.fill(row: 0, columns: columns, style: card.role == .candidate ? titleStyle : base) }
        let title = titles.fitting(end - columns.lowerBound) ?? ""
        // Without the spaces around it, the title is at the same place on all cards.
        drawTitle(in: columns.lowerBound..<(title.isEmpty ? end : columns.lowerBound + title.width), on: &canvas)
        guard let term else { return card.term == nil }
        canvas.writeRight(
            term, row: 0, before: columns.upperBound, style: card.role == .candidate ? titleStyle : termStyle)
        return true
    }

    /// Draws the timer, or what takes its place.
    private func drawStatus(row: Int, columns: Range<Int>, on canvas: inout Canvas) {
        if let condition = card.condition {
            let text = condition.words.fitting(columns.count) ?? ""
            canvas.write(text, row: row, column: columns.lowerBound, style: .faint)
        } else if let timer = card.timer {
            let label = card.role != .leader ? "" : columns.count >= 10 ? "lease " : ""
            let start = canvas.write(label, row: row, column: columns.lowerBound, style: base)
            let gauge = Spark.gauge(timer, width: columns.upperBound - start, isASCII: isASCII)
            let end = canvas.write(gauge.filled, row: row, column: start, style: textStyle)
            canvas.write(gauge.empty, row: row, column: end, style: isFilled ? base : .faint)
        }
    }
}
