/// The console's commands and answers, between the picture and the prompt.
package struct ConsoleView: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// The number of rows below the title.
    package var height: Int { max(1, moment.consoleRows - 1) }
    package var titleRow: Int { 1 + moment.body.rows }

    /// Returns a scroll position within the rows that exist.
    package func clamped(_ rowsBack: Int) -> Int {
        max(0, min(rowsBack, lastRows(atLeast: rowsBack + height).count - height))
    }

    package func draw(rowsBack: Int, on canvas: inout Canvas) {
        guard moment.consoleRows > 0 else { return }
        let columns = moment.size.columns
        let rows = lastRows(atLeast: rowsBack + height + 1)
        let upper = rows.dropLast(max(0, min(rowsBack, rows.count - height)))
        var keys = ["Esc: leave"]
        if upper.count > height { keys.insert("Page Up: earlier", at: 0) }
        if upper.count < rows.count { keys.insert("Page Down: later", at: 0) }
        for row in titleRow...titleRow + height { canvas.fill(row: row, columns: 0..<columns) }
        canvas.fill(symbols.barLine, row: titleRow, columns: 0..<columns, style: .faint)
        canvas.write(" Console ", row: titleRow, column: 1, style: .plain.bold)
        let note = keys.suffix(columns < 64 ? 1 : 3).joined(separator: "  ")
        canvas.writeRight(" \(note) ", row: titleRow, before: columns - 1, style: .plain)
        for (offset, row) in upper.suffix(height).reversed().enumerated() {
            canvas.write(row, row: titleRow + height - offset, column: 0, limit: columns)
        }
    }

    private func lastRows(atLeast count: Int) -> [StyledText] {
        var rows: [StyledText] = []
        for entry in moment.run.consoleEntries.reversed() where rows.count < count {
            rows = self.rows(of: entry) + rows
        }
        return rows
    }

    /// Returns the rows of an entry. The answer is beside its command if it fits there.
    private func rows(of entry: ConsoleLog.Entry) -> [StyledText] {
        let style = entry.isTrouble ? Style(.red, isBold: true) : entry.detail.isEmpty ? .plain : .plain.bold
        var answer: [StyledText] = entry.result.split(separator: "\n").map { [(String($0), style)] }
        if !entry.detail.isEmpty, !answer.isEmpty { answer[answer.count - 1].append((": " + entry.detail, .plain)) }
        var rows = entry.line.isEmpty ? [] : wrapped([(entry.line, .plain)], after: "> ")
        if rows.count == 1, answer.count == 1 {
            let gap = String(repeating: " ", count: max(1, 20 - Glyph.width(of: entry.line)))
            let joined = rows[0] + [(text: gap + symbols.arrow + " ", style: .faint)] + answer[0]
            if joined.reduce(0, { $0 + Glyph.width(of: $1.text) }) <= moment.size.columns {
                (rows, answer) = ([joined], [])
            }
        }
        if let hint = entry.hint { answer.append([(hint, .faint)]) }
        return rows + answer.flatMap { wrapped($0, after: "  ") }
    }

    /// Wraps a text after a space if possible. It keeps all spaces, because they may be part of a value.
    private func wrapped(_ text: StyledText, after sign: String) -> [StyledText] {
        let room = moment.size.columns - sign.count
        var rest = text.flatMap { piece in Glyph.all(in: piece.text).map { (glyph: $0, style: piece.style) } }[...]
        var rows: [StyledText] = []
        while !rest.isEmpty {
            var width = 0
            var row = rest.prefix {
                width += $0.glyph.width
                return width <= max(2, room)
            }
            if row.count < rest.count, let space = row.suffix(room / 3).lastIndex(where: { $0.glyph.text == " " }) {
                row = row[...space]
            }
            rows.append(
                [(text: rows.isEmpty ? sign : "  ", style: .faint)] + row.map { (text: $0.glyph.text, style: $0.style) }
            )
            rest = rest.dropFirst(row.count)
        }
        return rows
    }
}
