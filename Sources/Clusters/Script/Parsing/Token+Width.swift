import ClusterControl
import RaftEvents

extension Token {
    /// Returns a line whose full-width characters are ASCII, except in keys, values and texts; `nil` if that changes
    /// nothing.
    static func narrowingSyntax(of line: String, knowsLaterWords: Bool) -> String? {
        guard line.utf8.contains(where: { $0 >= 0xe3 }), let tokens = try? all(in: line), let first = tokens.first
        else {
            return nil
        }
        let word = Typography.narrowed(first.name).lowercased()
        let name = knowsLaterWords || !Vocabulary.isLater(word) ? Vocabulary.name(of: word) : ""
        let keptCount =
            switch name {
            case "get", "del", "incr", "keys": 1
            case "set", "setnx": 2
            case "cas": 3
            case "say", "save", "screenshot", "record", "summary", "title": tokens.count
            default: 0
            }
        // In `value K = V` and `entry K = V`, the first and the third word that follow are data.
        let words = tokens.map { Typography.narrowed($0.name) }
        let data = words.indices.filter { ["value", "entry"].contains(words[$0]) }.flatMap { [$0 + 1, $0 + 3] }
        var scalars = Array(line.unicodeScalars)
        for (index, token) in tokens.enumerated() where index == 0 || index > keptCount {
            guard !token.isQuoted, !data.contains(index) else { continue }
            let narrow = Typography.narrowed(token.text).unicodeScalars
            scalars.replaceSubrange(token.column - 1..<token.column - 1 + narrow.count, with: narrow)
        }
        let result = String(String.UnicodeScalarView(scalars))
        return result == line ? nil : result
    }
}
