import Lessons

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
        /// The step at which a review opens it; otherwise `nil`.
        package var step: Int?

        package init(name: String, title: String) {
            self.name = name
            self.title = title
        }

        init(_ item: Course.Item) {
            self.init(name: item.name, title: item.title)
            chapter = item.chapter
            kind = item.kind
        }

        private var words: String { "\(name) \(title) \(chapter) \(kind.rawValue)".lowercased() }

        /// Returns true if the part has each word of a search.
        package func matches(_ search: String) -> Bool {
            let text = Array(words.utf8)
            return search.lowercased().split(separator: " ").allSatisfy { word in
                text.indices.contains { text[$0...].starts(with: word.utf8) }
            }
        }

        fileprivate func hasWord(beginningWith start: String) -> Bool {
            words.split { !$0.isLetter }.contains { $0.hasPrefix(start.lowercased()) }
        }

        /// The time that a beginner needs; `nil` for a part outside the course.
        package var minutes: Int? { chapter.isEmpty ? nil : Course.minutes[name] }

        /// The kind as the student reads it. A test is played like a lesson.
        package var noun: String { Course.tests.contains(name) ? "test" : kind.rawValue }

        /// `the task "A stale read"`.
        package var label: String { "the \(noun) \"\(title)\"" }
    }

    /// The parts that the user chose for this lecture; empty for all lessons in their usual order.
    package let chosen: [Part]
    /// The items that the cluster can play, in the order of the course.
    private let lessons: [Part]
    /// True if the cluster can play the answers to frequent questions, which need raft-tui's own nodes.
    package let hasAnswers: Bool
    /// The reason why the list lacks the exercises, stories and tasks; `nil` if it has them.
    package let omission: String?
    private var finished: Set<String>
    /// The items that were finished in earlier sessions. A lecture presents them again.
    private let finishedEarlier: Set<String>
    package var book: AnswerBook
    private var visits: LessonVisits
    /// The items of a review, which follow each other instead of the course's order.
    package var route: [Part] = []
    /// The events of the lessons so far, counted for the summary.
    package var story: LectureStory = LectureStory()
    /// The part of the lecture that was presented last.
    private var latest: String?
    /// The names of the lessons that the summary offers.
    private let encores: [String]
    /// The lesson and the step that a detour has left.
    package var origin: Bookmark?

    /// - Parameter progress: The stored lines of earlier sessions: the names of finished items, and answers.
    /// - Parameter isTraced: True if a trace records the cluster, which then can't make room for stories and tasks.
    package init(
        _ chosen: [Part] = [], among lessons: [Lesson] = Lesson.all, encores: [String] = [], progress: Set<String> = [],
        isTraced: Bool = false
    ) {
        self.chosen = chosen
        self.encores = encores
        finished = []
        finishedEarlier = chosen.isEmpty ? progress : []
        book = AnswerBook(lines: finishedEarlier)
        visits = LessonVisits(lines: finishedEarlier)
        hasAnswers = lessons.contains { Course.firstLessons.contains($0.name) }
        guard hasAnswers else {
            omission = "Only these lessons work here. For the whole course, run raft-tui course."
            self.lessons = lessons.map { Part(name: $0.name, title: $0.title) }
            return
        }
        omission = isTraced ? "The exercises, stories and tasks need a start without --trace." : nil
        let playable = Course.items.filter { item in
            item.kind == .lesson ? lessons.contains { $0.name == item.name } : !isTraced
        }
        self.lessons = playable.map { Part($0) }
    }

    /// The list of lessons: the chosen parts, then the other lessons.
    package var parts: [Part] {
        let names = Set(chosen.map { $0.name })
        return chosen + lessons.filter { !names.contains($0.name) }
    }

    package func hasWord(beginningWith start: String) -> Bool { parts.contains { $0.hasWord(beginningWith: start) } }

    private var order: [Part] { chosen.isEmpty ? lessons : chosen }

    /// Records that a lesson is presented.
    package mutating func begin(_ name: String) {
        if name == route.last?.name { route = [] }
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

    private func isInCourse(_ name: String) -> Bool {
        chosen.isEmpty && hasAnswers && lessons.contains { $0.name == name }
    }

    /// Records the step of a lesson that the student has got to. Returns the line to store; `nil` if there is none.
    package mutating func reach(step: Int, in name: String) -> String? {
        isInCourse(name) ? visits.reach(step: step, in: name) : nil
    }

    /// The same for a lesson's last step.
    package mutating func endVisit(to name: String) -> String? { visits.end(name) }

    /// Returns the step at which the student has left a lesson; `nil` without one. A test continues by its answers instead.
    package func leftStep(in name: String) -> Int? { test(named: name) == nil ? visits.step(in: name) : nil }

    /// The lesson or test that the student took last, if it was left in the middle.
    package var leftPart: Part? {
        guard let name = visits.latest, visits.step(in: name) != nil else { return nil }
        return lessons.first { $0.name == name }
    }

    /// Whether the course's core ends with this item. In a review, the next item comes first.
    func endsCore(_ name: String) -> Bool {
        chosen.isEmpty && name == Course.core.last?.name && !route.contains { $0.name == name }
    }

    /// Returns the part that follows `name`, in a review or else in the usual order; `nil` at the end.
    package func part(after name: String) -> Part? {
        route.drop { $0.name != name }.dropFirst().first ?? partInOrder(after: name)
    }

    /// Returns the part that follows `name`; `nil` at the end of the lecture. After a lesson that isn't part of it, the
    /// lecture continues where it was. It skips finished stories and tasks, and finished lessons if parts were chosen.
    func partInOrder(after name: String) -> Part? {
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
