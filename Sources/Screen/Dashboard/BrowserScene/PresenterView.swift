import Basics
import DashboardState
import Drawing
import Script

/// The lecturer's own view of a step, which the audience doesn't see.
package struct PresenterView: Hashable, Sendable {
    package var heading: String = "No lesson: s on the laptop lists them."
    package var sentence: String = ""
    package var notes: [String] = []
    /// Each choice with its votes, also before the answer is shown.
    package var choices: [String] = []
    /// The beginning of the next step.
    package var next: String = ""

    package init(_ moment: Moment) {
        guard let activeLesson = moment.activeLesson else { return }
        heading = LessonText(moment).title(of: activeLesson)
        sentence = activeLesson.slide?.text ?? ""
        notes = activeLesson.notes.filter { $0.step == activeLesson.step }.map { $0.text }
        next =
            activeLesson.allSlides.dropFirst(activeLesson.step).first?.text ?? moment.plan.part(
                after: activeLesson.name)?.title
            ?? "The end."
        guard case .question(let question, _)? = activeLesson.slide else { return }
        let (votes, before) = (
            moment.votes(on: question), moment.poll?.question == question ? moment.audience?.votesBefore : nil
        )
        choices = question.lines.enumerated().map { index, line in
            let now = votes.indices.contains(index) ? ": \(votes[index].of("vote", "votes"))" : ""
            let first = before.flatMap { $0.indices.contains(index) ? " (before: \($0[index]))" : nil } ?? ""
            return line + (question.answer == index + 1 ? " ✓" : "") + now + first
        }
    }
}
