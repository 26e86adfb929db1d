import Futures
import RaftCore

/// Logs as a spreadsheet saves or copies them: a row for each node, and a cell for each entry.
package struct BoardSheet {
    /// The cells of each row, without the empty ones at its end.
    private var rows: [[String]] = []
    /// The row with the titles of the columns.
    private var header: Int?
    /// The cells such as `leader=1`.
    private var options: [String] = []

    /// True if tabs separate the cells. Such text may also be typed, with names and columns of any kind.
    private let hasTabs: Bool

    private static let nodeWords = ["server", "node", "follower", "replica", "peer"]
    /// The titles of a first column, in a header whose other titles are indices.
    private static let corners = ["", "name", "log", "server", "node", "replica", "peer", "idx", "entry", "position"]
    /// The names of rows that aren't logs.
    private static let otherRows = ["logs", "total", "sum", "commit", "commitindex", "term", "currentterm", "votedfor"]

    /// Reads a table of several rows; `nil` for any other text.
    package init?(_ text: String) {
        let lines = text.drop { $0 == "\u{feff}" }.split { $0.isNewline }.filter { line in
            !line.allSatisfy { $0 == " " } && !line.hasPrefix("sep=")
        }
        let separators: [Character] = ["\t", ";", ","]
        guard lines.count > 1, let separator = separators.first(where: { text.contains($0) }) else { return nil }
        hasTabs = separator == "\t"
        for line in lines {
            var cells = Spreadsheet.allRows(in: String(line), divider: separator).joined().map {
                Spreadsheet.trimmed($0)
            }
            while cells.last == "" { cells.removeLast() }
            guard let option = cells.firstIndex(where: { $0.contains("=") }) else {
                rows.append(cells)
                continue
            }
            // The commas of `down=1,2` may have split it.
            options.append(cells[option...].joined(separator: separator == "," ? "," : " "))
            if cells[..<option].contains(where: { !$0.isEmpty }) { rows.append(Array(cells[..<option])) }
        }
        while rows.contains(where: { !$0.isEmpty }), rows.allSatisfy({ $0.first ?? "" == "" }) {
            rows = rows.map { Array($0.dropFirst()) }
        }
        header = findHeader()
        // In typed text, several tabs in a row only align the columns.
        if hasTabs, header == nil, rows.contains(where: { $0.contains("") }) { return nil }
        let logs = rows.dropFirst(header.map { $0 + 1 } ?? 0)
        guard logs.contains(where: { $0.count > 1 }), logs.allSatisfy({ BoardSheet.isLog($0) }),
            logs.joined().contains(where: { $0.first?.isNumber == true })
        else { return nil }
    }

    /// The logs as they would be typed, such as `S1: 1 1 2; S2: 1`.
    package func typed() throws(BoardError) -> String {
        let start = header.map { $0 + 1 } ?? 0
        if let header { try check(header: header) } else { try checkFirstRow() }
        let hasNames = header != nil || rows.contains { $0.first.map { BoardSheet.isName($0) } == true }
        var logs: [String] = []
        for (index, row) in rows.enumerated().dropFirst(start) where !row.isEmpty || !hasNames {
            guard !row.isEmpty else {
                throw BoardError("row \(index + 1) of the table is empty: delete it, or write - for an empty log")
            }
            guard !row.contains("") else {
                throw BoardError("row \(index + 1) of the table has an empty cell before its end: fill it in")
            }
            guard !BoardSheet.otherRows.contains(row[0].lowercased()) else {
                throw BoardError("the row '\(row[0])' isn't a node's log: delete it")
            }
            let isNamed = header != nil || BoardSheet.isName(row[0])
            let name = row[0].first?.isNumber == true ? "n\(row[0]):" : row[0].hasSuffix(":") ? row[0] : "\(row[0]):"
            logs.append(((isNamed ? [name] : [row[0]]) + row.dropFirst()).joined(separator: " "))
        }
        let first = header.flatMap { Int(rows[$0][1]) }.flatMap { $0 > 1 ? ["first=\($0)"] : nil } ?? []
        return (logs + first + options).joined(separator: "; ")
    }

    /// The rows above the header are the table's title, so they have no terms.
    private func findHeader() -> Int? {
        let firstWithTerms = rows.firstIndex { $0.contains { UInt8($0.prefix { $0 != " " }) != nil } } ?? rows.count - 1
        return rows.indices.first { $0 <= firstWithTerms && isHeader(at: $0) }
    }

    private func isHeader(at index: Int) -> Bool {
        guard let corner = rows[index].first?.lowercased(), rows[index].count > 1 else { return false }
        let titles = rows[index].dropFirst()
        if titles.allSatisfy({ $0.first?.isLetter == true && !BoardSheet.isMark($0) }) {
            return !BoardSheet.isNumbered(corner) || titles.contains { BoardSheet.isNumbered($0) }
        }
        return BoardSheet.counts(titles) && (BoardSheet.corners.contains(corner) || corner.contains("index"))
    }

    /// Returns true for consecutive numbers.
    private static func counts(_ cells: ArraySlice<String>) -> Bool {
        guard let first = cells.first.flatMap({ Int32($0) }) else { return false }
        return zip(cells, Int64(first)...).allSatisfy { Int64($0) == $1 }
    }

    /// Throws unless each row is a node, and each column after the first an entry.
    private func check(header: Int) throws(BoardError) {
        let titles = rows[header].dropFirst()
        guard !BoardSheet.counts(titles) else { return }
        let hasNames = rows.dropFirst(header + 1).allSatisfy { $0.first.map { BoardSheet.isName($0) } ?? true }
        guard hasNames || BoardSheet.nodeWords.contains(rows[header][0].lowercased()) else {
            throw BoardError("the table has a column for each node: transpose it, so that each node has a row")
        }
        let isOneLog = titles.count == 1 && ["log", "entries", "terms"].contains(titles[1].lowercased())
        guard !isOneLog, let other = titles.first(where: { $0.last?.isNumber != true }) else { return }
        throw BoardError("the column '\(other.prefix(20))' isn't an entry: delete it, or title the entries 1, 2, 3")
    }

    /// Throws if the first row of a table without a known header may be a header or a title.
    private func checkFirstRow() throws(BoardError) {
        guard let name = rows[0].first, BoardSheet.isName(name), !BoardSheet.isShort(name), !BoardSheet.isMark(name)
        else { return }
        let others = rows.dropFirst().compactMap { $0.first }
        let standsOut = others.allSatisfy { BoardSheet.isShort($0) || !BoardSheet.isName($0) }
        if rows[0].count == 1, standsOut || name.contains(" ") {
            throw BoardError("'\(name.prefix(20))' looks like the table's title: delete that row, or add - for a node")
        }
        if standsOut, !hasTabs, !name.hasSuffix(":"), BoardSheet.counts(rows[0].dropFirst()) {
            throw BoardError(
                "the row '\(name.prefix(20))' may be the header: delete it, or add a colon to a node's name")
        }
    }

    /// Returns true for a name with its entries, or for one term in each cell. Typed logs such as `1,1; 1,2` are neither.
    private static func isLog(_ row: [String]) -> Bool {
        guard let first = row.first, isName(first) else {
            return row.allSatisfy { $0.allSatisfy { $0.isNumber } || isMark($0) }
        }
        return !row.dropFirst().contains { $0.contains(":") }
    }

    private static func isMark(_ cell: String) -> Bool {
        BoardWords.isDownMark(cell) || BoardWords.isLeaderMark(cell) || ["-", "empty"].contains(cell)
    }

    private static func isNumbered(_ cell: String) -> Bool { BoardWords.isLabel(cell.filter { $0 != " " }) }

    /// Returns true for a name such as `S1` or `A`.
    private static func isShort(_ cell: String) -> Bool { cell.count == 1 || isNumbered(cell) }

    /// Returns true for `S1`, `(a)` or `Server 1`, but not for `S1 1` or `S1 (1`, which have an entry, too.
    private static func isName(_ cell: String) -> Bool {
        let words = cell.split(separator: " ")
        guard let first = words.first, first.drop(while: { $0 == "(" }).first?.isLetter == true,
            !cell.dropLast().contains(where: { ":,[{".contains($0) })
        else { return false }
        return words.dropFirst(nodeWords.contains(first.lowercased()) ? 2 : 1).allSatisfy {
            !$0.contains { $0.isNumber } && $0 != "-"
        }
    }
}
