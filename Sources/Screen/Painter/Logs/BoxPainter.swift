import Canvas

/// Draws the box of a log entry. A gap or a line separates it from the next log, so that each log reads as a row.
package struct BoxPainter {
    /// The number of rows of a log, with the space around its boxes.
    let height: Int
    let isASCII: Bool
    /// The number of empty rows above and below the text of a high box.
    let padding: Int

    package init(height: Int, isASCII: Bool, padding: Int = 0) {
        self.height = height
        self.isASCII = isASCII
        self.padding = padding
    }

    package enum Look {
        /// The node knows that the entry is committed.
        case filled
        case hollow
        /// The entry is on the disk of a node that doesn't run, and so knows nothing.
        case broken
    }

    /// - Parameter place: The row of the box's text.
    package func draw(
        _ term: String, _ words: String, _ look: Look, _ ink: Ink, at place: Rect, on canvas: inout Canvas
    ) {
        let inside = place.size.columns - 2
        func drawRow(_ offset: Int, _ edges: (String, String), _ text: String, _ style: Style) {
            canvas.write(edges.0, row: place.row + offset, column: place.column, style: Style(ink))
            canvas.write(text, row: place.row + offset, column: place.column + 1, style: style)
            canvas.write(edges.1, row: place.row + offset, column: place.column + 1 + inside, style: Style(ink))
        }
        var style = Style(ink, isBold: look != .broken).filled(if: look == .filled)
        // Without a free row, a line keeps the boxes of two logs apart.
        style.isUnderlined = height == 1 && look == .filled
        let isHigh = height > 2 && !isASCII
        let text = [term, words].filter { !$0.isEmpty }.joined(separator: " ")
        for offset in isHigh ? -padding...padding : 0...0 {
            drawRow(
                offset, isHigh && look == .hollow ? ("│", "│") : edges(of: look),
                (offset == 0 ? text : "").centred(in: inside), style)
        }
        guard isHigh else { return }
        if look == .filled {
            drawRow(-1 - padding, ("▗", "▖"), String(repeating: "▄", count: inside), Style(ink))
            drawRow(1 + padding, ("▝", "▘"), String(repeating: "▀", count: inside), Style(ink))
        } else {
            let rule = String(repeating: look == .hollow ? "─" : "╌", count: inside)
            drawRow(-1 - padding, ("╭", "╮"), rule, Style(ink))
            drawRow(1 + padding, ("╰", "╯"), rule, Style(ink))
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
