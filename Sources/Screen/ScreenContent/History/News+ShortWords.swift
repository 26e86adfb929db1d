import RaftCore

// The shorter wordings of a line, for a window in which it can't wrap. They leave out whole clauses from its end, so
// each is still a true sentence.
extension News {
    /// The beginnings of the clauses that a sentence can do without.
    private static let optionalClauses = [
        ". ", ": ", ", but ", ", so ", ", and ", ", as ", ", including ", ", which ", ", to ", ", with ", ", last ",
        ", from ", ", its ", " once ", " with only ", " on its way ",
    ]

    /// The text in several lengths, the longest first.
    var wordings: [String] {
        var wordings = [text]
        switch self {
        case .won(let node, let term, let voters) where !voters.isEmpty:
            wordings.append("\(node) won term \(term) with \(voters.inWords).")
        case .committed(let node, _, let entry, let copies?, _) where copies.yes != [node]:
            return wordings + [
                "\(node) committed \(entry): \(copies.yes.inWords) had it.", "\(node) committed \(entry).",
            ]
        case .askedForPreVotes(let node): return wordings + ["\(node) asked: can I win?"]
        case .checkedLeadership(let node, _): return wordings + ["\(node) asked: do I still lead?"]
        case .skipped(let node, _): return wordings + ["\(node) skipped a rule."]
        case .fault(.healedSome(_, let rest?)):
            return wordings + ["\(rest.were) left cut.", "\(rest.brief.were) left cut."]
        case .command: return wordings + ["A command was given."]
        default: break
        }
        return wordings + News.beginnings(of: text, keeping: quotes)
    }

    /// True if the line stands for similar news from a span of time.
    var isRun: Bool {
        switch self {
        case .calls, .elections, .commits: true
        case .campaignedInVain(let lost): lost.count > 1
        default: false
        }
    }

    /// Returns the text up to each optional clause, the longest first. A user's words are never split.
    private static func beginnings(of text: String, keeping quotes: [String]) -> [String] {
        var beginnings: [String] = []
        var rest = text[...]
        var isInQuotes = false
        while let letter = rest.first {
            if !isInQuotes, optionalClauses.contains(where: { rest.hasPrefix($0) }) {
                beginnings.append(text[..<rest.startIndex] + ".")
            }
            let quote = quotes.first { !$0.isEmpty && rest.hasPrefix($0) }
            if quote == nil, letter == "\"" { isInQuotes.toggle() }
            rest = rest.dropFirst(quote?.count ?? 1)
        }
        return beginnings.reversed()
    }
}
