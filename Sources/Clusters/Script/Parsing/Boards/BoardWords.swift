import RaftCore

/// The words in a line of typed logs. A list in brackets or quotes is one word, and so is a row's name.
struct BoardWords {
    private(set) var all: [String] = []

    /// The first words of rows that aren't a node's log.
    static let headings = ["index", "idx", "logindex", "term", "terms", "down", "empty", "first"]
    private static let quotes = "\"'`“”‘’"

    /// - Parameter isRow: True if the line is one of several. It may then begin with a bullet, or a name without a colon.
    init(in line: Substring, isRow: Bool) {
        var rest = line.drop { $0.isWhitespace || "*•·\u{feff}".contains($0) }
        if isRow, rest.hasPrefix("- "), !BoardWords.isDownMark(rest.dropFirst().filter { !$0.isWhitespace }),
            rest.dropFirst().contains(where: { !$0.isWhitespace })
        {
            rest = rest.dropFirst(2)
        }
        if isRow { rest = BoardWords.withPlainName(rest) }
        rest = BoardWords.joiningName(rest)
        split(rest)
        if isRow, let first = all.first, !first.contains("="), !first.hasSuffix(":"), BoardWords.isLabel(first + ":"),
            first.first?.isLetter == true
        {
            all[0] += ":"
        }
    }

    /// Makes one word of a name such as `Follower 1:`. A word before a whole name, as in `logs S1:`, is no part of it.
    private static func joiningName(_ row: Substring) -> Substring {
        let name = row.prefix { $0.isLetter || $0.isNumber || $0 == " " }
        let (words, rest) = (name.split(separator: " "), row.dropFirst(name.count))
        guard name.first?.isLetter == true, words.count == 2, rest.first == ":" else { return row }
        if ["log", "logs"].contains(words[0].lowercased()), words[1].first?.isLetter == true { return words[1] + rest }
        guard isLabel(String(words[1])) else { return words[0] + words[1] + rest }
        return ["server", "node", "follower"].contains(words[0].lowercased()) ? words[1] + rest : row
    }

    /// Rewrites `A = 1 2` as `A: 1 2`, and `A (down): 1 2` as `A: 1 2 down`.
    private static func withPlainName(_ row: Substring) -> Substring {
        let name = row.prefix { $0.isLetter || $0.isNumber || $0 == " " }
        let (label, rest) = (name.filter { $0 != " " } + ":", row.dropFirst(name.count))
        guard name.first?.isLetter == true, isLabel(label) else { return row }
        if name.last == " ", rest.hasPrefix("= ") { return label + rest.dropFirst() }
        let remark = rest.dropFirst().prefix { $0 != ")" }
        guard rest.hasPrefix("(\(remark)):"), let marks = marks(forRemark: String(remark)) else { return row }
        // Options may follow the last row's log.
        let words = rest.dropFirst(remark.count + 3).split(separator: " ").map { String($0) }
        let log = words.prefix { !$0.contains("=") }
        return ([label] + log + marks + words.dropFirst(log.count)).joined(separator: " ")[...]
    }

    /// Returns the marks for a remark after a name; `nil` if it is unknown. Of the roles, only the leader's matters.
    static func marks(forRemark remark: String) -> [String]? {
        switch remark.lowercased() {
        case "follower", "candidate": []
        case "leader": ["leader"]
        case "down", "crashed", "dead": ["down"]
        default: nil
        }
    }

    /// True if a name has a remark in parentheses, which would be read as the name of another node.
    static func hasRemark(_ words: [String]) -> Bool {
        zip(words, words.dropFirst()).contains { name, next in
            isLabel(name) && name.first != "(" && next.first == "(" && (next.hasSuffix("):") || !next.contains(")"))
        }
    }

    private mutating func split(_ line: Substring) {
        var word = ""
        var isInList = false
        func endWord() {
            if !word.isEmpty { all.append(word) }
            word = ""
        }
        for (index, letter) in zip(line.indices, line) {
            let isTuple = letter == "(" && isList(line[index...].dropFirst().prefix { $0 != ")" })
            let opens = "[{".contains(letter) || isTuple || !isInList && BoardWords.quotes.contains(letter)
            if opens || "]}".contains(letter) || isInList && (letter == ")" || BoardWords.quotes.contains(letter)) {
                if isInList, !opens { word = BoardWords.list(word) } else if isInList { word = "" }
                endWord()
                isInList = opens
            } else if isInList {
                word.append(letter)
            } else if letter.isWhitespace || letter == "|" {
                if !["server", "node"].contains(word.lowercased()) { endWord() }
            } else if !word.isEmpty || letter != "," && letter != ":" {
                word.append(letter)
                if letter == ":" { endWord() }
            }
        }
        if isInList { word = BoardWords.list(word) }
        endWord()
    }

    /// Returns true for the inside of `(1, 2)`. A single number in parentheses names a row, unless the row has a name.
    private func isList(_ text: Substring) -> Bool {
        let followsName = all.count == 1 && all[0].hasSuffix(":")
        return text.first?.isNumber == true && (followsName || text.contains { $0 == "," || $0 == " " })
    }

    /// Returns the inside of brackets as in `1,1,2`.
    private static func list(_ text: String) -> String {
        let terms = text.split { $0.isWhitespace || $0 == "," || $0 == "|" }
        return terms.isEmpty ? "-" : terms.joined(separator: ",")
    }

    /// Returns true for a row's name, such as `S1`, `(a)`, `2.` or `Alice:`.
    static func isLabel(_ word: String) -> Bool {
        let name = word.lowercased().filter { !"():.".contains($0) }
        let isNumbered = name.last?.isNumber == true && ["s", "n", "server", "node"].contains(String(name.dropLast()))
        let isNamed = word.hasSuffix(":") && name.first?.isLetter == true && !headings.contains(name)
        return isNumbered || isNamed || name.count == 1 && word.count > 1
    }

    static func isLeaderMark(_ word: String) -> Bool { ["leader", "(leader)", "★"].contains(word.lowercased()) }

    static func isEmptyMark(_ word: String) -> Bool { ["-", "–", "—", "empty", "(empty)"].contains(word.lowercased()) }

    static func isDownMark(_ word: String) -> Bool { ["down", "(down)"].contains(word.lowercased()) }
}
