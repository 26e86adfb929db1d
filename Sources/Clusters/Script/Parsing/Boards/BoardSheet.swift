import RaftCore

// Decides whether a text is a table of logs, and finds the table's header and names.
//
// Typed logs have commas, semicolons and tabs, too. A text is a table only if, with one of these dividers, each row
// begins with a whole name, or no row has a name and each cell is one term. The hard case is a first cell such as
// `Machine 1`, because `Alice 1,1,2` is a typed row: `settleNumbers` decides that. Where two readings remain, the sheet
// takes the one in which all rows are logs, and has a note for the user.

/// Logs as a spreadsheet saves or copies them: a row for each node, and a cell for each entry.
struct BoardSheet {
    struct Log {
        /// The row's number in the spreadsheet, from 1.
        let number: Int
        var name: RowName?
        /// The cells after the name.
        var cells: [String]
    }

    /// The row with the titles of the columns. The rows above it are the table's title.
    private(set) var header: [String]?
    private(set) var logs: [Log] = []
    /// The words such as `leader=1`.
    let options: [String]
    /// The guesses that were made so far, each with the way to the other reading.
    private(set) var guesses: [String] = []

    static let nodeWords = ["server", "node", "follower", "replica", "peer"]
    /// The titles of a first column, in a header whose other titles are indices.
    private static let corners = ["", "name", "log", "server", "node", "replica", "peer", "idx", "entry", "position"]

    /// Reads a table of several rows; `nil` for any other text.
    init?(_ text: String) {
        let text = String(text.drop { $0 == "\u{feff}" })
        for divider in "\t;,|" where text.contains(divider) {
            guard let cells = SheetCells(text, divider: divider), let sheet = BoardSheet(cells, divider) else {
                continue
            }
            self = sheet
            return
        }
        return nil
    }

    private init?(_ table: SheetCells, _ divider: Character) {
        var table = table
        options = table.options
        if divider == "\t", BoardSheet.header(in: table.rows) == nil, table.removeAlignment() {
            guesses.append("several tabs in a row count as one: if they are empty cells, fill them in")
        }
        var rows = table.rows[...]
        let hasLaterTerms = rows.contains { $0.cells.dropFirst().contains { BoardSheet.beginsWithTerm($0) } }
        if let index = BoardSheet.header(in: table.rows) {
            header = BoardSheet.withCorner(rows[index].cells)
            rows = rows[(index + 1)...]
        }
        guard table.rows.count + min(options.count, 1) > 1, hasLaterTerms else { return nil }
        for row in rows {
            guard let log = log(in: row) else { return nil }
            logs.append(log)
        }
        if logs.contains(where: { $0.name != nil }) { logs.removeAll { $0.name == nil && $0.cells.isEmpty } }
        if header == nil {
            guard !hasNamesAboveLogs, settleNumbers(isPadded: table.isPadded, hasTabs: divider == "\t") else {
                return nil
            }
        }
        if let corner = header?[0], BoardSheet.isUnknown(corner: corner), header?[1].first?.isNumber == true {
            guesses.append("'\(corner.prefix(20))' is read as the header: for a node, end its name with a colon")
        }
    }

    /// Returns `nil` for a row of typed logs, such as `1,1; 1,2` or `S1: 1; S2: 1`.
    private func log(in row: SheetCells.Row) -> Log? {
        let rest = Array(row.cells.dropFirst())
        let hasLaterName = rest.contains { $0.contains(":") || BoardWords.isLabel($0) && $0.first?.isLetter == true }
        guard !hasLaterName, !rest.contains(where: { $0.contains(";") }) else { return nil }
        if let name = row.cells.first.flatMap({ RowName($0) }), name.isWord || header != nil {
            return Log(number: row.number, name: name, cells: rest)
        }
        let hasOnlyTerms = row.cells.allSatisfy { cell in cell.allSatisfy { $0.isNumber } || BoardSheet.isMark(cell) }
        // A dash before the first entry is a bullet.
        let hasBullet = row.cells.first == "-" && rest.first?.first?.isNumber == true
        return hasOnlyTerms && !hasBullet ? Log(number: row.number, name: nil, cells: row.cells) : nil
    }

    /// True for typed logs in which each name has a line of its own.
    private var hasNamesAboveLogs: Bool {
        let named = logs.filter { $0.name != nil }
        let hasBareName = named.contains { $0.cells.isEmpty && ($0.name?.isCertain == true || named.count > 1) }
        return hasBareName && named.count < logs.count
    }

    /// Decides whether the number in a first cell such as `Machine 1` belongs to the name.
    ///
    /// - Parameter hasTabs: True if tabs divide the cells. People who type mix them with spaces.
    /// - Returns: False if the rows are typed, as in `Alice 1,1,2`.
    private mutating func settleNumbers(isPadded: Bool, hasTabs: Bool) -> Bool {
        let parts = logs.compactMap { $0.name?.parts }
        let (stems, terms) = (Set(parts.map { $0.stem.lowercased() }), Set(parts.map { $0.term }))
        let isSeries = stems.count == 1 && parts.count > 1 && terms.count == parts.count
        if isSeries || stems.isSubset(of: BoardSheet.nodeWords) { return true }
        if stems.contains(where: { $0.count == 1 }) { return false }
        let hasPlainRow = logs.contains { $0.name != nil && $0.name?.parts == nil && !$0.cells.isEmpty }
        // Most logs begin with the same term, whereas names have different numbers.
        if terms.count == 1, !hasPlainRow {
            guard isPadded else { return false }
        } else if isPadded || hasPlainRow && !hasTabs {
            return true
        }
        guesses.append(BoardReading.numbersAreEntries)
        for (index, log) in logs.enumerated() {
            guard let name = log.name, let (stem, term) = name.parts else { continue }
            logs[index].name = RowName(stem + (name.remark.map { " (\($0))" } ?? ""))
            logs[index].cells.insert("\(term)", at: 0)
        }
        return true
    }

    // MARK: - The header

    /// Returns the last row with titles, down to the first row that has terms.
    private static func header(in rows: [SheetCells.Row]) -> Int? {
        let firstWithTerms = rows.firstIndex { row in
            row.cells.first.flatMap { UInt8($0) } != nil || row.cells.dropFirst().contains { isTerm($0) }
        }
        return rows.indices.prefix((firstWithTerms ?? rows.count) + 1).last { index in
            isHeader(rows[index].cells, above: rows[(index + 1)...].map { $0.cells })
        }
    }

    /// Adds the cell above the names to a header that has only titles, such as `Index 5,Index 6`.
    private static func withCorner(_ header: [String]) -> [String] {
        let patterns = Set(header.map { RowName($0)?.pattern ?? "" })
        return patterns.count == 1 && patterns.first?.hasSuffix("#") == true ? [""] + header : header
    }

    private static func isHeader(_ row: [String], above others: [[String]]) -> Bool {
        guard row.count > 1, !others.isEmpty else { return false }
        let (name, titles) = (RowName(row[0]), row.dropFirst())
        if titles.allSatisfy({ $0.first?.isLetter == true && !isMark($0) }) {
            return !isNumbered(row[0]) || titles.contains { isNumbered($0) }
        }
        guard counts(titles.map { Int($0) }) else { return false }
        guard isUnknown(corner: row[0]) else { return true }
        // A single number says little: the row may be a short log, or a title with a year.
        let isWideEnough = titles.count > 1 || others.allSatisfy { $0.count <= 2 && $0.dropFirst().joined().count <= 2 }
        let names = others.compactMap { $0.first.flatMap { RowName($0) } }
        guard let name, isWideEnough, !name.isShort, !name.hasRole, Int(name.text) == nil else { return false }
        // In `Primary 1,1,2` above `Backup 1,1`, the numbers may be entries.
        let isLikeOthers = name.parts != nil && names.allSatisfy { $0.parts != nil }
        return !isLikeOthers && name.standsOut(from: names)
    }

    static func isUnknown(corner: String) -> Bool {
        !corners.contains(corner.lowercased()) && !corner.lowercased().contains("index")
    }

    // MARK: - Cells

    /// Returns true for consecutive numbers.
    static func counts(_ numbers: [Int?]) -> Bool {
        guard let first = numbers.first ?? nil, first < 1_000_000_000 else { return false }
        return zip(numbers, first...).allSatisfy { $0 == $1 }
    }

    static func isMark(_ cell: String) -> Bool {
        BoardWords.isDownMark(cell) || BoardWords.isLeaderMark(cell) || BoardWords.isEmptyMark(cell)
    }

    private static func beginsWithTerm(_ cell: String) -> Bool {
        cell.drop { "[{(".contains($0) }.first?.isNumber == true
    }

    /// Returns true for a term or a list of terms, but not for a year.
    private static func isTerm(_ cell: String) -> Bool {
        UInt8(cell.drop { "[{(".contains($0) }.prefix { $0.isNumber }) != nil
    }

    private static func isNumbered(_ cell: String) -> Bool { BoardWords.isLabel(cell.filter { $0 != " " }) }
}
