import Canvas
import Effort
import Explanations
import Foundation
import KeyValue
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Script
import Testing

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

/// What a lesson's sentences speak of is on the screen, at the sizes of a projector and of larger terminals.
struct LessonScreenTests {
    static let sizes = [Size(rows: 24, columns: 80), Size(rows: 38, columns: 44), Size(rows: 40, columns: 120)]
        .prefix(Effort.rounds(2, thorough: 3).count)

    /// The answers with scripts of their own.
    static let answers = [2, 3, 7, 8, 9, 10, 11, 17, 19, 23, 24, 25].map { FrequentQuestion.all[$0 - 1].answer }

    @Test(
        "at every step, the screen shows what the sentence speaks of", .long,
        arguments: Effort.sample(of: Lesson.all + answers), sizes)
    func complete(lesson: Lesson, size: Size) throws {
        var played = try PlayedLesson(lesson, rows: size.rows, columns: size.columns)
        var steps = 0
        while let slide = played.next() {
            steps += 1
            // `LensTests` checks the steps that show another view. The picture is one key away then.
            var model = played.model
            if model.moment.lens != nil { _ = model.update(.key(.character("b"))) }
            for text in Self.missing(from: model, slide) {
                Issue.record("\(lesson.name), step \(steps) lacks \(text): \(slide.text)\n\(model.view().text)")
            }
        }
        #expect(steps >= (try lesson.script()).slideCount)
    }

    @Test(
        "going back to a step before a reset shows the violation of that step's cluster", .long,
        arguments: ["figure-8"])
    func violationBeforeReset(name: String) throws {
        var played = try PlayedLesson(try #require(Lesson.all.first { $0.name == name }), rows: 24, columns: 80)
        var brokenSteps: Set<Int> = []
        while played.next() != nil {
            let moment = played.model.moment
            if ShownVerdict(moment).safety == .broken { brokenSteps.insert(try #require(moment.activeLesson).step) }
        }
        var model = played.model
        #expect(!brokenSteps.isEmpty && ShownVerdict(model.moment).safety == .holds)
        for step in (1..<(try #require(model.moment.activeLesson).step)).reversed() {
            _ = model.update(.key(.character("p")))
            #expect(model.moment.activeLesson?.step == step)
            #expect(model.view().text.contains("NOT SAFE") == brokenSteps.contains(step), "step \(step)")
        }
    }

    @Test(
        "nothing moves between a question and its answer, and no sentence gives it away", .long, arguments: Lesson.all,
        sizes)
    func questions(lesson: Lesson, size: Size) throws {
        var played = try PlayedLesson(lesson, rows: size.rows, columns: size.columns)
        var asked: Model?
        while let slide = played.next() {
            defer { asked = played.model }
            if played.model.moment.isAsking { #expect(played.model.moment.headline.claims.isEmpty) }
            guard case .question(let question, isAnswered: true) = slide, let asked else { continue }
            #expect(asked.moment.layout.panes == played.model.moment.layout.panes)
            let choices = zip(1..., question.choices).map { "\($0)  \($1.prefix(10))" }
            let nodes = played.model.moment.picture.cards.map { "\($0.id) \($0.role.words[0])" }
            for (texts, firstRow) in [(choices, 2), (nodes, asked.moment.layout.headline.rows.upperBound)] {
                let before = Self.lines(of: asked, from: firstRow)
                let after = Self.lines(of: played.model, from: firstRow)
                for text in texts {
                    #expect(Self.place(of: text, in: before) == Self.place(of: text, in: after), "\(text)")
                }
            }
        }
    }

    private static func lines(of model: Model, from row: Int) -> [String] {
        model.view().text.split(separator: "\n", omittingEmptySubsequences: false).dropFirst(row).map(String.init)
    }

    private static func place(of text: String, in lines: [String]) -> [Int] {
        for (row, line) in lines.enumerated() {
            if let range = line.firstRange(of: text) { return [row, line[..<range.lowerBound].count] }
        }
        return []
    }

    /// Returns what the slide mentions, or what happens in the cluster, and isn't drawn.
    private static func missing(from model: Model, _ slide: Slide) -> [String] {
        let canvas = model.view()
        let (screen, picture) = (canvas.text, model.moment.picture)
        let drawn = screen.split(separator: "\n", omittingEmptySubsequences: false).dropFirst(
            1 + model.moment.layout.text.size.rows
        )
        .joined(separator: "\n")
        // Each item is drawn in one of its forms.
        var needed = picture.cards.map { card in card.role.words.map { "\(card.id) \($0)" } }

        let words = slide.text.split { !$0.isLetter && !$0.isNumber }
        // A value that doesn't exist yet is announced by the sentence, and can't be drawn.
        let entries = picture.logs.rows.flatMap(\.cells).compactMap {
            if case .entry(let entry) = $0 { entry.words } else { nil }
        }
        for (key, value) in zip(words, words.dropFirst()) where slide.text.contains("\(key) = \(value)") {
            guard entries.contains("\(key)←\(value)"), model.setup.size.columns >= 80 else { continue }
            if !canvas.storeTable.contains("\(key)=\(value)") { needed.append(["\(key)←\(value)"]) }
        }
        // The last call to begin, and the last one to end.
        let operations = model.run.shownCalls.operations
        let latest = [operations.last, operations.max { $0.answer?.index ?? 0 < $1.answer?.index ?? 0 }]
        let calls = latest.compactMap { $0.map { String($0.call.request.line.prefix(5)) } }
        if !Set(words).isDisjoint(with: ["client", "clients", "ok"]),
            !calls.isEmpty
        {
            needed.append(model.run.activeLesson?.acknowledgedWrites == nil ? calls : ["promised"])
        }
        // A sentence names only nodes that exist, unless it announces them.
        if !slide.text.contains("Next"), !slide.text.hasPrefix("Suppose") {
            needed += words.filter { $0.count == 2 && $0.first == "n" && $0.last?.isNumber == true }.map { ["\($0) "] }
        }
        for sign: Character in ["★", "×", "►"] where slide.text.contains(sign) { needed.append([String(sign)]) }
        // A row that has no room for all arrivals counts the others.
        let isCounted = !model.moment.layout.hasRing && drawn.contains(/\s\+\d\n/)
        for message in picture.messages where message.progress == .held && !isCounted {
            if case .words(let forms) = message.content { needed.append(forms) }
        }
        let text = LessonText(model.moment).lines(columns: model.setup.size.columns - 2).map { $0.map(\.text).joined() }
        return needed.filter { !$0.contains(where: drawn.contains) }.map { $0[0] }
            + text.filter { !screen.contains($0.trimmingPrefix(while: \.isWhitespace)) }
    }
}
