import Basics

extension Canvas {
    /// Returns the grid as a picture, in the colours of a theme.
    package func svg(_ theme: Theme = .dark) -> String {
        let (width, height) = (Int(Double(size.columns) * SVG.cellWidth) + 24, size.rows * SVG.cellHeight + 24)
        var lines = [
            """
            <svg xmlns="http://www.w3.org/2000/svg" width="\(width)" height="\(height)" viewBox="0 0 \(width) \(height)" \
            font-family="'DejaVu Sans Mono', Menlo, Consolas, monospace" font-size="\(SVG.fontSize)">
            """,
            "<rect width=\"100%\" height=\"100%\" rx=\"8\" fill=\"\(theme.background)\"/>",
        ]
        for row in 0..<size.rows { lines += svg(row: row, theme) }
        lines.append("</svg>\n")
        return lines.joined(separator: "\n")
    }

    /// Returns the elements for a row, run by run of equal style.
    private func svg(row: Int, _ theme: Theme) -> [String] {
        var lines: [String] = []
        let top = 12 + row * SVG.cellHeight
        let palette = Palette(theme)
        for run in runs(ofRow: row) {
            let style = palette.look(of: run.style)
            let (fill, background) = palette.css(of: run.style)
            if background != theme.background {
                lines.append(SVG.box(run.columns, top: top, height: SVG.cellHeight, fill: background))
            }
            if style.isUnderlined {
                lines.append(SVG.box(run.columns, top: top + SVG.baseline + 2, height: 1, fill: fill))
            }
            let texts = pieces(of: run.columns, inRow: row).map { $0.element(baseline: top + SVG.baseline) }
            guard !texts.isEmpty, fill != background else { continue }
            lines.append(
                "<g fill=\"\(fill)\"" + (style.isBold ? " font-weight=\"bold\">" : ">") + texts.joined() + "</g>")
        }
        return lines
    }

    /// Splits a run into pieces that each get a position, so that no renderer can move a letter out of its column.
    ///
    /// Renderers differ in how they treat several spaces, and librsvg ignores `textLength`. So a piece has only single
    /// spaces between words, and a symbol that may come from a font with other widths is a piece of its own.
    private func pieces(of columns: Range<Int>, inRow row: Int) -> [SVG.Piece] {
        var pieces: [SVG.Piece] = []
        for column in columns where self[row, column].text != " " {
            let piece = SVG.Piece(columns: column..<column + 1, text: self[row, column].text)
            if pieces.isEmpty || !pieces[pieces.count - 1].append(piece) { pieces.append(piece) }
        }
        return pieces
    }
}

private enum SVG {
    static let fontSize = 15
    static let cellWidth = 9.03
    static let cellHeight = 18
    static let baseline = 14

    struct Piece {
        var columns: Range<Int>
        var text: String

        /// True for Latin letters, lines and blocks, which monospaced fonts have.
        private var hasCellWidth: Bool {
            text.unicodeScalars.allSatisfy { $0.value < 0x100 || (0x2500...0x259f).contains($0.value) }
        }

        /// Adds the next cell that isn't a space, and returns true, if that cell belongs to this piece.
        mutating func append(_ next: Piece) -> Bool {
            let spaces = next.columns.lowerBound - columns.upperBound
            // The second half of a wide letter has no text.
            guard next.text.isEmpty || spaces <= 1 && hasCellWidth && next.hasCellWidth else { return false }
            text += String(repeating: " ", count: spaces) + next.text
            columns = columns.lowerBound..<next.columns.upperBound
            return true
        }

        func element(baseline: Int) -> String {
            let width = Double(columns.count) * cellWidth
            let place =
                hasCellWidth
                ? "x=\"\(number(left(of: columns)))\" textLength=\"\(number(width))\" lengthAdjust=\"spacingAndGlyphs\""
                : "x=\"\(number(left(of: columns) + width / 2))\" text-anchor=\"middle\""
            return "<text y=\"\(baseline)\" \(place)>\(text.inHTML)</text>"
        }
    }

    static func left(of columns: Range<Int>) -> Double { 12 + Double(columns.lowerBound) * cellWidth }

    static func box(_ columns: Range<Int>, top: Int, height: Int, fill: String) -> String {
        let (x, width) = (number(left(of: columns)), number(Double(columns.count) * cellWidth))
        return
            "<rect x=\"\(x)\" y=\"\(top)\" width=\"\(width)\" height=\"\(height)\" fill=\"\(fill)\" shape-rendering=\"crispEdges\"/>"
    }

    static func number(_ value: Double) -> String {
        let hundredths = Int((value * 100).rounded())
        return "\(hundredths / 100).\(hundredths % 100 < 10 ? "0" : "")\(hundredths % 100)"
    }
}
