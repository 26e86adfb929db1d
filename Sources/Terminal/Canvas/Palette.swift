/// The colours and attributes of styles, for terminals, recordings, pictures and browsers.
///
/// With 256 colours, text has a contrast of at least 4.5:1 on its background (WCAG 2, level AA).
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
    private let colors: Colors

    /// - Parameter isOnLight: True if the terminal is known to be light. No colour is readable on both black and white,
    ///   so the theme `contrast` has a set for each.
    package init(_ theme: Theme, depth: Depth = .full, isOnLight: Bool = false) {
        self.theme = theme
        self.depth = theme == .mono ? .none : depth
        let isLight = theme == .light || theme == .contrast && isOnLight
        let darkColors: Colors = theme == .contrast ? .strong : .dark
        colors = isLight ? .light : darkColors
    }

    package func look(of style: Style) -> Look {
        let hasBackgrounds = depth == .full && theme != .contrast
        var look = hasBackgrounds ? lookWithBackground(of: style) : lookWithAttributes(of: style)
        look.isBold = look.isBold || style.isBold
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

    private func lookWithBackground(of style: Style) -> Look {
        guard let surface = colors.surface(style.fill, style.ink) else {
            return Look(foreground: colors.color(of: style.ink))
        }
        switch style.part {
        case .edge: return Look(foreground: surface.background, background: surface.background)
        case .rim: return Look(foreground: surface.background)
        case .text:
            let isSecondary = style.ink == .grey || style.ink == .shade
            return Look(foreground: isSecondary ? surface.secondary : surface.text, background: surface.background)
        }
    }

    private func lookWithAttributes(of style: Style) -> Look {
        var ink = style.fill == .faulty ? .red : style.ink
        if ink == .grey { ink = .plain }
        var look = Look()
        if depth != .none { look.foreground = depth == .full ? colors.color(of: ink) : colors.basicColor(of: ink) }
        look.isDim = ink == .shade && depth != .full
        let isStrong = theme == .contrast && ink != .plain && ink != .shade
        look.isBold = isStrong || style.fill == .badge || style.fill == .faulty
        look.isReversed = (style.fill == .bright || style.fill == .deep) && style.part != .rim
        // With eight colours, bold is another shade, which would make a fill patchy.
        if look.isReversed, depth == .eight { look.isBold = true }
        look.isUnderlined = style.fill == .tab
        return look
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
