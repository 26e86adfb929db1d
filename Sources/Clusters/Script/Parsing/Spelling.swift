/// Suggestions for misspelt names.
package enum Spelling {
    /// `; did you mean 'kill'?`, or `otherwise` if no name is similar.
    package static func hint(for word: String, among names: [String], otherwise: String = "") -> String {
        let distances = names.map { (name: $0, distance: distance(word, $0)) }
        guard let nearest = distances.min(by: { $0.distance < $1.distance }) else { return otherwise }
        return nearest.distance <= max(1, nearest.name.count / 3) ? "; did you mean '\(nearest.name)'?" : otherwise
    }

    /// The end of a sentence about `word`: the same hint, or a full stop.
    package static func end(for word: String, among names: [String]) -> String {
        hint(for: word, among: names, otherwise: ".")
    }

    /// The number of letters to insert, delete, replace or swap with their neighbour (Damerau–Levenshtein distance).
    private static func distance(_ one: String, _ other: String) -> Int {
        // A much longer word is no misspelling, and comparing it would take long.
        guard one.utf8.count <= 64 else { return .max }
        let (one, other) = (Array(one), Array(other))
        var rows = [Array(0...other.count)]
        for (i, letter) in one.enumerated() {
            var row = [i + 1]
            for (j, otherLetter) in other.enumerated() {
                var best = min(rows[i][j + 1] + 1, row[j] + 1, rows[i][j] + (letter == otherLetter ? 0 : 1))
                if i > 0, j > 0, letter == other[j - 1], one[i - 1] == otherLetter {
                    best = min(best, rows[i - 1][j - 1] + 1)
                }
                row.append(best)
            }
            rows.append(row)
        }
        return rows[one.count][other.count]
    }
}
