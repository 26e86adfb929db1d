import Lessons
import RaftEvents

/// A student's result at the end of a test, of the core or of the whole course, with the items to take next.
package struct CourseReport: Sendable {
    package struct Suggestion: Sendable {
        package let text: String
        /// The missed questions that the item teaches.
        package var reasons: [String] = []
        /// The item to start, and those that follow it instead of the course's next ones. Empty for the course's end.
        package let route: [LecturePlan.Part]
    }

    package let title: String
    package let summary: String
    package let suggestions: [Suggestion]
    /// The index of the suggestion that is selected at first.
    package let advised: Int

    /// The result of the latest attempt at a test. Its reviews lead from one to the next, and back to the test.
    package init(of test: ChapterTest, in plan: LecturePlan) {
        let answers = plan.book.answers(in: test.name)
        let missed = test.missedQuestions(in: answers)
        let items = Course.items.filter { item in missed.contains { test.topics[$0 - 1].item == item } }
        let own = Course.items.filter { $0.name == test.name }.map { LecturePlan.Part($0) }
        let hasPassed = plan.hasPassed(test)
        let next = plan.partInOrder(after: test.name)
        let reviewed = items.map { item in
            var part = LecturePlan.Part(item)
            part.step = missed.map { test.topics[$0 - 1] }.filter { $0.item == item }.compactMap { $0.step }.min()
            return part
        }
        let route = reviewed + (hasPassed ? [next].compactMap { $0 } : own)
        let reviews = items.indices.map { index in
            let reasons = missed.filter { test.topics[$0 - 1].item == items[index] }.map { number in
                let verdict = answers[number]?.choice == nil ? "skipped" : "wrong"
                return "Question \(number), \(verdict): \(test.topics[number - 1].words)"
            }
            return Suggestion(text: "Review \(route[index].label)", reasons: reasons, route: Array(route[index...]))
        }
        let onward = Suggestion(
            text: next.map { "Continue with \($0.label)" } ?? "See your results for the whole course",
            route: [next].compactMap { $0 })
        let verdict = hasPassed ? "You have passed." : "You need \(test.passMark) to pass."
        title = "The end: \(own.first?.title ?? test.name)"
        summary = "\(plan.score(in: test.name) ?? "") \(verdict)"
        suggestions = reviews + [Suggestion(text: "Take the test again", route: own), onward]
        advised = hasPassed ? suggestions.count - 1 : 0
    }

    /// The core's items that are unfinished, and the way to the further reading.
    package init(ofCoreIn plan: LecturePlan) {
        let core = plan.parts.filter { part in Course.core.contains { $0.name == part.name } }
        let unfinished = core.filter { !plan.isFinished($0) }
        let further = plan.parts.first { !core.contains($0) && !plan.isFinished($0) }
        let result =
            unfinished.isEmpty
            ? "Well done: you have finished the core, and know how Raft elects, replicates and keeps its promises."
            : "You have finished \(core.count - unfinished.count) of the core's \(core.count) items."
        title = "The end of the core"
        summary = "\(result) You can stop here. The rest of the course is further reading."
        let onward = Suggestion(
            text: further.map { "Read further, with \($0.label)" } ?? "See your results for the whole course",
            route: [further].compactMap { $0 })
        suggestions =
            unfinished.indices.map {
                Suggestion(text: "Unfinished: \(unfinished[$0].label)", route: Array(unfinished[$0...]))
            }
            + [onward]
        advised = 0
    }

    /// The scores of all tests, and the other items that are unfinished.
    package init(ofCourseIn plan: LecturePlan) {
        let tests = plan.parts.filter { Course.tests.contains($0.name) }
        let others = plan.parts.filter { !tests.contains($0) }
        let unfinished = others.filter { !plan.isFinished($0) }
        let results = tests.map { plan.result(of: $0) }
        let scores = zip(tests, results).map { Suggestion(text: "\($0.title): \($1.words)", route: [$0]) }
        let passed = results.count { $0.isDone }
        title = "The end of the course"
        summary =
            "You have finished \(passed) of \(tests.count) tests, and \(others.count - unfinished.count) of "
            + "\(others.count) other items."
        suggestions = scores + unfinished.map { Suggestion(text: "Unfinished: \($0.label)", route: [$0]) }
        advised = results.firstIndex { !$0.isDone } ?? (unfinished.isEmpty ? 0 : tests.count)
    }
}

extension LecturePlan {
    fileprivate func result(of part: Part) -> (words: String, isDone: Bool) {
        guard let test = ChapterTest(named: part.name), let best = bestScore(in: test) else {
            // A tick from before version 0.7.0 has no score.
            return isFinished(part) ? ("finished, without a score", true) : ("not finished", false)
        }
        let isPassed = best >= test.passMark
        return ("\(best) of \(test.topics.count), \(isPassed ? "passed" : "not passed")", isPassed)
    }
}
