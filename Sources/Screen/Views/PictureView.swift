import Canvas
import KeyValue
import Moment
import Painter
import Picture
import RaftEvents

/// The picture, with a lesson's counter of promised writes below it.
package struct PictureView: View {
    package let moment: Moment
    let room: Rect

    /// The part of the screen that the picture itself takes.
    package let area: Rect
    package let layout: Layout

    init(moment: Moment, room: Rect) {
        self.moment = moment
        self.room = room
        area = Rect(
            row: room.row, column: 0, size: Size(rows: room.size.rows - moment.counterRows, columns: room.size.columns))
        // A lesson's own sentence comes first where there is room for only one.
        let hasHeadline = moment.display.hasSentence && (!moment.hasLessonText || area.size.rows >= 26)
        layout = Layout(
            area.size, nodes: moment.clusterState.nodes.count, hasHeadline: hasHeadline, history: moment.historyShare)
    }

    /// True if the history has rows or a column.
    package var hasHistory: Bool {
        moment.display.hasSentence && (layout.historyColumn != nil || layout.historyRows > 0)
    }

    /// The waiting calls, if the headline has no room for them.
    var callsOutOfSight: [String] {
        guard clusterState.openCalls.contains(where: { Load.number(of: $0.client) == nil }) else { return [] }
        let headline = moment.headline
        let version = moment.hidesWords ? nil : Painter.version(of: headline, in: layout.headline.size)
        return version?.hasCalls == true ? [] : headline.waitingCalls
    }

    func draw(on canvas: inout Canvas) {
        canvas.draw(painter.paint(), row: area.row, column: 0)
        if moment.counterRows > 0 { drawPromises(row: area.rows.upperBound - layout.historyRows, on: &canvas) }
    }

    func target(row: Int, column: Int) -> MouseTarget? {
        guard area.contains(row: row, column: column) else { return nil }
        if layout.headline.contains(row: row - area.row, column: column) { return .history }
        let messages = moment.run.isStill ? clusterState.choosableMessages(at: now).map { $0.sent.number } : []
        return switch painter.target(row: row - area.row, column: column, messages: messages) {
        case .message(let number)?: .message(number)
        case .node(let node)?: .node(node, nil)
        case .link(let one, let other)?: .link(one, other)
        case .wall?: .wall
        case nil: nil
        }
    }

    /// The picture for the summary of a lecture.
    package var svg: String {
        let layout = Layout(
            Size(rows: 19, columns: 80), nodes: clusterState.nodes.count, hasHeadline: false, history: .none)
        return Painter(moment.picture, in: layout, options: options).paint().svg(.light)
    }

    var painter: Painter { Painter(moment.picture, in: layout, options: options) }

    private var options: Painter.Options {
        var options = Painter.Options()
        options.isASCII = symbols.isASCII
        options.selected = viewport.selected
        options.isHeadlineBlank = moment.hidesWords
        options.expectsEntries = !moment.isStaged && moment.run.look == nil
        options.glide = moment.run.glide.way.map { ($0.from, $0.share * $0.share * (3 - 2 * $0.share)) }
        return options
    }

    /// Draws the counter, readable from the last row.
    private func drawPromises(row: Int, on canvas: inout Canvas) {
        guard let count = presentation?.promises?.count(at: moment.run.past?.index ?? .max) else { return }
        var column = 1
        let parts = [
            ("promised", count.promised, Style.plain.bold),
            ("lost", count.lost, Style(count.lost > 0 ? .red : .plain, isBold: true)),
        ]
        for (name, number, style) in parts {
            column = canvas.write(name, row: row + 2, column: column, style: style)
            column += (symbols.isASCII ? 1 : 4) * "\(number)".count + (symbols.isASCII ? 2 : 1)
            canvas.writeLarge("\(number)", row: row, before: column, style: style, isASCII: symbols.isASCII)
            column += 2
        }
    }
}

extension Moment {
    fileprivate var hasLessonText: Bool { presentation.map { !$0.isSilent } ?? false }

    /// Lessons, tasks and many nodes need the room for their cards.
    fileprivate var historyShare: Layout.HistoryShare {
        guard display.hasSentence else { return .none }
        if !hasLessonText, !activity.isTask, clusterState.nodes.count <= 5 { return .full }
        // The console and the counter have the answers, and some lessons have no calls.
        let needsAnswers = consoleRows == 0 && counterRows == 0 && (!hasLessonText || presentation?.hasCalls == true)
        return .spare(rowsMin: needsAnswers ? 1 : 0)
    }

    /// The height of the counter in large digits; 0 if the lesson has none, or if there is no room for them.
    var counterRows: Int {
        presentation?.promises != nil && size.rows >= Moment.fullSize.rows && !display.showsDetails ? 3 : 0
    }

    /// The counter as words, for screens without room for large digits; `nil` if the lesson has none.
    package var promiseLine: String? {
        presentation?.promises.map { $0.count(at: run.past?.index ?? .max) }.map {
            "promised \($0.promised), lost \($0.lost)"
        }
    }

    /// The target rate of the load (steady writes by clients), and its actual rate.
    package var loadNote: String {
        guard let load = clusterState.load else { return "" }
        let through = Int(run.chronicle.statistics.perSecond({ $0.loaded }, at: run.now).rounded())
        return "load \(load.rate.grouped)/s: \(through.grouped)/s done"
    }
}

extension Int {
    /// The number with separated thousands: `10,000`.
    fileprivate var grouped: String {
        self < 1_000 ? "\(self)" : (self / 1_000).grouped + "," + String("\(1_000 + self % 1_000)".dropFirst())
    }
}
