import Canvas
import Picture
import RaftCore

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

    package init(_ diagram: TimeDiagram, size: Size, selected: NodeID?, isASCII: Bool) {
        self.diagram = diagram
        self.size = size
        self.selected = selected
        self.isASCII = isASCII
        let columns = TimeColumns(diagram, slant: SizeClass(size) < .wide ? 4 : 6)
        self.columns = columns
        namesWidth = 5 + Painter.width(ofNames: diagram.names.values, in: size.columns)
        plot = Size(rows: size.rows, columns: size.columns - namesWidth)
        offset = max(0, columns.end - plot.columns)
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
        if rows.pitch > 1 { drawArrows(on: &inner) }
        for lane in diagram.lanes { draw(lane, on: &inner) }
        for call in diagram.calls { draw(call, on: &inner) }
        for track in rows.clients { drawLabels(of: track, on: &inner) { _ in .plain.bold } }
        let faults = drawLabels(of: .faults, on: &inner) { _ in .plain.bold }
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

    // MARK: - Lanes

    private func draw(_ lane: TimeDiagram.Lane, on canvas: inout Canvas) {
        guard let row = rows.rows[.node(lane.node)] else { return }
        let edges = lane.phases.map { max(0, column(of: $0.start)) } + [end]
        let spans = lane.phases.indices.map { edges[$0]..<max(edges[$0], edges[$0 + 1]) }
        for (phase, span) in zip(lane.phases, spans) {
            canvas.fill(line(of: phase.role), row: row, columns: span, style: phase.style)
        }
        func style(at column: Int) -> Style {
            spans.lastIndex { $0.lowerBound <= column }.map { lane.phases[$0].style } ?? .plain
        }
        var taken = drawLabels(of: .node(lane.node), on: &canvas) { style(at: $0).bold }
        for column in columns.idleTimes.map({ $0.column - offset })
        where !taken.contains(where: { $0.contains(column) }) {
            canvas.write("≈", row: row, column: column, style: style(at: column))
            taken.append(column..<column + 1)
        }
        taken.sort { $0.lowerBound < $1.lowerBound }
        for (index, phase) in lane.phases.enumerated() {
            // A follower's term needs words only if its label has left the screen.
            guard phase.role != .follower || column(of: phase.start) < 0 else { continue }
            let room = TimePainter.longestGap(in: spans[index], between: taken)
            guard let text = phase.words.map({ " \($0) " }).fitting(room.count - 2) else { continue }
            canvas.write(text, row: row, column: room.lowerBound + 1, style: phase.style)
        }
    }

    private func line(of role: TimeDiagram.Role) -> String {
        switch role {
        case .leader: isASCII ? "#" : " "
        case .candidate: isASCII ? "=" : "═"
        case .follower: isASCII ? "-" : "━"
        case .paused, .down, .halted: isASCII ? "." : "╌"
        case .unknown: " "
        }
    }

    private static func longestGap(in span: Range<Int>, between taken: [Range<Int>]) -> Range<Int> {
        var longest = 0..<0
        var start = span.lowerBound
        for label in taken.filter({ $0.overlaps(span) }) + [span.upperBound..<span.upperBound] {
            if label.lowerBound - start > longest.count { longest = start..<label.lowerBound }
            start = max(start, label.upperBound)
        }
        return longest
    }

    /// Draws each label in the longest form that fits before the next one. Returns the labels' columns.
    ///
    /// - Parameter style: Returns the style of a label that begins at a column.
    @discardableResult
    private func drawLabels(
        of track: TimeColumns.Track, on canvas: inout Canvas, style: (Int) -> Style
    ) -> [Range<Int>] {
        guard let row = rows.rows[track], let labels = columns.labels[track] else { return [] }
        let calls = diagram.calls.filter { columns.tracks[$0.start.index] == track }.map { column(of: $0.start) }
        var taken: [Range<Int>] = []
        for (index, label) in labels.enumerated() where label.column >= offset {
            let start = label.column - offset
            let next = index + 1 < labels.count ? labels[index + 1].column - offset : plot.columns + 2
            let limit = min(next - 2, (calls.first { $0 > start } ?? .max) - 1)
            let text = label.words.fitting(limit - start) ?? label.words.last ?? ""
            var own = style(start)
            if label.isFault { own = .fault.filled(if: own.isFilled) }
            let end = canvas.write(text, row: row, column: start, style: own)
            if case .node = track, end < self.end { canvas.blank(row: row, column: end) }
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

    /// Draws a line down from each fault, and from the beginning of a stale read.
    private func drawGuides(on canvas: inout Canvas) {
        let faults = diagram.marks.filter { $0.node == nil }.map { (moment: $0.moment, isRed: $0.isFault) }
        let reads = diagram.calls.filter { $0.isStale }.map { (moment: $0.start, isRed: true) }
        for guide in faults + reads where column(of: guide.moment) >= 0 {
            for row in rows.body {
                let style = Style(guide.isRed ? .red : .grey)
                canvas.write(isASCII ? ":" : "╎", row: row, column: column(of: guide.moment), style: style)
            }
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
                canvas.write(diagram.names[node]?.cut(to: namesWidth - 6) ?? "", row: row, column: 4)
            case .client(let name, _):
                // Clients' names usually differ at their ends.
                let room = namesWidth - 1
                canvas.write(name.width > room ? "…" + name.suffix(room - 1) : name, row: row, column: 1, limit: room)
            case .faults: break
            }
        }
    }

    private func drawLegend(on canvas: inout Canvas) {
        guard let row = rows.legend else { return }
        let notes =
            if rows.pitch == 1 {
                ["The window is too low for messages."]
            } else if hiddenTracks > 0 {
                [
                    "Only the latest calls have room. Time runs to the right, not to scale.",
                    "Only the latest calls fit.",
                ]
            } else {
                [
                    "Time runs to the right, in order but not to scale. A label is where its message leaves. ▼▲ arrive, ✕ is lost, ≈ only heartbeats and repeats.",
                    "Time runs to the right, not to scale. ▼▲ arrive, ✕ is lost, ≈ only heartbeats and repeats.",
                    "Time runs →, not to scale. ▼▲ arrive, ✕ is lost, ≈ only heartbeats and repeats",
                    "▼▲ arrive, ✕ is lost, ≈ idle",
                ]
            }
        canvas.write(notes.fitting(size.columns - 1) ?? "", row: row, column: 1, style: .faint)
    }
}

extension TimeDiagram.Phase {
    fileprivate var style: Style { Style(role.isFault ? .red : Ink(term)).filled(if: role == .leader) }
}

extension Canvas {
    /// Replaces a cell by a space in its own style.
    fileprivate mutating func blank(row: Int, column: Int) {
        guard row < size.rows, column < size.columns else { return }
        write(" ", row: row, column: column, style: self[row, column].style)
    }
}
