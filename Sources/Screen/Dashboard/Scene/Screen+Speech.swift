import Canvas
import Moment
import Painter
import Picture
import Views

// The screen for screen readers.

extension Screen {
    /// Returns the lines of a drawn screen in reading order: the picture in words, or pane by pane without frames and
    /// the dots of links.
    package func spokenLines(of canvas: Canvas) -> [String] {
        func lines(_ rows: Range<Int>, _ columns: Range<Int>) -> [String] {
            rows.clamped(to: 0..<canvas.size.rows).map { row in
                let cells = columns.map { canvas[row, $0].text }.map { Self.isDrawing($0) ? " " : $0 }
                return cells.joined().split(separator: " ").joined(separator: " ")
            }.filter { !$0.isEmpty }
        }
        let isCovered = overlays.visible != nil || moment.lens != nil || !moment.isLargeEnough
        if !isCovered, !moment.display.showsDetails {
            let area = BodyView(moment).picture.area
            return lines(0..<area.row, 0..<moment.size.columns) + moment.picture.spokenLines
                + lines(area.rows.upperBound..<moment.size.rows, 0..<moment.size.columns)
        }
        let areas = isCovered ? [] : BodyView(moment).details.panes.map { $0.1 }
        let top = areas.map { $0.row }.min() ?? 0
        let bottom = min(moment.size.rows, areas.map { $0.rows.upperBound }.max() ?? 0)
        let middle = areas.flatMap { lines($0.rows, $0.columns) }
        return lines(0..<top, 0..<moment.size.columns) + middle
            + lines(bottom..<moment.size.rows, 0..<moment.size.columns)
    }

    /// True for lines, blocks, bars and Braille dots.
    private static func isDrawing(_ cell: String) -> Bool {
        switch cell.unicodeScalars.first?.value ?? 0 {
        case 0x2500...0x254b, 0x2580...0x259f, 0x25b0...0x25b1, 0x2800...0x28ff: true
        default: false
        }
    }

    /// The lesson's text, with the choices of a question; `nil` without a lesson, and while it works.
    package var spokenLesson: String? {
        guard presentation?.isWorking == false else { return nil }
        return LessonText(moment).lines(columns: 1_000).map { line in line.map { $0.text }.joined() }.joined(
            separator: "\n")
    }

    /// Returns the events on the screen after a timeline index. If the screen has gone back in time, returns the event
    /// at which it is.
    package func spokenEvents(after index: Int) -> ArraySlice<EventLog.Line> {
        let lines = moment.run.shownLines
        guard let last = lines.last, last.index >= index else { return !moment.isPast ? [] : lines.suffix(1) }
        return lines.suffix(lines.reversed().prefix { $0.index > index }.count)
    }
}
