import Canvas
import Moment
import Views

/// The selected line of a list, and the lines that are visible around it.
struct ListCursor: Sendable {
    /// The index of the line. Lists can shrink while they are open, so it is clamped to the last one.
    let index: Int
    let count: Int

    init(_ index: Int, of count: Int) {
        self.index = max(0, min(index, count - 1))
        self.count = count
    }

    /// Returns the index after a move, which stops at the ends unless it wraps around.
    func moved(by step: Int, wraps: Bool = false) -> Int {
        wraps ? (index + step + count) % max(1, count) : ListCursor(index + step, of: count).index
    }

    /// Returns the indices that fit. The selected line is in the middle, or else the list scrolls as late as possible.
    func visible(in room: Int, isCentred: Bool = true) -> Range<Int> {
        let top = max(0, min(index - (isCentred ? room / 2 : room - 1), count - room))
        return top..<min(count, top + room)
    }
}

/// A framed list that covers the screen's body. Each item has a short name and a text.
struct ListBox: View {
    let moment: Moment
    let items: [(name: String, text: String)]
    let chosen: Int?
    /// The first column of the names, and of the texts.
    let columns: (name: Int, text: Int)
    /// The height of an item. On a narrow screen, a title needs two rows, and so does a finger.
    var itemRows: Int = 1
    /// The number of columns after the texts, with the frame.
    var margin: Int = 2
    var isCentred: Bool = true
    /// The indices of the items that are headings. Their name is the heading, and their text a remark.
    var headings: Set<Int> = []

    var cursor: ListCursor { ListCursor(chosen ?? 0, of: items.count) }
    var visible: Range<Int> { cursor.visible(in: (moment.body.rows - 2) / itemRows, isCentred: isCentred) }

    /// Returns the index of the item in a row of the screen.
    func item(row: Int) -> Int? { row < 2 ? nil : visible.dropFirst((row - 2) / itemRows).first }

    func draw(title: String, note: String = "", on canvas: inout Canvas, isTicked: (Int) -> Bool = { _ in false }) {
        canvas.draw(moment.framed(moment.body, title: title, note: note), row: 1, column: 0)
        let room = moment.size.columns - columns.text - margin
        for (place, index) in visible.enumerated() {
            let rows = 2 + place * itemRows..<2 + (place + 1) * itemRows
            let style: Style = index == chosen ? .plain.filled : .plain
            for row in rows { canvas.fill(row: row, columns: 1..<moment.size.columns - 1, style: style) }
            if isTicked(index) { canvas.write(moment.symbols.tick, row: rows.lowerBound, column: 1, style: style) }
            let (name, text) = items[index]
            guard !headings.contains(index) else {
                let heading: StyledText = [(name, .plain.bold), ("  " + text, .faint)]
                canvas.write(heading, row: rows.upperBound - 1, column: 1, limit: moment.size.columns - 2)
                continue
            }
            canvas.write(name, row: rows.lowerBound, column: columns.name, style: style.bold, limit: 21)
            for (row, line) in zip(rows, itemRows > 1 ? Glyph.wrapped(text, columns: room) : [text]) {
                canvas.write(
                    line, row: row, column: columns.text, style: style, limit: room, cutMark: moment.symbols.ellipsis)
            }
        }
    }
}
