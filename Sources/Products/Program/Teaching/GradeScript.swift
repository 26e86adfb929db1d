import ArgumentParser
import CommandLineIO
import Essentials
import Grading
import Homework
import Script

/// `raft-tui grade`: checks the script of a student, or those of a class, with a task.
struct GradeScript: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "grade",
        abstract: "Check a student's script with a task, or the scripts of a whole class.",
        discussion: """
            It plays a script on simulated nodes, with \(Assessment.seeds.count) different seeds, and then checks what the \
            task expects. raft-tui tasks lists the tasks. For a folder or a zip archive it prints a table, and writes \
            grades.csv and a page for each student. Exit status: 0 passed, or the class is graded, 1 not passed, 2 a file \
            can't be read, 64 usage.
            """)

    @Argument(help: "A task's name, or a file with a task of your own.", completion: .list(HomeworkTask.names))
    var task: String

    @Argument(
        help: "A script, - for standard input, a folder, or a zip archive such as Moodle's or Canvas's.",
        completion: .file())
    var file: String

    @OptionGroup var variant: VariantOption

    @Option(
        help: ArgumentHelp("The folder for a class's results (default: its name with -grades).", valueName: "folder"),
        completion: .directory)
    var to: String?

    @Option(
        help: ArgumentHelp(
            "A list or CSV table of all students. The table comes back with the grades.", valueName: "file"),
        completion: .file())
    var students: String?

    @Option(help: ArgumentHelp("The title of that table's column for the grades.", valueName: "title"))
    var column: String?

    @Option(help: "How the names of a class's files identify the students (default: decided from the names).")
    var format: ArchiveFormat?

    @Option(help: ArgumentHelp("Mark files after this time as late, such as \"2027-03-01 23:59\".", valueName: "time"))
    var due: String?

    func validate() throws {
        if to?.isEmpty == true { throw ValidationError("--to is empty: name a folder.") }
        if students == nil, column != nil || format == .list {
            throw ValidationError(
                "--\(column == nil ? "format list" : "column") needs --students: name the class list.")
        }
        if let due, DueTime.date(due) == nil {
            throw ValidationError("--due is a time like \"2027-03-01 23:59\", not '\(due)'.")
        }
    }

    func run() throws {
        let task = try ChosenTask(task, variant)
        if ClassGrading.isClass(file) { return try gradeClass(with: task) }
        let student = try Script.read(file, nodes: task.script.nodes ?? Script.defaultNodes)
        guard to == nil, students == nil, due == nil, format == nil else {
            throw ValidationError("--to, --students, --format and --due are for a folder or a zip archive.")
        }
        let assessment = try task.assess(student)
        var lines = assessment.lines
        if let seed = assessment.failedSeed, file != "-" {
            let size = (student.nodes ?? task.script.nodes).map { "--nodes \($0) " } ?? ""
            lines[lines.count - 1] +=
                " To see each command's result: raft-tui run --simulated --seed \(seed) \(size)\(file.shellWord)"
        }
        if !assessment.isPassed, !student.savedOutcome.isEmpty { lines.insert(GradeScript.advice, at: lines.count - 1) }
        Console.print(lines)
        if !assessment.isPassed { throw ExitCode(1) }
    }

    private static let advice =
        "This script was saved from free use. To play the task instead, start raft-tui, press s, and choose it: there, save writes the file to hand in."

    private func gradeClass(with task: ChosenTask) throws {
        let name = URL(filePath: file).standardizedFileURL.lastPathComponent
        let folder =
            to.map(Files.expanded) ?? "\(name.lowercased().hasSuffix(".zip") ? name.dropLast(4) : name[...])-grades"
        guard URL(filePath: folder + "/").standardizedFileURL.path != URL(filePath: file + "/").standardizedFileURL.path
        else {
            throw ValidationError("--to is the folder with the students' files: name another one.")
        }
        let course = ClassGrading(
            source: file, name: name, students: students, column: column, format: format, due: due.flatMap(DueTime.date)
        )
        Console.print(try course.grade(with: task, to: folder, version: RaftTUI.configuration.version))
    }
}

extension ArchiveFormat: ExpressibleByArgument {}
