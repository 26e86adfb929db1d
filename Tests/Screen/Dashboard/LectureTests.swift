import Canvas
import ClusterControl
import Effort
import KeyValue
import Lessons
import RaftCore
import RaftEvents
import Script
import TerminalSession
import TestSupport
import ScreenSupport
import Testing

@testable import Dashboard
@testable import DashboardState

/// A lesson on the screen, whose progress the test sets step by step.
struct LectureTests {
    static let question = Question("Who leads?", choices: ["n1", "n2", "nobody"], answer: 2)
    static let open = Slide.question(question, isAnswered: false)
    static let script = Script([
        Statement(line: 1, kind: .title("A test")),
        Statement(line: 2, kind: .say("One.")),
        Statement(line: 3, kind: .ask(question)),
        Statement(line: 4, kind: .say("Three.")),
    ])

    func stage(canBranch: Bool = false) -> Stage {
        var stage = Stage(3, canBranch: canBranch)
        stage.present(Self.script, Start(Subject(named: "test"), step: 1))
        stage.update(.events(stage.bench.events, now: stage.bench.now))
        stage.act { $0.elect(NodeID(1)) }
        emit(.sentence("One."), &stage)
        return stage
    }

    /// Shows `slide` unless it is shown already. The answer to a question replaces the question.
    func emit(_ slide: Slide?, in phase: LessonState.Phase = .waitingForPresenter, _ stage: inout Stage) {
        var slides = stage.model.run.presentation?.slides.map(\.slide) ?? []
        if let slide, slides.last != slide {
            if case (.question(let one, _), .question(let other, _)?) = (slide, slides.last), one == other {
                slides.removeLast()
            }
            slides.append(slide)
        }
        stage.update(.progress(PresentationProgress(slides: slides, phase)))
    }

    @Test("a lesson shows its current step, and Page Down continues it")
    func forward() {
        var stage = stage()
        #expect(stage.screen.contains("A test │ 1 of 3"))
        #expect(stage.screen.contains("One."))
        #expect(stage.press(.pageDown) == [.turnPage])
        emit(.sentence("One."), in: .playing(awaiting: "wait leader"), &stage)
        #expect(stage.screen.contains("… wait leader"))
        #expect(stage.model.run.presentation?.step == 1)
        emit(.question(Self.question, isAnswered: false), &stage)
        #expect(stage.model.run.presentation?.step == 2)
    }

    @Test("a script without sentences plays by itself, and shows no step numbers")
    func silent() {
        let script = Script([Statement(line: 1, kind: .title("Saved")), Statement(line: 2, kind: .command(.freeze))])
        var stage = Stage(3, rows: 24, columns: 80)
        stage.present(script, Start(Subject(named: "saved"), step: 1))
        stage.update(.events(stage.bench.events, now: stage.bench.now))
        #expect(stage.screen.contains(" Saved ─") && !stage.screen.contains("of 0"))
        #expect(stage.screen.contains("plays by itself"))
        emit(nil, in: .passed, &stage)
        #expect(stage.screen.contains("The end."))
        #expect(!stage.screen.contains("plays by itself"))
        #expect(stage.press(.pageDown) == [.endLesson], "it was played for the state that it ends in")
    }

    @Test("all choices of every lesson's questions are visible in a terminal of the usual size", .long)
    func choices() throws {
        for lesson in Lesson.all {
            let script = try lesson.script()
            for case .ask(let question) in script.statements.map(\.kind) {
                var stage = Stage(script.nodes ?? 5)
                stage.present(script, Start(Subject(named: lesson.name), step: 1))
                stage.update(.events(stage.bench.events, now: stage.bench.now))
                emit(.question(question, isAnswered: true), &stage)
                for number in 1...question.choices.count {
                    #expect(
                        stage.screen.contains(" \(number)  \(question.choices[number - 1].prefix(20))"), "\(question)")
                }
            }
        }
    }

    @Test("returning from an earlier step to the present shows the latest step")
    func present() {
        var stage = stage()
        stage.write(1...1, every: .milliseconds(10))
        emit(.sentence("Three."), &stage)
        for key in [Key.escape, .end] {
            stage.press(.pageUp)
            #expect(stage.slide == .sentence("One.") && stage.model.run.past != nil)
            stage.press(key)
            #expect(stage.slide == .sentence("Three.") && stage.model.run.past == nil)
        }
    }

    @Test("a digit marks the audience's guess while a question is open, and the right answer is marked later")
    func asks() {
        var stage = stage()
        emit(.question(Self.question, isAnswered: false), &stage)
        #expect(!stage.screen.contains("n2 ✓"))
        stage.type("3")
        #expect(stage.screen.contains("› 3  nobody"))
        stage.type("1")
        #expect(stage.screen.contains("› 1  n1"))
        #expect(!stage.screen.contains("› 3"))
        emit(.question(Self.question, isAnswered: true), &stage)
        #expect(stage.screen.contains("2  n2 ✓"))
        #expect(stage.screen.contains("› 1  n1"), "the guess stays")
        #expect(stage.model.run.presentation?.step == 2)
        stage.type("3")
        #expect(stage.model.run.viewport.selected == NodeID(3), "digits select nodes again")
    }

    @Test("Page Up goes back to a step and the cluster's state at that time, and Page Down forward again")
    func back() throws {
        var stage = stage()
        let commit = try #require(stage.model.present[NodeID(1)]).commit
        stage.write(1...1, every: .milliseconds(10))
        emit(.question(Self.question, isAnswered: false), &stage)
        stage.write(2...2, every: .milliseconds(10))
        emit(.sentence("Three."), &stage)
        stage.write(3...3, every: .milliseconds(10))
        let last = try #require(stage.model.present[NodeID(1)]).commit
        #expect(stage.press(.pageUp) == [])
        #expect(stage.slide == Self.open)
        #expect(stage.model.run.clusterState[NodeID(1)]?.commit == commit.next)
        stage.press(.pageUp)
        #expect(stage.slide == .sentence("One."))
        #expect(stage.model.run.clusterState[NodeID(1)]?.commit == commit)
        stage.press(.pageUp)
        #expect(stage.screen.contains("first step"))
        stage.press(.pageDown)
        #expect(stage.model.run.clusterState[NodeID(1)]?.commit == commit.next)
        #expect(stage.press(.pageDown) == [])
        #expect(stage.slide == .sentence("Three."))
        #expect(stage.model.run.past == nil)
        #expect(stage.model.run.clusterState[NodeID(1)]?.commit == last)
        #expect(stage.press(.pageDown) == [.turnPage])
    }

    @Test(
        "no single key ends a lesson, whatever the presenter's remote control sends",
        arguments: ["Esc", ".", "b", "q", "r"])
    func survives(key: String) {
        var stage = stage()
        emit(.question(Self.question, isAnswered: false), &stage)
        let effects = key == "Esc" ? stage.press(.escape) : stage.type(key)
        #expect(effects.allSatisfy { $0 == .perform(.freeze) })
        #expect(stage.slide == Self.open)
    }

    @Test(
        "after a command that changes the cluster, Page Down shows the answer, and then needs a fresh cluster",
        arguments: ["x", "c2", ":partition 1 | 2,3\n", ":set x 1\n", "H"])
    func disturbed(keys: String) {
        var stage = stage()
        emit(.question(Self.question, isAnswered: false), &stage)
        stage.emit(.clock(rate: 0))
        let effects = stage.type(keys).filter { if case .session(.screen(.remember)) = $0 { false } else { true } }
        #expect(effects.first == .perform(.thaw), "the command needs the clock that stands still for the presenter")
        #expect(effects.count == 2)
        #expect(stage.screen.contains("You changed"))
        #expect(stage.press(.pageDown) == [.turnPage])
        emit(.question(Self.question, isAnswered: true), &stage)
        #expect(
            stage.type("n") == [.start(Start(.lesson("test"), step: 2, then: .turns(2)))], "n does what Page Down does")
    }

    @Test("neither the clock's keys nor rejected commands count as changes to the cluster")
    func undisturbed() {
        var stage = stage()
        stage.act { $0.elect(NodeID(1)) }
        stage.emit(.node(NodeID(1), Term(1), .stopped(NodeStopped(how: .kill))))
        #expect(stage.type(" ]X").contains(.perform(.nodes(.kill, [.leader]))))
        #expect(stage.press(.pageDown) == [.turnPage])
    }

    @Test("a step that is being repeated is shown as in preparation, and the earlier steps stay available")
    func retakes() {
        var stage = stage()
        stage.present(Self.script, Start(Subject(named: "test"), step: 3))
        stage.update(.events(stage.bench.events, now: stage.bench.now))
        #expect(stage.screen.contains("3 of 3") && stage.screen.contains("preparing step 3"))
        let slides = [Slide.sentence("One."), .question(Self.question, isAnswered: true)]
        stage.update(.progress(PresentationProgress(slides: slides, .playing(awaiting: "wait leader"))))
        #expect(stage.screen.contains("preparing step 3") && !stage.screen.contains("Who leads?"))
        #expect(stage.type("X") == [], "nothing disturbs it")
        stage.update(.progress(PresentationProgress(slides: slides + [.sentence("Three.")], .waitingForPresenter)))
        #expect(stage.slide == .sentence("Three.") && !stage.screen.contains("preparing"))
        stage.press(.pageUp)
        #expect(stage.slide == .question(Self.question, isAnswered: true))
        #expect(stage.type("rr") == [.lesson("test", step: 2)], "r twice takes the step that is shown")
    }

    @Test("a branch from a moment during a lesson undoes the faults of that moment, but one from after it doesn't")
    func branches() {
        func restores(_ effects: [Effect]) -> Bool? {
            if case .branch(let branch)? = effects.first?.successor { branch.restores } else { nil }
        }
        var stage = stage(canBranch: true)
        stage.write(1...1, every: .milliseconds(10))
        stage.type("qq")
        stage.write(2...2, every: .milliseconds(10))
        stage.write(3...3, every: .milliseconds(10))
        stage.press(.left)
        #expect(restores(stage.type("X")) == false)
        stage.press(.home)
        #expect(restores(stage.type("X")) == true)
    }

    @Test("pressing q twice ends the lesson and undoes its faults, and Page Down resumes it")
    func quits() {
        var stage = stage()
        emit(.question(Self.question, isAnswered: false), &stage)
        #expect(stage.type("q") == [])
        #expect(stage.screen.contains("Press q again"))
        #expect(stage.type("4q") == [], "another key came between")
        #expect(stage.type("q").prefix(2) == [.endLesson, .restore])
        #expect(stage.model.run.presentation == nil)
        #expect(stage.press(.pageDown) == [.lesson("test", step: 2)])
        #expect(stage.type("q") == [.quit], "no lesson is on the screen")
    }

    @Test("without a screen, the first command after a lesson's end undoes its faults, too")
    func plain() {
        var plain = Plain()
        _ = plain.begin(Self.script, named: "test")
        let kill = Command.nodes(.kill, [.leader])
        _ = plain.apply(PresentationProgress(slides: [.sentence("One.")], .waitingForPresenter))
        #expect(plain.enter("kill leader").effects == [.perform(kill)])
        _ = plain.apply(PresentationProgress(slides: [.sentence("One.")], .passed))
        #expect(plain.enter("freeze").effects == [.perform(.freeze)])
        #expect(plain.enter("kill leader").effects == [.endLesson, .restore, .perform(kill)])
        #expect(plain.enter("kill leader").effects == [.perform(kill)])
    }

    @Test("the list of lessons marks the finished ones, and Enter starts the selected one")
    func lists() {
        var stage = stage()
        let lessons = stage.model.classroom.plan.parts.map(\.name)
        stage.type("s")
        #expect(stage.press(.down, .enter) == [.lesson(lessons[1], step: 1)])
        stage.present(Self.script, Start(Subject(named: lessons[1]), step: 1))
        emit(.sentence("One."), in: .passed, &stage)
        stage.type("s")
        let (list, titles) = (stage.model.screen.frame, stage.model.classroom.plan.parts.map(\.title))
        #expect(list.contains("✓ \(titles[1])") && !list.contains("✓ \(titles[0])"))
        #expect(stage.press(.enter) == [.lesson(lessons[2], step: 1)], "the next unfinished one is chosen")
        #expect(stage.type(":lesson \(lessons[0])\n").contains(.lesson(lessons[0], step: 1)))
        stage.type(":lesson nonesuch\n")
        #expect(stage.model.run.notice.text.contains("'nonesuch'"))
    }

    @Test("the list has only the lessons that the cluster can play")
    func listsFew() {
        var stage = stage()
        stage.update(.planned(LecturePlan(among: Lesson.onEtcd)))
        stage.type("s")
        let rows = stage.model.screen.frame.split(separator: "\n").filter { $0.contains("  lesson") }
        #expect(rows.count == Lesson.onEtcd.count)
        for (row, lesson) in zip(rows, Lesson.onEtcd) { #expect(row.contains(lesson.title)) }
        stage.press(.escape)
        stage.present(Self.script, Start(Subject(named: Lesson.onEtcd[0].name), step: 1))
        emit(.sentence("One."), in: .passed, &stage)
        #expect(stage.press(.pageDown) == [.lesson(Lesson.onEtcd[1].name, step: 1)])
    }

    @Test("after a lesson's end, Page Down leads to the next one, and asks first if the cluster was used since")
    func leadsOn() {
        var stage = stage()
        stage.update(
            .planned(LecturePlan(["test", "second", "third"].map { .init(name: $0, title: "Title of \($0)") })))
        emit(.sentence("Three."), in: .passed, &stage)
        stage.type("qq")
        #expect(stage.press(.pageDown) == [.lesson("second", step: 1)])
        stage.type("X")
        #expect(stage.press(.pageDown) == [] && stage.screen.contains("lesson second"))
        #expect(stage.press(.pageDown) == [.lesson("second", step: 1)])
        // A lesson outside the plan, after the second one, leads on to the third.
        stage.present(Self.script, Start(Subject(named: "second"), step: 1))
        stage.present(Self.script, Start(Subject(named: "another"), step: 1))
        emit(.sentence("One."), in: .passed, &stage)
        #expect(stage.press(.pageDown) == [.lesson("third", step: 1)])
    }

    @Test("a step that fails because the presenter let the clock run is prepared on a fresh cluster")
    func thawed() {
        var stage = stage()
        stage.emit(.clock(rate: 0))
        #expect(stage.type(".") == [.perform(.thaw)])
        stage.update(.progress(failed))
        #expect(stage.effects == [.lesson("test", step: 2)])
        var other = self.stage()
        other.update(.progress(failed))
        #expect(other.effects == [])
    }

    private var failed: PresentationProgress {
        PresentationProgress(
            slides: [.sentence("One.")], .failed("The lesson stopped."))
    }

    @Test("after a lesson's end, the audience can use the cluster as soon as the lecturer allows it")
    func plays() {
        var stage = stage()
        emit(.sentence("Three."), in: .passed, &stage)
        stage.type("A")
        #expect(stage.model.run.presentation != nil)
        #expect(stage.type("u").contains(.screen(.audience(.play(true)))))
        #expect(stage.model.run.presentation == nil)
    }

    @Test("in a lecture, a digit during a question selects the node, too, so that x kills the node that was meant")
    func selects() {
        var stage = stage()
        stage.update(.planned(LecturePlan([LecturePlan.Part(name: "test", title: "A test")])))
        emit(.question(Self.question, isAnswered: false), &stage)
        #expect(stage.type("3x").contains(.perform(.nodes(.kill, [.node(NodeID(3))]))))
        #expect(stage.model.run.presentation?.guess == 3)
    }

    @Test("killing the leader during a lesson frees the held timers, so that the others can elect a new one")
    func frees() {
        var stage = stage()
        stage.emit(.node(NodeID(2), Term(1), .timerHeld))
        #expect(stage.type("X") == [.perform(.nodes(.freeTimer, [])), .perform(.nodes(.kill, [.leader]))])
    }

    @Test("votes are hidden until the answer is shown, and then appear beside the choices")
    func votes() {
        var stage = stage()
        #expect(stage.type("A") == [.screen(.audience(.open))])
        var status = AudienceStatus()
        (status.address, status.present, status.votes, status.isVoting) = ("http://here:8080", 40, [1, 30, 4], true)
        stage.update(.audience(status))
        #expect(stage.screen.contains("http://here:8080") && stage.screen.contains("40 devices"))
        stage.press(.escape)
        emit(.question(Self.question, isAnswered: false), &stage)
        #expect(stage.screen.contains("35 of 40 have voted") && !stage.screen.contains("30"))
        #expect(stage.type("v") == [.screen(.audience(.vote))])
        emit(.question(Self.question, isAnswered: true), &stage)
        #expect(stage.screen.contains("████████████ 30"))
    }

    @Test("if the audience's page can't be opened, the dashboard shows the reason instead of an address")
    func unopened() {
        var stage = stage()
        stage.type("A")
        var status = AudienceStatus()
        let reason = "port 8089 is in use"
        status.error = reason
        stage.update(.audience(status))
        #expect(stage.screen.contains(reason))
        #expect(!stage.screen.contains("Open this"))
        #expect(stage.press(.end, .enter) == [.screen(.audience(.close))])
    }

    @Test("after a lesson's end, the first command undoes its faults, and Page Down then keeps the cluster")
    func ends() {
        var stage = stage()
        emit(.sentence("Three."), in: .passed, &stage)
        let effects = stage.type("X")
        #expect(effects.prefix(2) == [.endLesson, .restore] && effects.last == .perform(.nodes(.kill, [.leader])))
        #expect(stage.press(.pageDown) == [])
        #expect(!stage.type("X").contains(.restore), "only the first command")
    }

    @Test("a lesson that fails shows the reason, and Page Down repeats the step")
    func fails() {
        var stage = stage()
        emit(.sentence("One."), in: .failed("Stopped at line 7."), &stage)
        #expect(stage.screen.contains("Stopped at line 7."))
        #expect(stage.press(.pageDown) == [.lesson("test", step: 1)])
    }
}
