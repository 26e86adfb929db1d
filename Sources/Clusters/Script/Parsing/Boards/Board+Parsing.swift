import Futures
import RaftCore

// Reads logs as a line, `1,2 1,2 - down=3 terms=2,2,1`, or as rows, `S1: 1 2 S2: 1 2 S3: (down)`.

extension Board {
    static let unknownRemark = BoardError(
        "a row's name has a remark in parentheses: leave it out, and end with terms=3,3,2 or down=2")
    static let someNamesMissing = BoardError("only some rows have names: give a name to each row, or to none")

    /// Reads a table or typed logs, without the notes of ``BoardReading``.
    package init(parsing text: String) throws(BoardError) { self = try BoardReading(text).board }

    init(typed text: String) throws(BoardError) {
        self.init([])
        let texts = text.split { $0.isNewline || $0 == ";" }.filter { line in
            !line.allSatisfy { $0.isWhitespace } && !Spreadsheet.isFence([String(line)])
        }
        let lines = texts.map { BoardWords(in: $0, isRow: texts.count > 1).all }.filter { !$0.isEmpty }
        guard !lines.contains(where: { BoardWords.hasRemark($0) }) else { throw Board.unknownRemark }
        let words = Array(lines.joined())
        let logs = words.prefix { !$0.contains("=") }
        let labels = logs.filter { BoardWords.isLabel($0) }
        if let row = labels.first(where: { $0.contains(",") }) {
            throw BoardError(
                "can't read the row '\(row.dropLast().prefix(20))': write a name and terms, as in S1: 1 1 2")
        }
        try Board.checkOrder(of: labels)
        guard
            labels.isEmpty
                || !lines.dropFirst().contains(where: { $0[0].first?.isNumber == true && !BoardWords.isLabel($0[0]) })
                || lines.contains(where: { $0.count == 1 && BoardWords.isLabel($0[0]) })
        else { throw Board.someNamesMissing }

        var groups = lines.map { $0.prefix { !$0.contains("=") } }.filter { !$0.isEmpty }
        if !labels.isEmpty {
            guard BoardWords.isLabel(logs[0]) else {
                throw BoardError("'\(logs[0].prefix(20))' comes before the first node's row: leave it out")
            }
            groups = logs.dropFirst().split(omittingEmptySubsequences: false) { BoardWords.isLabel($0) }
        } else if groups.count == 1 {
            guard !logs.contains(where: { $0.last == "," || BoardWords.isDownMark($0) || BoardWords.isLeaderMark($0) })
            else {
                throw BoardError("it isn't clear where each log ends: write them as in 1,2 1,2 1 down=3")
            }
            groups = logs.map { [$0] }
        }
        try Board.check(nodes: groups.count)
        for group in groups { try addRow(group) }
        try finish(
            names: labels.map { $0.filter { !"():.".contains($0) } }, options: Array(words.dropFirst(logs.count)))
    }

    static func check(nodes: Int) throws(BoardError) {
        guard (1...Board.nodesMax).contains(nodes) else {
            throw BoardError("give 1 to \(Board.nodesMax) logs, as in futures 1,2 1,2 1 -")
        }
    }

    /// Throws if the numbers in the rows' names skip a node.
    static func checkOrder(of names: [String]) throws(BoardError) {
        let numbers = names.compactMap { UInt8($0.filter { $0.isNumber }) }
        guard zip(numbers, numbers.dropFirst()).allSatisfy({ Int($0) + 1 == $1 }) else {
            throw BoardError("the rows aren't numbered in order: give each node one row, even if its log is empty")
        }
    }

    /// Names the rows, and applies options such as `down=2`.
    mutating func finish(names: [String], options: [String]) throws(BoardError) {
        let areOurs = names.enumerated().allSatisfy { ["n\($0 + 1)", "\($0 + 1)"].contains($1.lowercased()) }
        for (node, name) in names.enumerated() where !areOurs { rows[node].name = name }
        if leader == nil { leader = names.firstIndex { $0.lowercased() == "leader" } }
        for option in options { try set(option) }
        for (node, row) in rows.enumerated() { rows[node].name = row.name.map { String($0.prefix(Board.nameMax)) } }
        guard leaderTerm == nil || leader != nil else {
            throw BoardError("term= is the leader's term: add leader=1, or give all nodes' terms with terms=")
        }
    }

    /// Reads ``line``; `nil` for any other text.
    package init?(line: String) {
        guard line.hasPrefix("futures "), let board = try? Board(parsing: String(line.dropFirst(8))) else { return nil }
        self = board
    }

    /// Returns true if a line is a row such as `S1: 1 1 2`.
    package static func isRow(_ line: String) -> Bool {
        BoardWords(in: Typography.narrowed(line.prefix(30))[...], isRow: false).all.first.map { BoardWords.isLabel($0) }
            == true
            && (try? Board(parsing: line)) != nil
    }

    /// Returns true if pasted lines are the rows of a board, and can't be commands.
    package static func areRows(_ lines: [String]) -> Bool {
        lines.count > 1
            && lines.allSatisfy {
                isRow($0) || hasRemarkedName($0) || $0.first?.isLetter == false || $0.hasPrefix("down=")
                    || $0.hasPrefix("leader=")
            }
            && (try? Board(parsing: lines.joined(separator: ";"))) != nil
    }

    /// Returns true for a row such as `S1 (leader): 1 1 2`.
    private static func hasRemarkedName(_ line: String) -> Bool { line.drop { $0 != ")" }.hasPrefix("):") }

    /// Adds a row from its terms, which the marks `down` and `leader` may follow.
    mutating func addRow(_ words: ArraySlice<String>) throws(BoardError) {
        var (row, words) = (Row(log: []), words)
        let isMarked = words.last.map { BoardWords.isLeaderMark($0) } ?? false
        if isMarked { words.removeLast() }
        row.isDown = words.last.map { BoardWords.isDownMark($0) } ?? false
        let parts = words.dropLast(row.isDown ? 1 : 0).map { $0.last == "," ? String($0.dropLast()) : $0 }
        guard parts.count < 2 || !parts.contains(where: { $0.contains(",") }) else {
            throw BoardError(
                "log \(rows.count + 1) has several lists: give each log its own row, and each entry only as its term")
        }
        let list = parts.joined(separator: ",")
        if !list.isEmpty, !BoardWords.isEmptyMark(list) {
            row.log = try Board.numbers(list, "an entry's term", in: 1...Board.termMax).map { Term($0) }
        }
        guard row.log.count <= Board.entriesMax else {
            throw BoardError("the log of n\(rows.count + 1) has more than \(Board.entriesMax) entries: shorten it")
        }
        // An exam may mark an old leader too. The one whose log ends in the latest term is meant.
        if isMarked, row.log.last ?? .zero >= leader.flatMap({ rows[$0].log.last }) ?? .zero { leader = rows.count }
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

    /// Returns the node that has this name, or else this number.
    private func node(named name: String, in option: String) throws(BoardError) -> Int {
        let names = rows.map { $0.name?.lowercased() }
        let shortened = names.map { $0.map { String($0.prefix(Board.nameMax)) } }
        if let node = names.firstIndex(of: name) ?? shortened.firstIndex(of: name) { return node }
        for (node, row) in rows.enumerated() {
            guard let own = row.name, let number = Int(own.filter { $0.isNumber }), number != node + 1 else { continue }
            throw BoardError("the nodes count from 1, and these rows don't: use their names, as in \(option)=\(own)")
        }
        return Int(try Board.numbers(name.filter { $0 != "n" }, "a node", in: 1...UInt64(rows.count))[0]) - 1
    }

    private mutating func set(_ word: String) throws(BoardError) {
        let value = String(word.drop { $0 != "=" }.dropFirst())
        switch word.prefix(while: { $0 != "=" }).lowercased() {
        case "down":
            for name in value.split(separator: ",", omittingEmptySubsequences: false) {
                rows[try node(named: name.lowercased(), in: "down")].isDown = true
            }
        case "names":
            let names = value.split(separator: ",")
            guard names.count == rows.count else {
                throw BoardError("names= needs \(rows.count) names, one for each log")
            }
            for node in rows.indices {
                rows[node].name = names[node] == "-" ? nil : String(names[node].prefix(Board.nameMax))
            }
        case "leader":
            guard !value.contains(",") else {
                throw BoardError("only one node can lead: give one, as in leader=1")
            }
            leader = try node(named: value.lowercased(), in: "leader")
        case "term":
            guard !value.contains(",") else {
                throw BoardError("term= is the leader's term: for all nodes, use terms=")
            }
            leaderTerm = Term(try Board.numbers(value, "the leader's term", in: 1...Board.termMax)[0])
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
            throw BoardError(
                "unexpected '\(word.prefix(20))': after the logs come leader=1, down=1,2, terms=3,3,2 or first=10")
        }
    }
}
