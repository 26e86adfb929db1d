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
            let look = Palette(chosen: theme, depth: .full, on: isOnLight ? .light : .dark).look(of: style)
            #expect(contrast(look.foreground?.css ?? text, look.background?.css ?? paper) >= 4.5, "\(style)")
        }
    }

    /// The palettes for these colours, with every theme and on every background.
    private func palettes(_ depth: Palette.Depth) -> [Palette] {
        let (themes, backgrounds): ([Theme?], [Background?]) = ([nil] + Theme.allCases, [nil, .dark, .light])
        return themes.flatMap { theme in backgrounds.map { Palette(chosen: theme, depth: depth, on: $0) } }
    }

    @Test("no colour is one that base16 themes redefine, or that a terminal with direct colours takes for an index")
    func redefinedColors() {
        for look in palettes(.full).flatMap({ styles.map($0.look) }) {
            for case let color? in [look.foreground, look.background] { #expect(color.number > 21 && color.rgb > 255) }
        }
    }

    @Test("a terminal with colours never has to reverse them", arguments: [Palette.Depth.full, .eight])
    func reversal(depth: Palette.Depth) {
        for look in palettes(depth).flatMap({ styles.map($0.look) }) where look.isReversed {
            #expect(look.foreground == nil && look.background == nil)
        }
    }

    /// Returns a look's colours in PuTTY, in which bold text has the bright form of a basic colour.
    private func inPuTTY(_ look: Palette.Look, text: String, paper: String) -> (String, String) {
        func css(_ color: Color, isBold: Bool) -> String {
            guard color.number < 8 else { return color.css }
            let (off, on) = isBold ? ("55", "ff") : ("00", "bb")
            return "#" + (0..<3).map { color.number >> $0 & 1 == 1 ? on : off }.joined()
        }
        let foreground = look.foreground.map { css($0, isBold: look.isBold) }
        return (foreground ?? text, look.background.map { css($0, isBold: false) } ?? paper)
    }

    @Test(
        "in PuTTY's colours, text has a contrast of at least 3, on both black and white while the background is unknown",
        arguments: [nil, Theme.dark, .light, .contrast], [Palette.Depth.eight, .full])
    func putty(theme: Theme?, depth: Palette.Depth) {
        let (black, white) = ((text: "#bbbbbb", paper: "#000000"), (text: "#000000", paper: "#ffffff"))
        let palette = Palette(chosen: theme, depth: depth, on: nil)
        for terminal in theme == .dark ? [black] : theme == .light ? [white] : [black, white] {
            for style in styles {
                let (text, paper) = inPuTTY(palette.look(of: style), text: terminal.text, paper: terminal.paper)
                #expect(contrast(text, paper) >= 3, "\(style) on \(terminal.paper)")
            }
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
