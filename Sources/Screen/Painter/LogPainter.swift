import Canvas
import Picture
import RaftCore

/// Draws the logs as rows of boxes, each with its node's commit index and store at the end.
struct LogPainter {
    private let logs: Picture.Logs
    private let box: BoxPainter
    private let layout: LogLayout

    /// - Parameter held: Earlier logs whose columns stay in their places.
    init(_ logs: Picture.Logs, held: Picture.Logs?, in area: Rect, rowHeight: Int, _ options: Painter.Options) {
        self.logs = logs
        box = BoxPainter(height: rowHeight, isASCII: options.isASCII)
        layout = LogLayout(logs, held: held, in: area.columns, expectsEntries: options.expectsEntries)
    }

    /// Draws the indices. A bar runs through those that are committed in the cluster.
    func drawHeading(row: Int, on canvas: inout Canvas) {
        var barEnd: Int?
        for slot in layout.slots {
            if slot.first <= logs.committed {
                barEnd = slot.columns.upperBound
                canvas.fill(box.isASCII ? "=" : "━", row: row, columns: slot.columns, style: .faint)
            }
            let number = slot.column == nil ? "…" : "\(slot.first)"
            let text = [" \(number) ", number].fitting(slot.width - 1) ?? number
            canvas.write(text, row: row, column: slot.start + (slot.width - text.width) / 2, style: .plain.bold)
        }
        // Above a narrow column, the title reaches to the left.
        let title = layout.commits.upperBound - layout.gap - "commit".count
        let end = layout.slots.last?.columns.upperBound ?? layout.boxes.lowerBound
        if let barEnd {
            canvas.write(box.isASCII ? "|" : "┫", row: row, column: barEnd - 1, style: .plain.bold)
            let forms = [" committed up to \(logs.committed)", " committed: \(logs.committed)"]
            let words = (end == barEnd ? [" committed"] : forms).fitting(min(layout.boxes.upperBound, title - 3) - end)
            canvas.write(words ?? "", row: row, column: end, style: .faint)
        }
        if !layout.commits.isEmpty, end < title + (layout.slots.last?.hasWords == true ? 4 : 0) {
            canvas.write("commit", row: row, column: title, style: .faint)
        }
        canvas.write("store", row: row, column: layout.stores.lowerBound, style: .faint, limit: layout.stores.count)
    }

    func draw(_ log: Picture.Row, at row: Int, on canvas: inout Canvas) {
        let own = layout.slots.filter { $0.first <= log.last }
        // The marks of a repair may be beyond the end of the log.
        let end = (log.repair == nil ? own : layout.slots).last?.columns.upperBound ?? layout.boxes.lowerBound
        var compacted: Range<Int>?
        for slot in own {
            switch slot.column.map({ log.cells[$0] }) {
            case .compacted?: compacted = layout.boxes.lowerBound..<slot.columns.upperBound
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
        if box.height > 1, !layout.commits.isEmpty {
            for column in stride(from: layout.commits.lowerBound, to: end, by: -2) {
                canvas.write("·", row: row, column: column, style: Style(.shade))
            }
        }
        if let remark = log.remark { draw(remark, row: row, from: end, on: &canvas) }
        RepairPainter(logs: logs, slots: layout.slots, height: box.height).draw(on: log, at: row, on: &canvas)
        if !layout.commits.isEmpty {
            canvas.writeRight(log.commitText, row: row, before: layout.commits.upperBound - layout.gap)
        }
        canvas.write(storeText(of: log), row: row, column: layout.stores.lowerBound, limit: layout.stores.count)
    }

    private func draw(
        _ entry: Picture.Entry, in slot: LogColumns.Slot, isRunning: Bool, row: Int, on canvas: inout Canvas
    ) {
        let look: BoxPainter.Look = entry.isCommitted || entry.isAtFault ? .filled : isRunning ? .hollow : .broken
        let ink = entry.isAtFault ? .red : Ink(entry.term)
        let fits = entry.kind != .blank || entry.words.width + "t\(entry.term) ".count <= slot.width - 2
        let words = slot.hasWords && fits ? entry.words : ""
        box.draw("t\(entry.term)", words, look, ink, at: Rect(row: row, columns: slot.columns), on: &canvas)
        if entry.isAtFault { canvas.write("!", row: row, column: slot.start, style: .fault.reversed) }
    }

    private func draw(_ remark: Picture.Remark, row: Int, from start: Int, on canvas: inout Canvas) {
        // Two free columns keep a remark's number apart from the commit index.
        let commit = layout.commits.upperBound - layout.gap - "\(logs.committed)".count
        let room =
            (layout.commits.count > 4 ? min(layout.boxes.upperBound, commit - 2) : layout.boxes.upperBound) - start
        guard let text = remark.words.flatMap({ [" \($0) ", " \($0)"] }).fitting(room) else { return }
        let style: Style =
            switch remark {
            case .removed, .unsyncedRemoval: .fault
            case .receivesSnapshot, .copies, .progress: .plain.bold
            }
        canvas.write(text, row: row, column: start, style: style)
    }

    /// Returns as many whole pairs as fit, and a mark if there are more.
    private func storeText(of log: Picture.Row) -> String {
        guard let store = log.store else { return log.commit == nil && !log.isUnknown ? "–" : "?" }
        let forms = store.words
        return forms.fitting(layout.stores.count) ?? forms.last?.cut(to: layout.stores.count) ?? ""
    }
}
