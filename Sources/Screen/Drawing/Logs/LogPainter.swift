import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Draws the logs as rows of boxes. Where no tile or row has a node's commit index, it is at the end of the log.
struct LogPainter {
    let logs: Picture.Logs
    let layout: LogLayout
    let box: BoxPainter
    /// The commands on the screen. Abbreviated entries must differ from them.
    private let commands: [String]

    /// - Parameter otherCommands: The commands in the screen's other tables.
    init(logs: Picture.Logs, layout: LogLayout, box: BoxPainter, otherCommands: [String] = []) {
        self.logs = logs
        self.layout = layout
        self.box = box
        commands = logs.commands(at: layout.slots.filter { $0.hasWords }.map { $0.places.lowerBound }) + otherCommands
    }

    /// Draws the indices. A bar runs through those that are committed in the cluster.
    func drawHeading(row: Int, on canvas: inout Canvas) {
        guard !logs.isSteady else { return LagPainter(in: layout, box).drawHeading(row: row, on: &canvas) }
        let committed = layout.slots.filter { $0.last <= logs.committed }
        let barEnd = layout.end(of: committed)
        canvas.fill(box.isASCII ? "=" : "━", row: row, columns: layout.boxes.lowerBound..<barEnd, style: .faint)
        var labelsEnd = layout.boxes.lowerBound
        for slot in layout.slots {
            let text = [" \(slot.label) ", slot.label].fitting(slot.columns.count - 1) ?? slot.label
            // The bar would join the labels of two bands.
            if slot.isBand { canvas.fill(row: row, columns: slot.columns) }
            let isChosen = logs.chosen.map { (slot.first...slot.last).contains($0) } ?? false
            let column = slot.columns.lowerBound + (slot.columns.count - text.width) / 2
            canvas.write(text, row: row, column: column, style: Style(.plain, isBold: true).filled(if: isChosen))
            labelsEnd = column + text.width
        }
        // The title may reach over the last box, but not over its index.
        let end = layout.end(of: layout.slots)
        let edge = layout.commits.upperBound
        let fitting = [" commit"].fitting(edge - end) ?? ["commit"].fitting(edge - min(end, labelsEnd + 1))
        let title = layout.commits.isEmpty ? "" : fitting ?? ""
        canvas.writeRight(title, row: row, before: edge, style: .faint)
        if committed.last?.last == logs.committed {
            let column = min(barEnd, edge - title.count) - 1
            canvas.write(box.isASCII ? "|" : "┫", row: row, column: column, style: .plain.bold)
        }
        guard !committed.isEmpty else { return }
        let forms = [
            " committed up to \(logs.committed) ", end == barEnd ? " committed " : " committed: \(logs.committed) ",
        ]
        let words = forms.fitting(edge - title.count - 2 - end)
        canvas.write(words ?? "", row: row, column: end, style: .faint)
    }

    func draw(_ log: Picture.Row, at row: Int, on canvas: inout Canvas) {
        guard !logs.isSteady else { return LagPainter(in: layout, box).draw(log, at: row, on: &canvas) }
        let own = layout.slots.filter { $0.first <= log.last }
        var compacted: Range<Int>?
        for slot in own {
            func write(_ sign: String) {
                canvas.write(
                    sign.centred(in: slot.columns.count), row: row, column: slot.columns.lowerBound, style: .faint)
            }
            switch log.cell(folding: slot.places) {
            case .compacted: compacted = layout.boxes.lowerBound..<slot.columns.upperBound
            case .entry(let entry): draw(entry, in: slot, isRunning: log.commit != nil, row: row, on: &canvas)
            case .unknown: write("?")
            case .mixed where log.last < slot.last:
                write(["… to \(log.last)", "…\(log.last)"].fitting(slot.columns.count) ?? "…")
            case .empty, .mixed: write("…")
            }
        }
        if let compacted {
            let names = ["snapshot up to \(log.snapshot ?? .zero)", "snapshot", "snap"]
            let name = names.fitting(compacted.count - 2) ?? ""
            box.draw("", name, .filled, .grey, at: Rect(row: row, columns: compacted), on: &canvas)
        }
        // The marks of a repair may be beyond the end of the log.
        let end = layout.end(of: log.repair == nil ? own : layout.slots)
        if let remark = log.remark { draw(remark, row: row, from: end, on: &canvas) }
        RepairPainter(logs: logs, slots: layout.slots, height: box.height).draw(on: log, at: row, on: &canvas)
        if !layout.commits.isEmpty {
            canvas.writeRight(log.commitText, row: row, before: layout.commits.upperBound - 1)
        }
    }

    private func draw(
        _ entry: Picture.Entry, in slot: LogLayout.Slot, isRunning: Bool, row: Int, on canvas: inout Canvas
    ) {
        let uncommitted: BoxPainter.Look = isRunning ? .hollow : .broken
        let look = entry.isCommitted || entry.isAtFault ? .filled : uncommitted
        let hue = entry.firstTerm == entry.term ? Ink(entry.term) : .grey
        let fits = entry.kind != .blank || entry.words.width + entry.terms.count + 3 <= slot.columns.count
        var words = slot.hasWords && fits ? entry.words : ""
        if entry.kind == .command, !words.isEmpty {
            words = words.abbreviated(to: slot.columns.count - entry.terms.count - 3, among: commands)
        }
        box.draw(
            entry.terms, words, look, entry.isAtFault ? .red : hue, at: Rect(row: row, columns: slot.columns),
            on: &canvas)
        if entry.isAtFault { canvas.write("!", row: row, column: slot.columns.lowerBound, style: .fault.filled) }
    }

    private func draw(_ remark: Picture.Remark, row: Int, from start: Int, on canvas: inout Canvas) {
        guard let text = remark.words.fitting(layout.boxes.upperBound - start - 1) else { return }
        let style: Style =
            switch remark {
            case .removed, .unsyncedRemoval: .fault
            case .receivesSnapshot, .copies, .compares, .progress, .lag: .plain.bold
            }
        canvas.write(text.withoutTrailingSpaces, row: row, column: start + 1, style: style)
    }
}
