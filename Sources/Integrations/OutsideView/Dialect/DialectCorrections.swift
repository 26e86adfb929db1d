/// The parts of a ``Dialect`` that the user states. They replace what would be inferred.
package struct DialectCorrections: Sendable {
    /// The kind of each type of requests; `nil` for a type that isn't Raft's.
    private(set) var kinds: [String: RequestKind?] = [:]
    /// The meanings of fields, by type and field; `nil` for a field without one.
    private(set) var meanings: [String: [String: MessageSchema.Meaning?]] = [:]
    private(set) var origins: [MessageSchema.Meaning: Int] = [:]
    private(set) var commitExcess: Int?
    private(set) var yes: Set<AnswerSigns.Sign> = []

    /// A line that can't be read.
    package struct Mistake: Error, CustomStringConvertible {
        package let description: String
    }

    /// The fields that have a value of their own for an empty log.
    static let counted: [MessageSchema.Meaning] = [.lastIndex, .previousIndex, .commit]
    private static let numbers = -1...1_000

    package init() {}

    /// Reads lines such as those of ``Dialect/lines``.
    package init(parsing text: String) throws(Mistake) {
        let lines = text.drop { $0 == "\u{feff}" }.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (index, line) in lines.enumerated() {
            do { try add(DialectCorrections.words(in: line)) } catch {
                throw Mistake(description: "line \(index + 1): \(error)")
            }
        }
    }

    private mutating func add(_ words: [String]) throws(Mistake) {
        switch (words.first, words.count) {
        case (nil, _): break
        case ("type", 3): kinds[words[1]] = .some(try choice(words[2], among: RequestKind.allCases, or: "other"))
        case ("field", 4):
            let meaning = try choice(words[3], among: MessageSchema.Meaning.allCases, or: "none")
            meanings[words[1], default: [:]][words[2]] = .some(meaning)
        case ("empty", 3):
            guard let meaning = try choice(words[1], among: DialectCorrections.counted, or: nil) else { return }
            origins[meaning] = try number(words[2])
        case ("commit-excess", 2): commitExcess = max(0, try number(words[1]))
        case ("yes", 2): yes.insert(AnswerSigns.Sign(type: words[1]))
        default:
            throw Mistake(
                description: "write type TYPE KIND, field TYPE FIELD MEANING, empty MEANING NUMBER, "
                    + "commit-excess NUMBER or yes TYPE")
        }
    }

    /// Returns the choice that a word names; `nil` for the word `nothing`.
    private func choice<Choice: RawRepresentable<String>>(
        _ word: String, among choices: [Choice], or nothing: String?
    ) throws(Mistake) -> Choice? {
        if word == nothing { return nil }
        if let choice = choices.first(where: { $0.rawValue == word }) { return choice }
        let names = choices.map(\.rawValue) + [nothing].compactMap { $0 }
        throw Mistake(description: "'\(word)' is unknown here: use one of \(names.joined(separator: ", "))")
    }

    private func number(_ word: String) throws(Mistake) -> Int {
        if let number = Int(word), DialectCorrections.numbers.contains(number) { return number }
        throw Mistake(description: "'\(word)' is not a number from -1 to \(DialectCorrections.numbers.upperBound)")
    }

    /// Returns the words before a comment. Text in double quotes is one word.
    private static func words(in line: Substring) -> [String] {
        var words: [String] = []
        for (index, part) in line.split(separator: "\"", omittingEmptySubsequences: false).enumerated() {
            guard index % 2 == 0 else {
                words.append(String(part))
                continue
            }
            words += part.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).map(String.init)
            if part.contains("#") { break }
        }
        return words
    }
}
