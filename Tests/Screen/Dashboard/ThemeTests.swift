import TestSupport
import Canvas
import KeyValue
import Explanations
import RaftCore
import RaftEvents
import Script
import Testing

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

    private func looks(_ stage: Stage, row: Int, columns: Range<Int>) -> [Look] {
        stage.model.view().row(row).dropFirst(columns.lowerBound).prefix(columns.count).map {
            Look(text: $0.text, style: Palette(.mono).look(of: $0.style))
        }
    }

    /// Each node's row in the table of nodes.
    private func roles(_ stage: Stage) -> [[Look]] {
        let heading = stage.model.moment.layout.nodeRows?.row ?? 0
        return stage.model.run.clusterState.nodes.indices.map {
            looks(stage, row: heading + 1 + $0, columns: 4..<stage.model.setup.size.columns)
        }
    }

    @Test("without colours every role looks different")
    func roles() {
        var stage = Stage(5)
        stage.act { $0.elect(NodeID(1)) }
        stage.act { $0.crash(NodeID(3)) }
        stage.emit(.node(NodeID(4), Term(1), .paused))
        stage.act { bench in
            bench.now = bench.now + .milliseconds(400)
            bench.reachDeadline(of: NodeID(2))
        }
        var settings = Settings()
        settings.options.preVote = false
        var other = Stage(3, settings: settings)
        other.act { $0.reachDeadline(of: NodeID(2)) }
        other.emit(.node(NodeID(3), .zero, .raft(.halted(.invariant("broken")))))
        // A leader, a pre-candidate, a node that is down, a paused one and a follower; then a candidate and a halted
        // node.
        let all = roles(stage) + roles(other).dropFirst()
        #expect(Set(all).count == 7, "\(all.map { $0.map(\.text).joined() })")
    }

    @Test("without colours committed entries, uncommitted ones and those that are only on disk look different")
    func cells() {
        let stage = Stage.scene(rows: 24, columns: 80)
        let lines = stage.screen.split(separator: "\n", omittingEmptySubsequences: false)
        // The leader has written entry 10, which isn't committed; n5 is down.
        let row = lines.firstIndex { $0.contains("n3 ★") && !$0.contains("LEADER") } ?? 0
        let down = lines.firstIndex { $0.hasPrefix(" n5 ") && !$0.contains("down") } ?? 0
        #expect(lines[row].contains("▐t1") && lines[down].contains("╎t1"))
        #expect(lines[row + 1].contains("[t2"))
    }

    @Test("a rule that is off, a right answer and the selected line are marked by more than colour")
    func marks() throws {
        var stage = Stage.scene(rows: 60, columns: 120)
        stage.type("!")
        let kept = stage.screen
        var settings = Settings()
        settings.rules[.voteOncePerTerm] = false
        stage.emit(.settings(SettingsChanged(settings)))
        let rule = try #require(RuleLine.allCases.first { $0.rule == .voteOncePerTerm }).sentence
        let off = "OFF \(rule)"
        #expect(stage.screen.contains(off) && !kept.contains(off))
        #expect(stage.screen.contains("WITHOUT \(Rule.voteOncePerTerm.name)"))
        #expect(kept.contains("›"))
        stage.press(.escape, .tab, .tab, .tab, .character("+"))
        let line =
            stage.screen.split(separator: "\n", omittingEmptySubsequences: false).firstIndex {
                $0.contains("n3 becomes leader")
            } ?? 0
        stage.type("3")
        let isSelected = looks(stage, row: line, columns: 1..<8)
        stage.type("4")
        #expect(looks(stage, row: line, columns: 1..<8) != isSelected, "the events of the selected node stand out")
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
        var stage = Stage.scene(rows: 24, columns: 80)
        #expect(stage.model.setup.display.theme == .dark)
        #expect(stage.type("T") == [])
        #expect(stage.model.setup.display.theme == .light)
        #expect(stage.screen.contains("Colours: light (T: contrast)"))
        stage.type("oT")
        #expect(stage.model.setup.display.theme == .contrast)
        #expect(stage.page == .options, "the page stays open")
        stage.press(.escape)
        stage.type(":T")
        #expect(stage.model.setup.display.theme == .contrast, "in a line it is a letter")
        stage.present(Script([]), Start(Subject(named: "test"), step: 1))
        #expect(stage.model.setup.display.theme == .contrast)
        stage.press(.escape)
        stage.type("TT")
        #expect(stage.model.setup.display.theme == .dark)
    }
}
