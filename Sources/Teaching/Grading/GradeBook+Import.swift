// The files that a course's system imports: the grades, and the feedback.

extension GradeBook {
    /// Returns these files by their names, and a sentence about each.
    func imports(_ grades: GradeImport?, in folder: GradeFolder) -> (files: [String: [UInt8]], sentences: [String]) {
        var files: [String: [UInt8]] = [:]
        var sentences: [String] = []
        let tablePath = "\(folder.path)/\(GradeFolder.importTable)"
        let archivePath = "\(folder.path)/\(GradeFolder.importArchive)"
        if grades?.needsScale == true {
            sentences.append("No grades can be imported, because the assignment has a scale: give it points instead.")
        } else if var grades, let roster {
            for row in rows {
                guard let index = row.submission.listed, let points = row.grade else { continue }
                grades.fill(points, in: roster.students[index].row, of: row.submission.name)
            }
            files[GradeFolder.importTable] = Array(grades.text.utf8)
            sentences.append(grades.summary(path: tablePath))
            if !grades.replaced.isEmpty {
                sentences.append("It replaces grades of your list: \(grades.replaced.joined(separator: "; ")).")
            }
        }
        var archive = ZipWriter()
        let named = rows.filter { $0.file != nil }.map { (row: $0, name: uploadName(of: $0)) }
        var used: Set<String> = []
        for case (let row, let name?) in named.prefix(ZipWriter.countMax) where used.insert(name).inserted {
            let edited = folder.teachersVersion(of: row.page, insteadOf: Array(feedback(for: row).utf8))
            var row = row
            row.submission.name = row.submission.group?.name ?? row.submission.name
            archive.add(name, contents: edited ?? Array(feedback(for: row).utf8))
        }
        if archive.count > 0 {
            files[GradeFolder.importArchive] = archive.bytes
            let reached = named.count { $0.name.map(used.contains) == true }
            let rest = named.count > reached ? ", for \(reached) of \(named.count) students" : ""
            sentences.append("\(archivePath) has the pages under the names that \(format.title) accepts\(rest).")
        } else if format == .moodle {
            sentences.append("To import grades and feedback, give Moodle's grading worksheet as --students.")
        }
        return (files, sentences)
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
}
