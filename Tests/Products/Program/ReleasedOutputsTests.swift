import CommandLineIO
import Effort
import Foundation
import Homework
import PageLinks
import Script
import Testing
import TestSupport

@testable import Grading
@testable import Program

/// Homework, folders of results and JSON that the released versions wrote.
@Suite(.timeLimit(.minutes(10))) struct ReleasedOutputsTests {
    /// A line of `results.jsonl` or `exam --json`. It is separate from `ExamResult`, so that a renamed field fails.
    private struct ExamLine: Decodable, Equatable {
        var program, name, title, verdict: String
        var reason: String?
        var rules, commands: [String]
    }

    /// The path and type of each value in a JSON document, such as `.events[].time string`.
    private struct Fields: Decodable {
        var all: [String]

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            if let object = try? value.decode([String: Fields].self) {
                all = object.flatMap { name, fields in fields.all.map { ".\(name)\($0)" } }
            } else if let array = try? value.decode([Fields].self) {
                all = array.flatMap { fields in fields.all.map { "[]\($0)" } }
            } else if (try? value.decode(String.self)) != nil {
                all = [" string"]
            } else if (try? value.decode(Bool.self)) != nil {
                all = [" boolean"]
            } else {
                all = value.decodeNil() ? [" null"] : [" number"]
            }
        }
    }

    private func unpack(_ name: String, of version: Released) throws -> TemporaryDirectory {
        try ReleasedTests.unpack("\(name).tar.gz", of: version, with: "gzip -dc | tar -x")
    }

    /// Runs the program in `directory`, because folders of results contain relative paths. Returns its output.
    @discardableResult
    private func run(_ arguments: String, in directory: TemporaryDirectory, status: Int32 = 0) throws -> String {
        let script = "cd \"$1\" && exec \"$0\" \(arguments)"
        let words = ["sh", "-c", script, URL(filePath: Program.path).path, directory.path]
        let ending = try Program.command(words, environment: ["TZ": "UTC"])
        #expect(ending.status == status, "\(arguments): \(ending.output)\(ending.errors)")
        return ending.output
    }

    @Test("a released version's homework has the same key, and still passes", .long, arguments: Released.withHomework)
    func homework(version: Released) throws {
        let stored = try JSONDecoder().decode([String: String].self, from: Data(version.text("homework.json").utf8))
        #expect(!stored.isEmpty)
        for (key, script) in stored {
            let link = try PageLink(parsing: String(key.dropFirst("raft-tui ".count)))
            // The page builds the key from the link's text, so even the order of the fields matters.
            #expect(key == "raft-tui \(link)")
            guard case .task(let name) = link.content else {
                Issue.record("\(key) doesn't name a task")
                continue
            }
            let variant: [String] = link.variant.map { ["--variant", $0.word] } ?? []
            try Program.run(["grade", name, "-"] + variant, input: script)
        }
    }

    @Test("grade reuses a released version's folder, and keeps outdated pages aside", arguments: Released.withHomework)
    func gradeFolder(version: Released) throws {
        let directory = try unpack("grade", of: version)
        let record = try Files.read(directory.path + "/results/progress.jsonl")
        try FileManager.default.removeItem(atPath: directory.path + "/class/bob.raft")
        let output = try run("grade task.raft class --to results", in: directory)
        #expect(output.contains("7/7"), "\(output)")
        // A program with a different version number plays all scripts again, on purpose.
        let number = try Program.run(["--version"]).output.trimmingCharacters(in: .newlines)
        let isSameNumber = record.contains("\"\(number)\\n")
        #expect(output.contains("earlier call") == isSameNumber, "\(output)")
        let pages = try FileManager.default.contentsOfDirectory(atPath: directory.path + "/results/feedback")
        #expect(pages == ["ann.txt"])
        #expect(FileManager.default.fileExists(atPath: directory.path + "/results/earlier/1/feedback/bob.txt"))
        try run("grade first-write class --to results", in: unpack("grade", of: version), status: 2)
    }

    @Test("grades.csv has the same columns and cells as in a released version", .long, arguments: Released.withHomework)
    func gradeColumns(version: Released) throws {
        let directory = try unpack("grade", of: version)
        func table() throws -> [[String]] {
            Spreadsheet.rows(in: HandedText.decoded(try Files.bytes(directory.path + "/results/grades.csv")))
        }
        let old = try table()
        // Without this file, grade must recognize the table as its own before it replaces it.
        try FileManager.default.removeItem(atPath: directory.path + "/results/progress.jsonl")
        try run("grade two-down class --to results", in: directory)
        let new = try table()
        try #require(old.count == 3 && new.count == 3)
        // The headings in the middle are the task's goals, whose wording may change.
        #expect(Array(new[0].prefix(6)) == Array(old[0].prefix(6)))
        #expect(Array(new[0].suffix(4)) == Array(old[0].suffix(4)))
        // A remark is free text.
        let remark = try #require(old[0].firstIndex(of: "remark"))
        for (new, old) in zip(new, old).dropFirst() {
            #expect(new[..<remark] == old[..<remark] && new[(remark + 1)...] == old[(remark + 1)...])
        }
    }

    @Test("exam reuses the results in a released version's folder", arguments: Released.withHomework)
    func examFolder(version: Released) throws {
        func results(in text: String) throws -> [ExamLine] {
            try text.split(separator: "\n").map { try JSONDecoder().decode(ExamLine.self, from: Data($0.utf8)) }
        }
        let directory = try unpack("exam", of: version)
        let old = try results(in: Files.read(directory.path + "/results/results.jsonl"))
        // Both programs start a file that the archive omits, so a new examination would fail.
        let output = try run(
            "exam ./right ./wrong --only second-vote --to results --unchanged --json", in: directory, status: 1)
        let new = try results(in: output)
        #expect(new == old)
        try run("check results/wrong/second-vote.jsonl", in: directory, status: 1)
    }

    @Test(
        "why --json has every field of a released version, with the same type", .long)
    func whyFields() throws {
        let lines = try Released.latest.lines("why-fields").map { $0.components(separatedBy: ": ") }
        for (logs, lines) in Dictionary(grouping: lines, by: \.[0]) {
            let output = try Program.run([
                "why", "--json", "\(Released.latest.directory)/../../Integrations/EtcdLogs/EndToEnd/\(logs)",
            ]).output
            let fields = try JSONDecoder().decode(Fields.self, from: Data(output.utf8)).all
            for line in lines { #expect(fields.contains(line[1]), "\(logs) lacks \(line[1]): \(output)") }
        }
    }

    @Test(
        "futures --json has every field of a released version, with the same verdicts",
        arguments: [
            (Released.fifth, ["1,2", "1,2", "1,3", "1", "1"]), (.sixth, ["1,2", "1,2", "1,2", "1", "1,3"]),
            (.seventh, ["1,1,2", "1,1", "1", "leader=1"]), (.eighth, ["node,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,"]),
            (.ninth, ["Server ID,1,2,3\nMachine 1,1,1,2\nMachine 2,1,1,\nMachine 3,1,,"]),
            (.tenth, ["1,1,2", "1,1,2", "1,1,3", "1,1", "1"]),
        ])
    func futures(version: Released, logs: [String]) throws {
        let old = try version.text("futures.json")
        let new = try Program.run(["futures", "--json"] + logs).output
        let fields = try [old, new].map { Set(try JSONDecoder().decode(Fields.self, from: Data($0.utf8)).all) }
        #expect(fields[0].isSubset(of: fields[1]))
        let verdicts = [old, new].map { $0.matches(of: /"(?:canExist|canWin|fate)" : "?\w+/).map(\.0) }
        #expect(verdicts[0].count > 3 && verdicts[0] == verdicts[1])
    }
}
