import Canvas
import DashboardState
import EffectRunner
import Effort
import Lessons
import RaftCore
import ScreenSupport
import Script
import Testing

@testable import Dashboard

/// A chapter's test, from its answers to the items that it recommends.
struct ScoreTests {
    private let session = SimulatedSession()

    @Test("a test without a single answer gets no tick, and the list shows its score and what to review", .long)
    func skipped() {
        session.takeTest("test-clients") { _, _ in nil }
        #expect(session.screen.contains("You answered 0 of 7 questions right, and skipped 7. You need 6 to pass."))
        #expect(!session.progress.contains("test-clients"))
        let later = SimulatedSession(progress: session.progress)
        later.type("s")
        #expect(later.model.screen.frame.contains(/Exactly once.* \(review\)/), "\(later.screen)")
        for _ in 1...5 { later.press(.tab) }
        #expect(later.model.screen.frame.contains("  Test on clients (best: 0 of 7)"), "\(later.screen)")
    }

    @Test("the result lists each missed question, and its reviews lead back to the test", .long)
    func review() {
        session.takeTest("test-clients") { number, right in number == 1 ? 1 : number == 3 ? nil : right }
        #expect(session.screen.contains("Question 1, wrong: a read at a new leader"), "\(session.screen)")
        #expect(session.screen.contains("Question 3, skipped: a retry") && !session.screen.contains("Question 2"))
        session.press(.enter)
        for item in ["story readIndexNeedsOwnTermCommit", "test-clients"] {
            session.playToEnd()
            session.press(.pageDown)
            #expect(session.model.moment.courseItem == item)
        }
    }

    @Test("a review opens at the step that teaches the missed rule", .long)
    func reviewedStep() {
        session.takeTest("test-safety") { number, right in number == 4 || number == 6 ? nil : right }
        session.press(.enter)
        session.awaitStep()
        #expect(session.activeLesson?.name == "figure-8" && session.activeLesson?.step == 5)
    }

    @Test("a passed test gets its tick, and a worse attempt changes neither the tick nor the best score", .long)
    func best() {
        session.takeTest("test-clients") { number, right in number == 1 ? nil : right }
        #expect(session.screen.contains("You have passed.") && session.progress.contains("test-clients"))
        #expect(session.model.screen.chosenLine?.contains("Continue with the lesson \"Membership") == true)
        session.takeTest("test-clients") { number, right in number == 1 ? right : nil }
        #expect(session.screen.contains("You answered 1 of 7"))
        #expect(LecturePlan(progress: session.progress).remarks["test-clients"] == "best: 6 of 7")
    }

    @Test("answers are still marked and counted in a later session, and can't be changed there", .long)
    func resumed() {
        session.open("test-clients", at: 3)
        session.type("1n")
        let later = SimulatedSession(progress: session.progress)
        later.open("test-clients", at: 3)
        later.type("3")
        #expect(later.screen.contains("only your first try counts") && later.screen.contains("› 1  at once"))
        later.playToEnd { _, right in right }
        #expect(later.screen.contains("You answered 6 of 7 questions right. "), "\(later.screen)")
    }

    @Test("a test that was left in the middle continues at its open question, however it is opened", .long)
    func unfinished() {
        session.open("test-clients", at: 3)
        session.type("3n")
        let later = SimulatedSession(progress: session.progress)
        #expect(later.model.moment.plan.remarks["test-clients"] == "at question 2")
        later.open("test-clients", at: 1)
        #expect(later.screen.contains("Test on clients, question 2"), "\(later.screen)")
        later.playToEnd { _, right in right }
        #expect(later.screen.contains("You answered 7 of 7"))
    }

    @Test("one key too many doesn't skip a question")
    func skipping() {
        session.open("test-clients", at: 3)
        session.type("n", every: 1)
        #expect(session.model.moment.isAsking && session.progress == ["visit 1 test-clients step 3"])
        session.type("n", every: 1)
        #expect(session.progress == ["visit 1 test-clients step 3", "test-clients attempt 1 question 1 skipped"])
    }

    @Test("the smallest window shows all choices of each question", .long, arguments: Course.tests)
    func smallWindow(name: String) {
        session.send(.resized(Size(rows: 12, columns: 40)))
        session.takeTest(name) { _, right in
            if case .question(let question, _)? = session.activeLesson?.slide {
                for (digit, choice) in zip(1..., question.choices) {
                    #expect(session.screen.contains("\(digit)  \(choice.prefix(18))"), "\(session.screen)")
                }
            }
            return right
        }
    }

    @Test("an earlier question shows its own answer, and not the one that is marked at the latest question")
    func back() {
        session.replaceCluster(by: .lesson("test-clients", step: 3))
        for keys in ["1nn", "n", "3pp"] {
            session.awaitStep()
            session.type(keys)
        }
        #expect(session.screen.contains("› 1  at once: x doesn't exist ✗") && !session.screen.contains("› 3"))
        session.type("nn")
        #expect(session.screen.contains("› 3  It waits for a retry."), "\(session.screen)")
    }

    @Test("in a test, a digit selects no node, even if it isn't a choice")
    func digits() {
        session.open("test-replication", at: 4)
        session.type("25")
        #expect(session.activeLesson?.guess == 2 && session.model.moment.selected == NodeID(1))
        #expect(session.screen.contains("The choices are 1-3"))
    }

    @Test("the course ends with the scores of its tests, and with what is unfinished", .long)
    func endOfCourse() {
        let finished = Course.items.map(\.name).filter { !["snapshot", "test-safety", "test-members"].contains($0) }
        let student = SimulatedSession(progress: Set(finished))
        student.takeTest("test-members") { _, right in right }
        student.press(.pageDown)
        for words in [
            "The end of the course", "Test on members and outages: 7 of 7, passed", "Test on elections: finished",
            "Test on safety: not finished", "Unfinished: the lesson \"Snapshot",
        ] { #expect(student.screen.contains(words), "\(student.screen)") }
        student.press(.enter)
        #expect(student.activeLesson?.name == "test-safety")
    }

    @Test("a lesson that begins at a later step doesn't count its earlier questions as skipped")
    func lesson() {
        session.replaceCluster(by: .lesson("exactly-once", step: 6))
        session.playToEnd { _, right in right }
        #expect(session.screen.contains("You answered 2 of 2 questions right."))
        #expect(session.progress.filter { !$0.hasPrefix("visit ") } == ["exactly-once"])
    }

    @Test(
        "a damaged line of progress is ignored",
        arguments: [
            "test-clients attempt", "test-clients attempt -1 question 7 skipped",
            "test-clients attempt 9223372036854775807 question 7 skipped", "test-clients attempt 1 question 7 right",
            "test-clients attempt 1 question 7 choice x right", "test-clients attempt 1 question 7 choice 3",
        ])
    func damage(line: String) { #expect(LecturePlan(progress: [line]).remarks.isEmpty) }
}

extension SimulatedSession {
    fileprivate convenience init(progress: Set<String>) {
        self.init()
        update(.planned(LecturePlan(progress: progress)))
    }

    /// Starts a lesson, and waits until its step is on the screen.
    fileprivate func open(_ name: String, at step: Int) {
        replaceCluster(by: .lesson(name, step: step))
        awaitStep()
    }

    fileprivate func takeTest(_ name: String, choosing choice: (_ question: Int, _ right: Int) -> Int?) {
        replaceCluster(by: .lesson(name, step: 1))
        playToEnd(choosing: choice)
    }

    /// Plays the lesson on the screen. `choice` returns the answer to each question, or `nil` to skip it.
    fileprivate func playToEnd(choosing choice: (_ question: Int, _ right: Int) -> Int? = { _, _ in nil }) {
        while awaitStep(), let activeLesson, activeLesson.ending == nil {
            if case .question(let question, isAnswered: false)? = activeLesson.slide, let right = question.answer,
                let number = choice(activeLesson.numberOfQuestion(at: activeLesson.step), right)
            {
                type("\(number)")
            }
            press(.pageDown, andWait: 1)
        }
    }
}
