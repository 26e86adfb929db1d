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

    /// Returns a claim's text and its short text.
    package func texts(of claim: Picture.Claim) -> (long: String, short: String) {
        let quotes = isEmpty ? [] : claim.quotes
        return (put(into: claim.text, keeping: quotes), put(into: claim.shortText, keeping: quotes))
    }
}

extension Picture.Claim {
    fileprivate var quotes: [String] {
        switch self {
        case .staleRead(let call): [call.request]
        // The evidence can quote any keys and values.
        case .violation(let words, _), .waitsForCopies(let words, _, _, _, _), .waitsForNode(let words, _),
            .waitsForLeader(let words), .waitsForConfirmation(let words, _, _), .removed(_, let words):
            [words]
        case .fate(let fate): [fate.name]
        case .news(let news): news.quotes
        default: []
        }
    }
}

extension News {
    fileprivate var quotes: [String] {
        switch self {
        case .sends(_, _, let words), .stored(_, let words, _), .retried(_, let words), .askedAgain(_, let words),
            .committed(_, _, let words, _, _), .committedOlder(_, _, let words),
            .overwritten(_, let words?, _), .clientOfOverwritten(let words, _), .lost(let words, _, _, _),
            .step(.got(_, let words, _)), .step(.unread(_, let words, _)):
            [words]
        case .fate(let fate): [fate.name]
        case .answered(_, let request, let result, let write):
            [request.abridged.line.brief, ": " + result.words.brief, write?.abridged.line.brief ?? ""]
        default: []
        }
    }
}
