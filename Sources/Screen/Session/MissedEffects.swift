import KeyValue
import RaftEvents
import Script

/// Finds the first fault or call that didn't happen among the lines that a program gives to `--plain`. The rules are those
/// of `run`.
struct MissedEffects {
    private var first: String?
    private var line = ""
    private var isFault = false
    /// The last call, if it got no answer. The next line may still expect that.
    private var unanswered: String?

    /// The failure as a sentence; `nil` if there is none.
    var failure: String? {
        first ?? unanswered.map { "\($0) got no answer: if that is intended, add the line expect result = unknown" }
    }

    /// Notes the next line that isn't empty or a comment.
    mutating func begin(_ text: String, meaning: PromptLine?) {
        if case .expect(let condition)? = meaning, condition.checksResult { unanswered = nil }
        first = failure
        line = text
        isFault = if case .command(let command)? = meaning { command.name.isRequiredFault } else { false }
    }

    /// Notes a line that can't be read. A fault such as `kill 7` among five nodes is refused in this way.
    mutating func begin(_ text: String, failure: ScriptError) {
        begin(text, meaning: nil)
        let word = text.split(whereSeparator: \.isWhitespace).first?.lowercased()
        isFault = word.flatMap { CommandName(rawValue: $0) }?.isRequiredFault == true
        noteRefusal(failure.description)
    }

    mutating func noteRefusal(_ reason: String) {
        if isFault { first = first ?? "\(line) was refused: \(reason)" }
    }

    /// Notes the result of the call for which the next line has waited.
    mutating func note(_ result: ClientResult) { if result == .unknown { unanswered = line } }
}
