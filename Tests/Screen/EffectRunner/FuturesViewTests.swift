import Canvas
import DashboardState
import Drawing
import EffectRunner
import Effort
import Explanations
import RaftCore
import RaftEvents
import ScreenContent
import Testing

@testable import Dashboard

struct FuturesViewTests {
    private let session = SimulatedSession()

    private var logs: [[UInt64]] { session.present.nodes.map { $0.log.terms.map(\.rawValue) } }

    /// Plays a demonstration to its end. Returns its last screen.
    private func watch(_ key: String) throws -> String {
        session.type(key, every: 3)
        try #require(session.activeLesson?.subject.isDemonstration == true)
        var screen = ""
        for _ in 1...30 where session.activeLesson?.subject.isDemonstration == true {
            session.awaitStep()
            screen = session.screen
            session.press(.pageDown, andWait: 0.5)
        }
        #expect(session.failures.isEmpty)
        return screen
    }

    @Test(
        "typed logs hide their futures until O, return after each demonstration, and give way to the user's cluster",
        .long)
    func typed() throws {
        session.command("set x 1")
        let own = logs
        session.command("futures 1,2 1,2 1,2 1 1,3")
        #expect(!session.screen.contains("t2 open") && session.screen.contains("All nodes are in term 4."))
        session.type("O", every: 3)
        session.press(.tab)
        for (key, ending) in [("\n", "has replaced entry 2"), ("+", "has committed"), ("B", "logs on the board")] {
            #expect(try watch(key).contains(ending))
            #expect(
                session.screen.contains("on 3 of 5 disks, is open")
                    && logs == [[1, 2], [1, 2], [1, 2], [1], [1, 3]])
        }
        session.type("E", every: 3)
        for _ in 1...2 { session.press(.backspace) }
        session.press(.enter, andWait: 1)
        #expect(session.screen.contains("t2 safe"))
        session.press(.escape, andWait: 1)
        session.type("qq", every: 1)
        #expect(session.activeLesson == nil && logs == own)
    }

    @Test(
        "pasted rows make one line, whose timers stay held after a command, and whose disks are saved", .long,
        arguments: ["S1: 1 1 2\nS2: 1 1\nS3: 1\n", "1;1;2\r1;1;\r1;;\r", "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\nS3\t1"])
    func pasted(text: String) {
        session.press(.paste(text))
        session.press(.enter, andWait: 1)
        session.command("kill 3")
        session.wait(5)
        #expect(logs == [[1, 1, 2], [1, 1], [1]] && session.present.leader == nil)
        #expect(session.model.run.savedScript(savedAt: "").contains("log=1,1,2\n"))
    }

    @Test("Figure 8's entry is open and then safe, and a demonstration returns to the step", .long)
    func lesson() throws {
        try session.begin(ActivityStart(ActivitySubject(named: "figure-8"), step: 10))
        session.awaitStep()
        #expect(session.screen.contains("t2 open"), "\(session.screen)")
        // Without a chosen entry, Enter would continue the lesson.
        session.press(.tab)
        _ = try watch("\n")
        #expect(session.activeLesson?.name == "figure-8" && session.activeLesson?.step == 10)
        session.press(.pageDown, andWait: 0.5)
        session.awaitStep()
        #expect(session.screen.contains("t2 safe") && session.screen.contains("t3 doomed"), "\(session.screen)")
    }

    @Test(
        "w plays both endings of a rule's story in at most eight steps, and then the cluster returns", .long,
        arguments: Rule.allCases)
    func story(rule: Rule) throws {
        session.command("set mine 7")
        let line = try #require(RulesPage.rows.compactMap { $0 }.first { $0.rule == rule })
        session.type("!")
        for _ in RulesPage.rows where session.model.screen.chosenLine?.contains(line.sentence.prefix(60)) != true {
            session.press(.down)
        }
        session.type("w")
        var titles: [String] = []
        while session.awaitStep(), let activeLesson = session.activeLesson, titles.count < 9 {
            titles.append(String(activeLesson.title.prefix(5)))
            session.press(.pageDown, andWait: 0.1)
        }
        #expect(titles.count <= 8 && titles.first == "Witho" && titles.last == "With ")
        #expect(session.failures.isEmpty && session.storeTable.contains("mine=7"))
    }

    /// Homework 3 of ECE 428 at the University of Illinois, spring 2023, question 1.
    @Test(
        "given timeouts and delays have their published winners", .long,
        arguments: [(140, 3), (165, 0), (190, 2), (250, 2)])
    func timeouts(ofThree timeout: Int, winner: Int) {
        session.command("futures - - - - - down=1")
        for delay in ["2-3 50", "2-4 15", "2-5 20", "3-4 35", "3-5 10", "4-5 5"] {
            session.command("latency \(delay)ms")
        }
        session.command("freeze", "timer 2 170ms", "timer 3 \(timeout)ms", "display time")
        session.type(":thaw\n")
        session.wait(0.3)
        #expect(session.leader == winner && session.present.nodes.allSatisfy { $0.term <= Term(1) })
        #expect(session.present[NodeID(3)]?.vote == NodeID(timeout == 250 ? 2 : 3))
        let marks = session.model.moment.timeDiagram?.marks.map { $0.words[0] } ?? []
        #expect(marks.contains("asks at 170 ms") && marks.contains { $0.hasPrefix("wins at 21") } == (winner != 0))
    }

    @Test("conditions read a leader's nextIndex and matchIndex")
    func progress() {
        session.command("futures 1,1,1 1 1,1 down=3", "timeout 1", "expect match-index 1>2 = 3 and next-index 1>3 = 4")
        #expect(session.screen.contains("Yes: match-index"), "\(session.screen)")
    }
}
