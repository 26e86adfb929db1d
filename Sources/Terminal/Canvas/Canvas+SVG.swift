extension Canvas {
    /// The beginning of every picture. A new picture replaces an existing file only if it is empty or begins with this.
    package static let svgMark = "<svg id=\"raft-tui-screen\""

    /// Returns the grid as a picture, in the colours of a theme.
    package func svg(_ theme: Theme = .dark) -> String {
        let (width, height) = (Int(Double(size.columns) * SVG.cellWidth) + 24, size.rows * SVG.cellHeight + 24)
        var lines = [
            """
            \(Canvas.svgMark) xmlns="http://www.w3.org/2000/svg" width="\(width)" height="\(height)" viewBox="0 0 \(width) \(height)" \
            font-family="'DejaVu Sans Mono', Menlo, Consolas, monospace" font-size="\(SVG.fontSize)">
            """,
            "<rect width=\"100%\" height=\"100%\" rx=\"8\" fill=\"\(theme.background)\"/>",
        ]
        for row in 0..<size.rows { lines += svg(row: row, theme) }
        lines.append("</svg>\n")
        return lines.joined(separator: "\n")
    }

    /// Returns the elements for a row, run by run of equal style: a box if the style is reversed, and the text unless
    /// it is blank.
    private func svg(row: Int, _ theme: Theme) -> [String] {
        var lines: [String] = []
        for run in runs(ofRow: row) {
            let style = theme.appearance(of: run.style)
            let (x, y) = (SVG.number(12 + Double(run.columns.lowerBound) * SVG.cellWidth), 12 + row * SVG.cellHeight)
            let length = SVG.number(Double(run.columns.count) * SVG.cellWidth)
            let ink = theme.color(of: style.ink).hex
            if style.isReversed {
                lines.append(
                    "<rect x=\"\(x)\" y=\"\(y)\" width=\"\(length)\" height=\"\(SVG.cellHeight)\" fill=\"\(ink)\"/>")
            }
            guard run.text.contains(where: { $0 != " " }) else { continue }
            lines.append(
                "<text x=\"\(x)\" y=\"\(y + SVG.baseline)\" textLength=\"\(length)\" lengthAdjust=\"spacingAndGlyphs\""
                    + " fill=\"\(style.isReversed ? theme.background : ink)\""
                    + (style.isBold ? " font-weight=\"bold\"" : "")
                    + (style.isUnderlined ? " text-decoration=\"underline\"" : "") + ">\(SVG.escaped(run.text))</text>")
        }
        return lines
    }
}

private enum SVG {
    static let fontSize = 15
    static let cellWidth = 9.03
    static let cellHeight = 18
    static let baseline = 14

    static func number(_ value: Double) -> String {
        let hundredths = Int((value * 100).rounded())
        return "\(hundredths / 100).\(hundredths % 100 < 10 ? "0" : "")\(hundredths % 100)"
    }

    static func escaped(_ text: String) -> String {
        // Browsers would merge several blanks into one, and stretch the rest of the text.
        let escapes: [Unicode.Scalar: String] = [" ": "\u{a0}", "&": "&amp;", "<": "&lt;", ">": "&gt;"]
        return text.unicodeScalars.map { escapes[$0] ?? String($0) }.joined()
    }
}
