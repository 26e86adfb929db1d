import Futures
import Script
import Testing

private let dividers = [",", ";", "\t", "|"]

/// Logs in the cells of a table.
struct TableTests {
    private func read(_ table: String, _ divider: String) throws -> BoardReading {
        try BoardReading(table.replacing(",", with: divider))
    }

    @Test(
        "a spreadsheet's rows are the logs, whatever separates its cells",
        arguments: [
            "S1,1,1,2\r\nS2,1,1,\r\nS3,1,,\r\n", "1,1,2\r\n1,1,\r\n1,,\r\n", "\u{feff}1,1,2\n1,1\n1",
            "\"S1\",\"1\",\"1\",\"2\"\n\"S2\",\"1\",\"1\",\"\"\n\"S3\",\"1\",\"\",\"\"\n",
            ",1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,\n,,,\n", "Question 4,,,\n,,,\nindex,1,2,3\na,1,1,2\nb,1,1,\nc,1,,",
            "Node,Entry 1,Entry 2,Entry 3\n1,1,1,2\n2,1,1,\n3,1,,", "Server 1,1,1,2\nServer 2,1,1,\nServer 3,1,,",
            "Server/Index,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,", ",1,1,2\n,1,1,\n,1,,",
            "sep=,\nAlice,1 1 2\nBob,1 1\nCarol,1",
            "S1, 1, 1, 2\nS2, 1, 1,\nS3, 1, ,", "Server ID,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,",
            "Exam,,,\nKnoten,1,2,3\nA,1,1,2\nB,1,1,\nC,1,,", "Machine 1,1,1,2\nMachine 2,1,1\nMachine 3,1",
            "Primary 1,1,1,2\nBackup 1,1,1,\nBackup 2,1,,", "Node,1,2,3\nAnn Ash-Birch,1,1,2\nBob,1,1,\nCarol,1,,",
            "\"Server\nname\",1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,",
            "Exam; question 3,,,\nServer,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,",
            "S1,1,1,2\nS2,1,1,-\nS3,1,-,-", "S1,1,1.0,2.0\nS2,1,1.0,\nS3,1,,",
            "index,1,2,3\n10.0.0.1,1,1,2\n10.0.0.2,1,1,\n10.0.0.3,1,,",
        ], dividers)
    func sheets(text: String, separator: String) throws {
        #expect(try Board(parsing: text.replacing(",", with: separator)).line == "futures 1,1,2 1,1 1")
    }

    @Test("a table can have its first index, marks and options")
    func sheetOptions() throws {
        let board = try Board(parsing: "index;10;11\nS1;3;4;leader\nS2;3;down;\nS3;3;;\nterm=5;;;")
        #expect(board == (try Board(parsing: "S1: 3 4; S2: 3; S3: 3 first=10 leader=1 down=2 term=5")))
        #expect(try Board(parsing: "1,1\n1,\n1,\n\"down=2,3\",").line == "futures 1,1 1 1 down=2,3")
        #expect(try Board(parsing: "Ann 1\nBob 2\nCid 2,2 down=2").line == "futures 1 2 2,2 down=2")
    }

    @Test(
        "typed logs with commas and semicolons aren't mistaken for a table",
        arguments: [
            "1,1,2; 1,1\n1", "1,1,2;\n1,1;\n1;", "S1 1,1,2\nS2 1,1\nS3 1", "S1 (1,1,2)\nS2 (1,1)\nS3 1",
            "a \"1,1,2\"\nb \"1,1\"\nc 1", "S1: 1,1,2;\nS2: 1,1;\nS3: 1",
            "a:\t\t1\t1\t2\nfollower1:\t1\t1\nfollower2:\t1", "Alice 1,1,2\nBob 1,1\nCarol 1",
            "Alexandra\t1\t1\t2\nBob\t\t1\t1\nCarol\t\t1", "a:\n1,1,2\nb:\n1,1\nc:\n1", "•\t1 1 2\n•\t1 1\n•\t1",
            "Primary 1,1,2\nBackup 1,1\nBackup 1", "Alexandra 1\t1\t2\nBob\t1\t1\nCarol\t1",
            "a: (1,1,2)\nb: (1,1)\nc: (1)", "a\t1\t1\t2;\nb\t1\t1;\nc\t1;",
            "```\nS1: 1 1 2\nS2: 1 1\nS3: 1\n```",
        ])
    func noSheet(text: String) throws { #expect(try Board(parsing: text).line == "futures 1,1,2 1,1 1") }

    @Test(
        "the error for an unclear table names the cause",
        arguments: [
            ("1;1\n;\n1;", "row 2 of the table is empty"), ("1\t1\n1\t\n\t\n", "row 3 of the table is empty"),
            ("S1,1,,2\nS2,1,,", "row 1 of the table has an empty cell"),
            ("S1,S2,S3\n1,1,1\n2,2,", "transpose"), ("index,Ann,Bob\n1,1,1\n2,2,", "transpose"),
            ("A,1,1\nB,1,\nTotal,2,1", "'Total' isn't"),
            ("Server,Entry 1,currentTerm\nA,1,2\nB,1,2", "'currentTerm' isn't"), ("S1,1,2\nS2,x,\nS3,1,", "not 'x'"),
            ("Logs,,\nS1,1,2\nS2,1,", "title"),
            ("S1,1,2\nS3,1,", "numbered in order"), ("S1,1\nS2 (old),1", "remark"),
            ("Ann,1\nBob,1\ncommit index,2", "isn't a node's log"),
            ("Server,Index 5,Index 7\nS1,1,2\nS2,1,", "each entry in order"),
            ("index,1,2,3\nS1,1 1,2,\nS2,1,1,2", "several terms in one cell"),
            ("S1,t1,t2\nS2,t1,", "a name and terms"), ("S1: <1,1,a> <2,2,b>\nS2: <1,1,a>", "only as its term"),
        ])
    func unclearSheet(text: String, cause: String) {
        let error = #expect(throws: BoardError.self) { try Board(parsing: text) }
        #expect(error?.description.contains(cause) == true)
    }

    @Test("a name is its whole cell", arguments: dividers)
    func names(divider: String) throws {
        let table = "Machine 1,1,2\nAnn Ash-Birch (leader),1,2\nO'Neil,1,\ndown=machine1"
        let lines = try read(table, divider).board.rowLines
        #expect(lines == ["n1 (Machine1): 1,2 (down)", "n2 (AnnAsh-Birch): 1,2 (leader)", "n3 (O'Neil): 1"])
    }

    @Test(
        "a header's numbers are the indices",
        arguments: ["Server,5,6", "Host,5,6", "Host,Index 5,Index 6", "Index 5,Index 6"], dividers)
    func indices(header: String, divider: String) throws {
        #expect(try read(header + "\nS1,1,2\nS2,1,", divider).board.line == "futures 1,2 1 first=5")
    }

    @Test(
        "an empty cell before an entry is refused",
        arguments: [
            "S1,1,1,2,3\nS2,,,2,3\nS3,1,1,,", "S1,1,1,2,3\nS2,,,2,3\nS3,1,1", "Alice,1,1,2\nBob,,1,2",
            "1,1,2\n,,2", "index,1,2\nS1,,2\nS2,,2", "Leader,1,1,2,3\nS2,,,2,3\nS3,,,2", "S1,1,1,2\nS2,1,-,2",
            "S1:,1,1,2\nS2:,,1,2\nS3:,1,,",
        ], dividers)
    func gap(table: String, divider: String) {
        let error = #expect(throws: BoardError.self) { try read(table, divider) }
        #expect(error?.description.contains("has an empty cell") == true)
    }

    @Test("a mark may follow a name, and an option may have a long name")
    func marks() throws {
        #expect(try Board(parsing: "index,1,2\nS1 leader,1,2\nS2 down,1,").line == "futures 1,2 1 down=2 leader=1")
        #expect(try Board(parsing: "raft-server-1,1\nraft-server-2,1\ndown=raft-server-2").line == "futures 1 1 down=2")
    }

    @Test("a table in Markdown is read, with its marks in a column of their own")
    func markdown() throws {
        let table = "| Host | 1 | 2 | |\n|:--|--|--|--|\n| S1 | 1 | 2 | leader |\n| S2 | 1 | | down |"
        #expect(try Board(parsing: table).line == "futures 1,2 1 down=2 leader=1")
    }

    @Test(
        "a guess comes with a note, whose advice gives the other reading",
        arguments: [
            ("Alice,1,2,3\nBob,1,2,\nCarol,1,,", "1,2,3 1,2 1", "rename it to index", ("Alice", "index"), "1,2 1"),
            ("Primary,1,2\nS1,1,2\nS2,1,", "1,2 1", "with a colon", ("Primary", "Primary:"), "1,2 1,2 1"),
            ("S1,1,2\nS2,1,\nSumme,2,2", "1,2 1 2,2", "delete its row", ("Summe,2,2", ""), "1,2 1"),
            ("1,2,3\n1,2,\n1,,", "1,2,3 1,2 1", "delete it", ("1,2,3", ""), "1,2 1"),
            ("Ann 1,1,3\nBob 1,1,", "1,1,3 1,1", "with a colon", (" 1,", " 1:,"), "1,3 1"),
            ("Old leader,1,2\nS2,1,2\nS3,1,", "1,2 1,2 1", "rename it to index", ("Old leader", "index"), "1,2 1"),
            ("i,1,2\nA,1,2\nB,1,", "1,2 1,2 1", "rename it to index", ("i,", "index,"), "1,2 1"),
            ("Rack 1,3\nHost 2,3", "1,3 2,3", "with a colon", (",3", ":,3"), "3 3"),
        ], dividers)
    func guess(example: (String, String, String, (String, String), String), divider: String) throws {
        let (table, logs, advice, (old, new), otherLogs) = example
        let (first, other) = (try read(table, divider), try read(table.replacing(old, with: new), divider))
        #expect(first.board.line == "futures " + logs)
        #expect(first.notes.count == 1 && first.notes[0].hasSuffix(advice), "\(first.notes)")
        #expect(other.board.line == "futures " + otherLogs)
    }

    @Test(
        "a table with spaces between its cells gets a note",
        arguments: [("Machine 1 1 2\nMachine 2 1", "with a colon"), ("Server ID 1 2\nS1 1 2\nS2 1", "delete its row")])
    func spaces(text: String, advice: String) throws {
        #expect(try BoardReading(text).notes.first?.hasSuffix(advice) == true)
    }

    @Test(
        "a clear table has no note",
        arguments: [
            "S1,1,2,3\nS2,1,2,", "Leader,1,2,3\nS1,1,,\nS2,1,,", "index,1,2\nAlice,1,2\nBob,1,", "Ann:,1,2\nBob,1,",
        ])
    func clear(table: String) throws { #expect(try BoardReading(table).notes == []) }
}
