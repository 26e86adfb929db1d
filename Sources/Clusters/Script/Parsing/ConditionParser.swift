import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

// Parses and prints conditions.

extension LineParser {
    /// Each `not` and `and` nests a condition, and takes room on the stack.
    private static let conditionWordsMax = 1_000
    private static let negationsMax = 100
    private static let groupSize = 24

    /// Reads conditions that are joined by `and`.
    mutating func condition() throws(ScriptError) -> Condition {
        guard wordsLeft <= LineParser.conditionWordsMax else {
            throw ScriptError("a condition has at most \(LineParser.conditionWordsMax) words", column: column)
        }
        var parts = [try singleCondition()]
        while takes("and") { parts.append(try singleCondition()) }
        // Conditions are evaluated recursively, so a long chain is nested in groups.
        let size = LineParser.groupSize
        return joined(stride(from: 0, to: parts.count, by: size).map { joined(Array(parts[$0...].prefix(size))) })
    }

    private func joined(_ parts: [Condition]) -> Condition { parts.dropFirst().reduce(parts[0]) { .and($0, $1) } }

    /// Reads a condition with the `not` before it. This is a loop, because the parser's frames are large.
    private mutating func singleCondition() throws(ScriptError) -> Condition {
        var negations = 0
        while takes("not") {
            negations += 1
            guard negations <= LineParser.negationsMax else {
                throw ScriptError(
                    "a condition has 'not' at most \(LineParser.negationsMax) times in a row", column: column)
            }
        }
        return (0..<negations).reduce(try plainCondition()) { condition, _ in .not(condition) }
    }

    private mutating func plainCondition() throws(ScriptError) -> Condition {
        let token = try require("a condition")
        guard let name = ConditionName(rawValue: token.name) else {
            throw ScriptError(
                "unknown condition '\(token.text)'"
                    + Spelling.hint(
                        for: token.name, among: Catalogue.conditionNames,
                        otherwise: ": raft-tui help conditions lists them"),
                column: token.column)
        }
        switch name {
        case .leader: return try isNodeNext ? .leads(node()) : .leader
        case .no:
            guard takes("leader") else { throw ScriptError("'leader' follows 'no'", column: column) }
            return .not(.leader)
        case .not: return .not(try singleCondition())
        case .role: return try .role(subject(), choice("role"))
        case .term: return try number(.term)
        case .commit: return try number(.commit)
        case .applied: return try number(.applied)
        case .first: return try number(.first)
        case .last: return try number(.last)
        case .lastTerm: return try number(.lastTerm)
        case .snapshot: return try number(.snapshot)
        case .log: return try .node(subject(), isEqual: equality(), .log(terms()))
        case .vote: return try .node(subject(), isEqual: equality(), .vote(takes("none") ? nil : node()))
        case .members: return try .node(subject(), isEqual: equality(), .members(voters()))
        case .value: return try key(in: .value)
        case .entry: return try key(in: .entry)
        case .message: return .message(try link())
        case .nextIndex, .matchIndex:
            return try .progress(name == .nextIndex ? .next : .match, link(), comparison(), number("an index"))
        case .cut: return .cut(try link())
        case .result: return try result()
        case .answered: return try answered()
        case .acked: return try .acknowledged(comparisonIfAny() ?? .equal, number("a count"))
        case .converged: return .converged
        case .stale: return .stale
        case .safe: return .safe
        case .linearizable: return .linearizable
        case .violation: return .violation(try choice("property"))
        }
    }

    /// Reads a node, a comparison and a value.
    private mutating func number(_ number: Condition.NodeNumber) throws(ScriptError) -> Condition {
        try .number(number, subject(), comparison(), self.number("the \(number.rawValue)"))
    }

    /// Reads a key, its value, and the node after `on`.
    private mutating func key(in store: Condition.Store) throws(ScriptError) -> Condition {
        try .key(
            bytes("a key"), isEqual: equality(), bytes("a value"), store, on: takes("on") ? subject() : nil)
    }

    private mutating func answered() throws(ScriptError) -> Condition {
        if takes("get") { return .answered(try bytes("a key"), nil) }
        guard takes("set") else { throw ScriptError("'get' or 'set' follows 'answered'", column: column) }
        return try .answered(bytes("a key"), bytes("a value"))
    }

    /// Reads `3`, `n3` or `any`.
    private mutating func subject() throws(ScriptError) -> Condition.Subject {
        takes("any") ? .any : .node(try node())
    }

    private mutating func link() throws(ScriptError) -> ClusterState.LinkID {
        let token = try require("a link")
        let ends = token.text.split(separator: ">", omittingEmptySubsequences: false).map(String.init)
        guard ends.count == 2 else {
            throw ScriptError("a link in a condition is written 1>3, not '\(token.text)'", column: token.column)
        }
        let from = try node(ends[0], column: token.column)
        let to = try node(ends[1], column: token.column + ends[0].count + 1)
        guard from != to else { throw ScriptError("a link has two different ends", column: token.column) }
        return ClusterState.LinkID(from: from, to: to)
    }

    private var isNodeNext: Bool {
        guard let next, !next.isQuoted else { return false }
        return next.text.first?.isNumber == true || next.text.hasPrefix("n")
    }

    private mutating func comparisonIfAny() -> Condition.Comparison? {
        guard let next, !next.isQuoted, let comparison = Condition.Comparison(rawValue: next.text) else { return nil }
        _ = take()
        return comparison
    }

    private mutating func comparison() throws(ScriptError) -> Condition.Comparison {
        let column = column
        guard let comparison = comparisonIfAny() else {
            throw ScriptError("one of = != < <= > >= is missing", column: column)
        }
        return comparison
    }

    private mutating func equality() throws(ScriptError) -> Bool {
        let column = column
        switch comparisonIfAny() {
        case .equal?: return true
        case .unequal?: return false
        default: throw ScriptError("= or != is missing", column: column)
        }
    }

    private mutating func voters() throws(ScriptError) -> NodeSet {
        let token = try require("nodes like 1,2,3")
        var voters = NodeSet()
        for part in token.text.split(separator: ",", omittingEmptySubsequences: false) {
            guard let number = UInt8(part), let node = NodeID(rawValue: number) else {
                throw ScriptError("members are written as nodes like 1,2,3, not '\(token.text)'", column: token.column)
            }
            voters.insert(node)
        }
        return voters
    }

    mutating func terms() throws(ScriptError) -> [Term] {
        let token = try require("terms like 1,1,2")
        if token.text == "empty" { return [] }
        let terms = token.text.split(separator: ",", omittingEmptySubsequences: false).map { UInt64($0) }
        guard !terms.contains(nil) else {
            throw ScriptError(
                "a log is written as terms like 1,1,2, or empty, not '\(token.text)'", column: token.column)
        }
        return terms.compactMap { $0.map { Term($0) } }
    }

    private mutating func result() throws(ScriptError) -> Condition {
        let isEqual = try equality()
        let token = try require("a result")
        guard Condition.results.contains(token.text) else {
            let results = Condition.results.joined(separator: ", ")
            throw ScriptError("unknown result '\(token.text)': use one of \(results)", column: token.column)
        }
        let isValueNext = next.map { $0.isQuoted || !Condition.followers.contains($0.text) } ?? false
        return .result(isEqual: isEqual, token.text, isValueNext ? try bytes("a value") : nil)
    }
}

extension Condition {
    /// Words that can follow a condition. A value that is the same as one of them is written in quotes.
    static let followers: Set<String> = ["within", "do", "and"]

    static let results = ["ok", "not-found", "mismatch", "not-leader", "unknown", "error", "refused"]
}

extension Condition: CustomStringConvertible {
    /// The condition as it is written in a script.
    package var description: String {
        switch self {
        case .leader: "leader"
        case .leads(let node): "leader \(node.rawValue)"
        case .role(let node, let standing): "role \(node) \(standing.rawValue)"
        case .number(let number, let node, let comparison, let value):
            "\(number.rawValue) \(node) \(comparison.rawValue) \(value)"
        case .node(let node, let isEqual, let value):
            "\(value.words.name.rawValue) \(node) \(sign(isEqual)) \(value.words.value)"
        case .key(let key, let isEqual, let value, let store, let node):
            "\(store.rawValue) \(Word.quoted(key)) \(sign(isEqual)) \(Word.quoted(value))"
                + (node.map { " on \($0)" } ?? "")
        case .message(let link): "message \(link.from.rawValue)>\(link.to.rawValue)"
        case .progress(let index, let link, let comparison, let value):
            "\(index.rawValue)-index \(link.from.rawValue)>\(link.to.rawValue) \(comparison.rawValue) \(value)"
        case .cut(let link): "cut \(link.from.rawValue)>\(link.to.rawValue)"
        case .answered(let key, nil): "answered get \(Word.quoted(key))"
        case .answered(let key, let value?): "answered set \(Word.quoted(key)) \(Word.quoted(value))"
        case .result(let isEqual, let name, let value):
            "result \(sign(isEqual)) \(name)" + (value.map { " " + Condition.quotedResult($0) } ?? "")
        case .acknowledged(let comparison, let count): "acked \(comparison.rawValue) \(count)"
        case .converged: "converged"
        case .stale: "stale"
        case .safe: "safe"
        case .linearizable: "linearizable"
        case .violation(let property): "violation \(property.rawValue)"
        case .not(.leader): "no leader"
        case .not(let condition): "not \(condition)"
        case .and(let one, let other): "\(one) and \(other)"
        }
    }

    private func sign(_ isEqual: Bool) -> String { isEqual ? "=" : "!=" }

    private static func quotedResult(_ value: [UInt8]) -> String {
        let text = Word.quoted(value)
        return followers.contains(text) ? "\"\(text)\"" : text
    }
}
