import Lessons
import Script
import Testing

/// The length of the course's core, and how often its student acts.
struct CoreTests {
    private func script(of item: Course.Item) throws -> Script {
        try #require(Lesson(named: item.name)).scriptForStudent()
    }

    /// A step takes 20 seconds, a question 30 more, and an exercise or a task five minutes.
    private func seconds(for item: Course.Item) throws -> Int {
        guard item.kind == .lesson else { return 300 }
        return try script(of: item).slides.reduce(0) { if case .question = $1 { $0 + 50 } else { $0 + 20 } }
    }

    @Test("the core has at most 25 items and 90 minutes, and the list shows each item's share")
    func minutes() throws {
        let seconds = try Course.core.map(seconds)
        let shown = try Course.core.map { try #require(Course.minutes[$0.name]) }
        #expect(Course.core.count <= 25 && seconds.reduce(0, +) <= 90 * 60 && shown.reduce(0, +) <= 90)
        #expect(shown == seconds.map { ($0 + 30) / 60 })
        #expect(Course.items.starts(with: Course.core) && Course.minutes.count == Course.items.count)
    }

    @Test("the first move comes within five steps, and then one in every ten, outside the test")
    func gaps() throws {
        var hasMove: [Bool] = []
        for item in Course.core where !Course.tests.contains(item.name) {
            guard item.kind == .lesson else {
                hasMove.append(true)
                continue
            }
            let script = try script(of: item)
            hasMove += (1...script.slideCount).map { script.moves[$0] != nil }
        }
        let longestWait = hasMove.split(separator: true).map(\.count).max()
        #expect(hasMove.prefix(5).contains(true))
        #expect(try #require(longestWait) < 10)
    }

    @Test("no lesson speaks to a student alone as to a room", arguments: Lesson.all)
    func alone(lesson: Lesson) throws {
        let script = try lesson.scriptForStudent()
        for text in script.slides.map(\.text) + [lesson.title] {
            #expect(!text.contains(/\b(room|class|of you|Ada|hands up)\b/), "\(text)")
        }
        #expect(try script.slideCount == lesson.script().slideCount)
    }
}
