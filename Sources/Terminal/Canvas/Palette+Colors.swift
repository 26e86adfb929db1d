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
    /// colour-blind people too.
    struct Colors {
        var bright: [Color]
        let deep: [Color]
        /// The terms on a terminal with eight colours; `nil` for its default colour.
        let basic: [Color?]
        let grey: Color
        var shade: Color
        var red: Color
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
            grey: 250, shade: 242, red: 203, textOnBright: 16, textOnDeep: 231,
            tile: Surface(239, text: 231, secondary: 253),
            bar: Surface(236, text: 231, secondary: 250),
            faulty: Surface(52, text: 224),
            pill: Surface(255, text: 16))

        static let light = Colors(
            bright: [25, 94, 29, 91, 58, 24, 28, 96],
            deep: [117, 222, 122, 183, 229, 159, 150, 225],
            basic: [4, 5, 2, 5, nil, 4, 2, 5],
            grey: 239, shade: 246, red: 160, textOnBright: 231, textOnDeep: 16,
            tile: Surface(252, text: 16, secondary: 236),
            bar: Surface(254, text: 16, secondary: 239),
            faulty: Surface(217, text: 16),
            pill: Surface(235, text: 231))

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
    private static let basicRed: Color = 1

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

    func surface(_ fill: Fill, _ ink: Ink) -> Palette.Surface? {
        switch fill {
        case .none: nil
        case .bright where ink == .shade: tile
        case .bright: color(of: ink).map { Palette.Surface($0, text: textOnBright) } ?? pill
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
