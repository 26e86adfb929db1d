import Canvas
import ClusterControl
import RaftCore
import RaftEvents
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState

// Several lessons in a row, detours, and the kinds of questions.
extension LectureTests {
    @Test("Page Down goes from lesson to lesson in the planned order")
    func plan() {
        var dashboard = dashboard()
        dashboard.update(
            .planned(LecturePlan([.init(name: "test", title: "A test"), .init(name: "own.raft", title: "My own")])))
        #expect(dashboard.screen.contains("lesson 1 of 2 │ A test │ 1 of 3"))
        emit(.sentence("Three."), in: .passed, &dashboard)
        #expect(dashboard.effects == [.lesson("own.raft", step: 1)], "a lecture has one end")
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "own.raft"), step: 1))
        #expect(dashboard.screen.contains("lesson 2 of 2 │ A test"))
        emit(.sentence("Three."), in: .passed, &dashboard)
        #expect(
            dashboard.press(.pageDown) == [] && dashboard.screen.contains("The end."),
            "nothing is lost by one press too many")
        for _ in 1...2 { dashboard.press(.pageUp) }
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "own.raft"), step: 1))
        emit(.sentence("One."), &dashboard)
        #expect(dashboard.press(.pageUp) == [.lesson("test", step: .max)])
    }

    @Test("the summary leads to the encore, but not by one press too many")
    func encore() {
        var dashboard = dashboard()
        dashboard.update(.planned(LecturePlan([.init(name: "test", title: "A test")], encores: ["figure-8"])))
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "test"), step: 1))
        emit(.sentence("Three."), in: .passed, &dashboard)
        #expect(dashboard.screen.contains("To remember") && dashboard.model.moment.isOwnClusterOffered)
        #expect(dashboard.press(.pageDown) == [])
        #expect(dashboard.press(.pageDown) == [.lesson("figure-8", step: 1)])
    }

    @Test("a detour returns to the step that it has left")
    func detour() {
        var dashboard = dashboard()
        emit(Self.open, &dashboard)
        dashboard.type(":lesson split-vote\n")
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "split-vote"), step: 1))
        emit(.sentence("Three."), in: .passed, &dashboard)
        #expect(dashboard.effects == [.screen(.keepProgress("split-vote")), .lesson("test", step: 2)])
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "test"), step: 2))
        emit(.sentence("Three."), in: .passed, &dashboard)
        #expect(dashboard.effects == [])
    }

    @Test("a command at an earlier step is tried there, and Page Down returns to that step")
    func whatIf() {
        var dashboard = dashboard()
        dashboard.write(1...1, every: .milliseconds(10))
        emit(.sentence("Three."), &dashboard)
        dashboard.press(.pageUp)
        let start = ActivityStart(.lesson("test"), then: .commands([.nodes(.kill, [.node(NodeID(3))])]))
        #expect(dashboard.type("3x") == [.start(start)])
        dashboard.present(Self.script, start)
        dashboard.update(.events(dashboard.bench.events, now: dashboard.bench.now))
        emit(.sentence("One."), &dashboard)
        #expect(dashboard.effects.last == .perform(.nodes(.kill, [.node(NodeID(3))])))
        #expect(dashboard.press(.pageDown) == [.start(ActivityStart(.lesson("test"), then: .turns(1)))])
    }

    @Test("in a lecture, a question aloud opens a vote only after v")
    func aloud() {
        var dashboard = dashboard()
        dashboard.update(.planned(LecturePlan([.init(name: "test", title: "A test")])))
        dashboard.update(.audience(AudienceStatus()))
        emit(.question(Question("Why?", choices: ["a", "b"], answer: 1, kind: .aloud), isAnswered: false), &dashboard)
        #expect(dashboard.model.moment.latestPoll == nil)
        dashboard.type("v")
        #expect(dashboard.model.moment.latestPoll != nil)
    }

    @Test("the class's election needs a majority of all who were asked", arguments: [(30, false), (31, true)])
    func election(votes: Int, leads: Bool) {
        var (dashboard, status) = (dashboard(), AudienceStatus())
        (status.votes, status.electorate) = ([votes, 5], 60)
        dashboard.update(.audience(status))
        let question = Question("Vote.", choices: ["Ada", "Ben"], kind: .election(isSplit: true))
        emit(.question(question, isAnswered: true), &dashboard)
        #expect(dashboard.screen.contains("Ada leads") == leads && dashboard.screen.contains("No leader in") != leads)
    }

    @Test("Page Down takes the command with the most hands")
    func chooses() {
        var dashboard = dashboard()
        emit(
            .question(Question("Which?", choices: ["a", "b"], kind: .commands([.undo, .reset])), isAnswered: false),
            &dashboard)
        dashboard.type(":hands 3 9\n")
        #expect(dashboard.press(.pageDown) == [.choose(2), .turnPage])
        let slide = dashboard.model.run.activeLesson?.slide
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "test"), step: 1))
        emit(slide, &dashboard)
        #expect(dashboard.press(.pageDown) == [.choose(1), .turnPage], "a step that is taken again has a new vote")
    }

    @Test("a tie takes the first of the best choices, and says so")
    func tie() {
        var dashboard = dashboard()
        let question = Question("Which?", choices: ["a", "b", "c"], kind: .commands([.undo, .reset, .thaw]))
        emit(.question(question, isAnswered: false), &dashboard)
        dashboard.type(":hands 1 4 4\n")
        #expect(dashboard.press(.pageDown) == [.choose(2), .turnPage])
        #expect(dashboard.screen.contains("A tie between 2 and 3: 2 is taken"))
    }

    @Test("a lesson on phones names the nodes that it waits for")
    func missingPhones() {
        var dashboard = TestDashboard(3)
        var traits = ClusterTraits()
        traits.hasPhones = true
        dashboard.update(.replaced(Replacement(by: .phones), traits, faults: dashboard.model.present.userFaults))
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "test"), step: 1))
        dashboard.update(.events(dashboard.bench.events, now: dashboard.bench.now))
        dashboard.emit(.node(NodeID(3), .zero, .paused))
        emit(.sentence("One."), in: .playing(awaiting: "until all are here"), &dashboard)
        #expect(dashboard.screen.contains("Waiting for n3"))
        dashboard.emit(.node(NodeID(3), .zero, .resumed))
        #expect(dashboard.screen.contains("until all are here"))
    }
}
