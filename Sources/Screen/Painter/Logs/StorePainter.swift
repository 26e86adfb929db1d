import Canvas
import Picture

/// Draws the stores as a table beside the logs: each node's number of keys, and a column for each key that fits.
struct StorePainter {
    private let logs: Picture.Logs
    private let area: Rect
    private let isFramed: Bool
    /// The columns of the numbers of keys; empty in a narrow pane, and in a frame, whose title has the number.
    private let sizes: Range<Int>
    /// The columns of each key that fits. The last one is for the mark of a value that is behind.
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
        canvas.write(store.size, row: row, column: sizes.lowerBound, style: .faint, limit: sizes.count)
        // The number of keys stands for the values that have no room.
        if !logs.isSteady, let behind = store.values.firstIndex(where: { $0.isBehind }), behind >= keys.count {
            canvas.write(
                "*" + store.size, row: row, column: area.column, style: .plain.bold.reversed, limit: 1 + sizes.count)
        }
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
    /// Writes a value of a store. One that is behind stands out, also in plain text.
    package mutating func write(_ value: Picture.Value, row: Int, columns: Range<Int>) {
        let text = value.text.cut(to: columns.count - 1) + (value.isBehind ? "*" : "")
        write(text, row: row, column: columns.lowerBound, style: value.isBehind ? .plain.bold.reversed : .plain)
    }
}
