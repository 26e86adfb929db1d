import Canvas
import DashboardState
import Drawing
import EffectRunner
import Effort
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Script
import Testing

@testable import Dashboard

/// The keys and the screen of a student who takes a lesson alone.
struct StudentTests {
    private static let lesson = """
        cluster 3
        hold-timer 1 2 3
        timeout 1
        wait leader 1
        wait converged
        hold 2>1
        set x 1 via 1
        say "Next, n3 dies."
        move x
        kill 3
        ask "What now?" "this" "that" answer 2
        say "We hold two timers."
        """

    private let session = SimulatedSession()

    private func begin(at step: Int = 1) throws {
        session.scripts["own"] = try Script(parsing: StudentTests.lesson, nodes: nil)
        try session.begin(ActivityStart(.lesson("own"), step: step))
        session.awaitStep()
    }

    private func press(_ key: Key) {
        session.press(key, andWait: 0.4)
        session.awaitStep()
    }

    private var down: [Int] { session.present.nodes.filter { !$0.isRunning }.map { Int($0.id.rawValue) } }

    // MARK: - Keys

    @Test(
        "the step's key, Enter and n all make the script's move",
        arguments: [Key.character("x"), .enter, .character("n")])
    func move(key: Key) throws {
        try begin()
        #expect(session.screen.contains("Your move: press  x  to kill n3."), "\(session.screen)")
        press(key)
        #expect(session.activeLesson?.step == 2 && session.activeLesson?.isOffCourse == false && down == [3])
    }

    @Test("at another node, the step's key is an experiment, and the screen says how to make the move")
    func otherNode() throws {
        try begin()
        session.type("2")
        #expect(session.screen.contains("press  3   x  to kill n3."), "\(session.screen)")
        session.press(.character("x"), andWait: 0.4)
        #expect(session.activeLesson?.step == 1 && down == [2])
    }

    @Test("Enter opens the node that the student has just selected")
    func chosenNode() throws {
        try begin()
        session.type("2\n")
        #expect(session.activeLesson?.step == 1 && session.model.overlays.top?.traits.page == .node(NodeID(2)))
    }

    @Test("Enter goes on in a view, and the step's key at a step that the student has turned back to")
    func elsewhere() throws {
        try begin()
        session.type("D", every: 0.4)
        press(.enter)
        #expect(session.activeLesson?.step == 2)
        session.type("px", every: 0.4)
        #expect(session.activeLesson?.step == 2 && session.activeLesson?.isOffCourse == false)
    }

    @Test("an experiment after the first answer doesn't erase that answer")
    func answerStays() throws {
        try begin(at: 2)
        session.type("2nXn", every: 0.4)
        #expect(session.wait { session.activeLesson?.step == 3 })
        #expect(session.model.moment.plan.score(in: "own") == "You answered 1 of 1 question right.")
    }

    @Test("a lecture names no move, and keeps Enter for the node's page")
    func lecture() throws {
        session.update(.planned(LecturePlan([LecturePlan.Part(name: "own", title: "Own")])))
        try begin()
        #expect(!session.screen.contains("Your move"))
        session.press(.enter)
        #expect(session.activeLesson?.step == 1 && session.model.overlays.top != nil)
    }

    @Test("an answer's digit selects no node, so Enter shows the answer")
    func digit() throws {
        try begin(at: 2)
        let selected = session.model.moment.selected
        session.type("2\n")
        #expect(session.model.moment.selected == selected && session.screen.contains("that ✓"), "\(session.screen)")
    }

    @Test(
        "after a slip at a question, the keys on the screen bring its picture back",
        arguments: Effort.sample(of: [Key.character("x"), .character(" "), .right, .left]))
    func slip(key: Key) throws {
        try begin(at: 2)
        session.press(key, andWait: 1)
        let way = try #require(session.model.moment.wayBackToStep)
        #expect(session.screen.contains(way) && way.contains(key == .left ? "Esc returns" : "r r restores"))
        if key == .left { session.press(.escape) } else { session.type("rr", every: 0.5) }
        session.awaitStep()
        #expect(session.model.moment.isAsking && session.model.moment.wayBackToStep == nil && down == [3])
    }

    @Test("each move of the core leads to the next step", .long, arguments: Course.core.filter { $0.kind == .lesson })
    func core(item: Course.Item) throws {
        session.replaceCluster(by: .lesson(item.name, step: 1))
        var moves = 0
        while session.awaitStep(), let activeLesson = session.activeLesson, !activeLesson.phase.hasEnded {
            if session.model.moment.isAsking { session.type("1") }
            let move = session.model.moment.move
            if let move {
                moves += 1
                #expect(session.screen.contains("press  \(move.key.rawValue)  to \(move.words)."), "\(session.screen)")
            }
            session.press(move?.key.rawValue.first.map { .character($0) } ?? .enter, andWait: 0.4)
            try #require(session.activeLesson?.interference == activeLesson.interference)
        }
        #expect(try moves == Lesson(named: item.name)?.script().moves.count && session.failures.isEmpty)
    }

    // MARK: - Scaffolding

    @Test("a lesson's holds are drawn only at a step that speaks of them, and History never reports them")
    func holds() throws {
        try begin()
        #expect(!session.screen.contains("held") && session.screen.contains("waits"), "\(session.screen)")
        try begin(at: 3)
        #expect(session.screen.contains("held"), "\(session.screen)")
        let news = session.model.moment.history.lines.map { $0.news }
        #expect(
            !news.contains { $0.isStaging } && news.contains(.fault(.stopped([NodeID(3)], .kill, wasLeader: false))))
    }

    @Test("the user's own hold is drawn and reported")
    func ownHold() throws {
        try begin()
        session.type(":hold 3>2\n")
        #expect(session.wait(atMost: 1) { session.screen.contains("held") }, "\(session.screen)")
        let holds = session.model.moment.history.lines.count { if case .fault(.held) = $0.news { true } else { false } }
        #expect(holds == 1 && !session.screen.contains("released"))
    }

    @Test("empty logs take one row")
    func emptyLogs() {
        session.replaceCluster(by: .lesson("basics", step: 1))
        session.awaitStep()
        #expect(session.model.moment.layout.panes[.logs]?.size.rows == 1 && session.screen.contains("all empty"))
    }

    @Test("a test's question marks the node that the student plays", .long)
    func ownNode() {
        session.replaceCluster(by: .lesson("test-safety", step: 3))
        session.awaitStep()
        #expect(
            session.model.moment.selected == NodeID(2) && session.screen.contains(" you  voted for n1"),
            "\(session.screen)")
    }

    // MARK: - The way through the course

    @Test("a later session returns to the step at which the student left", .long)
    func returns() {
        for (first, presses) in [(9, 1), (2, 2)] {
            session.replaceCluster(by: .lesson("basics", step: first))
            session.awaitStep()
            for _ in 1...presses { press(.enter) }
        }
        let later = SimulatedSession()
        later.update(.planned(LecturePlan(progress: session.progress)))
        later.type("s")
        #expect(later.screen.contains("from the beginning (at step 4)"), "\(later.screen)")
        later.press(.enter)
        later.awaitStep()
        #expect(later.activeLesson?.name == "basics" && later.activeLesson?.step == 4)
    }

    @Test("a lesson that was taken to its end begins at its first step again", .long)
    func again() {
        session.replaceCluster(by: .lesson("copies", step: 6))
        session.awaitStep()
        #expect(LecturePlan(progress: session.progress).leftStep(in: "copies") == 6)
        press(.enter)
        #expect(LecturePlan(progress: session.progress).leftStep(in: "copies") == nil)
    }

    @Test("a stored step beyond the end opens the last one", .long)
    func beyondEnd() {
        session.update(.planned(LecturePlan(progress: ["visit 1 copies step 99", "visit x basics step 2", "visit 2"])))
        session.type("s\n")
        session.awaitStep()
        #expect(session.activeLesson?.name == "copies" && session.activeLesson?.progress == "7 of 7")
    }

    @Test(
        "the core ends with its result, which leads to what was left out, or else to the further reading", .long,
        arguments: [true, false])
    func finish(hasSkipped: Bool) {
        let finished = Course.core.map { $0.name }.dropFirst(hasSkipped ? 1 : 0).dropLast()
        session.update(.planned(LecturePlan(progress: Set(finished))))
        session.replaceCluster(by: .lesson("exactly-once", step: .max))
        session.awaitStep()
        press(.enter)
        press(.enter)
        #expect(
            session.screen.contains(hasSkipped ? "14 of the core's 15" : "you have finished the core"),
            "\(session.screen)")
        session.press(.enter)
        #expect(session.model.moment.courseItem == (hasSkipped ? "copies" : "task first-write"))
    }

    @Test("in an exercise, an election at a dead node points to another node", .long)
    func deadCandidate() {
        session.replaceCluster(by: .lesson("exercise new-leader", step: 1))
        session.awaitMove()
        session.type("\nx", every: 0.5)
        session.awaitMove()
        session.type("t", every: 0.5)
        #expect(session.screen.contains("n1 is down: select another node first, such as n2"), "\(session.screen)")
    }
}
