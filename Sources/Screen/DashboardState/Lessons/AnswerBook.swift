/// A student's answers to the questions of lessons. Only the first answer to a question counts in each attempt.
///
/// Progress is stored as a set of lines, in no order, to which several sessions may add. So each attempt has a number:
///
///     test-clients attempt 2 question 1 choice 3 right
///     test-clients attempt 2 question 2 skipped
package struct AnswerBook: Sendable {
    package struct Answer: Hashable, Sendable {
        /// The number of the choice; `nil` if the question was skipped.
        package let choice: Int?
        package let isRight: Bool

        package init(choice: Int?, isRight: Bool) { (self.choice, self.isRight) = (choice, isRight) }
    }

    /// The answers of one attempt, by the number of the question.
    package typealias Answers = [Int: Answer]

    /// For each lesson, its attempts by their numbers.
    private var attempts: [String: [Int: Answers]] = [:]

    /// Reads the lines about answers, and ignores all others.
    init(lines: Set<String>) {
        for line in lines { read(line.split(separator: " ")) }
    }

    private mutating func read(_ words: [Substring]) {
        guard words.count > 5, words[1] == "attempt", words[3] == "question",
            let attempt = UInt16(words[2]).map({ Int($0) }), let question = Int(words[4]),
            let answer = Answer(words: Array(words[5...]))
        else { return }
        let name = String(words[0])
        // Two sessions may have shared an attempt. Together, they must not score more than either.
        guard attempts[name]?[attempt]?[question]?.isRight != false else { return }
        attempts[name, default: [:]][attempt, default: [:]][question] = answer
    }

    private func latestAttempt(at name: String) -> Int { attempts[name]?.keys.max() ?? 1 }

    /// Returns the answers of the latest attempt at a lesson.
    package func answers(in name: String) -> Answers { attempts[name]?[latestAttempt(at: name)] ?? [:] }

    /// Returns the attempts at a lesson that have got to this question, the oldest first.
    func attempts(at name: String, reaching question: Int) -> [Answers] {
        (attempts[name] ?? [:]).sorted { $0.key < $1.key }.map { $0.value }.filter { $0[question] != nil }
    }

    /// Begins an attempt, unless the latest one is still empty. It is stored only with its first answer.
    package mutating func beginAttempt(at name: String) {
        guard !answers(in: name).isEmpty else { return }
        let attempt = latestAttempt(at: name) + 1
        attempts[name, default: [:]][attempt] = [:]
    }

    /// Records an answer. Returns the line to store; `nil` if the question has an answer already.
    package mutating func note(_ answer: Answer, to question: Int, in name: String) -> String? {
        guard answers(in: name)[question] == nil else { return nil }
        let attempt = latestAttempt(at: name)
        attempts[name, default: [:]][attempt, default: [:]][question] = answer
        return "\(name) attempt \(attempt) question \(question) \(answer.words)"
    }
}

extension AnswerBook.Answer {
    fileprivate var words: String { choice.map { "choice \($0) \(isRight ? "right" : "wrong")" } ?? "skipped" }

    fileprivate init?(words: [Substring]) {
        let choice = words.count == 3 ? Int(words[1]) : nil
        self.init(choice: choice, isRight: words.last == "right")
        guard self.words == words.joined(separator: " ") else { return nil }
    }
}
