import Lessons
import RaftEvents
import Script

/// The order of the lessons, and which of them are finished.
package struct LecturePlan: Sendable {
    /// An item of the course, or a script of the user.
    package struct Part: Hashable, Sendable {
        /// The item's name, or the name of the script's file.
        package var name: String
        package var title: String
        /// The heading in the list; empty without one.
        package var chapter: String = ""
        package var kind: Course.Kind = .lesson

        package init(name: String, title: String) {
            self.name = name
            self.title = title
        }

        /// `the task "A stale read"`.
        package var label: String { "the \(kind.rawValue) \"\(title)\"" }
    }

    /// The parts that the user chose for this lecture; empty for all lessons in their usual order.
    package let chosen: [Part]
    /// The items that the cluster can play, in the order of the course.
    private let lessons: [Part]
    /// True if the cluster can play the answers to frequent questions, which need raft-tui's own nodes.
    package let hasAnswers: Bool
    private var finished: Set<String>
    /// The items that were finished in earlier sessions. A lecture presents them again.
    private let finishedEarlier: Set<String>
    /// For each lesson, whether the guess at each step was right.
    private var guesses: [String: [Int: Bool]] = [:]
    /// The events of the lessons so far, counted for the summary.
    package var story: LectureStory = LectureStory()
    /// The part of the lecture that was presented last.
    private var latest: String?
    /// The names of the lessons that the summary offers.
    private let encores: [String]
    /// The lesson and the step that a detour has left.
    package var origin: Bookmark?

    /// - Parameter finished: The names of the items that were finished in earlier sessions.
    /// - Parameter hasExercises: False if the cluster can't make room for stories and tasks.
    package init(
        _ chosen: [Part] = [], among lessons: [Lesson] = Lesson.all, encores: [String] = [], finished: Set<String> = [],
        hasExercises: Bool = true
    ) {
        self.chosen = chosen
        self.encores = encores
        self.finished = []
        finishedEarlier = chosen.isEmpty ? finished : []
        hasAnswers = lessons.contains { Course.firstLessons.contains($0.name) }
        guard hasAnswers else {
            self.lessons = lessons.map { Part(name: $0.name, title: $0.title) }
            return
        }
        self.lessons = Course.items.compactMap { item in
            guard item.kind == .lesson ? lessons.contains(where: { $0.name == item.name }) : hasExercises else {
                return nil
            }
            var part = Part(name: item.name, title: item.title)
            part.chapter = item.chapter
            part.kind = item.kind
            return part
        }
    }

    /// The list of lessons: the chosen parts, then the other lessons.
    package var parts: [Part] {
        let names = Set(chosen.map { $0.name })
        return chosen + lessons.filter { !names.contains($0.name) }
    }

    private var order: [Part] { chosen.isEmpty ? lessons : chosen }

    /// Records that a lesson is presented.
    package mutating func begin(_ name: String) {
        if name == origin?.lesson || isChosen(name) { origin = nil }
        if origin == nil, order.contains(where: { $0.name == name }) { latest = name }
    }

    package func isChosen(_ name: String) -> Bool { chosen.contains { $0.name == name } }

    /// The first encore that wasn't presented yet.
    package var encore: Part? {
        encores.first { !finished.contains($0) }.flatMap { name in lessons.first { $0.name == name } }
    }

    /// True once the last chosen part was presented to its end.
    package var isOver: Bool { chosen.last.map(isFinished) ?? false }

    /// Records that a part was presented to its end, or solved. Returns true if that is news about the course.
    @discardableResult
    package mutating func finish(_ name: String) -> Bool {
        finished.insert(name).inserted && !finishedEarlier.contains(name) && chosen.isEmpty && hasAnswers
            && lessons.contains { $0.name == name }
    }

    /// Whether a part was presented to its end, or solved.
    package func isFinished(_ part: Part) -> Bool {
        finished.contains(part.name) || finishedEarlier.contains(part.name)
    }

    /// Records the first guess at a question. A lesson that is taken again forgets them with ``forgetGuesses(in:)``.
    package mutating func noteGuess(in name: String, at step: Int, isRight: Bool) {
        if guesses[name]?[step] == nil { guesses[name, default: [:]][step] = isRight }
    }

    package mutating func forgetGuesses(in name: String) { guesses[name] = nil }

    /// Returns how many of a lesson's questions were answered right, as a sentence; `nil` if it has none.
    package func score(of presentation: Presentation) -> String? {
        var count = 0
        for case .question(let question, _) in presentation.allSlides where question.isPrediction { count += 1 }
        guard count > 0, !presentation.subject.isAnswer else { return nil }
        let results = guesses[presentation.name] ?? [:]
        let skipped = results.count < count ? ", and skipped \(count - results.count)" : ""
        return "You answered \(results.values.count { $0 }) of \(count.of("question", "questions")) right\(skipped)."
    }

    /// Returns the part that follows `name`; `nil` at the end of the lecture. After a lesson that isn't part of it, the
    /// lecture continues where it was. It skips finished stories and tasks, and finished lessons if parts were chosen.
    package func part(after name: String) -> Part? {
        let place = order.firstIndex { $0.name == name } ?? order.firstIndex { $0.name == latest }
        let next = order.dropFirst(place.map { $0 + 1 } ?? 0)
        return chosen.isEmpty
            ? next.first { $0.kind == .lesson || !isFinished($0) } : next.first { !isFinished($0) && $0.name != name }
    }

    /// Returns the chosen part before `name`; `nil` if `name` is the first or wasn't chosen.
    package func part(before name: String) -> Part? {
        guard let index = chosen.firstIndex(where: { $0.name == name }), index > 0 else { return nil }
        return chosen[index - 1]
    }

    /// Returns the position in the lecture, like `2/6`; `nil` unless several parts were chosen.
    package func progress(at name: String) -> String? {
        guard chosen.count > 1 else { return nil }
        return chosen.firstIndex { $0.name == name }.map { "lesson \($0 + 1) of \(chosen.count)" }
    }
}
