// Digits that are several rows high.

extension Canvas {
    /// The squares of each character, five rows of three. Two rows share a row of the grid.
    private static let large: [Character: [String]] = [
        "0": ["###", "# #", "# #", "# #", "###"], "1": [" # ", "## ", " # ", " # ", "###"],
        "2": ["###", "  #", "###", "#  ", "###"], "3": ["###", "  #", "###", "  #", "###"],
        "4": ["# #", "# #", "###", "  #", "  #"], "5": ["###", "#  ", "###", "  #", "###"],
        "6": ["###", "#  ", "###", "# #", "###"], "7": ["###", "  #", "  #", "  #", "  #"],
        "8": ["###", "# #", "###", "# #", "###"], "9": ["###", "# #", "###", "  #", "###"],
        "/": ["  #", "  #", " # ", "#  ", "#  "], "s": ["   ", " ##", "#  ", " ##", "## "],
        "n": ["   ", "   ", "## ", "# #", "# #"], " ": ["   ", "   ", "   ", "   ", "   "],
    ]

    /// Writes digits, `/`, `s` and blanks three rows high, so that they end before `column`. In ASCII, they are one row
    /// high.
    package mutating func writeLarge(_ text: String, row: Int, before column: Int, style: Style, isASCII: Bool) {
        guard !isASCII else { return writeRight(" \(text) ", row: row + 2, before: column, style: style) }
        for (offset, line) in Canvas.largeLines(text, scale: 1).enumerated() {
            writeRight(" \(line) ", row: row + offset, before: column, style: style)
        }
    }

    /// Writes digits and `n` three rows high, or five at scale 2.
    package mutating func writeLarge(_ text: String, row: Int, column: Int, scale: Int, style: Style) {
        for (offset, line) in Canvas.largeLines(text, scale: scale).enumerated() {
            write(line, row: row + offset, column: column, style: style)
        }
    }

    private static func largeLines(_ text: String, scale: Int) -> [String] {
        let shapes = text.compactMap { Canvas.large[$0] }
        let squares = (0..<5).map { line in shapes.map { $0[line] }.joined(separator: " ") }
        guard scale == 1 else { return squares.map { line in line.map { $0 == "#" ? "██" : "  " }.joined() } }
        return stride(from: 0, to: 5, by: 2).map { line in
            let below = line < 4 ? squares[line + 1] : String(repeating: " ", count: squares[line].count)
            return String(zip(squares[line], below).map(Canvas.block))
        }
    }

    /// Returns the character that shows two squares, one above the other.
    package static func block(top: Character, bottom: Character) -> Character {
        switch (top == "#", bottom == "#") {
        case (true, true): "█"
        case (true, false): "▀"
        case (false, true): "▄"
        case (false, false): " "
        }
    }
}
