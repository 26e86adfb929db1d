import Canvas
import ScreenContent
import TextColumns

/// Draws the stores as a table beside the logs: a column for each key that fits, and a note on each store.
struct StorePainter {
    private let logs: Picture.Logs
    private let area: Rect
    private let isFramed: Bool
    /// The columns of the notes; empty in a narrow pane, and in a frame, whose title has the number of keys.
    private let sizes: Range<Int>
    private let keys: [StoreLayout.Column]

    init(_ logs: Picture.Logs, in area: Rect, isFramed: Bool) {
        self.logs = logs
        self.area = area
        self.isFramed = isFramed
        let stores = logs.rows.compactMap { $0.store }
        let rest = area.columns.dropFirst()
        let sizeWidth =
            logs.isSteady ? "1000 behind ".count : stores.reduce("2 keys".count) { max($0, $1.size.count) } + 1
        let hasSizes = logs.keys.isEmpty || logs.isSteady || !isFramed && rest.count >= sizeWidth + 3
        var width = hasSizes ? sizeWidth : 0
        var keys = StoreLayout(logs, in: rest.dropFirst(width)).columns
        if hasSizes, !logs.isSteady, keys.count < logs.keys.count {
            // The pane omits the number of keys if all keys fit. The notes then need only the title's width.
            let titleWidth = Pane.store.title.count + 1
            let more = StoreLayout(logs, in: rest.dropFirst(titleWidth)).columns
            if more.count == logs.keys.count { (width, keys) = (titleWidth, more) }
        }
        sizes = rest.prefix(width)
        self.keys = keys
    }

    func draw(rowHeight: Int, on canvas: inout Canvas) {
        drawHeading(on: &canvas)
        for (offset, log) in logs.rows.enumerated() {
            let row = area.row + 1 + offset * rowHeight
            draw(log, at: row, hasRowBelow: rowHeight > 1 && area.rows.contains(row + 1), on: &canvas)
        }
    }

    func drawHeading(on canvas: inout Canvas) {
        if !isFramed {
            canvas.write(
                " " + (sizes.isEmpty ? "" : Pane.store.title), row: area.row, column: area.column, style: .plain.bold)
            // Without a frame, a line keeps the values apart from the entries.
            for row in area.rows { canvas.write("│", row: row, column: area.column, style: Style(.shade)) }
        }
        let names = logs.keys.map { $0.name }
        let shown = keys.map { names[$0.place] }
        for key in keys {
            let start = key.columns.lowerBound
            canvas.fill(row: area.row, columns: (start..<key.columns.upperBound + 1).clamped(to: area.columns))
            let name = names[key.place].abbreviated(to: key.columns.count, among: shown, and: names)
            canvas.write(name, row: area.row, column: start, style: .faint)
        }
    }

    func draw(_ log: Picture.Row, at row: Int, hasRowBelow: Bool = false, on canvas: inout Canvas) {
        guard let store = log.store else {
            canvas.write(log.missingStoreText, row: row, column: sizes.lowerBound, style: .faint)
            return
        }
        let shown = keys.flatMap { logs.values(at: $0.place) }
        for key in keys {
            canvas.write(
                store.values[key.place], among: logs.values(at: key.place), and: shown, row: row, columns: key.columns)
        }
        guard !logs.isSteady, store.values.contains(where: { $0.isBehind }) else {
            // The number of keys stands for the values that have no room.
            let showsSize = logs.isSteady || logs.keys.isEmpty || keys.count < logs.keys.count
            canvas.write(
                showsSize ? store.size : "", row: row, column: sizes.lowerBound, style: .faint, limit: sizes.count)
            return
        }
        guard sizes.isEmpty else {
            canvas.write("stale", row: row, column: sizes.lowerBound, style: .faint)
            return
        }
        let end = keys.last?.columns.upperBound ?? area.column
        if hasRowBelow, area.columns.upperBound - end < " (stale)".count {
            canvas.writeRight("↑ stale", row: row + 1, before: area.columns.upperBound)
        } else {
            drawNote(on: store, at: row, on: &canvas)
        }
    }

    /// Marks a stale store in a pane without a column for notes. The note may hide values, but none that is behind, and
    /// not the first. It is in parentheses, so that it doesn't look like a value.
    private func drawNote(on store: Picture.Store, at row: Int, on canvas: inout Canvas) {
        var end = area.columns.upperBound
        for (order, key) in keys.enumerated().reversed() where order == 0 || store.values[key.place].isBehind {
            let text = store.values[key.place].text
            let start = key.columns.lowerBound + min(text.width, key.columns.count) + 1
            guard let note = ["(stale)", "(old)"].fitting(end - start) else {
                end = key.columns.lowerBound - 1
                continue
            }
            let place = end - note.count..<end
            for hidden in keys.dropFirst(order + 1) where hidden.columns.overlaps(place.lowerBound - 1..<end) {
                canvas.fill(row: row, columns: hidden.columns)
            }
            canvas.write(note, row: row, column: place.lowerBound)
            return
        }
    }
}

extension Canvas {
    /// Writes a value of a store. One that is behind is underlined.
    ///
    /// - Parameters:
    ///   - neighbours: The values of the same key on all nodes.
    ///   - others: All values in sight. They must be the same for all nodes, so that equal values look equal.
    package mutating func write(
        _ value: Picture.Value, among neighbours: [String], and others: [String], row: Int, columns: Range<Int>
    ) {
        var style = Style(isBold: !value.isBehind)
        style.isUnderlined = value.isBehind
        let text = value.text.abbreviated(to: columns.count, among: neighbours, and: others)
        write(text, row: row, column: columns.lowerBound, style: style)
    }
}
