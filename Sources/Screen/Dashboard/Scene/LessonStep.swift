import Lessons

/// The step of a lesson on the screen, in words.
package struct LessonStep: Hashable, Sendable {
    /// The lesson's name and title.
    package let name: String
    package let title: String
    /// The step's number, counted from 1, and the number of all steps. A saved session has none.
    package let number: Int
    package let count: Int
    package var text: String = ""
    /// The choices of a question; empty for a sentence.
    package var choices: [Choice] = []
    /// True while a click on a choice answers the question.
    package var takesGuess: Bool = false
    /// The verdict on a guess, the script's progress, or a hint on how to continue.
    package var remark: String = ""
    /// True if the lesson has stopped early.
    package var isTrouble: Bool = false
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

    /// Returns `nil` without a lesson.
    init?(_ moment: Moment) {
        guard let lecture = moment.lecture else { return nil }
        (name, title) = (lecture.name, lecture.title)
        (number, count) = lecture.place
        if lecture.name == Lesson.path[0] { unexplained = LessonStep.parts.filter { !lecture.hasSaid($0) } }
        if lecture.isRestoring {
            remark = "Preparing step \(number) on a fresh cluster …"
        } else if lecture.isAtLatest, let ending = lecture.ending {
            text = ending.text
            isTrouble = ending.isTrouble
            let next =
                lecture.isSilent || lecture.isAnswer || ending.isTrouble ? nil : moment.plan.part(after: lecture.name)
            remark = next.map { "The next lesson is \"\($0.title)\"." } ?? ""
        } else {
            text = lecture.slide?.text ?? ""
            remark = LessonStep.remark(on: lecture, at: moment)
            if case .question(let question, let isAnswered)? = lecture.slide {
                choices = question.choices.enumerated().map { index, text in
                    Choice(
                        text: text, isRight: isAnswered && question.answer == index + 1,
                        isGuess: lecture.isAtLatest && lecture.guess == index + 1)
                }
                takesGuess = !isAnswered && lecture.isAtLatest && lecture.isPresenting && !moment.isPast
            }
        }
    }

    private static func remark(on lecture: Lecture, at moment: Moment) -> String {
        guard lecture.isAtLatest else { return "" }
        if moment.isPast { return "The picture shows an earlier moment. Next returns to this step." }
        if lecture.isDisturbed { return "You changed the cluster. The lesson continues on a fresh one." }
        if lecture.isWorking { return moment.isFrozen ? "The clock is frozen." : "Watch the cluster …" }
        guard case .question(let question, isAnswered: true)? = lecture.slide, question.isPrediction,
            let guess = lecture.guess
        else { return "" }
        if guess == question.answer { return "That is right." }
        guard case .sentence? = lecture.allSlides.dropFirst(lecture.step).first else {
            return "Not quite. The right answer is marked."
        }
        return "Not quite. The next step shows why."
    }
}
