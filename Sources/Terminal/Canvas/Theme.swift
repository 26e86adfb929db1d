/// The user's choice of colours. The ``Palette`` has the colours themselves.
package enum Theme: String, Hashable, Sendable, CaseIterable {
    case dark
    case light
    /// For weak projectors: strong colours in bold, without grey text or grey backgrounds.
    case contrast
    /// No colours: only bold, reversed and underlined text.
    case mono

    /// The next theme; after the last, the first.
    package var next: Theme {
        let all = Theme.allCases
        return all[((all.firstIndex(of: self) ?? 0) + 1) % all.count]
    }

    /// The background of a picture of the screen, in CSS notation. A terminal keeps its own background.
    package var background: String {
        switch self {
        case .dark: "#16181d"
        case .light, .mono: "#ffffff"
        case .contrast: "#000000"
        }
    }

    /// The default colour of text in a picture of the screen.
    package var foreground: String {
        switch self {
        case .dark: "#e6e6e6"
        case .light: "#1a1a1a"
        case .contrast: "#ffffff"
        case .mono: "#000000"
        }
    }

    /// True if ``background`` is light.
    package var isLight: Bool { self == .light || self == .mono }
}
