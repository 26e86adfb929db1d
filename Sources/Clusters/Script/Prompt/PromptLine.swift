import Futures
import RaftCore
import RaftEvents

/// A line at the prompt.
package enum PromptLine: Hashable, Sendable {
    /// A command to the cluster.
    case command(Command)
    case shorthand(Shorthand)
    /// Says who leads, and which nodes are down; or shows everything about one node.
    case status(NodeID?)
    /// Lists the entries of all logs.
    case log
    /// Shows the keys and values of each node.
    case store
    /// Replaces the cluster by a new one of this size.
    case nodes(Int)
    /// Sets the cluster aside, and starts nodes with these logs.
    case futures(Board)
    /// Shows whether a condition is true.
    case expect(Condition)
    /// A sentence for the audience.
    case say(String)
    /// Shows this view; `nil` shows the picture.
    case display(Lens?)
    /// Saves the screen to this file, as SVG if the name ends in `.svg`, otherwise as text.
    case screenshot(String)
    /// Saves all commands since the cluster began to this file, as a script.
    case save(String)
    /// Starts recording the screen to this file; `nil` stops the recording.
    case record(String?)
    /// Shows what led to the last event on the screen.
    case why
    /// Shows the cluster as it was this many events earlier.
    case back(Int)
    /// Shows the present state again.
    case live
    /// Starts this item of the course; `nil` opens the list.
    case lesson(String?)
    case hint
    /// Lists the frequent questions that match these words.
    case faq(String)
    /// Goes to the lesson's next step.
    case next
    /// Goes back by one step of the lesson.
    case previous
    /// The number of hands for each choice of the lesson's question.
    case hands([Int])
    /// Confirms the phone with this code as the lecturer's; `nil` for none.
    case presenter(String?)
    /// Saves the summary of the lecture to this file, as a web page; `nil` shows it.
    case summary(String?)
    /// Opens the help, filtered by this text.
    case help(String)
    /// Empties the console.
    case clear
    case quit

    /// Parses a line; `nil` if it is empty or a comment.
    ///
    /// - Parameter lessonRefusal: Returns why no lesson has a name; `nil` if one has it.
    /// - Throws: ``ScriptError`` if the line is invalid, or works only in a script.
    package init?(parsing line: String, nodes: Int, names: [NodeID: String] = [:], lessonRefusal: (String) -> String?)
        throws(ScriptError)
    {
        let areRows = Board.isRow(line) && (try? Board(parsing: line))?.rows.count != 1
        var board = try Board(command: line)
        let start = line.drop { $0.isWhitespace }
        if start.lowercased().hasPrefix("logs "), start.contains(where: { ":,[".contains($0) }) {
            board = try Board(command: "futures" + start.dropFirst("logs".count))
        }
        if board == nil, areRows { board = try Board(command: "futures " + line) }
        if let board {
            self = .futures(board)
            return
        }
        let parsed = try LineParser.read(line, nodes: nodes, names: names) { (parser) throws(ScriptError) in
            try PromptLine(&parser, lessonRefusal)
        }
        guard let parsed else { return nil }
        self = parsed
    }

    private init(_ parser: inout LineParser, _ lessonRefusal: (String) -> String?) throws(ScriptError) {
        guard let name = parser.next.flatMap({ PromptName($0.name) }) else {
            self = try PromptLine(ofScript: &parser)
            return
        }
        _ = parser.take()
        switch name {
        case .status: self = .status(parser.next == nil ? nil : try parser.node())
        case .log: self = .log
        case .store: self = .store
        case .futures: self = .display(.futures)
        case .nodes:
            self = parser.next == nil ? .status(nil) : .nodes(try parser.count("a cluster's size", in: 1...9))
        case .help: self = .help(parser.next == nil ? "" : try parser.text("a command"))
        case .back:
            if parser.next?.name.hasSuffix("s") == true {
                throw ScriptError("back counts events, not time: type back 10", column: parser.column)
            }
            self = .back(parser.next == nil ? 1 : try parser.count("a count of events", in: 1...100_000))
        case .live: self = .live
        case .why: self = .why
        case .lesson:
            let column = parser.column
            var words: [String] = []
            while parser.next != nil { words.append(try parser.text("a lesson")) }
            let name = words.isEmpty ? nil : words.joined(separator: " ")
            if let reason = name.flatMap(lessonRefusal) { throw ScriptError(reason, column: column) }
            self = .lesson(name)
        case .faq:
            var words: [String] = []
            while parser.next != nil { words.append(try parser.text("a word")) }
            self = .faq(words.joined(separator: " "))
        case .hint: self = .hint
        case .next: self = .next
        case .presenter: self = .presenter(parser.takes("off") ? nil : try parser.text("the phone's code, or off,"))
        case .summary: self = .summary(parser.next == nil ? nil : try parser.text("a file"))
        case .hands:
            var hands: [Int] = []
            repeat { hands.append(try parser.count("a number of hands", in: 0...100_000)) } while parser.next != nil
            self = .hands(hands)
        case .previous: self = .previous
        case .screenshot: self = .screenshot(try parser.text("a file"))
        case .save: self = .save(try parser.text("a file"))
        case .record: self = .record(parser.takes("off") ? nil : try parser.text("a file, or off,"))
        case .clear: self = .clear
        case .quit: self = .quit
        }
        try parser.finish()
    }

    /// Parses a line that scripts have, too.
    private init(ofScript parser: inout LineParser) throws(ScriptError) {
        let column = parser.column
        let word = parser.next?.name ?? ""
        switch ScriptName(rawValue: word) {
        case nil, .expect?, .say?, .display?: break
        case .forbid?, .once?, .goal?, .solved?, .begin?:
            throw ScriptError("'\(word)' works only in a task: raft-tui grade plays one", column: column)
        default: throw ScriptError("'\(word)' works only in a script: raft-tui run plays one", column: column)
        }
        switch try parser.line(among: Catalogue.promptNames) {
        case .command(let command): self = .command(command)
        case .shorthand(let shorthand): self = .shorthand(shorthand)
        case .expect(let condition): self = .expect(condition)
        case .say(let sentence): self = .say(sentence)
        case .display(let lens): self = .display(lens)
        default: preconditionFailure("the other lines of scripts were rejected above")
        }
    }
}
