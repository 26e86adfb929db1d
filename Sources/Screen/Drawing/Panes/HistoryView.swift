import Basics
import Canvas
import DashboardState
import KeyValue
import RaftEvents
import ScreenContent
import TextColumns

/// The content of the pane History, and the timeline. Below the logs and without a frame, the timeline is its rule.
package struct HistoryView: View {
    package let moment: Moment
    /// `nil` while the screen doesn't show the panes.
    private let picture: PictureView?
    /// The place of the history's lines; `nil` if it has none.
    private var area: Rect?
    /// The pane with its title; `nil` if the title is in the timeline's row.
    private var pane: Rect?
    /// `nil` if the timeline has no room.
    package private(set) var timelineRow: Int?

    /// True if the chart has the time axis, so that the timeline's row is a plain rule.
    private let hasChart: Bool

    private static let timelineWidthMin = 6

    /// - Parameters:
    ///   - rows: The rows of the layout's strip that the prompt and the keys leave free.
    ///   - isCovered: True while a page or a list is open.
    ///   - isTimelineCovered: True while a notice has the first of the rows.
    package init(
        _ moment: Moment, _ layout: Layout, keys: [Button], rows: Range<Int>, isCovered: Bool, isTimelineCovered: Bool
    ) {
        self.moment = moment
        picture = moment.lens == nil ? BodyView(moment, layout, keys: keys).picture : nil
        hasChart = layout.hasClients
        // The console has a rule of its own.
        var hasTimeline = moment.lens?.hidesCluster != true && !moment.showsConsole
        if let place = layout.panes[.history], layout.hasHistory {
            pane = place
            area = layout.inside(.history)
        } else if layout.hasHistoryBelow, !isCovered {
            // The last row that is left goes to the history, unless a lesson has stopped to speak of a call that
            // no tab shows.
            let isStopped = activeLesson?.isPresenting == true && moment.isFrozen
            let isSpeakingOfCall = isStopped && !note.isEmpty && moment.picture.clients.isEmpty
            // Rows are scarce beside the chart, and a narrow window needs two rows for a line.
            let linesMin = hasChart || moment.sizeClass == .narrow ? 2 : 1
            hasTimeline = hasTimeline && (rows.count > linesMin || isSpeakingOfCall)
            let lines = rows.dropFirst(hasTimeline ? 1 : 0)
            area = Rect(row: lines.lowerBound, column: 0, size: Size(rows: lines.count, columns: moment.size.columns))
        }
        timelineRow = hasTimeline && !isTimelineCovered ? rows.first : nil
    }

    private func painter(in area: Rect) -> HistoryPainter {
        HistoryPainter(moment.history, in: area, isPast: moment.isPast, chosen: moment.chosenLine)
    }

    package func draw(on canvas: inout Canvas) {
        var skipped = 0
        if let area {
            if moment.showsEvents {
                EventList(moment: moment, area: area).draw(on: &canvas)
            } else {
                skipped = painter(in: area).draw(on: &canvas)
            }
        }
        if let pane {
            let title = pane.columns.dropFirst().dropLast(2)
            canvas.write(
                heading(skipped: skipped), row: pane.row, column: title.lowerBound, limit: title.count, cutMark: "…")
        }
        guard let row = timelineRow else { return }
        let (note, columns) = rule
        canvas.fill(row: row, columns: 0..<moment.size.columns)
        var bar = Canvas(Size(rows: 1, columns: columns.count))
        if hasChart {
            bar.fill("─", row: 0, columns: 0..<columns.count, style: Style(.shade))
        } else {
            TimelineBar(moment).draw(row: 0, on: &bar)
        }
        canvas.draw(bar, row: row, column: columns.lowerBound)
        if titleWidth > 0 { canvas.write(heading(), row: row, column: 0, limit: columns.lowerBound) }
        canvas.write(
            note, row: row, column: columns.upperBound, limit: moment.size.columns - columns.upperBound,
            cutMark: symbols.ellipsis)
    }

    private func heading(skipped: Int = 0) -> StyledText {
        let note = moment.showsEvents ? eventsNote + " " : linesNote(skipped: skipped)
        return (picture?.title(of: .history) ?? []) + [(note, .faint)]
    }

    private func linesNote(skipped: Int) -> String {
        if picture?.layout.enlarged != nil, moment.hidesWords { return " is hidden until the answer " }
        if pane != nil, let chosen = moment.chosenLine {
            return " line \(chosen + 1) of \(moment.history.allLines.count) "
        }
        // In a browser, L makes a link.
        guard !moment.display.hasButtons, !viewport.isZoomed else { return "" }
        return skipped > 0 ? "(L: \(skipped) more) " : ""
    }

    private var eventsNote: String {
        let filter = viewport.filter
        let choice = filter.first == "!" ? "without '\(filter.dropFirst())'" : "with '\(filter)'"
        var parts = [filter.isEmpty ? "all events" : "events " + choice]
        if viewport.eventsBack > 0 { parts.append("\(viewport.eventsBack) back") }
        if clusterState.droppedEvents > 0 { parts.append("\(clusterState.droppedEvents) dropped") }
        return parts.joined(separator: ", ")
    }

    /// The text at the end of the timeline's row, and the columns that are left for the timeline.
    private var rule: (note: StyledText, columns: Range<Int>) {
        let width = moment.size.columns
        let note = note
        let text = note + (keys(after: note)?.text ?? [])
        let end = width - max(1, min(text.width, width - HistoryView.timelineWidthMin))
        return (text, min(end - 1, max(1, titleWidth))..<end)
    }

    /// The title is left out if a note needs its room.
    private var titleWidth: Int {
        guard pane == nil, area != nil else { return 0 }
        let width = heading().width
        return width + HistoryView.timelineWidthMin + note.width <= moment.size.columns ? width : 0
    }

    /// Returns the keys of a pane without a frame.
    private func keys(after note: StyledText) -> FrameKeys? {
        guard let picture, !picture.layout.isFramed, area != nil else { return nil }
        let pane = viewport.isOnMessages ? "Messages" : viewport.focus.title
        return FrameKeys(
            picture.keys, of: viewport.focus == .history ? nil : pane,
            width: moment.size.columns - titleWidth - note.width - HistoryView.timelineWidthMin)
    }

    /// The waiting calls that don't fit into the headline, a lesson's last answer, and a counter.
    private var note: StyledText {
        guard let picture else { return [] }
        var note: StyledText = []
        let calls = picture.callsOutOfSight
        if let first = calls.first {
            let others = calls.count > 1 ? " and \(calls.count - 1) more" : ""
            note += [
                (" \(first)\(others) ", .plain.bold), (calls.count.word(" waits ", " wait "), .plain.bold.filled),
            ]
        }
        if calls.isEmpty, pane == nil, let answer = moment.answerOfLesson { note.append((" \(answer) ", .plain)) }
        let count = picture.layout.counter.size.rows > 0 ? "" : moment.promiseLine ?? moment.loadNote
        return count.isEmpty ? note : note + [(" \(count) ", .plain)]
    }

    package func target(row: Int, column: Int) -> MouseTarget? {
        if let area, area.contains(row: row, column: column) {
            if moment.showsEvents { return EventList(moment: moment, area: area).target(row: row) ?? .pane(.history) }
            return painter(in: area).line(row: row, column: column).map { .historyLine($0.index) } ?? .pane(.history)
        }
        guard row == timelineRow else { return nil }
        if let key = keys(after: note)?.target(column: column, end: moment.size.columns) { return key }
        let columns = rule.columns
        guard column >= columns.lowerBound, !hasChart else { return .title(.history) }
        return TimelineBar(moment).index(atColumn: column - columns.lowerBound, of: columns.count).map { .moment($0) }
    }
}
