import Canvas
import ClusterControl
import Effort
import Lessons
import RaftAudit
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

/// The lessons of `raft-tui lecture`, played on simulated nodes.
struct PlannedLectureTests {
    private func scripts(_ names: [String]) throws -> [Script] {
        try names.map { try #require(Lesson(named: $0)).script() }
    }

    private func questions(in scripts: [Script]) -> [Question] {
        scripts.flatMap(\.slides).compactMap { if case .question(let question, _) = $0 { question } else { nil } }
    }

    @Test("the lecture has 38 minutes and five votes, and no place has most of the right answers")
    func plan() throws {
        let plan = try scripts(Lesson.plan)
        let notes: [String] = plan.compactMap { $0.notes.first?.text }
        let minutes: [Int] = notes.compactMap { note in Int(note.prefix { $0.isNumber }) }
        #expect(minutes.reduce(0, +) == 38)
        let votes = questions(in: plan).filter { $0.kind == .vote }
        #expect(votes.count == 5)
        for group in [votes, questions(in: plan), questions(in: try scripts(Lesson.names))] {
            let places = group.compactMap(\.answer)
            for place in places { #expect(2 * places.count { $0 == place } <= places.count, "\(place) in \(places)") }
        }
        let sentences = plan.flatMap(\.slides).map { $0.text.lowercased() }
        #expect(sentences.count { $0.contains(SummaryPage.moral.lowercased()) } == 2)
    }

    @Test("the commands in a step's notes work at that step", arguments: Effort.sample(of: Lesson.all))
    func notes(lesson: Lesson) throws {
        for note in try lesson.script().notes {
            let lines = note.text.split(separator: "`").enumerated().filter { $0.offset % 2 == 1 }.map {
                "\($0.element)"
            }
            guard lines.contains(where: { !$0.hasPrefix("raft-tui ") }) else { continue }
            var played = try PlayedLesson(lesson, rows: 24, columns: 80)
            while played.model.run.activeLesson?.slides.count ?? 0 < note.step {
                guard played.next() != nil else { throw CommandError("no step \(note.step)") }
            }
            for line in lines where !line.hasPrefix("raft-tui ") {
                switch try PromptLine(parsing: line, nodes: 5) {
                case .command(let command): try played.perform(command)
                case .expect(let condition): #expect(condition.holds(for: played.model.auditedState), "\(line)")
                case .lesson: break
                default: Issue.record("\(line) does nothing")
                }
            }
        }
    }

    @Test("no choice of faults loses a write, and without the rule a stale log does", .long, arguments: 0..<12)
    func breakIt(number: Int) throws {
        let last = 1 + number % 3
        let choices = [2: 1 + number % 4, 3: 1 + number / 4, 5: 1 + number / 2 % 3, 7: last]
        let lesson = try #require(Lesson(named: "break-it"))
        var played = try PlayedLesson(lesson, rows: 24, columns: 80, seed: UInt64(number), choices: choices)
        var counts: [AcknowledgedWrites.Count] = []
        while let slide = played.next() {
            guard case .sentence = slide, let count = played.model.run.activeLesson?.acknowledgedWrites?.count(at: .max)
            else {
                continue
            }
            #expect(count.promised == played.model.present.acknowledgedWrites)
            counts.append(count)
        }
        try #require(counts.count == 5)
        #expect(counts[0].promised < counts[1].promised && counts[1].promised < counts[2].promised)
        #expect(counts.map { $0.lost > 0 } == [false, false, false, last != 2, false])
        #expect(played.model.run.audit.findings.isEmpty && played.refusals.isEmpty, "\(played.refusals)")
    }

    @Test("the first screen has no word that the class hasn't heard, and a promised write stays in sight as committed")
    func copies() throws {
        var played = try PlayedLesson(try #require(Lesson(named: "copies")), rows: 24, columns: 80)
        while played.next() != nil {
            let screen = played.model.view().text
            for word in ["quorum", "linearizable", "1/1 copies"] { #expect(!screen.contains(word), "\(screen)") }
            #expect(screen.contains("x←cat") && screen.contains("┫"), "\(screen)")
        }
    }
}
