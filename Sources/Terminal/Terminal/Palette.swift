import Canvas
import CNcurses

/// Maps a theme's colours to the terminal's: direct colours, 256, eight, or none.
struct Palette {
    private enum Depth {
        case full
        case eight
        case none
    }

    private let depth: Depth
    private let theme: Theme

    /// Defines a colour pair for each ink in ncurses. The pair has the ink's number.
    init(theme: Theme, on background: Background?) {
        let colors = cn_colors()
        self.theme = theme
        depth = theme == .mono || colors < 8 ? .none : colors >= 256 ? .full : .eight
        for ink in Ink.allCases where ink != .plain && depth != .none {
            let color = theme.color(of: ink, isOnLight: background == .light)
            // A direct colour's number is its red, green and blue (user_caps(5)).
            let direct = colors >= 1 << 24 && color.full >= 0 ? Int32(color.hex.dropFirst(), radix: 16) : nil
            cn_define_pair(Int16(ink.rawValue), direct ?? Int32(depth == .full ? color.full : color.eight))
        }
    }

    func attributes(of style: Style) -> (attributes: UInt32, pair: Int16) {
        let look = theme.appearance(of: style)
        var attributes = 0
        if look.isBold { attributes |= CNBold }
        if look.isReversed { attributes |= CNReverse }
        if look.isUnderlined { attributes |= CNUnderline }
        // Terminals without grey show dim text instead.
        if depth != .full, look.ink == .grey || style.ink == .shade { attributes |= CNDim }
        return (UInt32(attributes), depth == .none ? 0 : Int16(look.ink.rawValue))
    }
}
