import Canvas
import DashboardState
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// The enlarged pane Logs. Nothing folds here: long logs wrap into strips, like the lines of a text.
struct EnlargedLogs: View {
    let moment: Moment
    private let picture: Picture
    private let area: Rect
    private let options: Painter.Options
    /// The usual table, for logs that fit into one strip.
    private let whole: LogTablePainter
    private let boxWidth: Int

    init(_ moment: Moment, _ picture: Picture, in area: Rect, _ options: Painter.Options) {
        self.moment = moment
        self.picture = picture
        self.area = area
        self.options = options
        let rowHeight = area.size.rows > 2 * picture.cards.count ? 2 : 1
        whole = LogTablePainter(picture.logs, picture.cards, in: area, rowHeight: rowHeight, options)
        boxWidth = max(1, whole.widestBox)
    }

    private var stripCount: Int { max(1, area.size.rows / (picture.cards.count + 1)) }
    private var stripLength: Int { max(1, whole.width / boxWidth) }
    var pageLength: Int { stripCount * stripLength }

    /// The indices of the page with the chosen entry. Pages are counted from the end of the logs.
    var indices: Range<UInt64> {
        let first = moment.run.firstEntry
        let last = moment.run.longestLog
        let length = UInt64(pageLength)
        let chosen = min(viewport.chosenEntry?.rawValue ?? last, last)
        let end = min(last + 1, max(first + length, last + 1 - (last - chosen) / length * length))
        return min(end, max(first, end - min(end, length)))..<end
    }

    var strips: [LogTablePainter] {
        guard whole.unfoldedCount < picture.logs.columns.count else { return [whole] }
        let indices = indices
        let height = min(picture.cards.count + 2, area.size.rows / stripCount)
        var rest = area
        let parts = stride(from: 0, to: indices.count, by: stripLength).map { offset in
            moment.logs(at: indices.dropFirst(offset).prefix(stripLength))
        }
        let commands = parts.flatMap { $0.commands(at: Array($0.columns.indices)) }
        return parts.map { logs in
            LogTablePainter(
                logs, picture.cards, in: rest.takeTop(height), options, boxWidth: boxWidth, otherCommands: commands)
        }
    }
}
