import Canvas
import Picture

/// Draws the stores as a table beside the logs: a column for each key that fits, and a note on each store.
struct StorePainter {
    private let logs: Picture.Logs
    private let area: Rect
    private let isFramed: Bool
    /// The columns of the notes; empty in a narrow pane, and in a frame, whose title has the number of keys.
    private let sizes: Range<Int>
    /// The columns of each key that fits.
    private var keys: [Range<Int>] = []

    private static let textMax = 10

    init(_ logs: Picture.Logs, in area: Rect, isFramed: Bool) {
        self.logs = logs
        self.area = area
        self.isFramed = isFramed
        let stores = logs.rows.compactMap { $0.store }
        var rest = area.columns.dropFirst()
        let sizeWidth =
            logs.isSteady ? "1000 behind ".count : stores.reduce("2 keys".count) { max($0, $1.size.count) } + 1
        let hasSizes = logs.keys.isEmpty || logs.isSteady || !isFramed && rest.count >= sizeWidth + 3
        sizes = rest.prefix(hasSizes ? sizeWidth : 0)
        rest = rest.dropFirst(sizes.count)
        for (place, key) in logs.keys.enumerated() {
            let longest =
                logs.isSteady
                ? max(6, key.width) : stores.reduce(key.width) { max($0, $1.values[place].text.width + 1) }
            let width = min(longest, max(StorePainter.textMax, rest.count / 2))
            guard width <= rest.count || place == 0 else { break }
            keys.append(rest.prefix(width + 1))
            rest = rest.dropFirst(keys[place].count)
        }
    }

    func draw(rowHeight: Int, on canvas: inout Canvas) {
        drawHeading(on: &canvas)
        for (offset, log) in logs.rows.enumerated() { draw(log, at: area.row + 1 + offset * rowHeight, on: &canvas) }
    }

    func drawHeading(on canvas: inout Canvas) {
        if !isFramed {
            canvas.drawRule(titled: sizes.isEmpty ? "" : Pane.store.title, above: area)
            canvas.fill(row: area.row, columns: sizes.dropFirst(Pane.store.title.count))
            for row in area.rows { canvas.write("│", row: row, column: area.column, style: Style(.shade)) }
        }
        for (key, columns) in zip(logs.keys, keys) {
            canvas.fill(row: area.row, columns: columns)
            canvas.write(
                key.cutAsKey(to: columns == keys.last ? columns.count : columns.count - 1), row: area.row,
                column: columns.lowerBound, style: .plain.bold)
        }
    }

    func draw(_ log: Picture.Row, at row: Int, on canvas: inout Canvas) {
        guard let store = log.store else {
            canvas.write(log.missingStoreText, row: row, column: sizes.lowerBound, style: .faint)
            return
        }
        for (value, columns) in zip(store.values, keys) { canvas.write(value, row: row, columns: columns) }
        guard !logs.isSteady, store.values.contains(where: { $0.isBehind }) else {
            // The number of keys stands for the values that have no room.
            let showsSize = logs.isSteady || logs.keys.isEmpty || keys.count < logs.keys.count
            canvas.write(
                showsSize ? store.size : "", row: row, column: sizes.lowerBound, style: .faint, limit: sizes.count)
            return
        }
        guard sizes.isEmpty else {
            canvas.write("stale", row: row, column: sizes.lowerBound)
            return
        }
        // The note overwrites the last values. It is in parentheses, so that it doesn't look like a value.
        let room = area.columns.upperBound - (keys.first?.upperBound ?? area.column) + 1
        guard let note = ["(stale)", "(old)"].fitting(room) else { return }
        let column = area.columns.upperBound - note.count
        for columns in keys.dropFirst() where columns.upperBound > column { canvas.fill(row: row, columns: columns) }
        canvas.write(note, row: row, column: column)
    }
}

extension String {
    /// Shortens a key. One with a namespace, such as `user:7:email`, keeps its end, where it differs from the others.
    package func cutAsKey(to columns: Int) -> String {
        let hasNamespace = first != "?" && contains { ":/-_.".contains($0) }
        return hasNamespace ? String(String(reversed()).cut(to: columns).reversed()) : cut(to: columns)
    }
}

extension Canvas {
    /// Writes a value of a store. One that is behind is underlined.
    package mutating func write(_ value: Picture.Value, row: Int, columns: Range<Int>) {
        var style = Style(.plain, isBold: value.isBehind)
        style.isUnderlined = value.isBehind
        write(value.text.cut(to: columns.count - 1), row: row, column: columns.lowerBound, style: style)
    }
}
