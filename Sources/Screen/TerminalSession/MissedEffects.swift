import KeyValue
import RaftAudit
import RaftEvents
import Script
import ScriptPlayer

/// Finds the first fault or call that didn't happen among the lines that a program gives to `--plain`. The rules are those
/// of `run`.
struct MissedEffects {
    private var first: String?
    private var line = ""
    private var isFault = false
    /// The calls without `&` that have no result yet, with their lines. Only a frozen clock lets later lines pass them.
    private var openCalls: [(number: UInt64, line: String)] = []
    /// The line of a call that has ended as unknown. The next line may still expect that.
    private var unanswered: String?

    /// The failure as a sentence; `nil` if there is none. It counts the calls that are still open.
    var failure: String? {
        failureSoFar
            ?? openCalls.first.map {
                "\($0.line) got no answer, because the clock is frozen: thaw it, or end the line with &"
            }
    }

    private var failureSoFar: String? { first ?? unanswered.map(MissedEffect.unanswered) }

    /// Notes the next line that isn't empty or a comment.
    mutating func begin(_ text: String, meaning: PromptLine, in state: AuditedState) {
        if case .expect(let condition) = meaning, condition.checksResult, condition.holds(for: state) {
            unanswered = nil
        }
        let name: CommandName? = if case .command(let command) = meaning { command.name } else { nil }
        begin(text, named: name)
    }

    /// Notes a line that can't be read. A fault such as `kill 7` among five nodes is refused in this way.
    mutating func begin(_ text: String, failure: ScriptError) {
        let words = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        begin(text, named: Catalogue.entry(for: words)?.names.first.flatMap { CommandName(rawValue: $0) })
        noteRefusal(failure.description)
    }

    private mutating func begin(_ text: String, named name: CommandName?) {
        first = failureSoFar
        line = text
        isFault = name?.isRequiredFault == true
    }

    mutating func noteRefusal(_ reason: String) {
        if isFault { first = first ?? MissedEffect.refused(line, because: reason) }
    }

    /// Notes that the present line has begun a call without `&`.
    mutating func noteCall(_ number: UInt64) { openCalls.append((number, line)) }

    mutating func note(_ answer: ClientReturn) {
        guard let index = openCalls.firstIndex(where: { $0.number == answer.call }) else { return }
        let call = openCalls.remove(at: index)
        if answer.result == .unknown { unanswered = unanswered ?? call.line }
    }
}
