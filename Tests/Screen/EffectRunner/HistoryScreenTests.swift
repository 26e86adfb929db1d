import Canvas
import DashboardState
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Testing

@testable import Dashboard
@testable import EffectRunner

/// The headline and the history on the screen, and the way from the history into the past.
struct HistoryScreenTests {
    private func session(rows: Int = 24, columns: Int = 80) -> SimulatedSession {
        let session = SimulatedSession(seed: 407, size: Size(rows: rows, columns: columns), isPaced: true)
        session.wait(5)
        return session
    }

    private func rows(of session: SimulatedSession) -> [String] {
        session.screen.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    /// A write, the leader's death, and an election.
    private func demo(rows: Int = 24, columns: Int = 80) -> SimulatedSession {
        let session = session(rows: rows, columns: columns)
        session.type("=X", every: 20)
        return session
    }

    @Test("at 80x24, the history has two lines below the timeline, and the newest one is bold")
    func twoLines() {
        let session = demo()
        let (rows, canvas) = (rows(of: session), session.model.view())
        #expect(rows[20].hasPrefix(" History") && rows[21].hasSuffix("The leader n1 was killed."), "\(session.screen)")
        #expect(rows[22].contains(/^ \d\.\d\d ★ n\d won term 2/))
        #expect(!canvas[21, 8].style.isBold && canvas[22, 8].style.isBold)
    }

    @Test("where room is short, faults and elections stay in sight longest", .long)
    func turningPoints() {
        let low = session()
        low.type("=", every: 5)
        low.type("X", every: 20)
        low.type(String(repeating: "=", count: 50), every: 0.5)
        low.wait(10)
        #expect(low.screen.contains("won term 2") && low.screen.contains("50 writes: ok ("), "\(low.screen)")
        low.command("load 100/s")
        #expect(low.screen.contains("won term 2") && low.screen.contains("A load of"), "\(low.screen)")
        let wide = demo(rows: 40, columns: 120)
        for _ in 1...5 {
            wide.type("1x", every: 2)
            for line in ["set y 1", "get y", "get x"] { wide.type(":\(line)\n", every: 0.5) }
            wide.wait(8)
        }
        #expect(
            wide.screen.contains("n1 won term 1") && wide.screen.contains(/History \(L: \d+ more/), "\(wide.screen)")
    }

    @Test("a key shows the lines that were waiting, and discards none")
    func keyDuringQueue() {
        let session = session()
        session.command("option checkquorum on", "cut 2>1 3>1 4>1")
        session.wait { session.present.leader == nil }
        session.type(":set y 9\n", every: 0.02)
        #expect(session.model.moment.historyLines.contains("The leader n1 stepped down: no majority answered in time."))
    }

    @Test("the clock waits only while there is a new line to read")
    func noIdleWait() {
        let session = session()
        session.type("=X", every: 0.5)
        var last = (text: session.model.moment.subtitle, time: session.time)
        session.onLook = { session in
            let text = session.model.moment.subtitle
            if text != last.text || session.model.slowdown < 100 { last = (text, session.time) }
            #expect(session.time - last.time < 5_000_000_000, "\(session.screen)")
        }
        session.wait(30)
    }

    @Test("a fault that has a line has no echo, unless the history is hidden")
    func echo() {
        let session = session()
        session.type("2x", every: 1)
        #expect(session.model.run.notice.text.isEmpty && session.screen.contains("n2 was killed."))
        session.type("xS3x", every: 1)
        #expect(session.screen.contains("kill 3 → n3 is down") && !session.screen.contains(/killed|leads|majority/))
    }

    @Test("a value that is too long for the history is shown whole")
    func longValue() {
        let session = session()
        let value = String(repeating: "ab", count: 20)
        session.command("speed 1", "set k \(value)", "get k")
        #expect(session.screen.contains(value), "\(session.screen)")
    }

    @Test("a click on a line shows its moment, and a later line leads forward again", .long)
    func click() throws {
        let session = demo(rows: 40, columns: 120)
        func click(on text: String) throws {
            let row = try #require(rows(of: session).firstIndex { $0.contains(text) }, "\(session.screen)")
            session.send(.key(.mouse(Mouse(.press, row: row, column: 100))))
        }
        try click(on: "answered set x 1")
        #expect(session.model.moment.isPast && session.model.moment.headlineText == "n1 leads term 1, and can commit.")
        try click(on: "was killed")
        #expect(session.model.moment.headlineText.hasPrefix("There is no leader. n1 is down"))
        #expect(session.model.moment.subtitle == "The leader n1 was killed.")
    }

    @Test("L lists the history and the whole headline, and Enter shows the moment of the chosen line")
    func list() {
        let session = demo()
        session.type("L")
        #expect(session.screen.contains("n1 won term 1") && session.screen.contains("still a majority."))
        for key in [.up, .enter] as [Key] { session.press(key) }
        #expect(session.model.moment.isPast && session.model.moment.subtitle == "The leader n1 was killed.")
    }

    @Test("when the chosen step folds, the cursor of L moves to its outcome", .long)
    func foldingUnderCursor() {
        let session = session()
        session.type("=", every: 0.1)
        session.wait { session.screen.contains("answered set x 1") }
        session.type("L", every: 0.1)
        session.press(.up)
        session.wait(20)
        session.press(.enter)
        #expect(session.model.moment.isPast && session.model.moment.subtitle == "n1 answered set x 1: ok.")
    }

    @Test("a leader's failure appears after the write that has caused it")
    func failureAfterItsCause() {
        let session = session()
        session.command("disk 1 full")
        session.wait(3)
        session.command("set x 1")
        session.wait { session.model.moment.historyLines.contains("n1 failed, and stopped.") }
        let earlier = session.model.moment.historyLines.prefix { $0 != "n1 failed, and stopped." }
        #expect(earlier.contains("set x 1 reached the leader n1."))
    }

    @Test("no earlier moment shows a leader in a term that it has only heard of")
    func betweenTermAndRole() {
        let session = session()
        session.command("pause 1")
        session.wait { session.present.leaders.count == 2 }
        let first = session.model.run.derived.timeline.endIndex
        session.command("resume 1")
        session.wait { session.present.leaders.count == 1 }
        var run = session.model.run
        for index in first..<run.derived.timeline.endIndex {
            run.showMoment(after: index)
            #expect(run.clusterState.leaders.allSatisfy { $0.id != NodeID(1) || $0.term == Term(1) }, "event \(index)")
        }
    }

    @Test("( and ) go through the steps that have folded, as Shift-Left and Shift-Right do")
    func steps() throws {
        let session = session()
        session.type("=", every: 20)
        #expect(!session.model.moment.historyLines.contains("n1 sent x←1."))
        session.type("(((")
        #expect(session.model.moment.subtitle == "n1 sent x←1.")
        let index = session.model.run.shownIndex
        session.type(")")
        session.press(try #require(Key(named: "Shift-Left")))
        #expect(session.model.run.shownIndex == index)
        session.type(")))")
        #expect(!session.model.moment.isPast)
    }

    @Test(
        "without the pane Clients, a waiting call and the rate of a load stay in sight, whatever the headline has room for"
    )
    func notes() {
        let session = session()
        session.command("option checkquorum off", "kill 2", "pause 3", "disk 4 stall", "cut 5>1", "load 100/s")
        session.command("set y 1 via 1")
        session.type("aa")
        #expect(rows(of: session)[1].contains(/\+\d more/), "\(session.screen)")
        #expect(session.screen.contains("set y 1 at n1  waits") && session.screen.contains("load 100/s"))
    }

    @Test("a stale read is in capitals only while its client is, and then stays in the history", .long)
    func staleRead() {
        let session = session()
        session.type("=", every: 10)
        for line in ["isolate 3", "set x 2", "get x local via 3"] { session.type(":\(line)\n", every: 0.4) }
        #expect(session.screen.contains("STALE READ"), "\(session.screen)")
        session.wait(20)
        #expect(session.screen.contains("had stale read") && !session.model.moment.headline.isAlarming)
        #expect(session.model.moment.historyLines.contains { $0.hasPrefix("n3 answered get x local: 1. Stale read") })
    }

    @Test("a screen reader hears the headline with its waiting call, and each new line once")
    func speech() {
        let session = session()
        session.command("kill 3 4 5")
        let heard = session.model.screen.spokenNews(after: -1)
        #expect(heard.last?.text == "n3, n4 and n5 were killed.")
        #expect(session.model.screen.spokenNews(after: heard.map(\.index).max() ?? 0).isEmpty)
        session.type("=", every: 0.5)
        #expect(session.model.screen.spokenHeadline?.contains(/n3, n4 and n5 are down.*x.1 waits/) == true)
    }
}
