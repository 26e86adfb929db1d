/// The students of a course: a list with a name in each line, or a table as courses' systems export it.
struct Roster {
    struct Student {
        var name: String
        /// Its index in the table's rows.
        var row: Int
        /// Its numbers, user names and mail addresses. The first one is shown.
        var ids: [String]
        /// The IDs that identify it alone: Moodle's own, and long ones. Short ones may be another system's.
        var sureIDs: Set<String>
        /// Its number in Moodle's grading worksheet.
        var participant: String?
        var isLate: Bool
        /// The cell in a column with a title such as Group.
        var group: String?
    }

    let table: RosterTable
    private(set) var students: [Student] = []
    /// The students by the forms in which a file can have their names, as ``key(_:)`` returns them: as written, in
    /// another order, and in a part such as the last name.
    private var written: [String: [Int]] = [:]
    private var turned: [String: [Int]] = [:]
    /// The students by any two words of their names. That is too little for a match, but enough for a doubt.
    private var resembling: [String: [Int]] = [:]
    /// The students by their first and last names, without those in between.
    private var shortened: [String: [Int]] = [:]
    private var partial: [String: [Int]] = [:]
    /// The words of all names.
    private(set) var nameWords: Set<String> = []
    /// The students by the cells that can name their groups.
    private(set) var groups: [String: [Int]] = [:]
    private(set) var identified: [String: [Int]] = [:]

    init(_ text: String) {
        table = RosterTable(text)
        for row in table.studentRows { add(row) }
    }

    private mutating func add(_ row: Int) {
        let all = table.cells(of: row)
        func cells(_ columns: [Int]) -> [String] {
            columns.filter { $0 < all.count }.map { all[$0] }.filter { !$0.isEmpty }
        }
        let numbers = all.filter { Int($0) != nil }
        let mails = all.filter { $0.contains("@") && !$0.contains(" ") }
        let texts = all.filter { !$0.isEmpty && !(numbers + mails).contains($0) }
        let participant = table.isMoodleWorksheet ? RosterTable.participant(in: all[0])?.number : nil
        let own = table.hasTitles ? cells(table.idColumns) : numbers
        let ids = [participant].compactMap { $0 } + own.map { String($0.split(separator: " ").last ?? "") }
        let name = (table.hasTitles ? cells(table.nameColumns) : Array(texts.prefix(2))).joined(separator: " ")
        guard let shown = name.isEmpty ? (own + mails).first : name else { return }
        let index = students.count
        students.append(
            Student(
                name: shown, row: row, ids: ids + mails,
                sureIDs: Set((ids + mails).filter { $0 == participant || $0.count >= 5 || Int($0) == nil }),
                participant: participant,
                isLate: cells(table.columns(titled: ["status"])).contains {
                    RosterTable.words(in: $0).contains("late")
                },
                group: cells(table.titledGroupColumns).first
            ))
        let parts = name.split { $0 == " " || $0 == "," }
        let orders = parts.indices.map { (parts[$0...] + parts[..<$0]).joined() }
        // A file may leave out the middle names.
        let ends = parts.count > 2 ? [parts[0] + parts[parts.count - 1], parts[parts.count - 1] + parts[0]] : []
        written.add(index, for: [name] + mails + mails.map { String($0.prefix { $0 != "@" }) } + ids)
        turned.add(index, for: orders)
        shortened.add(index, for: ends.map(String.init))
        resembling.add(
            index, for: parts.prefix(6).flatMap { one in parts.prefix(6).filter { $0 != one }.map { "\(one)\($0)" } })
        nameWords.formUnion(parts.map(Roster.key))
        partial.add(index, for: table.hasTitles ? cells(table.nameColumns) : texts)
        groups.add(index, for: cells(table.groupColumns))
        identified.add(index, for: ids + mails)
    }

    /// Returns the letters and digits of a name in lowercase, without accents.
    static func key(_ name: some StringProtocol) -> String {
        name.lowercased().filter { $0.isLetter || $0.isNumber }.map { letter in
            guard !letter.isASCII, let scalar = letter.unicodeScalars.first else { return String(letter) }
            // Such as LATIN SMALL LETTER E WITH ACUTE.
            let words = scalar.properties.name?.split(separator: " ") ?? []
            let isLatin = words.count > 3 && words[0] == "LATIN" && words[3].count == 1
            return isLatin ? words[3].lowercased() : letter == "ß" ? "ss" : String(letter)
        }.joined()
    }

    /// Returns the students that a whole name can mean.
    func students(named name: String) -> [Int] {
        let key = Roster.key(name)
        return Set((students(withKey: key) ?? []) + (partial[key] ?? [])).sorted()
    }

    /// Returns all students that an ID or a full name can mean. No order of a name's words is likelier than another.
    func students(withKey key: String) -> [Int]? {
        let found = [written, turned, shortened].flatMap { $0[key] ?? [] }
        return found.isEmpty ? nil : Set(found + (resembling[key] ?? [])).sorted()
    }

    /// Returns true if a student has both the name and the ID, or an ID that is certain.
    func has(name: String, id: String) -> Bool {
        identified[Roster.key(id)]?.contains { students[$0].sureIDs.contains(id) || students(named: name).contains($0) }
            ?? false
    }

    /// Returns a student's submission without files.
    func submission(of index: Int) -> Submission {
        let student = students[index]
        return Submission(name: student.name, id: student.ids.first ?? "", isMarkedLate: student.isLate, listed: index)
    }
}

extension [String: [Int]] {
    fileprivate mutating func add(_ student: Int, for names: [String]) {
        // German systems write ü as ue.
        let spelled = names.map {
            $0.lowercased().replacing("ä", with: "ae").replacing("ö", with: "oe").replacing("ü", with: "ue")
        }
        for key in Set((names + spelled).map(Roster.key)) where !key.isEmpty { self[key, default: []].append(student) }
    }
}
