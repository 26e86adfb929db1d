import Canvas
import DashboardState
import EffectRunner
import Effort
import Futures
import Homework
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import Script
import Testing

@testable import Dashboard

/// The way of a student alone.
struct CourseTests {
    private let session = SimulatedSession()

    @Test("the course has each lesson, story and task once, and each chapter has an exercise")
    func items() {
        let all = Lesson.names + Rule.allCases.map(\.name) + HomeworkTask.names
        #expect(Course.items.filter { $0.kind != .exercise }.map(\.shortName).sorted() == all.sorted())
        #expect(Set(Course.items.filter { $0.kind == .exercise }.map(\.chapter)) == Set(Course.items.map(\.chapter)))
    }

    @Test(
        "any item opens by its name, also without the colon", .long,
        arguments: [
            ("lesson two-down", "task two-down"), ("task two-down", "task two-down"),
            ("lesson task two-down", "task two-down"), ("exercise overwrite", "exercise overwrite"),
            ("story logMatching", "story logMatching"),
        ])
    func names(line: String, item: String) {
        session.type(line + "\n", every: 0.15)
        #expect(session.model.moment.courseItem == item, "\(session.screen)")
    }

    @Test("the list selects the first unfinished item")
    func selection() {
        session.update(
            .planned(
                LecturePlan(progress: [
                    "copies", "task first-write", "basics", "exercise new-leader", "election", "exercise vote-twice",
                    "split-vote", "no such item",
                ])))
        session.type("s")
        #expect(session.model.screen.chosenLine?.hasPrefix("leader-crash") == true)
        #expect(session.screen.contains("Core  5 of 15 finished, 88 minutes"))
    }

    @Test("a lesson ends with its score, and with the next item", .long)
    func score() {
        session.replaceCluster(by: .lesson("split-vote", step: 1))
        var answers: [Int] = []
        while session.awaitStep(), let activeLesson = session.activeLesson, activeLesson.ending == nil {
            if case .question(let question, isAnswered: false)? = activeLesson.slide, let answer = question.answer {
                // Only the first answer is right.
                session.type("\(answers.isEmpty ? answer : answer % question.choices.count + 1)")
                answers.append(answer)
            }
            session.press(.pageDown, andWait: 0.1)
        }
        #expect(session.screen.contains("You answered 1 of \(answers.count) question"), "\(session.screen)")
        #expect(session.screen.contains("n: next exercise, \"Split the vote"))
    }

    @Test("full-width characters are keys and syntax, but stay in keys and values", .long)
    func fullWidth() {
        session.type("：ｓｅｔ　名　１　ｖｉａ　\(session.leader)\n", every: 0.1)
        session.type("：ｐａｒｔｉｔｉｏｎ　１，２｜３，４，５\n", every: 0.1)
        session.wait(0.2)
        #expect(session.present.groups.count == 2)
        #expect(session.present.nodes.contains { $0.store[Array("名".utf8)] == Array("１".utf8) })
        session.type("？")
        #expect(session.screen.contains("Help"))
    }

    @Test("logs can be typed with full-width characters", arguments: ["1，1，2　1、1 １", "Ｓ１：1 1 2；S2：1 1；S3：1"])
    func fullWidthLogs(text: String) throws { #expect(try Board(parsing: text).line == "futures 1,1,2 1,1 1") }

    @Test("a letter of another alphabet gets a hint about the layout", .long, arguments: ["ч", "Ж", "啊"])
    func otherAlphabet(letter: String) {
        session.type(letter, every: 0.5)
        #expect(session.screen.contains("layout") && session.line == nil)
    }
}
