/// The brightness of a terminal's background.
package enum Background: Hashable, Sendable {
    case dark
    case light

    /// The requests for the background's colour (OSC 11), and for the device attributes.
    ///
    /// Terminals answer the second even if they ignore the first, so its answer means that no more will come. The first
    /// ends with the bell, because urxvt otherwise sends only half of its terminator.
    static let query: String = "\u{1b}]11;?\u{7}\u{1b}[c"

    /// Reads the variable `COLORFGBG`, such as `0;15`. Its last number is the background, as one of 16 colours.
    package init?(colorFGBG text: String) {
        guard let last = text.split(separator: ";").last, let number = Int(last), (0...15).contains(number) else {
            return nil
        }
        self = number == 7 || number > 8 ? .light : .dark
    }

    /// Reads the answer to ``query`` without its first two bytes, such as `11;rgb:ffff/ffff/dddd`.
    init?(answer: [UInt8]) {
        let parts = String(decoding: answer.prefix { $0 >= 0x20 }, as: UTF8.self).split(separator: ":")
        guard parts.count == 2, parts[0] == "11;rgb" || parts[0] == "11;rgba" else { return nil }
        // Each part has one to four hexadecimal digits. The first one is exact enough.
        let levels = parts[1].split(separator: "/").compactMap { $0.first?.hexDigitValue }
        guard levels.count >= 3 else { return nil }
        let brightness = (3 * levels[0] + 6 * levels[1] + levels[2]) / 10
        self = brightness >= 8 ? .light : .dark
    }
}
