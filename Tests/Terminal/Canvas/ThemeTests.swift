import Canvas
import Foundation
import Testing

struct ThemeTableTests {
    /// The luminance of a colour from 0 to 1, as WCAG 2 defines it.
    private func luminance(_ hex: String) -> Double {
        let number = Int(hex.dropFirst(), radix: 16) ?? 0
        let parts = [number >> 16 & 0xff, number >> 8 & 0xff, number & 0xff].map { part in
            let share = Double(part) / 255
            return share <= 0.03928 ? share / 12.92 : pow((share + 0.055) / 1.055, 2.4)
        }
        return 0.2126 * parts[0] + 0.7152 * parts[1] + 0.0722 * parts[2]
    }

    private func contrast(_ one: String, _ other: String) -> Double {
        let (dark, light) = (min(luminance(one), luminance(other)), max(luminance(one), luminance(other)))
        return (light + 0.05) / (dark + 0.05)
    }

    /// The colour with this number in a terminal's palette of 256.
    private func hex(_ number: Int16) -> String {
        let steps = [0, 95, 135, 175, 215, 255]
        let index = Int(number) - 16
        let parts =
            number >= 232
            ? Array(repeating: 8 + 10 * (Int(number) - 232), count: 3)
            : number >= 16 ? [steps[index / 36], steps[index / 6 % 6], steps[index % 6]] : [255, 0, 0]
        return "#" + parts.map { String(format: "%02x", $0) }.joined()
    }

    /// The inks of text.
    private let inks = Ink.allCases.filter { $0 != .shade }

    @Test("in pictures, text has a contrast of at least 4.5", arguments: Theme.allCases)
    func readable(theme: Theme) {
        for ink in inks { #expect(contrast(theme.color(of: ink).hex, theme.background) >= 4.5, "\(ink)") }
    }

    @Test(
        "with 256 colours, text has a contrast of at least 4.5 on black and on white terminals",
        arguments: [(Theme.dark, false), (.light, true), (.contrast, false), (.contrast, true)])
    func terminals(theme: Theme, isOnLight: Bool) {
        for ink in inks {
            let number = theme.color(of: ink, isOnLight: isOnLight).full
            guard number >= 0 else { continue }
            #expect(contrast(hex(number), isOnLight ? "#ffffff" : "#000000") >= 4.5, "\(ink)")
        }
    }

    @Test("with eight colours, only faults are red", arguments: [Theme.dark, .light, .contrast])
    func red(theme: Theme) { #expect(Ink.allCases.filter { theme.color(of: $0).eight == 1 } == [.red]) }

    @Test("an image of the screen has the theme's colours and its background", arguments: Theme.allCases)
    func picture(theme: Theme) {
        var canvas = Canvas(Size(rows: 2, columns: 20))
        canvas.write("leader", row: 0, column: 0, style: Style(.green, isBold: true))
        canvas.write("faint", row: 1, column: 0, style: .faint)
        let svg = canvas.svg(theme)
        #expect(svg.contains("fill=\"\(theme.background)\"/>"))
        let leader = svg.split(separator: "\n").first { $0.contains(">leader<") }
        #expect(leader?.contains("fill=\"\(theme.color(of: .green).hex)\" font-weight=\"bold\"") == true)
        #expect(Set(Theme.allCases.map { canvas.svg($0) }).count == Theme.allCases.count)
    }

    @Test("an image positions the text after several spaces, and centres each symbol in its cells")
    func positions() {
        // The locale determines the widths of characters.
        _ = setlocale(LC_CTYPE, "C.UTF-8")
        var canvas = Canvas(Size(rows: 1, columns: 20))
        canvas.write("  a <  c⠁★日d", row: 0, column: 0)
        let texts = canvas.svg().matches(of: /x="([0-9.]+)"[^>]*>([^<]+)<\/text>/).map { "\($0.2) at \($0.1)" }
        #expect(texts == ["a &lt; at 30.06", "c at 75.21", "⠁ at 88.76", "★ at 97.79", "日 at 111.33", "d at 120.36"])
    }

    @Test("a theme without faint text shows it plainly")
    func faint() {
        #expect(Theme.contrast.appearance(of: .faint) == .plain)
        #expect(Theme.mono.appearance(of: .faint) == .plain)
        #expect(Theme.contrast.appearance(of: Style(.orange)) == Style(.orange, isBold: true))
        #expect(Theme.dark.appearance(of: .faint) == .faint)
    }
}
