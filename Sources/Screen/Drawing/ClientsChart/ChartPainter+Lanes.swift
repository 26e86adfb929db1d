import Canvas
import RaftCore
import ScreenContent

// The lanes, which show each node's part over time.

extension ChartPainter {
    func drawLanes(on canvas: inout Canvas) {
        for (row, node) in place.lanes.rows {
            let parts = chart.columns.map { $0.parts.first { $0.node == node } }
            var first = 0
            while first < parts.count {
                let end = parts[first...].firstIndex { $0 != parts[first] } ?? parts.count
                if let part = parts[first] { draw(part, in: first..<end, row: row, on: &canvas) }
                first = end
            }
        }
    }

    private func draw(_ part: NodePart, in columns: Range<Int>, row: Int, on canvas: inout Canvas) {
        let (sign, style) = look(of: part)
        let cells = place.plot.dropFirst(columns.lowerBound).prefix(columns.count)
        canvas.fill(sign, row: row, columns: cells, style: style)
        // A fault's line begins before its words, so that the moment of the fault is marked.
        let indent = part.kind.isFault && !part.isLeader ? 1 : 0
        let spaced = part.words.flatMap { part.isLeader ? [" \($0) ", $0] : [" \($0) "] }
        guard let words = spaced.fitting(columns.count - indent) else { return }
        write(words, row, columns.lowerBound + indent, style, on: &canvas)
    }

    private func look(of part: NodePart) -> (sign: String, style: Style) {
        if part.isLeader {
            let usual = options.isASCII ? "#" : " "
            return (part.kind.isFault ? "×" : usual, Style(Ink(part.term), isBold: true).filled)
        }
        return switch part.kind {
        case .absent: (" ", .plain)
        case .follower, .leader: ("─", Style(.shade))
        case .asking, .candidate: ("━", .plain.bold)
        case .slow, .lossy: ("╌", Style(.red))
        case .unknown: ("?", .faint)
        case .cutOff, .paused, .faultyDisk, .halted, .down: ("━", Style(.red))
        }
    }
}
