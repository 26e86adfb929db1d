import CommandLineIO
import Essentials
import Homework
import Script
import TextColumns

/// Grades the files of a whole class, and writes the results to a folder.
package struct ClassGrading {
    private let source: String
    private let name: String
    private let students: String?
    private let column: String?
    private let format: ArchiveFormat?
    private let due: Date?

    /// - Parameters:
    ///   - source: A folder or a zip archive.
    ///   - name: The name of the assignment, for a task without a title.
    ///   - students: The file with the class list.
    ///   - column: The title of that list's column for the grades.
    package init(source: String, name: String, students: String?, column: String?, format: ArchiveFormat?, due: Date?) {
        self.source = source
        self.name = name
        self.students = students
        self.column = column
        self.format = format
        self.due = due
    }

    /// Returns true for a folder or a zip archive.
    package static func isClass(_ path: String) -> Bool { HandedFile.isCollection(path) }

    /// Returns the summary for the terminal.
    ///
    /// - Parameter version: The program's version. Marks that another version has left in `folder` aren't reused.
    package func grade(with task: ChosenTask, to folder: String, version: String) throws -> [String] {
        let own = [folder, task.name] + (students.map { [$0] } ?? [])
        let roster = try students.map(roster)
        let grades = try roster.flatMap {
            try GradeImport($0.table, column: column, task: task.script.title ?? name, goals: task.script.goals.count)
        }
        let files = try ClassFiles(HandedFile.all(in: source, excluding: own), format: format, roster: roster)
        guard files.hasSubmissions else {
            throw Failure("\(source) has no files: name the folder with the students' files")
        }
        let results = try GradeFolder(folder, for: task)
        let marking = Marking(task: task, programVersion: version, record: "\(folder)/\(GradeFolder.marks)")
        let book = try GradeBook(files, roster: roster, due: due, by: marking)
        let imports = book.imports(grades, in: results)
        let kept = try results.write(book.files.merging(imports.files) { $1 })
        let place = "The table is in \(folder)/grades.csv, and the students' pages are in \(folder)/feedback."
        return book.table + [place] + (imports.sentences + kept).map(Glyph.line)
    }

    private func roster(in path: String) throws -> Roster {
        let noList = Failure("\(path) is not a list of students: save it as CSV, or as text with a name in each line")
        let bytes = try Files.textBytes(path)
        guard !ZipArchive.isArchive(bytes) else { throw noList }
        // The names go back into the course's system, so none may change.
        guard String(validating: bytes, as: UTF8.self) != nil else { throw Failure.notUTF8(path) }
        let roster = Roster(HandedText.decoded(bytes))
        guard !roster.students.isEmpty else { throw noList }
        return roster
    }
}
