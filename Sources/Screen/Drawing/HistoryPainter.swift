import Canvas
import ScreenContent
import TextColumns

/// Draws the latest lines of the history, each after its time. They are grey, and the newest one is bold.
/// A sign in the margin marks new leaders, faults and repairs.
///
/// The newest lines get a third of a column. The other rows go to faults and elections first, so that these stay in sight
/// longest, then to writes, and then to the rest. The two lines of a low window are simply the newest, unless one is a
/// run of calls.
package struct HistoryPainter {
    private let history: ShownHistory
    private let area: Rect
    /// True while an earlier moment is shown. A mark then points at its line.
    private let isPast: Bool
    /// The position of the line that the user points at. No line before it is skipped then.
    private let chosen: Int?

    /// A line, or a part of a long one.
    private struct Row {
        let line: History.Line
        /// Blank after the line's first row.
        let time: String
        let isFirst: Bool
        let text: String
        let style: Style
    }

    /// The height of a column. It also has the lines after an earlier moment, so that the user can go forward again.
    private static let columnRowsMin = 6

    package init(_ history: ShownHistory, in area: Rect, isPast: Bool, chosen: Int? = nil) {
        self.chosen = chosen
        self.history = history
        self.area = area
        self.isPast = isPast
    }

    private var timeWidth: Int { (history.laterLines.last ?? history.lines.last)?.time.count ?? 0 }

    /// Returns the rows of a line in its longest wording that needs at most `limit`; none if all need more.
    private func rows(of line: History.Line, limit: Int, timeWidth: Int, style: Style) -> [Row] {
        let width = area.size.columns - timeWidth - " ★  ".count - 1
        let text = history.text(of: line)
        var wordings = text.width <= width ? [text] : history.wordings(of: line)
        // Once a victory has been read, its shorter wording says as much.
        if case .won = line.news, !style.isBold, wordings.count > 1 { wordings.removeFirst() }
        if style.isBold { wordings.append("(L shows this line)") }
        let wrapped = wordings.lazy.map { $0.width <= width ? [$0] : Glyph.wrapped($0, columns: width) }
        let parts = wrapped.first { $0.count <= limit } ?? []
        let time = line.time
        let padded = time.rightAligned(in: timeWidth)
        let blank = String(repeating: " ", count: padded.count)
        return parts.enumerated().map {
            Row(line: line, time: $0 == 0 ? padded : blank, isFirst: $0 == 0, text: $1, style: style)
        }
    }

    /// The rows from the top, and the number of lines that have no room.
    private var content: (rows: [Row], skipped: Int) {
        if let chosen { return (rows(around: chosen), 0) }
        let (height, timeWidth) = (area.size.rows, timeWidth)
        let isColumn = height >= HistoryPainter.columnRowsMin
        var later: [Row] = []
        for line in history.laterLines where isColumn && later.count < height {
            later += rows(of: line, limit: height, timeWidth: timeWidth, style: Style(.shade))
        }
        let lines = history.lines
        var room = height - min(later.count, height / 3)
        var chosen: [Int: [Row]] = [:]
        func choose(among indices: some Sequence<Int>, leaving spare: Int = 0) {
            for index in indices where chosen[index] == nil {
                guard room > spare else { return }
                let style: Style = chosen.isEmpty ? .plain.bold : .faint
                // In a column, an older line is shown whole or not at all.
                let limit = isColumn && !chosen.isEmpty ? height : room
                let rows = rows(of: lines[index], limit: limit, timeWidth: timeWidth, style: style)
                guard !rows.isEmpty, rows.count <= room else { return }
                chosen[index] = rows
                room -= rows.count
            }
        }
        let isAfterRun = lines.last?.news.isManyCalls ?? false
        let spareBelowLogs = isAfterRun ? max(0, room - 1) : 0
        choose(among: lines.indices.reversed(), leaving: isColumn ? room * 2 / 3 : spareBelowLogs)
        choose(among: lines.indices.reversed().lazy.filter { lines[$0].news.isTurningPoint })
        choose(among: lines.indices.reversed().lazy.filter { lines[$0].news.isOutcomeOfWrite })
        choose(among: lines.indices.reversed())
        let order = chosen.keys.sorted()
        let earlier = order.flatMap { chosen[$0] ?? [] }
        return (earlier + later.prefix(height - earlier.count), lines.count - order.count)
    }

    private func rows(around chosen: Int) -> [Row] {
        let all = history.allLines
        let height = area.size.rows
        let timeWidth = timeWidth
        func rows(at place: Int) -> [Row] {
            let usual = place < history.lines.count ? Style.faint : Style(.shade)
            let style = place == chosen ? .plain.bold.filled : usual
            return self.rows(of: all[place], limit: height, timeWidth: timeWidth, style: style)
        }
        let later = all.indices.dropFirst(chosen + 1).prefix(height).flatMap(rows)
        let earlier = all.indices.prefix(chosen + 1).suffix(height).flatMap(rows).suffix(
            height - min(later.count, height / 3))
        return Array(earlier + later.prefix(height - earlier.count))
    }

    package static func sign(of tone: ShownHistory.Tone) -> (text: String, style: Style) {
        switch tone {
        case .plain, .step: (" ", .plain)
        case .term(let term): ("★", Style(Ink(term)))
        case .fault: ("■", Style(.red))
        case .repair: ("□", .faint)
        }
    }

    /// Returns the number of lines that it has skipped.
    package func draw(on canvas: inout Canvas) -> Int {
        let (rows, skipped) = content
        for (row, item) in zip(area.rows, rows) {
            let end = canvas.write(item.time, row: row, column: area.column + 1, style: .faint)
            let sign = HistoryPainter.sign(of: item.isFirst ? history.tone(of: item.line) : .plain)
            canvas.write(sign.text, row: row, column: end + 1, style: sign.style)
            canvas.write(item.text, row: row, column: end + 3, style: item.style)
        }
        if isPast, let shown = rows.firstIndex(where: { $0.line == history.lines.last }) {
            canvas.write("›", row: area.row + shown, column: area.column, style: .plain.bold)
        }
        return skipped
    }

    /// Returns the line at a cell; `nil` if it has none.
    package func line(row: Int, column: Int) -> History.Line? {
        area.contains(row: row, column: column) ? content.rows.dropFirst(row - area.row).first?.line : nil
    }
}

extension News {
    fileprivate var isManyCalls: Bool {
        switch self {
        case .calls, .load(_?): true
        default: false
        }
    }
}
