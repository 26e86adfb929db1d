import ClusterControl
import RaftEvents

/// A question to the audience: a prediction, an election, or the choice of a command.
package struct Question: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// A prediction on which the audience votes.
        case vote
        /// A prediction that a lecture asks without a vote.
        case aloud
        /// An election by the nodes' rule: each voter votes for the first of two candidates that asks it (paper §5.2).
        /// They ask at the same time if `isSplit`. Otherwise the first one is earlier.
        case election(isSplit: Bool)
        /// A command for each choice. That of the chosen one is carried out.
        case commands([Command])
    }

    package var sentence: String
    /// The possible answers, at least two.
    package var choices: [String]
    /// The number of the right choice, or of the chosen command, counted from 1; `nil` if there is none.
    package var answer: Int?
    package var kind: Kind

    package init(_ sentence: String, choices: [String], answer: Int? = nil, kind: Kind = .vote) {
        (self.sentence, self.choices, self.answer, self.kind) = (sentence, choices, answer, kind)
    }

    /// Maximum number of choices: each has a digit key.
    static let choicesMax = 9

    /// True if it has a right answer.
    package var isPrediction: Bool { kind == .vote || kind == .aloud }

    /// The commands to choose from; empty for other kinds.
    package var commands: [Command] { if case .commands(let commands) = kind { commands } else { [] } }

    /// The right or chosen answer, with its number: `2 none`.
    package var solution: String { answer.map { "\($0) \(choices[$0 - 1])" } ?? "the votes decide" }

    /// The choices, a line each, with their numbers.
    package var lines: [String] { choices.enumerated().map { "\($0.offset + 1) \($0.element)" } }
}

extension Question: CustomStringConvertible {
    /// The question as it is written in a script.
    package var description: String {
        let texts = ([sentence] + choices).map(Statement.quoted).joined(separator: " ")
        switch kind {
        case .vote, .aloud: return "ask \(texts) answer \(answer ?? 1)" + (kind == .aloud ? " aloud" : "")
        case .election(let isSplit): return "elect \(texts) \(isSplit ? "together" : "first")"
        case .commands(let commands):
            let pairs = zip(choices, commands).flatMap { [$0, $1.description] }
            return "choose " + ([sentence] + pairs).map(Statement.quoted).joined(separator: " ")
        }
    }
}

extension LineParser {
    /// Reads `"…" "choice" "choice" answer 2`.
    mutating func question() throws(ScriptError) -> Question {
        let sentence = try text("a question")
        var choices: [String] = []
        while let next, next.isQuoted || next.text != "answer" { choices.append(try text("a choice")) }
        try check(choices)
        guard takes("answer") else { throw ScriptError("'answer' and the right choice are missing", column: column) }
        let answer = try count("the right choice", in: 1...choices.count)
        return Question(sentence, choices: choices, answer: answer, kind: takes("aloud") ? .aloud : .vote)
    }

    /// Reads `"…" "name" "name" together`.
    mutating func election() throws(ScriptError) -> Question {
        let (sentence, names) = try (text("a sentence"), [text("a candidate"), text("a second candidate")])
        let isSplit = takes("together")
        guard isSplit || takes("first") else { throw ScriptError("'together' or 'first' is missing", column: column) }
        return Question(sentence, choices: names, kind: .election(isSplit: isSplit))
    }

    /// Reads `"…" "choice" "command" "choice" "command"`.
    mutating func choiceOfCommands() throws(ScriptError) -> Question {
        let sentence = try text("a question")
        var (choices, commands) = ([String](), [Command]())
        while next != nil {
            choices.append(try text("a choice"))
            let (column, line) = (column, try text("the choice's command"))
            // Only a command is parsed, so that choices can't be nested.
            do throws(ScriptError) {
                var parser = try LineParser(line, nodes: nodes)
                commands.append(try parser.laterCommand())
            } catch { throw ScriptError(error.message, column: column) }
        }
        try check(choices)
        return Question(sentence, choices: choices, kind: .commands(commands))
    }

    private func check(_ choices: [String]) throws(ScriptError) {
        guard !(2...Question.choicesMax).contains(choices.count) else { return }
        throw ScriptError("a question has 2 to \(Question.choicesMax) choices, not \(choices.count)", column: column)
    }
}
