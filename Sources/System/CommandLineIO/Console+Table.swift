import Basics
import Platform
import TextColumns

// Lists that people read on a terminal, and that other programs read line by line.

extension Console {
    /// A row of a list with two columns.
    package struct Row {
        let name: String
        let text: String
        let isFailure: Bool

        package init(_ name: String, _ text: String, isFailure: Bool = false) {
            self.name = name
            self.text = text
            self.isFailure = isFailure
        }
    }

    /// True if the variable `NO_COLOR` has a value.
    package static var wantsNoColor: Bool { getenv("NO_COLOR").map { $0.pointee != 0 } ?? false }

    /// The width of the terminal; `nil` if the output goes elsewhere.
    private static var columns: Int? {
        guard isatty(STDOUT_FILENO) == 1 else { return nil }
        var window = winsize()
        let isKnown = ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &window) == 0 && window.ws_col > 0
        return isKnown ? Int(window.ws_col) : 80
    }

    /// Prints a list. On a terminal, it has a heading and columns, and wraps between words.
    package static func print(list rows: [Row], heading: Row? = nil) {
        guard let columns else { return print(rows.map { "\($0.name)  \($0.text)" }) }
        let all = (heading.map { [$0] } ?? []) + rows
        let indent = min(columns / 2, 2 + (all.map { $0.name.width }.max() ?? 0))
        for row in all {
            var lines = Glyph.wrapped(row.text, columns: columns - indent).map { "".padded(to: indent) + $0 }
            let hasRoom = row.name.width < indent && !lines.isEmpty
            let rest = hasRoom ? lines.removeFirst().dropFirst(row.name.width) : ""
            print([row.name + rest] + lines, isFailure: row.isFailure)
        }
    }

    /// Prints a sentence. On a terminal, it wraps between words.
    package static func print(sentence: String) {
        print(columns.map { Glyph.wrapped(sentence, columns: $0) } ?? [sentence])
    }

    /// Prints a sentence below a list, but only on a terminal, because other programs read the rows alone.
    package static func print(conclusion: String, isFailure: Bool = false) {
        if let columns { print(Glyph.wrapped(conclusion, columns: columns), isFailure: isFailure) }
    }

    private static func print(_ lines: [String], isFailure: Bool) {
        guard isFailure, !wantsNoColor else { return print(lines) }
        for line in lines { puts("\u{1b}[31m\(Glyph.line(line))\u{1b}[0m") }
    }
}
