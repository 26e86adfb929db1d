import Canvas
import Moment
import Painter
import Picture

/// The whole history, and below it the whole headline.
struct HistoryPage: View {
    let moment: Moment

    func lines(columns: Int) -> [Page.Line] {
        guard !moment.hidesWords else {
            return [Page.Line("The history is hidden, so that it gives no answer away.", .faint)]
        }
        let history = moment.wholeHistory
        let all = history.lines + history.laterLines
        let timeWidth = all.last?.time.count ?? 0
        var lines = all.enumerated().flatMap { number, line in
            let style = HistoryPainter.style(of: history.tone(of: line), isNewest: number == history.lines.count - 1)
            let time = Page.padded(line.time, to: timeWidth + 1)
            return wrapped(history.text(of: line), after: time, columns: columns, style).map {
                Page.Line($0, link: .showLine(line.index))
            }
        }
        let headline = moment.headline
        guard let text = headline.versions.first?.text else { return lines }
        let label = Page.padded(moment.isPast ? "then" : "now", to: timeWidth + 1)
        lines += wrapped(text, after: label, columns: columns, headline.isAlarming ? .fault : .plain.bold).map {
            Page.Line($0, link: .close)
        }
        return lines
    }

    private func wrapped(_ text: String, after label: String, columns: Int, _ style: Style) -> [StyledText] {
        Glyph.wrapped(text, columns: columns - label.count).enumerated().map { row, part in
            [(row == 0 ? label : String(repeating: " ", count: label.count), .faint), (part, style)]
        }
    }
}
