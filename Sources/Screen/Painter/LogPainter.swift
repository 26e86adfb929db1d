import Canvas
import Picture
import RaftCore

/// Draws the logs as rows of boxes, each with its node's commit index and store at the end. A box is filled if the node
/// knows that its entry is committed.
struct LogPainter {
    private let logs: Picture.Logs
    private let height: Int
    private let isASCII: Bool
    private let slots: [LogColumns.Slot]
    /// The columns of the boxes and the remarks after them.
    private let boxes: Range<Int>
    private let commits: Range<Int>
    private let stores: Range<Int>
    /// The number of free columns between a commit index and the store.
    private let gap: Int

    init(_ logs: Picture.Logs, in area: Rect, rowHeight: Int, isASCII: Bool) {
        self.logs = logs
        self.isASCII = isASCII
        height = rowHeight
        let width = area.size.columns
        let longest = logs.rows.compactMap { $0.store }.map { $0.pairs.joined(separator: " ").width }.max() ?? 0
        let storeWidth = width < 34 ? 0 : min(max(longest, 5), max(7, width / 6))
        gap = width < 60 ? 1 : 2
        let commitWidth = width < 24 ? 0 : max(width < 50 ? 2 : 7, "\(logs.committed)".count + 1) + gap
        stores = area.columns.suffix(storeWidth)
        commits = area.columns.dropLast(storeWidth).suffix(commitWidth)
        boxes = area.columns.dropLast(storeWidth + commitWidth)
        // The place for remarks is always there, so that boxes don't move when one appears.
        let isRemoving = logs.rows.contains { if case .removed = $0.remark { true } else { false } }
        let remarks = width >= 100 ? 20 : width >= 60 ? (isRemoving ? 15 : 10) : isRemoving ? 6 : width >= 34 ? 3 : 0
        slots = LogColumns(logs, in: boxes.dropLast(remarks), isStacked: rowHeight > 1).slots
    }

    /// Draws the indices. A bar runs through those that are committed in the cluster.
    func drawHeading(row: Int, on canvas: inout Canvas) {
        var barEnd = boxes.lowerBound
        for slot in slots {
            let index = slot.column.map { logs.columns[$0].index }
            let following = slots.first { $0.start > slot.start }?.column.map { logs.columns[$0].index }
            let isCommitted = (index ?? following?.previous ?? .zero) <= logs.committed
            if isCommitted {
                barEnd = slot.start + slot.width
                canvas.fill(isASCII ? "=" : "━", row: row, columns: slot.start..<barEnd, style: .faint)
            }
            let number = index.map { "\($0)" } ?? "…"
            let text = [" \(number) ", number].fitting(slot.width - 1) ?? number
            canvas.write(text, row: row, column: slot.start + (slot.width - text.width) / 2, style: .plain.bold)
        }
        if barEnd > boxes.lowerBound {
            canvas.write(isASCII ? "|" : "┫", row: row, column: barEnd - 1, style: .plain.bold)
            let end = slots.last.map { $0.start + $0.width } ?? barEnd
            let words =
                end == barEnd
                ? [" committed"] : [" committed up to \(logs.committed)", " committed: \(logs.committed)"]
            canvas.write(
                words.fitting(min(boxes.upperBound, commits.upperBound - 9) - end) ?? "", row: row, column: end,
                style: .faint)
        }
        // Above a narrow column, the title reaches to the left if there is room.
        let title = commits.upperBound - 7 - gap..<commits.upperBound
        if !commits.isEmpty, title.allSatisfy({ canvas[row, $0].text == " " }) {
            canvas.write("commit", row: row, column: title.lowerBound + 1, style: .faint)
        }
        canvas.write("store", row: row, column: stores.lowerBound, style: .faint, limit: stores.count)
    }

    func draw(_ log: Picture.Row, at row: Int, on canvas: inout Canvas) {
        let middle = row + height / 2
        var end = boxes.lowerBound
        var compacted: Range<Int>?
        for (place, slot) in slots.enumerated() {
            let columns = slot.start..<slot.start + slot.width
            // Entries that are left out are like the one after them, as far as this node has it.
            switch log.cells[slot.column ?? slots[place + 1].column ?? 0] {
            case .empty: continue
            case .compacted: compacted = boxes.lowerBound..<columns.upperBound
            case _ where slot.column == nil: canvas.write("…", row: middle, column: slot.start, style: .faint)
            case .unknown: canvas.write("?".centred(in: slot.width), row: middle, column: slot.start, style: .faint)
            case .entry(let entry):
                let ink = entry.isAtFault ? .red : Ink(entry.term)
                let style = Style(ink, isBold: log.commit != nil, isReversed: entry.isCommitted || entry.isAtFault)
                drawBox(
                    "t\(entry.term)", slot.hasWords ? entry.words : "", row: row, columns: columns, style, on: &canvas)
                if entry.isAtFault { canvas.write("!", row: middle, column: slot.start, style: .fault.reversed) }
            }
            end = columns.upperBound
        }
        if let compacted {
            let names = ["snapshot up to \(log.snapshot ?? .zero)", "snapshot", "snap"]
            let style = Style(.grey, isBold: true, isReversed: true)
            drawBox("", names.fitting(compacted.count - 2) ?? "", row: row, columns: compacted, style, on: &canvas)
        }
        if let remark = log.remark { draw(remark, row: middle, from: end, on: &canvas) }
        if !commits.isEmpty {
            canvas.writeRight(
                log.commit.map { "\($0)" } ?? (log.isUnknown ? "?" : "–"), row: middle, before: commits.upperBound - gap
            )
        }
        canvas.write(storeText(of: log), row: middle, column: stores.lowerBound, limit: stores.count)
    }

    private func drawBox(
        _ term: String, _ words: String, row: Int, columns: Range<Int>, _ style: Style, on canvas: inout Canvas
    ) {
        let inside = columns.count - 2
        let edge = Style(style.ink)
        let isFilled = style.isReversed
        func drawLine(_ text: String, row: Int, _ left: String, _ right: String, style: Style) {
            canvas.write(left, row: row, column: columns.lowerBound, style: edge)
            canvas.write(text, row: row, column: columns.lowerBound + 1, style: style)
            canvas.write(right, row: row, column: columns.upperBound - 1, style: edge)
        }
        let (left, right) = isASCII ? ("#", "#") : ("▐", "▌")
        guard height > 1 else {
            let text = [term, words].filter { !$0.isEmpty }.joined(separator: " ").centred(in: inside)
            return drawLine(text, row: row, isFilled ? left : "[", isFilled ? right : "]", style: style)
        }
        let lines = [term, words] + (height > 2 ? [""] : [])
        for (offset, line) in lines.enumerated() {
            let isLast = offset == height - 1
            if isFilled, offset == 2 {
                drawLine(
                    String(repeating: isASCII ? " " : "▀", count: inside), row: row + 2, isASCII ? " " : "▝",
                    isASCII ? " " : "▘", style: edge)
            } else if isFilled {
                // The line below the last row keeps the boxes of two logs apart.
                drawLine(
                    line.centred(in: inside), row: row + offset, left, right, style: isLast ? style.underlined : style)
            } else if offset > 0, !isLast {
                drawLine(line.centred(in: inside), row: row + offset, "│", "│", style: style)
            } else {
                let rule = String(repeating: "─", count: inside)
                drawLine(rule, row: row + offset, isLast ? "╰" : "╭", isLast ? "╯" : "╮", style: edge)
                let text = line.isEmpty ? "" : [" \(line) "].fitting(inside) ?? line.cut(to: inside)
                canvas.write(
                    text, row: row + offset, column: columns.lowerBound + 1 + (inside - text.width) / 2, style: style)
            }
        }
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
        let forms = (0..<store.pairs.count).reversed().map { last in
            store.pairs[...last].joined(separator: " ") + (last + 1 < store.count ? " …" : "")
        }
        guard store.count > 1 else { return store.pairs.first?.cut(to: stores.count) ?? "" }
        return forms.fitting(stores.count) ?? "\(store.count) keys".cut(to: stores.count)
    }
}
