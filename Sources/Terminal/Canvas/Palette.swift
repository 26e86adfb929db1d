/// The colours and attributes of styles, for terminals, recordings, pictures and browsers.
///
/// With 256 colours, text has a contrast of at least 4.5:1 on its background (WCAG 2, level AA). With eight
/// colours, or on an unknown background, it has at least 3:1.
package struct Palette: Sendable {
    /// The number of colours that a terminal has.
    package enum Depth: Sendable { case full, eight, none }

    /// A style as a terminal draws it.
    package struct Look: Hashable, Sendable {
        /// `nil` for the terminal's default colour.
        package var foreground: Color?
        package var background: Color?
        package var isBold: Bool = false
        package var isDim: Bool = false
        package var isReversed: Bool = false
        package var isUnderlined: Bool = false
    }

    private let theme: Theme
    private let depth: Depth
    /// The colours of fills, and of text without a fill.
    private let fills: Colors
    private let inks: Colors

    /// The palette of a picture, which has the theme's own background.
    package init(_ theme: Theme, depth: Depth = .full) {
        self.init(chosen: theme, depth: depth, on: theme.isLight ? .light : .dark)
    }

    /// The palette of a terminal. No strong colour is readable on both black and white, so text has medium ones until the
    /// terminal or the user has said which background it is on.
    ///
    /// - Parameters:
    ///   - chosen: The user's theme; `nil` to follow the background.
    ///   - background: The terminal's answer; `nil` if there is none.
    package init(chosen: Theme?, depth: Depth, on background: Background?) {
        let paper = chosen?.paper ?? background
        theme = chosen ?? (paper == .light ? .light : .dark)
        self.depth = theme == .mono ? .none : depth
        let darkColors: Colors = theme == .contrast ? .strong : .dark
        fills = paper == .light ? .light : darkColors
        inks = paper == nil ? .medium : fills
    }

    package func look(of style: Style) -> Look {
        let hasAllFills = depth == .full && theme != .contrast
        var look = hasAllFills ? lookWithAllFills(of: style) : lookWithFewFills(of: style)
        // With eight colours, bold is another shade, and it turns black into grey.
        let hasFixedWeight = depth == .eight && look.background != nil
        if !hasFixedWeight { look.isBold = look.isBold || style.isBold }
        look.isUnderlined = look.isUnderlined || style.isUnderlined
        return look
    }

    /// Returns the colours of a style in a picture, which has no default colours, in CSS notation.
    package func css(of style: Style) -> (foreground: String, background: String) {
        let look = look(of: style)
        let foreground = look.foreground?.css ?? theme.foreground
        let background = look.background?.css ?? theme.background
        return look.isReversed ? (background, foreground) : (foreground, background)
    }

    private func lookWithAllFills(of style: Style) -> Look {
        guard let surface = fills.surface(style.fill, style.ink) else {
            return Look(foreground: inks.color(of: style.ink))
        }
        switch style.part {
        case .edge: return Look(foreground: surface.background, background: surface.background)
        case .rim: return Look(foreground: surface.background)
        case .text:
            let isSecondary = style.ink == .grey || style.ink == .shade
            return Look(foreground: isSecondary ? surface.secondary : surface.text, background: surface.background)
        }
    }

    /// Only the strongest fills remain. The others become attributes.
    private func lookWithFewFills(of style: Style) -> Look {
        var ink = style.fill == .faulty ? .red : style.ink
        if ink == .grey { ink = .plain }
        let isStrong = theme == .contrast && ink != .plain && ink != .shade
        let isFilled = style.fill == .bright || style.fill == .deep
        // Reversed colours would save a pair, but PuTTY and the Linux console draw them wrongly.
        if isFilled, depth != .none {
            let surface = depth == .full ? fills.brightSurface(ink) : fills.basicSurface(ink)
            guard style.part != .rim else { return Look(foreground: surface.background) }
            let isBold = depth == .full ? isStrong : surface.text == Colors.basicWhite
            return Look(foreground: surface.text, background: surface.background, isBold: isBold)
        }
        var look = Look()
        if depth != .none { look.foreground = depth == .full ? inks.color(of: ink) : inks.basicColor(of: ink) }
        look.isDim = ink == .shade && depth != .full
        look.isBold = isStrong || style.fill == .badge || style.fill == .faulty
        look.isReversed = isFilled && style.part != .rim
        look.isUnderlined = style.fill == .tab
        return look
    }
}

extension Theme {
    /// The background that a user of this theme has; `nil` if the theme suits both.
    fileprivate var paper: Background? {
        switch self {
        case .dark: .dark
        case .light: .light
        case .contrast, .mono: nil
        }
    }
}

/// A colour by its number among a terminal's 256.
package struct Color: Hashable, Sendable, ExpressibleByIntegerLiteral {
    package let number: UInt8

    package init(integerLiteral number: UInt8) { self.number = number }

    /// The red, green and blue of a colour after the first 16, which each terminal defines itself.
    package var rgb: Int32 {
        let (firstOfCube, firstGrey): (Int32, Int32) = (16, 232)
        let number = Int32(number)
        guard number < firstGrey else { return (8 + 10 * (number - firstGrey)) * 0x010101 }
        let steps = [36, 6, 1].map { (number - firstOfCube) / $0 % 6 }
        return steps.reduce(0) { $0 << 8 | ($1 == 0 ? 0 : 55 + 40 * $1) }
    }

    /// The colour in CSS notation: `#ffaf00`.
    package var css: String { "#" + String(String(0x100_0000 + rgb, radix: 16).dropFirst()) }
}
