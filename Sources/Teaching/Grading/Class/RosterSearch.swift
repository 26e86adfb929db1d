/// Finds the students of a list in the names of files and folders.
struct RosterSearch {
    private let roster: Roster
    /// The words that most names at the top share, such as a year. They identify no student.
    private let common: Set<String>

    /// The largest number of words in a name or an address, and the smallest length of what is searched within a name.
    private static let wordsMax = 6
    private static let lengthMin = 4

    init(_ roster: Roster, topNames: Set<String>) {
        self.roster = roster
        let counts = Dictionary(
            topNames.flatMap { Set(RosterSearch.words(in: $0)) }.map { ($0, 1) }, uniquingKeysWith: +)
        common = Set(counts.filter { $0.value > 2 && 2 * $0.value > topNames.count }.keys)
    }

    /// Returns the students that a name certainly means. There are several if it names a group or its members.
    func owners(in name: String) -> [Int] {
        let name = HandedText.withoutEndings(name)
        let whole = roster.students(named: name)
        if whole.count == 1 { return whole }
        if whole.isEmpty, let members = roster.groups[Roster.key(name)] { return members }
        let all = RosterSearch.words(in: name)
        var words = all[...]
        var matches: [(students: [Int], range: Range<Int>)] = []
        while !words.isEmpty {
            let match = longestMatch(in: words)
            if let match { matches.append((match.students, words.startIndex..<words.startIndex + match.length)) }
            words = words.dropFirst(match?.length ?? 1)
        }
        // `Anna Maria Schmidt` may be Anna Schmidt's, and not Maria Schmidt's.
        func isStrayName(_ place: Int) -> Bool {
            all.indices.contains(place) && roster.nameWords.contains(all[place])
                && !matches.contains { $0.range.contains(place) }
        }
        let found = matches.filter { _, range in
            all[range].joined().contains(where: \.isNumber)
                || !isStrayName(range.lowerBound - 1) && !isStrayName(range.upperBound)
        }.map(\.students)
        // A name that several have is certain only with an ID beside it.
        return Set(found.filter { $0.count == 1 }.joined()).sorted()
    }

    /// Returns the students that the first words name.
    private func longestMatch(in words: ArraySlice<String>) -> (students: [Int], length: Int)? {
        for length in (1...min(words.count, RosterSearch.wordsMax)).reversed() {
            let key = words.prefix(length).joined()
            guard key.utf8.count >= RosterSearch.lengthMin, !words.prefix(length).allSatisfy(common.contains),
                // Two numbers, as in a date, aren't one ID.
                length == 1 || !key.allSatisfy(\.isNumber),
                let students = roster.students(withKey: key)
            else { continue }
            return (students, length)
        }
        return nil
    }

    /// Returns the words of a name without those that count attempts, as in `v2` or `(1)`.
    static func lastingWords(in name: String) -> [String] {
        words(in: HandedText.withoutEndings(name)).filter {
            !["v", "attempt", "final"].contains($0) && Int($0) ?? 10 > 9
        }
    }

    /// Returns the runs of letters and those of digits, in lowercase.
    private static func words(in name: String) -> [String] {
        var words: [String] = []
        var before: Character = " "
        for character in name.lowercased() {
            defer { before = character }
            guard character.isLetter || character.isNumber else { continue }
            let continues = character.isNumber ? before.isNumber : before.isLetter && !before.isNumber
            if continues { words[words.count - 1].append(character) } else { words.append(String(character)) }
        }
        return words.map(Roster.key)
    }
}
