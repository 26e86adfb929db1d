import Basics
import Essentials
import Homework
import Script
import TextColumns

/// The marks of a class: a table for the screen, one for a spreadsheet, and a page for each student.
struct GradeBook {
    private let task: ChosenTask
    let format: ArchiveFormat
    let roster: Roster?
    private(set) var rows: [GradeRow] = []
    /// Sentences about what the teacher must know before using the grades.
    var warnings: [String]
    /// The number of scripts that an earlier call has played.
    private let earlier: Int

    init(_ files: ClassFiles, roster: Roster?, due: Date?, by marking: Marking) throws {
        task = marking.task
        format = files.format
        self.roster = roster
        warnings = files.notes
        let candidates = files.submissions.map(GradeRow.candidates)
        let (marks, earlier) = try marking.marks(of: Set(candidates.joined().compactMap { try? $0.text.get() }))
        self.earlier = earlier
        var pages: Set<String> = []
        for (submission, candidates) in zip(files.submissions, candidates) {
            var row = GradeRow(submission, candidates, marks: marks, due: due)
            row.page = GradeBook.pageName(of: submission, besides: &pages)
            rows.append(row)
        }
        let undated = rows.count { $0.file != nil && $0.file?.changed == nil }
        if due != nil, undated > 0 {
            warnings.append(
                "--due doesn't apply to \(undated.of("student", "students")), whose files have no time of handing in.")
        }
        if let table = roster?.table, table.isMoodleWorksheet, table.titles[0] != "Identifier" {
            warnings.append("Late files aren't marked, because the worksheet's status is read only in English.")
        }
    }

    /// Returns a name that is safe on every system, and differs from those before.
    private static func pageName(of submission: Submission, besides used: inout Set<String>) -> String {
        let words = "\(submission.name) \(submission.id)".split { !$0.isLetter && !$0.isNumber }
        let base = String(String.UnicodeScalarView(words.joined(separator: "-").unicodeScalars.prefix(50)))
        var (name, number) = (base.isEmpty ? "student" : base, 1)
        while !used.insert(name.lowercased()).inserted {
            number += 1
            name = "\(base)-\(number)"
        }
        return "\(GradeFolder.pages)/\(name).txt"
    }

    /// The spreadsheet and the pages, by their names in the folder.
    var files: [String: [UInt8]] {
        let goals = task.script.goals
        let heading = ["student", "id", "points", "of", "result", "late"] + goals
        let cells = rows.map { row in
            let (submission, mark) = (row.submission, row.mark)
            let points = goals.indices.map { mark.points.dropFirst($0).first == true ? "1" : "0" }
            let result = ["\(mark.sum)", "\(goals.count)", mark.status.rawValue, row.isLate ? "late" : ""]
            let rest = [row.remark, row.file?.changed.map(DueTime.text) ?? "", row.path, row.page]
            return ([submission.name, submission.id] + result + points + rest).map { Glyph.line($0) }
        }
        let table = Spreadsheet.text(of: [heading + ["remark", "handed in", "file", "feedback"]] + cells)
        var files = [GradeFolder.table: Array(table.utf8)]
        for row in rows { files[row.page] = Array(feedback(for: row).utf8) }
        return files
    }

    /// Returns a student's page.
    func feedback(for row: GradeRow) -> String {
        let head = [
            GradeFolder.pageMark + task.heading, "Student: \(row.submission.name)",
            "File:    \(row.file == nil ? "none" : row.path)",
            "Result:  \(row.result), \(row.mark.sum) of \(task.script.goals.count.of("point", "points"))",
        ]
        let reservation =
            row.mark.doubt.isEmpty ? [] : ["Grade:   your teacher checks this script, because \(row.mark.doubt)"]
        return (head + reservation + [""] + row.mark.lines).map { Glyph.line($0) + "\n" }.joined()
    }

    /// The format, and everything that the teacher must check.
    private var account: [String] {
        let files = Set(rows.flatMap(\.submission.files).map(\.path)).count
        let doubts = rows.filter { !$0.doubts.isEmpty }.map { row in
            "  \(row.submission.name)\(row.file == nil ? "" : " (\(row.path))"): \(row.doubts.joined(separator: "; "))"
                + (row.grade == nil && roster != nil ? " (not imported)" : "")
        }
        let isUnsure = roster != nil && rows.contains { !$0.submission.doubt.isEmpty && $0.file != nil }
        let missing = isUnsure && rows.contains { $0.mark.status == .missing }
        return ["Format: \(format.title), with \(files.of("file", "files")). --format chooses another."]
            + (warnings + (doubts.isEmpty ? [] : ["Check these:"]) + doubts).map(Glyph.line)
            + (missing ? ["A student who seems to be missing may have handed in one of these."] : [])
    }

    /// The lines for the screen.
    var table: [String] {
        let goals = task.script.goals
        let numbers = goals.indices.map { "\($0 + 1)" }
        let namesakes = Dictionary(rows.map { ($0.submission.name, 1) }, uniquingKeysWith: +)
        let cells =
            [["student"] + numbers + ["points", "result", ""]]
            + rows.map { row in
                let points = goals.indices.map { row.mark.points.dropFirst($0).first.map { $0 ? "1" : "0" } ?? "-" }
                let id = namesakes[row.submission.name] == 1 ? "" : " \(row.submission.id)"
                let name = Glyph.line(String(row.submission.name.prefix(28) + id.prefix(28)))
                return [name] + points + [
                    "\(row.mark.sum)/\(goals.count)", row.result, Glyph.line(String(row.remark.prefix(120))),
                ]
            }
        let lines = cells.tableLines
        let counts = Mark.Status.allCases.map { status in (rows.count { $0.mark.status == status }, status.rawValue) }
        let sums = (counts + [(rows.count(where: \.isLate), "late")]).filter { $0.0 > 0 }.map { "\($0) \($1)" }
        let doubts = rows.count { !$0.doubts.isEmpty }
        let ending = [
            "\(rows.count.of("student", "students")): \(sums.joined(separator: ", ")).",
            doubts > 0 ? "Check the \(doubts.of("row", "rows")) listed at the top." : nil,
            earlier > 0 ? "An earlier call had played \(earlier.of("script", "scripts"))." : nil,
        ]
        let parts = [
            [task.heading] + account, zip(numbers, goals).map { "\($0)  \($1)" }, lines, ending.compactMap { $0 },
        ]
        return Array(parts.joined(separator: [""]))
    }
}
