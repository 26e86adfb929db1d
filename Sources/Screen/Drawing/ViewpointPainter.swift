import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Turns a node's view into cells: its tile on the left, what it has heard on the right, and its log below.
package struct ViewpointPainter {
    private let view: Viewpoint
    private let sizeClass: SizeClass
    private let names: NodeNames
    private let isASCII: Bool

    package init(_ view: Viewpoint, sizeClass: SizeClass, names: NodeNames = NodeNames(), isASCII: Bool) {
        self.names = names
        self.sizeClass = sizeClass
        self.view = view
        self.isASCII = isASCII
    }

    package func paint(_ size: Size) -> Canvas {
        var canvas = Canvas(size)
        var rest = Rect(row: 0, column: 0, size: size)
        let sentence = Glyph.wrapped(names.put(into: view.sentence), columns: size.columns - 2)
        let top = rest.takeTop(sentence.count)
        for (row, line) in zip(top.rows, sentence) { canvas.write(line, row: row, column: 1, style: .plain.bold) }
        let count = max(1, view.peers.count)
        let logHeight = rest.size.rows >= 3 * count + 6 && sizeClass >= .standard ? 2 : 1
        let doubtRows = rest.size.rows >= count + 4 ? (sizeClass == .narrow ? 2 : 1) : 0
        drawPeers(in: rest.takeTop(max(0, rest.size.rows - 1 - logHeight - doubtRows)), on: &canvas)
        for (row, line) in zip(
            rest.takeTop(doubtRows).rows, Glyph.wrapped(names.put(into: view.doubt), columns: size.columns - 2))
        {
            canvas.write(line, row: row, column: 1)
        }
        var options = Painter.Options()
        options.isASCII = isASCII
        LogTablePainter.draw(view.logs, [view.card], in: rest, rowHeight: logHeight, options, on: &canvas)
        return canvas
    }

    /// Returns only the node's tile, with its log beside it.
    package func paintTileAndLog(columns: Int) -> Canvas {
        var canvas = Canvas(Size(rows: TilePainter.rows, columns: columns))
        var rest = Rect(row: 0, column: 1, rows: TilePainter.rows, columns: columns - 2)
        TilePainter(view.card, isSelected: false, isASCII: isASCII).draw(
            at: rest.takeLeft(sizeClass.tileWidth), on: &canvas)
        var options = Painter.Options()
        options.isASCII = isASCII
        LogTablePainter(view.logs, [view.card], in: rest, options, hasCommits: false).draw(on: &canvas)
        return canvas
    }

    private func drawPeers(in area: Rect, on canvas: inout Canvas) {
        let hasCard = sizeClass >= .standard && area.size.rows >= TilePainter.rows
        let cardSize = Size(rows: TilePainter.rows, columns: sizeClass.tileWidth)
        let card = Rect(row: area.row + (area.size.rows - cardSize.rows) / 2, column: 1, size: cardSize)
        if hasCard { TilePainter(view.card, isSelected: false, isASCII: isASCII).draw(at: card, on: &canvas) }
        let wayWidth = sizeClass >= .wide ? 16 : 6
        let column = hasCard ? card.columns.upperBound + wayWidth : 1
        let height = min(4, max(1, area.size.rows / max(1, view.peers.count)))
        let first = area.row + max(0, area.size.rows - height * view.peers.count + max(0, height - 2) + 1) / 2
        for (offset, peer) in view.peers.prefix(area.size.rows).enumerated() {
            let row = first + offset * height
            if hasCard { drawLine(from: peer, row: row, column: column, to: card, on: &canvas) }
            draw(peer, row: row, column: column, hasTwoRows: height > 1, on: &canvas)
        }
    }

    /// Draws the way of a peer's messages. That of a silent peer is dotted.
    private func drawLine(from peer: Viewpoint.Peer, row: Int, column: Int, to card: Rect, on canvas: inout Canvas) {
        guard peer.contact != .never, peer.contact != .unobserved else { return }
        let middle = card.row + card.size.rows / 2
        let start = (x: Double(2 * column - 3), y: Double(4 * row + 2))
        let end = (x: Double(2 * card.columns.upperBound + 3), y: Double(4 * middle + 2))
        for cell in Braille.line(from: start, to: end, step: peer.isSilent ? 4 : 1) {
            let dots =
                isASCII ? (peer.isSilent ? " " : ".") : Braille.merged(cell.dots, canvas[cell.row, cell.column].text)
            canvas.write(dots, row: cell.row, column: cell.column, style: peer.isSilent ? .faint : .plain)
        }
        canvas.write("◄", row: middle, column: card.columns.upperBound)
    }

    private func draw(_ peer: Viewpoint.Peer, row: Int, column: Int, hasTwoRows: Bool, on canvas: inout Canvas) {
        let name = Style(peer.isSilent ? .grey : .plain, isBold: true).filled
        let start =
            canvas.write(
                " \(names.put(into: "\(peer.id)"))\(peer.isSilent ? "?" : " ")", row: row, column: column, style: name)
            + 1
        let room = canvas.size.columns - start
        let end = canvas.write(peer.contact.words, row: row, column: start, style: peer.isSilent ? .plain.bold : .plain)
        let last = peer.lastMessage.map { "last message: \($0)" }
        let remark = (hasTwoRows ? peer.belief : peer.lastMessage ?? peer.belief).map { ", \($0)" } ?? ""
        canvas.write(remark.cut(to: canvas.size.columns - end), row: row, column: end)
        if hasTwoRows, let last { canvas.write(last.cut(to: room), row: row + 1, column: start, style: .faint) }
    }
}
