import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Draws each node as a row with the fields of its tile. The layout decides what follows those fields: the details,
/// incoming messages, the log, or the chart's lane. The painter draws a wall in a separate row between two groups.
struct RowPainter {
    private let picture: Picture
    private let options: Painter.Options
    private let area: Rect
    let rows: NodeRows
    private let who: Range<Int>
    private let namesWidth: Int
    private let term: Range<Int>
    /// The columns of numbers. The first two are the last index and the commit index.
    private var numbers: [(content: NodeColumn, columns: Range<Int>)] = []
    private var status: Range<Int> = 0..<0
    private var arrival: Range<Int> = 0..<0
    private var logs: LogPainter?
    private let hasArrivals: Bool
    private let hasLanes: Bool
    /// True if the arrivals have a row of their own.
    private let hasRowBelow: Bool

    /// The room for `n1 CANDIDATE` after the selection's mark.
    private static let whoWidth = 13
    private static let statusWidths = (least: 13, usual: 22, wide: 26)
    private static let arrivalWidthMin = 12
    /// The room that entries keep beside a whole status, and beside one on a board, whose entries matter most.
    private static let entriesWidthMin = (usual: 24, board: 60)

    init(_ picture: Picture, in area: Rect, _ layout: Layout, _ options: Painter.Options) {
        self.picture = picture
        self.options = options
        self.area = area
        hasLanes = layout.form == .lanes
        hasArrivals = !layout.hasTable && !hasLanes
        let isGrouped = !layout.hasRing && !hasLanes && !picture.sides.isEmpty
        let groups = isGrouped ? picture.sides.map { Array($0.nodes) } : [picture.cards.map { $0.id }]
        rows = NodeRows(groups, selected: options.selected, in: area, height: layout.rowHeight)
        hasRowBelow = layout.rowHeight > 1

        let cards = picture.cards
        var rest = area.columns

        // Narrow rows need their room for the logs.
        let hasNames = layout.nodesShowIndices || !layout.hasLogsInRows && !hasLanes
        namesWidth = Painter.width(ofNames: hasNames ? cards.compactMap { $0.name } : [], in: area.size.columns)
        who = rest.takeFirst(RowPainter.whoWidth + namesWidth + 1)
        term = rest.takeFirst(NodeColumn("term", cards.map { $0.termText }).width)
        if layout.nodesShowIndices {
            let indices = [
                NodeColumn("  log", cards.map { $0.lastText }), NodeColumn("commit", cards.map { $0.commitText }),
            ]
            for column in indices { numbers.append((column, rest.takeFirst(column.width))) }
        }
        for column in layout.hasTable ? options.details : [] {
            guard rest.count - column.width > RowPainter.statusWidths.least else { break }
            numbers.append((column, rest.takeFirst(column.width)))
        }
        rest = rest.dropFirst()
        if layout.hasLogsInRows {
            placeLogs(in: rest, hasCommits: !layout.nodesShowIndices)
        } else if !hasLanes {
            placeArrival(in: rest.dropLast(), isWide: SizeClass(layout.window) >= .wide || layout.hasTable)
        }
    }

    /// The column after the term and the numbers.
    private var end: Int { numbers.last?.columns.upperBound ?? term.upperBound }

    /// The room that the rows leave for the chart's lanes; `nil` unless the layout has them here.
    var lanes: ChartPlace.Lanes? {
        guard hasLanes else { return nil }
        let nodes = rows.items.compactMap { item in rows.node(at: item.row).map { (row: item.row, node: $0) } }
        return ChartPlace.Lanes(axisRow: area.row, rows: nodes, start: end)
    }

    private mutating func placeArrival(in room: Range<Int>, isWide: Bool) {
        var rest = room
        status = rest.takeFirst(isWide ? RowPainter.statusWidths.wide : RowPainter.statusWidths.usual)
        if rest.count > RowPainter.arrivalWidthMin { arrival = rest.dropFirst() }
    }

    private mutating func placeLogs(in room: Range<Int>, hasCommits: Bool) {
        var rest = room
        if !picture.logs.isSteady {
            let entries = picture.logs.isBoard ? RowPainter.entriesWidthMin.board : RowPainter.entriesWidthMin.usual
            // A timer, or a tally of dots.
            let shortWidth = max(CardStatus.timerCells.whole, picture.cards.count + 1)
            let hasRoom = rest.count > RowPainter.statusWidths.usual + entries
            status = rest.takeFirst(hasRoom ? RowPainter.statusWidths.usual : shortWidth)
            rest = rest.dropFirst()
        }
        let columns = LogLayout(picture.logs, held: picture.heldLogs?.logs, in: rest, hasCommits: hasCommits)
        logs = LogPainter(logs: picture.logs, layout: columns, box: BoxPainter(height: 1, isASCII: options.isASCII))
    }

    /// - Parameter stores: The stores beside joined rows.
    func draw(title: String, stores: StorePainter?, on canvas: inout Canvas) {
        guard area.size.rows > 0 else { return }
        drawHeading(title: title, on: &canvas)
        stores?.drawHeading(on: &canvas)
        for (row, item) in rows.items {
            switch item {
            case .wall(let next): drawWall(before: next, row: row, on: &canvas)
            case .node(let node):
                guard let place = picture.cards.firstIndex(where: { $0.id == node }) else { continue }
                draw(place, row: row, on: &canvas)
                logs?.draw(picture.logs.rows[place], at: row, on: &canvas)
                stores?.draw(picture.logs.rows[place], at: row, on: &canvas)
            }
        }
        rows.drawMarks(on: &canvas)
    }

    private func drawHeading(title: String, on canvas: inout Canvas) {
        if !title.isEmpty {
            let rule = hasLanes ? 0..<0 : area.columns.dropFirst(end + 1 - area.column)
            canvas.fill("─", row: area.row, columns: rule, style: Style(.shade))
            canvas.write(title, row: area.row, column: area.column + 1, style: .plain.bold)
        }
        canvas.writeRight("term", row: area.row, before: term.upperBound - 1, style: .faint)
        for (content, columns) in numbers {
            canvas.writeRight(content.title, row: area.row, before: columns.upperBound - 1, style: .faint)
        }
        logs?.drawHeading(row: area.row, on: &canvas)
    }

    private func draw(_ place: Int, row: Int, on canvas: inout Canvas) {
        let card = picture.cards[place]
        let look = CardLook(card)
        canvas.fill(row: row, columns: who, style: look.title)
        let role = card.role.words[card.role.words.count - 1]
        let end = canvas.write("\(card.id) ", row: row, column: who.lowerBound + 1, style: look.title)
        canvas.write((card.name ?? "").cut(to: namesWidth - 1), row: row, column: end, style: look.title)
        canvas.write(role, row: row, column: end + namesWidth, style: look.title)
        canvas.fill(row: row, columns: term, style: look.term)
        canvas.writeRight(card.termText, row: row, before: term.upperBound - 1, style: look.term)
        for (order, number) in numbers.enumerated() {
            let isIndex = order < 2
            var style = card.commit == nil ? Style.faint : Style(isBold: isIndex)
            if isIndex, card.role == .leader { style = look.body }
            canvas.fill(row: row, columns: number.columns, style: style)
            canvas.writeRight(
                number.content.values[place], row: row, before: number.columns.upperBound - 1, style: style)
        }
        if !hasLanes { drawStatus(of: card, row: row, on: &canvas) }
    }

    private func drawStatus(of card: Picture.Card, row: Int, on canvas: inout Canvas) {
        let incoming = arrivals(at: card, row: row)
        if incoming?.place != Rect(row: row, columns: status) {
            CardStatus(card: card, value: .plain.bold, label: .faint).draw(row: row, columns: status, on: &canvas)
        }
        if let incoming { incoming.arrivals.draw(in: incoming.place, on: &canvas) }
    }

    /// Returns a node's arrivals with their place: below its row, after its status, or instead of its status.
    private func arrivals(at card: Picture.Card, row: Int) -> (arrivals: Arrivals, place: Rect)? {
        guard hasArrivals else { return nil }
        let arrivals = Arrivals(at: card.id, in: picture)
        if hasRowBelow {
            return (arrivals, Rect(row: row + 1, columns: area.columns.dropFirst(" n1 ".count).dropLast()))
        }
        if !arrival.isEmpty { return (arrivals, Rect(row: row, columns: arrival)) }
        return arrivals.replaceStatus(hasTally: card.fact?.tally != nil)
            ? (arrivals, Rect(row: row, columns: status)) : nil
    }

    /// Returns the wall, the link, the message or the node at a cell.
    func target(row: Int, column: Int, messages: [UInt64]) -> Painter.Target? {
        guard let item = rows.item(at: row) else { return nil }
        guard let card = picture.cards.first(where: { .node($0.id) == item }) else { return .wall }
        let first = rows.items.first { $0.item == item }?.row ?? row
        guard let (arrivals, place) = arrivals(at: card, row: first), place.row == row else { return .node(card.id) }
        let target = arrivals.target(column: column, in: place)
        if case .message(let number)? = target, !messages.contains(number) { return .node(card.id) }
        return target ?? .node(card.id)
    }

    /// Draws a wall with the label of the group below it. The first wall also has the label of the group above it.
    private func drawWall(before next: Int, row: Int, on canvas: inout Canvas) {
        canvas.fill(picture.isPreview ? "░" : "▄", row: row, columns: area.columns, style: Style(.red))
        let sides = picture.sides[(next == 1 ? 0 : next)...next].filter { $0.hasMajority != nil }
        let room = area.size.columns / max(1, sides.count) - 4
        var column = area.column + 2
        for side in sides {
            let text = ["\(side.nodes): \(side.verdict)", side.verdict].fitting(room) ?? ""
            let style = side.hasMajority == false ? Style.fault : .plain.bold
            column = canvas.write(" \(text) ", row: row, column: column, style: style.filled) + 2
        }
    }
}

/// A column of the nodes' rows, with a value for each node in ascending order.
package struct NodeColumn: Sendable {
    let title: String
    let values: [String]

    package init(_ title: String, _ values: [String]) {
        self.title = title
        self.values = values
    }

    /// The width with a space after each value.
    var width: Int { values.reduce(title.count) { max($0, $1.width + 1) } + 1 }
}

extension Range<Int> {
    /// Removes and returns the first columns.
    fileprivate mutating func takeFirst(_ count: Int) -> Range<Int> {
        defer { self = dropFirst(count) }
        return prefix(count)
    }
}
