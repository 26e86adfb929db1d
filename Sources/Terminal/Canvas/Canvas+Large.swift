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
        " ": ["   ", "   ", "   ", "   ", "   "],
    ]

    /// Writes digits, `/`, `s` and blanks three rows high, so that they end before `column`. In ASCII, they are one row
    /// high.
    package mutating func writeLarge(_ text: String, row: Int, before column: Int, style: Style, isASCII: Bool) {
        guard !isASCII else { return writeRight(" \(text) ", row: row + 2, before: column, style: style) }
        for (offset, line) in Canvas.largeLines(text).enumerated() {
            writeRight(" \(line) ", row: row + offset, before: column, style: style)
        }
    }

    private static func largeLines(_ text: String) -> [String] {
        let shapes = text.compactMap { Canvas.large[$0] }
        let squares = (0..<5).map { line in shapes.map { $0[line] }.joined(separator: " ") }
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
