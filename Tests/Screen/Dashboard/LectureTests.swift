import Canvas
import ClusterControl
import Effort
import KeyValue
import Lessons
import RaftCore
import RaftEvents
import ScreenSupport
import Script
import TerminalSession
import Testing
import TestSupport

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

    func dashboard(canBranch: Bool = false) -> TestDashboard {
        var dashboard = TestDashboard(3, canBranch: canBranch)
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "test"), step: 1))
        dashboard.update(.events(dashboard.bench.events, now: dashboard.bench.now))
        dashboard.act { $0.elect(NodeID(1)) }
        emit(.sentence("One."), &dashboard)
        return dashboard
    }

    /// Shows `slide` unless it is shown already. The answer to a question replaces the question.
    func emit(_ slide: Slide?, in phase: LessonState.Phase = .waitingForPresenter, _ dashboard: inout TestDashboard) {
        var slides = dashboard.model.run.activeLesson?.slides.map(\.slide) ?? []
        if let slide, slides.last != slide {
            if case (.question(let one, _), .question(let other, _)?) = (slide, slides.last), one == other {
                slides.removeLast()
            }
            slides.append(slide)
        }
        dashboard.update(.progress(LessonProgress(slides: slides, phase)))
    }

    @Test("a lesson shows its current step, and Page Down continues it")
    func forward() {
        var dashboard = dashboard()
        #expect(dashboard.screen.contains("A test │ 1 of 3"))
        #expect(dashboard.screen.contains("One."))
        #expect(dashboard.press(.pageDown) == [.turnPage])
        emit(.sentence("One."), in: .playing(awaiting: "wait leader"), &dashboard)
        #expect(dashboard.screen.contains("… wait leader"))
        #expect(dashboard.model.run.activeLesson?.step == 1)
        emit(.question(Self.question, isAnswered: false), &dashboard)
        #expect(dashboard.model.run.activeLesson?.step == 2)
    }

    @Test("a script without sentences plays by itself, and shows no step numbers")
    func silent() {
        let script = Script([Statement(line: 1, kind: .title("Saved")), Statement(line: 2, kind: .command(.freeze))])
        var dashboard = TestDashboard(3, rows: 24, columns: 80)
        dashboard.present(script, ActivityStart(ActivitySubject(named: "saved"), step: 1))
        dashboard.update(.events(dashboard.bench.events, now: dashboard.bench.now))
        #expect(dashboard.screen.contains(" Saved ─") && !dashboard.screen.contains("of 0"))
        #expect(dashboard.screen.contains("plays by itself"))
        emit(nil, in: .passed, &dashboard)
        #expect(dashboard.screen.contains("The end."))
        #expect(!dashboard.screen.contains("plays by itself"))
        #expect(dashboard.press(.pageDown) == [.endLesson], "it was played for the state that it ends in")
    }

    @Test("all choices of every lesson's questions are visible in a terminal of the usual size", .long)
    func choices() throws {
        for lesson in Lesson.all {
            let script = try lesson.script()
            for case .ask(let question) in script.statements.map(\.kind) {
                var dashboard = TestDashboard(script.nodes ?? 5)
                dashboard.present(script, ActivityStart(ActivitySubject(named: lesson.name), step: 1))
                dashboard.update(.events(dashboard.bench.events, now: dashboard.bench.now))
                emit(.question(question, isAnswered: true), &dashboard)
                for number in 1...question.choices.count {
                    #expect(
                        dashboard.screen.contains(" \(number)  \(question.choices[number - 1].prefix(20))"),
                        "\(question)")
                }
            }
        }
    }

    @Test("returning from an earlier step to the present shows the latest step")
    func present() {
        var dashboard = dashboard()
        dashboard.write(1...1, every: .milliseconds(10))
        emit(.sentence("Three."), &dashboard)
        for key in [Key.escape, .end] {
            dashboard.press(.pageUp)
            #expect(dashboard.slide == .sentence("One.") && dashboard.model.run.past != nil)
            dashboard.press(key)
            #expect(dashboard.slide == .sentence("Three.") && dashboard.model.run.past == nil)
        }
    }

    @Test("a digit marks the audience's guess while a question is open, and the right answer is marked later")
    func asks() {
        var dashboard = dashboard()
        emit(.question(Self.question, isAnswered: false), &dashboard)
        #expect(!dashboard.screen.contains("n2 ✓"))
        dashboard.type("3")
        #expect(dashboard.screen.contains("› 3  nobody"))
        dashboard.type("1")
        #expect(dashboard.screen.contains("› 1  n1"))
        #expect(!dashboard.screen.contains("› 3"))
        emit(.question(Self.question, isAnswered: true), &dashboard)
        #expect(dashboard.screen.contains("2  n2 ✓"))
        #expect(dashboard.screen.contains("› 1  n1"), "the guess stays")
        #expect(dashboard.model.run.activeLesson?.step == 2)
        dashboard.type("3")
        #expect(dashboard.model.run.viewport.selected == NodeID(3), "digits select nodes again")
    }

    @Test("Page Up goes back to a step and the cluster's state at that time, and Page Down forward again")
    func back() throws {
        var dashboard = dashboard()
        let commit = try #require(dashboard.model.present[NodeID(1)]).commit
        dashboard.write(1...1, every: .milliseconds(10))
        emit(.question(Self.question, isAnswered: false), &dashboard)
        dashboard.write(2...2, every: .milliseconds(10))
        emit(.sentence("Three."), &dashboard)
        dashboard.write(3...3, every: .milliseconds(10))
        let last = try #require(dashboard.model.present[NodeID(1)]).commit
        #expect(dashboard.press(.pageUp) == [])
        #expect(dashboard.slide == Self.open)
        #expect(dashboard.model.run.clusterState[NodeID(1)]?.commit == commit.next)
        dashboard.press(.pageUp)
        #expect(dashboard.slide == .sentence("One."))
        #expect(dashboard.model.run.clusterState[NodeID(1)]?.commit == commit)
        dashboard.press(.pageUp)
        #expect(dashboard.screen.contains("first step"))
        dashboard.press(.pageDown)
        #expect(dashboard.model.run.clusterState[NodeID(1)]?.commit == commit.next)
        #expect(dashboard.press(.pageDown) == [])
        #expect(dashboard.slide == .sentence("Three."))
        #expect(dashboard.model.run.past == nil)
        #expect(dashboard.model.run.clusterState[NodeID(1)]?.commit == last)
        #expect(dashboard.press(.pageDown) == [.turnPage])
    }

    @Test(
        "no single key ends a lesson, whatever the presenter's remote control sends",
        arguments: ["Esc", ".", "b", "q", "r"])
    func survives(key: String) {
        var dashboard = dashboard()
        emit(.question(Self.question, isAnswered: false), &dashboard)
        let effects = key == "Esc" ? dashboard.press(.escape) : dashboard.type(key)
        #expect(effects.allSatisfy { $0 == .perform(.freeze) })
        #expect(dashboard.slide == Self.open)
    }

    @Test(
        "after a command that changes the cluster, Page Down shows the answer, and then needs a fresh cluster",
        arguments: ["x", "c2", ":partition 1 | 2,3\n", ":set x 1\n", "H"])
    func disturbed(keys: String) {
        var dashboard = dashboard()
        emit(.question(Self.question, isAnswered: false), &dashboard)
        dashboard.emit(.clock(rate: 0))
        let effects = dashboard.type(keys).filter { if case .session(.screen(.remember)) = $0 { false } else { true } }
        #expect(effects.first == .perform(.thaw), "the command needs the clock that stands still for the presenter")
        #expect(effects.count == 2)
        #expect(dashboard.screen.contains("You changed"))
        #expect(dashboard.press(.pageDown) == [.turnPage])
        emit(.question(Self.question, isAnswered: true), &dashboard)
        #expect(
            dashboard.type("n") == [.start(ActivityStart(.lesson("test"), step: 2, then: .turns(2)))],
            "n does what Page Down does")
    }

    @Test("neither the clock's keys nor rejected commands count as changes to the cluster")
    func undisturbed() {
        var dashboard = dashboard()
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.emit(.node(NodeID(1), Term(1), .stopped(NodeStopped(how: .kill))))
        #expect(dashboard.type(" ]X").contains(.perform(.nodes(.kill, [.leader]))))
        #expect(dashboard.press(.pageDown) == [.turnPage])
    }

    @Test("a step that is being repeated is shown as in preparation, and the earlier steps stay available")
    func retakes() {
        var dashboard = dashboard()
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "test"), step: 3))
        dashboard.update(.events(dashboard.bench.events, now: dashboard.bench.now))
        #expect(dashboard.screen.contains("3 of 3") && dashboard.screen.contains("preparing step 3"))
        let slides = [Slide.sentence("One."), .question(Self.question, isAnswered: true)]
        dashboard.update(.progress(LessonProgress(slides: slides, .playing(awaiting: "wait leader"))))
        #expect(dashboard.screen.contains("preparing step 3") && !dashboard.screen.contains("Who leads?"))
        #expect(dashboard.type("X") == [], "nothing disturbs it")
        dashboard.update(.progress(LessonProgress(slides: slides + [.sentence("Three.")], .waitingForPresenter)))
        #expect(dashboard.slide == .sentence("Three.") && !dashboard.screen.contains("preparing"))
        dashboard.press(.pageUp)
        #expect(dashboard.slide == .question(Self.question, isAnswered: true))
        #expect(dashboard.type("rr") == [.lesson("test", step: 2)], "r twice takes the step that is shown")
    }

    @Test("a branch from a moment during a lesson undoes the faults of that moment, but one from after it doesn't")
    func branches() {
        func restores(_ effects: [Effect]) -> Bool? {
            if case .branch(let branch)? = effects.first?.successor { branch.restores } else { nil }
        }
        var dashboard = dashboard(canBranch: true)
        dashboard.write(1...1, every: .milliseconds(10))
        dashboard.type("qq")
        dashboard.write(2...2, every: .milliseconds(10))
        dashboard.write(3...3, every: .milliseconds(10))
        dashboard.press(.left)
        #expect(restores(dashboard.type("X")) == false)
        dashboard.press(.home)
        #expect(restores(dashboard.type("X")) == true)
    }

    @Test("pressing q twice ends the lesson and undoes its faults, and Page Down resumes it")
    func quits() {
        var dashboard = dashboard()
        emit(.question(Self.question, isAnswered: false), &dashboard)
        #expect(dashboard.type("q") == [])
        #expect(dashboard.screen.contains("Press q again"))
        #expect(dashboard.type("4q") == [], "another key came between")
        #expect(dashboard.type("q").prefix(2) == [.endLesson, .restore])
        #expect(dashboard.model.run.activeLesson == nil)
        #expect(dashboard.press(.pageDown) == [.lesson("test", step: 2)])
        #expect(dashboard.type("q") == [.quit], "no lesson is on the screen")
    }

    @Test("without a screen, the first command after a lesson's end undoes its faults, too")
    func plain() {
        var plain = Plain()
        _ = plain.begin(Self.script, named: "test")
        let kill = Command.nodes(.kill, [.leader])
        _ = plain.apply(LessonProgress(slides: [.sentence("One.")], .waitingForPresenter))
        #expect(plain.enter("kill leader").effects == [.perform(kill)])
        _ = plain.apply(LessonProgress(slides: [.sentence("One.")], .passed))
        #expect(plain.enter("freeze").effects == [.perform(.freeze)])
        #expect(plain.enter("kill leader").effects == [.endLesson, .restore, .perform(kill)])
        #expect(plain.enter("kill leader").effects == [.perform(kill)])
    }

    @Test("the list of lessons marks the finished ones, and Enter starts the selected one")
    func lists() {
        var dashboard = dashboard()
        let lessons = dashboard.model.classroom.plan.parts.map(\.name)
        dashboard.type("s")
        #expect(dashboard.press(.down, .enter) == [.lesson(lessons[1], step: 1)])
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: lessons[1]), step: 1))
        emit(.sentence("One."), in: .passed, &dashboard)
        dashboard.type("s")
        let (list, titles) = (dashboard.model.screen.frame, dashboard.model.classroom.plan.parts.map(\.title))
        #expect(list.contains("✓ \(titles[1])") && !list.contains("✓ \(titles[0])"))
        #expect(dashboard.press(.enter) == [.lesson(lessons[2], step: 1)], "the next unfinished one is chosen")
        #expect(dashboard.type(":lesson \(lessons[0])\n").contains(.lesson(lessons[0], step: 1)))
        dashboard.type(":lesson nonesuch\n")
        #expect(dashboard.model.run.notice.text.contains("'nonesuch'"))
    }

    @Test("the list has only the lessons that the cluster can play")
    func listsFew() {
        var dashboard = dashboard()
        dashboard.update(.planned(LecturePlan(among: Lesson.onEtcd)))
        dashboard.type("s")
        let rows = dashboard.model.screen.frame.split(separator: "\n").filter { $0.contains("  lesson") }
        #expect(rows.count == Lesson.onEtcd.count)
        for (row, lesson) in zip(rows, Lesson.onEtcd) { #expect(row.contains(lesson.title)) }
        dashboard.press(.escape)
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: Lesson.onEtcd[0].name), step: 1))
        emit(.sentence("One."), in: .passed, &dashboard)
        #expect(dashboard.press(.pageDown) == [.lesson(Lesson.onEtcd[1].name, step: 1)])
    }

    @Test("after a lesson's end, Page Down leads to the next one, and asks first if the cluster was used since")
    func leadsOn() {
        var dashboard = dashboard()
        dashboard.update(
            .planned(LecturePlan(["test", "second", "third"].map { .init(name: $0, title: "Title of \($0)") })))
        emit(.sentence("Three."), in: .passed, &dashboard)
        dashboard.type("qq")
        #expect(dashboard.press(.pageDown) == [.lesson("second", step: 1)])
        dashboard.type("X")
        #expect(dashboard.press(.pageDown) == [] && dashboard.screen.contains("lesson second"))
        #expect(dashboard.press(.pageDown) == [.lesson("second", step: 1)])
        // A lesson outside the plan, after the second one, leads on to the third.
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "second"), step: 1))
        dashboard.present(Self.script, ActivityStart(ActivitySubject(named: "another"), step: 1))
        emit(.sentence("One."), in: .passed, &dashboard)
        #expect(dashboard.press(.pageDown) == [.lesson("third", step: 1)])
    }

    @Test("a step that fails because the presenter let the clock run is prepared on a fresh cluster")
    func thawed() {
        var dashboard = dashboard()
        dashboard.emit(.clock(rate: 0))
        #expect(dashboard.type(".") == [.perform(.thaw)])
        dashboard.update(.progress(failed))
        #expect(dashboard.effects == [.lesson("test", step: 2)])
        var other = self.dashboard()
        other.update(.progress(failed))
        #expect(other.effects == [])
    }

    private var failed: LessonProgress {
        LessonProgress(
            slides: [.sentence("One.")], .failed("The lesson stopped."))
    }

    @Test("after a lesson's end, the audience can use the cluster as soon as the lecturer allows it")
    func plays() {
        var dashboard = dashboard()
        emit(.sentence("Three."), in: .passed, &dashboard)
        dashboard.type("A")
        #expect(dashboard.model.run.activeLesson != nil)
        #expect(dashboard.type("u").contains(.screen(.audience(.play(true)))))
        #expect(dashboard.model.run.activeLesson == nil)
    }

    @Test("in a lecture, a digit during a question selects the node, too, so that x kills the node that was meant")
    func selects() {
        var dashboard = dashboard()
        dashboard.update(.planned(LecturePlan([LecturePlan.Part(name: "test", title: "A test")])))
        emit(.question(Self.question, isAnswered: false), &dashboard)
        #expect(dashboard.type("3x").contains(.perform(.nodes(.kill, [.node(NodeID(3))]))))
        #expect(dashboard.model.run.activeLesson?.guess == 3)
    }

    @Test("killing the leader during a lesson frees the held timers, so that the others can elect a new one")
    func frees() {
        var dashboard = dashboard()
        dashboard.emit(.node(NodeID(2), Term(1), .timerHeld))
        #expect(dashboard.type("X") == [.perform(.nodes(.freeTimer, [])), .perform(.nodes(.kill, [.leader]))])
    }

    @Test("votes are hidden until the answer is shown, and then appear beside the choices")
    func votes() {
        var dashboard = dashboard()
        #expect(dashboard.type("A") == [.screen(.audience(.open))])
        var status = AudienceStatus()
        (status.address, status.present, status.votes, status.isVoting) = ("http://here:8080", 40, [1, 30, 4], true)
        dashboard.update(.audience(status))
        #expect(dashboard.screen.contains("http://here:8080") && dashboard.screen.contains("40 devices"))
        dashboard.press(.escape)
        emit(.question(Self.question, isAnswered: false), &dashboard)
        #expect(dashboard.screen.contains("35 of 40 have voted") && !dashboard.screen.contains("30"))
        #expect(dashboard.type("v") == [.screen(.audience(.vote))])
        emit(.question(Self.question, isAnswered: true), &dashboard)
        #expect(dashboard.screen.contains("████████████ 30"))
    }

    @Test("if the audience's page can't be opened, the dashboard shows the reason instead of an address")
    func unopened() {
        var dashboard = dashboard()
        dashboard.type("A")
        var status = AudienceStatus()
        let reason = "port 8089 is in use"
        status.error = reason
        dashboard.update(.audience(status))
        #expect(dashboard.screen.contains(reason))
        #expect(!dashboard.screen.contains("Open this"))
        #expect(dashboard.press(.end, .enter) == [.screen(.audience(.close))])
    }

    @Test("after a lesson's end, the first command undoes its faults, and Page Down then keeps the cluster")
    func ends() {
        var dashboard = dashboard()
        emit(.sentence("Three."), in: .passed, &dashboard)
        let effects = dashboard.type("X")
        #expect(effects.prefix(2) == [.endLesson, .restore] && effects.last == .perform(.nodes(.kill, [.leader])))
        #expect(dashboard.press(.pageDown) == [])
        #expect(!dashboard.type("X").contains(.restore), "only the first command")
    }

    @Test("a lesson that fails shows the reason, and Page Down repeats the step")
    func fails() {
        var dashboard = dashboard()
        emit(.sentence("One."), in: .failed("Stopped at line 7."), &dashboard)
        #expect(dashboard.screen.contains("Stopped at line 7."))
        #expect(dashboard.press(.pageDown) == [.lesson("test", step: 1)])
    }
}
