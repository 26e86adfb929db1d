import Canvas

/// Draws the box of a log entry. An open entry has the bright colour of its term, and a committed one the deep colour.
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
        let fill: Fill = ink == .red ? .bright : .deep
        let style = Style(ink, on: look == .filled ? fill : .none, isBold: look != .broken)
        let rim = Style(ink, on: style.fill).asPart(.rim)
        func drawRow(_ offset: Int, _ edges: (String, String), _ text: String, _ style: Style) {
            canvas.write(edges.0, row: place.row + offset, column: place.column, style: rim)
            canvas.write(text, row: place.row + offset, column: place.column + 1, style: style)
            canvas.write(edges.1, row: place.row + offset, column: place.column + 1 + inside, style: rim)
        }
        let isHigh = height > 2 && !isASCII
        let text = [term, words].filter { !$0.isEmpty }.joined(separator: " ")
        for offset in isHigh ? -padding...padding : 0...0 {
            drawRow(
                offset, isHigh && look == .hollow ? ("│", "│") : edges(of: look),
                (offset == 0 ? text : "").centred(in: inside), style)
        }
        guard isHigh else { return }
        if look == .filled {
            drawRow(-1 - padding, ("▗", "▖"), String(repeating: "▄", count: inside), rim)
            drawRow(1 + padding, ("▝", "▘"), String(repeating: "▀", count: inside), rim)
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
