import Canvas
import Effort
import RaftEvents
import Testing

@testable import Dashboard
@testable import Moment

/// The table of actions, and the surfaces that show it.
struct ActionTests {
    private static let moments: [Moment] = {
        var replay = Stage(3).model
        replay.run.activity = .trace
        let tasks = [false, true].map { isSolved in
            var (model, task) = (Stage(3).model, TaskState())
            task.progress.verdict = isSolved ? .solved : .open
            model.run.activity = .task(task)
            return model.moment
        }
        return View.allCases.map { $0.stage(rows: 24, columns: 80).model.moment } + [replay.moment] + tasks
    }()

    @Test(
        "a surface lists exactly the actions that have a label for it", .long, arguments: Surface.allCases)
    func placement(surface: Surface) {
        let listed = Set(Self.moments.flatMap(surface.ids))
        let labelled = Action.all.filter { $0.labels[surface] != nil }.map(\.id)
        #expect(listed.symmetricDifference(labelled) == [])
    }

    @Test("no two actions have the same ID, or the same key at the same moment", .long)
    func uniqueness() {
        #expect(Action.byID.count == Action.all.count)
        for moment in Self.moments {
            let keys = Action.all.filter { $0.exists(moment) }.flatMap(\.keys)
            #expect(Dictionary(grouping: keys) { $0 }.filter { $1.count > 1 }.map(\.key) == [])
        }
    }

    @Test("each button of a browser does what its key does", .long, arguments: View.allCases)
    func buttons(view: View) throws {
        let stage = view.stage(rows: 24, columns: 80)
        let screen = stage.model.screen
        let buttons = screen.buttons + (screen.isAnythingOpen ? [] : screen.allButtons.flatMap(\.buttons))
        for button in buttons where !button.name.isEmpty {
            var (clicked, pressed) = (stage, stage)
            clicked.update(.action(try #require(button.action)))
            let effects =
                Key(named: button.name).map { pressed.press($0) } ?? pressed.type(button.name.filter(\.isLetter))
            #expect(clicked.effects == effects && clicked.model.view() == pressed.model.view(), "\(button)")
        }
    }

    @Test("a button beside the open prompt acts, and types nothing")
    func buttonAtPrompt() {
        var stage = Stage(3)
        stage.type(":set")
        stage.update(.action("freeze"))
        #expect(stage.effects == [.perform(.freeze)] && stage.model.screen.typedLine?.text == "set")
    }

    @Test("the button of something that has closed does nothing", arguments: ["accept", "end-lesson", "drop"])
    func lateClick(action: String) {
        var stage = Stage(3)
        let before = stage.screen
        stage.update(.action(action))
        #expect(stage.effects == [] && stage.screen == before)
    }
}
