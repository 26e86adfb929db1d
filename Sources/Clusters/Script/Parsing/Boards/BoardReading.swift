import Futures
import RaftCore

/// The board in a text, with notes on what could have been read differently.
package struct BoardReading {
    package let board: Board
    /// Sentences that each name a guess, and the way to the other reading.
    package let notes: [String]

    static let numbersAreEntries = "the names' numbers are read as entries: for whole names, end each with a colon"
    private static let bytesMax = 4_096

    /// Reads a table, or typed logs.
    package init(_ text: String) throws(BoardError) {
        guard text.utf8.count <= BoardReading.bytesMax else {
            throw BoardError("the logs are longer than \(BoardReading.bytesMax) bytes: shorten them")
        }
        let plain = BoardReading.plain(text)
        if let sheet = BoardSheet(plain) {
            (board, notes) = (try sheet.board(), sheet.notes)
        } else {
            board = try Board(typed: plain)
            notes = plain.contains(":") ? [] : BoardReading.notes(aboutTyped: board)
        }
    }

    /// Reads the arguments of a command line. Among several, one that has spaces is a log, as in `'1 1 2' '1 1'`.
    package init(arguments: [String]) throws(BoardError) {
        let logs = arguments.prefix { !$0.contains("=") }
        let areRows = logs.count > 1 && logs.contains { $0.isEmpty || $0.contains(" ") }
        try self.init(arguments.map { $0.isEmpty && areRows ? "-" : $0 }.joined(separator: areRows ? "\n" : " "))
    }

    /// Returns true if a text has the form of a table, even if its logs are invalid.
    package static func isTable(_ text: String) -> Bool {
        text.utf8.count <= bytesMax && BoardSheet(plain(text)) != nil
    }

    /// Looks for a table whose cells have run together, as when it is copied from a slide with spaces between them.
    private static func notes(aboutTyped board: Board) -> [String] {
        let logs = board.logs.map { log in log.map { Int($0.rawValue) } }
        let names = board.rows.compactMap { $0.name.flatMap { RowName($0) } }
        guard names.count == logs.count, logs.count > 1 else { return [] }
        let namesakes = logs.indices.filter { names[$0].text == names.last?.text }
        if namesakes.count > 1, BoardSheet.counts(namesakes.map { logs[$0].first }) { return [numbersAreEntries] }
        let counts = logs[0].count > 1 && BoardSheet.counts(logs[0].map { Optional($0) })
        guard counts, names[0].standsOut(from: Array(names.dropFirst())) else { return [] }
        return ["'\(names[0].text)' is read as a node: if it is the header, delete its row"]
    }

    // In Chinese and Japanese, this comma separates the items of a list.
    private static func plain(_ text: String) -> String { Typography.narrowed(text.replacing("、", with: ",")) }
}
