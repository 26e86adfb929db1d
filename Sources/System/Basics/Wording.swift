// Numbers and lists in sentences.

extension Int {
    /// Returns the words that agree with the number: `is` for 1, otherwise `are`.
    package func word(_ one: String, _ many: String) -> String { self == 1 ? one : many }

    /// Returns the number with its noun: `1 entry`, `2 entries`.
    package func of(_ one: String, _ many: String) -> String { "\(self) \(word(one, many))" }

    /// The number with separated thousands: `10,000`.
    package var grouped: String {
        self < 1_000 ? "\(self)" : (self / 1_000).grouped + "," + String("\(1_000 + self % 1_000)".dropFirst())
    }
}

extension [String] {
    /// The items as a list: `a, b and c`.
    package var inWords: String {
        guard let last, count > 1 else { return joined() }
        return dropLast().joined(separator: ", ") + " and " + last
    }
}
