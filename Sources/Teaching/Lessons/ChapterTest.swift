import Script

/// A test on one subject of the course.
///
/// Its script has a comment `# review ITEM [STEP]: TOPIC` before each question. It names the item that teaches the
/// answer, and in a lesson the step.
package struct ChapterTest: Sendable {
    /// The subject of a question.
    package struct Topic: Sendable {
        package let words: String
        package let item: Course.Item
        /// `nil` in a story, which is watched whole.
        package let step: Int?
    }

    /// The name of its lesson.
    package let name: String
    /// The topic of each question, in their order.
    package let topics: [Topic]

    package static let all: [ChapterTest] = Course.tests.map { ChapterTest(reading: $0) }

    /// The number of right answers that passes the test: three quarters of its questions.
    package var passMark: Int { (3 * topics.count + 3) / 4 }

    /// Returns `nil` if the lesson with this name isn't a test.
    package init?(named name: String) {
        guard let test = ChapterTest.all.first(where: { $0.name == name }) else { return nil }
        self = test
    }

    private init(reading name: String) {
        let mark = "# review "
        self.name = name
        topics = Lesson.text(ofFile: "\(name).raft").split(separator: "\n").compactMap { line in
            guard line.hasPrefix(mark) else { return nil }
            let parts = line.dropFirst(mark.count).split(separator: ":", maxSplits: 1)
            let place = parts.first?.split(separator: " ") ?? []
            guard parts.count == 2, let item = place.first.flatMap({ Course.item(named: String($0)) }) else {
                return nil
            }
            return Topic(
                words: String(parts[1].dropFirst()), item: item, step: place.dropFirst().first.flatMap { Int($0) })
        }
    }
}
