extension Glyph {
    /// Returns `text` in lines of at most `columns`, wrapped between words. A word that is too long is split.
    package static func wrapped(_ text: String, columns: Int) -> [String] {
        guard columns > 0 else { return [text] }
        var lines: [String] = []
        var line = ""
        var taken = 0
        func add(_ word: String, width: Int) {
            if !line.isEmpty, taken + 1 + width > columns {
                lines.append(line)
                line = ""
            }
            taken = line.isEmpty ? width : taken + 1 + width
            if !line.isEmpty { line += " " }
            line += word
        }
        for word in words(of: text) {
            let wordWidth = width(of: word)
            guard wordWidth > columns else {
                add(word, width: wordWidth)
                continue
            }
            for piece in pieces(of: word, columns: columns) { add(piece, width: width(of: piece)) }
        }
        return lines + (line.isEmpty ? [] : [line])
    }

    /// Splits a text at its spaces. A frame wraps all steps of a lesson, and bytes are much faster than characters.
    private static func words(of text: String) -> [String] {
        guard isPlain(text) else { return text.split(separator: " ").map(String.init) }
        return Array(text.utf8).split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
    }

    /// Returns a word in pieces of at most `columns`. Spaces count as letters.
    package static func pieces(of word: String, columns: Int) -> [String] {
        var pieces = [""]
        var taken = 0
        for glyph in all(in: word) {
            if taken + glyph.width > columns, taken > 0 {
                pieces.append("")
                taken = 0
            }
            pieces[pieces.count - 1] += glyph.text
            taken += glyph.width
        }
        return pieces
    }
}
