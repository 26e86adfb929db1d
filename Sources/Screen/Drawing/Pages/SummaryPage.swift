import Basics
import Canvas
import DashboardState
import RaftCore
import Script
import TextColumns

/// The summary at the end of a lecture: counts of the cluster's events, and the main rules.
package struct SummaryPage: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// The facts of the summary, each with its subject.
    package var facts: [(subject: String, fact: String, isTrouble: Bool)] {
        let story = moment.plan.story
        let (elections, stops) = (story.sum { $0.elections }, story.sum { $0.stops })
        let (promised, unanswered) = (story.sum { $0.promised }, story.sum { $0.unanswered })
        let broken = story.chapters.flatMap { $0.broken }
        let faults = story.chapters.flatMap { $0.faults }
        let term = story.chapters.map { $0.highestTerm }.max() ?? .zero
        var facts: [(subject: String, fact: String, isTrouble: Bool)] = []
        func add(_ subject: String, _ fact: String, isTrouble: Bool = false) {
            facts.append((subject, fact, isTrouble))
        }
        // A lesson breaks a promise on purpose when it switches a rule off.
        let condition = broken.isEmpty ? "" : " while all rules were on"
        if elections > 0 {
            let promise = faults.isEmpty ? ": never two in one term\(condition)" : ""
            add("leaders", "\(elections.of("election", "elections")), up to term \(term)\(promise)")
        }
        if stops > 0 { add("crashes", "a server died \(stops.of("time", "times"))") }
        if promised > 0 {
            let promise = faults.isEmpty ? ", and none was lost\(condition)" : ""
            add("writes", "\(promised.of("was", "were")) promised (\"ok\")\(promise)")
        }
        if unanswered > 0 {
            add("no answer", "\(unanswered.of("write", "writes")) got none: such a write may or may not be done")
        }
        for chapter in story.chapters where !chapter.broken.isEmpty {
            add("a rule off", "Raft broke a promise, in \"\(chapter.title)\"")
        }
        for fault in faults { add("VIOLATION", "\(fault)", isTrouble: true) }
        let votes = story.results
        let (right, all) = votes.reduce((0, 0)) { ($0.0 + $1.right, $0.1 + $1.all) }
        if all > 0 { add("your votes", "\(100 * right / all) % of \(all) were right") }
        if votes.count > 1, let hardest = votes.min(by: { $0.right * $1.all < $1.right * $0.all }) {
            add("hardest", "\(hardest.question.sentence) (\(100 * hardest.right / hardest.all) % right)")
        }
        return facts
    }

    /// The sentence to remember (paper, §5.4).
    package static let moral: String = "Any two majorities share a node, so every new leader has every promised write."

    func lines(columns: Int) -> [Page.Line] {
        guard !moment.plan.story.chapters.isEmpty else {
            return [Page.Line("no lesson was presented yet: s lists them")]
        }
        let facts = facts.flatMap { subject, fact, isTrouble in
            Glyph.wrapped(fact, columns: columns - 12).enumerated().map { line, text in
                Page.Line([
                    ((line == 0 ? subject : "").padded(to: 12, gap: 1), .faint),
                    (text, isTrouble ? .fault : .plain.bold),
                ])
            }
        }
        let moral = Glyph.wrapped(SummaryPage.moral, columns: columns).map {
            Page.Line($0, .plain.bold)
        }
        let encore = moment.plan.encore.map {
            Page.Line("Encore, with n: \($0.title)", .faint, link: .lesson($0.name))
        }
        return [.heading("To remember")] + moral + [
            Page.Line(""), .heading(moment.isForStudent ? "What happened" : "What happened in this room"),
        ] + facts + [
            Page.Line(""), Page.Line("At home: raft-tui.html has all lessons, in any browser."),
            Page.Line(":summary FILE.html saves this, with a picture of each step", .faint, link: .type("summary ")),
        ] + (moment.plan.isOver ? [encore].compactMap { $0 } : [])
    }
}
