import Canvas
import Explanations
import KeyValue
import RaftCore
import RaftEvents
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

/// Colour is never the only sign: everything also differs in its text or its style.
struct ThemeTests {
    /// A cell as it looks without colours.
    private struct Look: Hashable {
        var text: String
        var style: Palette.Look
    }

    private func looks(_ dashboard: TestDashboard, row: Int, columns: Range<Int>) -> [Look] {
        dashboard.model.view().row(row).dropFirst(columns.lowerBound).prefix(columns.count).map {
            Look(text: $0.text, style: Palette(.mono).look(of: $0.style))
        }
    }

    /// Each node's row in the table of nodes.
    private func roles(_ dashboard: TestDashboard) -> [[Look]] {
        let heading = dashboard.model.moment.layout.nodeRows?.row ?? 0
        return dashboard.model.run.clusterState.nodes.indices.map {
            looks(dashboard, row: heading + 1 + $0, columns: 4..<dashboard.model.setup.size.columns)
        }
    }

    @Test("without colours every role looks different")
    func roles() {
        var dashboard = TestDashboard(5)
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.act { $0.crash(NodeID(3)) }
        dashboard.emit(.node(NodeID(4), Term(1), .paused))
        dashboard.act { bench in
            bench.now = bench.now + .milliseconds(400)
            bench.reachDeadline(of: NodeID(2))
        }
        var settings = Settings()
        settings.options.preVote = false
        var other = TestDashboard(3, settings: settings)
        other.act { $0.reachDeadline(of: NodeID(2)) }
        other.emit(.node(NodeID(3), .zero, .raft(.halted(.invariant("broken")))))
        // A leader, a pre-candidate, a node that is down, a paused one and a follower; then a candidate and a halted
        // node.
        let all = roles(dashboard) + roles(other).dropFirst()
        #expect(Set(all).count == 7, "\(all.map { $0.map(\.text).joined() })")
    }

    @Test("without colours committed entries, uncommitted ones and those that are only on disk look different")
    func cells() {
        let dashboard = TestDashboard.scene(rows: 24, columns: 80)
        let lines = dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false)
        // The leader has written entry 10, which isn't committed; n5 is down.
        let row = lines.firstIndex { $0.contains("n3 ★") && !$0.contains("LEADER") } ?? 0
        let down = lines.firstIndex { $0.hasPrefix(" n5 ") && !$0.contains("down") } ?? 0
        #expect(lines[row].contains("▐t1") && lines[down].contains("╎t1"))
        #expect(lines[row + 1].contains("[t2"))
    }

    @Test("a rule that is off, a right answer and the selected line are marked by more than colour")
    func marks() throws {
        var dashboard = TestDashboard.scene(rows: 60, columns: 120)
        dashboard.type("!")
        let kept = dashboard.screen
        var settings = Settings()
        settings.rules[.voteOncePerTerm] = false
        dashboard.emit(.settings(SettingsChanged(settings)))
        let rule = try #require(RuleLine.allCases.first { $0.rule == .voteOncePerTerm }).sentence
        let off = "OFF \(rule)"
        #expect(dashboard.screen.contains(off) && !kept.contains(off))
        #expect(dashboard.screen.contains("WITHOUT \(Rule.voteOncePerTerm.name)"))
        #expect(kept.contains("›"))
        dashboard.press(.escape, .tab, .tab, .tab, .character("+"))
        let line =
            dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false).firstIndex {
                $0.contains("n3 becomes leader")
            } ?? 0
        dashboard.type("3")
        let isSelected = looks(dashboard, row: line, columns: 1..<8)
        dashboard.type("4")
        #expect(looks(dashboard, row: line, columns: 1..<8) != isSelected, "the events of the selected node stand out")
    }

    @Test(
        "eight terms in a row have eight of 256 colours, and neighbours differ among 8",
        arguments: [Theme.dark, .light, .contrast])
    func terms(theme: Theme) {
        func colors(_ depth: Palette.Depth) -> [Color?] {
            (1...9).map { Palette(theme, depth: depth).look(of: Style(Ink(Term($0)))).foreground }
        }
        #expect(Set(colors(.full).prefix(8)).count == 8)
        #expect(zip(colors(.eight), colors(.eight).dropFirst()).allSatisfy { $0 != $1 })
    }

    @Test("T switches through the themes, also on pages, and a lesson keeps the chosen one")
    func key() {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        #expect(dashboard.model.setup.display.theme == .dark)
        #expect(dashboard.type("T") == [])
        #expect(dashboard.model.setup.display.theme == .light)
        #expect(dashboard.screen.contains("Colours: light (T: contrast)"))
        dashboard.type("oT")
        #expect(dashboard.model.setup.display.theme == .contrast)
        #expect(dashboard.page == .options, "the page stays open")
        dashboard.press(.escape)
        dashboard.type(":T")
        #expect(dashboard.model.setup.display.theme == .contrast, "in a line it is a letter")
        dashboard.present(Script([]), ActivityStart(ActivitySubject(named: "test"), step: 1))
        #expect(dashboard.model.setup.display.theme == .contrast)
        dashboard.press(.escape)
        dashboard.type("TT")
        #expect(dashboard.model.setup.display.theme == .dark)
    }
}
