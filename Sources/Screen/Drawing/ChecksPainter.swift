import Basics
import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Turns a node's checks into cells, with the logs below them if there is room.
package struct ChecksPainter {
    /// A row of text, in pieces.
    package typealias Line = StyledText

    private let checks: Checks
    private let age: Interval
    private let picture: Picture
    private let names: NodeNames
    private let isASCII: Bool

    /// The width of the column of answers.
    private static let answerWidth = 10

    /// - Parameter age: The time between the decision and the picture.
    package init(_ checks: Checks, age: Interval, above picture: Picture, names: NodeNames = NodeNames(), isASCII: Bool)
    {
        self.names = names
        self.age = age
        self.checks = checks
        self.picture = picture
        self.isASCII = isASCII
    }

    package func paint(_ size: Size) -> Canvas {
        var canvas = Canvas(size)
        let logRows = picture.cards.count + 1
        let blocks = blocks(fitting: size)
        let count = blocks.reduce(0) { $0 + $1.count }
        let hasLogs = count + logRows <= size.rows
        let room = size.rows - (hasLogs ? logRows : 0) - count
        var row = 0
        for (index, block) in blocks.enumerated() {
            for line in block {
                var column = 1
                for piece in line { column = canvas.write(piece.text, row: row, column: column, style: piece.style) }
                row += 1
            }
            // Spare rows first separate the title and the outcome from the steps, and then the steps.
            if room >= blocks.count || room >= 3 && (index == 0 || index == blocks.count - 2) { row += 1 }
        }
        let ago = "\(age.inWords) ago"
        if age >= .milliseconds(1), names.put(into: checks.title).width + ago.width + 4 <= size.columns {
            canvas.writeRight(ago, row: 0, before: size.columns - 1, style: .faint)
        }
        guard hasLogs else { return canvas }
        var options = Painter.Options()
        options.isASCII = isASCII
        options.selected = checks.node
        let area = Rect(row: size.rows - logRows, column: 0, rows: logRows, columns: size.columns)
        LogTablePainter.draw(picture.logs, picture.cards, in: area, rowHeight: 1, options, on: &canvas)
        return canvas
    }

    /// Leaves out the first steps if they don't all fit, because the last step and the outcome say the most.
    private func blocks(fitting size: Size) -> [[Line]] {
        let all = ChecksPainter.blocks(of: checks, columns: size.columns - 2, names: names)
        func blocks(without count: Int) -> [[Line]] {
            guard count > 0 else { return all }
            let note = "\(count) more \(count.word("check needs", "checks need")) a taller window."
            return [all[0], [[(text: note, style: .faint)]]] + all.dropFirst(1 + count)
        }
        let omitted = checks.steps.indices.first { blocks(without: $0).joined().count <= size.rows }
        return blocks(without: omitted ?? checks.steps.count)
    }

    /// Returns the rows of the title, of each step, and of the outcome.
    package static func blocks(of checks: Checks, columns: Int, names: NodeNames = NodeNames()) -> [[Line]] {
        func block(_ text: String, _ style: Style) -> [Line] {
            Glyph.wrapped(names.put(into: text), columns: columns).map { [(text: $0, style: style)] }
        }
        return [block(checks.title, Style(Ink(checks.term), isBold: true))]
            + checks.steps.map { lines(of: $0, columns: columns, names) } + [block(checks.outcome, .plain.bold)]
    }

    private static func lines(of step: Checks.Step, columns: Int, _ names: NodeNames) -> [Line] {
        let width = columns - answerWidth
        let isDecisive = step.answer == .no || step.answer == .skipped
        let style: Style = step.answer == .skipped ? .fault : isDecisive ? .plain.bold : .plain
        let texts = Glyph.wrapped(names.put(into: step.text), columns: width)
        let details = Glyph.wrapped(names.put(into: step.detail), columns: width)
        let indent = (text: String(repeating: " ", count: answerWidth), style: Style.plain)
        var lines: [Line] = texts.map { [indent, (text: $0, style: style)] }
        let answer = step.answer.word.centred(in: answerWidth - 1)
        lines[0].replaceSubrange(0...0, with: [(text: answer, style: step.answer.style), (text: " ", style: .plain)])
        let gap = width - texts[0].width - step.subject.section.width
        if gap > 0 { lines[0].append((text: String(repeating: " ", count: gap) + step.subject.section, style: .faint)) }
        return lines + details.map { [indent, (text: $0, style: isDecisive ? .plain : .faint)] }
    }
}

extension Checks.Answer {
    fileprivate var style: Style {
        switch self {
        case .yes: .plain.bold
        case .no: .plain.bold.filled
        case .skipped: .fault.filled
        case .off: Style(.red)
        case .done, .unknown: .faint
        }
    }
}
