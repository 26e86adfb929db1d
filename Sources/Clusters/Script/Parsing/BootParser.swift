import KeyValue
import RaftCore
import RaftEvents

// Parses the initial content of a node's disk: `boot 1 term=3 vote=2 log=1,1:x=5,2`.

extension LineParser {
    /// Reads what follows `boot`.
    mutating func boot() throws(ScriptError) -> Boot {
        let node = try node()
        let column = column
        var term: Term?
        var vote: NodeID?
        var log: [Entry] = []
        while let token = take() {
            if let text = token.text(after: "term=") {
                term = try bootTerm(text, column: token.column + 5)
            } else if let text = token.text(after: "vote=") {
                vote = try self.node(text, column: token.column + 5)
            } else if let text = token.text(after: "log=") {
                log = try bootLog(text, column: token.column + 4)
            } else {
                throw ScriptError(
                    "unexpected '\(token.text)': use term=T, vote=M or log=1,1,2", column: token.column)
            }
        }
        guard let term else { throw ScriptError("term=T is missing", column: column) }
        if let last = log.last?.term, last > term {
            throw ScriptError("the log has an entry of term \(last), but the node's term is \(term)", column: column)
        }
        return Boot(node: node, term: term, vote: vote, log: log)
    }

    /// No cluster reaches this term, and a trace couldn't represent it.
    private static let termsEnd: UInt64 = 1_000_000_000_000

    private func bootTerm(_ text: String, column: Int) throws(ScriptError) -> Term {
        guard let number = UInt64(text), number < LineParser.termsEnd else {
            throw ScriptError("a term is a number of at most 12 digits, not '\(text)'", column: column)
        }
        return Term(number)
    }

    private func bootLog(_ text: String, column: Int) throws(ScriptError) -> [Entry] {
        var entries: [Entry] = []
        var column = column
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            guard let entry = LineParser.bootEntry(part) else {
                throw ScriptError("an entry is a term like 1, or 1:x=5, not '\(part)'", column: column)
            }
            if let last = entries.last, entry.term < last.term {
                throw ScriptError("the terms of a log can't decrease", column: column)
            }
            entries.append(entry)
            column += part.unicodeScalars.count + 1
        }
        return entries
    }

    /// `1`, or `1:x=5`; `nil` if `text` is invalid.
    private static func bootEntry(_ text: Substring) -> Entry? {
        let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        guard let number = UInt64(parts[0]), number > 0, number < termsEnd else { return nil }
        guard parts.count == 2 else { return Entry(term: Term(number), payload: .noop) }
        let sides = parts[1].split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard sides.count == 2, !sides[0].isEmpty else { return nil }
        let write = SessionCommand(.set(key: Bytes(sides[0].utf8), value: Bytes(sides[1].utf8)))
        return Entry(term: Term(number), payload: .command(write.encoded()))
    }
}

extension Token {
    /// The text after `prefix`; `nil` if the word is in quotes or begins differently.
    fileprivate func text(after prefix: String) -> String? {
        guard !isQuoted, text.hasPrefix(prefix) else { return nil }
        return String(text.dropFirst(prefix.count))
    }
}
