import Lessons
import Script

// The lesson's question and its votes: from the audience's phones, or a show of hands that the lecturer has typed.

extension Moment {
    /// Whether the lesson's question on the screen is open.
    package var isAsking: Bool {
        if case .question(_, isAnswered: false)? = activeLesson?.slide { true } else { false }
    }

    /// The test that a student takes on the screen.
    package var test: ChapterTest? { activeLesson.flatMap { plan.test(named: $0.name) } }

    /// The recorded answer to the question on the screen; `nil` if there is none.
    package var earlierAnswer: AnswerBook.Answer? {
        guard let activeLesson, case .question(let question, _)? = activeLesson.slide, question.isPrediction else {
            return nil
        }
        return plan.book.answers(in: activeLesson.name)[activeLesson.numberOfQuestion(at: activeLesson.step)]
    }

    /// The choice that is marked at the question on the screen. Outside a test, a repeated question can be tried again.
    package var markedChoice: Int? {
        guard let activeLesson else { return nil }
        if let earlierAnswer, test != nil || !activeLesson.isAtLatest { return earlierAnswer.choice }
        return activeLesson.isAtLatest ? activeLesson.guess : nil
    }

    /// The question of the lesson's latest step, and whether its answer is shown; `nil` if that step has no question.
    /// The lecturer's screen may show an earlier step.
    package var latestPoll: (question: Question, isAnswered: Bool)? {
        guard let activeLesson, !activeLesson.phase.hasEnded, !activeLesson.isPreparing,
            case .question(let question, let isAnswered)? = activeLesson.slides.last?.slide,
            question.kind != .aloud || activeLesson.isVoteWanted || !plan.isChosen(activeLesson.name)
        else { return nil }
        return (question, isAnswered)
    }

    /// Like ``latestPoll``, but `nil` while the screen shows an earlier step.
    package var poll: (question: Question, isAnswered: Bool)? { activeLesson?.isAtLatest == true ? latestPoll : nil }

    /// True if the audience may open clusters of its own: not before the lecture's last vote.
    package var isOwnClusterOffered: Bool {
        latestPoll == nil && (plan.chosen.isEmpty ? !activity.isScript : plan.isOver)
    }

    /// The votes for each choice of a question; empty if there are none.
    package func votes(on question: Question) -> [Int] {
        let isLatest = poll.map { $0.question == question } ?? false
        return plan.story[votesOn: question] ?? (isLatest ? audience?.votes : nil) ?? []
    }

    /// The command with the most votes, or the one that the presenter has marked; `nil` unless the audience chooses now.
    package var chosenCommand: Int? {
        guard case .question(let question, isAnswered: false)? = activeLesson?.slide, !question.commands.isEmpty else {
            return nil
        }
        let votes = votes(on: question)
        return activeLesson?.guess ?? (votes.firstIndex { $0 == votes.max() } ?? 0) + 1
    }

    /// The notice for a vote on commands in which several choices have the most votes; `nil` without such a tie.
    package var tie: String? {
        guard case .question(let question, _)? = activeLesson?.slide, activeLesson?.guess == nil else { return nil }
        let votes = votes(on: question)
        let best = votes.indices.filter { votes[$0] > 0 && votes[$0] == votes.max() }.map { "\($0 + 1)" }
        return best.count > 1 ? "a tie between \(best.joined(separator: " and ")): \(best[0]) is taken" : nil
    }

    /// Returns the result of the class's own election; `nil` for other questions.
    package func outcome(of question: Question) -> String? {
        let votes = votes(on: question)
        guard case .election = question.kind else { return nil }
        guard let most = votes.max(), most > 0, let first = votes.firstIndex(of: most) else {
            return "Count the hands: has one candidate more than half of the room?"
        }
        let isByPhone = poll?.question == question && audience?.votes == votes
        let all = max(votes.reduce(0, +), isByPhone ? audience?.electorate ?? 0 : 0)
        return 2 * most > all
            ? "\(question.choices[first]) leads: \(most) of \(all) are a majority."
            : "No leader in this term: a majority of \(all) is \(all / 2 + 1)."
    }

    /// The lesson and the step that Page Down starts after a lesson has ended: the next lesson, or the same step again.
    package var continuation: (place: Bookmark, title: String)? { run.past == nil ? wayBack : nil }

    /// The same, also in the past.
    package var wayBack: (place: Bookmark, title: String)? {
        guard let ended = run.ended, activity.isFreeUse else { return nil }
        if plan.origin == nil, ended.isFinished, let next = plan.part(after: ended.name) {
            return (Bookmark(lesson: next.name, number: 1), next.kind == .lesson ? "lesson \(next.name)" : next.label)
        }
        let place = plan.origin ?? Bookmark(lesson: ended.name, number: ended.step)
        return (place, "step \(place.number) of \(place.lesson)")
    }
}
