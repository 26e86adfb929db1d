import RaftCore
import RaftEvents

/// A line of a task that helps its students. No grade depends on it.
package indirect enum Guidance: Hashable, Sendable {
    case hint(Hint)
    /// The words for the `once` or `expect` lines that follow, and the terms of a log that is drawn after them.
    case goal(String, log: [Term]?)
    /// The sentence for a student who has solved the task.
    case solved(String)
    /// A line with which each new script begins.
    case begin(Statement.Kind)
}

/// Advice for a student, in general or in one situation.
package struct Hint: Hashable, Sendable {
    /// The kinds of hints that are shown without a request.
    package enum Alert: String, Hashable, Sendable, CaseIterable {
        case warning
        /// The task can no longer be solved.
        case deadEnd = "dead-end"
    }

    package var alert: Alert?
    package var text: String
    /// `nil` for a hint that always applies.
    package var condition: Condition?
    /// The move that it advises. `thaw` lets a second pass.
    package var move: Command?

    package init(_ text: String, move: Command? = nil) {
        self.text = text
        self.move = move
    }

    /// The text up to its first question mark, or all of it. A student gets this part first.
    package var nudge: String { text.firstIndex(of: "?").map { String(text[...$0]) } ?? text }
}

extension Guidance: CustomStringConvertible {
    /// The line as it is written in a script.
    package var description: String {
        switch self {
        case .hint(let hint):
            let words: [String?] = [
                "hint", hint.alert?.rawValue, Statement.quoted(hint.text), hint.condition.map { "when \($0)" },
                hint.move.map { "do \($0)" },
            ]
            return words.compactMap { $0 }.joined(separator: " ")
        case .goal(let text, let log):
            return "goal \(Statement.quoted(text))" + (log.map { " " + Condition.NodeValue.log($0).words.value } ?? "")
        case .solved(let text): return "solved \(Statement.quoted(text))"
        case .begin(let kind): return "begin \(kind)"
        }
    }
}

extension LineParser {
    /// Reads what follows `hint`.
    mutating func hint() throws(ScriptError) -> Hint {
        let alert = wordsLeft > 1 ? Hint.Alert.allCases.first { takes($0.rawValue) } : nil
        var hint = Hint(try text("a hint"))
        hint.alert = alert
        guard takes("when") else {
            guard alert == nil else { throw ScriptError("'when' and a condition are missing", column: column) }
            return hint
        }
        hint.condition = try condition()
        if alert == nil, takes("do") { hint.move = try laterCommand() }
        return hint
    }

    /// Reads what follows `begin`.
    mutating func firstLine() throws(ScriptError) -> Statement.Kind {
        switch ScriptName(rawValue: next?.name ?? "") {
        case nil, .boot?, .sleep?, .wait?: return try line(among: Catalogue.commandNames)
        default: throw ScriptError("'begin' takes a command, boot, sleep or wait", column: column)
        }
    }
}
