import TextColumns

/// A page of Markdown that also reads well as plain text.
package struct MarkdownPage {
    static let columnsMax = 80

    private var blocks: [String] = []
    /// Whether Markdown's special characters in prose are escaped.
    private let escapes: Bool

    package init(escapes: Bool = true) { self.escapes = escapes }

    /// The page, with an empty line between its parts.
    package var text: String { blocks.joined(separator: "\n\n") + "\n" }

    /// Adds a block as it is.
    package mutating func add(_ block: String) { blocks.append(block) }

    package mutating func addHeading(_ text: String) { blocks.append("# " + escaped(text)) }

    /// Adds prose in lines of at most ``columnsMax``. The first line begins with `mark`, such as `1. `.
    ///
    /// - Parameter indent: The number of spaces before the other lines; the length of `mark` if `nil`.
    package mutating func add(_ prose: String, after mark: String, indent: Int? = nil) {
        blocks.append(wrapped(prose, after: mark, indent: indent))
    }

    /// Adds a list, each item after the same mark.
    package mutating func addList(_ items: [String], after mark: String) {
        blocks.append(items.map { wrapped($0, after: mark) }.joined(separator: "\n"))
    }

    /// Adds rows of cells, the first of which is the heading.
    mutating func addTable(_ rows: [[String]]) {
        // The rule below the heading needs two dashes.
        var cells = rows.map { $0.map { escaped($0).padded(to: 2) } }.aligned
        guard let heading = cells.first else { return }
        cells.insert(heading.map { String(repeating: "-", count: $0.width) }, at: 1)
        blocks.append(cells.map { "| " + $0.joined(separator: " | ") + " |" }.joined(separator: "\n"))
    }

    /// `prose` in lines of at most ``columnsMax``, the first after `mark`.
    private func wrapped(_ prose: String, after mark: String, indent: Int? = nil) -> String {
        let margin = String(repeating: " ", count: indent ?? mark.count)
        var lines: [String] = []
        var line = mark
        var isEmpty = true
        for word in words(of: escaped(prose)) {
            if !isEmpty, line.count + 1 + word.count > MarkdownPage.columnsMax {
                lines.append(line)
                line = margin
                isEmpty = true
            }
            line += isEmpty ? word : " \(word)"
            isEmpty = false
        }
        return (lines + [line]).joined(separator: "\n")
    }

    /// Splits `text` into words. A word that Markdown would read as a list mark stays with the word before it, so that
    /// no line begins with it.
    private func words(of text: String) -> [String] {
        var words: [String] = []
        for word in text.split(separator: " ").map(String.init) {
            guard escapes, word.isListMark else {
                words.append(word)
                continue
            }
            if let last = words.last { words[words.count - 1] = "\(last) \(word)" } else { words.append("\\" + word) }
        }
        return words
    }

    /// Returns `text` with Markdown's special characters escaped.
    private func escaped(_ text: String) -> String {
        guard escapes else { return text }
        var escaped = ""
        for letter in text {
            if "\\`*_[]<>#|~&".contains(letter) { escaped.append("\\") }
            escaped.append(letter)
        }
        return escaped
    }
}

extension String {
    /// Whether Markdown reads the word as a list mark at the beginning of a line.
    fileprivate var isListMark: Bool {
        if self == "-" || self == "+" { return true }
        guard let last, last == "." || last == ")", count > 1 else { return false }
        return dropLast().allSatisfy { $0.isNumber }
    }
}
