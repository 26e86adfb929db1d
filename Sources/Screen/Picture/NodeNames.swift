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

    /// Replaces `n1`, `n2` and so on with the typed names.
    ///
    /// - Parameter quotes: Parts of the text that come from a user, such as `set x n1`. They stay as they are.
    package func put(into text: String, keeping quotes: [String] = []) -> String {
        guard !isEmpty else { return text }
        var result = ""
        var rest = text[...]
        while !rest.isEmpty {
            let quote = quotes.first { !$0.isEmpty && rest.hasPrefix($0) }
            let word = rest.prefix { $0.isLetter || $0.isNumber || "/_".contains($0) }
            let piece = quote ?? String(word.isEmpty ? rest.prefix(1) : word)
            result += quote ?? names[piece] ?? piece
            rest = rest.dropFirst(piece.count)
        }
        return result
    }
}
