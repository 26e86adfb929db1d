import Basics
import Canvas
import ClusterControl
import DashboardState
import Drawing
import Lessons
import RaftCore
import Script

/// The summary as a web page in a single file, for the students to take home.
package struct SummaryFile: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    package func html() throws(CommandError) -> String {
        if moment.plan.story.chapters.isEmpty { throw CommandError("no lesson was presented yet: s lists them") }
        let facts = SummaryPage(moment).facts.map { "<tr><th>\($0.subject.inHTML)<td>\($0.fact.inHTML)" }
        return """
            <!doctype html>
            <html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <title>Raft: what happened in this room</title>
            <style>
            body { font: 1.1em/1.5 system-ui, sans-serif; max-width: 46em; margin: 2em auto; padding: 0 1em; color: #222 }
            th { text-align: left; padding-right: 1em; font-weight: normal; color: #666; vertical-align: top }
            svg { max-width: 100%; height: auto; border: 1px solid #ccc }
            section > div { margin: 2em 0; break-inside: avoid }
            .right { font-weight: bold }
            </style>
            <h1>What happened in this room</h1>
            <table>\(facts.joined(separator: "\n"))</table>
            <h2>To remember</h2>
            <p class="right">\(SummaryPage.moral.inHTML)</p>
            <p>The Raft paper: Ongaro and Ousterhout, <a href="https://raft.github.io/raft.pdf">In Search of an
            Understandable Consensus Algorithm</a>.</p>
            \(moment.plan.story.chapters.map(html(of:)).joined(separator: "\n"))
            </html>

            """
    }

    private func html(of chapter: LectureStory.Chapter) -> String {
        let command = Lesson(named: chapter.name) == nil ? "play" : "lesson"
        return """
            <section><h2>\(chapter.title.inHTML)</h2>
            <p>To see it again: <code>raft-tui \(command) \(chapter.name.inHTML)</code></p>
            \(chapter.steps.map(html(of:)).joined(separator: "\n"))
            </section>
            """
    }

    private func html(of step: LectureStory.Step) -> String {
        "<div><p>\(step.slide.text.inHTML)</p>\(choices(of: step.slide))\(step.picture)</div>"
    }

    /// Returns the choices of a question with their votes.
    private func choices(of slide: Slide) -> String {
        guard case .question(let question, _) = slide else { return "" }
        let votes = moment.plan.story[votesOn: question] ?? []
        let items = question.choices.enumerated().map { index, choice in
            let count = votes.indices.contains(index) ? " (\(votes[index].of("vote", "votes")))" : ""
            return "<li\(index + 1 == question.answer ? " class=\"right\"" : "")>\(choice.inHTML)\(count)"
        }
        return "<ol>\(items.joined())</ol>"
    }
}
