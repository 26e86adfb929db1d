import Canvas
import KeyValue
import TextColumns

// Shortens keys, values and log entries for a cell.
//
// The abbreviation starts as an ellipsis. Letters return in the order of their importance, for as long as they fit:
// those in which the text differs from its neighbours, the words around these, and then the text's end and beginning.
// Beside `user:1002:settings`, the key `user:1001:settings` becomes `use…1001…` in nine columns.

extension String {
    /// Returns the text in at most `columns`, with an ellipsis for each part that is left out. From three columns on, it
    /// has more than an ellipsis.
    ///
    /// - Parameters:
    ///   - neighbours: The texts that it must not be mistaken for.
    ///   - others: Texts from which it should differ too, if room is left.
    package func abbreviated(to columns: Int, among neighbours: [String] = [], and others: [String] = []) -> String {
        let text = spelledOut(among: neighbours)
        guard text.width > columns else { return text }
        var cell = Abbreviation(of: text, in: columns)
        let differences = text.visibleText.differences(from: String.looks(of: neighbours + [self]))
        for place in differences { cell.keep(place..<place + 1) }
        // A log entry has a key and a value, and shows the beginning of both.
        let arrow = cell.glyphs.firstIndex { $0.text == "←" || $0.text == "→" }
        if let arrow { cell.keep(arrow..<arrow + 2) }
        cell.keep(0..<1)
        for place in differences { cell.keepWord(at: place) }
        for place in text.differences(from: others).prefix(1) { cell.keepWord(at: place) }
        if arrow == nil { cell.keepEnd() } else { cell.keepLastDigits() }
        cell.fill(from: [0] + (arrow.map { [$0] } ?? []))
        return cell.text
    }

    /// Returns the text with `\xHH` for the characters that a terminal drops or combines, if a neighbour would
    /// otherwise look the same, or nothing would be seen. Emoji with different skin tones are an example.
    package func spelledOut(among neighbours: [String]) -> String {
        guard !Glyph.isExact(self) else { return self }
        let look = visibleText
        let hasTwin = neighbours.contains { !$0.utf8.elementsEqual(utf8) && $0.visibleText == look }
        return hasTwin || look.isEmpty ? spelledOut : self
    }

    /// Returns the texts as the screen shows them beside each other.
    private static func looks(of texts: [String]) -> [String] {
        guard !texts.allSatisfy(Glyph.isExact) else { return texts }
        let looks = texts.map { $0.visibleText }
        return texts.indices.map { one in
            let hasTwin = texts.indices.contains {
                looks[$0] == looks[one] && !texts[$0].utf8.elementsEqual(texts[one].utf8)
            }
            return hasTwin ? texts[one].spelledOut : looks[one]
        }
    }

    private var spelledOut: String {
        unicodeScalars.map { String($0) }.map { letter in
            Glyph.isExact(letter) ? letter : letter.utf8.map { "\\x" + ByteText.hexadecimal($0) }.joined()
        }.joined()
    }

    private var visibleText: String { Glyph.isExact(self) ? self : Glyph.all(in: self).map { $0.text }.joined() }

    /// Returns the position of the first glyph that differs from each text, the latest first. If this text is the
    /// beginning of another, that is its last glyph.
    private func differences(from texts: [String]) -> [Int] {
        let bytes = Array(utf8)
        var offsets: Set<Int> = []
        for text in texts where !text.utf8.elementsEqual(bytes) {
            let common = zip(bytes, text.utf8).prefix { $0 == $1 }.count
            offsets.insert(bytes.startOfScalar(at: Swift.min(common, bytes.count - 1)))
        }
        return offsets.sorted(by: >).map { Glyph.all(in: String(decoding: bytes.prefix($0), as: UTF8.self)).count }
    }
}

extension [String] {
    /// The columns that the widest text needs beside the others, without an abbreviation.
    package var widthSideBySide: Int { reduce(0) { Swift.max($0, $1.spelledOut(among: self).width) } }
}

/// A choice of a text's glyphs that fits into a cell.
private struct Abbreviation {
    let glyphs: [Glyph]
    private let room: Int
    private var isKept: [Bool]
    /// The columns of the kept glyphs and the ellipses.
    private var width = 1

    /// The number of glyphs that stand for a word without room, from its first difference on.
    private static let excerptLength = 4

    init(of text: String, in room: Int) {
        glyphs = Glyph.all(in: text)
        self.room = room
        isKept = glyphs.map { _ in false }
    }

    var text: String {
        guard room > 0 else { return "" }
        return glyphs.indices.map { isKept[$0] ? glyphs[$0].text : isHidden($0 - 1) ? "" : "…" }.joined()
    }

    private func isHidden(_ place: Int) -> Bool { glyphs.indices.contains(place) && !isKept[place] }

    /// Keeps all of these glyphs if they fit, and otherwise none. Returns whether they fit.
    @discardableResult
    mutating func keep(_ places: Range<Int>) -> Bool {
        guard places.count <= room else { return false }
        let added = places.filter(isHidden)
        let before = width
        for place in added {
            // The glyph splits a gap, shortens one, or closes one.
            width += glyphs[place].width + [place - 1, place + 1].count(where: isHidden) - 1
            isKept[place] = true
        }
        guard width > room else { return true }
        for place in added { isKept[place] = false }
        width = before
        return false
    }

    /// Keeps the word around a glyph. Of a word that would take most of the room, it keeps only an excerpt.
    mutating func keepWord(at place: Int) {
        let word = word(at: place)
        if word.count <= room / 2, keep(word) { return }
        keep((place..<word.upperBound).prefix(Abbreviation.excerptLength))
    }

    /// Keeps the last word, or else as many of the last glyphs as fit into a third of the room.
    mutating func keepEnd() {
        let word = word(at: glyphs.count - 1)
        if (2...Swift.max(2, room * 2 / 3)).contains(word.count), keep(word) { return }
        keep(glyphs.indices.suffix(room / 3 / (glyphs.last?.width ?? 1)))
    }

    /// Keeps the end of a final number, because its first digits alone would read as another number.
    mutating func keepLastDigits() {
        keep(glyphs.indices.suffix(glyphs.reversed().prefix(3).prefix { $0.text.first?.isNumber == true }.count))
    }

    /// Extends the text from each start in turn, and then wherever a glyph still fits.
    mutating func fill(from starts: [Int]) {
        var ends = starts
        while !ends.isEmpty {
            ends = ends.compactMap { end in
                guard let next = isKept[end...].firstIndex(of: false), keep(next..<next + 1) else { return nil }
                return next
            }
        }
        for place in glyphs.indices.reversed() where isHidden(place) && !(isHidden(place - 1) && isHidden(place + 1)) {
            keep(place..<place + 1)
        }
    }

    /// Returns the run of letters and digits around a glyph; only that glyph if it is neither.
    private func word(at place: Int) -> Range<Int> {
        func isInWord(_ place: Int) -> Bool {
            guard glyphs.indices.contains(place), let letter = glyphs[place].text.first else { return false }
            return letter.isLetter || letter.isNumber
        }
        var word = place..<place + 1
        guard isInWord(place) else { return word }
        while isInWord(word.lowerBound - 1) { word = word.lowerBound - 1..<word.upperBound }
        while isInWord(word.upperBound) { word = word.lowerBound..<word.upperBound + 1 }
        return word
    }
}
