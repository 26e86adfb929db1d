import TextColumns

/// A line of text, in pieces that each have a style.
package typealias StyledText = [(text: String, style: Style)]

extension StyledText {
    package var width: Int { reduce(0) { $0 + Glyph.width(of: $1.text) } }
}

extension Canvas {
    /// Writes the pieces one after the other into `limit` columns. If they don't fit, the text is cut and ends with
    /// `mark`.
    package mutating func write(_ text: StyledText, row: Int, column: Int, limit: Int, cutMark mark: String = "") {
        let isCut = text.width > limit
        let edge = column + limit - (isCut ? min(max(0, limit), Glyph.width(of: mark)) : 0)
        var next = column
        var style = Style.plain
        for piece in text where next < edge {
            style = piece.style
            next = write(piece.text, row: row, column: next, style: style, limit: edge - next)
        }
        if isCut { write(mark, row: row, column: edge, style: style, limit: column + limit - edge) }
    }
}
