import Effort
import Homework
import RaftCore
import Script
import Testing

@testable import Grading

/// Whose files are whose, and which cells of a class list mean what.
struct RosterTests {
    private func submissions(_ folders: [String], list: String?) throws -> [Submission] {
        let files = folders.map { HandedFile(path: [$0, "mine.raft"]) }
        return try ClassFiles(files, format: nil, roster: list.map(Roster.init)).submissions
    }

    @Test(
        "however a list is shuffled, titled and spelled, a student gets their own files, or is listed to be checked",
        .long)
    func shuffled() throws {
        let names = [
            ("Yang", "Li"), ("Li", "Yang"), ("Anna Maria", "Schmidt"), ("Anna", "Schmidt"), ("Maria", "Schmidt"),
            ("Jörg", "Müller"), ("Jorg", "Muller"), ("José", "García"), ("Bob", "Birch"), ("Bob", "Birch"),
            ("Cy", "Cole"),
        ]
        var certain = 0
        for seed in Effort.rounds(150, thorough: 3_000) {
            var random = Generator(seed: seed)
            func pick(_ texts: String...) -> String { texts[Int(random.below(UInt64(texts.count)))] }
            let students = Array(names.shuffled(using: &random).prefix(8).enumerated())
            let columns = (0..<4).shuffled(using: &random)
            let rows =
                [["First Name", "Last Name", pick("ID", "NetID", "Kennung"), "Room number"]]
                + students.map { [$1.0, $1.1, "\(2_027_000 + $0)", "12"] }
            let list = rows.map { row in columns.map { row[$0] }.joined(separator: ",") }.joined(separator: "\n")
            let form = pick("#-9001 - @ - Mar 1, 2027", "@_#_assignsubmission_file", "@ #")
            var owners: [String: Int] = [:]
            for (index, (first, last)) in students where random.chance(0.8) {
                let name = pick(
                    "\(first) \(last)", "\(last), \(first)", "\(first.prefix { $0 != " " }) \(last)",
                    "\(2_027_000 + index)")
                let spelled = pick(name, name.uppercased(), name.replacing("ü", with: "u").replacing("ö", with: "o"))
                owners[form.replacing("#", with: "\(400 + index)").replacing("@", with: spelled)] = index
            }
            let all = try submissions(owners.keys.sorted(), list: list)
            #expect(Set(all.flatMap(\.files).map { $0.path[0] }) == Set(owners.keys))
            for submission in all where submission.doubt.isEmpty {
                for file in submission.files {
                    #expect(owners[file.path[0]] == submission.listed, "\(file.path)\n\(list)")
                }
                certain += submission.files.count
            }
        }
        #expect(certain > 400)
    }

    @Test("a column of IDs is found by its values")
    func idColumn() {
        #expect(
            RosterTable("Room number,Name,NetID\n12,Ann Ash,aa17\n12,Bob Birch,bb4\n12,Cy Cole,cc9").idColumns == [2])
        let table = RosterTable(
            "Name,Partner,Topic,Legi,Reviewer,Nick\nAnn Ash,bbirch,logs,21-901,21-902,a.ash\nBob Birch,aash,votes,21-902,21-901,b.birch"
        )
        #expect(table.idColumns == [3, 5])
    }

    @Test("a teacher's own table has no maximum", arguments: ["Section 1", "Section 2"])
    func ownTable(section: String) throws {
        let table = RosterTable("Section,Name,Homework,Quiz\nSection 1,Ann Ash,,5\n\(section),Bob Birch,,5")
        var grades = try #require(try GradeImport(table, column: "Homework", task: "", goals: 7))
        grades.fill(7, in: 1, of: "")
        #expect(grades.text.contains("Ann Ash,7,5"))
    }

    @Test("attempts are one student's files", arguments: [nil, "Ann Ash\nBob Birch"])
    func attempts(list: String?) throws {
        let first = try submissions(["41-9 - Ann Ash - Mar 1", "41-9 - Ann Ash - Mar 2"], list: list)[0]
        #expect(first.name == "Ann Ash" && first.files.count == 2 && first.doubt.isEmpty)
    }

    @Test(
        "files under different names may be different people's", arguments: ["Ann Ash (2)", "Ash Ann", "Mary Ann Ash"])
    func strangers(name: String) throws {
        #expect(
            try submissions(["Ann Ash", name], list: "Ann Ash\nBob Birch")[0].doubt.isEmpty == name.hasSuffix("(2)"))
    }

    @Test("a group's member isn't just missing")
    func group() throws {
        let all = try submissions(["Ann Ash"], list: "Name,Team\nAnn Ash,Red\nBob Birch,Red\nCy Cole,Blue")
        #expect(all.map(\.doubt.isEmpty) == [true, false, true])
    }

    @Test("the words that a variant leaves are named")
    func variant() throws {
        let task = try Script(
            parsing: "say \"Write x=7. Kill node 1 and n2. N1 stays. 杀死n1。\"\nexpect value x = 7", nodes: 3)
        #expect(TaskVariant.unchangedWords(in: task) == ["7", "N1", "n1", "node 1", "x"])
    }

    @Test("the limit of a student's archive is named")
    func largeArchive() {
        let error = #expect(throws: (any Error).self) {
            try HandedText.script(in: HandedFile(path: ["a.zip"], size: 65 << 20))
        }
        #expect(String(describing: error).contains("64 MiB"))
    }
}
