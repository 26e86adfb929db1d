/// The first cell of a table's row, read as a node's name.
struct RowName {
    /// The name without a bullet, a colon or a remark, such as `Machine 1`.
    private(set) var text: String
    /// The words in parentheses after the name, such as `leader`.
    private(set) var remark: String?
    /// True if the name ends with a colon, which says that the row is a node's.
    let isCertain: Bool

    /// The characters that separate a typed row's name from its entries, besides spaces.
    private static let openers = ",;|<[{(\"'`“‘"

    /// Returns `nil` for a cell that has entries, such as `S1: 1` or `Alice [1`.
    init?(_ cell: String) {
        isCertain = cell.hasSuffix(":")
        text = String(cell.dropLast(isCertain ? 1 : 0).drop { "-*•· ".contains($0) })
        if text.hasSuffix(")"), let start = text.dropFirst().lastIndex(of: "(") {
            let inside = text[start...].dropFirst().dropLast()
            guard inside.first?.isLetter == true else { return nil }
            remark = String(inside)
            text = Spreadsheet.trimmed(String(text[..<start]))
        } else if let space = text.lastIndex(of: " ") {
            let (name, last) = (String(text[..<space]), String(text[space...].dropFirst()))
            // In `Old leader`, the last word is part of the name.
            if BoardWords.isDownMark(last) || BoardWords.isLeaderMark(last) && BoardWords.isLabel(name) {
                (text, remark) = (name, BoardWords.isDownMark(last) ? "down" : "leader")
            }
        }
        let words = text.split { $0 == " " || RowName.openers.contains($0) }
        let endsLikeLog = words.dropFirst().last.map { ["-", "]", "}", "empty"].contains($0) } ?? false
        let hasList = zip(text, text.dropFirst()).contains { RowName.openers.contains($0) && $1.isNumber }
        let hasTwoNumbers = zip(words, words.dropFirst()).contains { RowName.endsWithNumber($0) && Int($1) != nil }
        // The port in `localhost:8001` is too large for a term.
        let hasColon = text.split(separator: ":").dropFirst().contains { Int($0) ?? 0 < 100 }
        if words.isEmpty || endsLikeLog || hasList || hasTwoNumbers || hasColon { return nil }
    }

    private static func endsWithNumber(_ word: Substring) -> Bool {
        word.filter { !").".contains($0) }.last?.isNumber == true || word.first == "(" && word.last == ")"
    }

    /// True if the cell is a name even in a table without a header, where a number would be an entry.
    var isWord: Bool {
        let isMark = BoardWords.isDownMark(text) || text.lowercased() == "empty"
        return text.contains { $0.isLetter } && !isMark || BoardWords.isLabel(text + (isCertain ? ":" : ""))
    }

    /// The name as one word, as commands take it.
    var word: String {
        let plain = text.filter { !" ()".contains($0) }
        if Int(text) != nil, !isCertain { return "n" + text }
        return plain.isEmpty ? text : String(plain.dropLast(plain.hasSuffix(".") ? 1 : 0))
    }

    /// The two parts of a name such as `Machine 1`, which may also be a typed name and its first entry.
    var parts: (stem: String, term: UInt8)? {
        guard !isCertain, let space = text.lastIndex(of: " "), let term = UInt8(text[space...].dropFirst()) else {
            return nil
        }
        return (String(text[..<space]), term)
    }

    /// The form that a name shares with others of its series: `s#` for `S1`, `?` for `(a)`, and `?!` for `A`.
    var pattern: String {
        let letters = word.lowercased()
        if isLetter { return word == letters ? "?" : "?!" }
        return letters.filter { !$0.isNumber } + (letters.contains { $0.isNumber } ? "#" : "")
    }

    /// True for a name such as `S1` or `A`.
    var isShort: Bool {
        let plain = word.filter { $0.isLetter || $0.isNumber }
        return isLetter || BoardWords.isLabel(plain) && plain.count > 1
    }

    private var isLetter: Bool { word.count == 1 && word.first?.isLetter == true }

    /// True for a name such as `Candidate` or `Old leader`.
    var hasRole: Bool { text.split(separator: " ").contains { BoardWords.marks(forRemark: String($0)) != nil } }

    /// True if the name itself says that its row is a node's.
    var isNode: Bool { isCertain || remark != nil || BoardWords.isLeaderMark(text) }

    /// Returns true if the other names form a series, such as S1 to S3, to which this one doesn't belong.
    func standsOut(from others: [RowName]) -> Bool {
        let patterns = others.filter { !BoardWords.isLeaderMark($0.text) }.map { $0.pattern }
        guard !isNode, let common = patterns.first, common != pattern else { return false }
        return patterns.allSatisfy { $0 == common }
            && (patterns.count > 1 || common.hasPrefix("?") || common.hasSuffix("#"))
    }
}
