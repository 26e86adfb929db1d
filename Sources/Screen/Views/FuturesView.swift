import Canvas
import Futures
import Moment
import Painter
import RaftCore
import RaftEvents

/// The logs with the fate of each entry, each node's chance, and the reasons for the chosen one.
struct FuturesView: View {
    let moment: Moment
    private let outlook: Outlook
    private let area: Rect
    private let chosen: LogPosition?
    /// The offsets of the entries that fit.
    private let visible: Range<Int>
    private let boxWidth: Int
    /// True if the boxes have room for words instead of marks.
    private let hasWords: Bool
    /// The width of the column of voters; 0 if there is no room for it.
    private let votersWidth: Int

    private static let firstColumn = 9
    private static let chanceWidth = 9

    init(_ moment: Moment, in area: Rect) throws(BoardError) {
        self.moment = moment
        self.area = area
        outlook = try moment.outlook()
        chosen = moment.chosenEntry
        let board = outlook.board
        guard area.size.rows >= board.rows.count + 2 else { throw BoardError("the window is too low") }
        let length = board.logs.map { $0.count }.max() ?? 0
        let digits = "\(board.logs.joined().max() ?? .zero)".count
        votersWidth = area.size.columns < 70 ? 0 : max(10, 2 * board.rows.count - 1)
        let room = area.size.columns - Self.firstColumn - Self.chanceWidth - votersWidth - 1
        hasWords = length * (digits + 10) <= room
        boxWidth = max(digits + (hasWords ? 10 : 3), "\(board.omitted + UInt64(length))".count + 1)
        let count = min(length, max(1, room / boxWidth))
        let start = min(length - count, chosen.map { board.offset(of: $0) } ?? length)
        visible = start..<start + count
    }

    private var board: Board { outlook.board }
    private var selected: Int { min(Int(viewport.selected.rawValue), board.rows.count) - 1 }
    private var chanceColumn: Int { column(of: visible.upperBound) + 1 }

    private var heading: [String] {
        let lines = Glyph.wrapped("The entries' fates, \(Outlook.premise):", columns: area.size.columns - 2)
        if area.size.rows >= board.rows.count + 11, lines.count == 1 { return [""] + lines }
        return area.size.rows >= board.rows.count + 1 + lines.count ? lines : ["If all nodes restart now:"]
    }

    private var firstRow: Int { area.row + heading.count + 1 }

    private func column(of offset: Int) -> Int { Self.firstColumn + (offset - visible.lowerBound) * boxWidth }

    func draw(on canvas: inout Canvas) {
        for (row, line) in zip(area.row..., heading) { canvas.write(line, row: row, column: 1, style: .plain.bold) }
        let titleRow = firstRow - 1
        canvas.write("index", row: titleRow, column: 3, style: .faint)
        for offset in visible {
            canvas.write(
                "\(board.omitted + UInt64(offset) + 1)", row: titleRow, column: column(of: offset) + 1, style: .faint)
        }
        canvas.write(
            votersWidth > 0 ? "can win  who votes" : "can win", row: titleRow, column: chanceColumn, style: .faint)
        for node in board.rows.indices { draw(node, on: &canvas) }

        let rest = firstRow + board.rows.count..<area.rows.upperBound
        let reasons = Glyph.wrapped(reasons, columns: area.size.columns - 2).map { ($0, Style.plain) }
        let legend = legend.flatMap { Glyph.wrapped($0, columns: area.size.columns - 2) }.map { ($0, Style.faint) }
        let gap = rest.count >= legend.count + 6 ? [("", Style.plain)] : []
        let lines = gap + legend.prefix(max(0, rest.count - reasons.count - 2 * gap.count)) + gap + reasons
        for (row, line) in zip(rest, lines) { canvas.write(line.0, row: row, column: 1, style: line.1) }
    }

    private var legend: [String] {
        let names = [Outlook.Fate.safe, .open, .doomed].map { (hasWords ? "" : mark(of: $0) + " ") + $0.rawValue }
        return [
            "\(names[0]): every future leader has it. \(names[1]): some do. \(names[2]): none does.",
            "Only in a filled box does the node know that the entry is committed.",
        ]
    }

    private var reasons: String {
        guard let chosen else {
            return (moment.hasCutLink ? "With all links healed, " : "") + outlook.sentences(about: selected)
        }
        let isKnown = board.holders(of: chosen).contains { isCommitted(chosen, on: $0) }
        let knowledge = isKnown ? " It is known to be committed." : " No node knows it to be committed."
        return outlook.sentence(about: chosen) + (outlook.fate(of: chosen) == .safe ? knowledge : "")
    }

    private func isCommitted(_ entry: LogPosition, on node: Int) -> Bool {
        entry.index.rawValue <= clusterState.nodes[node].commit.rawValue + moment.omittedEntries
    }

    private func mark(of fate: Outlook.Fate) -> String {
        switch fate {
        case .safe: symbols.isASCII ? "+" : "✓"
        case .open: "?"
        case .doomed: symbols.cross
        }
    }

    private func draw(_ node: Int, on canvas: inout Canvas) {
        let (row, disk, state) = (firstRow + node, board.rows[node], clusterState.nodes[node])
        let isChosen = chosen == nil && node == selected
        if isChosen { canvas.write(symbols.selection, row: row, column: 0, style: .plain.bold) }
        canvas.write("\(state.id)", row: row, column: 1, style: isChosen ? .plain.bold.underlined : .plain.bold)
        if disk.isDown {
            canvas.write(state.isRunning ? symbols.held : "down", row: row, column: 4, style: Style(.red))
        } else {
            let star = state.role == .leader ? symbols.star : ""
            canvas.write(
                "t\(state.term)\(star)", row: row, column: 4, style: Style(Ink(state.term)), limit: 4, cutMark: "…")
        }
        if disk.hiddenEnd != nil {
            canvas.write("behind", row: row, column: Self.firstColumn, style: .faint)
        } else if !disk.log.isEmpty, visible.lowerBound > 0 || board.omitted > 0 {
            canvas.write("…", row: row, column: Self.firstColumn - 1, style: .faint)
        }
        if disk.log.count > visible.upperBound { canvas.write("…", row: row, column: chanceColumn - 1, style: .faint) }
        for offset in visible.clamped(to: disk.log.indices) {
            canvas.write(
                box(for: board.entry(at: offset, of: disk.log), on: node), row: row, column: column(of: offset),
                limit: boxWidth)
        }
        let chance = outlook.chance(of: node)
        canvas.write(
            chance.rawValue, row: row, column: chanceColumn,
            style: chance == .never ? .faint : .plain.bold)
        for voter in outlook.voters(for: node) where votersWidth > 0 && !disk.isDown {
            canvas.write("\(voter + 1)", row: row, column: chanceColumn + Self.chanceWidth + 2 * voter)
        }
    }

    private func box(for entry: LogPosition, on node: Int) -> StyledText {
        let fate = outlook.fate(of: entry)
        let label = hasWords ? "t\(entry.term) \(fate.rawValue)" : "\(entry.term)\(mark(of: fate))"
        let isFilled = isCommitted(entry, on: node)
        let edges = entry == chosen ? ("►", "◄") : !isFilled ? ("[", "]") : symbols.isASCII ? ("#", "#") : ("▐", "▌")
        let style = Style(Ink(entry.term), isBold: entry == chosen)
        let edge = entry == chosen ? Style.plain.bold : style
        let padding = String(repeating: " ", count: boxWidth - 2 - label.count)
        return [(edges.0, edge), (label + padding, isFilled ? style.reversed : style), (edges.1, edge)]
    }

    func target(row: Int, column: Int) -> MouseTarget? {
        let node = row - firstRow
        guard board.rows.indices.contains(node) else { return nil }
        let log = board.rows[node].log
        let offset = visible.clamped(to: log.indices).first { (0..<boxWidth).contains(column - self.column(of: $0)) }
        return .future(NodeID(node + 1), offset.map { board.entry(at: $0, of: log) })
    }
}
