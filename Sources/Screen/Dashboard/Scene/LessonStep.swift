import RaftEvents
import Script

/// The step of a lesson on the screen, in words.
package struct LessonStep: Hashable, Sendable {
    /// The lesson's name and title.
    package let name: String
    package let title: String
    /// The step's number, counted from 1, and the number of all steps. A saved session has none.
    package let number: Int
    package let count: Int
    package var text = ""
    /// The choices of a question; empty for a sentence.
    package var choices: [Choice] = []
    /// True while a click on a choice answers the question.
    package var takesGuess = false
    /// The verdict on a guess, the script's progress, or a hint on how to continue.
    package var remark = ""
    /// True if the lesson has stopped early.
    package var isTrouble = false
    /// The parts of the picture that the first lesson hasn't explained yet; `nil` in other lessons.
    package var unexplained: [String]?

    /// The words that introduce parts of the picture.
    fileprivate static let parts = ["follower", "timer", "term", "heartbeat", "log", "committed"]

    package struct Choice: Hashable, Sendable {
        package let text: String
        /// False for every choice until the answer is shown.
        package let isRight: Bool
        package let isGuess: Bool
    }
}

extension Model {
    var lessonStep: LessonStep? {
        guard let lecture else { return nil }
        let (number, count) = lecture.place
        var step = LessonStep(
            name: lecture.name, title: lecture.title, number: number, count: count)
        if lecture.name == Lesson.path[0] { step.unexplained = LessonStep.parts.filter { !lecture.hasSaid($0) } }
        if lecture.isRestoring {
            step.remark = "Preparing step \(number) on a fresh cluster …"
        } else if lecture.isAtLatest, let ending = lecture.ending {
            step.text = ending.text
            step.isTrouble = ending.isTrouble
            let next = lecture.isSilent || lecture.isAnswer || ending.isTrouble ? nil : plan.part(after: lecture.name)
            step.remark = next.map { "The next lesson is \"\($0.title)\"." } ?? ""
        } else {
            step.text = lecture.slide?.text ?? ""
            step.remark = remark(on: lecture)
            if case .question(let question, let isAnswered)? = lecture.slide {
                step.choices = question.choices.enumerated().map { index, text in
                    LessonStep.Choice(
                        text: text, isRight: isAnswered && question.answer == index + 1,
                        isGuess: lecture.isAtLatest && lecture.guess == index + 1)
                }
                step.takesGuess = !isAnswered && lecture.isAtLatest && lecture.isPresenting && past == nil
            }
        }
        return step
    }

    private func remark(on lecture: Lecture) -> String {
        guard lecture.isAtLatest else { return "" }
        if past != nil { return "The picture shows an earlier moment. Next returns to this step." }
        if lecture.isDisturbed { return "You changed the cluster. The lesson continues on a fresh one." }
        if lecture.isWorking { return present.rate == 0 ? "The clock is frozen." : "Watch the cluster …" }
        guard case .question(let question, isAnswered: true)? = lecture.slide, question.isPrediction,
            let guess = lecture.guess
        else { return "" }
        return guess == question.answer ? "That is right." : "Not quite. The next step shows why."
    }
}
