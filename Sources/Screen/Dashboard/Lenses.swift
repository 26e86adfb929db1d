import Canvas
import Explanations
import Painter
import Picture
import RaftCore
import RaftEvents
import Script

// The views that take the picture's place: the time diagram, a node's own view, and the checks of a decision. Like the
// picture, they show the moment on the screen.

extension Model {
    /// The view on the screen; `nil` for the picture or the panes.
    var lens: Lens? {
        switch mode {
        // These are chosen in the picture.
        case .link, .partition: nil
        default: viewport.lens
        }
    }

    /// The timeline index of the last event at the moment on the screen.
    var shownIndex: Int { past?.index ?? chronicle.timeline.endIndex - 1 }

    // MARK: - Opening and closing

    mutating func show(_ lens: Lens?) {
        viewport.leavePanes()
        viewport.show(lens)
        guard case .checks(nil) = lens, let index = unseenSkip else { return }
        unseenSkip = nil
        if checks(at: index) != nil { showChecks(at: index) }
    }

    /// Opens a view, or closes it if it is open.
    mutating func toggle(_ lens: Lens) { show(viewport.lens?.isOfSameKind(as: lens) == true ? nil : lens) }

    /// Opens the view of a lesson's step, and keeps the history only while a view needs it. Call this after each update.
    mutating func updateLens() {
        viewport.follow(lecture?.lens, at: lecture?.step)
        if past == nil { viewport.chosenDecision = nil }
        switch viewport.lens {
        case .time, .checks: chronicle.updateHistory()
        case .view, nil: chronicle.discardHistory()
        }
    }

    // MARK: - The values

    package var timeDiagram: TimeDiagram? {
        chronicle.history?.diagram(upTo: shownIndex, clusterState, now: now, staleReads: staleReads.map { $0.call })
    }

    package var viewpoint: Viewpoint? {
        Viewpoint(of: viewport.selected, clusterState, shownRecent, chronicle.timeline.window, now: now)
    }

    /// Returns the time between a decision and the moment on the screen.
    func age(of checks: Checks) -> Interval { now - chronicle.timeline[checks.indices.lowerBound].at }

    /// Returns the sentence for a view that has nothing to show.
    func lack(in lens: Lens) -> String {
        guard case .checks(let node) = lens else { return "There is nothing to show yet." }
        return clusterState.isOnlyAsked
            ? "This cluster doesn't reveal its messages, so no checks can be seen."
            : "No decision\(node.map { " of \($0)" } ?? "") is kept up to this moment. A vote or a write needs one."
    }

    // MARK: - Drawing

    /// The screen for `screenshot`. A view is meant for slides, so it comes without the rows of keys.
    package var screenshot: Canvas {
        guard lens != nil, isLargeEnough, pageBehind == nil else { return view() }
        var canvas = Canvas(Size(rows: 1 + body.rows, columns: size.columns))
        canvas.draw(view(), row: 0, column: 0)
        return canvas
    }

    func draw(_ lens: Lens, on canvas: inout Canvas) {
        let size = Size(rows: body.rows - lectureRows, columns: body.columns)
        var painted: Canvas?
        var lack = lack(in: lens)
        let count = clusterState.nodes.count
        switch lens {
        case .time where size.rows < count + 1, .view where size.rows < count + 2:
            lack = "The window is too low for \(count) nodes."
        case .time:
            painted = timeDiagram.map {
                TimePainter($0, size: size, selected: viewport.selected, isASCII: isASCII).paint()
            }
        case .view: painted = viewpoint.map { ViewpointPainter($0, isASCII: isASCII).paint(size) }
        case .checks:
            painted = shownChecks.map {
                ChecksPainter($0, age: age(of: $0), above: picture, isASCII: isASCII).paint(size)
            }
        }
        if let painted { return canvas.draw(painted, row: 1 + lectureRows, column: 0) }
        for (offset, line) in Glyph.wrapped(lack, columns: size.columns - 2).enumerated() {
            canvas.write(line, row: 1 + lectureRows + offset, column: 1, style: .faint)
        }
    }
}

extension Lens {
    func isOfSameKind(as other: Lens) -> Bool {
        switch (self, other) {
        case (.time, .time), (.view, .view), (.checks, .checks): true
        default: false
        }
    }

    var isChecks: Bool { if case .checks = self { true } else { false } }

    /// True for a node's own view, beside which nothing may show what the node can't know.
    var hidesCluster: Bool { if case .view = self { true } else { false } }
}
