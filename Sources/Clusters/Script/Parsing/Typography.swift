/// The signs that word processors and phones put in the place of typed ones.
package enum Typography {
    static let singleQuotes: [Unicode.Scalar] = ["'", "\u{2018}", "\u{2019}", "\u{201a}"]

    /// True for a hyphen, a dash or a minus sign of any length.
    package static func isDash(_ letter: Character) -> Bool {
        "-\u{2010}\u{2011}\u{2012}\u{2013}\u{2014}\u{2015}\u{2212}".contains(letter)
    }

    /// Returns the character on the key that was pressed, for what a Chinese or Japanese input method makes of it.
    package static func narrowed(_ letter: Character) -> Character {
        guard let scalar = letter.unicodeScalars.first, scalar.value >= 0x3000, letter.unicodeScalars.count == 1 else {
            return letter
        }
        if (0xff01...0xff5e).contains(scalar.value) { return Character(Unicode.Scalar(UInt8(scalar.value - 0xfee0))) }
        return zip("\u{3000}。、《》【】ー", " ./<>[]-").first { $0.0 == letter }?.1 ?? letter
    }

    package static func narrowed(_ text: some StringProtocol) -> String { String(text.map { narrowed($0) }) }

    /// Returns a word with the hyphens that were typed.
    package static func hyphenated(_ word: some StringProtocol) -> String {
        // The parser calls this several times for each word, and nearly all words are ASCII.
        let text = String(word)
        guard text.utf8.count != text.unicodeScalars.count else { return text }
        return String(text.map { isDash($0) ? "-" : $0 })
    }
}
