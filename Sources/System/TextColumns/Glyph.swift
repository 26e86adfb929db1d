internal import CSupport

/// A letter with its marks, as shown on a screen. Any text can be displayed safely as glyphs.
///
/// Control characters become visible symbols (U+2400…). Invisible characters are left out, because they could change the
/// direction of writing or join their neighbours. Combining marks stay with the letter before them, three at most.
package struct Glyph: Hashable, Sendable {
    package let text: String
    /// The number of columns, 1 or 2.
    package let width: Int

    private static let marksMax = 3
    static let replacement: Unicode.Scalar = "\u{fffd}"

    /// Whether `text` is printable ASCII, so each byte takes one column. Most texts are.
    package static func isPlain(_ text: String) -> Bool { text.utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7f } }

    package static func all(in text: String) -> [Glyph] {
        if isPlain(text) {
            return text.unicodeScalars.map { Glyph(text: String($0), width: 1) }
        }
        var glyphs: [Glyph] = []
        var marks = 0
        for scalar in text.unicodeScalars {
            let (shown, width) = safe(scalar)
            guard let shown else { continue }
            if width == 0 {
                guard marks < marksMax else { continue }
                marks += 1
                // A combining mark without a letter gets a dotted circle.
                let letter = glyphs.popLast() ?? Glyph(text: "\u{25cc}", width: 1)
                glyphs.append(Glyph(text: letter.text + String(shown), width: letter.width))
            } else {
                marks = 0
                glyphs.append(Glyph(text: String(shown), width: width))
            }
        }
        return glyphs
    }

    /// Whether each scalar of `text` is shown as itself, in a glyph of its own.
    package static func isExact(_ text: String) -> Bool {
        text.unicodeScalars.allSatisfy { scalar in
            let (shown, width) = safe(scalar)
            return shown == scalar && width > 0
        }
    }

    /// Returns the number of columns that `text` takes.
    package static func width(of text: String) -> Int {
        if isPlain(text) { return text.utf8.count }
        return all(in: text).reduce(0) { $0 + $1.width }
    }

    /// Returns the scalar to show for `scalar`, if any, and its number of columns.
    static func safe(_ scalar: Unicode.Scalar) -> (Unicode.Scalar?, Int) {
        switch scalar.value {
        // Besides ASCII, these are lines, blocks, shapes and Braille dots, of which the screen has many.
        case 0x20..<0x7f, 0x2500...0x25fc, 0x2800...0x28ff: return (scalar, 1)
        case 0..<0x20: return (Unicode.Scalar(0x2400 + scalar.value) ?? replacement, 1)
        case 0x7f: return ("\u{2421}", 1)
        case 0x80..<0xa0: return (replacement, 1)
        // Variation selectors can make a terminal draw a letter wider than its reported width.
        case 0xfe00...0xfe0f, 0xe0100...0xe01ef: return (nil, 0)
        // Skin tones join the letter before them on some terminals and not on others.
        case 0x1f3fb...0x1f3ff: return (replacement, 1)
        default: break
        }
        switch scalar.properties.generalCategory {
        case .format: return (nil, 0)
        case .privateUse, .surrogate, .unassigned, .lineSeparator, .paragraphSeparator: return (replacement, 1)
        default: break
        }
        // ncurses uses the same width.
        let width = Int(character_width(scalar.value))
        return width < 0 ? (replacement, 1) : (scalar, width)
    }
}
