// An estimate of the time that a beginner needs.

extension Course {
    private static let secondsForStep = 20
    /// A question takes this much longer than another step.
    private static let secondsForQuestion = 30
    private static let minutesForGoals = 5

    /// The minutes of each item, by its name.
    package static let minutes: [String: Int] = items.reduce(into: [:]) { $0[$1.name] = estimate(for: $1) }

    private static func estimate(for item: Item) -> Int {
        guard item.kind == .lesson || item.kind == .story else { return minutesForGoals }
        // Parsing all scripts would delay the list.
        let lines = item.text.split(separator: "\n")
        let sentences = lines.count { $0.hasPrefix("say ") || $0.hasPrefix("# with: say ") }
        let questions = lines.count { line in Lesson.questionMarks.contains { line.hasPrefix($0) } }
        let seconds = (sentences + questions) * secondsForStep + questions * secondsForQuestion
        return Int((Double(seconds) / 60).rounded())
    }
}
