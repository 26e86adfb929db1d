/// A colour of the palette. The ``Theme`` determines how it looks.
package enum Ink: UInt8, Hashable, Sendable, CaseIterable {
    /// The terminal's default colour.
    case plain
    case orange
    case sky
    case green
    case yellow
    /// For faults.
    case red
    case purple
    /// For secondary text.
    case grey
    /// For lines in the background. It is too weak for text.
    case shade
    /// For terms, so that eight in a row differ.
    case teal, pink, lime
}

package struct Style: Hashable, Sendable {
    package var ink: Ink
    package var isBold: Bool
    /// Whether the colours of text and background are swapped.
    package var isReversed: Bool
    package var isUnderlined: Bool

    /// The terminal's default style.
    package static let plain = Style()
    /// For secondary text.
    package static let faint = Style(.grey)

    package init(_ ink: Ink = .plain, isBold: Bool = false, isReversed: Bool = false, isUnderlined: Bool = false) {
        self.ink = ink
        self.isBold = isBold
        self.isReversed = isReversed
        self.isUnderlined = isUnderlined
    }

    package var bold: Style { changed { $0.isBold = true } }
    package var reversed: Style { changed { $0.isReversed = true } }
    package var underlined: Style { changed { $0.isUnderlined = true } }

    private func changed(_ change: (inout Style) -> Void) -> Style {
        var style = self
        change(&style)
        return style
    }
}
