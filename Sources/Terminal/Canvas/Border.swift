/// The characters of a pane's frame.
package struct Border: Hashable, Sendable {
    /// Corners: upper left, upper right, lower left, lower right; then the horizontal and the vertical line.
    let letters: [String]

    /// Thin lines.
    package static let lines = Border(letters: ["┌", "┐", "└", "┘", "─", "│"])
    /// Thick lines, for the pane that has the focus.
    package static let strong = Border(letters: ["┏", "┓", "┗", "┛", "━", "┃"])
    package static let rounded = Border(letters: ["╭", "╮", "╰", "╯", "─", "│"])
    /// Dashed lines.
    package static let broken = Border(letters: ["╭", "╮", "╰", "╯", "╌", "╎"])
    package static let ascii = Border(letters: ["+", "+", "+", "+", "-", "|"])
    package static let strongASCII = Border(letters: ["#", "#", "#", "#", "=", "#"])
    package static let brokenASCII = Border(letters: [".", ".", "'", "'", ".", ":"])
}

extension Canvas {
    /// Draws a frame around the whole grid, with a title in its upper line and a note at the end of its lower one.
    package mutating func frame(_ frame: Border, title: String, note: String = "", style: Style, titleStyle: Style) {
        let (last, edge) = (size.rows - 1, size.columns - 1)
        guard last >= 1, edge >= 3 else { return }
        self.frame(frame, rows: 0..<size.rows, columns: 0..<size.columns, style: style)
        if !title.isEmpty { write(" \(title) ", row: 0, column: 2, style: titleStyle, limit: edge - 3) }
        if !note.isEmpty, Glyph.width(of: note) + 2 < edge {
            writeRight(" \(note) ", row: last, before: edge - 1, style: style)
        }
    }

    /// Draws a frame along the edges of a part of the grid.
    package mutating func frame(_ frame: Border, rows: Range<Int>, columns: Range<Int>, style: Style) {
        guard let top = rows.first, let bottom = rows.last, let left = columns.first, let right = columns.last else {
            return
        }
        let letters = frame.letters
        for row in [top, bottom] { fill(letters[4], row: row, columns: columns, style: style) }
        for row in rows {
            fill(letters[5], row: row, columns: left..<left + 1, style: style)
            fill(letters[5], row: row, columns: right..<right + 1, style: style)
        }
        for (letter, (row, column)) in zip(letters, [(top, left), (top, right), (bottom, left), (bottom, right)]) {
            fill(letter, row: row, columns: column..<column + 1, style: style)
        }
    }

    /// The size of the area inside the frame.
    package var inside: Size { Size(rows: size.rows - 2, columns: size.columns - 2) }
}
