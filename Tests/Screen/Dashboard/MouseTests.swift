import Canvas
import ClusterControl
import Effort
import Explanations
import KeyValue
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Script
import Testing
import TestSupport
import TextColumns

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

struct MouseTests {
    /// The first position of `text` on the screen below `row`.
    private func position(of text: String, in dashboard: TestDashboard, below row: Int = -1) throws -> (
        row: Int, column: Int
    ) {
        let canvas = dashboard.model.view()
        let cells = Glyph.all(in: text).map(\.text)
        for row in row + 1..<canvas.size.rows {
            let line = canvas.row(row).map(\.text)
            for column in 0...max(0, line.count - cells.count)
            where Array(line[column..<min(line.count, column + cells.count)]) == cells { return (row, column) }
        }
        return try #require(nil as (row: Int, column: Int)?, "'\(text)' isn't on the screen\n\(dashboard.screen)")
    }

    private func click(_ text: String, _ dashboard: inout TestDashboard, below row: Int = -1) throws -> [Effect] {
        let position = try position(of: text, in: dashboard, below: row)
        return dashboard.press(.mouse(Mouse(.press, row: position.row, column: position.column)))
    }

    private func turn(_ action: Mouse.Action, over text: String, _ dashboard: inout TestDashboard) throws {
        let position = try position(of: text, in: dashboard)
        dashboard.press(.mouse(Mouse(action, row: position.row, column: position.column)))
    }

    @Test(
        "a click on a node selects it, and a second one opens its page",
        arguments: Effort.sample(of: [(24, 80), (40, 120), (60, 200)]))
    func nodes(rows: Int, columns: Int) throws {
        var dashboard = TestDashboard.scene(rows: rows, columns: columns)
        for (text, node) in [("n2 follower", 2), ("n3 ★ LEADER", 3), ("n5 down", 5), ("n4 follower", 4)] {
            #expect(try click(text, &dashboard) == [])
            #expect(dashboard.model.run.viewport.selected == NodeID(node))
        }
        #expect(dashboard.page == nil)
        _ = try click("n4 follower", &dashboard)
        #expect(dashboard.page == .node(NodeID(4)))
    }

    @Test("a click on an event or on the timeline bar shows the state at that moment")
    func moments() throws {
        var dashboard = TestDashboard.scene(rows: 40, columns: 120)
        _ = try click("n3 gets n2's vote", &dashboard)
        let past = try #require(dashboard.model.run.past)
        #expect(dashboard.model.run.shownLines.last?.text.contains("n3 gets n2's vote") == true)
        #expect(dashboard.model.run.clusterState[NodeID(3)]?.role == .candidate)
        #expect(dashboard.model.run.viewport.focus == .history)
        let row = try #require(dashboard.model.screen.footer.history.timelineRow)
        dashboard.press(.mouse(Mouse(.press, row: row, column: 119)))
        #expect(dashboard.model.run.past == nil, "the end of the timeline bar is now")
        dashboard.press(.mouse(Mouse(.press, row: row, column: 1)))
        let first = try #require(dashboard.model.run.past)
        #expect(first.index <= past.index)
        let name = try position(of: "term 1", in: dashboard, below: row - 1)
        dashboard.press(.mouse(Mouse(.press, row: row, column: name.column)))
        #expect(dashboard.model.run.clusterState.leader?.term == Term(1))
        // The mark of the shown moment is never to the right of the click.
        for column in stride(from: 1, to: 119, by: 7) {
            dashboard.press(.mouse(Mouse(.press, row: row, column: column)))
            let canvas = dashboard.model.view()
            let marked = (0..<120).filter { canvas[row, $0].style.isFilled }
            #expect(marked.allSatisfy { $0 <= column }, "\(column) \(marked)")
        }
    }

    @Test("in a small terminal the timeline bar shares the prompt's row, and is hidden by messages")
    func smallTerminal() throws {
        var dashboard = TestDashboard.scene(rows: 24, columns: 70)
        dashboard.type("D")
        #expect(dashboard.model.screen.footer.history.timelineRow == 22)
        dashboard.press(.mouse(Mouse(.press, row: 22, column: 2)))
        #expect(dashboard.model.run.past != nil)
        dashboard.press(.end)
        dashboard.type("T")
        #expect(dashboard.model.screen.footer.history.timelineRow == nil)
        dashboard.press(.mouse(Mouse(.press, row: 22, column: 2)))
        #expect(dashboard.model.run.past == nil)
    }

    @Test("in the picture, a click on a card or a log selects its node", arguments: [(24, 80), (40, 120), (12, 40)])
    func picture(rows: Int, columns: Int) throws {
        var dashboard = OpenView.picture.dashboard(rows: rows, columns: columns)
        for (text, node) in [("n4 follower", 4), ("n5 down", 5)] {
            let lines = dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false)
            let row = try #require(lines.lastIndex { $0.contains(text) })
            let start = try #require(lines[row].firstRange(of: text)).lowerBound
            #expect(dashboard.press(.mouse(Mouse(.press, row: row, column: lines[row][..<start].count))).isEmpty)
            #expect(
                dashboard.model.run.viewport.selected == NodeID(node) && !dashboard.model.setup.display.showsDetails)
        }
    }

    @Test("a click in a pane gives it the focus, and clicks outside of the panes hit nothing", .long)
    func panes() throws {
        var dashboard = TestDashboard.scene(rows: 40, columns: 120)
        for (title, pane) in [("Logs", Pane.logs), ("Store", .store), ("History", .history), ("Cluster", .cluster)] {
            _ = try click(" \(title)", &dashboard)
            #expect(dashboard.model.run.viewport.focus == pane)
        }
        for (rows, columns) in [(24, 80), (40, 120), (60, 200), (12, 40), (18, 60)] {
            for keys in ["", "+", "?", "s", "o"] {
                var dashboard = TestDashboard.scene(rows: rows, columns: columns)
                dashboard.type(keys)
                for row in -1...rows {
                    for column in stride(from: -1, through: columns, by: 3) {
                        let target = dashboard.model.screen.target(row: row, column: column)
                        if row <= 0 || row >= rows { #expect(target == nil) }
                    }
                }
            }
        }
    }

    @Test("a click selects a line of a page or a lesson, and a click on the selected line is like Enter")
    func lines() throws {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        dashboard.type("o")
        #expect(try click("checkquorum", &dashboard) == [])
        #expect(dashboard.screen.contains("›checkquorum"))
        #expect(try click("checkquorum", &dashboard) == [.perform(.option(.checkQuorum(false)))])
        dashboard.press(.escape)
        dashboard.type("s")
        let lesson = Lesson.all[2]
        #expect(try click(lesson.title.prefix(20) + "", &dashboard) == [])
        #expect(try click(lesson.title.prefix(20) + "", &dashboard) == [.lesson(lesson.name, step: 1)])
        // A long page is scrolled so that the selected line is in the middle.
        dashboard.type("!")
        for _ in 0..<20 { dashboard.press(.down) }
        let rule = try #require(RuleLine.allCases.first { $0.rule == .majorityElects }).sentence
        _ = try click(rule, &dashboard)
        #expect(dashboard.model.screen.frame.contains("›\(rule)"))
    }

    @Test("the wheel scrolls the pane under the pointer")
    func wheel() throws {
        var dashboard = TestDashboard.scene(rows: 40, columns: 120)
        try turn(.wheelUp, over: "History", &dashboard)
        #expect(dashboard.model.run.viewport.eventsBack == 3)
        try turn(.wheelDown, over: "History", &dashboard)
        #expect(dashboard.model.run.viewport.eventsBack == 0)
        try turn(.wheelUp, over: "Logs", &dashboard)
        #expect(dashboard.model.run.viewport.chosenEntry == LogIndex(7))
        let selected = dashboard.model.run.viewport.selected
        try turn(.wheelDown, over: "★ LEADER", &dashboard)
        #expect(dashboard.model.run.viewport.selected == selected, "a wheel that slips selects nothing")
        let row = try #require(dashboard.model.screen.footer.history.timelineRow)
        dashboard.press(.mouse(Mouse(.wheelUp, row: row, column: 5)))
        #expect(dashboard.model.run.past != nil)
        dashboard.press(.mouse(Mouse(.wheelDown, row: row, column: 5)))
        dashboard.press(.mouse(Mouse(.wheelDown, row: row, column: 5)))
        #expect(dashboard.model.run.past == nil)
        dashboard.press(.character("?"), .tab)
        try turn(.wheelDown, over: "Select a node", &dashboard)
        #expect(!dashboard.screen.contains("Keys: nodes"))
        dashboard.press(.escape)
        dashboard.type("o")
        try turn(.wheelDown, over: "checkquorum", &dashboard)
        #expect(dashboard.screen.contains("›lease"))
        dashboard.press(.escape)
        dashboard.type("s")
        try turn(.wheelUp, over: Lesson.all[1].name, &dashboard)
        #expect(dashboard.model.screen.chosenLesson == 0, "it stops at the first")
    }

    @Test("while a line is typed clicks are ignored, and after c a click chooses the link")
    func typing() throws {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        dashboard.type(":kill 1")
        #expect(try click("n5 down", &dashboard) == [])
        #expect(dashboard.model.run.viewport.selected == NodeID(1))
        #expect(dashboard.screen.contains(":kill 1"))
        dashboard.press(.escape)
        dashboard.type("c")
        #expect(try click("n4 follower", &dashboard).count == 1)
        dashboard.type("c")
        #expect(try click("n2 follower", &dashboard).count == 2, "n1 can't send to n2 already")
        #expect(dashboard.model.run.viewport.selected == NodeID(1))
    }

    @Test("m turns mouse support off and on, and a terminal without a mouse is reported")
    func toggles() {
        var dashboard = TestDashboard(3)
        dashboard.type("m")
        #expect(dashboard.screen.contains("no mouse support"))
        var display = DisplaySettings()
        display.mouse = .on
        var model = Model(Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 1)), ClusterTraits())
        model.setup.display = display
        _ = model.update(.key(.character("m")))
        #expect(model.setup.display.mouse == .off)
        _ = model.update(.key(.character("m")))
        #expect(model.setup.display.mouse == .on)
    }
}
