// Text in columns. Widths are those in a terminal, where a Chinese letter takes two.

extension String {
    package var width: Int { Glyph.width(of: self) }

    package var withoutTrailingSpaces: String { String(dropLast(reversed().prefix { $0 == " " }.count)) }

    /// Returns the text with spaces after it, up to this width.
    ///
    /// - Parameter gap: The number of spaces that follow even a text that is too wide.
    package func padded(to columns: Int, gap: Int = 0) -> String {
        self + String(repeating: " ", count: Swift.max(gap, columns - width))
    }

    /// Returns the text at the end of `columns`, after as many fillers as are needed.
    package func rightAligned(in columns: Int, filler: Character = " ") -> String {
        String(repeating: filler, count: Swift.max(0, columns - width)) + self
    }
}

extension [[String]] {
    /// The rows of a table, with each cell padded to the widest one in its column.
    package var aligned: [[String]] {
        var widths: [Int] = []
        for row in self {
            widths += [Int](repeating: 0, count: Swift.max(0, row.count - widths.count))
            for (column, cell) in row.enumerated() { widths[column] = Swift.max(widths[column], cell.width) }
        }
        return map { row in zip(row, widths).map { $0.padded(to: $1) } }
    }

    /// The rows of a table as lines, with two spaces between the columns.
    package var tableLines: [String] { aligned.map { $0.joined(separator: "  ").withoutTrailingSpaces } }
}
