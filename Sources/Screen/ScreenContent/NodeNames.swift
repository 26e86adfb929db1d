import RaftCore
import RaftEvents

/// The names that a user has typed for the nodes, as sentences and answers use them.
package struct NodeNames: Hashable, Sendable {
    /// The names by the words that they replace, such as `n1`.
    private var names: [String: String] = [:]

    /// Leaves out the names that a sentence would turn into another node, a number or a role.
    package init(_ typed: [NodeID: String] = [:]) {
        for (node, name) in typed where !["leader", "follower", "added"].contains(name.lowercased()) {
            guard Int(name.first == "n" ? String(name.dropFirst()) : name) == nil else { continue }
            // As in the paper's Figure 7. A bare "a" would be read as a word.
            names["\(node)"] = name.count == 1 && name.first?.isLowercase == true ? "(\(name))" : name
        }
    }

    package var isEmpty: Bool { names.isEmpty }

    /// Replaces `n1`, `n2` and so on with the typed names. A word that has more than nodes and punctuation is the user's,
    /// such as `x←n1` or `n1.raft`, and so is text in quotes.
    ///
    /// - Parameter quotes: Other parts of the text that come from a user, such as `set x n1`. They stay as they are.
    package func put(into text: String, keeping quotes: [String] = []) -> String {
        guard !isEmpty else { return text }
        var result = ""
        var rest = text[...]
        while !rest.isEmpty {
            let quote = quotes.first { !$0.isEmpty && rest.hasPrefix($0) }?.count ?? NodeNames.lengthOfQuote(in: rest)
            let piece = rest.prefix(quote ?? max(1, rest.prefix { !" \":\n".contains($0) }.count))
            rest = rest.dropFirst(piece.count)
            // In `user:n1` and `n1:name`, the colon doesn't end a word.
            let isAtColon = result.last == ":" || rest.first == ":" && rest.dropFirst().first?.isWhitespace == false
            result += quote != nil || isAtColon ? String(piece) : renamed(piece) ?? String(piece)
        }
        return result
    }

    /// Returns the length of the quoted text or the entry `del KEY` with which a text begins; `nil` if it has neither.
    private static func lengthOfQuote(in text: Substring) -> Int? {
        if text.hasPrefix("del ") { return "del ".count + text.dropFirst("del ".count).prefix { $0 != " " }.count }
        guard text.first == "\"" else { return nil }
        var isEscaped = false
        let inside = text.dropFirst().prefix { letter in
            defer { isEscaped = letter == "\\" && !isEscaped }
            return letter != "\"" || isEscaped
        }
        return inside.count + 2
    }

    /// Returns a word such as `n1,n2` or `(n1's` with the typed names; `nil` if it has other parts.
    private func renamed(_ word: Substring) -> String? {
        var result = ""
        var rest = word.drop { $0 == "(" }
        let end = String(rest.reversed().prefix { ".,;?!)".contains($0) }.reversed())
        rest = rest.dropLast(end.count)
        let ending = (rest.hasSuffix("'s") ? "'s" : "") + end
        rest = rest.dropLast(ending.count - end.count)
        while !rest.isEmpty {
            let node = String(rest.prefix { !",–→".contains($0) })
            guard node.first == "n", UInt8(node.dropFirst()) != nil else { return nil }
            result += (names[node] ?? node) + rest.dropFirst(node.count).prefix(1)
            rest = rest.dropFirst(node.count + 1)
        }
        return word.prefix { $0 == "(" } + result + ending
    }
}
