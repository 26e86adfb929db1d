import Canvas
import Futures
import KeyValue
import Moment
import Painter
import Picture
import RaftCore
import RaftEvents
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
    /// A key that a pane names.
    case key(Key)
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

/// The body of the screen without overlays: the lesson's text, and below it the panes or a lens.
package struct BodyView: View {
    package let moment: Moment
    package let layout: Layout

    package init(_ moment: Moment, _ layout: Layout? = nil) {
        self.moment = moment
        self.layout = layout ?? moment.layout
    }

    /// The part of the screen below the lesson's text.
    package var area: Rect { layout.belowText }
    package var picture: PictureView { PictureView(moment: moment, layout: layout) }

    package func draw(on canvas: inout Canvas) {
        canvas.draw(LessonText(moment).draw(layout.text.size), row: layout.text.row, column: 0)
        GoalsView(moment).draw(in: layout.text, on: &canvas)
        if let lens = moment.lens { return draw(lens, on: &canvas) }
        picture.draw(on: &canvas)
    }

    /// Returns the item at a cell of the screen.
    package func target(row: Int, column: Int) -> MouseTarget? {
        if moment.lens == .futures { return (try? FuturesView(moment, in: area))?.target(row: row, column: column) }
        return moment.lens == nil ? picture.target(row: row, column: column) : nil
    }

    private func draw(_ lens: Lens, on canvas: inout Canvas) {
        let size = area.size
        var painted: Canvas?
        var lack = moment.lack(in: lens)
        let count = clusterState.nodes.count
        switch lens {
        case .time where size.rows < count + 1, .view where size.rows < count + 2:
            lack = "The window is too low for \(count) nodes."
        case .time:
            painted = moment.timeDiagram.map {
                TimePainter($0, size: size, selected: viewport.selected, isASCII: symbols.isASCII).paint()
            }
        case .view:
            painted = moment.viewpoint.map {
                ViewpointPainter($0, sizeClass: moment.sizeClass, isASCII: symbols.isASCII).paint(size)
            }
        case .futures:
            do { return try FuturesView(moment, in: area).draw(on: &canvas) } catch {
                lack = "No verdict on the futures: \(error)."
            }
        case .checks:
            painted = moment.run.shownChecks.map {
                ChecksPainter($0, age: moment.age(of: $0), above: moment.picture, isASCII: symbols.isASCII).paint(size)
            }
        }
        if let painted { return canvas.draw(painted, row: area.row, column: 0) }
        for (offset, line) in Glyph.wrapped(lack, columns: size.columns - 2).enumerated() {
            canvas.write(line, row: area.row + offset, column: 1, style: .faint)
        }
    }
}
