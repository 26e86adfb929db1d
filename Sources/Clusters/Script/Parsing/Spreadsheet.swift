import RaftCore

/// Tables as CSV (RFC 4180).
package enum Spreadsheet {
    /// Returns a table that spreadsheets open as UTF-8.
    ///
    /// - Parameter guardsFormulas: Whether a cell that would be a formula gets an apostrophe before it.
    package static func text(of rows: [[String]], divider: Character = ",", guardsFormulas: Bool = true) -> String {
        func cell(_ text: String) -> String {
            let safe = guardsFormulas && text.first.map { "=+-@\t\r".contains($0) } == true ? "'" + text : text
            let isPlain = !safe.unicodeScalars.contains { ",;\t\"\r\n".unicodeScalars.contains($0) }
            return isPlain ? safe : "\"" + safe.replacing("\"", with: "\"\"") + "\""
        }
        return "\u{feff}" + rows.map { $0.map(cell).joined(separator: String(divider)) + "\r\n" }.joined()
    }

    /// Returns the comma, the semicolon or the tab, whichever the first row has most.
    package static func divider(in text: String) -> Character {
        let first = text.split { $0.isNewline }.first { !isFence([String($0)]) } ?? ""
        return [",", ";", "\t"].max { one, other in first.count { $0 == one } < first.count { $0 == other } } ?? ","
    }

    /// Returns a cell with single spaces between its words.
    package static func trimmed(_ cell: String) -> String { cell.split { $0.isWhitespace }.joined(separator: " ") }

    /// Returns the rows that aren't empty, with trimmed cells.
    package static func rows(in text: String) -> [[String]] { verbatimRows(in: text).map { $0.map(trimmed) } }

    /// Returns the rows that aren't empty or a fence, with their cells as they are.
    package static func verbatimRows(in text: String) -> [[String]] {
        allRows(in: text, divider: divider(in: text)).filter { row in
            row.contains { !$0.allSatisfy { $0.isWhitespace } } && !isFence(row)
        }
    }

    /// Returns true for the first or last line of a code block in Markdown, which is often copied with the block.
    package static func isFence(_ row: [String]) -> Bool {
        guard let first = row.first, row.dropFirst().allSatisfy({ $0.isEmpty }) else { return false }
        let line = first.drop { $0.isWhitespace || $0 == "\u{feff}" }
        guard let mark = line.first, "`~".contains(mark) else { return false }
        let language = line.drop { $0 == mark }
        return line.count - language.count >= 3 && !language.contains(mark)
    }

    /// Returns all rows, even empty ones, with their cells as they are.
    static func allRows(in text: String, divider: Character) -> [[String]] {
        var rows: [[String]] = []
        var row: [String] = []
        var cell = ""
        var isQuoted = false
        var before: Character?
        var quotesLeft = text.count { $0 == "\"" }
        for letter in text + "\n" {
            defer { before = letter }
            if letter == "\"" { quotesLeft -= 1 }
            // A quote within a cell, or one that is never closed, is a letter.
            if letter == "\"", isQuoted || quotesLeft > 0 && (cell.allSatisfy({ $0.isWhitespace }) || before == "\"") {
                if !isQuoted, before == "\"" { cell.append(letter) }
                isQuoted.toggle()
            } else if isQuoted || letter != divider && !letter.isNewline {
                cell.append(letter)
            } else {
                row.append(cell)
                cell = ""
                guard letter.isNewline else { continue }
                rows.append(row)
                row = []
            }
        }
        return rows
    }
}
