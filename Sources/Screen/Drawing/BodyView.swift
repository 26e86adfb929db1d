import Canvas
import DashboardState
import Futures
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import Script

/// The item under the mouse pointer.
package enum MouseTarget: Hashable, Sendable {
    /// A node, in this pane.
    case node(NodeID, Pane)
    /// A node's row in the view of the futures, or one of its entries.
    case future(NodeID, LogPosition?)
    case link(NodeID, NodeID)
    /// A message that stands still, by its number.
    case message(UInt64)
    /// The wall of a partition.
    case wall
    /// An event in the pane History, by its timeline index.
    case event(Int)
    /// The same for a line of the history.
    case historyLine(Int)
    /// A row of the enlarged store.
    case storeKey(Bytes)
    case headline
    /// A key that a frame names.
    case action(ActionID)
    /// The first row of a pane.
    case title(Pane)
    /// Anything else in a pane.
    case pane(Pane)
    /// A column of the timeline bar, by the timeline index of the last event that had happened by then.
    case moment(Int)
    /// A time in the chart of Clients.
    case time(Instant)
    /// A call below that chart, counted from the newest.
    case call(Int)
    /// A line of the top overlay, by its index.
    case line(Int)
}

/// The body of the screen without overlays: the lesson's text, and below it the panes or a view.
package struct BodyView: View {
    package let moment: Moment
    package let layout: Layout

    /// The keys of the view, or of the pane that has the focus.
    private let keys: [Button]

    package init(_ moment: Moment, _ layout: Layout? = nil, keys: [Button] = []) {
        self.keys = keys
        self.moment = moment
        self.layout = layout ?? moment.layout
    }

    /// The part of the screen below the lesson's text.
    package var area: Rect { layout.belowText }
    package var picture: PictureView { PictureView(moment: moment, layout: layout, keys: keys) }

    package func draw(on canvas: inout Canvas) {
        drawText(on: &canvas)
        if let lens = moment.lens { return draw(lens, on: &canvas) }
        picture.draw(on: &canvas)
    }

    /// Draws the lesson's text, or the task's goals.
    package func drawText(on canvas: inout Canvas) {
        canvas.draw(LessonText(moment).draw(layout.text.size), row: layout.text.row, column: 0)
        GoalsView(moment).draw(in: layout.text, on: &canvas)
    }

    /// Returns the item at a cell of the screen.
    package func target(row: Int, column: Int) -> MouseTarget? {
        guard let lens = moment.lens else { return picture.target(row: row, column: column) }
        let frame = frame(of: lens)
        if let key = frame.target(row: row, column: column) { return key }
        return lens == .futures ? (try? FuturesView(moment, in: frame.inside))?.target(row: row, column: column) : nil
    }

    private func frame(of lens: Lens) -> ViewFrame {
        let title =
            switch lens {
            case .time: "Time diagram"
            case .view: "What \(viewport.selected) knows"
            case .checks(let node): node.map { "Checks of \($0)" } ?? "Checks"
            case .futures: "Futures"
            }
        var frame = ViewFrame(moment, title: title, in: area)
        frame.keys = keys
        if lens == .time { frame.note = "time runs →, not to scale" }
        return frame
    }

    private func draw(_ lens: Lens, on canvas: inout Canvas) {
        var frame = frame(of: lens)
        frame.draw(on: &canvas)
        let (area, size) = (frame.inside, frame.inside.size)
        var painted: Canvas?
        var lack = moment.lack(in: lens)
        let (count, names) = (clusterState.nodes.count, moment.run.spokenNames)
        switch lens {
        case .time where size.rows < count + 1, .view where size.rows < count + 2:
            lack = "The window is too low for \(count) nodes."
        case .time:
            painted = moment.timeDiagram.map {
                TimePainter($0, size: size, selected: viewport.selected, isASCII: symbols.isASCII).paint()
            }
        case .view:
            painted = moment.viewpoint.map {
                ViewpointPainter($0, sizeClass: moment.sizeClass, names: names, isASCII: symbols.isASCII).paint(size)
            }
        case .futures:
            do { return try FuturesView(moment, in: area).draw(on: &canvas) } catch {
                lack = "No verdict on the futures: \(error)."
            }
        case .checks:
            painted = moment.run.shownChecks.map {
                ChecksPainter(
                    $0, age: moment.age(of: $0), above: moment.picture, names: names, isASCII: symbols.isASCII
                ).paint(size)
            }
        }
        if let painted { return canvas.draw(painted, row: area.row, column: 0) }
        frame.lack = lack
        frame.draw(on: &canvas)
    }
}
