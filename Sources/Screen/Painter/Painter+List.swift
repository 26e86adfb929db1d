import Canvas
import Picture
import RaftCore

// The picture in a small window: a row for each node with its card, the message that is on its way to it, and its log.
// Walls run between the rows.

extension Painter {
    /// A row of the list. Without a node, it is the wall before a side, or the note on what is left out.
    struct ListRow {
        var row = 0
        var node: NodeID?
        var side: Picture.Side?
    }

    private static let cardWidth = 16

    /// The rows below the indices. If not all nodes fit, the selected one is among them, and the last row is left free.
    var listRows: [ListRow] {
        guard let list = layout.list else { return [] }
        let room = list.size.rows - 1
        var items = picture.cards.map { ListRow(node: $0.id) }
        if !picture.sides.isEmpty {
            items = picture.sides.flatMap { side in [ListRow(side: side)] + side.nodes.map { ListRow(node: $0) } }
            // The first side is named in the row of the indices.
            items.removeFirst()
        }
        if items.count > room {
            let selected = items.firstIndex { $0.node == options.selected } ?? 0
            let count = max(0, room - 1)
            items = Array(items.dropFirst(max(0, selected + 1 - count)).prefix(count))
        }
        return items.enumerated().map { ListRow(row: list.row + 1 + $0, node: $1.node, side: $1.side) }
    }

    func drawList(in list: Rect, on canvas: inout Canvas) {
        var area = list
        guard area.size.rows > 1, !picture.cards.isEmpty else { return }
        let cards = area.takeLeft(1 + Painter.cardWidth)
        let status = area.takeLeft(area.size.columns >= (picture.logs.isBoard ? 80 : 50) ? 14 : 0)
        let messages = area.takeLeft(area.size.columns >= (picture.logs.isBoard ? 60 : 36) ? 10 : 7)
        let columns = LogLayout(picture.logs, held: picture.heldLogs?.logs, in: area.columns)
        let table = LogPainter(
            logs: picture.logs, layout: columns, box: BoxPainter(height: 1, isASCII: options.isASCII))
        let stores = stores
        if picture.sides.isEmpty {
            canvas.drawRule(titled: Pane.cluster.title, above: list)
            canvas.writeRight(" \(Pane.logs.title) ", row: list.row, before: area.column, style: .plain.bold)
        }
        stores?.drawHeading(on: &canvas)
        table.drawHeading(row: area.row, on: &canvas)
        let rows = listRows
        let first = picture.sides.first { side in rows.first?.node.map { side.nodes.contains($0) } ?? false }
        if let first { drawLabel(of: first, row: area.row, isOnWall: false, on: &canvas) }
        for item in rows {
            if let side = item.side {
                canvas.fill(
                    options.isASCII ? "#" : "━", row: item.row, columns: 0..<layout.size.columns, style: Style(.red))
                drawLabel(of: side, row: item.row, isOnWall: true, on: &canvas)
            }
            guard let index = picture.cards.firstIndex(where: { $0.id == item.node }) else { continue }
            let card = picture.cards[index]
            let painter = CardPainter(
                card: card, isSelected: card.id == options.selected, isASCII: options.isASCII, isTimerBeside: true)
            if card.id == options.selected { canvas.markSelection(of: card.id, row: item.row, column: 1) }
            canvas.draw(
                painter.paint(Size(rows: 1, columns: Painter.cardWidth)), row: item.row, column: cards.column + 1)
            drawStatus(of: card, row: item.row, columns: status.columns.dropFirst(), on: &canvas)
            drawArrival(at: card.id, row: item.row, columns: messages.columns.dropFirst(), on: &canvas)
            table.draw(picture.logs.rows[index], at: item.row, on: &canvas)
            stores?.draw(picture.logs.rows[index], at: item.row, on: &canvas)
        }
        let hidden = NodeSet(picture.cards.map { $0.id }).subtracting(NodeSet(rows.compactMap { $0.node }))
        canvas.noteHidden(hidden, atEndOf: list)
    }

    private func drawLabel(of side: Picture.Side, row: Int, isOnWall: Bool, on canvas: inout Canvas) {
        let verdict = side.verdict.isEmpty ? "▼" : "▼ \(side.verdict):"
        // The first side's label ends before the indices of the logs.
        let room = isOnWall ? layout.size.columns : layout.size.columns >= 60 ? 40 : 24
        let forms = side.tally.words(after: verdict).prefix(2) + ["\(verdict) \(side.tally.marks[1])"]
        let text = " \(Array(forms).fitting(room - 2) ?? "▼ \(side.verdict)") "
        canvas.write(text, row: row, column: 0, style: side.hasMajority == false ? .fault : .plain.bold)
    }

    private func drawStatus(of card: Picture.Card, row: Int, columns: Range<Int>, on canvas: inout Canvas) {
        if let timer = card.timer, card.role == .follower, card.fact?.isUnusual != true {
            let gauge = Spark.gauge(timer, width: min(10, columns.count), isASCII: options.isASCII)
            let end = canvas.write(gauge.filled, row: row, column: columns.lowerBound)
            canvas.write(gauge.empty, row: row, column: end, style: .faint)
        } else if let fact = card.fact ?? card.condition {
            let text = fact.words.fitting(columns.count) ?? ""
            canvas.write(text, row: row, column: columns.lowerBound, style: fact.isFault ? .fault : .plain)
        }
    }

    /// Draws the nodes from which a link to this one is cut or held, or else the most important message on its way here.
    private func drawArrival(at node: NodeID, row: Int, columns: Range<Int>, on canvas: inout Canvas) {
        for (passage, sign) in [(Picture.Passage.cut, "✕"), (.held, "‖")] {
            let senders = picture.links.compactMap { link in
                link.other == node && link.there == passage
                    ? link.one : link.one == node && link.back == passage ? link.other : nil
            }
            guard !senders.isEmpty else { continue }
            let texts = [
                "◄\(sign)\(NodeSet(senders))", "◄\(sign)" + senders.map { "\($0.rawValue)" }.joined(separator: ","),
            ]
            let text = texts.fitting(columns.count) ?? texts[1].cut(to: columns.count)
            canvas.write(text, row: row, column: columns.lowerBound, style: .fault)
            return
        }
        let arriving = picture.messages.first { $0.to == node && !$0.isBlocked }
        guard let message = arriving else { return }
        let start = canvas.write(message.mark, row: row, column: columns.lowerBound, style: .fault)
        let room = columns.upperBound - start
        let style = Style(message.ink, isBold: true)
        let text =
            switch message.content {
            case .heartbeat, .acknowledgement, .wordless: !message.isAnswer ? "◄" : options.isASCII ? "+" : "◁"
            case .words(let forms): "◄" + (forms.fitting(room - 1) ?? forms[0].cut(to: room - 1))
            }
        canvas.write(text, row: row, column: start, style: style)
    }
}
