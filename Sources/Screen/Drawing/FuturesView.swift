import Canvas
import DashboardState
import Futures
import RaftCore
import RaftEvents
import TextColumns

/// The logs with the fate of each entry, each node's chance and vote, and the answer for the chosen node or entry.
struct FuturesView: View {
    let moment: Moment
    private let picture: FuturesPicture
    private let area: Rect
    /// The offsets of the entries that fit.
    private let visible: Range<Int>
    private let firstColumn: Int
    private let boxWidth: Int
    private let voteWidth: Int
    /// The number of rows of each log.
    private let pitch: Int

    private static let chanceWidth = 9
    /// The rows of the indices, the legend and the answer.
    private static let textRows = 5

    init(_ moment: Moment, in area: Rect) throws(BoardError) {
        self.moment = moment
        self.area = area
        picture = try FuturesPicture(moment)
        let board = picture.board
        guard area.size.rows >= board.rows.count + 2 else { throw BoardError("the window is too low") }
        pitch = max(1, min(5, (area.size.rows - Self.textRows) / board.rows.count))
        firstColumn = 10 + (board.rows.map { $0.name.map { Glyph.width(of: $0) + 1 } ?? 0 }.max() ?? 0)
        let length = board.logs.map { $0.count }.max() ?? 0
        let least = max(
            "\(board.logs.joined().max() ?? .zero)".count + 3, "\(board.omitted + UInt64(length))".count + 1)
        let rest = area.size.columns - firstColumn - Self.chanceWidth - 2
        voteWidth = rest - 20 >= length * (least + 2) ? 20 : 7
        let room = rest - voteWidth
        boxWidth = max(least, min(10 + 4 * pitch, room / max(1, length)))
        let count = min(length, max(1, room / boxWidth))
        let start = min(length - count, picture.chosenEntry.map { board.offset(of: $0) } ?? length)
        visible = start..<start + count
    }

    private var chanceColumn: Int { column(of: visible.upperBound) + 2 }
    private var voteColumn: Int { chanceColumn + Self.chanceWidth }

    private func column(of offset: Int) -> Int { firstColumn + (offset - visible.lowerBound) * boxWidth }
    private func row(of node: Int) -> Int { area.row + 1 + node * pitch + (pitch - 1) / 2 }

    func draw(on canvas: inout Canvas) {
        canvas.write("index", row: area.row, column: firstColumn - 6, style: .faint)
        for offset in visible {
            let index = "\(picture.board.omitted + UInt64(offset) + 1)"
            canvas.write(index, row: area.row, column: column(of: offset) + (boxWidth - index.count) / 2, style: .faint)
        }
        let hasFates = !picture.rows[0].chance.isEmpty
        if hasFates { canvas.write("can win", row: area.row, column: chanceColumn, style: .faint) }
        if let candidate = picture.candidate {
            canvas.write(
                (voteWidth > 7 ? "who votes " : "") + "for \(candidate)", row: area.row, column: voteColumn,
                style: .faint)
        }
        for (node, log) in picture.rows.enumerated() { draw(log, at: row(of: node), on: &canvas) }

        let rest = area.row + 1 + picture.rows.count * pitch..<area.rows.upperBound
        let answer = Glyph.wrapped(picture.answer, columns: area.size.columns - 2).map { ($0, Style.plain.bold) }
        let legend = (hasFates ? legend : []).flatMap { Glyph.wrapped($0, columns: area.size.columns - 2) }.map {
            ($0, Style.faint)
        }
        let gap = rest.count > answer.count + legend.count ? [("", Style.plain)] : []
        for (row, line) in zip(rest, answer + gap + legend) { canvas.write(line.0, row: row, column: 1, style: line.1) }
    }

    private var legend: [String] {
        [
            "\(mark(of: .safe)) safe: every future leader has it. ? open: some do. \(mark(of: .doomed)) doomed: none does.",
            "These are the futures \(Outlook.premise).",
        ]
    }

    private func mark(of fate: Outlook.Fate?) -> String {
        switch fate {
        case .safe: "✓"
        case .open: "?"
        case .doomed: symbols.cross
        case nil: ""
        }
    }

    private func draw(_ log: FuturesPicture.Row, at row: Int, on canvas: inout Canvas) {
        let (disk, isChosen) = (log.disk, log.node == picture.candidate)
        defer { if isChosen { ViewFrame.select(row: row, columns: area.columns, on: &canvas) } }
        canvas.write("\(log.node)", row: row, column: 1, style: .plain.bold)
        canvas.write(disk.name ?? "", row: row, column: 4)
        if disk.isDown {
            canvas.write("down", row: row, column: firstColumn - 6, style: Style(.red))
        } else if let term = disk.term {
            let star = clusterState[log.node]?.role == .leader ? symbols.star : ""
            canvas.write(
                "t\(term)\(star)", row: row, column: firstColumn - 6, style: Style(Ink(term)), limit: 5, cutMark: "…")
        }
        if disk.hiddenEnd != nil {
            canvas.write("behind", row: row, column: firstColumn, style: .faint)
        } else if !disk.log.isEmpty, visible.lowerBound > 0 || picture.board.omitted > 0 {
            canvas.write("…", row: row, column: firstColumn - 1, style: .faint)
        }
        if disk.log.count > visible.upperBound { canvas.write("…", row: row, column: chanceColumn - 2, style: .faint) }
        for offset in visible.clamped(to: log.boxes.indices) {
            draw(log.boxes[offset], row: row, column: column(of: offset), on: &canvas)
        }
        canvas.write(log.chance, row: row, column: chanceColumn, style: .plain.bold)
        guard let vote = log.vote.first(where: { $0.count < voteWidth }) else { return }
        canvas.write(
            log.isVoteGranted ? " \(vote) " : vote, row: row, column: voteColumn,
            style: log.isVoteGranted ? .plain.bold.filled : .plain)
    }

    /// Draws a safe entry filled, an open one hollow, and a doomed one red and shaded.
    private func draw(_ box: FuturesPicture.Box, row: Int, column: Int, on canvas: inout Canvas) {
        let (term, mark) = (box.entry.term, mark(of: box.fate))
        let words = "t\(term) \(box.fate?.rawValue ?? "")"
        var text =
            boxWidth >= 14
            ? "\(words) \(mark)" : boxWidth >= 12 ? words : boxWidth >= 7 ? "t\(term) \(mark)" : "\(term)\(mark)"
        if box.fate == .doomed {
            let (shade, rest) = (symbols.isASCII ? "/" : "▒", max(0, boxWidth - 2 - text.count))
            text = String(repeating: shade, count: rest / 2) + text + String(repeating: shade, count: rest - rest / 2)
        }
        BoxPainter(height: pitch, isASCII: symbols.isASCII, padding: pitch / 5).draw(
            text, "", box.fate == .safe ? .filled : box.fate == .doomed ? .broken : .hollow,
            box.fate == .doomed ? .red : Ink(term),
            at: Rect(row: row, column: column, size: Size(rows: 1, columns: boxWidth)), on: &canvas)
        guard box.entry == picture.chosenEntry else { return }
        canvas.write("►", row: row, column: column, style: .plain.bold)
        canvas.write("◄", row: row, column: column + boxWidth - 1, style: .plain.bold)
    }

    func target(row: Int, column: Int) -> MouseTarget? {
        guard row > area.row, let log = picture.rows.dropFirst((row - area.row - 1) / pitch).first else { return nil }
        let offset = visible.clamped(to: log.boxes.indices).first {
            (0..<boxWidth).contains(column - self.column(of: $0))
        }
        return .future(log.node, offset.map { log.boxes[$0].entry })
    }
}
