import Canvas
import Picture
import RaftCore

/// Turns a picture into cells.
package struct Painter {
    let picture: Picture
    let options: Options
    let layout: Layout

    package struct Options: Sendable {
        package var isASCII = false
        package var selected: NodeID?
        /// Whether the sentence has rows. They stay empty while the picture has no claims.
        package var hasSentence = true
        package var isSentenceBlank = false
        /// Whether the clients' calls have a row.
        package var hasCalls = true
        /// A text before the calls, such as the rate of a load.
        package var callsNote = ""
        /// The seats that the cards are leaving, and the share of their way that they have covered.
        package var glide: (from: [NodeID], share: Double)?

        package init() {}
    }

    package init(_ picture: Picture, size: Size, options: Options = Options()) {
        self.picture = picture
        self.options = options
        layout = Layout(size, nodes: picture.cards.count, hasSentence: options.hasSentence, hasCalls: options.hasCalls)
    }

    package func paint() -> Canvas {
        var canvas = Canvas(layout.size)
        if !options.isSentenceBlank { drawSentence(on: &canvas) }
        if let ring = layout.ring {
            var network = NetworkPainter(picture, ring, options)
            canvas.draw(network.paint(), row: layout.network.row, column: layout.network.column)
            drawLogs(on: &canvas)
        } else {
            drawList(on: &canvas)
        }
        drawCalls(on: &canvas)
        drawStory(on: &canvas)
        return canvas
    }

    /// Draws the logs below the network, each with its node's name.
    private func drawLogs(on canvas: inout Canvas) {
        var area = layout.logs
        let names = area.takeLeft(area.size.columns < 60 ? 5 : 7)
        let table = LogPainter(picture.logs, in: area, rowHeight: layout.logHeight, isASCII: options.isASCII)
        canvas.write("log", row: area.row, column: 1, style: .faint)
        table.drawHeading(row: area.row, on: &canvas)
        for (offset, card) in picture.cards.enumerated() {
            let row = area.row + 1 + offset * layout.logHeight
            let middle = row + layout.logHeight / 2
            let sign = card.role == .leader || card.role.isFault ? String(card.role.words[0].prefix(1)) : ""
            let name = names.size.columns < 7 ? "\(card.id)\(sign)" : "\(card.id) \(sign)"
            drawSelection(of: card.id, row: middle, on: &canvas)
            canvas.write(name, row: middle, column: 1, style: card.role.isFault ? .fault : .plain.bold)
            table.draw(picture.logs.rows[offset], at: row, on: &canvas)
        }
    }

    func drawSelection(of node: NodeID, row: Int, on canvas: inout Canvas) {
        if node == options.selected { canvas.write("›", row: row, column: 0, style: .faint) }
    }
}
