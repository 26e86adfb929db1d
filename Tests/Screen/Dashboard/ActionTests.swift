import Canvas
import Effort
import RaftEvents
import ScreenContent
import Testing

@testable import Dashboard
@testable import DashboardState

/// The table of actions, and the surfaces that show it.
struct ActionTests {
    private static let all: [Action] = Action.groups.flatMap(\.actions)

    private static let moments: [Moment] = {
        var replay = TestDashboard(3).model
        replay.run.activity = .trace
        let tasks = [false, true].map { isSolved in
            var (model, task) = (TestDashboard(3).model, TaskState())
            task.progress.verdict = isSolved ? .solved : .open
            model.run.activity = .task(task)
            return model.moment
        }
        let panes = Pane.allCases.map { pane in
            var model = TestDashboard(3).model
            model.run.viewport.focus = pane
            return model.moment
        }
        return OpenView.allCases.map { $0.dashboard(rows: 24, columns: 80).model.moment } + [replay.moment] + tasks
            + panes
    }()

    @Test(
        "a surface lists exactly the actions that have a label for it", .long, arguments: Surface.allCases)
    func placement(surface: Surface) {
        let listed = Set(Self.moments.flatMap(surface.ids))
        let labelled = Self.all.filter { $0.labels[surface] != nil }.map(\.id)
        // A pane's or a view's action also appears in the place of a listed one that has its key.
        let keys = Set(Self.all.filter { listed.contains($0.id) }.flatMap(\.keys))
        let standIns = Self.all.filter { action in
            !Action.global.contains { $0.id == action.id } && !keys.isDisjoint(with: action.keys)
        }
        #expect(listed.subtracting(labelled) == [])
        #expect(Set(labelled).subtracting(listed).subtracting(standIns.map(\.id)) == [])
    }

    @Test("no two global actions, and no two of one pane or view, have the same ID or the same key at once", .long)
    func uniqueness() {
        for actions in [Action.global, Action.inPanes, Action.inViews] + (KeyScope.panes + KeyScope.views).map(\.own) {
            #expect(Set(actions.map { "\($0.id) \($0.argument)" }).count == actions.count)
            for moment in Self.moments {
                let keys = actions.filter { $0.exists(moment) }.flatMap(\.keys)
                #expect(Dictionary(grouping: keys) { $0 }.filter { $1.count > 1 }.map(\.key) == [])
            }
        }
    }

    @Test("each key that the bar, a frame or the help names triggers the action of its label", .long)
    func acknowledgedWrites() {
        for moment in Self.moments {
            for button in Surface.allCases.filter(\.namesKeys).flatMap({ $0.buttons(at: moment) }) {
                guard let key = Key(named: button.name), button.action != nil else { continue }
                #expect(Action.bound(to: key, at: moment)?.id == button.action, "\(button)")
            }
        }
    }

    @Test("each button of a browser does what its key does", .long, arguments: OpenView.allCases)
    func buttons(view: OpenView) throws {
        let dashboard = view.dashboard(rows: 24, columns: 80)
        let screen = dashboard.model.screen
        let buttons = screen.buttons + (screen.isAnythingOpen ? [] : screen.allButtons.flatMap(\.buttons))
        for button in buttons where !button.name.isEmpty {
            var (clicked, pressed) = (dashboard, dashboard)
            clicked.update(.action(try #require(button.action), argument: button.argument))
            let effects =
                Key(named: button.name).map { pressed.press($0) } ?? pressed.type(button.name.filter(\.isLetter))
            #expect(clicked.effects == effects && clicked.model.view() == pressed.model.view(), "\(button)")
        }
    }

    @Test("a button beside the open prompt acts, and types nothing")
    func buttonAtPrompt() {
        var dashboard = TestDashboard(3)
        dashboard.type(":set")
        dashboard.update(.action(.freeze))
        #expect(dashboard.effects == [.perform(.freeze)] && dashboard.model.screen.typedLine?.text == "set")
    }

    @Test("the button of something that has closed does nothing", arguments: [ActionID.accept, .endLesson, .drop])
    func lateClick(action: ActionID) {
        var dashboard = TestDashboard(3)
        let before = dashboard.screen
        dashboard.update(.action(action))
        #expect(dashboard.effects == [] && dashboard.screen == before)
    }
}
