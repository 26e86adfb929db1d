extension Palette {
    /// A background with the colours of the text on it.
    struct Surface {
        let background: Color
        let text: Color
        let secondary: Color

        init(_ background: Color, text: Color, secondary: Color? = nil) {
            self.background = background
            self.text = text
            self.secondary = secondary ?? text
        }
    }

    /// The table of all colours. Each list has a colour for each of eight terms, and neighbours in it differ for
    /// colour-blind people too. Black is 232, because base16 themes redefine the colours 16 to 21.
    struct Colors {
        var bright: [Color]
        let deep: [Color]
        /// The terms on a terminal with eight colours; `nil` for its default colour. On white, only blue is strong enough
        /// also in bold.
        var basic: [Color?]
        var grey: Color
        var shade: Color
        var red: Color
        /// The fill of the default colour, among eight colours.
        let basicPill: Color
        let textOnBright: Color
        let textOnDeep: Color
        let tile: Surface
        let bar: Surface
        let faulty: Surface
        let pill: Surface

        static let dark = Colors(
            bright: [75, 214, 43, 177, 227, 87, 148, 218],
            deep: [25, 94, 29, 91, 58, 24, 28, 96],
            basic: [6, 3, 2, 5, 3, 6, 2, 5],
            grey: 250, shade: 242, red: 203, basicPill: 7, textOnBright: 232, textOnDeep: 231,
            tile: Surface(239, text: 231, secondary: 253),
            bar: Surface(236, text: 231, secondary: 250),
            faulty: Surface(52, text: 224),
            pill: Surface(255, text: 232))

        static let light = Colors(
            bright: [25, 94, 29, 91, 58, 24, 28, 96],
            deep: [117, 222, 122, 183, 229, 159, 150, 225],
            basic: [4, nil, 4, nil, 4, nil, 4, nil],
            grey: 239, shade: 246, red: 160, basicPill: 0, textOnBright: 231, textOnDeep: 232,
            tile: Surface(252, text: 232, secondary: 236),
            bar: Surface(254, text: 232, secondary: 239),
            faulty: Surface(217, text: 232),
            pill: Surface(235, text: 231))

        /// For text on an unknown background. Among eight colours, only red is readable on both black and white.
        static var medium: Colors {
            var colors = dark
            colors.bright = [33, 166, 29, 135, 100, 31, 64, 168]
            colors.basic = colors.basic.map { _ in nil }
            colors.grey = 244
            colors.red = 196
            return colors
        }

        static var strong: Colors {
            var colors = dark
            colors.bright = [51, 220, 46, 213, 229, 111, 154, 224]
            colors.shade = 244
            colors.red = 196
            return colors
        }
    }
}

extension Palette.Colors {
    private static let basicBlack: Color = 0
    private static let basicRed: Color = 1
    private static let basicBlue: Color = 4
    private static let basicMagenta: Color = 5
    static let basicWhite: Color = 7

    /// Returns `nil` for the terminal's default colour.
    func color(of ink: Ink) -> Color? {
        switch ink {
        case .grey: grey
        case .shade: shade
        case .red: red
        default: ink.hue.map { bright[$0] }
        }
    }

    func basicColor(of ink: Ink) -> Color? { ink == .red ? Self.basicRed : ink.hue.flatMap { basic[$0] } }

    /// Returns an ink as a fill among eight colours.
    func basicSurface(_ ink: Ink) -> Palette.Surface {
        let fill = basicColor(of: ink) ?? basicPill
        let isDark = [Self.basicBlack, Self.basicRed, Self.basicBlue, Self.basicMagenta].contains(fill)
        return Palette.Surface(fill, text: isDark ? Self.basicWhite : Self.basicBlack)
    }

    func brightSurface(_ ink: Ink) -> Palette.Surface {
        ink == .shade ? tile : color(of: ink).map { Palette.Surface($0, text: textOnBright) } ?? pill
    }

    func surface(_ fill: Fill, _ ink: Ink) -> Palette.Surface? {
        switch fill {
        case .none: nil
        case .bright: brightSurface(ink)
        case .deep, .badge: ink.hue.map { Palette.Surface(deep[$0], text: textOnDeep) } ?? tile
        case .tile: tile
        case .faulty: faulty
        case .tab: pill
        case .bar: bar
        }
    }
}

extension Ink {
    /// The position among the terms' colours; `nil` for the other inks.
    fileprivate var hue: Int? { rawValue >= Ink.sky.rawValue ? Int(rawValue - Ink.sky.rawValue) : nil }
}
