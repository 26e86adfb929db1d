// Finds questions by their words and synonyms. A word that few questions have counts more.

extension FrequentQuestion {
    /// Returns the questions that share a word with `query`, the best first; all of them if it has no word yet. A
    /// question's number alone puts that question first.
    package static func matching(_ query: String) -> [FrequentQuestion] {
        let wanted = words(in: query)
        guard !wanted.isEmpty else { return all }
        var scores = all.map { Int(query) == $0.number ? Double(all.count) : 0 }
        for word in Set(wanted) {
            let found = vocabularies.indices.filter { vocabularies[$0].contains { matches(word, $0) } }
            for index in found {
                let isInText = ownWords[index].contains { matches(word, $0) }
                scores[index] += 1 / Double(found.count).squareRoot() + (isInText ? bonusOverSynonym : 0)
            }
        }
        return all.indices.filter { scores[$0] > 0 }.sorted { (scores[$1], $0) < (scores[$0], $1) }.map { all[$0] }
    }

    /// Decides between equal scores, in favour of a question whose own text has the word.
    private static let bonusOverSynonym = 0.01

    private static let ownWords = all.map { words(in: $0.text) }
    private static let vocabularies = all.map { words(in: $0.text + " " + $0.synonyms) }

    /// Words that say nothing about a question's topic.
    private static let fillers = Set(
        """
        a an the is are be of to in on at by for with and or if it its i we you my do does doesn can t s what why when \
        who how there that this happens raft
        """.split(separator: " ").map { String($0) })
    private static let numerals = ["2": "two", "3": "three", "4": "four", "5": "five", "6": "six", "8": "eight"]

    private static func words(in text: String) -> [String] {
        text.lowercased().split { !$0.isLetter && !$0.isNumber }.map { numerals[String($0)] ?? String($0) }
            .filter { !fillers.contains($0) }
    }

    /// Whether a typed word is the beginning of a known one, or another form of it: `persisted` and `persistent`.
    private static func matches(_ typed: String, _ known: String) -> Bool {
        let shared = zip(typed.utf8, known.utf8).prefix { $0 == $1 }.count
        let rest = typed.utf8.count - shared
        return rest == 0 || rest <= 4 && (shared >= 6 || shared >= 4 && shared >= known.utf8.count - 1)
    }
}
