import CommandLineIO
import Effort
import Foundation
import RaftCore
import Script
import Testing
import TestSupport

@testable import Grading
@testable import Program

/// `raft-tui grade` with the files of a class.
struct GradingTests {
    private let directory: TemporaryDirectory
    private static let right = "wait leader\nkill 4 5\nset x 1\n"
    private static let wrong = "wait leader\nkill 4\nset x 1\nwait converged\n"

    init() throws { directory = try TemporaryDirectory() }

    private func write(_ files: [String: Data]) throws {
        for (name, data) in files {
            let file = URL(filePath: "\(directory.path)/\(name)")
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try data.write(to: file)
        }
    }

    private func write(texts: [String: String]) throws { try write(texts.mapValues { Data($0.utf8) }) }

    /// Packs the folder `in`, and returns the archive's name.
    private func zipped() throws -> String {
        let packing = "import shutil, sys; shutil.make_archive(sys.argv[1], 'zip', sys.argv[1])"
        #expect(try Program.command(["python3", "-c", packing, "\(directory.path)/in"]).status == 0)
        return "in.zip"
    }

    /// Returns each student's points, result and lateness, and the screen.
    private func grade(_ source: String, _ options: String...) throws -> (rows: [String: String], output: String) {
        let ending = try Program.run(
            ["grade", "two-down", "\(directory.path)/\(source)", "--to", "\(directory.path)/out"] + options)
        let rows = Spreadsheet.rows(in: try Files.read("\(directory.path)/out/grades.csv")).dropFirst()
        for row in rows { #expect(FileManager.default.fileExists(atPath: "\(directory.path)/out/\(row.last ?? "")")) }
        let results = rows.map { ($0[0], [$0[2], $0[4], $0[5]].filter { !$0.isEmpty }.joined(separator: " ")) }
        return (Dictionary(results) { $0 + $1 }, ending.output)
    }

    @Test(
        "the fence around a class list from Markdown isn't a student",
        arguments: ["```\nAnn Ash\nBob Birch\n```\n", "~~~csv\r\nName;Section\r\nAnn Ash;a\r\nBob Birch;b\r\n~~~"])
    func fence(list: String) { #expect(Roster(list).students.map(\.name) == ["Ann Ash", "Bob Birch"]) }

    @Test(
        "a script that misses its task's story keeps its points, but isn't imported, and neither is a file in UTF-16",
        .long)
    func toCheck() throws {
        try write(texts: ["in/Ann Ash.raft": Self.wrong, "in/Bob Birch.raft": Self.right])
        try write(texts: ["in/3/a.raft": "kil 4", "in/3/b.docx": "PK\u{3}\u{4}\0"])
        try write(["in/Cy Cedar.raft": try #require(Self.right.data(using: .utf16))])
        try write(texts: ["list.csv": "Name,ID\nAnn Ash,1\nBob Birch,2\nŁukasz,3\nCy Cedar,4\n"])
        let (rows, output) = try grade("in", "--students", directory.path + "/list.csv")
        #expect(
            rows["Ann Ash"] == "4 failed" && output.contains("(not imported)") && output.contains("save it as UTF-8"))
        let imported = try Files.read(directory.path + "/out/import.csv")
        #expect(imported.contains("Ann Ash,1,\r\nBob Birch,2,7\r\nŁukasz,3,\r\nCy Cedar,4,\r\n"))
    }

    @Test("a class list that isn't UTF-8 is refused, so that no name changes")
    func listInCodePage() throws {
        try write(["in/a.raft": Data(), "list.csv": Data("Name,ID\n".utf8 + [0xa3] + "ukasz,3\n".utf8)])
        let arguments = ["grade", "two-down", directory.path + "/in", "--to", directory.path + "/out"]
        let ending = try Program.run(arguments + ["--students", directory.path + "/list.csv"], status: 2)
        #expect(ending.errors.contains("list.csv is not UTF-8 text: save it as UTF-8"))
    }

    @Test(
        "each file of a folder gets its points, or the reason why it gets none, and a second call plays none again",
        .long)
    func folder() throws {
        try write(texts: [
            "in/right.raft": Self.right, "in/wrong.raft": Self.wrong, "in/empty.raft": "# later\n",
            "in/windows.raft.txt": "\u{feff}" + Self.right.replacing("\n", with: "\r\n"), "in/typo.raft": "kil 4",
            "in/endless.raft": "sleep 86400s", "in/=1+1.raft": Self.right, "in/.DS_Store": "x",
            "in/two/old.raft": Self.wrong, "in/two/new.raft": Self.right, "in/word.docx": "PK\u{3}\u{4}\0",
            "in/other.raft":
                "option checkquorum off\nhold-timer 2 3 4 5\nwait leader 1\nwait converged\nisolate 1\ntimeout 3\nwait leader 3",
            "in/deep.raft": "expect " + String(repeating: "not ", count: 20_000) + "leader",
        ])
        try write([
            "in/wide.raft": try #require(Self.right.data(using: .utf16)),
            "in/latin.raft": Data([0x23, 0xfc, 0x0a] + Self.right.utf8),
        ])
        let (rows, output) = try grade("in")
        #expect(
            rows == [
                "right": "7 passed", "wrong": "4 failed", "empty": "0 empty", "windows": "7 passed", "typo": "0 failed",
                "endless": "0 failed", "'=1+1": "7 passed", "two": "7 passed", "word": "0 unreadable",
                "other": "2 failed", "deep": "0 failed", "wide": "0 unreadable", "latin": "7 passed",
            ])
        #expect(output.contains("Word") && output.contains("two-leaders") && !output.contains("earlier"))
        #expect(try Files.read("\(directory.path)/out/feedback/wrong.txt").contains("n5 is a"))
        try write(texts: ["in/wrong.raft": Self.right + "# mended"])
        let again = try grade("in")
        #expect(again.rows["wrong"] == "7 passed" && again.output.contains("earlier"))
        try FileManager.default.removeItem(atPath: "\(directory.path)/out")
        #expect(try grade("in", "--variant", "spring 27").rows.values.allSatisfy { !$0.contains("passed") })
    }

    @Test("Moodle's archive is read with its table of participants", .long)
    func moodle() throws {
        try write(texts: [
            "in/Zoë Ash_11_assignsubmission_file_/mine.raft": Self.right,
            "in/Bo Birch_12_assignsubmission_file_a.raft": Self.wrong,
            "in/Cy Cedar_13_assignsubmission_onlinetext_/onlinetext.html":
                "<html><body><p>wait leader<br>kill 4&nbsp;5</p><p>set x 1</p></body></html>",
            "list.csv": """
            Identifier,"Full name",Status
            "Participant 11","Zoë Ash","Submitted for grading - 2 hours late"
            "Participant 12","Bo Birch",Submitted
            "Participant 13","Cy Cedar",Submitted
            "Participant 14","Di Dill","No submission"
            """,
        ])
        #expect(
            try grade(zipped(), "--students", "\(directory.path)/list.csv").rows == [
                "Zoë Ash": "7 passed late", "Bo Birch": "4 failed", "Cy Cedar": "7 passed", "Di Dill": "0 missing",
            ])
    }

    @Test("no student gets another one's file, and none is lost or listed twice", .long)
    func confusions() throws {
        try write(texts: [
            "in/José Müller_2_assignsubmission_file_/a.raft": Self.right,
            "in/Yang Li_8_assignsubmission_file_/a.raft": Self.right,
            "in/Li Wei_9_assignsubmission_file_/.raft": Self.wrong,
            "in/hw_2027_03_01_ann.raft": Self.right, "in/hw_2027_03_01_bob.raft": Self.wrong, "in/README.txt": "x",
            "list.csv":
                "Course 7\nID,Student Name,Group name\n2,Bob \"Bobby Ray,a\n3,Li Yang,a\n4,Yang Li,a\n5,Li Wei,b\n6,Li Wei,b\n",
        ])
        #expect(
            try grade(zipped(), "--students", "\(directory.path)/list.csv").rows == [
                "José Müller": "7 passed", "Bob \"Bobby Ray": "0 missing", "Li Yang": "0 missing",
                "Yang Li": "7 passed",
                "Li Wei": "4 failed0 missing", "hw_2027_03_01_ann": "7 passed", "hw_2027_03_01_bob": "4 failed",
            ])
        for time in ["2027-03-01 11:59:00 PM", "2027-03-01 23:59:00 PST", "2027-03-01 23:59 +99", "2027-02-30"] {
            #expect(DueTime.date(time) == nil, "\(time)")
        }
    }

    @Test("Canvas's archive is read with its marks of lateness", .long)
    func canvas() throws {
        try write(texts: [
            "in/ashzoe_LATE_11_901_my_file-1.raft": Self.right, "in/birchbo_12_902_a.raft": Self.wrong,
            "list.csv": "Student,ID,SIS User ID\n    Points Possible,,\n\"Ash, Zoe\",11,7\n\"Birch, Bo\",12,8\n",
        ])
        #expect(
            try grade(zipped(), "--students", "\(directory.path)/list.csv").rows
                == ["Ash, Zoe": "7 passed late", "Birch, Bo": "4 failed"])
    }

    @Test("Gradescope's archive is read with its groups and times", .long)
    func gradescope() throws {
        try write(texts: [
            "in/assignment_7_export/submission_1/a.raft": Self.right,
            "in/assignment_7_export/submission_2/a.raft": Self.wrong,
            "in/assignment_7_export/submission_metadata.yml": """
            ---
            submission_1:
              :submitters:
              - :name: Zoe Ash
                :sid: '11'
              - :name: Bo Birch
                :sid: '12'
              :created_at: 2027-03-01 16:00:01.000000000 -08:00
              :history:
              - :submitters:
                - :name: Cy Cedar
                :created_at: 2027-02-01 10:00:00.000000000 Z
            submission_2:
              :submitters:
              - :name: Di Dill
              :created_at: 2027-03-01 23:59:59.861687000 Z
            """,
        ])
        #expect(
            try grade(zipped(), "--due", "2027-03-01 23:59 Z").rows
                == ["Zoe Ash": "7 passed late", "Bo Birch": "7 passed late", "Di Dill": "4 failed"])
    }

    private func imported() throws -> [[String]] {
        Spreadsheet.verbatimRows(in: HandedText.decoded(try Files.bytes("\(directory.path)/out/import.csv")))
    }

    private func feedbackNames() throws -> [String] {
        let archive = try ZipArchive(Data(Files.bytes("\(directory.path)/out/feedback.zip")))
        for member in archive.members { #expect(try archive.contents(of: member).starts(with: "Task:".utf8)) }
        return archive.members.map(\.name)
    }

    @Test("a worksheet of Moodle in another language comes back with a grade for each member of a group", .long)
    func moodleImport() throws {
        try write(texts: [
            "in/Rot_13_assignsubmission_file/a.txt": Self.right,
            "in/Rot_13_assignsubmission_onlinetext/onlinetext.html": "<p>Siehe Anhang.</p>",
            "in/Blau_11_assignsubmission_file/a.raft": Self.right + "set x 2",
            "in/stray.raft": Self.right,
            "list.csv": """
            ID;Vollständiger Name;Status;Gruppe;Punktzahl;Bestwertung;Geändert
            Teilnehmer/in11;Zoe Ash;a;Rot;;10,00;-
            Teilnehmer/in12;Bo Birch;a;Rot;;10,00;-
            Teilnehmer/in13;Cy Cedar;a;Blau;;10,00;-
            Teilnehmer/in14;Di Dill;a;Grün;;10,00;-
            """,
        ])
        let output = try grade(zipped(), "--students", "\(directory.path)/list.csv").output
        #expect(try imported().map { $0[4] } == ["Punktzahl", "10", "10", "8,57", ""])
        #expect(try imported()[1] == ["Teilnehmer/in11", "Zoe Ash", "a", "Rot", "10", "10,00", "-"])
        #expect(try feedbackNames().map { $0.prefix(7) }.sorted() == ["Blau_11", "Rot_13_"])
        let top = output.split(separator: "\n").prefix(6)
        #expect(top.contains { $0.hasPrefix("Format: Moodle") } && top.contains { $0.contains("stray.raft") })
    }

    @Test("Canvas's gradebook gets the grades in the chosen column, or in a new one before its totals", .long)
    func canvasImport() throws {
        try write(texts: [
            "in/ashzoe_11_901_a.raft": Self.right, "in/birchbo_12_902_a.raft": Self.wrong,
            "list.csv": """
            Student,ID,Section,Quiz (7),Raft (8),Final Score
            ,,,Manual Posting,,
                Points Possible,,,5.00,14.00,(read only)
            "Ash, Zoe",11,A,3,,60
            "Birch, Bo",12,A,4,EX,80
            """,
        ])
        _ = try grade(zipped(), "--students", "\(directory.path)/list.csv")
        #expect(
            try imported().dropFirst(2).map { $0.suffix(4) } == [
                ["5.00", "14.00", "7", "(read only)"], ["3", "", "7", "60"], ["4", "EX", "", "80"],
            ])
        _ = try grade("in.zip", "--students", "\(directory.path)/list.csv", "--column", "raft")
        #expect(try imported().dropFirst(3).map { $0[4] } == ["14", "EX"])
        #expect(try feedbackNames() == ["ashzoe_11_901_feedback.txt", "birchbo_12_902_feedback.txt"])
        try write(texts: ["out/feedback/Ash-Zoe-11.txt": "Task: see me on Monday."])
        let output = try grade("in.zip", "--students", "\(directory.path)/list.csv", "--column", "quiz").output
        #expect(output.contains("Ash, Zoe had 3") && !output.contains("Birch, Bo had"))
        #expect(try Files.bytes("\(directory.path)/out/feedback.zip").contains("on Monday".utf8))
    }

    /// Returns the format of files with these paths, and each student with the number of their files.
    private func divided(
        _ paths: [String], list: String? = nil, format: ArchiveFormat? = nil
    ) throws -> (format: ArchiveFormat, students: [String]) {
        let files = paths.map { HandedFile(path: $0.split(separator: "/").map(String.init)) }
        let divided = try ClassFiles(files, format: format, roster: list.map(Roster.init))
        return (
            divided.format, divided.submissions.map { "\($0.name) \($0.files.count)\($0.doubt.isEmpty ? "" : "?")" }
        )
    }

    @Test("the format follows from all names together, and the teacher can choose another")
    func formats() throws {
        let alike = ["hw_3_2027001_ash.raft", "hw_3_2027002_birch.raft"]
        #expect(try divided(alike) == (.plain, ["hw_3_2027001_ash 1", "hw_3_2027002_birch 1"]))
        #expect(try divided(alike, format: .canvas) == (.canvas, ["hw 2"]))
        let groups = ["teamred_41001_7001_a.raft", "team_blue_LATE_41003_7003_a.raft"]
        #expect(try divided(groups) == (.canvas, ["team_blue 1", "teamred 1"]))
        let anonymous = ["anon_Ab3_701_a.raft", "anon_Ab3_702_b.txt", "LATE_anon_x9Y_703_a.raft"]
        #expect(try divided(anonymous) == (.canvas, ["anon Ab3 2", "anon x9Y 1"]))
        let attempts = ["z_ash", "birch"].flatMap { user in
            [".txt", "_a.raft"].map { "HW_1_\(user)_attempt_2027-03-01-22-00-00\($0)" }
        }
        #expect(try divided(attempts) == (.blackboard, ["birch 1", "z_ash 1"]))
        #expect(try divided(["A/ann.raft", "A/bob.raft", "B/cy.raft"]) == (.plain, ["A 2?", "B 1"]))
    }

    @Test("any other system works by the list's IDs and names in the paths, and the rest is doubted")
    func search() throws {
        let list = "Name,ID\nZoe Ash,2027001\nKim Lee,2027002\nKim Lee,2027003\nBo Tom Birch,2027004\nDi Dill,2027005"
        let paths = [
            "A/hw3-ash_zoe.raft", "A/Kim Lee (2027003)/a.raft", "B/77-12 - Bo Birch - Mar 1/a.raft", "B/unknown.raft",
        ]
        let students = ["Bo Tom Birch 1", "Di Dill 0", "Kim Lee 0", "Kim Lee 1", "unknown 1?", "Zoe Ash 1"]
        #expect(try divided(paths, list: list) == (.list, students))
        let similar = "Anna Schmidt\nMaria Schmidt\nJörg Müller\nJosé García"
        let files = ["Anna Maria Schmidt.raft", "Mueller_Joerg_7/a.raft", "Jose Garcia/from Anna Schmidt.raft"]
        #expect(
            try divided(files, list: similar).students
                == ["Anna Maria Schmidt 1?", "Anna Schmidt 0", "José García 1", "Jörg Müller 1", "Maria Schmidt 0"])
    }

    @Test("every file belongs to a submission, and every student of the list has a row")
    func nothingIsLost() throws {
        let list = "Name,ID\nZoe Ash,11\nKim Lee,12\nKim Lee,13\nBo Birch,2027004"
        let names = [
            "Zoe Ash_11_assignsubmission_file", "Kim Lee_7_assignsubmission_file", "leekim_12_901_a.raft", "Kim Lee",
            "a_b_attempt_2027-03-01-22-00-00_c", "2027004", "all", "hw_3_2027004_x", "Zoe Ash",
        ]
        var generator = Generator(seed: 1)
        for _ in Effort.rounds(200, thorough: 5_000) {
            let files = (0...generator.below(6)).map { number in
                HandedFile(path: names.shuffled(using: &generator).prefix(Int(generator.below(3))) + ["\(number).raft"])
            }
            let divided = try ClassFiles(files, format: nil, roster: Roster(list))
            #expect(Set(divided.submissions.flatMap(\.files).map(\.path)) == Set(files.map(\.path)))
            #expect(divided.submissions.count >= 4)
            let listed = divided.submissions.compactMap(\.listed)
            #expect(Set(listed).count == listed.count)
        }
    }

    @Test("names in a zip archive stay distinct if they aren't UTF-8")
    func namesInCodePage() throws {
        func name(with byte: UInt8) throws -> String? {
            var writer = ZipWriter()
            writer.add(#"d\M?ller"#, contents: [])
            let archive = writer.bytes.replacing("M?l".utf8, with: [0x4d, byte, 0x6c])
            return try ZipArchive(Data(archive)).members.first?.name
        }
        #expect(try [name(with: 0x81), name(with: 0x94)] == [#"d/M\x81ller"#, #"d/M\x94ller"#])
    }

    @Test("a damaged archive is refused or read, and never yields more than it has declared")
    func damage() throws {
        try write(texts: ["in/a.raft": String(repeating: Self.right, count: 9), "in/b/c.raft": ""])
        let whole = try Files.bytes("\(directory.path)/\(zipped())")
        var (generator, refusals) = (Generator(seed: 1), 0)
        let rounds = Effort.rounds(1_000, thorough: 100_000)
        for _ in rounds {
            let bytes = whole.mutated(&generator)
            do {
                let archive = try ZipArchive(Data(bytes))
                for member in archive.members { #expect(try archive.contents(of: member).count <= member.size) }
            } catch { refusals += 1 }
        }
        #expect((1..<rounds.count).contains(refusals))
    }

    @Test("students' own archives are read one at a time, and a script that nests deeply fails alone", .long)
    func innerArchives() throws {
        let packing = """
            import io, sys, zipfile
            with zipfile.ZipFile(sys.argv[1], "w", zipfile.ZIP_DEFLATED) as outer:
                for name, script in zip(["ada", "max", "zoe"], sys.argv[2:]):
                    inner = io.BytesIO()
                    with zipfile.ZipFile(inner, "w", zipfile.ZIP_DEFLATED) as archive: archive.writestr("a.raft", script)
                    outer.writestr(name + ".zip", inner.getvalue())
            """
        let deep = "expect " + String(repeating: "not ", count: 400) + "safe"
        _ = try Program.command(["python3", "-c", packing, "\(directory.path)/in.zip", Self.right, deep, Self.wrong])
        let rows = try grade("in.zip").rows
        #expect(
            rows["ada"] == "7 passed" && rows["zoe"] == "4 failed" && rows["max"]?.hasPrefix("0 ") == true, "\(rows)")
    }

    @Test("a table comes back from its text")
    func tables() {
        var generator = Generator(seed: 1)
        for _ in 1...200 {
            let cells = (1...3).map { _ in "a" + Array("b,;\"é").shuffled(using: &generator).prefix(3) }
            let rows = [["one", "two", "three"], cells]
            #expect(Spreadsheet.rows(in: HandedText.decoded(Array(Spreadsheet.text(of: rows).utf8))) == rows)
        }
    }
}
