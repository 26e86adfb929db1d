import Shell
import Essentials

// The files that a course's system imports: the grades, and the feedback.

extension GradeBook {
    private static let archiveName = "feedback.zip"

    /// Writes these files, and returns a sentence about each.
    func writeImports(_ grades: GradeImport?, to folder: String) throws -> [String] {
        var sentences: [String] = []
        let tablePath = "\(folder)/\(GradeImport.fileName)"
        let archivePath = "\(folder)/\(GradeBook.archiveName)"
        if grades?.needsScale == true {
            sentences.append("No grades can be imported, because the assignment has a scale: give it points instead.")
        } else if var grades, let roster {
            for row in rows {
                guard let index = row.submission.listed, let points = row.grade else { continue }
                grades.fill(points, in: roster.students[index].row)
            }
            try Files.write(grades.text, to: tablePath)
            sentences.append(grades.summary(path: tablePath))
        }
        var archive = ZipWriter()
        let named = rows.filter { $0.file != nil }.map { (row: $0, name: uploadName(of: $0)) }
        var used: Set<String> = []
        for case (let row, let name?) in named.prefix(ZipWriter.countMax) where used.insert(name).inserted {
            var row = row
            row.submission.name = row.submission.group?.name ?? row.submission.name
            archive.add(name, text: feedback(for: row))
        }
        if archive.count > 0 {
            try Files.write(bytes: archive.bytes, to: archivePath)
            let reached = named.count { $0.name.map(used.contains) == true }
            let rest = named.count > reached ? ", for \(reached) of \(named.count) students" : ""
            sentences.append("\(archivePath) has the pages under the names that \(format.title) accepts\(rest).")
        } else if format == .moodle {
            sentences.append("To import grades and feedback, give Moodle's grading worksheet as --students.")
        }
        // The files of an earlier call have other grades.
        let stale = [grades?.needsScale ?? true ? tablePath : nil, archive.count == 0 ? archivePath : nil].compactMap {
            $0
        }
        return sentences + stale.filter(FileManager.default.fileExists).map { "\($0) is from an earlier call." }
    }

    /// Returns the name under which the course's system assigns a feedback file to the student.
    private func uploadName(of row: GradeRow) -> String? {
        switch format {
        case .moodle:
            // Only the worksheet shows that a number is a participant's, and not a group's.
            guard let number = row.submission.listed.flatMap({ roster?.students[$0].participant }) else { return nil }
            let owner = row.submission.group ?? (row.submission.name, number)
            let name = owner.name.split { !$0.isLetter }.joined(separator: " ").prefix(50)
            return "\(name)_\(owner.id)_assignsubmission_file_feedback.txt"
        case .canvas:
            let label = row.file?.path.lazy.compactMap(ArchiveFormat.Label.init(canvas:)).first
            return label?.feedbackPrefix.map { "\($0)_feedback.txt" }
        case .gradescope, .blackboard, .list, .plain: return nil
        }
    }

    /// Refuses to replace files of these names that `grade` hasn't written.
    static func requireOwn(_ folder: String) throws {
        guard !FileManager.default.fileExists(atPath: "\(folder)/\(Marking.fileName)") else { return }
        let table = "\(folder)/grades.csv"
        try Files.requireReplaceable(table, beginningWith: "\u{feff}student,", "a table of grades")
        guard !FileManager.default.fileExists(atPath: table) else { return }
        for name in [GradeImport.fileName, archiveName]
        where FileManager.default.fileExists(atPath: "\(folder)/\(name)") {
            throw Failure("\(folder)/\(name) exists, and grade would replace it: name another folder with --to")
        }
    }
}
