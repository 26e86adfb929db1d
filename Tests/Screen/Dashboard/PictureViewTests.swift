import Canvas
import Effort
import KeyValue
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState

/// The picture in the dashboard, and the way to the details.
struct PictureViewTests {
    private var dashboard: TestDashboard { OpenView.picture.dashboard(rows: 24, columns: 80) }

    private func firstLine(_ dashboard: TestDashboard) -> Substring { dashboard.screen.prefix { $0 != "\n" } }

    @Test("the dashboard opens on the picture, in the theme of the terminal's background")
    func start() {
        var display = Model(Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 1)), ClusterTraits()).setup
            .display
        #expect(!display.showsDetails && display.theme == .dark)
        display.background = .light
        #expect(display.theme == .light)
        display.chosenTheme = .contrast
        #expect(display.theme == .contrast)
    }

    @Test(
        "after a key of the panes, Esc returns to the usual screen",
        arguments: Effort.sample(of: [Key.tab, .backTab, .character("+"), .character("/"), .pageUp, .character("b")]))
    func details(key: Key) {
        var dashboard = dashboard
        let usual = dashboard.model.view()
        dashboard.press(key)
        #expect(dashboard.model.view() != usual)
        dashboard.press(.escape)
        #expect(dashboard.model.view() == usual)
        dashboard.press(.left)
        #expect(dashboard.model.run.past != nil, "no pane has kept the arrow keys")
    }

    @Test("S hides the headline and the history, and shows them again")
    func sentence() {
        var dashboard = dashboard
        dashboard.type("S")
        #expect(!dashboard.screen.contains("can commit") && !dashboard.screen.contains("n3 sent"))
        dashboard.type("S")
        #expect(dashboard.screen.contains("can commit") && dashboard.screen.contains("n3 sent"))
    }

    @Test("cards glide to other seats in real time, also while the cluster is frozen")
    func cardMovement() {
        var dashboard = TestDashboard(5, showsDetails: false)
        dashboard.emit(.clock(rate: 0))
        for (one, other) in [(1, 2), (1, 4), (1, 5), (3, 2), (3, 4), (3, 5)] {
            dashboard.emit(.link(one, other, isCut: true))
            dashboard.emit(.link(other, one, isCut: true))
        }
        var model = dashboard.model
        model.run.cardMovement.move(to: (1...5).map { NodeID($0) }, at: 0, isVisible: false)
        var rows: [Int?] = []
        for milliseconds in [0, 200, 600] as [Int64] {
            model.animate(at: milliseconds * 1_000_000)
            rows.append(
                model.view().text.split(separator: "\n", omittingEmptySubsequences: false).firstIndex {
                    $0.contains("n3 f")
                })
            #expect(model.moment.isMoving == (milliseconds < 600))
        }
        #expect(Set(rows).count == 3)
    }

    @Test("the first line has the highest term, and says if a leader is in an earlier one")
    func terms() {
        var dashboard = TestDashboard(5, columns: 120)
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.emit(.node(NodeID(2), Term(7), .raft(.roleChanged(RoleChange(role: .candidate, reason: .requested)))))
        #expect(firstLine(dashboard).contains(/leader n1 +term 1 .* term 7 has begun/))
        dashboard.emit(.node(NodeID(2), Term(7), .raft(.roleChanged(RoleChange(role: .leader, reason: .electionWon)))))
        #expect(firstLine(dashboard).contains(/leader n2 +term 7 .*n1 replaced/))
    }

    @Test("the first line says when no majority runs")
    func majority() {
        var dashboard = TestDashboard(5, columns: 120)
        dashboard.act { $0.elect(NodeID(1)) }
        #expect(!firstLine(dashboard).contains("majority"))
        dashboard.act { bench in for node in 1...3 { bench.crash(NodeID(node)) } }
        #expect(firstLine(dashboard).contains("no majority"))
    }

    @Test("a pane says when it leaves out nodes, and marks a key and a value that it cuts")
    func cuts() {
        var dashboard = TestDashboard(9, rows: 12, columns: 40)
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.act {
            _ = $0.perform(.set(key: String(repeating: "k", count: 69).bytes, value: "500000".bytes), sequence: 1)
        }
        #expect(dashboard.screen.contains(/… \d more: .*n9/), "\(dashboard.screen)")
        dashboard.press(.tab)
        #expect(dashboard.screen.contains(/… \d more: .*n9/), "\(dashboard.screen)")
        dashboard.press(.tab)
        #expect(dashboard.screen.contains(/k+…k+ +5…/) && dashboard.screen.contains("n9"), "\(dashboard.screen)")
    }

    @Test("a stale read keeps its mark after later reads", .long)
    func stale() throws {
        var played = try PlayedLesson(try #require(Lesson(named: "split-brain")), rows: 24, columns: 120)
        while played.next() != nil {}
        let history = played.model.moment.history
        let lines = history.lines.map(history.text).filter { $0.contains("answered get") }.suffix(2)
        #expect(lines.map { $0.contains("Stale read") } == [true, false], "\(lines)")
    }

    @Test("the end of a lesson names the nodes that stay down")
    func farewell() {
        #expect(ActiveLesson.farewell(dashboard.model.present) == "the lesson ended, and n5 stays down")
    }
}
