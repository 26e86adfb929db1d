import Foundation
import Testing

@testable import Lessons
@testable import Script

struct LessonTests {
    private static let lessons = Lesson.all + Lesson.onEtcd + Lesson.onPrograms + [Lesson.onPhones]

    /// The length of a sentence that still fits on two lines of a screen of 80 columns.
    private static let sentenceMax = 150

    @Test("every lesson's file belongs to a lesson, and no two lessons have the same title")
    func table() throws {
        let directory = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../../Sources/Teaching/Lessons/Scripts")
        let files = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        let lessons =
            Lesson.all.map { ($0, "\($0.name).raft") } + Lesson.onEtcd.map { ($0, "\($0.name).etcd.raft") }
            + Lesson.onPrograms.map { ($0, "\($0.name).nodes.raft") } + [(Lesson.onPhones, "phones.seats.raft")]
        #expect(files.sorted() == lessons.map(\.1).sorted())
        for (lesson, file) in lessons {
            let text = try String(contentsOf: directory.appending(path: file), encoding: .utf8)
            #expect(lesson.text == text, "\(file) is another one's text")
            #expect(Lesson(named: lesson.name) != nil, "\(file) has no lesson on raft-tui's own nodes")
        }
        #expect(Set(try lessons.map { try $0.0.script().title }).count == lessons.count)
    }

    @Test(
        "a lesson has a title, a source and a number of nodes, asks a question and checks an expectation",
        arguments: LessonTests.lessons)
    func parts(lesson: Lesson) throws {
        let script = try lesson.script()
        #expect(script.title != nil)
        #expect(script.source?.contains("§") == true)
        #expect(script.nodes != nil)
        let kinds = script.statements.map(\.kind)
        #expect(kinds.contains { if case .ask = $0 { true } else { false } })
        #expect(kinds.contains { if case .expect = $0 { true } else { false } })
    }

    @Test("no timer of a new cluster can run out before the lesson holds it", arguments: LessonTests.lessons)
    func resets(lesson: Lesson) throws {
        let lines = try lesson.script().statements.map { "\($0.kind)" }
        for index in lines.indices where lines[index] == "reset" && lines[index + 1].hasPrefix("hold-timer") {
            #expect(lines[..<index].last { $0 == "freeze" || $0 == "thaw" } == "freeze", "statement \(index)")
        }
    }

    @Test("a printed lesson can be parsed again", arguments: LessonTests.lessons)
    func roundTrip(lesson: Lesson) throws {
        let script = try lesson.script()
        let again = try Script(parsing: "\(script)", nodes: nil)
        #expect(again.statements.map(\.kind) == script.statements.map(\.kind))
        #expect("\(again)" == "\(script)")
    }

    @Test("a lesson's sentences are complete, and short enough for two lines", arguments: LessonTests.lessons)
    func sentences(lesson: Lesson) throws {
        for statement in try lesson.script().statements {
            let sentence: String
            switch statement.kind {
            case .say(let text): sentence = text
            case .ask(let question): sentence = question.sentence
            default: continue
            }
            #expect(sentence.count <= LessonTests.sentenceMax, "line \(statement.line) has \(sentence.count) letters")
            #expect(sentence.last.map { ".?!".contains($0) } == true, "line \(statement.line) has no end")
        }
    }
}
