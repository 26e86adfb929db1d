/// The signs that word processors and phones put in the place of typed ones.
package enum Typography {
    static let singleQuotes: [Unicode.Scalar] = ["'", "\u{2018}", "\u{2019}", "\u{201a}"]

    /// True for a hyphen, a dash or a minus sign of any length.
    package static func isDash(_ letter: Character) -> Bool {
        "-\u{2010}\u{2011}\u{2012}\u{2013}\u{2014}\u{2015}\u{2212}".contains(letter)
    }

    /// Returns a word with the hyphens that were typed.
    package static func hyphenated(_ word: some StringProtocol) -> String { String(word.map { isDash($0) ? "-" : $0 }) }
}
