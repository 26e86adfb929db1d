import TestSupport
import Canvas
import ClusterControl
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Dashboard
@testable import DashboardState

// Several lessons in a row, detours, and the kinds of questions.
extension LectureTests {
    @Test("Page Down goes from lesson to lesson in the planned order")
    func plan() {
        var stage = stage()
        stage.update(
            .planned(LecturePlan([.init(name: "test", title: "A test"), .init(name: "own.raft", title: "My own")])))
        #expect(stage.screen.contains("lesson 1 of 2 │ A test │ 1 of 3"))
        emit(.sentence("Three."), in: .passed, &stage)
        #expect(stage.effects == [.lesson("own.raft", step: 1)], "a lecture has one end")
        stage.present(Self.script, Start(Subject(named: "own.raft"), step: 1))
        #expect(stage.screen.contains("lesson 2 of 2 │ A test"))
        emit(.sentence("Three."), in: .passed, &stage)
        #expect(
            stage.press(.pageDown) == [] && stage.screen.contains("The end."), "nothing is lost by one press too many")
        for _ in 1...2 { stage.press(.pageUp) }
        stage.present(Self.script, Start(Subject(named: "own.raft"), step: 1))
        emit(.sentence("One."), &stage)
        #expect(stage.press(.pageUp) == [.lesson("test", step: .max)])
    }

    @Test("the summary leads to the encore, but not by one press too many")
    func encore() {
        var stage = stage()
        stage.update(.planned(LecturePlan([.init(name: "test", title: "A test")], encores: ["figure-8"])))
        stage.present(Self.script, Start(Subject(named: "test"), step: 1))
        emit(.sentence("Three."), in: .passed, &stage)
        #expect(stage.screen.contains("To remember") && stage.model.moment.isOwnClusterOffered)
        #expect(stage.press(.pageDown) == [])
        #expect(stage.press(.pageDown) == [.lesson("figure-8", step: 1)])
    }

    @Test("a detour returns to the step that it has left")
    func detour() {
        var stage = stage()
        emit(Self.open, &stage)
        stage.type(":lesson split-vote\n")
        stage.present(Self.script, Start(Subject(named: "split-vote"), step: 1))
        emit(.sentence("Three."), in: .passed, &stage)
        #expect(stage.effects == [.screen(.keepProgress("split-vote")), .lesson("test", step: 2)])
        stage.present(Self.script, Start(Subject(named: "test"), step: 2))
        emit(.sentence("Three."), in: .passed, &stage)
        #expect(stage.effects == [])
    }

    @Test("a command at an earlier step is tried there, and Page Down returns to that step")
    func whatIf() {
        var stage = stage()
        stage.write(1...1, every: .milliseconds(10))
        emit(.sentence("Three."), &stage)
        stage.press(.pageUp)
        let start = Start(.lesson("test"), then: .commands([.nodes(.kill, [.node(NodeID(3))])]))
        #expect(stage.type("3x") == [.start(start)])
        stage.present(Self.script, start)
        stage.update(.events(stage.bench.events, now: stage.bench.now))
        emit(.sentence("One."), &stage)
        #expect(stage.effects.last == .perform(.nodes(.kill, [.node(NodeID(3))])))
        #expect(stage.press(.pageDown) == [.start(Start(.lesson("test"), then: .turns(1)))])
    }

    @Test("in a lecture, a question aloud opens a vote only after v")
    func aloud() {
        var stage = stage()
        stage.update(.planned(LecturePlan([.init(name: "test", title: "A test")])))
        stage.update(.audience(AudienceStatus()))
        emit(.question(Question("Why?", choices: ["a", "b"], answer: 1, kind: .aloud), isAnswered: false), &stage)
        #expect(stage.model.moment.latestPoll == nil)
        stage.type("v")
        #expect(stage.model.moment.latestPoll != nil)
    }

    @Test("the class's election needs a majority of all who were asked", arguments: [(30, false), (31, true)])
    func election(votes: Int, leads: Bool) {
        var (stage, status) = (stage(), AudienceStatus())
        (status.votes, status.electorate) = ([votes, 5], 60)
        stage.update(.audience(status))
        let question = Question("Vote.", choices: ["Ada", "Ben"], kind: .election(isSplit: true))
        emit(.question(question, isAnswered: true), &stage)
        #expect(stage.screen.contains("Ada leads") == leads && stage.screen.contains("No leader in") != leads)
    }

    @Test("Page Down takes the command with the most hands")
    func chooses() {
        var stage = stage()
        emit(
            .question(Question("Which?", choices: ["a", "b"], kind: .commands([.undo, .reset])), isAnswered: false),
            &stage)
        stage.type(":hands 3 9\n")
        #expect(stage.press(.pageDown) == [.choose(2), .turnPage])
        let slide = stage.model.run.presentation?.slide
        stage.present(Self.script, Start(Subject(named: "test"), step: 1))
        emit(slide, &stage)
        #expect(stage.press(.pageDown) == [.choose(1), .turnPage], "a step that is taken again has a new vote")
    }

    @Test("a tie takes the first of the best choices, and says so")
    func tie() {
        var stage = stage()
        let question = Question("Which?", choices: ["a", "b", "c"], kind: .commands([.undo, .reset, .thaw]))
        emit(.question(question, isAnswered: false), &stage)
        stage.type(":hands 1 4 4\n")
        #expect(stage.press(.pageDown) == [.choose(2), .turnPage])
        #expect(stage.screen.contains("A tie between 2 and 3: 2 is taken"))
    }

    @Test("a lesson on phones names the nodes that it waits for")
    func missingPhones() {
        var stage = Stage(3)
        var traits = ClusterTraits()
        traits.hasPhones = true
        stage.update(.replaced(Replacement(by: .phones), traits, faults: stage.model.present.userFaults))
        stage.present(Self.script, Start(Subject(named: "test"), step: 1))
        stage.update(.events(stage.bench.events, now: stage.bench.now))
        stage.emit(.node(NodeID(3), .zero, .paused))
        emit(.sentence("One."), in: .playing(awaiting: "until all are here"), &stage)
        #expect(stage.screen.contains("Waiting for n3"))
        stage.emit(.node(NodeID(3), .zero, .resumed))
        #expect(stage.screen.contains("until all are here"))
    }
}
