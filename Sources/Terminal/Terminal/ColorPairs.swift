import Canvas
import CNcurses

/// Maps styles to the attributes and colour pairs of ncurses. A pair is defined when it is first needed.
struct ColorPairs {
    private let palette: Palette
    private let hasDirectColors: Bool
    /// The number of each pair, by its foreground and background.
    private var pairs: [[Color?]: Int16] = [[nil, nil]: 0]

    init(theme: Theme?, on background: Background?) {
        let count = cn_colors()
        let depth: Palette.Depth =
            switch count {
            case 256...: .full
            case 8...: .eight
            default: .none
            }
        palette = Palette(chosen: theme, depth: depth, on: background)
        hasDirectColors = count >= 1 << 24
    }

    mutating func attributes(of style: Style) -> (attributes: UInt32, pair: Int16) {
        let look = palette.look(of: style)
        var attributes = 0
        if look.isBold { attributes |= CNBold }
        if look.isDim { attributes |= CNDim }
        if look.isReversed { attributes |= CNReverse }
        if look.isUnderlined { attributes |= CNUnderline }
        return (UInt32(attributes), pair(of: look))
    }

    private mutating func pair(of look: Palette.Look) -> Int16 {
        let colors = [look.foreground, look.background]
        if let pair = pairs[colors] { return pair }
        let pair = Int16(pairs.count)
        cn_define_pair(pair, number(of: look.foreground), number(of: look.background))
        pairs[colors] = pair
        return pair
    }

    /// A direct colour's number is its red, green and blue, but numbers up to 255 may be indexed colours (user_caps(5)). No
    /// colour of the palette is that dark.
    private func number(of color: Color?) -> Int32 {
        guard let color else { return -1 }
        return hasDirectColors ? color.rgb : Int32(color.number)
    }
}
