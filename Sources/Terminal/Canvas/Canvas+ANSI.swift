extension Canvas {
    /// Returns the text that changes a terminal with 256 colours from `shown` to this grid; empty if they are equal.
    /// Clears the terminal first if `shown` is `nil` or has another size.
    package func ansi(after shown: Canvas? = nil, _ theme: Theme = .dark) -> String {
        guard let shown, shown.size == size else { return "\u{1b}[0m\u{1b}[2J" + ansi(after: Canvas(size), theme) }
        return (0..<size.rows).map { ansi(ofRow: $0, after: shown, theme) }.joined()
    }

    /// Returns the text for the cells of a row that differ from `shown`.
    private func ansi(ofRow row: Int, after shown: Canvas, _ theme: Theme) -> String {
        var text = ""
        var style: Style?
        // The column at which the terminal writes next.
        var cursor: Int?
        for (column, cell) in self.row(row).enumerated() {
            // The second half of a wide letter was written with its first.
            if cell.text.isEmpty {
                if cursor == column { cursor = column + 1 }
                continue
            }
            guard cell != shown[row, column] else { continue }
            if cursor != column { text += "\u{1b}[\(row + 1);\(column + 1)H" }
            if style != cell.style { text += cell.style.ansi(theme) }
            text += cell.text
            (style, cursor) = (cell.style, column + 1)
        }
        return text
    }
}

extension Style {
    /// Returns the control sequence that selects this style on a terminal with 256 colours.
    package func ansi(_ theme: Theme = .dark) -> String {
        let look = Palette(theme).look(of: self)
        var codes = ["0"]
        if look.isBold { codes.append("1") }
        if look.isDim { codes.append("2") }
        if look.isUnderlined { codes.append("4") }
        if look.isReversed { codes.append("7") }
        if let color = look.foreground { codes.append("38;5;\(color.number)") }
        if let color = look.background { codes.append("48;5;\(color.number)") }
        return "\u{1b}[" + codes.joined(separator: ";") + "m"
    }
}
