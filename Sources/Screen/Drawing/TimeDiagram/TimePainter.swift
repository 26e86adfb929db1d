import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Turns a time diagram into cells. If it is too wide, its latest part is drawn.
package struct TimePainter {
    let diagram: TimeDiagram
    let columns: TimeColumns
    let rows: TimeRows
    let isASCII: Bool
    /// The size of the part beside the lanes' names.
    let plot: Size
    /// The diagram's column at the left edge.
    let offset: Int
    private let size: Size
    private let selected: NodeID?
    /// The number of clients' tracks that have no row.
    private let hiddenTracks: Int

    private let namesWidth: Int

    /// The room for `client`, or for a node with the mark of a leader.
    private static let namesWidthMin = 8

    package init(_ diagram: TimeDiagram, size: Size, selected: NodeID?, isASCII: Bool) {
        self.diagram = diagram
        self.size = size
        self.selected = selected
        self.isASCII = isASCII
        namesWidth = TimePainter.namesWidthMin + Painter.width(ofNames: diagram.names.values, in: size.columns)
        plot = Size(rows: size.rows, columns: max(0, size.columns - namesWidth))
        var columns = TimeColumns(diagram, isRoomy: true)
        if columns.end > plot.columns, SizeClass(size) < .wide { columns = TimeColumns(diagram, isRoomy: false) }
        self.columns = columns
        // The first column stays free, to part the labels from the names.
        let excess = columns.end + 1 - plot.columns
        offset = (excess > 0 ? columns.cuts.first { $0 >= excess } ?? excess : 0) - 1
        var clients: [TimeColumns.Track] = []
        for call in diagram.calls where call.end.map({ columns[$0] }) ?? .max >= offset {
            guard let track = columns.tracks[call.start.index] else { continue }
            clients = clients.filter { $0 != track } + [track]
        }
        rows = TimeRows(height: size.rows, nodes: diagram.lanes.map { $0.node }, clients: clients)
        hiddenTracks = clients.count - rows.clients.count
    }

    package func paint() -> Canvas {
        var inner = Canvas(plot)
        drawGuides(on: &inner)
        for lane in diagram.lanes { draw(lane, on: &inner) }
        if rows.pitch > 1 { strokes.draw(on: &inner) }
        for lane in diagram.lanes { drawLabels(of: .tallies(lane.node), on: &inner) }
        for call in diagram.calls { draw(call, on: &inner) }
        for track in rows.clients { drawLabels(of: track, on: &inner) }
        let faults = drawLabels(of: .faults, on: &inner)
        drawIdleTimes(beside: faults + drawEarlierFault(before: faults.first, on: &inner), on: &inner)
        var canvas = Canvas(size)
        canvas.draw(inner, row: 0, column: namesWidth)
        drawNames(on: &canvas)
        drawLegend(on: &canvas)
        return canvas
    }

    /// Returns the column of the plot that shows a moment.
    func column(of moment: TimeDiagram.Moment) -> Int { columns[moment] - offset }

    /// The column of the plot after the latest moment.
    var end: Int { columns.end - offset }

    private var strokes: TimeStrokes {
        var strokes = TimeStrokes(pitch: rows.pitch)
        for arrow in diagram.arrows {
            let last = arrow.end.map { column(of: $0) } ?? end - 1
            guard last >= 0, let from = rows.rows[.node(arrow.from)], let to = rows.rows[.node(arrow.to)] else {
                continue
            }
            strokes.add(arrow, from: (from, column(of: arrow.start)), to: (to, last))
        }
        return strokes
    }

    // MARK: - Lanes

    private func draw(_ lane: TimeDiagram.Lane, on canvas: inout Canvas) {
        guard let row = rows.rows[.node(lane.node)] else { return }
        for (phase, column) in columns.phases(of: lane) {
            let span = min(max(0, column - offset), plot.columns)..<plot.columns
            canvas.fill(line(of: phase.role), row: row, columns: span, style: phase.style)
        }
        drawLabels(of: .node(lane.node), on: &canvas)
    }

    private func line(of role: TimeDiagram.Role) -> String {
        switch role {
        case .leader: isASCII ? "#" : " "
        case .candidate: isASCII ? "=" : "═"
        case .follower: "─"
        case .paused, .down, .halted: "·"
        case .unknown: " "
        }
    }

    /// Draws each label in the longest form that fits. Returns the labels' columns.
    @discardableResult
    private func drawLabels(of track: TimeColumns.Track, on canvas: inout Canvas) -> [Range<Int>] {
        guard let row = rows.rows[track], let labels = columns.labels[track] else { return [] }
        let calls = diagram.calls.filter { columns.tracks[$0.start.index] == track }.map { column(of: $0.start) }
        var taken: [Range<Int>] = []
        for (index, label) in labels.enumerated() where label.column > offset {
            let start = label.column - offset
            let next = index + 1 < labels.count ? labels[index + 1].column - offset : plot.columns + 2
            let room = label.room ?? min(next - 2, (calls.first { $0 > start } ?? .max) - 1) - start
            let text = label.words.fitting(room) ?? label.words.last?.cut(to: room) ?? ""
            let own = label.isFault ? .fault : label.term.map { Style(Ink($0), isBold: true) } ?? .plain
            let style = canvas.style(ofText: own, row: row, column: start)
            let end = canvas.write(text, row: row, column: start, style: style, limit: room)
            if case .node = track { for column in [start - 1, end] { canvas.blank(row: row, column: column) } }
            taken.append(start..<end + 1)
        }
        return taken
    }

    // MARK: - Clients

    private func draw(_ call: TimeDiagram.Call, on canvas: inout Canvas) {
        guard let track = columns.tracks[call.start.index], let row = rows.rows[track] else { return }
        let first = max(0, column(of: call.start))
        let last = call.end.map { column(of: $0) } ?? end
        guard last > first else { return }
        let style = Style(call.isStale ? .red : .plain, isBold: true).filled
        canvas.fill(isASCII ? "_" : " ", row: row, columns: first..<last, style: style)
        let words = call.end == nil ? call.words.map { $0 + " waits" } : call.words
        canvas.write(words.fitting(last - first - 1) ?? "", row: row, column: first + 1, style: style)
    }

    // MARK: - Around the lanes

    /// Draws a line down from the beginning of a stale read.
    private func drawGuides(on canvas: inout Canvas) {
        for call in diagram.calls where call.isStale && column(of: call.start) >= 0 {
            for row in rows.body { canvas.write(":", row: row, column: column(of: call.start), style: Style(.red)) }
        }
    }

    /// Names the last fault that has left the screen, because it may still hold. Returns its columns.
    private func drawEarlierFault(before next: Range<Int>?, on canvas: inout Canvas) -> [Range<Int>] {
        guard let mark = diagram.marks.last(where: { $0.node == nil && column(of: $0.moment) < 0 }), mark.isFault,
            let text = mark.words.map({ "◄ " + $0 }).fitting((next?.lowerBound ?? plot.columns) - 1)
        else { return [] }
        return [0..<canvas.write(text, row: 0, column: 0, style: Style(.red)) + 1]
    }

    private func drawIdleTimes(beside faults: [Range<Int>], on canvas: inout Canvas) {
        var taken = faults
        for idle in columns.idleTimes where idle.column >= offset {
            let column = idle.column - offset
            // The next label may begin right after the mark, so the text ends there.
            let text = "\(idle.length.inWords) ≈"
            let place = column + 1 - text.width..<column + 1
            guard place.lowerBound >= 0, !taken.contains(where: { $0.overlaps(place) }) else { continue }
            canvas.write(text, row: 0, column: place.lowerBound, style: .faint)
            taken.append(place.lowerBound..<place.upperBound + 1)
        }
    }

    private func drawNames(on canvas: inout Canvas) {
        for (track, row) in rows.rows {
            switch track {
            case .node(let node):
                if node == selected { canvas.write("›", row: row, column: 0, style: .faint) }
                canvas.write("\(node)", row: row, column: 1, style: .plain.bold)
                canvas.write(
                    diagram.names[node]?.cut(to: namesWidth - TimePainter.namesWidthMin) ?? "", row: row, column: 4)
            case .client(let client, _):
                let name = diagram.calls.first { $0.client == client }?.clientName ?? client
                // Clients' names usually differ at their ends.
                let room = namesWidth - 1
                canvas.write(name.width > room ? "…" + name.suffix(room - 1) : name, row: row, column: 1, limit: room)
            case .faults, .tallies: break
            }
        }
        // A phase whose label has left the screen keeps a mark beside the name.
        for lane in diagram.lanes {
            guard let row = rows.rows[.node(lane.node)],
                let phase = columns.phases(of: lane).last(where: { $0.column <= offset })?.phase
            else { continue }
            let mark =
                (phase.words + phase.words.map { $0.filter { $0 != " " } }).fitting(4)
                ?? String(phase.words.last?.prefix(4) ?? "")
            canvas.writeRight(mark, row: row, before: namesWidth, style: phase.style.bold)
        }
    }

    private func drawLegend(on canvas: inout Canvas) {
        guard let row = rows.legend else { return }
        let notes =
            if rows.pitch == 1 {
                ["The window is too low for messages."]
            } else if hiddenTracks > 0 {
                ["Only the latest calls have room.", "Only the latest calls fit."]
            } else {
                [
                    "● sends a request, ▼▲ it arrives, ▽△ the answers arrive, × is lost, ═ is a candidate, ≈ only heartbeats",
                    "● sends  ▼▲ arrives  ▽△ answers arrive  × lost  ═ candidate  ≈ only heartbeats",
                    "● sends  ▼▲ arrives  ▽△ answers  × lost",
                ]
            }
        canvas.write(notes.fitting(size.columns - 1) ?? "", row: row, column: 1, style: .faint)
    }
}

extension TimeDiagram.Phase {
    fileprivate var style: Style {
        guard role != .follower else { return Style(.shade) }
        return Style(role.isFault ? .red : Ink(term)).filled(if: role == .leader)
    }
}

extension Canvas {
    /// Returns the style for a text that begins at a cell. On a leader's bar, it has the bar's colours.
    fileprivate func style(ofText own: Style, row: Int, column: Int) -> Style {
        guard row < size.rows, column < size.columns, self[row, column].style.isFilled else { return own }
        return own.ink == .red ? own.filled : self[row, column].style.bold
    }

    /// Replaces a piece of a lane by a space in its own style.
    fileprivate mutating func blank(row: Int, column: Int) {
        guard row < size.rows, (0..<size.columns).contains(column) else { return }
        write(" ", row: row, column: column, style: self[row, column].style)
    }
}
