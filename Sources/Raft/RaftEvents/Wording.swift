// Numbers in sentences.

extension Int {
    /// Returns the number with its noun: `1 entry`, `2 entries`.
    package func of(_ one: String, _ many: String) -> String { "\(self) \(self == 1 ? one : many)" }

    /// The number with separated thousands: `10,000`.
    package var grouped: String {
        self < 1_000 ? "\(self)" : (self / 1_000).grouped + "," + String("\(1_000 + self % 1_000)".dropFirst())
    }
}
