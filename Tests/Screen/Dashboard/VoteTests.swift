import Canvas
import KeyValue
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState

/// Votes on a lesson's questions, and the summary at the end of a lecture.
struct VoteTests {
    private let activeLesson = LectureTests()

    @Test("while a question is open, the number of votes and the countdown are three rows high in every view")
    func largeVotes() {
        var dashboard = activeLesson.dashboard()
        activeLesson.emit(.question(LectureTests.question, isAnswered: false), &dashboard)
        var status = AudienceStatus()
        (status.present, status.votes, status.isVoting, status.endsIn) = (17, [1, 2, 4], true, 17)
        dashboard.update(.audience(status))
        let seven = ["▀▀█", "  █", "  ▀"]
        for keys in ["", "b", "b+", "+M"] {
            dashboard.type(keys)
            let rows = dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false).dropFirst(19).prefix(3)
            for (row, part) in zip(rows, seven) { #expect(row.split(separator: part).count >= 3, "\(keys): \(row)") }
        }
        activeLesson.emit(.question(LectureTests.question, isAnswered: true), &dashboard)
        #expect(!dashboard.screen.contains(seven[0]))
    }

    @Test("the lecturer counts a show of hands where phones can't come in")
    func hands() throws {
        var dashboard = activeLesson.dashboard()
        #expect(dashboard.type(":hands 3 9 1\n") == [.screen(.remember("hands 3 9 1"))])
        #expect(dashboard.screen.contains("works while a lesson shows a question"))
        activeLesson.emit(.question(LectureTests.question, isAnswered: false), &dashboard)
        dashboard.type(":hands 3 9\n")
        #expect(dashboard.screen.contains("3 choices"))
        dashboard.type(":hands 3 9 1\n")
        #expect(!dashboard.screen.contains("█ 9"), "the answer isn't shown yet")
        activeLesson.emit(.question(LectureTests.question, isAnswered: true), &dashboard)
        #expect(dashboard.screen.contains("████ 3") && dashboard.screen.contains("████████████ 9"))
        // A remote leaves a prompt, and what was counted stays with its question.
        activeLesson.emit(.sentence("Three."), &dashboard)
        dashboard.type(":hands")
        dashboard.press(.pageUp)
        #expect(dashboard.screen.contains("████████████ 9"))
        dashboard.type(":hands 0 5 0\n")
        #expect(dashboard.screen.contains("████████████ 5"))
        #expect(try SummaryFile(dashboard.model.moment).html().contains("n2 (5 votes)"))
    }

    @Test("the summary tells what has happened in the lessons, and what the audience voted")
    func summary() throws {
        var dashboard = activeLesson.dashboard()
        dashboard.act { _ = $0.perform(.set(key: "x".bytes, value: "<b>".bytes), sequence: 1) }
        activeLesson.emit(.question(LectureTests.question, isAnswered: false), &dashboard)
        dashboard.type(":hands 3 9 0\n")
        activeLesson.emit(.question(LectureTests.question, isAnswered: true), &dashboard)
        dashboard.type(":summary\n")
        for text in ["1 election, up to term 1: never two in one term", "75 % of 12 were right", "To remember"] {
            #expect(dashboard.screen.contains(text), "\(text)")
        }
        dashboard.press(.pageUp)
        #expect(
            dashboard.slide == .question(LectureTests.question, isAnswered: true),
            "a remote leaves the summary with Page Up")
        let page = try SummaryFile(dashboard.model.moment).html()
        #expect(page.hasPrefix("<!doctype html>"))
        #expect(page.contains("<li class=\"right\">n2 (9 votes)"))
        #expect(page.contains("&lt;b&gt;") && !page.contains("<b>"), "a user's text stays text")
        // The sentence, the question and its answer are two steps.
        #expect(page.split(separator: "<svg").count == 3)
    }
}
