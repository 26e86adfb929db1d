/// A colour by its meaning: a hue is a term, red is a fault, and everything else is grey.
package enum Ink: UInt8, Hashable, Sendable, CaseIterable {
    /// The terminal's default colour.
    case plain
    /// For secondary text.
    case grey
    /// For lines in the background. It is too weak for text.
    case shade
    case red
    /// The hues of terms 1 to 8.
    case sky, orange, green, purple, yellow, teal, lime, pink
}

/// The background of a cell. The ``Palette`` chooses a readable colour for the text on it.
package enum Fill: UInt8, Hashable, Sendable, CaseIterable {
    case none
    /// The ink itself, for something that acts now, such as a leader.
    case bright
    /// A quiet form of the ink, for something settled, such as a committed entry.
    case deep
    /// The same for a term's number. It is only bold where the palette has no backgrounds.
    case badge
    /// The grey of a node.
    case tile
    /// The red of a faulty node or of a warning.
    case faulty
    /// A client's tab. It is underlined where the palette has no backgrounds.
    case tab
    /// The grey of the status bar and the key bar.
    case bar
}

package struct Style: Hashable, Sendable {
    /// The role of a character in a filled shape.
    package enum Part: UInt8, Hashable, Sendable, CaseIterable {
        case text
        /// A border that has the fill's colour. It is visible only in copied text, and where there is no fill.
        case edge
        /// A block that extends the fill into a part of an unfilled cell.
        case rim
    }

    package var ink: Ink
    package var fill: Fill
    package var part: Part = .text
    package var isBold: Bool
    package var isUnderlined: Bool = false

    /// The terminal's default style.
    package static let plain = Style()
    /// For secondary text.
    package static let faint = Style(.grey)
    package static let fault = Style(.red, isBold: true)

    package init(_ ink: Ink = .plain, on fill: Fill = .none, isBold: Bool = false) {
        self.ink = ink
        self.fill = fill
        self.isBold = isBold
    }

    package var bold: Style { changed { $0.isBold = true } }
    package var underlined: Style { changed { $0.isUnderlined = true } }
    /// The style with its ink as the background.
    package var filled: Style { on(.bright) }
    package var isFilled: Bool { fill == .bright }

    package func on(_ fill: Fill) -> Style { changed { $0.fill = fill } }
    package func filled(if condition: Bool) -> Style { condition ? filled : self }
    package func asPart(_ part: Part) -> Style { changed { $0.part = part } }

    private func changed(_ change: (inout Style) -> Void) -> Style {
        var style = self
        change(&style)
        return style
    }
}
