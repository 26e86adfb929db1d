import Canvas
import DashboardState
import Drawing
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Testing

@testable import Dashboard

/// The four panes, on a cluster with 30 keys.
@Suite(.long)
struct PaneTests {
    private let session = SimulatedSession()

    init() {
        session.wait(8)
        session.type(">speed 1\n")
        for number in 1...30 {
            session.type("set k\(number) v\(number)\n")
            session.wait(0.2)
        }
        session.press(.escape)
    }

    private func resize(_ columns: Int, _ rows: Int) { session.send(.resized(Size(rows: rows, columns: columns))) }

    @Test(
        "the panes and the main keys keep their places through faults, Tab and the details",
        arguments: [(80, 24), (120, 40)])
    func places(columns: Int, rows: Int) throws {
        resize(columns, rows)
        func killKey() throws -> Int {
            try #require(session.screen.firstMatch(of: /\n > console.*X kill leader/)).0.count
        }
        let (panes, key) = (session.model.moment.layout.panes, try killKey())
        for keys in ["x", "=", "||", " ", "b", "H"] {
            session.type(keys)
            session.press(.tab)
            session.wait(1)
            // The details replace the ring with a table.
            if !session.model.setup.display.showsDetails { #expect(session.model.moment.layout.panes == panes) }
            #expect(try killKey() == key)
            let third = session.model.run.notice.isPassing ? session.model.run.notice.text : "History "
            #expect(["Logs ", "Store ", third].allSatisfy(session.screen.contains), "\(session.screen)")
        }
    }

    @Test("the enlarged panes lead to every entry and every key", arguments: [(40, 12), (80, 24), (200, 55)])
    func everything(columns: Int, rows: Int) {
        resize(columns, rows)
        func pages(turnedBy key: Key) -> String {
            (1...20).map { _ in
                defer { session.press(key) }
                return session.screen
            }.joined()
        }
        session.press(.tab)
        session.type("+")
        let logs = pages(turnedBy: .pageUp)
        session.press(.tab)
        let store = pages(turnedBy: .pageDown)
        #expect(
            (1...30).allSatisfy {
                logs.contains("k\($0)←v\($0)") && store.replacing("›", with: " ").contains(" k\($0) ")
            })
    }

    @Test("scrolled logs stay at their entry while new ones arrive, until Esc")
    func scrolling() {
        for key in [Key.tab, .home, .right, .right] { session.press(key) }
        session.type("=")
        session.wait(1)
        #expect(session.screen.contains("t1 k2←v2") && !session.screen.contains("t1 x←1"), "\(session.screen)")
        session.press(.escape)
        #expect(!session.screen.contains("t1 k2←v2") && session.screen.contains("t1 x←1"), "\(session.screen)")
    }

    @Test("Up chooses a line in History, and Enter shows its moment")
    func history() {
        session.wait(2)
        for key in [Key.backTab, .pageUp, .up, .enter] { session.press(key) }
        #expect(session.model.moment.isPast && session.model.run.longestLog <= 1, "\(session.screen)")
    }

    @Test("L enlarges History below the whole headline, and Enter leads back to the cluster")
    func enlargedHistory() {
        for line in ["kill 2", "pause 3", "disk 4 stall", "cut 1-5"] { session.command(line) }
        session.wait(2)
        resize(40, 12)
        session.type("L")
        let words = session.screen.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(words.contains(session.model.moment.headlineText) && words.contains("History line"), "\(words)")
        for key in [Key.up, .enter] { session.press(key) }
        #expect(session.model.moment.isPast && session.model.run.viewport.isPlain)
    }

    @Test("in the past, Home and End scroll Logs and the enlarged Store without changing the moment")
    func ends() {
        session.type("(")
        let moment = session.model.run.now
        for key in [Key.tab, .home, .end] { session.press(key) }
        #expect(
            session.model.screen.pane(.logs).contains("k30←v30") && !session.screen.contains("Right ahead"),
            "\(session.screen)")
        for key in [Key.tab, .character("+"), .end] { session.press(key) }
        #expect(session.model.screen.pane(.store).contains("›k9 "), "\(session.screen)")
        session.press(.home)
        #expect(!session.screen.contains("k9 "))
        #expect(session.model.moment.isPast && session.model.run.now == moment)
    }

    @Test("a long key keeps the end that tells it from others")
    func longKey() {
        session.command("set customer:1005 5")
        session.wait(1)
        #expect(["…1005\n", "keys 5"].allSatisfy(session.screen.contains), "\(session.screen)")
    }

    @Test("a long answer in the console says how many logs it covers", arguments: [(80, 24), (40, 12)])
    func longAnswer(columns: Int, rows: Int) throws {
        resize(columns, rows)
        session.type(">set \(String(repeating: "k", count: 30)) 1\n")
        session.wait(1)
        session.type("keys\n")
        session.wait(1)
        let covered = try #require(session.screen.firstMatch(of: /covers (\d) more log/), "\(session.screen)").1
        #expect(Int(covered) == 5 - session.screen.matches(of: /n\d [^\n]*▐t1/).count)
    }

    @Test("in free use, a card names its leader instead of its vote")
    func votes() { #expect(session.screen.matches(of: /follows n\d/).count == 4 && !session.screen.contains("voted")) }

    @Test("a leader that steps down doesn't show its old vote")
    func oldVote() throws {
        let leader = try #require(session.present.leader).id
        session.command("speed 1/10")
        session.command("isolate leader")
        session.wait { session.screen.contains("\(leader) follower") }
        #expect(session.screen.contains("\(leader) follower"))
        #expect(!session.screen.contains("voted for \(leader)"), "\(session.screen)")
    }
}
