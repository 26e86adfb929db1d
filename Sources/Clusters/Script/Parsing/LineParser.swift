import Basics
import KeyValue
import RaftCore
import RaftEvents

/// Reads the words of one line from left to right.
struct LineParser {
    private var tokens: [Token]
    private var index = 0
    /// The line as it was typed.
    private let scalars: [Unicode.Scalar]
    /// The first mistake in the line's quotes.
    let flaw: ScriptError?
    /// The cluster's size, if known.
    let nodes: Int?
    /// The user's names for the nodes.
    private var names: [NodeID: String] = [:]
    /// False while `setnx`, `nx`, `decr` and `exists` are ordinary words, as they were before 0.7.0.
    private(set) var knowsLaterWords = true

    init(_ line: String, nodes: Int?) throws(ScriptError) {
        self.init(try Tokenizer(line, .strict), nodes: nodes)
        if let flaw { throw flaw }
    }

    private init(_ reader: Tokenizer, nodes: Int?) {
        tokens = reader.tokens
        scalars = reader.scalars
        flaw = reader.flaw
        self.nodes = nodes
    }

    /// Reads a whole line; `nil` if it is empty or a comment.
    ///
    /// A line that released versions accept must keep its meaning. So each later extension of the language counts only
    /// for lines that are invalid without it: `set a = nx` stores `nx`.
    static func read<Result>(
        _ line: String, nodes: Int?, names: [NodeID: String] = [:],
        with read: (inout LineParser) throws(ScriptError) -> Result
    ) throws(ScriptError) -> Result? {
        func attempt(knowsLaterWords: Bool) throws(ScriptError) -> Result? {
            try tryingQuotes(on: line, knowsLaterWords: knowsLaterWords) { (reader) throws(ScriptError) in
                var parser = LineParser(reader, nodes: nodes)
                parser.names = names
                parser.knowsLaterWords = knowsLaterWords
                return try parser.whole(read)
            }
        }
        do { return try attempt(knowsLaterWords: false) } catch { return try attempt(knowsLaterWords: true) }
    }

    /// Parses a line by ever more generous rules for its signs and quotes, until it is valid.
    private static func tryingQuotes<Result>(
        on line: String, knowsLaterWords: Bool, _ parse: (Tokenizer) throws(ScriptError) -> Result?
    ) throws(ScriptError) -> Result? {
        var failure: ScriptError
        do { return try parse(Tokenizer(line, .strict)) } catch { failure = error }
        if let narrow = Token.narrowingSyntax(of: line, knowsLaterWords: knowsLaterWords) {
            // A proposal must have the value's full-width characters.
            do { return try parse(Tokenizer(narrow, .strict)) } catch { if !failure.isAboutValue { failure = error } }
        }
        if line.unicodeScalars.contains(where: { Typography.singleQuotes.contains($0) }) {
            do { return try parse(Tokenizer(line, .singleQuotes)) } catch { failure = error }
        }
        if line.utf8.contains(where: { "{[|#".utf8.contains($0) }) {
            do { return try parse(Tokenizer(line, .data)) } catch {
                if error.isAboutValue || failure.isAboutValue { failure = error }
            }
        }
        throw failure
    }

    /// Reads all words; `nil` if there are none. A line with a flaw is read only to find better advice.
    private mutating func whole<Result>(
        _ read: (inout LineParser) throws(ScriptError) -> Result
    ) throws(ScriptError) -> Result? {
        guard next != nil else { return nil }
        let result: Result
        do { result = try leniently(read) } catch { throw error.isAboutValue ? error : flaw ?? error }
        if let flaw { throw flaw }
        return result
    }

    /// The column after the line, for errors about missing words.
    var endColumn: Int { scalars.count + 1 }

    /// Returns these columns of the line.
    func text(in columns: Range<Int>) -> String {
        let part = scalars.dropFirst(columns.lowerBound - 1).prefix(columns.count)
        return String(decoding: Tokenizer.bytes(of: part), as: UTF8.self)
    }

    /// The next word, without consuming it; `nil` at the end of the line.
    var next: Token? { index < tokens.count ? tokens[index] : nil }

    var wordsLeft: Int { tokens.count - index }

    /// The next word's column.
    var column: Int { next?.column ?? endColumn }

    /// Consumes the next word.
    mutating func take() -> Token? {
        defer { if index < tokens.count { index += 1 } }
        return next
    }

    /// Consumes the next word. At the end of the line, throws an error that says that `what` is missing.
    mutating func require(_ what: String) throws(ScriptError) -> Token {
        guard let token = take() else { throw ScriptError("\(what) is missing", column: endColumn) }
        return token
    }

    /// Consumes the next word if it is `word`, not in quotes. Returns whether it was.
    mutating func takes(_ word: String) -> Bool {
        guard let next, !next.isQuoted, next.plain == word else { return false }
        index += 1
        return true
    }

    /// Reads the rest of the line. If `read` rejects it, it gets the line once more, in the main names and forms.
    mutating func leniently<Result>(
        _ read: (inout LineParser) throws(ScriptError) -> Result
    ) throws(ScriptError) -> Result {
        let start = index
        do { return try read(&self) } catch {
            let words = Array(tokens[start...])
            guard !words.isEmpty else { throw error }
            tokens.replaceSubrange(start..., with: try Rephrasing.words(for: words, knowsLaterWords: knowsLaterWords))
            index = start
            return try read(&self)
        }
    }

    /// The words that are left.
    var rest: [Token] { Array(tokens[index...]) }

    /// Returns a copy that has consumed `count` more words.
    func skipping(_ count: Int) -> LineParser {
        var parser = self
        parser.index += count
        return parser
    }

    /// Throws if the line has more words.
    func finish() throws(ScriptError) {
        if let next { throw ScriptError("unexpected '\(next.text)'", column: next.column) }
    }

    // MARK: - Kinds of words

    mutating func bytes(_ what: String) throws(ScriptError) -> Bytes { try require(what).bytes }

    mutating func text(_ what: String) throws(ScriptError) -> String {
        let token = try require(what)
        guard let text = String(validating: token.bytes, as: UTF8.self) else {
            throw ScriptError("\(what) must be UTF-8", column: token.column)
        }
        return text
    }

    /// Reads one of the words in `Choice`.
    mutating func choice<Choice: CaseIterable & RawRepresentable<String>>(
        _ what: String
    ) throws(ScriptError) -> Choice {
        let token = try require("a \(what)")
        guard let choice = Choice(rawValue: token.plain) else {
            let choices = Choice.allCases.map { $0.rawValue }.joined(separator: ", ")
            throw ScriptError("unknown \(what) '\(token.text)': use one of \(choices)", column: token.column)
        }
        return choice
    }

    /// Reads a word that `parse` understands. The error for any other word says that `what` is `form`.
    mutating func value<Result>(
        _ what: String, _ form: String, _ parse: (String) -> Result?
    ) throws(ScriptError) -> Result {
        let token = try require(what)
        guard let value = parse(token.plain) else {
            throw ScriptError("\(what) is \(form), not '\(token.text)'", column: token.column)
        }
        return value
    }

    mutating func count(_ what: String, in range: ClosedRange<Int>) throws(ScriptError) -> Int {
        try value(what, "a number from \(range.lowerBound) to \(range.upperBound)", range.number)
    }

    mutating func number(_ what: String) throws(ScriptError) -> UInt64 { try value(what, "a number") { UInt64($0) } }

    /// `3`, `n3`, or the user's name for a node.
    mutating func node() throws(ScriptError) -> NodeID {
        let token = try require("a node")
        return try node(token.text, column: token.column)
    }

    /// Returns the number in `3`, `n3` or `node3`.
    static func number(ofNode text: String) -> UInt8? {
        UInt8(text.dropFirst(text.hasPrefix("node") ? 4 : text.hasPrefix("n") ? 1 : 0))
    }

    /// Returns the node that the user calls so. A name that looks like one of ours keeps our meaning.
    func node(named text: String) -> NodeID? {
        guard LineParser.number(ofNode: text) == nil else { return nil }
        return names.keys.sorted().first { names[$0]?.lowercased() == text.lowercased() }
    }

    func node(_ text: String, column: Int) throws(ScriptError) -> NodeID {
        if let node = node(named: text) { return node }
        guard let number = LineParser.number(ofNode: text), number > 0 else {
            throw ScriptError("a node is a number like 1 or n1, not '\(text)'", column: column)
        }
        if let nodes, number > nodes {
            throw ScriptError("n\(number) doesn't exist: the cluster has \(nodes.of("node", "nodes"))", column: column)
        }
        guard let node = NodeID(rawValue: number) else {
            throw ScriptError("a node's number is 1 to 63", column: column)
        }
        return node
    }

    /// `50ms`, `2s`, `10us`, `100ns`; zero needs no unit.
    mutating func duration(_ what: String) throws(ScriptError) -> Interval {
        let token = try require(what)
        return try LineParser.duration(token.text, what, column: token.column)
    }

    /// A duration of at most a day, the longest that a script may wait.
    mutating func waitingTime(_ what: String) throws(ScriptError) -> Interval {
        let column = column
        let length = try duration(what)
        guard length <= .seconds(86_400) else { throw ScriptError("\(what) is at most a day", column: column) }
        return length
    }

    static func duration(_ text: String, _ what: String, column: Int) throws(ScriptError) -> Interval {
        let units: [(String, Double)] = [("ns", 1), ("us", 1e3), ("ms", 1e6), ("s", 1e9)]
        for (unit, nanoseconds) in units where text.hasSuffix(unit) {
            guard let number = Double(text.dropLast(unit.count)), number >= 0, number * nanoseconds < 1e18 else {
                continue
            }
            return Interval(nanoseconds: Int64((number * nanoseconds).rounded()))
        }
        if text == "0" { return .zero }
        throw ScriptError("\(what) is a duration like 50ms or 2s, not '\(text)'", column: column)
    }

    /// `10ms..30ms` or `20ms`.
    mutating func durations(_ what: String) throws(ScriptError) -> ClosedRange<Interval> {
        let token = try require(what)
        let parts = token.text.replacing("…", with: "..").split(separator: ".", omittingEmptySubsequences: false).map(
            String.init)
        guard parts.count == 3, parts[1].isEmpty else {
            let length = try LineParser.duration(token.text, what, column: token.column)
            return length...length
        }
        let lower = try LineParser.duration(parts[0], what, column: token.column)
        let upper = try LineParser.duration(parts[2], what, column: token.column + parts[0].count + 2)
        guard lower <= upper else { throw ScriptError("\(what) starts with the shorter time", column: token.column) }
        return lower...upper
    }

    /// `20%`, as a share from 0 to 1.
    mutating func percentage(_ what: String) throws(ScriptError) -> Double {
        let token = try require(what)
        // Rounded to 0.0001 %, as it is printed.
        guard token.text.hasSuffix("%"), let number = Double(token.text.dropLast()), (0...100).contains(number) else {
            throw ScriptError("\(what) is a share like 20%, not '\(token.text)'", column: token.column)
        }
        return (number * 10_000).rounded() / 1_000_000
    }

    /// `1/10`, `0.5`, `2`.
    mutating func rate() throws(ScriptError) -> Double {
        let token = try require("a speed")
        let parts = token.text.split(separator: "/", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { Double($0) }
        guard (1...2).contains(parts.count), numbers.count == parts.count, numbers.last != 0 else {
            throw ScriptError(
                "a speed is auto, or a number like 1/10, 0.5 or 2, not '\(token.text)'", column: token.column)
        }
        let rate = numbers.count == 2 ? numbers[0] / numbers[1] : numbers[0]
        guard Command.speeds.contains(rate) else {
            throw ScriptError("a speed is between 1/1000 and 4, not '\(token.text)'", column: token.column)
        }
        return rate
    }
}

extension ClosedRange<Int> {
    /// The number that `text` stands for; `nil` if it isn't in the range.
    func number(_ text: String) -> Int? { Int(text).flatMap { contains($0) ? $0 : nil } }
}
