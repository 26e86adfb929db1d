import Futures
import RaftCore
import Script
import Testing

/// Questions with published answers: from the Raft paper, the quiz in Ongaro's thesis, and MIT's course 6.824.
struct QuestionTests {
    static let figure7: String = """
        1,1,1,4,4,5,5,6,6,6 1,1,1,4,4,5,5,6,6 1,1,1,4 1,1,1,4,4,5,5,6,6,6,6 1,1,1,4,4,5,5,6,6,6,7,7 1,1,1,4,4,4,4 \
        1,1,1,2,2,2,3,3,3,3,3 down=1
        """

    @Test(
        "logs have their chances, and their safe entries",
        arguments: [
            ("1,2 1,2 1,2 1 1,3", "now now now never now", 1),
            ("1,2,4 1,2,4 1,2,4 1 1,3", "now now now never never", 3),
            (figure7, "later now never now now never never", 9),
            ("1,1,2,2,2,2,4 1,1,1,3 1,1,2,2,2 1 1,1,2,2,2,2", "now now later never now", 2),
            ("2,2,5 2,2,5 - 2,4,4 3,3", "now now never now later", 0),
            ("2,4,7 - 5 5 3", "now never now now later", 0),
            ("1,2 1,2 1 1 1 down=1", "later now now now now", 1),
        ])
    func answers(logs: String, chances: String, safe: Int) throws {
        let outlook = Outlook(try Board(parsing: logs))
        #expect(outlook.board.rows.indices.map { outlook.chance(of: $0).rawValue }.joined(separator: " ") == chances)
        #expect(outlook.board.entries.count { outlook.fate(of: $0) == .safe } == safe)
    }

    @Test(
        "impossible logs name the rule and the entries",
        arguments: [
            ("1,1,3,2,2", "n1 has entry 4 of term 2 after term 3"),
            ("1,1,3,3,3,5 1,1,2,2,3", "share entry 5 of term 3, but differ at entry 3"),
            ("1,2 2 -", "two leaders of term 2"),
            ("1,2 1 1 terms=1,2,2", "n1 is in term 1"),
            ("1,2 1,2 1 1 1 terms=2,2,1,1,1", "only n1 and n2 have reached"),
            ("1,1,3 1,2,2 1,2,2 terms=3,3,3", "only n1 can have voted"),
        ])
    func impossible(logs: String, reason: String) throws {
        let origin = Origin(try Board(parsing: logs))
        #expect(origin.verdict == .no && origin.sentence.contains(reason), "\(origin.sentence)")
    }

    @Test("a history has leaders that crash before they send, and later terms where the logs need them")
    func history() throws {
        let story = Origin(try Board(parsing: "5,6,7 5,8 5,8")).story
        #expect(
            story.map { $0.prefix(14) } == ["n1 wins term 5", "n1 wins term 6", "n1 wins term 7", "n2 wins term 8"])
        #expect(story.map { $0.hasSuffix("sends nothing.") } == [false, true, true, false])
        #expect(Origin(try Board(parsing: "1,1,3 1,2,2 1,2,2")).story.last?.contains("term 4") == true)
        let outlook = Outlook(Origin(try Board(parsing: "1,2 1,2 1 1 1 down=1")).board)
        #expect(try outlook.script(electing: 4).contains("n5 wins term 3"))
    }

    @Test(
        "logs are read as people write them",
        arguments: [
            "1,1,2 - 1 down=3", "[[1,1,2 ],[],[1]] down=3", "1, 1, 2\n-\n1\ndown=3",
            "S1: 1 1 2\r\nS2:\r\nS3: 1 (down)\r\n", "(a) 1 1 2 (b) empty (c) 1 down",
            "[1, 1, 2], [], [1] down=n3", "Server 0: [1 1 2]; Server 1: -; Server 2: 1 down",
            "'1 1 2' '' \"1\" down=3", "- Alice: 1 1 2\n- Bob:\n- Carol: 1\ndown=carol", "• (1, 1, 2)\n• -\n• 1 down",
            "a 1 1 2\nb\nc 1\ndown=c", "S0: 1 1 2 S1: S2: 1 down=S2", "1. {1 1 2}\n2. {}\n3. {1} down",
            "| n1 | 1 | 1 | 2 | n2 n3\t1 down", "S1 (candidate): 1 1 2\nS2 (Follower):\nS3 (crashed): 1",
            "A = [1,1,2]\nB = []\nC = [1]\ndown=C", "logs S1: 1 1 2 S2: S3: 1 down=S3",
        ])
    func forms(text: String) throws { #expect(try Board(parsing: text).line == "futures 1,1,2 - 1 down=3") }

    @Test("pasted rows are recognized although a name has a remark")
    func pastedRows() {
        #expect(Board.areRows(["S1: 3", "S2: 3 3 4", "S3 (leader): 3 3 5"]))
        #expect(!Board.areRows(["kill 2", "set x (a): 1"]))
    }

    @Test(
        "unclear logs are refused",
        arguments: [
            "", "1,,2 1", "0 1", "100 1", "S1: 1 S3: 1", "1 1 down=3", "1 1 terms=1", "1 2 first=5", "1 S1: 1",
            "index: 1 S1: 1", "S1: 1 terms: 2", "1 1 down=1 2", "1 1 down 2", "1,2, 1", "a: 1\n1\n1",
            "S0: 1 S1: 1 down=1", "S1 (old): 1\nS2: 1", "a (term 3): 1\nb: 1", "S1 (leader): 1 S2: 1",
            "board S1: 1 S2: 1",
        ])
    func refusals(text: String) { #expect(throws: BoardError.self) { try Board(parsing: text) } }

    @Test(
        "boot warns of disks with which a term can get a second leader",
        arguments: [("term=1", true), ("term=2", true), ("term=2 vote=1", false)])
    func bootWarning(disk: String, warns: Bool) throws {
        let script = try Script(parsing: "boot 1 term=2 vote=1 log=2\nboot 2 \(disk)", nodes: 3)
        #expect((script.bootWarning(nodes: 3) != nil) == warns)
    }

    @Test("quoted arguments are logs, and the answer repeats the user's names")
    func arguments() throws {
        #expect(try BoardReading(arguments: ["1 1 2", "1 1", "1 1 2"]).board.line == "futures 1,1,2 1,1 1,1,2")
        #expect(try BoardReading(arguments: ["1 1 2"]).board.rows.count == 3)
        let board = try BoardReading(arguments: ["S0: 1", "S1: 1 2", "down=S0"]).board
        #expect(board.rowLines == ["n1 (S0): 1 (down)", "n2 (S1): 1,2"] && Board(line: board.lineWithNames) == board)
    }
}
