import CommandLineIO
import Effort
import Foundation
import Homework
import Script
import Testing
import TestSupport

@testable import Grading

/// A teacher's grades are never lost, leaked or wrong.
struct SafeMarksTests {
    private let directory: TemporaryDirectory

    /// A task that is quick to play.
    private static let task = "title \"One down\"\ncluster 3\nonce role 1 down\nexpect role 1 down\nexpect safe\n"

    init() throws { directory = try TemporaryDirectory() }

    private func chosen(_ text: String = task, variant: String? = nil) throws -> ChosenTask {
        let (script, variant) = (try Script(parsing: text, nodes: nil), try variant.map { try TaskVariant($0) })
        return ChosenTask(name: "task", variant: variant, original: script, script: try variant?.of(script) ?? script)
    }

    private var folder: String { directory.path + "/results" }

    @discardableResult
    private func write(_ files: [String: String], for task: ChosenTask? = nil) throws -> String {
        try GradeFolder(folder, for: task ?? chosen()).write(files.mapValues { Array($0.utf8) }).joined(separator: "\n")
    }

    private func read(_ name: String) -> String? { try? Files.read("\(folder)/\(name)") }

    private func mode(of path: String) throws -> Int? {
        try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int
    }

    // MARK: - Earlier work

    @Test("a changed file stays in its place until it is outdated, and is named both times")
    func changedFile() throws {
        #expect(try write(["import.csv": "Ben,", "feedback/Ada.txt": "7"]).isEmpty)
        try Files.write("Ben,5", to: folder + "/import.csv")
        #expect(try write(["import.csv": "Ben,", "feedback/Ada.txt": "7"]).contains("results/import.csv stays"))
        #expect(read("import.csv") == "Ben,5")
        let said = try write(["import.csv": "Ben,\nCleo,7", "feedback/Ada.txt": "6"])
        #expect(said.contains("earlier/1/import.csv") && !said.contains("Ada"), "\(said)")
        #expect(read("earlier/1/import.csv") == "Ben,5" && read("import.csv") == "Ben,\nCleo,7")
    }

    @Test("another class's results for the same task don't destroy those of the first")
    func otherClass() throws {
        try write(["grades.csv": "Ada", "import.csv": "Ada,7", "feedback/Ada.txt": "7"])
        try write(["grades.csv": "Ben", "feedback/Ben.txt": "4"])
        try write(["grades.csv": "Cleo"])
        #expect(["grades.csv", "import.csv", "feedback/Ada.txt"].map(read) == ["Cleo", nil, nil])
        #expect(read("earlier/1/import.csv") == "Ada,7" && read("earlier/1/feedback/Ada.txt") == "7")
        #expect(read("earlier/2/grades.csv") == "Ben")
    }

    @Test("a folder is refused for another title, goal or variant, but not for another hint")
    func otherTask() throws {
        try write(["grades.csv": "first"])
        let others = try [
            chosen(Self.task.replacing("One", with: "1")), chosen(Self.task + "expect leader"), chosen(variant: "a"),
        ]
        for other in others { #expect(throws: Failure.self) { try write(["grades.csv": "second"], for: other) } }
        #expect(read("grades.csv") == "first")
        try write(["grades.csv": "second"], for: chosen(Self.task + "hint \"Kill it.\""))
    }

    @Test("a folder that has only the marks of an interrupted call belongs to their task", arguments: [nil, "a"])
    func interrupted(variant: String?) throws {
        let task = try chosen(variant: variant)
        try Files.createPrivateFolder(folder)
        _ = try Marking(task: task, programVersion: "1", record: folder + "/progress.jsonl").marks(of: ["kill 1"])
        #expect(throws: Failure.self) { try write([:], for: chosen(Self.task + "expect leader", variant: variant)) }
        try write([:], for: task)
    }

    // MARK: - Doubts

    private func grade(of script: String, for task: ChosenTask) throws -> (points: Int, isImported: Bool) {
        let mark = try Mark(of: script, for: task, Doubts(for: task))
        return (mark.sum, mark.doubt.isEmpty)
    }

    @Test(
        "a doubtful script keeps its points, but they aren't imported",
        arguments: [
            ("kill 1", 3, true), ("kill 1\nrevive 1", 2, true), ("kil 1", 0, false),
            ("kill 1\nwait leader 1 within 1s", 0, false), ("kill 2", 1, false),
            ("# Variant: other\nkill 1", 3, false), (" #variant:other\nkill 1", 3, false),
            ("boot 2 term=1\nkill 1", 0, false),
        ])
    func doubts(script: String, points: Int, isImported: Bool) throws {
        #expect(try grade(of: script, for: chosen()) == (points, isImported))
    }

    @Test("a script gets 0 points for a boot that the task forbids")
    func forbiddenBoot() throws {
        #expect(try grade(of: "boot 2 term=1\nkill 1", for: chosen(Self.task + "forbid boot")) == (0, true))
    }

    @Test("goals that are met by doing nothing are imported only if they are the whole task")
    func freeGoals() throws {
        let task = "cluster 3\nonce leader\nexpect safe\n"
        #expect(try grade(of: "wait leader", for: chosen(task)) == (2, true))
        #expect(try grade(of: "wait leader\nset x 1", for: chosen(task + "expect role 1 down")) == (2, false))
    }

    @Test(
        "in every built-in task, heal alone and wait leader alone import no points", .long,
        arguments: HomeworkTask.names)
    func idleScripts(name: String) throws {
        let text = try #require(HomeworkTask(named: name)).script().description
        for (script, variant) in [("heal", nil), ("wait leader", nil), ("wait leader", "spring")] {
            let (points, isImported) = try grade(of: script, for: chosen(text, variant: variant))
            #expect(points == 0 || !isImported, "\(script)")
        }
    }

    // MARK: - Leaks

    @Test("new folders are private, and those that exist keep their modes")
    func modes() throws {
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: directory.path)
        try write(["grades.csv": "first"])
        try Files.write("cluster 3\nwait leader", to: directory.path + "/a.raft")
        try Program.run(["run", directory.path + "/a.raft", "--data-dir", directory.path + "/disks"])
        try Program.run(["exam", "./missing", "--to", directory.path + "/exams/first"], status: 2)
        for name in ["results", "disks", "disks/n1", "exams", "exams/first"] {
            #expect(try mode(of: "\(directory.path)/\(name)") == 0o700, "\(name)")
        }
        #expect(try mode(of: directory.path) == 0o755)
    }

    @Test("exam runs none of several programs without --in")
    func unconfined() throws {
        try Program.run(["exam", "touch \(directory.path)/ran", "true"], status: 64)
        #expect(!FileManager.default.fileExists(atPath: directory.path + "/ran"))
    }
}
