/// A sentence or a question for the audience.
package enum Slide: Hashable, Sendable {
    case sentence(String)
    /// A question. Its answer is shown only if `isAnswered` is true.
    case question(Question, isAnswered: Bool)

    /// The sentence or the question.
    package var text: String {
        switch self {
        case .sentence(let text): text
        case .question(let question, _): question.sentence
        }
    }
}

extension Script {
    /// All sentences and questions of the script, with the answers.
    package var slides: [Slide] {
        statements.compactMap { statement in
            switch statement.kind {
            case .say(let text): .sentence(text)
            case .ask(let question): .question(question, isAnswered: true)
            default: nil
            }
        }
    }

    package var slideCount: Int { slides.count }

    /// True if the script has no sentence and no question. A player asks this at every event, so it builds no list.
    package var isSilent: Bool {
        !statements.contains { statement in
            switch statement.kind {
            case .say, .ask: true
            default: false
            }
        }
    }
}
