import Lessons

/// The order of the lessons, and which of them are finished.
package struct LecturePlan: Sendable {
    /// A lesson, or a script of the user.
    package struct Part: Hashable, Sendable {
        /// The lesson's name, or the name of the script's file.
        package var name: String
        package var title: String

        package init(name: String, title: String) {
            self.name = name
            self.title = title
        }
    }

    /// The parts that the user chose for this lecture; empty for all lessons in their usual order.
    package let chosen: [Part]
    /// The lessons that the cluster can play, in their usual order.
    private let lessons: [Part]
    private var finished: Set<String>
    /// The events of the lessons so far, counted for the summary.
    package var story: LectureStory = LectureStory()
    /// The part of the lecture that was presented last.
    private var latest: String?
    /// The names of the lessons that the summary offers.
    private let encores: [String]
    /// The lesson and the step that a detour has left.
    package var origin: (name: String, step: Int)?

    /// - Parameter finished: The names of the lessons that were played to their end in earlier sessions.
    package init(
        _ chosen: [Part] = [], among lessons: [Lesson] = Lesson.all, encores: [String] = [], finished: Set<String> = []
    ) {
        self.chosen = chosen
        self.encores = encores
        self.finished = finished
        self.lessons = lessons.map { Part(name: $0.name, title: $0.title) }
    }

    /// The list of lessons: the chosen parts, then the other lessons.
    package var parts: [Part] {
        let names = Set(chosen.map { $0.name })
        return chosen + lessons.filter { !names.contains($0.name) }
    }

    /// True if the cluster can play the answers to frequent questions, which need raft-tui's own nodes.
    package var hasAnswers: Bool { lessons.contains { $0.name == Lesson.path[0] } }

    private var order: [Part] { chosen.isEmpty ? lessons : chosen }

    /// Records that a lesson is presented.
    package mutating func begin(_ name: String) {
        if name == origin?.name || isChosen(name) { origin = nil }
        if origin == nil, order.contains(where: { $0.name == name }) { latest = name }
    }

    package func isChosen(_ name: String) -> Bool { chosen.contains { $0.name == name } }

    /// The first encore that wasn't presented yet.
    package var encore: Part? {
        encores.first { !finished.contains($0) }.flatMap { name in lessons.first { $0.name == name } }
    }

    /// True once the last chosen part was presented to its end.
    package var isOver: Bool { chosen.last.map(isFinished) ?? false }

    /// Records that a part was presented to its end.
    package mutating func finish(_ name: String) { finished.insert(name) }

    /// Whether a part was presented to its end.
    package func isFinished(_ part: Part) -> Bool { finished.contains(part.name) }

    /// Returns the part that follows `name`; `nil` at the end of the lecture. After a lesson that isn't part of it, the
    /// lecture continues where it was. If parts were chosen, it skips finished ones.
    package func part(after name: String) -> Part? {
        let place = order.firstIndex { $0.name == name } ?? order.firstIndex { $0.name == latest }
        let next = order.dropFirst(place.map { $0 + 1 } ?? 0)
        return chosen.isEmpty ? next.first : next.first { !isFinished($0) && $0.name != name }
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
