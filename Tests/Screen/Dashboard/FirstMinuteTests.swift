import Effort
import TestSupport
import Canvas
import Foundation
import ClusterControl
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Dashboard
@testable import DashboardState

/// What a newcomer does first: partition, write, change the size, ask for help, and click.
struct FirstMinuteTests {
    private func stage(_ nodes: Int = 5, leader: Int = 3, limits: [Capability: String] = [:]) -> Stage {
        var stage = Stage(nodes, limits: limits, showsDetails: false)
        stage.act { $0.elect(NodeID(leader)) }
        return stage
    }

    private func commands(_ effects: [Effect]) -> [String] {
        effects.compactMap { if case .perform(let command) = $0 { "\(command)" } else { nil } }
    }

    /// Clicks on the last place of the screen that shows `text`.
    private func click(on text: String, _ stage: inout Stage) throws -> [Effect] {
        let lines = stage.screen.split(separator: "\n", omittingEmptySubsequences: false)
        let row = try #require(lines.lastIndex { $0.contains(text) }, "\(stage.screen)")
        let start = try #require(lines[row].firstRange(of: text)).lowerBound
        return stage.press(.mouse(Mouse(.press, row: row, column: lines[row][..<start].count)))
    }

    @Test(
        "two presses put the leader and its neighbours into the minority",
        arguments: [
            (2, 2, "2 | 1"), (3, 2, "2 | 1,3"), (4, 4, "4 | 1,2,3"), (5, 3, "3,4 | 1,2,5"), (5, 5, "1,5 | 2,3,4"),
            (7, 1, "1,2,7 | 3,4,5,6"),
        ])
    func partition(nodes: Int, leader: Int, groups: String) {
        var stage = stage(nodes, leader: leader)
        #expect(stage.screen.contains("| partition"))
        #expect(stage.type("|").isEmpty)
        #expect(stage.screen.contains("Preview") && stage.screen.contains("no majority"))
        #expect(commands(stage.type("|")) == ["partition \(groups)"])
    }

    @Test("digits move nodes across the wall, but leave no side empty, and Esc changes nothing")
    func moving() {
        var stage = stage()
        stage.type("|43")
        #expect(stage.screen.contains("n3 is alone on its side") && stage.model.moment.plannedSide == [NodeID(3)])
        #expect(commands(stage.type("1\n")) == ["partition 1,3 | 2,4,5"])
        stage.type("|")
        #expect(stage.press(.escape).isEmpty && !stage.screen.contains("majority"))
    }

    @Test("the help offers M, which switches all four options of the extensions")
    func checkQuorum() {
        var stage = stage(3, leader: 1)
        #expect(Surface.help.buttons(at: stage.model.moment).contains { $0.name == "M" })
        #expect(
            commands(stage.type("M")) == [
                "option prevote off", "option checkquorum off", "option stay-candidate on", "option back-by-one on",
            ])
    }

    @Test("= writes the next value at the leader, and @ at the selected node")
    func writing() {
        var stage = stage()
        #expect(commands(stage.type("==2@")) == ["set x 1 via 3 &", "set x 2 via 3 &", "set x 3 via 2 &"])
        stage.write(1...7)
        #expect(commands(stage.type("=")) == ["set x 8 via 3 &"])
    }

    @Test("a new cluster starts at once only while there is nothing to lose")
    func size() {
        var stage = stage()
        #expect(stage.type(":nodes 3\n").contains(.newCluster(3)))
        stage.write(1...1)
        #expect(!stage.type(":cluster 3\nn").contains(.newCluster(3)))
        #expect(stage.screen.contains("The cluster stays as it is"))
        stage.type("#")
        #expect(stage.screen.contains("A new cluster deletes all data"))
        #expect(stage.type("3") == [.newCluster(3)])
        stage = self.stage(limits: [.reset: "these nodes are not ours"])
        #expect(stage.type("#3").isEmpty && !stage.screen.contains("3 or 5"))
    }

    @Test(
        "without a history, the answer to a command says what it did", .long,
        arguments: [
            ("partition 2|3", "3 groups: n2 | n3 | n1,n4,n5"), ("stop leader", "kill leader → n3 is down"),
            ("cut 1>2", "n2 can't hear n1"), ("status", "n3 leads term 1; running: n1,n2,n3,n4,n5"),
            ("revive all", "No node is down"), ("show log n2", "Entries"), ("slower", "speed 1/30"),
        ])
    func answers(line: String, answer: String) {
        var stage = stage()
        stage.type("S:\(line)\n")
        #expect(stage.screen.contains(answer), "\(stage.screen)")
    }

    @Test(
        "the prompt underlines the next argument",
        arguments: [("put ", "KEY"), ("set x ", "VALUE"), ("cas x 1", "OLD")])
    func hints(line: String, argument: String) {
        var stage = stage()
        stage.type(":" + line)
        let canvas = stage.model.view()
        let cells = (0..<80).map { canvas[23, $0] }
        #expect(cells.filter { $0.style.isUnderlined }.map { $0.text }.joined() == argument)
    }

    @Test("the README teaches each of the keys with which the help begins, and none twice")
    func lectureKeys() throws {
        let file = URL(filePath: #filePath).appending(path: "../../../../README.md").standardized
        let taught = try String(contentsOf: file, encoding: .utf8).matches(of: /`([^`\n]+)`/).map { String($0.1) }
        let names = ActionList().buttons(at: stage().model.moment).map(\.name)
        for key in ["=", "&", ">", "x", "X", "|", "H", "M", "Space", "Left", "e", "s"] {
            #expect(names.contains(key) && taught.count { $0 == key } == 1, "\(key)")
        }
    }

    @Test("the help opens on one screen of actions, and Enter does the one that an arrow has chosen")
    func help() {
        var stage = stage()
        stage.type("2?")
        #expect(ActionList().buttons(at: stage.model.moment).allSatisfy { stage.screen.contains($0.effect) })
        #expect(commands(stage.press(.down, .down, .down, .down, .down, .down, .enter)) == ["kill 2"])
        #expect(stage.type("?\n").isEmpty && !stage.model.screen.isAnythingOpen)
        #expect(stage.type("?set\n").isEmpty && !stage.model.screen.isAnythingOpen, "letters search")
        stage.press(.character("?"), .tab)
        #expect(stage.screen.contains("Keys: nodes"))
    }

    @Test("nodes with a data directory keep their number after a lesson, too")
    func sizeLimitAfterLesson() {
        var model = Stage(3).model
        model.setup.sizeLimit = "the nodes belong to disks"
        _ = model.update(
            .presenting(Script([Statement(line: 1, kind: .say("Hello."))]), Start(Subject(named: "hello"), step: 1)))
        for letter in "qq#" { _ = model.update(.key(.character(letter))) }
        #expect(model.run.notice == Notice("the nodes belong to disks", isTrouble: true))
    }

    @Test("the keys of the bar, a node's actions and the help's lines are buttons")
    func buttons() throws {
        var stage = stage()
        #expect(try commands(click(on: "kill leader", &stage)) == ["kill leader"])
        #expect(try click(on: "n4 follower", &stage).isEmpty)
        #expect(try commands(click(on: "isolate", &stage)) == ["isolate 4"])
        #expect(try click(on: "partition", &stage).isEmpty)
        #expect(try click(on: "n2 follower", &stage).isEmpty)
        #expect(try commands(click(on: "apply", &stage)) == ["partition 2,3,4 | 1,5"])
        #expect(try click(on: "help", &stage).isEmpty)
        #expect(try commands(click(on: "Freeze the clock", &stage)) == ["freeze"])
    }

    @Test("a click on the last row leaves a typed line as it is")
    func clickAtPrompt() {
        var stage = stage()
        stage.type(":set x")
        #expect(stage.press(.mouse(Mouse(.press, row: 23, column: 10))).isEmpty)
        #expect(stage.model.screen.typedLine?.text == "set x")
    }

    @Test("a lesson names n for its next step, which hurries a step that is playing")
    func next() throws {
        var stage = stage()
        let script = try Script(parsing: "say \"one\"\nwait leader\nsay \"two\"", nodes: 5)
        stage.present(script, Start(Subject(named: "mine"), step: 1))
        stage.emit(.clock(rate: 0))
        stage.update(.progress(PresentationProgress(slides: [.sentence("one")], .waitingForPresenter)))
        #expect(try click(on: "n next", &stage) == [.turnPage])
        stage.emit(.clock(rate: 0.1))
        stage.update(.progress(PresentationProgress(slides: [.sentence("one")], .playing(awaiting: "until"))))
        #expect(try click(on: "n hurry", &stage).contains(.hurry))
    }
}
