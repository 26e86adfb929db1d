import Canvas
import DashboardState
import Drawing
import ScreenContent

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
        let picture = BodyView(moment).picture
        if !isCovered, !moment.showsEvents, picture.layout.enlarged == nil, picture.layout.panes[.clients] == nil {
            let layout = picture.layout
            let history = moment.history
            return lines(0..<layout.headline.row, 0..<moment.size.columns) + [spokenHeadline].compactMap { $0 }
                + moment.picture.spokenLines + history.lines.suffix(3).map(history.text)
                + lines(layout.footerRows.lowerBound..<moment.size.rows, 0..<moment.size.columns)
        }
        var panes = picture.layout.panes
        // A row of the store is read after its log, which begins with the node's name.
        if panes[.logs] != nil, let store = panes.removeValue(forKey: .store) {
            panes[.logs]?.size.columns += store.size.columns
        }
        var places = Pane.allCases.compactMap { panes[$0] }
        // The table says all that the ring does.
        if picture.layout.hasTable, let table = picture.layout.nodeRows { places[0] = table }
        let areas = isCovered ? [] : places
        let top = isCovered ? 0 : picture.layout.headline.rows.upperBound
        let bottom = min(moment.size.rows, areas.map { $0.rows.upperBound }.max() ?? 0)
        let hasNodes = !isCovered && panes[.cluster] != nil
        let tallies = (hasNodes ? moment.picture.cards : []).filter { $0.fact?.tally != nil }
        let middle = areas.flatMap { lines($0.rows, $0.columns) } + tallies.map { "\($0.id) \($0.spokenFact ?? "")" }
        return lines(0..<top, 0..<moment.size.columns) + middle
            + lines(bottom..<moment.size.rows, 0..<moment.size.columns)
    }

    /// True for lines, blocks, Braille dots and the dots of a tally.
    private static func isDrawing(_ cell: String) -> Bool {
        switch cell.unicodeScalars.first?.value ?? 0 {
        case 0x2500...0x259f, 0x25cb, 0x25cf, 0x2800...0x28ff: true
        default: false
        }
    }

    /// The lesson's text, with the choices of a question; `nil` without a lesson, and while it works.
    package var spokenLesson: String? {
        guard activeLesson?.isWorking == false else { return nil }
        return LessonText(moment).lines(columns: 1_000).map { line in line.map { $0.text }.joined() }.joined(
            separator: "\n")
    }

    /// The whole headline, with the calls that wait; `nil` while it is hidden.
    package var spokenHeadline: String? {
        guard moment.showsPicture else { return nil }
        let headline = moment.headline
        guard moment.display.hasSentence, !moment.hidesWords else {
            return headline.waitingCalls.isEmpty
                ? nil : headline.waitingCalls.map { $0 + " waits." }.joined(separator: " ")
        }
        return headline.versions.first?.text
    }

    /// Returns what has happened after a timeline index: the lines of the history, or the events of the details.
    package func spokenNews(after index: Int) -> [(text: String, index: Int)] {
        guard !moment.showsEvents else { return spokenEvents(after: index).map { ($0.text, $0.index) } }
        let history = moment.history
        let hasGoneBack = moment.isPast && history.lines.allSatisfy { $0.index < index }
        let lines = hasGoneBack ? Array(history.lines.suffix(1)) : history.lines.filter { $0.index > index }
        return lines.map { (history.text(of: $0), $0.index) }
    }

    /// Returns the events on the screen after a timeline index. If the screen has gone back in time, returns the event
    /// at which it is.
    func spokenEvents(after index: Int) -> ArraySlice<EventLog.Line> {
        let lines = moment.run.shownLines
        guard let last = lines.last, last.index >= index else { return !moment.isPast ? [] : lines.suffix(1) }
        return lines.suffix(lines.reversed().prefix { $0.index > index }.count)
    }
}
