import Futures
import RaftCore

// Reads logs as a line, `1,2 1,2 - down=3 terms=2,2,1`, or as rows, `S1: 1 2 S2: 1 2 S3: (down)`.

extension Board {
    private static let entriesMax = 20

    package init(parsing text: String) throws(BoardError) {
        guard text.utf8.count <= 4_096 else { throw BoardError("the logs are longer than 4096 bytes: shorten them") }
        self.init([])
        let lines = text.split { $0.isNewline || $0 == ";" }.map { Board.words(in: $0) }.filter { !$0.isEmpty }
        let words = Array(lines.joined())
        let logs = words.prefix { !$0.contains("=") }
        let labels = logs.filter { Board.isLabel($0) }
        let numbers = labels.compactMap { UInt8($0.filter { $0.isNumber }) }
        guard zip(numbers, numbers.dropFirst()).allSatisfy({ Int($0) + 1 == $1 }) else {
            throw BoardError("the rows aren't numbered in order: give each node one row, even if its log is empty")
        }
        if numbers.first ?? 1 != 1, words.contains(where: { $0.hasPrefix("down=") }) {
            throw BoardError("the nodes count from 1, and these rows don't: write down at the end of a row instead")
        }

        var groups = lines.map { $0.prefix { !$0.contains("=") } }.filter { !$0.isEmpty }
        if !labels.isEmpty {
            guard Board.isLabel(logs[0]) else {
                throw BoardError("'\(logs[0].prefix(20))' comes before the first node's row: leave it out")
            }
            groups = logs.dropFirst().split(omittingEmptySubsequences: false) { Board.isLabel($0) }
        } else if groups.count == 1 {
            guard !logs.contains(where: { $0.last == "," || Board.isDownMark($0) }) else {
                throw BoardError("it isn't clear where each log ends: write them as in 1,2 1,2 1 down=3")
            }
            groups = logs.map { [$0] }
        }
        guard (1...Board.nodesMax).contains(groups.count) else {
            throw BoardError("give 1 to \(Board.nodesMax) logs, as in futures 1,2 1,2 1 -")
        }
        for group in groups { try addRow(group) }
        for word in words.dropFirst(logs.count) { try set(word) }
    }

    /// Reads ``line``; `nil` for any other text.
    package init?(line: String) {
        guard line.hasPrefix("futures "), let board = try? Board(parsing: String(line.dropFirst(8))) else { return nil }
        self = board
    }

    /// Returns true if a line is a row such as `S1: 1 1 2`.
    package static func isRow(_ line: String) -> Bool {
        words(in: line.prefix(20)).first.map { isLabel($0) } == true && (try? Board(parsing: line)) != nil
    }

    private static func isLabel(_ word: String) -> Bool {
        let name = word.filter { !"():".contains($0) }
        let isNumbered = name.last?.isNumber == true && ["s", "n", "server", "node"].contains(String(name.dropLast()))
        return isNumbered || word == "leader:" || name.count == 1 && word.count > 1
    }

    private static func isDownMark(_ word: String) -> Bool { word == "down" || word == "(down)" }

    /// Splits a line into lowercase words. A list in brackets is one word.
    private static func words(in line: Substring) -> [String] {
        var words = [""]
        var isInBrackets = false
        for letter in line.lowercased() {
            let word = words[words.count - 1]
            if letter == "[" || letter == "]" {
                let list = word.split(separator: ",").joined(separator: ",")
                if isInBrackets, letter == "]" { words[words.count - 1] = list.isEmpty ? "-" : list }
                isInBrackets = letter == "["
                words.append("")
            } else if letter.isWhitespace || "|\u{feff}".contains(letter) {
                if word.isEmpty || word == "server" || word == "node" { continue }
                if isInBrackets { words[words.count - 1] += "," } else { words.append("") }
            } else if !word.isEmpty || letter != "," && letter != ":" {
                words[words.count - 1].append(letter)
                if letter == ":" { words.append("") }
            }
        }
        return words.filter { !$0.isEmpty }
    }

    private mutating func addRow(_ words: ArraySlice<String>) throws(BoardError) {
        var row = Row(log: [])
        row.isDown = words.last.map { Board.isDownMark($0) } ?? false
        let parts = words.dropLast(row.isDown ? 1 : 0).map { $0.last == "," ? String($0.dropLast()) : $0 }
        guard parts.count < 2 || !parts.contains(where: { $0.contains(",") }) else {
            throw BoardError("row \(rows.count + 1) has several lists: give each log a row, or put all into one line")
        }
        let list = parts.joined(separator: ",")
        if !["", "-", "–", "—", "empty", "(empty)"].contains(list) {
            row.log = try Board.numbers(list, "an entry's term", in: 1...Board.termMax).map { Term($0) }
        }
        guard row.log.count <= Board.entriesMax else {
            throw BoardError("the log of n\(rows.count + 1) has more than \(Board.entriesMax) entries: shorten it")
        }
        rows.append(row)
    }

    private static func numbers(_ list: String, _ name: String, in range: ClosedRange<UInt64>) throws(BoardError)
        -> [UInt64]
    {
        try list.split(separator: ",", omittingEmptySubsequences: false).map { (part) throws(BoardError) in
            if let number = UInt64(part), range.contains(number) { return number }
            throw BoardError(
                "\(name) is a number from \(range.lowerBound) to \(range.upperBound), not '\(part.prefix(20))'")
        }
    }

    private mutating func set(_ word: String) throws(BoardError) {
        let value = String(word.drop { $0 != "=" }.dropFirst())
        switch word.prefix(while: { $0 != "=" }) {
        case "down":
            let nodes = try Board.numbers(value.filter { $0 != "n" }, "a node", in: 1...UInt64(rows.count))
            for node in nodes { rows[Int(node) - 1].isDown = true }
        case "terms":
            let terms = try Board.numbers(value, "a node's term", in: 0...Board.termMax)
            guard terms.count == rows.count else {
                throw BoardError("terms= needs \(rows.count) terms, one for each log")
            }
            for node in rows.indices { rows[node].term = Term(terms[node]) }
        case "first":
            omitted = try Board.numbers(value, "the first index", in: 1...999_999_999)[0] - 1
            guard omitted == 0 || logs.allSatisfy({ !$0.isEmpty && $0.first == logs[0].first }) else {
                throw BoardError("the earlier entries matter: with first=, begin at an entry that all logs have")
            }
        default:
            throw BoardError("unexpected '\(word.prefix(20))': after the logs come down=1,2, terms=3,3,2 or first=10")
        }
    }
}
