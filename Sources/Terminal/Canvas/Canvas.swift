import TextColumns

/// A grid of styled cells: the content of a screen. Text beyond an edge is cut off.
package struct Canvas: Hashable, Sendable {
    package struct Cell: Hashable, Sendable {
        /// The letter with its marks; empty for the second half of a wide letter.
        package var text: String
        package var style: Style

        package static let blank = Cell(text: " ", style: .plain)
    }

    package let size: Size
    private var cells: [Cell]
    /// The cell with the cursor; `nil` while it is hidden.
    package private(set) var cursor: Cursor?

    package struct Cursor: Hashable, Sendable {
        package let row: Int
        package let column: Int
    }

    package init(_ size: Size) {
        self.size = size
        cells = Array(repeating: .blank, count: size.rows * size.columns)
    }

    package subscript(row: Int, column: Int) -> Cell { cells[row * size.columns + column] }

    package func row(_ row: Int) -> ArraySlice<Cell> { cells[row * size.columns..<(row + 1) * size.columns] }

    /// Returns the rows that differ from those of an earlier canvas; all rows if it is missing or has a different size.
    package func changedRows(since earlier: Canvas?) -> [Int] {
        guard let earlier, earlier.size == size else { return Array(0..<size.rows) }
        return (0..<size.rows).filter { earlier.row($0) != row($0) }
    }

    /// Returns a row in runs of equal style. A wide letter is never split.
    package func runs(ofRow row: Int) -> [(columns: Range<Int>, text: String, style: Style)] {
        var runs: [(columns: Range<Int>, text: String, style: Style)] = []
        for (column, cell) in self.row(row).enumerated() {
            // The second half of a wide letter has no text.
            if let last = runs.indices.last, cell.style == runs[last].style || cell.text.isEmpty {
                runs[last].columns = runs[last].columns.lowerBound..<column + 1
                runs[last].text += cell.text
            } else {
                runs.append((column..<column + 1, cell.text, cell.style))
            }
        }
        return runs
    }

    package mutating func showCursor(row: Int, column: Int) { cursor = Cursor(row: row, column: column) }

    /// Writes `text` from this cell to the right, up to `limit` columns or the edge.
    ///
    /// - Returns: The column after the last one written.
    @discardableResult
    package mutating func write(
        _ text: String, row: Int, column: Int, style: Style = .plain, limit: Int = .max
    ) -> Int {
        guard row >= 0, row < size.rows else { return column }
        let edge = min(size.columns, limit == .max ? size.columns : column + limit)
        var next = column
        if Glyph.isPlain(text) {
            for letter in text.unicodeScalars.prefix(max(0, edge - column)) {
                if next >= 0 { put(String(letter), row, next, style) }
                next += 1
            }
            return next
        }
        for glyph in Glyph.all(in: text) {
            guard next + glyph.width <= edge else {
                // Don't show half of a wide letter.
                while next < edge { put(" ", row, next, style); next += 1 }
                break
            }
            if next >= 0 {
                put(glyph.text, row, next, style)
                if glyph.width == 2 { put("", row, next + 1, style) }
            }
            next += glyph.width
        }
        return next
    }

    /// Writes `text` into `limit` columns. If it doesn't fit, it is cut and ends with `mark`.
    package mutating func write(
        _ text: String, row: Int, column: Int, style: Style = .plain, limit: Int, cutMark mark: String
    ) {
        guard Glyph.width(of: text) > limit else {
            write(text, row: row, column: column, style: style, limit: limit)
            return
        }
        var end = write(text, row: row, column: column, style: style, limit: limit - Glyph.width(of: mark))
        // The first digits of a number would read as another number.
        while (0..<size.rows).contains(row), (max(0, column)..<max(column, size.columns)).contains(end - 1),
            Int(self[row, end - 1].text) != nil
        {
            end -= 1
            put(" ", row, end, style)
        }
        write(mark, row: row, column: end, style: style, limit: column + limit - end)
    }

    /// Writes `text` so that it ends before `column`.
    package mutating func writeRight(_ text: String, row: Int, before column: Int, style: Style = .plain) {
        write(text, row: row, column: column - Glyph.width(of: text), style: style)
    }

    package mutating func fill(_ text: String = " ", row: Int, columns: Range<Int>, style: Style = .plain) {
        guard row >= 0, row < size.rows else { return }
        for column in columns.clamped(to: 0..<size.columns) { put(text, row, column, style) }
    }

    /// Changes the style of cells, but not their text.
    package mutating func restyle(row: Int, columns: Range<Int>, _ change: (inout Style) -> Void) {
        guard row >= 0, row < size.rows else { return }
        for column in columns.clamped(to: 0..<size.columns) { change(&cells[row * size.columns + column].style) }
    }

    /// Copies `other` onto this grid, with its upper left corner at this cell.
    package mutating func draw(_ other: Canvas, row: Int, column: Int) {
        let shown = (column..<column + other.size.columns).clamped(to: 0..<size.columns)
        guard let first = shown.first, let last = shown.last else { return }
        for line in 0..<other.size.rows where row + line >= 0 && row + line < size.rows {
            let (start, source) = ((row + line) * size.columns, line * other.size.columns - column)
            // If an edge cuts a wide letter in two, the remaining half becomes a blank, in both grids.
            for edge in [first, last] { put(" ", row + line, edge, .plain) }
            for index in shown { cells[start + index] = other.cells[source + index] }
            if cells[start + first].text.isEmpty { cells[start + first].text = " " }
            let isCut = last - column + 1 < other.size.columns && other.cells[source + last + 1].text.isEmpty
            if isCut { cells[start + last].text = " " }
        }
    }

    mutating func replace(_ row: Int, _ column: Int, with text: String) {
        cells[row * size.columns + column].text = text
    }

    /// The grid as lines of text, without styles and without trailing blanks.
    package var text: String {
        (0..<size.rows).map { row($0).map { $0.text }.joined().withoutTrailingSpaces + "\n" }.joined()
    }

    /// Writes a glyph (a letter with its marks) into a cell. If it overwrites half of a wide letter, the other half
    /// becomes a blank.
    private mutating func put(_ text: String, _ row: Int, _ column: Int, _ style: Style) {
        let index = row * size.columns + column
        if !text.isEmpty, cells[index].text.isEmpty, column > 0 { cells[index - 1].text = " " }
        if column + 1 < size.columns, cells[index + 1].text.isEmpty, !cells[index].text.isEmpty || text.isEmpty {
            cells[index + 1].text = " "
        }
        cells[index] = Cell(text: text, style: style)
    }
}

package struct Size: Hashable, Sendable {
    package var rows: Int
    package var columns: Int

    package init(rows: Int, columns: Int) {
        self.rows = max(0, rows)
        self.columns = max(0, columns)
    }
}
