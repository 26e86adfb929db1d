import Canvas
import ClusterControl
import Effort
import Foundation
import RaftCore
import RaftEvents
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState

/// What a newcomer does first: partition, write, change the size, ask for help, and click.
struct FirstMinuteTests {
    private func dashboard(_ nodes: Int = 5, leader: Int = 3, limits: [Capability: String] = [:]) -> TestDashboard {
        var dashboard = TestDashboard(nodes, limits: limits, showsDetails: false)
        dashboard.act { $0.elect(NodeID(leader)) }
        return dashboard
    }

    private func commands(_ effects: [Effect]) -> [String] {
        effects.compactMap { if case .perform(let command) = $0 { "\(command)" } else { nil } }
    }

    /// Clicks on the last place of the screen that shows `text`.
    private func click(on text: String, _ dashboard: inout TestDashboard) throws -> [Effect] {
        let lines = dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false)
        let row = try #require(lines.lastIndex { $0.contains(text) }, "\(dashboard.screen)")
        let start = try #require(lines[row].firstRange(of: text)).lowerBound
        return dashboard.press(.mouse(Mouse(.press, row: row, column: lines[row][..<start].count)))
    }

    @Test(
        "two presses put the leader and its neighbours into the minority",
        arguments: [
            (2, 2, "2 | 1"), (3, 2, "2 | 1,3"), (4, 4, "4 | 1,2,3"), (5, 3, "3,4 | 1,2,5"), (5, 5, "1,5 | 2,3,4"),
            (7, 1, "1,2,7 | 3,4,5,6"),
        ])
    func partition(nodes: Int, leader: Int, groups: String) {
        var dashboard = dashboard(nodes, leader: leader)
        #expect(dashboard.screen.contains("| partition"))
        #expect(dashboard.type("|").isEmpty)
        #expect(dashboard.screen.contains("Preview") && dashboard.screen.contains("no majority"))
        #expect(commands(dashboard.type("|")) == ["partition \(groups)"])
    }

    @Test("digits move nodes across the wall, but leave no side empty, and Esc changes nothing")
    func moving() {
        var dashboard = dashboard()
        dashboard.type("|43")
        #expect(
            dashboard.screen.contains("n3 is alone on its side") && dashboard.model.moment.plannedSide == [NodeID(3)])
        #expect(commands(dashboard.type("1\n")) == ["partition 1,3 | 2,4,5"])
        dashboard.type("|")
        #expect(dashboard.press(.escape).isEmpty && !dashboard.screen.contains("majority"))
    }

    @Test("the help offers M, which switches all four options of the extensions")
    func checkQuorum() {
        var dashboard = dashboard(3, leader: 1)
        #expect(Surface.help.buttons(at: dashboard.model.moment).contains { $0.name == "M" })
        #expect(
            commands(dashboard.type("M")) == [
                "option prevote off", "option checkquorum off", "option stay-candidate on", "option back-by-one on",
            ])
    }

    @Test("= writes the next value at the leader, and @ at the selected node")
    func writing() {
        var dashboard = dashboard()
        #expect(commands(dashboard.type("==2@")) == ["set x 1 via 3 &", "set x 2 via 3 &", "set x 3 via 2 &"])
        dashboard.write(1...7)
        #expect(commands(dashboard.type("=")) == ["set x 8 via 3 &"])
    }

    @Test("a new cluster starts at once only while there is nothing to lose")
    func size() {
        var dashboard = dashboard()
        #expect(dashboard.type(":nodes 3\n").contains(.newCluster(3)))
        dashboard.write(1...1)
        #expect(!dashboard.type(":cluster 3\nn").contains(.newCluster(3)))
        #expect(dashboard.screen.contains("The cluster stays as it is"))
        dashboard.type("#")
        #expect(dashboard.screen.contains("A new cluster deletes all data"))
        #expect(dashboard.type("3") == [.newCluster(3)])
        dashboard = self.dashboard(limits: [.reset: "these nodes are not ours"])
        #expect(dashboard.type("#3").isEmpty && !dashboard.screen.contains("3 or 5"))
    }

    @Test(
        "without a history, the answer to a command says what it did", .long,
        arguments: [
            ("partition 2|3", "3 groups: n2 | n3 | n1,n4,n5"), ("stop leader", "kill leader → n3 is down"),
            ("cut 1>2", "n2 can't hear n1"), ("status", "n3 leads term 1; running: n1,n2,n3,n4,n5"),
            ("revive all", "No node is down"), ("show log n2", "Entries"), ("slower", "speed 1/30"),
        ])
    func answers(line: String, answer: String) {
        var dashboard = dashboard()
        dashboard.type("S:\(line)\n")
        #expect(dashboard.screen.contains(answer), "\(dashboard.screen)")
    }

    @Test(
        "the prompt underlines the next argument",
        arguments: [("put ", "KEY"), ("set x ", "VALUE"), ("cas x 1", "OLD")])
    func hints(line: String, argument: String) {
        var dashboard = dashboard()
        dashboard.type(":" + line)
        let canvas = dashboard.model.view()
        let cells = (0..<80).map { canvas[23, $0] }
        #expect(cells.filter { $0.style.isUnderlined }.map { $0.text }.joined() == argument)
    }

    @Test("the README teaches each of the keys with which the help begins, and none twice")
    func lectureKeys() throws {
        let file = URL(filePath: #filePath).appending(path: "../../../../README.md").standardized
        let text = try String(contentsOf: file, encoding: .utf8).replacing("\\|", with: "|")
        let taught = text.matches(of: /`([^`\n]+)`/).map { String($0.1) }
        let names = ActionList().buttons(at: dashboard().model.moment).map(\.name)
        for key in ["=", "&", ">", "x", "X", "|", "H", "M", "Space", "Left", "e", "s"] {
            #expect(names.contains(key) && taught.count { $0 == key } == 1, "\(key)")
        }
    }

    @Test("the help opens on one screen of actions, and Enter does the one that an arrow has chosen")
    func help() {
        var dashboard = dashboard()
        dashboard.type("2?")
        #expect(ActionList().buttons(at: dashboard.model.moment).allSatisfy { dashboard.screen.contains($0.effect) })
        #expect(commands(dashboard.press(.down, .down, .down, .down, .down, .down, .enter)) == ["kill 2"])
        #expect(dashboard.type("?\n").isEmpty && !dashboard.model.screen.isAnythingOpen)
        #expect(dashboard.type("?set\n").isEmpty && !dashboard.model.screen.isAnythingOpen, "letters search")
        dashboard.press(.character("?"), .tab)
        #expect(dashboard.screen.contains("Keys: nodes"))
    }

    @Test("nodes with a data directory keep their number after a lesson, too")
    func sizeLimitAfterLesson() {
        var model = TestDashboard(3).model
        model.setup.sizeLimit = "the nodes belong to disks"
        _ = model.update(
            .presenting(
                Script([Statement(line: 1, kind: .say("Hello."))]),
                ActivityStart(ActivitySubject(named: "hello"), step: 1)))
        for letter in "qq#" { _ = model.update(.key(.character(letter))) }
        #expect(model.run.notice == Notice("the nodes belong to disks", isTrouble: true))
    }

    @Test("the keys of the bar, a node's actions and the help's lines are buttons")
    func buttons() throws {
        var dashboard = dashboard()
        #expect(try commands(click(on: "kill leader", &dashboard)) == ["kill leader"])
        #expect(try click(on: "n4 follower", &dashboard).isEmpty)
        #expect(try commands(click(on: "isolate", &dashboard)) == ["isolate 4"])
        #expect(try click(on: "partition", &dashboard).isEmpty)
        #expect(try click(on: "n2 follower", &dashboard).isEmpty)
        #expect(try commands(click(on: "apply", &dashboard)) == ["partition 2,3,4 | 1,5"])
        #expect(try click(on: "help", &dashboard).isEmpty)
        #expect(try commands(click(on: "Freeze the clock", &dashboard)) == ["freeze"])
    }

    @Test("a click on the last row leaves a typed line as it is")
    func clickAtPrompt() {
        var dashboard = dashboard()
        dashboard.type(":set x")
        #expect(dashboard.press(.mouse(Mouse(.press, row: 23, column: 10))).isEmpty)
        #expect(dashboard.model.screen.typedLine?.text == "set x")
    }

    @Test("a lesson names n for its next step, which hurries a step that is playing")
    func next() throws {
        var dashboard = dashboard()
        let script = try Script(parsing: "say \"one\"\nwait leader\nsay \"two\"", nodes: 5)
        dashboard.present(script, ActivityStart(ActivitySubject(named: "mine"), step: 1))
        dashboard.emit(.clock(rate: 0))
        dashboard.update(.progress(LessonProgress(slides: [.sentence("one")], .waitingForPresenter)))
        #expect(try click(on: "n next", &dashboard) == [.turnPage])
        dashboard.emit(.clock(rate: 0.1))
        dashboard.update(.progress(LessonProgress(slides: [.sentence("one")], .playing(awaiting: "until"))))
        #expect(try click(on: "n hurry", &dashboard).contains(.hurry))
    }
}
