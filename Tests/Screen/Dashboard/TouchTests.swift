import Canvas
import Effort
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard
@testable import DashboardState

struct TouchTests {
    private var phone: TestDashboard { OpenView.picture.dashboard(rows: 40, columns: 44) }

    /// Returns a tap on the first cell of a text, or some rows below it.
    private func tap(on text: String, in dashboard: TestDashboard, below: Int = 0) throws -> Key {
        let lines = dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false)
        let row = try #require(lines.firstIndex { $0.contains(text) })
        let start = try #require(lines[row].firstRange(of: text)).lowerBound
        return .mouse(Mouse(.press, row: row + below, column: lines[row][..<start].count))
    }

    @Test("a tap on a row selects its node")
    func node() throws {
        var dashboard = phone
        #expect(dashboard.press(try tap(on: "n2 follower", in: dashboard)).isEmpty)
        #expect(dashboard.model.run.viewport.selected == NodeID(2))
    }

    @Test("in rows, a tap on the mark of a cut link heals that link")
    func healInRows() throws {
        var dashboard = phone
        let link = LinkReference(from: .node(NodeID(1)), to: .node(NodeID(2)))
        #expect(dashboard.press(try tap(on: "n1→n2 cut", in: dashboard)) == [.perform(.links(.heal, [link]))])
    }

    @Test("in the ring, a tap on the mark of a cut link heals that link", arguments: 1...4)
    func heal(from: Int) throws {
        for to in from + 1...5 {
            var dashboard = TestDashboard(5, rows: 40, columns: 80, showsDetails: false)
            dashboard.emit(.link(from, to, isCut: true))
            dashboard.emit(.link(to, from, isCut: true))
            let (key, link) = (
                try tap(on: "–n\(to)", in: dashboard), LinkReference(from: .node(NodeID(from)), to: .node(NodeID(to)))
            )
            #expect(dashboard.press(key) == [.perform(.links(.heal, [link]))])

        }
    }

    @Test("a tap on a wall heals all links")
    func wall() throws {
        var dashboard = TestDashboard(3, rows: 40, columns: 44, showsDetails: false)
        for other in [2, 3] {
            dashboard.emit(.link(1, other, isCut: true))
            dashboard.emit(.link(other, 1, isCut: true))
        }
        #expect(dashboard.press(try tap(on: "▄▄▄▄", in: dashboard)) == [.perform(.links(.heal, []))])
    }

    @Test("a screen reader gets the picture in words")
    func spokenPicture() {
        let lines = phone.model.screen.spokenLines(of: phone.model.view())
        #expect(
            lines.contains("The link from n1 to n2 is cut.") && lines.contains { $0.hasPrefix("n3 ★ LEADER, term 2") })
        #expect(lines.contains { $0.hasPrefix("Log of n3:") && $0.contains("10: x←5 of term 2.") })
    }

    @Test("Ctrl-L redraws every view, and changes nothing", arguments: Effort.sample(of: OpenView.allCases))
    func redrawing(view: OpenView) {
        var dashboard = view.dashboard(rows: 24, columns: 80)
        let before = dashboard.screen
        #expect(dashboard.press(.control("l")) == [.screen(.redraw)])
        #expect(dashboard.screen == before)
    }

    @Test("a button completes the word at the prompt")
    func completion() throws {
        var dashboard = phone
        dashboard.type(":iso")
        let button = try #require(dashboard.model.screen.buttons.first { $0.effect == "isolate" })
        dashboard.update(.action(try #require(button.action), argument: button.argument))
        #expect(dashboard.model.screen.typedLine?.text == "isolate ")
    }

    @Test("a screen reader gets one pane after the other, without frames")
    func speech() {
        let model = TestDashboard.scene(rows: 24, columns: 80).model
        let lines = model.screen.spokenLines(of: model.view())
        #expect(
            lines.contains("Cluster term log commit applied disk vote next match")
                && lines.contains { $0.hasPrefix("n3 ★ LEADER") })
        #expect(!lines.joined().contains("│"))
    }

    @Test("both rows of a lesson in the list choose it")
    func lessons() throws {
        var dashboard = phone
        dashboard.type("s")
        dashboard.press(try tap(on: "The moment of commit", in: dashboard, below: 1))
        #expect(dashboard.press(try tap(on: "The moment of commit", in: dashboard)) == [.lesson("commit", step: 1)])
    }
}
