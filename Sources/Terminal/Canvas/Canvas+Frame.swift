extension Canvas {
    /// Draws a frame around the whole grid, with a title in its upper line and a note at the end of its lower one.
    package mutating func frame(title: String, note: String = "") {
        let (last, edge) = (size.rows - 1, size.columns - 1)
        guard last >= 1, edge >= 3 else { return }
        frame(rows: 0..<size.rows, columns: 0..<size.columns)
        if !title.isEmpty { write(" \(title) ", row: 0, column: 1, style: .plain.bold, limit: edge - 2) }
        if !note.isEmpty, Glyph.width(of: note) + 2 < edge {
            writeRight(" \(note) ", row: last, before: edge - 1, style: .faint)
        }
    }

    /// Draws a frame along the edges of a part of the grid.
    package mutating func frame(rows: Range<Int>, columns: Range<Int>) {
        let style = Style(.shade)
        guard let top = rows.first, let bottom = rows.last, let left = columns.first, let right = columns.last else {
            return
        }
        for row in [top, bottom] { fill("─", row: row, columns: columns, style: style) }
        for row in rows {
            fill("│", row: row, columns: left..<left + 1, style: style)
            fill("│", row: row, columns: right..<right + 1, style: style)
        }
        for (letter, row, column) in [("╭", top, left), ("╮", top, right), ("╰", bottom, left), ("╯", bottom, right)] {
            fill(letter, row: row, columns: column..<column + 1, style: style)
        }
    }

    /// The size of the area inside the frame.
    package var inside: Size { Size(rows: size.rows - 2, columns: size.columns - 2) }
}
