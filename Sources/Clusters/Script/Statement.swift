import ClusterControl
import Futures
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

/// One line of a script.
package struct Statement: Hashable, Sendable {
    /// The line number, counted from 1.
    package var line: Int
    package var kind: Kind

    package init(line: Int, kind: Kind) {
        self.line = line
        self.kind = kind
    }

    /// A line's command or directive.
    package enum Kind: Hashable, Sendable {
        case title(String)
        /// Where the script's story comes from.
        case source(String)
        /// A new cluster of this size.
        case cluster(Int)
        /// The initial content of a node's disk.
        case boot(Boot)
        /// The script breaks this property on purpose.
        case tolerate(Property)
        /// In a task: commands that a student's script must not have.
        case forbid([ForbiddenCommand])
        /// In a task: the condition must have been true at some time.
        case once(Condition)
        /// In a task: help for its students.
        case guidance(Guidance)
        /// A sentence for the audience.
        case say(String)
        /// The view for the next sentence or question; `nil` for the picture.
        case display(Lens?)
        /// The key with which a student gives the next line's command.
        case move(Move.Key)
        /// A question whose answer the audience predicts.
        case ask(Question)
        /// A command to the cluster.
        case command(Command)
        /// A command that depends on the cluster's state.
        case shorthand(Shorthand)
        /// A pause in cluster time.
        case sleep(Interval)
        /// Continues when the condition is true, and fails after this time.
        case wait(Condition, within: Interval)
        /// Fails unless the condition is true now.
        case expect(Condition)
        /// Runs the command in the step that makes the condition true, before the node that took this step sends or
        /// writes anything.
        case when(Condition, Command)
    }

    /// The default time limit of `wait`.
    package static let defaultTimeout = Interval.seconds(10)
}

/// A parsed script.
package struct Script: Hashable, Sendable {
    /// The lines, without empty ones and comments.
    package var statements: [Statement]
    /// The presenter's notes: the text of the lines that begin with `#:`, each with the number of the next step.
    package private(set) var notes: [Note] = []

    /// True if the text begins with ``savedMark``.
    package private(set) var isSavedSession: Bool = false

    /// The beginning of the first line that `save` writes. A file that begins so may be overwritten.
    package static let savedMark: String = "# Saved by raft-tui"

    /// The comments in which `save` has recorded the final state, without their ``outcomeMark``.
    package private(set) var savedOutcome: [String] = []
    /// The look of the typed board that the script starts with.
    package private(set) var look: BoardLook?
    package static let outcomeMark: String = "# At the end, "

    package struct Note: Hashable, Sendable {
        package let step: Int
        package let text: String
    }

    /// The size of the cluster for a script without a `cluster` line.
    package static let defaultNodes = 5

    package init(_ statements: [Statement]) { self.statements = statements }

    /// Returns the script without the lines of this kind. The other lines keep their numbers.
    package func without(_ kind: Statement.Kind) -> Script { Script(statements.filter { $0.kind != kind }) }

    /// Parses a script.
    ///
    /// - Parameter nodes: The cluster's size if the script has no `cluster` line; `nil` if it is unknown.
    /// - Throws: ``ScriptError`` at the first invalid line.
    package init(parsing text: String, nodes: Int?) throws(ScriptError) {
        var nodes = nodes
        var hasBoard = false
        statements = []
        // Split by scalars, because `\r\n` is a single `Character`. The carriage return then counts as white space.
        // Some editors begin a file with a byte order mark.
        let scalars = text.unicodeScalars.drop { $0 == "\u{feff}" }
        isSavedSession = scalars.starts(with: Script.savedMark.unicodeScalars)
        // Very old editors end lines with a carriage return alone.
        let end: Unicode.Scalar = scalars.contains("\n") ? "\n" : "\r"
        let lines = scalars.split(separator: end, maxSplits: Script.linesMax, omittingEmptySubsequences: false)
        if lines.count > Script.linesMax, lines.last?.isEmpty == false {
            var error = ScriptError("a script has at most \(Script.linesMax) lines: shorten it", column: 1)
            error.line = lines.count
            throw error
        }
        for (index, line) in lines.enumerated() {
            let number = index + 1
            if line.starts(with: "#:".unicodeScalars) {
                notes.append(Note(step: slideCount + 1, text: Script.trimmed(line.dropFirst(2))))
            }
            if line.first == "#", look == nil { look = BoardLook(comment: String(line)) }
            if isSavedSession, line.starts(with: Script.outcomeMark.unicodeScalars) {
                savedOutcome.append(Script.trimmed(line.dropFirst(Script.outcomeMark.count)))
            }
            do throws(ScriptError) {
                if let board = try Board(command: String(line)) {
                    try begin(with: board.lines(inPlaceOf: String(line.prefix { $0 != "#" })), line: number)
                    (nodes, hasBoard) = (board.rows.count, true)
                    continue
                }
                guard let kind = try Statement.Kind(parsing: String(line), nodes: nodes) else { continue }
                try checkPlace(of: kind)
                // A sentence or a question about typed logs needs the nodes, which only a line such as `sleep` starts.
                if hasBoard, kind.isSlide, statements.allSatisfy({ $0.kind.isPrologue }) {
                    statements.append(Statement(line: number, kind: .sleep(.milliseconds(1))))
                }
                if case .cluster(let count) = kind { nodes = count }
                if case .command(.members(let added, _)) = kind, let last = added.max(), let known = nodes {
                    nodes = max(known, Int(last.rawValue))
                }
                statements.append(Statement(line: number, kind: kind))
            } catch {
                var error = error
                error.line = number
                throw error
            }
        }
        try checkedMoves()
    }

    private static let linesMax = 100_000

    private mutating func begin(with prologue: String, line: Int) throws(ScriptError) {
        guard statements.allSatisfy({ $0.kind.isHeading }) else {
            throw ScriptError("'futures' replaces 'cluster', and must come first, after title and source", column: 1)
        }
        statements += try Script(parsing: prologue, nodes: nil).statements.map {
            Statement(line: line, kind: $0.kind)
        }
    }

    private static func trimmed(_ text: Substring.UnicodeScalarView) -> String {
        String(text).split(whereSeparator: { $0.isWhitespace }).joined(separator: " ")
    }

    /// Throws if a line isn't allowed after the lines so far.
    private func checkPlace(of kind: Statement.Kind) throws(ScriptError) {
        switch kind {
        case .cluster:
            guard statements.allSatisfy({ $0.kind.isHeading }) else {
                throw ScriptError("'cluster' must come first, after title and source", column: 1)
            }
        case .boot(let boot):
            guard statements.allSatisfy({ $0.kind.isPrologue }) else {
                throw ScriptError("'boot' must come before the nodes start", column: 1)
            }
            for case .boot(let other) in statements.map({ $0.kind }) {
                guard other.node != boot.node else {
                    throw ScriptError("\(boot.node) already has a boot line", column: 6)
                }
                if let index = boot.conflict(with: other) {
                    throw ScriptError(
                        "the logs of \(other.node) and \(boot.node) violate Log Matching at entry \(index): entries of one index and term must be the same",
                        column: 6)
                }
            }
        default: break
        }
    }

    /// The cluster's size; `nil` if the script doesn't set it.
    package var nodes: Int? { first { if case .cluster(let count) = $0 { count } else { nil } } }

    /// Returns the value of the first line that has one.
    func first<Result>(_ value: (Statement.Kind) -> Result?) -> Result? {
        for statement in statements { if let value = value(statement.kind) { return value } }
        return nil
    }
}

extension Script {
    /// Why the cluster can't play the script, with the line; `nil` if it can.
    ///
    /// - Parameter limit: Returns why the cluster lacks a capability; `nil` if the cluster has the capability.
    package func refusal(by limit: (Capability) -> CommandError?) -> String? {
        var isFirst = true
        for statement in statements {
            isFirst = isFirst && statement.kind.isPrologue
            for capability in statement.kind.capabilities(isFirst: isFirst) {
                if let refusal = limit(capability) { return "line \(statement.line): \(refusal)" }
            }
        }
        return nil
    }
}

extension Statement.Kind {
    /// The capabilities that a cluster needs for the line.
    ///
    /// - Parameter isFirst: Whether the nodes have not started yet.
    fileprivate func capabilities(isFirst: Bool) -> [Capability] {
        switch self {
        case .boot: [.preparedDisks]
        case .ask(let question): question.commands.map { $0.capability }
        case .when(_, let command): [.armedCommands, command.capability]
        case .command(let command): [command.capability(isFirst: isFirst)]
        case .shorthand(let shorthand): [shorthand.name.capability]
        case .title, .source, .cluster, .tolerate, .say, .display, .move, .sleep, .wait, .expect, .forbid, .once,
            .guidance:
            []
        }
    }

    var isSlide: Bool {
        switch self {
        case .say, .ask: true
        default: false
        }
    }

    fileprivate var isHeading: Bool {
        switch self {
        case .title, .source: true
        default: false
        }
    }

    /// Whether the line can run before the nodes start.
    package var isPrologue: Bool {
        switch self {
        case .title, .source, .cluster, .boot, .tolerate, .say, .display, .move, .when, .forbid, .once, .guidance: true
        case .ask(let question): question.commands.isEmpty
        case .command(let command): command.has(.preparesNodes)
        case .sleep, .wait, .expect, .shorthand: false
        }
    }

    /// Whether the line could wait forever while the clock is frozen.
    package var takesTime: Bool {
        switch self {
        case .sleep, .wait: true
        case .command(.client(let command)): !command.isBackground
        default: false
        }
    }

    /// Parses a line; `nil` if it is empty or a comment.
    package init?(parsing line: String, nodes: Int?) throws(ScriptError) {
        let kind = try LineParser.read(line, nodes: nodes) { (parser) throws(ScriptError) in
            try parser.line(among: Catalogue.scriptNames)
        }
        guard let kind else { return nil }
        self = kind
    }
}

extension LineParser {
    /// Parses a whole line of a script.
    ///
    /// - Parameter names: The names to suggest for an unknown one.
    mutating func line(among names: [String]) throws(ScriptError) -> Statement.Kind {
        let word = try require("a command")
        let kind: Statement.Kind
        if let shorthand = try shorthand(word.name) {
            kind = .shorthand(shorthand)
        } else if let name = CommandName(rawValue: word.name) {
            kind = .command(try command(name))
        } else if let name = word.name == "nodes" ? .cluster : ScriptName(rawValue: word.name) {
            kind = try statement(name)
        } else if PromptName(word.name) != nil {
            throw ScriptError("'\(word.name)' is for the prompt", column: word.column)
        } else {
            throw Vocabulary.unknown(word, among: names)
        }
        try finish()
        return kind
    }

    /// Parses the rest of a line that only scripts have.
    fileprivate mutating func statement(_ name: ScriptName) throws(ScriptError) -> Statement.Kind {
        switch name {
        case .title: try .title(text("a title"))
        case .source: try .source(text("a source"))
        case .cluster: try .cluster(count("a cluster's size", in: 1...9))
        case .say: try .say(text("a sentence"))
        case .display: try .display(lens())
        case .move: try .move(choice("key"))
        case .ask: try .ask(question())
        case .elect: try .ask(election())
        case .choose: try .ask(choiceOfCommands())
        case .sleep: try .sleep(waitingTime("a sleep"))
        case .wait: try .wait(condition(), within: takes("within") ? waitingTime("a time") : Statement.defaultTimeout)
        case .expect: try .expect(condition())
        case .forbid: try .forbid(forbiddenCommands())
        case .once: try .once(condition())
        case .hint: try .guidance(.hint(hint()))
        case .goal: try .guidance(.goal(text("a goal"), log: next == nil ? nil : terms()))
        case .solved: try .guidance(.solved(text("a sentence")))
        case .begin: try .guidance(.begin(firstLine()))
        case .boot: try .boot(boot())
        case .tolerate: try .tolerate(choice("property"))
        case .when: try .when(condition(), armedCommand())
        }
    }

    /// `do` and a command.
    private mutating func armedCommand() throws(ScriptError) -> Command {
        guard takes("do") else { throw ScriptError("'do' and a command are missing", column: column) }
        return try laterCommand()
    }
}

extension Statement.Kind: CustomStringConvertible {
    /// The line as it is written in a script.
    package var description: String {
        switch self {
        case .title(let text): "title \(Statement.quoted(text))"
        case .source(let text): "source \(Statement.quoted(text))"
        case .cluster(let count): "cluster \(count)"
        case .say(let text): "say \(Statement.quoted(text))"
        case .display(let lens): "display \(lens?.description ?? "picture")"
        case .move(let key): "move \(key.rawValue)"
        case .ask(let question): question.description
        case .command(let command): command.description
        case .shorthand(let shorthand): shorthand.description
        case .sleep(let length): "sleep \(DurationText.text(of: length))"
        case .wait(let condition, Statement.defaultTimeout): "wait \(condition)"
        case .wait(let condition, let timeout): "wait \(condition) within \(DurationText.text(of: timeout))"
        case .expect(let condition): "expect \(condition)"
        case .forbid(let commands): "forbid " + commands.map { $0.description }.joined(separator: " ")
        case .once(let condition): "once \(condition)"
        case .guidance(let guidance): guidance.description
        case .boot(let boot): boot.description
        case .tolerate(let property): "tolerate \(property.rawValue)"
        case .when(let condition, let command): "when \(condition) do \(command)"
        }
    }
}

extension Statement {
    /// Returns `text` in quotes, as it is written in a script.
    package static func quoted(_ text: String) -> String {
        let word = Word.quoted(Array(text.utf8))
        return word.utf8.first == UInt8(ascii: "\"") ? word : "\"\(word)\""
    }
}

extension Script: CustomStringConvertible {
    /// The script as text, one statement a line.
    package var description: String { statements.map { "\($0.kind)\n" }.joined() }
}

extension Script {
    /// The script's title, if it has one.
    package var title: String? { first { if case .title(let text) = $0 { text } else { nil } } }

    /// Where the script's story comes from, if the script names it.
    package var source: String? { first { if case .source(let text) = $0 { text } else { nil } } }
}
