import KeyValue
import RaftEvents

/// A command that a task forbids: `boot`, or a form such as `get KEY local`.
package struct ForbiddenCommand: Hashable, Sendable {
    /// The words with which forbidden lines begin. Words in capital letters stand for any value.
    let words: [String]

    /// The commands that reach a goal without Raft. Only a task's own `begin` lines may use them.
    package static let shortcuts: [ForbiddenCommand] = ["boot", "rule"].map { ForbiddenCommand(words: [$0]) }

    /// The command as it is written in the help.
    package var form: String { words.joined(separator: " ") }

    /// Whether a line of a student's script is this command.
    package func matches(_ kind: Statement.Kind) -> Bool {
        if case .when(_, let command) = kind, matches(.command(command)) { return true }
        if case .ask(let question) = kind, question.commands.contains(where: { matches(.command($0)) }) { return true }
        // Its arguments are known only when it runs.
        if case .shorthand(let shorthand) = kind, words.first == shorthand.name.rawValue { return true }
        guard let line = try? Token.all(in: "\(kind)"), line.count >= words.count else { return false }
        return zip(words, line).allSatisfy { $0.isPlaceholder || !$1.isQuoted && $0 == $1.text }
    }
}

extension ForbiddenCommand: CustomStringConvertible {
    /// The command as it is written in a `forbid` line.
    package var description: String { Word.quoted(Array(form.utf8)) }
}

extension String {
    /// Whether the word stands for a value, as in the help.
    fileprivate var isPlaceholder: Bool { !isEmpty && allSatisfy { $0.isLetter && $0.isUppercase } }
}

extension LineParser {
    /// Reads what follows `forbid`.
    mutating func forbiddenCommands() throws(ScriptError) -> [ForbiddenCommand] {
        var commands: [ForbiddenCommand] = []
        repeat {
            let column = column
            var words = try text("a command").split(separator: " ").map(String.init)
            if let first = words.first {
                let subtracts = Vocabulary.spelling(of: first.lowercased()) == "decr"
                if subtracts, words.count > 2, let amount = Int64(words[2]) { words[2] = String(0 &- amount) }
                words[0] = Vocabulary.name(of: first)
            }
            guard let name = words.first, Catalogue.scriptNames.contains(name) else {
                let name = words.first ?? ""
                throw ScriptError(
                    "unknown command '\(name)'" + Spelling.hint(for: name, among: Catalogue.scriptNames), column: column
                )
            }
            commands.append(ForbiddenCommand(words: words))
        } while next != nil
        return commands
    }
}
