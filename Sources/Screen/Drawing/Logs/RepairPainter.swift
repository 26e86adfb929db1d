import Canvas
import RaftCore
import ScreenContent

/// Draws the marks of a repair over a log's boxes. They replace the boxes' edges, so they need neither room nor colour.
struct RepairPainter {
    let logs: Picture.Logs
    let slots: [LogLayout.Slot]
    /// The number of rows of a log, with the space around its boxes.
    let height: Int

    func draw(on log: Picture.Row, at row: Int, on canvas: inout Canvas) {
        guard logs.rows.contains(where: { $0.repair != nil }) else { return }
        for slot in slots {
            guard let mark = logs.mark(at: slot.first, in: log), mark == logs.mark(at: slot.last, in: log) else {
                continue
            }
            draw(mark, in: slot.columns, row: row, on: &canvas)
        }
        if let next = log.repair?.next { drawPointer(at: next, row: row, on: &canvas) }
    }

    private func draw(_ mark: Picture.Mark, in columns: Range<Int>, row: Int, on canvas: inout Canvas) {
        let (left, right, style): (String, String, Style) =
            switch mark {
            case .compared: ("‹", "›", .plain.bold.filled)
            case .same: ("=", "=", .plain.bold.filled)
            case .different: ("≠", "≠", .fault.filled)
            case .missing: ("", "", .fault.filled)
            case .crossedOut: (" ", "×", .fault.filled)
            }
        let inside = columns.dropFirst().dropLast().map { canvas[row, $0].text }.joined()
        let text = mark == .missing ? "none".centred(in: columns.count) : left + inside + right
        canvas.write(text, row: row, column: columns.lowerBound, style: style)
        // A gap keeps the boxes apart.
        if mark == .crossedOut { canvas.write(" ", row: row, column: columns.lowerBound) }
    }

    /// Without a free row below the log, the pointer takes the left edge of its box.
    private func drawPointer(at next: LogIndex, row: Int, on canvas: inout Canvas) {
        let slot = slots.first { $0.first == next }
        guard let last = slots.last, slot != nil || next > last.last else { return }
        let start = slot?.columns.lowerBound ?? last.columns.upperBound
        if height > 1 {
            canvas.write(
                "↑ nextIndex", row: row + 1, column: start + ((slot?.columns.count ?? 3) - 1) / 2, style: .plain.bold)
        } else {
            canvas.write("↑", row: row, column: start, style: .plain.bold)
        }
    }
}
