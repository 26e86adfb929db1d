import Canvas
import Picture
import RaftCore

/// Draws the logs as rows of boxes, each with its node's commit index and store at the end.
struct LogPainter {
    private let logs: Picture.Logs
    private let box: BoxPainter
    private let slots: [LogColumns.Slot]
    /// The columns of the boxes and the remarks after them.
    private let boxes: Range<Int>
    private let commits: Range<Int>
    private let stores: Range<Int>
    /// The number of free columns between a commit index and the store.
    private let gap: Int

    /// The number of columns by which the room for the boxes grows.
    private static let step = 24

    init(_ logs: Picture.Logs, in area: Rect, rowHeight: Int, isASCII: Bool) {
        self.logs = logs
        box = BoxPainter(height: rowHeight, isASCII: isASCII)
        let width = area.size.columns
        gap = width < 60 ? 1 : 2
        let commitWidth = width < 24 ? 0 : max(width < 50 ? 2 : 7, "\(logs.committed)".count + 1) + gap
        // The place for remarks is always there, so that boxes don't move when one appears.
        let isRemoving = logs.rows.contains { if case .removed = $0.remark { true } else { false } }
        let remarks = width >= 100 ? 20 : width >= 60 ? (isRemoving ? 15 : 10) : isRemoving ? 6 : width >= 34 ? 3 : 0
        // The stores get more than their share while the logs are short.
        let spare = width - commitWidth - remarks - LogColumns.fullWidth(of: logs)
        let longest = logs.rows.compactMap { $0.store?.words.first?.width }.max() ?? 0
        // So do stores that then fit whole, such as two accounts.
        let share = longest <= width / 4 ? longest : width / 5
        let storeWidth = width < 34 ? 0 : min(max(longest, 5), max(7, share, min(spare, width / 3)))
        slots = LogColumns(logs, in: area.columns.dropLast(storeWidth + commitWidth + remarks)).slots
        // The commit indices and the stores follow the logs in large steps, so that they stay near and seldom move.
        let used = (slots.last?.columns.upperBound ?? area.column) - area.column
        let reserved = (max(1, used) + LogPainter.step - 1) / LogPainter.step * LogPainter.step
        boxes = area.columns.dropLast(storeWidth + commitWidth).prefix(width < 60 ? width : reserved + remarks)
        commits = area.columns.dropFirst(boxes.count).prefix(commitWidth)
        stores = area.columns.dropFirst(boxes.count + commitWidth).prefix(storeWidth)
    }

    /// Draws the indices. A bar runs through those that are committed in the cluster.
    func drawHeading(row: Int, on canvas: inout Canvas) {
        var barEnd: Int?
        for slot in slots {
            if slot.first <= logs.committed {
                barEnd = slot.columns.upperBound
                canvas.fill(box.isASCII ? "=" : "━", row: row, columns: slot.columns, style: .faint)
            }
            let number = slot.column == nil ? "…" : "\(slot.first)"
            let text = [" \(number) ", number].fitting(slot.width - 1) ?? number
            canvas.write(text, row: row, column: slot.start + (slot.width - text.width) / 2, style: .plain.bold)
        }
        // Above a narrow column, the title reaches to the left.
        let title = commits.upperBound - gap - "commit".count
        let end = slots.last?.columns.upperBound ?? boxes.lowerBound
        if let barEnd {
            canvas.write(box.isASCII ? "|" : "┫", row: row, column: barEnd - 1, style: .plain.bold)
            let forms = [" committed up to \(logs.committed)", " committed: \(logs.committed)"]
            let words = (end == barEnd ? [" committed"] : forms).fitting(min(boxes.upperBound, title - 3) - end)
            canvas.write(words ?? "", row: row, column: end, style: .faint)
        }
        if !commits.isEmpty, end < title { canvas.write("commit", row: row, column: title, style: .faint) }
        canvas.write("store", row: row, column: stores.lowerBound, style: .faint, limit: stores.count)
    }

    func draw(_ log: Picture.Row, at row: Int, on canvas: inout Canvas) {
        let own = slots.filter { $0.first <= log.last }
        let end = own.last?.columns.upperBound ?? boxes.lowerBound
        var compacted: Range<Int>?
        for slot in own {
            switch slot.column.map({ log.cells[$0] }) {
            case .compacted?: compacted = boxes.lowerBound..<slot.columns.upperBound
            case .entry(let entry)?: draw(entry, in: slot, isRunning: log.commit != nil, row: row, on: &canvas)
            case .unknown?: canvas.write("?".centred(in: slot.width), row: row, column: slot.start, style: .faint)
            case .empty?, nil: canvas.write("…", row: row, column: slot.start, style: .faint)
            }
        }
        if let compacted {
            let names = ["snapshot up to \(log.snapshot ?? .zero)", "snapshot", "snap"]
            let name = names.fitting(compacted.count - 2) ?? ""
            box.draw("", name, .filled, .grey, at: Rect(row: row, columns: compacted), on: &canvas)
        }
        // Dots lead the eye from a log to its commit index.
        if box.height > 1, !commits.isEmpty {
            for column in stride(from: commits.lowerBound, to: end, by: -2) {
                canvas.write("·", row: row, column: column, style: Style(.shade))
            }
        }
        if let remark = log.remark { draw(remark, row: row, from: end, on: &canvas) }
        if !commits.isEmpty {
            canvas.writeRight(log.commitText, row: row, before: commits.upperBound - gap)
        }
        canvas.write(storeText(of: log), row: row, column: stores.lowerBound, limit: stores.count)
    }

    private func draw(
        _ entry: Picture.Entry, in slot: LogColumns.Slot, isRunning: Bool, row: Int, on canvas: inout Canvas
    ) {
        let look: BoxPainter.Look = entry.isCommitted || entry.isAtFault ? .filled : isRunning ? .hollow : .broken
        let ink = entry.isAtFault ? .red : Ink(entry.term)
        let words = slot.hasWords ? entry.words : ""
        box.draw("t\(entry.term)", words, look, ink, at: Rect(row: row, columns: slot.columns), on: &canvas)
        if entry.isAtFault { canvas.write("!", row: row, column: slot.start, style: .fault.reversed) }
    }

    private func draw(_ remark: Picture.Remark, row: Int, from start: Int, on canvas: inout Canvas) {
        let room = boxes.upperBound + (commits.count > 7 ? 1 : 0) - start
        guard let text = remark.words.flatMap({ [" \($0) ", " \($0)"] }).fitting(room) else { return }
        let style: Style =
            switch remark {
            case .removed: .fault.reversed
            case .receivesSnapshot, .copies: .plain.bold
            case .progress: .faint
            }
        canvas.write(text, row: row, column: start, style: style)
    }

    /// Returns as many whole pairs as fit, and a mark if there are more.
    private func storeText(of log: Picture.Row) -> String {
        guard let store = log.store else { return log.commit == nil && !log.isUnknown ? "–" : "?" }
        let forms = store.words
        return forms.fitting(stores.count) ?? forms.last?.cut(to: stores.count) ?? ""
    }
}
