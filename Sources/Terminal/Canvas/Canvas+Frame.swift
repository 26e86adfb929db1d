extension Canvas {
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
}
