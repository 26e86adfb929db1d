/// The lecturer's own phone. It shows a code, and typing that code on the laptop confirms it.
///
/// The code goes this way because the whole room sees the laptop's screen.
struct LecturerPhone: Sendable {
    private var codes: [AudienceState.Seat: String] = [:]
    private(set) var seat: AudienceState.Seat?
    var view = LecturerPhoneView()
    /// The presses of Page Down (`true`) and Page Up that wait for the dashboard.
    private var presses: [Bool] = []

    private static let pressesMax = 4

    /// Returns a browser's code. No two browsers have the same.
    mutating func code(for seat: AudienceState.Seat, among present: Set<AudienceState.Seat>) -> String {
        codes = codes.filter { present.contains($0.key) }
        while codes[seat] == nil {
            let code = String(Int.random(in: 100_000...999_999))
            if !codes.values.contains(code) { codes[seat] = code }
        }
        return codes[seat] ?? ""
    }

    /// Makes the browser with this code the lecturer's; `nil` for none. Returns false if no browser has it.
    mutating func confirm(_ code: String?) -> Bool {
        let found = codes.first { $0.value == code }?.key
        guard found != nil || code == nil else { return false }
        (seat, codes) = (found, [:])
        return true
    }

    mutating func press(isForward: Bool, from seat: AudienceState.Seat) throws(AudienceRefusal) {
        guard seat == self.seat else { throw AudienceRefusal("Only the lecturer's phone can turn pages.") }
        if presses.count < LecturerPhone.pressesMax { presses.append(isForward) }
    }

    mutating func takePresses() -> [Bool] {
        defer { presses = [] }
        return presses
    }
}

/// The notes and the votes of a step, as the lecturer's phone receives them.
package struct LecturerPhoneView: Encodable, Hashable, Sendable {
    package var (heading, sentence, next) = ("", "", "")
    package var (notes, choices) = ([String](), [String]())

    package init() {}
}
