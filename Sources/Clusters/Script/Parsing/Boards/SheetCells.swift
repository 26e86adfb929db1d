/// The cells of a text with one divider, before it is known whether the text is a table of logs.
struct SheetCells {
    struct Row {
        /// The row's number in the spreadsheet, from 1.
        let number: Int
        /// The cells, without the empty ones at the end.
        var cells: [String]
    }

    private(set) var rows: [Row] = []
    /// The words such as `leader=1`.
    private(set) var options: [String] = []
    /// The numbers of cells that the rows have, counting the empty ones at their ends.
    private var widths: Set<Int> = []
    /// The same numbers without those empty cells.
    private var lengths: Set<Int> = []

    /// Returns `nil` if a line is a typed row such as `A = 1 1 2`.
    init?(_ text: String, divider: Character) {
        for (index, line) in Spreadsheet.allRows(in: text, divider: divider).enumerated() {
            var cells = line.map { SheetCells.withoutDecimals(Spreadsheet.trimmed($0)) }
            if cells == [""] || cells[0].hasPrefix("sep=") || Spreadsheet.isFence(cells) { continue }
            // In Markdown, such a rule follows the header.
            if divider == "|", SheetCells.isRule(cells) { continue }
            if let option = cells.firstIndex(where: { $0.contains("=") }) {
                let words = cells[option].split(separator: " ")
                let entries = words.prefix { !$0.contains("=") }
                guard words[entries.count].first != "=" else { return nil }
                let rest = [words.dropFirst(entries.count).joined(separator: " ")] + cells[(option + 1)...]
                // The commas of `down=1,2` may have split it.
                let joined = rest.filter { !$0.isEmpty }.joined(separator: divider == "," ? "," : " ")
                options += BoardWords(in: joined[...], isRow: false).all
                cells = cells[..<option] + [entries.joined(separator: " ")]
                if cells.allSatisfy({ $0.isEmpty }) { continue }
            } else {
                widths.insert(cells.count)
                lengths.insert(cells.lastIndex { !$0.isEmpty }.map { $0 + 1 } ?? 0)
            }
            // A typed row may end with a semicolon.
            if cells.last?.last == ";" { cells[cells.count - 1].removeLast() }
            while cells.last == "" { cells.removeLast() }
            rows.append(Row(number: index + 1, cells: cells))
        }
        // A table may begin in any column.
        let margin = rows.compactMap { $0.cells.firstIndex { !$0.isEmpty } }.min() ?? 0
        for index in rows.indices { rows[index].cells = Array(rows[index].cells.dropFirst(margin)) }
    }

    /// Returns `2` for `2.0`. Programs such as pandas write a column in this way if it has empty cells.
    private static func withoutDecimals(_ cell: String) -> String {
        let parts = cell.split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 2 && Int(parts[0]) != nil && Int(parts[1]) == 0 ? String(parts[0]) : cell
    }

    private static func isRule(_ cells: [String]) -> Bool {
        cells.contains { $0.count > 1 } && cells.joined().allSatisfy { "-:+".contains($0) }
    }

    /// True if the short rows are filled up with empty cells, as a spreadsheet saves them.
    var isPadded: Bool { widths.count == 1 && lengths.count > 1 }

    /// Removes the empty cells after the rows' names, if they come from tabs that only line up typed columns.
    ///
    /// - Returns: True if cells were removed.
    mutating func removeAlignment() -> Bool {
        let filled = rows.map { $0.cells }.filter { $0.count > 1 }
        let gaps = filled.map { (name: $0[0], width: $0.dropFirst().prefix { $0.isEmpty }.count) }
        guard gaps.contains(where: { $0.width > 0 }) else { return false }
        let isEven = gaps.allSatisfy { $0.width == gaps[0].width }
        let makesUpForShortNames = gaps.allSatisfy { one in
            // A tab is as wide as four letters or more.
            gaps.allSatisfy { other in one.width - other.width <= max(0, other.name.count - one.name.count + 3) / 4 }
        }
        let hasColons = gaps.allSatisfy { $0.name.hasSuffix(":") }
        // A spreadsheet's rows have equally many cells.
        let mayBeTyped = hasColons || widths.count > 1 || isEven && filled.allSatisfy { $0.count == filled[0].count }
        guard mayBeTyped, makesUpForShortNames else { return false }
        // Some people type two tabs between all columns.
        let isSpacedOut = filled.allSatisfy { row in zip(row, row.dropFirst()).allSatisfy { $0.isEmpty != $1.isEmpty } }
        for (index, row) in rows.enumerated() {
            let entries = row.cells.dropFirst().drop { $0.isEmpty }
            rows[index].cells = row.cells.prefix(1) + entries.filter { !isSpacedOut || !$0.isEmpty }
        }
        return true
    }
}
