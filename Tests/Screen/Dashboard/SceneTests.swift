import BrowserDrawing
import Canvas
import ClusterControl
import Effort
import Foundation
import Lessons
import PageLinks
import RaftCore
import RaftEvents
import ScreenContent
import Script
import Testing

@testable import Dashboard
@testable import DashboardState

/// The scene that browsers paint, and the clicks in it.
struct SceneTests {
    private func text(of scene: Scene) -> String { JSON(parts: scene.parts).text }

    /// Returns `split-brain` at its first question.
    private func question() throws -> PlayedLesson {
        var played = try PlayedLesson(try #require(Lesson(named: "split-brain")), rows: 24, columns: 80)
        while let slide = played.next() { if case .question = slide { break } }
        return played
    }

    @Test("the scene is JSON in every view, with users' text as text", arguments: ["", "D", "V", "C"])
    func json(key: String) throws {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        dashboard.write(20...20, to: "\"<\\\n")
        dashboard.type("b" + key)
        let parts =
            try JSONSerialization.jsonObject(with: Data(text(of: dashboard.model.screen.scene).utf8)) as? [String: Any]
        #expect((parts?["network"] is NSNull) != key.isEmpty && (parts?["lens"] is NSNull) == key.isEmpty)
    }

    @Test("an open question's scene has no right choice, no sentence and no verdict on a side")
    func secrets() throws {
        var played = try question()
        let open = text(of: played.model.screen.scene)
        #expect(open.contains("only x = owl") && open.contains("3 of 5"))
        #expect(
            !open.contains("\"isRight\":true") && !open.contains("majority")
                && played.model.screen.scene.headline == nil
        )
        _ = played.next()
        #expect(played.model.screen.scene.step?.choices.map(\.isRight) == [false, false, false, true])
    }

    @Test("a revealed answer brings no old line back to the history, unless the user opens the history", .long)
    func historyAtAnswer() throws {
        var played = try question()
        _ = played.next()
        var model = played.model
        #expect(model.moment.history.lines.isEmpty)
        _ = model.update(.key(.character("L")))
        #expect(!model.moment.history.lines.isEmpty)
        while played.next() != nil {}
        #expect(!played.model.moment.history.lines.isEmpty)
    }

    @Test("the audience's phones get the step and the nodes, but leave a vote's question to their own buttons")
    func audience() throws {
        var played = try PlayedLesson(try #require(Lesson(named: "split-brain")), rows: 24, columns: 80)
        _ = played.next()
        let first = text(of: played.model.screen.audienceScene)
        for words in ["n1 leads, and x = cat", "★ LEADER", "x←cat"] { #expect(first.contains(words)) }
        #expect(try question().model.screen.audienceScene.step == nil)
    }

    @Test("a click on a choice guesses and asks for the answer, and a second click does nothing", arguments: [1, 4])
    func choice(number: Int) throws {
        var model = try question().model
        #expect(model.update(.pointed(.choice(number))) == [.turnPage])
        var slides = try #require(model.run.activeLesson).slides.map(\.slide)
        guard case .question(let question, _) = slides.removeLast() else { return #expect(Bool(false)) }
        slides.append(.question(question, isAnswered: true))
        _ = model.update(.progress(LessonProgress(slides: slides, .waitingForPresenter)))
        #expect(model.screen.scene.step?.remark.hasPrefix(number == 4 ? "That is right" : "Not quite") == true)
        #expect(model.update(.pointed(.choice(2))).isEmpty)
    }

    @Test("the first lesson explains the picture's parts one after the other, and other lessons show them all", .long)
    func unexplained() throws {
        var played = try PlayedLesson(try #require(Lesson(named: "basics")), rows: 24, columns: 80)
        var counts: [Int] = []
        while played.next() != nil { counts.append(try #require(played.model.screen.scene.step?.unexplained).count) }
        #expect(counts.prefix(9) == [6, 5, 4, 4, 3, 2, 1, 1, 0])
        #expect(try question().model.screen.scene.step?.unexplained == nil)
    }

    @Test("a typed question plays its answer from its first step, and the lesson is kept for the way back")
    func faq() throws {
        var model = try question().model
        for letter in "Fall votes" { _ = model.update(.key(.character(letter))) }
        #expect(model.view().text.contains("14  Does a candidate wait for all votes?"))
        #expect(model.update(.key(.enter)).map(\.successor) == [.lesson("faq-14", step: 4)])
        #expect(model.classroom.plan.origin == Bookmark(lesson: "split-brain", number: 3))
        let answer = try #require(Lesson(named: "faq-14")).script()
        model.presentOnNewCluster(answer, ActivityStart(ActivitySubject(named: "faq-14"), step: 4))
        #expect(LessonStep(model.moment)?.number == 1 && LessonStep(model.moment)?.count == 4)
        model.leaveActivity()
        #expect(model.view().text.contains("n goes back to step 3 of split-brain"))
    }

    @Test("the ruler goes back to a place, and its last place is the present")
    func ruler() {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        dashboard.write(11...30, every: .seconds(1))
        dashboard.update(.pointed(.moment(Ruler.places / 2)))
        #expect(dashboard.model.run.past != nil && dashboard.model.screen.scene.rate == 0)
        #expect((Ruler.places / 4...Ruler.places / 2).contains(dashboard.model.screen.ruler?.place ?? 0))
        dashboard.update(.pointed(.moment(Ruler.places - 1)))
        #expect(dashboard.model.run.past == nil)
    }

    @Test("a link offers the cuts that it lacks, and a cut link offers to heal")
    func links() {
        var dashboard = TestDashboard(3)
        func lines() -> [String?] {
            dashboard.model.moment.buttons(forLinkOf: NodeID(1), and: NodeID(2)).map(\.command?.description)
        }
        #expect(lines() == ["cut 1-2", "cut 1>2", "cut 2>1"])
        dashboard.emit(.link(1, 2, isCut: true))
        #expect(lines() == ["heal 1-2", "cut 1-2"])
        dashboard.emit(.link(2, 1, isCut: true))
        #expect(lines() == ["heal 1-2"])
    }

    @Test(
        "a lesson for a student alone has the lecture's steps, and doesn't speak to a room",
        arguments: Lesson.forStudents)
    func alone(lesson: Lesson) throws {
        let slides = try #require(try PageLink(.lesson(lesson.name)).script()).slides
        #expect(slides.count == (try lesson.script().slides.count))
        for slide in slides {
            #expect(
                !slide.text.contains(/\b(room|hour|hands|class|phones?|of you|You are the nodes)\b/), "\(slide.text)")
            if case .question(let question, _) = slide { #expect(question.isPrediction || !question.commands.isEmpty) }
        }
    }
}
