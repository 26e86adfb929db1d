import Basics
import Lessons
import Script

// The scores of lessons and tests.

extension LecturePlan {
    /// Returns the test with this name; `nil` for another lesson, and in a lecture, where no student is tested.
    package func test(named name: String) -> ChapterTest? { chosen.isEmpty ? ChapterTest(named: name) : nil }

    /// Returns the score of the latest attempt at a lesson, as a sentence; `nil` if it has got to no question.
    package func score(in name: String) -> String? {
        let answers = book.answers(in: name)
        // Only a test's answers are stored. Those of a lesson from before a resume must not count as skipped.
        let count = test(named: name)?.topics.count ?? answers.count
        guard count > 0, !FrequentQuestion.isAnswer(name) else { return nil }
        let right = answers.values.count { $0.isRight }
        let skipped = count - answers.values.count { $0.choice != nil }
        let score = "You answered \(right) of \(count.of("question", "questions")) right"
        return score + (skipped > 0 ? ", and skipped \(skipped)." : ".")
    }

    /// True if the latest attempt at a test has enough right answers.
    package func hasPassed(_ test: ChapterTest) -> Bool { test.score(of: book.answers(in: test.name)) >= test.passMark }

    /// Returns the first unanswered question of the latest attempt at a test; `nil` if that attempt has got to its end.
    package func openQuestion(in test: ChapterTest) -> Int? {
        let answers = book.answers(in: test.name)
        return answers[test.topics.count] == nil ? (1...test.topics.count).first { answers[$0] == nil } : nil
    }

    /// Returns the start at which a script really begins. A test that was left in the middle continues at its question.
    package func continuing(_ start: ActivityStart, of script: Script) -> ActivityStart {
        guard start == ActivityStart(start.subject), let test = start.subject.name.flatMap(test(named:)),
            let question = openQuestion(in: test), question > 1
        else { return start }
        return ActivityStart(start.subject, step: script.step(ofQuestion: question))
    }

    /// Returns the best score among the attempts that have got to a test's end; `nil` without one.
    func bestScore(in test: ChapterTest) -> Int? {
        completeAttempts(at: test).map { test.score(of: $0) }.max()
    }

    /// The remarks in the list of the course, by the item's name: the step at which a lesson was left, each test's best
    /// score and open question, and the items to review after a failed one.
    package var remarks: [String: String] {
        var remarks: [String: String] = [:]
        for lesson in Lesson.all { remarks[lesson.name] = leftStep(in: lesson.name).map { "at step \($0)" } }
        for test in ChapterTest.all {
            let best = bestScore(in: test).map { "best: \($0) of \(test.topics.count)" }
            let place = openQuestion(in: test).flatMap { $0 > 1 ? "at question \($0)" : nil }
            let parts = [best, place].compactMap { $0 }
            if !parts.isEmpty { remarks[test.name] = parts.joined(separator: ", ") }
            guard let latest = completeAttempts(at: test).last, test.score(of: latest) < test.passMark else { continue }
            for number in test.missedQuestions(in: latest) { remarks[test.topics[number - 1].item.name] = "review" }
        }
        return remarks
    }

    private func completeAttempts(at test: ChapterTest) -> [AnswerBook.Answers] {
        book.attempts(at: test.name, reaching: test.topics.count)
    }
}

extension ChapterTest {
    /// Returns the numbers of the questions without a right answer.
    func missedQuestions(in answers: AnswerBook.Answers) -> [Int] {
        (1...topics.count).filter { answers[$0]?.isRight != true }
    }

    func score(of answers: AnswerBook.Answers) -> Int { topics.count - missedQuestions(in: answers).count }
}
