import Canvas
import ClusterControl
import Explanations
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// The lines of the events pane: the cluster's events and the program's own messages, the latest last.
package struct EventLog: Sendable {
    package struct Line: Hashable, Sendable {
        package var at: Instant
        /// The timeline index of its event; of the last event if the line combines several.
        package var index: Int
        /// The nodes involved, starting with the one on which it happened. For a message, its sender and all receivers.
        package var nodes: [NodeID]
        package var text: String
        package var weight: Explanation.Weight
        /// The section of the paper or thesis at the end of the text; `nil` if the text has none.
        fileprivate var section: String?
        /// Whether the line is about the clock or the program itself. Left and Right skip such lines.
        package var isAside: Bool = false
        /// The message and the numbers of its copies, if the line is about a message.
        fileprivate var message = ""
        fileprivate var numbers: [UInt64] = []
    }

    package private(set) var lines: [Line] = []

    /// Routine messages of another program, such as etcd's heartbeats. They are shown only if a filter matches them.
    private var routine: [Line] = []

    /// Whether a load (steady writes by clients) is running. Meanwhile, messages and minor events of the nodes are left
    /// out.
    private var isLoaded = false

    private var preVoteRepeats = PreVoteRepeats()

    private static let linesMax = 2_000
    private static let routineMax = 500
    /// The line of a heavier event has only the beginning of its keys and values.
    private static let weightMax = 1_000

    /// Adds a line for an event, unless the event is unimportant.
    mutating func apply(_ event: Event, index: Int, given state: ClusterState) {
        if case .load(let load) = event.kind { isLoaded = load != nil }
        if case .began = event.kind { isLoaded = false }
        if preVoteRepeats.apply(event) { return }
        if case .sent(let sent) = event.kind {
            if !isLoaded { add(sent, at: event.at, index: index, state) }
            return
        }
        // Skip violations in a trace: the dashboard's own audit reports them, too.
        if case .violation = event.kind { return }
        // Skip `step`: the events that follow say more.
        if case .command(let command) = event.kind, command.name == .step { return }
        if event.isFrequent { return }
        let event = event.weight > EventLog.weightMax ? event.abridged : event
        let explanation = event.explanation
        guard explanation.weight >= (isLoaded && event.isOfNode ? .important : .normal) else { return }
        append(
            Line(
                at: event.at, index: index, nodes: explanation.nodes, text: event.screenLine(given: state),
                weight: explanation.weight, section: explanation.section, isAside: event.isAboutClock))
    }

    /// Adds a line for a message, unless it is routine. Copies that a node sends to several others at the same time
    /// share a line.
    private mutating func add(_ sent: MessageSent, at moment: Instant, index: Int, _ state: ClusterState) {
        var message = sent.message
        // The voter's own event already reports the answer.
        if message.isRoutine || message.kind == .voteResponse { return addRoutine(sent, at: moment, index: index) }
        message.entries = message.entries.map { state.described($0.map { $0.abridged }) }
        let summary = message.summary
        var line = Line(at: moment, index: index, nodes: [message.from], text: "", weight: .normal, message: summary)
        if let last = lines.last, last.message == summary, last.nodes.first == message.from, last.at == moment {
            line = lines.removeLast()
            line.index = index
        }
        line.nodes.append(message.to)
        line.numbers.append(sent.number)
        let receivers = line.nodes.dropFirst().map { $0.description }.joined(separator: ",")
        line.text = "\(message.from) → \(receivers)  \(summary)  \(EventLog.text(of: line.numbers))"
        append(line)
    }

    private mutating func addRoutine(_ sent: MessageSent, at moment: Instant, index: Int) {
        let message = sent.message
        guard message.name != nil else { return }
        let text = "\(message.from) → \(message.to)  \(message.summary)  \(EventLog.text(of: [sent.number]))"
        routine.append(
            Line(at: moment, index: index, nodes: [message.from, message.to], text: text, weight: .background))
        if routine.count > 2 * EventLog.routineMax { routine.removeFirst(EventLog.routineMax) }
    }

    /// Returns the numbers of a message's copies, in the syntax of `deliver`: `message #17`, `messages #17 to #20`.
    private static func text(of numbers: [UInt64]) -> String {
        guard let first = numbers.first, let last = numbers.last, numbers.count > 1 else {
            return numbers.map { "message #\($0)" }.joined()
        }
        let isRow = last &- first == UInt64(numbers.count - 1)
        return "messages " + (isRow ? "#\(first) to #\(last)" : numbers.map { "#\($0)" }.joined(separator: ", "))
    }

    /// Adds a message of the program itself, which has no event.
    ///
    /// - Parameter index: The timeline index of the event that the message is about; `nil` if it is about none.
    package mutating func add(_ text: String, at moment: Instant, weight: Explanation.Weight, index: Int? = nil) {
        append(
            Line(
                at: moment, index: index ?? lines.last?.index ?? 0, nodes: [], text: text, weight: weight,
                isAside: index == nil))
    }

    private mutating func append(_ line: Line) {
        lines.append(line)
        if lines.count > 2 * EventLog.linesMax { lines.removeFirst(lines.count - EventLog.linesMax) }
    }

    /// Returns the lines up to the event at `index` that contain `filter`, ignoring case. An empty filter matches all
    /// lines except routine messages, and one like `!prints` those of them without the word.
    func lines(matching filter: String, upTo index: Int) -> ArraySlice<Line> {
        let then = lines.prefix { $0.index <= index }
        guard !filter.isEmpty else { return then }
        let wanted = filter.lowercased()
        if wanted.first == "!" {
            let unwanted = String(wanted.dropFirst())
            return unwanted.isEmpty ? then : then.filter { !$0.text.lowercased().contains(unwanted) }[...]
        }
        let found = then.filter { $0.text.lowercased().contains(wanted) }
        let more = routine.filter { $0.index <= index && $0.text.lowercased().contains(wanted) }
        return more.isEmpty ? found[...] : (found + more).sorted { $0.index < $1.index }[...]
    }
}

extension EventLog.Line {
    /// The minimum number of characters to keep before the reason, which is the part after the colon.
    private static let headMin = 16

    /// The text without its section.
    private var sentence: Substring { text.dropLast(section.map { $0.count + " ()".count } ?? 0) }

    /// Returns the sentence in rows of at most `columns`. Further rows are indented.
    package func wrapped(columns: Int) -> [EventLog.Line] {
        Glyph.wrapped(String(sentence), columns: columns - 2).enumerated().map { row, part in
            var line = self
            line.text = row == 0 ? part : "  " + part
            return line
        }
    }

    /// Returns the text, shortened to fit into `columns` if possible. The section is removed first, then the end of the
    /// part before the reason: `n2 refuses n1 its…: its own log is newer`.
    package func text(columns: Int, ellipsis: String) -> String {
        guard Glyph.width(of: text) > columns else { return text }
        let excess = Glyph.width(of: String(sentence)) - columns
        guard excess > 0, let colon = sentence.firstRange(of: ": ")?.lowerBound else { return String(sentence) }
        let head = sentence[..<colon]
        let rest = max(EventLog.Line.headMin, head.count - excess - ellipsis.count)
        return rest + ellipsis.count < head.count ? head.prefix(rest) + ellipsis + sentence[colon...] : String(sentence)
    }
}

extension Event {
    /// Returns the event's sentence. Programs read the result of a call in its own terms, and people in plain words.
    package func screenLine(given state: ClusterState) -> String {
        if case .node(let node, let term, .raft(.appended(var appended))) = kind {
            appended.entries = state.described(appended.entries)
            return Event(at: at, sequence: sequence, kind: .node(node, term, .raft(.appended(appended)))).explanation
                .line
        }
        guard case .returned(let answer) = kind, !answer.result.isAnswer else { return explanation.line }
        return "\(answer.client): \(answer.result.wordsWithLeader(for: nil))"
    }

    /// Whether the event reports a change of the clock, or a command that changes it.
    package var isAboutClock: Bool {
        switch kind {
        case .clock, .stepped: true
        case .command(let command): [.clock, .steps].contains(command.name?.capability)
        default: false
        }
    }

    fileprivate var isOfNode: Bool { if case .node = kind { true } else { false } }
}

extension ClusterState {
    /// The entries of a typed board are empty, but they aren't no-ops.
    fileprivate func described(_ entries: [ObservedEntry]) -> [ObservedEntry] {
        entries.map { entry in
            var entry = entry
            if entry.term <= lastBareTerm, name(of: entry) == nil { entry.content = .text("empty") }
            return entry
        }
    }
}

extension Instant {
    /// The moment as minutes, seconds and milliseconds: `12:41.203`.
    package var clockText: String {
        let milliseconds = nanoseconds / 1_000_000
        let minutes = String(milliseconds / 60_000).rightAligned(in: 2, filler: "0")
        let seconds = String(milliseconds / 1_000 % 60).rightAligned(in: 2, filler: "0")
        let fraction = String(milliseconds % 1_000).rightAligned(in: 3, filler: "0")
        return "\(minutes):\(seconds).\(fraction)"
    }
}
