/// The colours and the emphasis of styles, for the terminal and for pictures of the screen.
///
/// With 256 colours, text has a contrast of at least 4.5:1 (WCAG 2, level AA) on black, or on white if the theme is
/// `light` or the terminal is known to be light.
package enum Theme: String, Hashable, Sendable, CaseIterable {
    /// For dark backgrounds. Terms 1 to 5 use hues from Okabe and Ito's palette for colour-blind people.
    case dark
    /// For light backgrounds: darker versions of these colours.
    case light
    /// For weak projectors: strong colours. All are bold, and no text is grey.
    case contrast
    /// No colours: bold, reversed and underlined only.
    case mono

    /// A colour as it is written to terminals with 256 or 8 colours, and to pictures.
    package struct Color: Hashable, Sendable {
        /// The number in the 256-colour palette; -1 for the terminal's default.
        package let full: Int16
        /// The number in the 8-colour palette; -1 for the terminal's default.
        package let eight: Int16
        /// The colour in pictures, in CSS notation: `#e69f00`.
        package let hex: String

        init(_ full: Int16, _ eight: Int16, _ hex: String) { (self.full, self.eight, self.hex) = (full, eight, hex) }
    }

    /// The next theme; after the last, the first.
    package var next: Theme {
        let all = Theme.allCases
        return all[((all.firstIndex(of: self) ?? 0) + 1) % all.count]
    }

    /// The background of a picture of the screen. A terminal keeps its own background.
    package var background: String {
        switch self {
        case .dark: "#16181d"
        case .light, .mono: "#ffffff"
        case .contrast: "#000000"
        }
    }

    /// True if ``background`` is light.
    package var isLight: Bool { self == .light || self == .mono }

    /// Returns the colour of an ink. No colour is readable on both black and white, so `contrast` has a set for each.
    package func color(of ink: Ink, isOnLight: Bool = false) -> Color {
        let colors: [Ink: Color] =
            switch self {
            case .dark: Theme.darkColors
            case .light: Theme.lightColors
            case .contrast: isOnLight ? Theme.lightColors : Theme.strongColors
            case .mono: [:]
            }
        return colors[ink] ?? Color(-1, -1, "#000000")
    }

    /// Returns a style as this theme shows it.
    package func appearance(of style: Style) -> Style {
        var look = style
        switch self {
        case .dark, .light: break
        case .contrast:
            if style.ink == .grey { look.ink = .plain }
            if look.ink != .plain, look.ink != .shade { look.isBold = true }
        case .mono: look.ink = .plain
        }
        return look
    }

    // MARK: - The themes' colours

    // Among eight colours, only `red` is red, and the inks of consecutive terms differ.

    private static let darkColors: [Ink: Color] = [
        .plain: Color(-1, -1, "#e6e6e6"), .sky: Color(75, 6, "#5fafff"), .orange: Color(214, 3, "#ffaf00"),
        .green: Color(42, 2, "#00d787"), .purple: Color(177, 5, "#d787ff"), .yellow: Color(227, 3, "#ffff5f"),
        .red: Color(203, 1, "#ff5f5f"), .grey: Color(247, -1, "#9e9e9e"), .shade: Color(240, -1, "#585858"),
        .teal: Color(87, 6, "#5fffff"), .pink: Color(218, 5, "#ffafd7"), .lime: Color(148, 2, "#afd700"),
    ]

    private static let lightColors: [Ink: Color] = [
        .plain: Color(-1, -1, "#1a1a1a"), .sky: Color(25, 4, "#005faf"), .orange: Color(94, 5, "#875f00"),
        .green: Color(29, 2, "#00875f"), .purple: Color(91, 5, "#8700af"), .yellow: Color(58, -1, "#5f5f00"),
        .red: Color(160, 1, "#d70000"), .grey: Color(241, -1, "#626262"), .shade: Color(249, -1, "#b2b2b2"),
        .teal: Color(23, 4, "#005f5f"), .pink: Color(162, 5, "#d70087"), .lime: Color(22, 2, "#005f00"),
    ]

    private static let strongColors: [Ink: Color] = [
        .plain: Color(-1, -1, "#ffffff"), .sky: Color(51, 6, "#00ffff"), .orange: Color(220, 3, "#ffd700"),
        .green: Color(46, 2, "#00ff00"), .purple: Color(213, 5, "#ff87ff"), .yellow: Color(229, 3, "#ffffaf"),
        .red: Color(196, 1, "#ff0000"), .grey: Color(-1, -1, "#ffffff"), .shade: Color(244, -1, "#808080"),
        .teal: Color(111, 6, "#87afff"), .pink: Color(224, 5, "#ffd7d7"), .lime: Color(154, 2, "#afff00"),
    ]
}
