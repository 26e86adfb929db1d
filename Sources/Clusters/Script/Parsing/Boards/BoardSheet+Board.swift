import Futures
import RaftCore

// Turns a table's cells into a board, or names the cell that prevents this.

extension BoardSheet {
    /// The names of rows that aren't logs.
    private static let otherRows = ["logs", "total", "sum", "commit", "commitindex", "term", "currentterm", "votedfor"]

    func board() throws(BoardError) -> Board {
        try checkTitle()
        let first = try firstIndex() ?? 1
        try Board.check(nodes: logs.count)
        var board = Board([])
        for log in logs {
            let words = try words(in: log)
            do { try board.addRow(words[...]) } catch {
                throw BoardError("row \(log.number) of the table: \(error.description)")
            }
        }
        let names = logs.compactMap { $0.name }
        guard names.count == logs.count || names.isEmpty && header == nil else { throw Board.someNamesMissing }
        for pattern in Set(names.map { $0.pattern }) {
            try Board.checkOrder(of: names.filter { $0.pattern == pattern }.map { $0.word })
        }
        try board.finish(names: names.map { $0.word }, options: (first > 1 ? ["first=\(first)"] : []) + options)
        return board
    }

    /// The guesses behind ``board()``, each with the way to the other reading.
    var notes: [String] {
        let first = (try? firstIndex()) ?? 1
        let renumbering = first < 1 ? ["Raft counts entries from 1, so the column \(first) is entry 1"] : []
        return guesses + renumbering + logs.indices.compactMap { doubt(aboutRow: $0) }
    }

    /// Returns a note if a row that is read as a log may be a header, a title or a total.
    private func doubt(aboutRow index: Int) -> String? {
        let (log, others) = (logs[index], names(besides: index))
        let isTop = header == nil && logs[..<index].allSatisfy { $0.cells.isEmpty }
        let isWidest = logs.allSatisfy { $0.cells.count <= log.cells.count }
        let mayBeHeader = isTop && isWidest && log.cells.count > 1 && BoardSheet.counts(log.cells.map { Int($0) })
        guard let name = log.name else {
            return mayBeHeader ? "row \(log.number) is read as a log: if it is the header, delete it" : nil
        }
        let isNode = name.isNode && BoardSheet.isUnknown(corner: name.text)
        guard !isNode, !others.contains(where: { $0.pattern == name.pattern }) else { return nil }
        let reading = "'\(name.text.prefix(20))' is read as a node"
        if mayBeHeader { return "\(reading): if it is the header, rename it to index" }
        let isOdd =
            others.count > 1 && !name.hasRole && name.standsOut(from: others)
            || isTop && index == 0 && log.cells.isEmpty
        return isOdd ? "\(reading): if it isn't one, delete its row" : nil
    }

    private func names(besides index: Int) -> [RowName] {
        logs.indices.filter { $0 != index }.compactMap { logs[$0].name }
    }

    /// Throws if a table without a header begins with a title.
    private func checkTitle() throws(BoardError) {
        guard header == nil, let name = logs.first?.name, logs[0].cells.isEmpty, !name.isShort, !name.isNode else {
            return
        }
        let others = names(besides: 0)
        let isOdd = name.text.contains(" ") || others.allSatisfy { $0.isShort } || name.standsOut(from: others)
        guard isOdd, !others.contains(where: { $0.pattern == name.pattern }) else { return }
        throw BoardError("'\(name.text.prefix(20))' looks like the table's title: delete that row, or add - for a node")
    }

    /// Returns the index in the header's first title; `nil` if no title has one.
    ///
    /// - Throws: An error unless each row is a node, and each column after the first an entry.
    private func firstIndex() throws(BoardError) -> Int? {
        guard let header else { return nil }
        let titles = header.dropFirst()
        if let first = Int(header[1]) { return first }
        let hasNames = logs.allSatisfy { $0.name?.isWord == true }
        guard hasNames || BoardSheet.nodeWords.contains(header[0].lowercased()) else {
            throw BoardError("the table's rows have no names: name them, or transpose it if each column is a node")
        }
        if titles.count == 1, ["log", "entries", "terms"].contains(header[1].lowercased()) { return nil }
        if let other = titles.first(where: { $0.last?.isNumber != true }) {
            throw BoardError("the column '\(other.prefix(20))' isn't an entry: delete it, or title the entries 1, 2, 3")
        }
        let indices = titles.map { title in Int(String(title.reversed().prefix { $0.isNumber }.reversed())) }
        let titlesAll = indices[0] == 1 || logs.allSatisfy { $0.cells.count { !BoardSheet.isMark($0) } <= titles.count }
        guard BoardSheet.counts(indices), titlesAll else {
            throw BoardError("the header doesn't number each entry in order: title the entries 1, 2, 3")
        }
        return indices[0]
    }

    /// Returns a row's terms and marks.
    private func words(in log: Log) throws(BoardError) -> [String] {
        let place = "row \(log.number) of the table"
        guard log.name != nil || !log.cells.isEmpty else {
            throw BoardError("\(place) is empty: delete it, or write - for an empty log")
        }
        if let name = log.name?.word.lowercased(), (BoardSheet.otherRows + BoardWords.headings).contains(name) {
            throw BoardError("the row '\(log.name?.text ?? name)' isn't a node's log: delete it")
        }
        let entries = log.cells.prefix((log.cells.lastIndex { !$0.isEmpty && !BoardSheet.isMark($0) } ?? -1) + 1)
        guard !entries.contains(where: { $0.isEmpty || BoardWords.isEmptyMark($0) }) else {
            throw BoardError("\(place) has an empty cell before its end: fill it in")
        }
        let words = entries.flatMap { BoardWords(in: $0[...], isRow: false).all }
        // Below a header, a second term in a cell would move the later entries out of their columns.
        guard header == nil || entries.count == 1 || words.count(where: { !BoardSheet.isMark($0) }) <= entries.count
        else { throw BoardError("\(place) has several terms in one cell: give each entry a cell") }
        var marks = log.cells.dropFirst(entries.count).filter { !$0.isEmpty && !BoardWords.isEmptyMark($0) }
        if let remark = log.name?.remark {
            guard let meant = BoardWords.marks(forRemark: remark) else { throw Board.unknownRemark }
            marks += meant
        }
        return words + marks
    }
}
