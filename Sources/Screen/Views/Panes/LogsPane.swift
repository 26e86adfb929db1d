import Canvas
import Moment
import Painter
import RaftCore
import RaftEvents

/// The logs. A cell shows an entry's term, and is filled if the node knows that the entry is committed. Marks
/// between the cells show the node's commit index and, for a follower, the leader's nextIndex and matchIndex for it. A
/// snapshot is one box, as wide as the entries that it has replaced.
struct LogsPane: View {
    let moment: Moment

    func draw(_ size: Size) -> Canvas {
        let window = logWindow(columns: size.columns - 2)
        let range = window.first > window.last ? "" : " \(window.first)–\(window.last)"
        let legend =
            clusterState.isOnlyAsked
            ? "a running cluster tells only where each log ends"
            : "cell = term, filled = committed, \(symbols.nextMark) next, \(symbols.matchMark) match"
        var canvas = moment.framed(
            .logs, size, title: "Logs\(range)" + hiddenNodesNote(rows: size.rows - 2),
            note: size.columns >= 70 ? legend : "")
        // If there isn't enough room for all rows, omit the indices rather than a node.
        let top = canvas.inside.rows > clusterState.nodes.count ? 2 : 1
        if top > 1 { drawRuler(window, on: &canvas) }
        for (offset, node) in visibleNodes(rows: canvas.inside.rows + 1 - top).enumerated() {
            drawLog(of: node, row: top + offset, window, on: &canvas)
        }
        return canvas
    }

    /// The entries of all logs that are visible, and their columns.
    struct LogWindow {
        /// The column of the first entry.
        var start: Int
        var first: UInt64
        var last: UInt64
        var cellWidth: Int

        func column(of index: UInt64) -> Int { start + Int(index - first) * cellWidth }
    }

    func logWindow(columns: Int) -> LogWindow {
        // A cell has two marks and the term.
        let width = 2 + String(clusterState.nodes.map { $0.term.rawValue }.max() ?? 0).count
        // Leave one cell free for the marks after the last entry.
        let room = UInt64(max(1, (columns - Self.logLabelWidth) / width - 1))
        let last = moment.run.longestLog - min(moment.run.longestLog, UInt64(viewport.entriesBack))
        let first = last > room ? last - room + 1 : 1
        return LogWindow(
            start: 1 + Self.logLabelWidth, first: first, last: max(last, min(moment.run.longestLog, first + room - 1)),
            cellWidth: width)
    }

    private static let logLabelWidth = 6

    private func drawRuler(_ window: LogWindow, on canvas: inout Canvas) {
        guard window.first <= window.last else { return }
        canvas.write("index", row: 1, column: 1, style: .faint)
        var end = window.start
        for index in window.first...window.last where index % 5 == 0 || index == window.first {
            let text = String(index)
            let column = window.column(of: index) + window.cellWidth
            guard column - text.count > end || index == window.first else { continue }
            canvas.writeRight(text, row: 1, before: column, style: .faint)
            end = column
        }
    }

    private func drawLog(of node: NodeState, row: Int, _ window: LogWindow, on canvas: inout Canvas) {
        canvas.write(label(of: node), row: row, column: 1, limit: Self.logLabelWidth)
        drawSnapshot(of: node, row: row, window, on: &canvas)
        let progress = clusterState.leader?.peers[node.id]
        guard window.first <= window.last + 1 else { return }
        for raw in window.first...(window.last + 1) {
            let index = LogIndex(raw)
            let column = window.column(of: raw)
            if raw <= window.last, let term = node.log.term(at: index) {
                let style = cellStyle(term, at: index, of: node)
                canvas.fill(row: row, columns: column + 1..<column + window.cellWidth, style: style)
                canvas.writeRight("\(term)", row: row, before: column + window.cellWidth, style: style)
            }
            drawMarks(before: index, of: node, progress, row: row, column: column, on: &canvas)
        }
    }

    /// Draws the node's snapshot, and the progress of one that it is receiving from the leader.
    private func drawSnapshot(of node: NodeState, row: Int, _ window: LogWindow, on canvas: inout Canvas) {
        let style = node.isRunning ? Style(.purple, isReversed: true) : .faint
        if let last = node.snapshot, node.log.base.index.rawValue >= window.first {
            let end = window.column(of: min(node.log.base.index.rawValue, window.last) + 1)
            let start = window.column(of: window.first) + 1
            canvas.fill(row: row, columns: start..<end, style: style)
            let mark = symbols.isASCII ? "<=" : "≤"
            let labels = [
                "[snapshot \(mark)\(last.index) t\(last.term)]", "[\(mark)\(last.index) t\(last.term)]",
                "[\(mark)\(last.index)]",
            ]
            if let label = labels.first(where: { $0.count <= end - start }) {
                canvas.write(label, row: row, column: start, style: style)
            }
        }
        if let incoming = node.incoming, node.log.last.rawValue < window.last {
            let share = incoming.received * 100 / max(1, incoming.size)
            let column = window.column(of: max(window.first, node.log.last.rawValue + 1)) + 1
            canvas.write("snapshot \(share) %", row: row, column: column + 1, style: Style(.purple, isBold: true))
        }
    }

    private func cellStyle(_ term: Term, at index: LogIndex, of node: NodeState) -> Style {
        if moment.isAtFault(index, of: node.id) {
            return Style(.red, isBold: true, isReversed: true, isUnderlined: true)
        }
        guard node.isRunning else { return .faint }
        let ink = Ink(term)
        return index <= node.commit ? Style(ink, isReversed: true) : Style(ink, isBold: true)
    }

    private func drawMarks(
        before index: LogIndex, of node: NodeState, _ progress: Progressed?, row: Int, column: Int,
        on canvas: inout Canvas
    ) {
        if node.isRunning, node.commit > .zero, node.commit.next == index {
            canvas.write(symbols.commitMark, row: row, column: column, style: .plain.bold)
        }
        // The snapshot's label covers these cells.
        guard let progress, index > node.log.base.index else { return }
        if progress.next == index {
            canvas.write(symbols.nextMark, row: row, column: column + 1, style: Style(.green, isBold: true))
        } else if progress.match.next == index, progress.match > .zero {
            canvas.write(symbols.matchMark, row: row, column: column + 1, style: Style(.green, isBold: true))
        }
    }
}
