import Canvas
import DashboardState
import ScreenContent
import TextColumns

/// The frame of every view, page and list: a row with the title, and below it the content. For content that consists of
/// lines, it also marks the chosen one, scrolls, and shows the position.
package struct ViewFrame: View {
    package struct Line {
        package var text: StyledText
        /// The index of the item that the line belongs to; `nil` if it can't be chosen.
        package var item: Int?
        /// True for a heading, which a rule continues.
        package var isHeading: Bool

        package init(_ text: StyledText, item: Int? = nil, isHeading: Bool = false) {
            self.text = text
            self.item = item
            self.isHeading = isHeading
        }
    }

    package enum Scrolling {
        /// The chosen item is in the middle.
        case centred
        /// The lines scroll only as far as the chosen item needs.
        case late
        case from(line: Int)
    }

    package let moment: Moment
    package let area: Rect
    package var title: String
    /// A remark at the end of the title's row.
    package var note: String = ""
    /// The keys at the end of that row.
    package var keys: [Button] = []
    package var lines: [Line] = []
    package var chosen: Int?
    package var scrolling: Scrolling = .centred
    /// The text in place of missing lines.
    package var lack: String = ""
    /// The number of rows above the lines that the caller draws itself.
    package var headerRows: Int = 0
    /// Rows below the lines, which don't scroll.
    package var footnote: [StyledText] = []

    /// - Parameter area: By default, the whole body of the screen.
    package init(_ moment: Moment, title: String, in area: Rect? = nil) {
        self.moment = moment
        self.title = title
        self.area = area ?? moment.layout.body
    }

    /// The rows below the title.
    package var inside: Rect {
        var rest = area
        _ = rest.takeTop(1)
        return rest
    }

    /// The width of a line.
    package var width: Int { area.size.columns - 2 }

    /// The number of lines that fit.
    package var height: Int { max(1, inside.size.rows - headerRows - footnote.count) }

    /// Returns the number of lines that fit into a frame around the whole body.
    package static func height(at moment: Moment) -> Int { ViewFrame(moment, title: "").height }

    private var firstRow: Int { inside.row + headerRows }

    /// The indices of the lines in sight.
    package var visible: Range<Int> {
        let first = chosen.flatMap { item in lines.firstIndex { $0.item == item } } ?? 0
        let last = chosen.flatMap { item in lines.lastIndex { $0.item == item } } ?? 0
        let wanted =
            switch scrolling {
            case .centred: min(first, max(first - height / 2, last + 1 - height))
            case .late: min(first, last + 1 - height)
            case .from(let line): line
            }
        let top = max(0, min(wanted, lines.count - height))
        return top..<min(lines.count, top + height)
    }

    /// Returns the index of the line in a row of the screen.
    package func line(atRow row: Int) -> Int? { row < firstRow ? nil : visible.dropFirst(row - firstRow).first }

    package func item(atRow row: Int) -> Int? { line(atRow: row).flatMap { lines[$0].item } }

    /// Returns the key at a cell of the title's row.
    func target(row: Int, column: Int) -> MouseTarget? {
        row == area.row ? frameKeys.target(column: column, end: area.size.columns) : nil
    }

    private var heading: String { " \(moment.run.spokenNames.put(into: title)) " }
    private var frameKeys: FrameKeys { FrameKeys(keys, width: area.size.columns - heading.width) }

    // MARK: - Drawing

    /// Draws the frame over whatever its area has.
    package func draw(on canvas: inout Canvas) {
        guard area.size.rows > 0 else { return }
        let visible = visible
        for row in area.rows { canvas.fill(row: row, columns: area.columns) }
        drawTitle(visible: visible, on: &canvas)
        for (row, line) in zip(firstRow..<max(firstRow, area.rows.upperBound), lines[visible]) {
            write(line.text, row: row, on: &canvas)
            if line.isHeading { drawRule(row: row, from: 2 + line.text.width, to: width + 1, on: &canvas) }
            guard line.item != nil, line.item == chosen else { continue }
            let isFirst = row == firstRow || item(atRow: row - 1) != chosen
            ViewFrame.select(row: row, columns: area.columns, hasMark: isFirst, on: &canvas)
        }
        for (row, line) in zip(inside.rows, lines.isEmpty ? Glyph.wrapped(lack, columns: width) : []) {
            write([(line, .faint)], row: row, on: &canvas)
        }
        for (row, line) in zip(inside.rows.suffix(footnote.count), footnote) { write(line, row: row, on: &canvas) }
    }

    private func write(_ text: StyledText, row: Int, on canvas: inout Canvas) {
        canvas.write(text, row: row, column: 1, limit: width + 1, cutMark: symbols.ellipsis)
    }

    private func drawRule(row: Int, from start: Int, to end: Int, on canvas: inout Canvas) {
        canvas.fill("─", row: row, columns: min(start, end)..<end, style: Style(.shade))
    }

    private func drawTitle(visible: Range<Int>, on canvas: inout Canvas) {
        let columns = area.size.columns
        let isPart = visible.count < lines.count
        let position = isPart ? " \(visible.lowerBound + 1) to \(visible.upperBound) of \(lines.count) " : ""
        let remark = note.isEmpty ? "" : " \(note) "
        let end = frameKeys.text
        let words = [remark + position, position].fitting(columns - heading.width - end.width) ?? position
        let right = [(words, Style.faint)] + end
        drawRule(row: area.row, from: 0, to: columns, on: &canvas)
        canvas.write(heading, row: area.row, column: 0, style: .plain.bold, limit: columns - right.width, cutMark: "…")
        canvas.write(right, row: area.row, column: columns - right.width, limit: right.width)
    }

    /// Marks some columns as chosen: with `›` in the first, and the grey of a tile behind all that have no colour.
    package static func select(row: Int, columns: Range<Int>, hasMark: Bool = true, on canvas: inout Canvas) {
        if hasMark { canvas.write("›", row: row, column: columns.lowerBound, style: .plain.bold) }
        canvas.restyle(row: row, columns: columns) { if $0.fill == .none, $0.part == .text { $0.fill = .tile } }
    }
}
