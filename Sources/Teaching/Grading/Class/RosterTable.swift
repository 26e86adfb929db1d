import Script

/// The cells of a class list as they were written, and the meaning of its columns.
struct RosterTable {
    let rows: [[String]]
    let divider: Character
    /// The row with the titles; `nil` in a plain list.
    private(set) var headingRow: Int?
    private(set) var nameColumns: [Int] = []
    private(set) var idColumns: [Int] = []
    /// True for Moodle's grading worksheet in any language. Its rows begin with a word and a participant's number.
    private(set) var isMoodleWorksheet = false

    private static let nameTitles: Set = [
        "name", "student", "surname", "firstname", "lastname", "fullname", "nom", "prénom", "vorname", "nachname",
        "nombre", "apellido", "apellidos", "nome", "cognome", "sobrenome", "naam", "voornaam", "achternaam", "имя",
        "фамилия", "姓名", "氏名",
    ]
    /// Words that can accompany such a title.
    private static let nameAttributes: Set = [
        "full", "first", "last", "given", "family", "s", "vollständiger", "complet", "completo", "de", "famille",
        "volledige", "полное",
    ]
    private static let idTitles: Set = [
        "id", "sid", "identifier", "number", "username", "login", "matrikelnummer", "anmeldename", "identifiant",
        "identificador", "matricule", "matricola",
    ]
    private static let groupTitles: Set = ["group", "groups", "team", "gruppe", "groupe", "grupo", "gruppo", "groep"]

    init(_ text: String) {
        divider = Spreadsheet.divider(in: text)
        rows = Spreadsheet.verbatimRows(in: text)
        let prefixes = Set(rows.indices.dropFirst().map { RosterTable.participant(in: cells(of: $0)[0])?.word })
        isMoodleWorksheet =
            prefixes.count == 1 && !prefixes.contains(nil) && rows[0].count > 2
            && !rows[0][0].contains(where: \.isNumber)
            && hasMoodlesForm
        // A title of the course can come before the headings.
        headingRow =
            isMoodleWorksheet ? 0 : rows.indices.prefix(5).first { cells(of: $0).contains(where: RosterTable.isName) }
        if headingRow == nil, rows.count > 1, !hasID(0), rows.indices.dropFirst().allSatisfy(hasID) { headingRow = 0 }
        nameColumns = titles.indices.filter { RosterTable.isName(titles[$0]) }
        idColumns = titles.indices.filter { !RosterTable.idTitles.isDisjoint(with: RosterTable.words(in: titles[$0])) }
        guard isMoodleWorksheet else {
            if hasTitles, !isCanvasGradebook { findIDsByValues() }
            return
        }
        idColumns = [0] + idColumns.filter { $0 > 0 }
        // In anonymous grading, the second column is the status, which many rows share.
        let second = studentRows.compactMap { cells(of: $0).dropFirst().first }
        if nameColumns.isEmpty, 2 * Set(second).count > second.count, !columns(titled: ["status"]).contains(1) {
            nameColumns = [1]
        }
    }

    /// False for a teacher's own table that begins with `Section 1`. In an unknown language, it takes all of Moodle's
    /// columns, with one maximum such as `100.00`.
    private var hasMoodlesForm: Bool {
        if ["partic", "partec", "teilnehm", "deelnem", "участник"].contains(
            where: cells(of: 1)[0].lowercased().hasPrefix)
        {
            return true
        }
        return Set(rows.map { $0[0] }).count == rows.count
            && rows[0].indices.dropFirst(3).dropLast(2).contains { column in
                let cells = Set(rows.dropFirst().map { $0.dropFirst(column).first ?? "" })
                return cells.count == 1 && cells.allSatisfy { $0.hasSuffix(".00") || $0.hasSuffix(",00") }
            }
    }

    /// A title such as `Group number` can mislead, and one such as `NetID` is unknown. IDs differ from row to row.
    private mutating func findIDsByValues() {
        let names = studentRows.map { row in
            nameColumns.flatMap { RosterTable.words(in: rows[row].dropFirst($0).first ?? "") }
        }
        func isID(_ cell: String, of name: [String]) -> Bool {
            guard cell.allSatisfy({ $0.isLetter || $0.isNumber || ".-_".contains($0) }) else { return false }
            guard cell.contains(where: \.isLetter) else { return cell.count(where: \.isNumber) >= 5 }
            return cell.contains(where: \.isNumber)
                || name.contains { cell.firstRange(of: Roster.key($0).prefix(4)) != nil }
        }
        let others = titles.indices.filter { !nameColumns.contains($0) && !titledGroupColumns.contains($0) }
        idColumns = others.filter {
            idColumns.contains($0) && 2 * Set(values(in: $0)).count >= values(in: $0).count { !$0.isEmpty }
        }
        for column in others where !idColumns.contains(column) {
            let cells = values(in: column).filter { !$0.isEmpty }
            // A column such as Partner has the IDs of other rows.
            let isNew = Set(cells).subtracting(idColumns.flatMap(values)).count == cells.count
            if isNew, 2 * zip(values(in: column), names).count(where: isID) > names.count { idColumns.append(column) }
        }
    }

    func values(in column: Int) -> [String] {
        studentRows.map { Spreadsheet.trimmed(rows[$0].dropFirst(column).first ?? "") }
    }

    /// Returns the cells of a row, with single spaces.
    func cells(of row: Int) -> [String] { rows[row].map(Spreadsheet.trimmed) }

    var titles: [String] { headingRow.map(cells) ?? [] }

    /// True if the titles show where the names or the IDs are.
    var hasTitles: Bool { !nameColumns.isEmpty || !idColumns.isEmpty }

    /// True for Canvas's export of its gradebook.
    var isCanvasGradebook: Bool {
        titles.count > 2 && ["Student", "LastName"].contains(titles[0]) && titles.contains("ID")
            && titles.contains("Section")
    }

    /// Canvas's row with the maximum of each assignment.
    var pointsRow: Int? { rows.indices.prefix(5).first { cells(of: $0)[0] == "Points Possible" } }

    var studentRows: [Int] {
        let pointsRow = pointsRow
        let isCanvas = isCanvasGradebook
        // Canvas has more rows about its columns, such as one with `Manual Posting`.
        return rows.indices.filter {
            $0 > headingRow ?? -1 && $0 != pointsRow && !(isCanvas && cells(of: $0)[0].isEmpty)
        }
    }

    /// The columns that can name a student's group. In Moodle's worksheet, the title can be in any language.
    var groupColumns: [Int] {
        titles.indices.filter { column in
            !nameColumns.contains(column) && !idColumns.contains(column)
                && (isMoodleWorksheet || titledGroupColumns.contains(column))
        }
    }

    var titledGroupColumns: [Int] {
        titles.enumerated().filter { !RosterTable.groupTitles.isDisjoint(with: RosterTable.words(in: $1)) }.map(
            \.offset)
    }

    func columns(titled names: Set<String>) -> [Int] {
        titles.indices.filter { names.contains(titles[$0].lowercased()) }
    }

    static func words(in cell: String) -> [String] { cell.lowercased().split { !$0.isLetter }.map(String.init) }

    /// Splits `Participant 501` or `Participante501`. A short word, as in `s2027001`, is part of a school's ID.
    static func participant(in cell: String) -> (word: Substring, number: String)? {
        let word = cell.prefix { !$0.isNumber }
        let number = cell[word.endIndex...]
        guard Int(number) != nil, word.utf8.count > (word.allSatisfy { $0.isASCII && $0.isLetter } ? 8 : 5) else {
            return nil
        }
        return (word, String(number))
    }

    private static func isName(_ cell: String) -> Bool {
        let parts = words(in: cell).filter { !nameAttributes.contains($0) }
        return !parts.isEmpty && parts.allSatisfy(nameTitles.contains) && !cell.contains(where: \.isNumber)
    }

    private func hasID(_ row: Int) -> Bool { rows[row].contains { $0.contains { $0.isNumber || $0 == "@" } } }
}
