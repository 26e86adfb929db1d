extension Canvas {
    /// Returns the grid in ASCII. Letters lose their marks, and the dashboard's signs become similar ones. Other characters
    /// of the user's text become question marks.
    package func inASCII() -> Canvas {
        var canvas = self
        for row in 0..<size.rows {
            for column in 0..<size.columns {
                let cell = self[row, column]
                guard !cell.text.utf8.allSatisfy({ $0 < 0x7f }) || cell.text.isEmpty else { continue }
                // The second half of a wide letter becomes a cell of its own.
                canvas.replace(row, column, with: cell.text.isEmpty ? "?" : Canvas.ascii(cell.text) ?? "?")
            }
        }
        return canvas
    }

    /// Returns a text as ``inASCII()`` shows it.
    package static func inASCII(_ text: String) -> String {
        text.map { $0.isASCII ? String($0) : ascii(String($0)) ?? "?" }.joined()
    }

    /// Returns the ASCII character that is most like a letter or sign; `nil` if there is none.
    private static func ascii(_ text: String) -> String? {
        if let likeness = likenesses[text] { return likeness }
        // A Latin letter's name is that of its plain letter, with its marks after that: `LATIN SMALL LETTER E WITH ACUTE`.
        let words = text.unicodeScalars.first?.properties.name?.split(separator: " ") ?? []
        guard words.count > 3, words[0] == "LATIN", words[2] == "LETTER", words[3].count == 1 else { return nil }
        return words[1] == "SMALL" ? words[3].lowercased() : String(words[3])
    }

    private static let likenesses: [String: String] = Dictionary(
        uniqueKeysWithValues: signsByLikeness.flatMap { likeness, signs in signs.map { (String($0), likeness) } })

    /// ASCII characters, each with the signs that it stands for. Signs with different meanings must not share one, unless
    /// their neighbours tell them apart.
    private static let signsByLikeness: KeyValuePairs<String, String> = [
        ">": "→»≥►›▸", "<": "«≤◄‹", "^": "▲↑", "v": "▼", "-": "–—─", "=": "←‖━═", "~": "…≈",
        "|": "│┃┫", ":": "╎", ";": "░", "H": "║", "/": "╱▒", ".": "·╌", "_": "▏▁▂▃",
        "+": "╭╮╰╯├┤┬┴┼▷◁△▽", "#": "▌▐▖▗▘▝", "X": "█▀▄▅▆▇", "%": "≠", "F": "■", "R": "□", "*": "★", "@": "●",
        "y": "✓", "n": "✗", "x": "×✕", "o": "○•œ", "S": "§", "s": "ß", "a": "æ", "A": "Æ", "O": "Œ",
    ]
}
