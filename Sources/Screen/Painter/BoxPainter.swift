import Canvas

/// Draws the box of a log entry. In one row, the term is before the words; in more rows, above them.
struct BoxPainter {
    let height: Int
    let isASCII: Bool

    enum Look {
        /// The node knows that the entry is committed.
        case filled
        case hollow
        /// The entry is on the disk of a node that doesn't run, and so knows nothing.
        case broken
    }

    /// - Parameter place: The box's first row.
    func draw(_ term: String, _ words: String, _ look: Look, _ ink: Ink, at place: Rect, on canvas: inout Canvas) {
        let inside = place.size.columns - 2
        let style = Style(ink, isBold: look != .broken, isReversed: look == .filled)
        func drawRow(_ offset: Int, _ edges: (String, String), _ text: String, _ style: Style) {
            canvas.write(edges.0, row: place.row + offset, column: place.column, style: Style(ink))
            canvas.write(text, row: place.row + offset, column: place.column + 1, style: style)
            canvas.write(edges.1, row: place.row + offset, column: place.column + 1 + inside, style: Style(ink))
        }
        guard height > 1 else {
            let text = [term, words].filter { !$0.isEmpty }.joined(separator: " ")
            return drawRow(0, edges(of: look), text.centred(in: inside), style)
        }
        guard look != .filled else {
            drawRow(0, edges(of: look), term.centred(in: inside), style)
            // Without a third row, a line keeps the boxes of two logs apart.
            drawRow(1, edges(of: look), words.centred(in: inside), height == 2 ? style.underlined : style)
            if height > 2, !isASCII { drawRow(2, ("▝", "▘"), String(repeating: "▀", count: inside), Style(ink)) }
            return
        }
        let rule = String(repeating: look == .hollow ? "─" : isASCII ? "." : "╌", count: inside)
        drawRow(0, ("╭", "╮"), rule, Style(ink))
        if height > 2 { drawRow(1, look == .hollow ? ("│", "│") : edges(of: look), "", style) }
        drawRow(height - 1, ("╰", "╯"), rule, Style(ink))
        for (offset, line) in [term, words].enumerated() where !line.isEmpty {
            let text = [" \(line) "].fitting(inside) ?? line.cut(to: inside)
            canvas.write(
                text, row: place.row + offset, column: place.column + 1 + (inside - text.width) / 2, style: style)
        }
    }

    /// A filled box leaves half a cell free on each side, so that boxes beside each other don't merge.
    private func edges(of look: Look) -> (String, String) {
        switch look {
        case .filled: isASCII ? ("#", "#") : ("▐", "▌")
        case .hollow: ("[", "]")
        case .broken: isASCII ? (":", ":") : ("╎", "╎")
        }
    }
}
