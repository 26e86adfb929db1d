import KeyValue
import RaftEvents

// The errors for a `set` whose value isn't one word.
//
// An error proposes a command that stores the text as it was typed. So the value is copied from the line itself,
// because its words lack their spaces and quotes.

extension LineParser {
    /// The longest proposal, in bytes. A longer one would be cut in the error.
    private static let proposalMax = 300
    /// The number of words in `nx via 2 as bob retry &`.
    private static let suffixWordsMax = 7

    /// Returns the error for the words that follow a key.
    func errorInValue(of key: Token, ifAbsent: Bool) -> ScriptError {
        let words = rest
        // In `n2 set x`, the words that are left come from the beginning of the line.
        guard let first = words.first, first.column > key.column else {
            return ScriptError("a value is missing", column: endColumn)
        }
        if let error = unsupportedOption(hasValue: false) { return error }
        let suffixStart =
            words.indices.dropFirst().suffix(LineParser.suffixWordsMax).first {
                words[$0].beginsSuffix && skipping($0).areSuffixes(after: first)
            }
            ?? words.count
        var value = text(in: first.column..<words[suffixStart - 1].end)
        if words.contains(where: { $0.hasStrayQuote }) { value = value.withoutFailedQuoting }
        var parser = skipping(suffixStart)
        do {
            let command = try parser.call(.set(key.bytes, to: Bytes(value.utf8), ifAbsent: ifAbsent))
            guard let flaw else {
                return proposal(of: command, because: "a value with spaces needs quotes", column: skipping(1).column)
            }
            let mistake = flaw.message.prefix { $0 != ":" }
            return proposal(of: command, because: "\(mistake); to store this text", column: flaw.column)
        } catch {
            return error
        }
    }

    /// The error for an option of Redis's SET among the remaining words; `nil` if they have none.
    ///
    /// - Parameter hasValue: False if the first of these words begins the value.
    func unsupportedOption(hasValue: Bool) -> ScriptError? {
        let words = rest
        for (index, word) in words.enumerated() {
            let next = words.dropFirst(index + 1).first
            let hasAmount = next?.text.first?.isNumber == true
            let isCapitals = word.name == word.name.uppercased()
            let followsValue = index > 0 || hasValue
            let message: String
            switch Typography.narrowed(word.name).uppercased() {
            case "EX" where hasAmount || isCapitals, "PX" where hasAmount || isCapitals, "EXAT", "PXAT", "KEEPTTL":
                let option = word.text + (hasAmount ? " \(next?.text ?? "")" : "")
                message = "\(option) sets an expiry, and keys don't expire here: leave it out"
            case "XX" where followsValue && (isCapitals || next == nil):
                message = "there is no option \(word.text): cas writes only to a key that exists"
            case "GET" where followsValue && isCapitals:
                message = "there is no option GET: read the old value with get"
            default: continue
            }
            return ScriptError(message, column: word.column, isAboutValue: true)
        }
        return nil
    }

    /// Whether the remaining words are a call's suffixes, and not part of its value. In `meet us at 5`, they aren't.
    private func areSuffixes(after value: Token) -> Bool {
        var parser = self
        guard let word = parser.take(), word.column > value.column else { return true }
        guard word.name == "via", let node = parser.next else {
            parser = self
            return (try? parser.call(.write(.set(key: [], value: [])))) != nil
        }
        let isTyped = text(in: word.column..<word.end).lowercased() == "via"
        return node.isNode && (isTyped || node.name.hasPrefix("n"))
    }

    private func proposal(of command: ClientCommand, because reason: String, column: Int) -> ScriptError {
        let line = command.description
        let advice =
            line.utf8.count <= LineParser.proposalMax ? line : #"put it between " and ", and write \" and \\ inside"#
        return ScriptError("\(reason): \(advice)", column: column, isAboutValue: true)
    }
}

extension String {
    /// The text that a user meant with `"{"a":1}"` or `{\"a\":1}`.
    fileprivate var withoutFailedQuoting: String {
        let scalars = Array(unicodeScalars)
        let isEnclosed = scalars.count > 1 && scalars.first == "\"" && scalars.last == "\""
        let inner = isEnclosed ? Array(scalars.dropFirst().dropLast()) : scalars
        let quotes = inner.indices.filter { inner[$0] == "\"" }
        // If only some quotes have a backslash, it is part of the text, as in a JSON string.
        let areAllEscaped = quotes.allSatisfy { $0 > 0 && inner[$0 - 1] == "\\" }
        let dropped = Set(areAllEscaped ? quotes.map { $0 - 1 } : [])
        return String(String.UnicodeScalarView(inner.indices.filter { !dropped.contains($0) }.map { inner[$0] }))
    }
}
