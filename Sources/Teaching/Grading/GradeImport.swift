import CommandLineIO
import Script

/// The class list with its grades filled in, so that the course's system can import it. All other cells stay as they are.
struct GradeImport {
    private let table: RosterTable
    private var rows: [[String]]
    private let headingRow: Int
    private let column: Int
    private let goals: Int
    /// The students who had another grade in the list, each with that grade.
    private(set) var replaced: [String] = []

    /// Titles of the column Grade in Moodle's worksheet.
    private static let gradeTitles: Set = [
        "grade", "bewertung", "note", "calificación", "nota", "valutazione", "cijfer",
    ]

    /// Returns `nil` for a list without titles.
    ///
    /// - Parameter title: The title of the column for the grades; `nil` to find or add one.
    init?(_ table: RosterTable, column title: String?, task: String, goals: Int) throws {
        guard let headingRow = table.headingRow else {
            if title == nil { return nil }
            throw Failure("the list of students has no titles, so --column can't name one: leave it out")
        }
        self.table = table
        self.headingRow = headingRow
        self.goals = goals
        let width = table.rows[headingRow].count
        rows = table.rows.map { $0 + Array(repeating: "", count: max(0, width - $0.count)) }
        if let found = try title.map({ try GradeImport.column(titled: $0, in: table) }) ?? GradeImport.column(in: table)
        {
            column = found
            return
        }
        // Canvas's totals come after its assignments.
        let before = GradeImport.assignments(in: table).last ?? table.titles.firstIndex(of: "Section")
        column = table.isCanvasGradebook ? (before ?? width - 1) + 1 : width
        for row in rows.indices { rows[row].insert(row == headingRow ? task : "", at: column) }
        if let row = table.pointsRow { rows[row][column] = "\(goals)" }
    }

    private static func column(titled title: String, in table: RosterTable) throws -> Int {
        let titles = table.titles.map { $0.lowercased() }
        let wanted = Spreadsheet.trimmed(title).lowercased()
        let found = titles.indices.filter { titles[$0] == wanted || titles[$0].hasPrefix("\(wanted) (") }
        if let exact = found.first(where: { titles[$0] == wanted }) ?? (found.count == 1 ? found.first : nil) {
            guard !(table.nameColumns + table.idColumns).contains(exact) else {
                throw Failure("the column '\(title)' identifies the students: name the one for the grades")
            }
            return exact
        }
        throw Failure(
            "the list of students has no single column '\(title)': use one of \(table.titles.joined(separator: ", "))")
    }

    /// Returns the column that is certainly meant for these grades.
    private static func column(in table: RosterTable) -> Int? {
        func values(_ column: Int) -> Set<String> { Set(table.values(in: column)) }
        if table.isMoodleWorksheet {
            // In any language, the grade comes before the maximum, which is the same in each row.
            let maximum = table.titles.indices.dropFirst(3).first { column in
                values(column).count == 1
                    && values(column).allSatisfy { number($0) != nil && !$0.allSatisfy(\.isNumber) }
            }
            return table.columns(titled: gradeTitles).first ?? maximum.map { $0 - 1 }
        }
        let assignments = assignments(in: table)
        return assignments.count == 1 && values(assignments[0]) == [""] ? assignments[0] : nil
    }

    /// Canvas's columns such as `Homework 1 (9001)`.
    private static func assignments(in table: RosterTable) -> [Int] {
        guard table.isCanvasGradebook else { return [] }
        return table.titles.indices.filter { column in
            let last = table.titles[column].split(separator: " ").last ?? ""
            return last.hasPrefix("(") && last.hasSuffix(")") && Int(last.dropFirst().dropLast()) != nil
        }
    }

    private static func number(_ cell: String) -> Double? {
        Double(Spreadsheet.trimmed(cell).replacing(",", with: ".")).flatMap { $0 > 0 && $0 < 1e9 ? $0 : nil }
    }

    /// Returns the cell with the highest grade of a row; `nil` if the list has none.
    private func maximum(in row: Int) -> String? {
        let cell =
            table.isMoodleWorksheet ? rows[row].dropFirst(column + 1).first : table.pointsRow.map { rows[$0][column] }
        // Blackboard writes `[Total Pts: 10 Score]` into the title.
        let title = rows[headingRow][column]
        let stated = title.firstRange(of: "Total Pts: ").map {
            title[$0.upperBound...].prefix { $0.isNumber || ".,".contains($0) }
        }
        return (cell ?? stated.map(String.init)).flatMap { GradeImport.number($0) == nil ? nil : $0 }
    }

    /// True if Moodle expects the words of a scale, which its worksheet lists a line each instead of a maximum.
    var needsScale: Bool {
        table.isMoodleWorksheet
            && rows.contains { $0.dropFirst(column + 1).first?.contains(where: \.isNewline) == true }
    }

    /// Fills in a student's points, scaled to the list's maximum. Canvas's mark for an excused student stays.
    mutating func fill(_ points: Int, in row: Int, of student: String) {
        let old = Spreadsheet.trimmed(rows[row][column])
        guard old.uppercased() != "EX" else { return }
        let maximum = maximum(in: row)
        let hundredths = Int(
            (100 * Double(points) / Double(goals) * (maximum.flatMap(GradeImport.number) ?? Double(goals))).rounded())
        let fraction = String("\(100 + hundredths % 100)".dropFirst())
        let separator = maximum?.contains(",") == true ? "," : "."
        rows[row][column] = "\(hundredths / 100)" + (fraction == "00" ? "" : separator + fraction)
        if let before = Double(old.replacing(",", with: ".")), before != Double(hundredths) / 100 {
            replaced.append("\(student) had \(old)")
        }
    }

    /// The table as CSV. Moodle's importer expects commas, and Canvas's reads no tabs.
    var text: String {
        let needsCommas = table.isMoodleWorksheet || table.isCanvasGradebook && table.divider == "\t"
        return Spreadsheet.text(of: rows, divider: needsCommas ? "," : table.divider, guardsFormulas: false)
    }

    /// A sentence about the table.
    func summary(path: String) -> String {
        let isNew = rows[headingRow].count > table.rows[headingRow].count
        let scale = ", out of \(table.studentRows.first.flatMap(maximum).map(Spreadsheet.trimmed) ?? "\(goals)")"
        return "\(path) is your list with the grades in \(isNew ? "a new" : "the") column "
            + "'\(Spreadsheet.trimmed(rows[headingRow][column]))'\(scale)"
            + (isNew ? " (--column names another)." : ".")
    }
}
