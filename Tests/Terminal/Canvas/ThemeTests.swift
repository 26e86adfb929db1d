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

    /// Every style of text. `shade` is only for lines.
    private let styles = Ink.allCases.filter { $0 != .shade }.flatMap { ink in Fill.allCases.map { Style(ink, on: $0) }
    }

    @Test("a colour's number stands for the same colour as in xterm")
    func numbers() {
        let colors: [Color] = [16, 75, 214, 231, 232, 255]
        #expect(colors.map(\.css) == ["#000000", "#5fafff", "#ffaf00", "#ffffff", "#080808", "#eeeeee"])
    }

    @Test("in pictures, text has a contrast of at least 4.5 on every fill", arguments: Theme.allCases)
    func readable(theme: Theme) {
        for style in styles {
            let (foreground, background) = Palette(theme).css(of: style)
            #expect(contrast(foreground, background) >= 4.5, "\(style)")
        }
    }

    @Test(
        "with 256 colours, text has a contrast of at least 4.5 on black and on white terminals",
        arguments: [(Theme.dark, false), (.light, true), (.contrast, false), (.contrast, true)])
    func terminals(theme: Theme, isOnLight: Bool) {
        let (text, paper) = isOnLight ? ("#000000", "#ffffff") : ("#ffffff", "#000000")
        for style in styles {
            let look = Palette(theme, isOnLight: isOnLight).look(of: style)
            #expect(contrast(look.foreground?.css ?? text, look.background?.css ?? paper) >= 4.5, "\(style)")
        }
    }

    @Test("text on a fill never has the terminal's own colour, which is unknown", arguments: [Theme.dark, .light])
    func explicitColors(theme: Theme) {
        let looks = styles.filter { $0.fill != .none }.map(Palette(theme).look)
        #expect(looks.allSatisfy { $0.foreground != nil && $0.background != nil })
    }

    @Test("an edge disappears in its fill, and is visible where there is no fill")
    func edges() {
        let edge = Style(.sky, on: .tile).asPart(.edge)
        #expect(Palette(.dark).look(of: edge).foreground == Palette(.dark).look(of: edge).background)
        for palette in [Palette(.contrast), Palette(.dark, depth: .eight)] {
            #expect(palette.look(of: edge) == palette.look(of: Style(.sky)))
        }
    }

    @Test("with eight colours, only faults are red", arguments: [Theme.dark, .light, .contrast])
    func red(theme: Theme) {
        #expect(Ink.allCases.filter { Palette(theme, depth: .eight).look(of: Style($0)).foreground == 1 } == [.red])
    }

    @Test("an image of the screen has the theme's colours and its background", arguments: Theme.allCases)
    func picture(theme: Theme) {
        var canvas = Canvas(Size(rows: 2, columns: 20))
        canvas.write("leader", row: 0, column: 0, style: Style(.green, isBold: true))
        canvas.write("faint", row: 1, column: 0, style: .faint)
        let svg = canvas.svg(theme)
        #expect(svg.contains("fill=\"\(theme.background)\"/>"))
        let leader = svg.split(separator: "\n").first { $0.contains(">leader<") }
        #expect(
            leader?.contains("fill=\"\(Palette(theme).css(of: Style(.green)).foreground)\" font-weight=\"bold\"")
                == true)
        #expect(Set(Theme.allCases.map { canvas.svg($0) }).count == Theme.allCases.count)
    }

    @Test("an image positions the text after several spaces, and centres each symbol in its cells")
    func positions() {
        var canvas = Canvas(Size(rows: 1, columns: 20))
        canvas.write("  a <  c⠁★日d", row: 0, column: 0)
        let texts = canvas.svg().matches(of: /x="([0-9.]+)"[^>]*>([^<]+)<\/text>/).map { "\($0.2) at \($0.1)" }
        #expect(texts == ["a &lt; at 30.06", "c at 75.21", "⠁ at 88.76", "★ at 97.79", "日 at 111.33", "d at 120.36"])
    }

    @Test("a theme without faint text shows it plainly")
    func faint() {
        for theme in Theme.allCases {
            let isPlain = Palette(theme).look(of: .faint) == Palette(theme).look(of: .plain)
            #expect(isPlain == [.contrast, .mono].contains(theme))
        }
        #expect(Palette(.contrast).look(of: Style(.orange)).isBold)
    }
}
