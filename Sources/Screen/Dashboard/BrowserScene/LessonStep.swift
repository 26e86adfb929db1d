import DashboardState
import Lessons
import ScreenContent
import Script

/// The step of a lesson on the screen, in words.
package struct LessonStep: Hashable, Sendable {
    /// The lesson's name and title.
    package let name: String
    package let title: String
    /// The step's number, counted from 1, and the number of all steps. A saved session has none.
    package let number: Int
    package let count: Int
    package let hasGivenLogs: Bool
    package var text: String = ""
    /// The choices of a question; empty for a sentence.
    package var choices: [Choice] = []
    /// True while a click on a choice answers the question.
    package var takesGuess: Bool = false
    /// The verdict on a guess, the script's progress, or a hint on how to continue.
    package var remark: String = ""
    /// True if the lesson has stopped early.
    package var isTrouble: Bool = false
    /// The parts of the picture that one of the first lessons hasn't explained yet; `nil` in other lessons.
    package var unexplained: [String]?

    /// The words that introduce parts of the picture.
    fileprivate static let parts = ["follower", "timer", "term", "heartbeat", "log", "committed"]

    package struct Choice: Hashable, Sendable {
        package let text: String
        /// False for every choice until the answer is shown.
        package let isRight: Bool
        package let isGuess: Bool
    }

    /// Returns `nil` without a lesson, and after the introduction of a typed board.
    init?(_ moment: Moment) {
        guard let activeLesson = moment.activeLesson, !activeLesson.isIntroductionOver else { return nil }
        (name, title) = (activeLesson.name, activeLesson.heading)
        hasGivenLogs = activeLesson.typed != nil
        (number, count) = activeLesson.place
        if Course.firstLessons.contains(activeLesson.name) {
            unexplained = LessonStep.parts.filter { !activeLesson.hasSaid($0) }
        }
        if activeLesson.isPreparing {
            remark = "Preparing step \(number) on a fresh cluster …"
        } else if activeLesson.isAtLatest, let ending = activeLesson.ending {
            let score = ending.isTrouble ? nil : moment.plan.score(in: activeLesson.name)
            text = moment.run.spokenNames.put(into: ending.text) + (score.map { " " + $0 } ?? "")
            isTrouble = ending.isTrouble
            let isOrdinaryLesson = !activeLesson.isSilent && !activeLesson.subject.isAnswer && moment.test == nil
            let next = isOrdinaryLesson && !ending.isTrouble ? moment.nextItem : nil
            remark = next.map { "The next \($0.noun) is \"\($0.title)\"." } ?? ""
            if next != nil, moment.endsCore { remark = "This was the last lesson of the course's core." }
        } else {
            text = moment.run.spokenNames.put(into: activeLesson.slide?.text ?? "")
            remark = LessonStep.remark(on: activeLesson, at: moment)
            if case .question(let question, let isAnswered)? = activeLesson.slide {
                choices = question.choices.enumerated().map { index, text in
                    Choice(
                        text: text, isRight: isAnswered && question.answer == index + 1,
                        isGuess: moment.markedChoice == index + 1)
                }
                let waitsAtThisStep = activeLesson.isAtLatest && activeLesson.isPresenting
                takesGuess = waitsAtThisStep && !isAnswered && !moment.isPast
            }
        }
    }

    private static func remark(on activeLesson: ActiveLesson, at moment: Moment) -> String {
        guard activeLesson.isAtLatest else { return "" }
        if let way = moment.wayBackToStep { return way }
        if activeLesson.isWorking { return moment.isFrozen ? "The clock is frozen." : "Watch the cluster …" }
        let move = moment.move.map { "Your move: \($0.words)." }
        return [verdictOnGuess(in: activeLesson, at: moment), move].compactMap { $0 }.joined(separator: " ")
    }

    private static func verdictOnGuess(in activeLesson: ActiveLesson, at moment: Moment) -> String? {
        guard case .question(let question, isAnswered: true)? = activeLesson.slide, question.isPrediction,
            let guess = moment.markedChoice
        else { return nil }
        if guess == question.answer { return "That is right." }
        guard case .sentence? = activeLesson.allSlides.dropFirst(activeLesson.step).first else {
            return "Not quite. The right answer is marked."
        }
        return "Not quite. The next step shows why."
    }
}
