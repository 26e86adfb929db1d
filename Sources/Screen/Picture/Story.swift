import Explanations
import KeyValue
import RaftCore
import RaftEvents

extension Picture {
    /// A turning point, in a few words.
    package struct StoryLine: Hashable, Sendable {
        package let text: String
        /// The section of the paper or the thesis that explains it.
        package let section: String?
        package let tone: Tone
        /// The timeline index of its event.
        package let index: Int

        /// In a call, the words after the first are a user's text. In most faults and repairs, each digit is a node.
        func with(_ names: NodeNames) -> StoryLine {
            guard !names.isEmpty else { return self }
            let isOnNodes = CommandDone(text: text).changesCluster && !text.contains("%") && !text.contains("latency")
            let named =
                isOnNodes
                ? names.put(into: text.map { $0.isNumber ? "n\($0)" : "\($0)" }.joined())
                : names.put(into: text, keeping: [String(text.drop { $0 != " " })])
            return StoryLine(text: named, section: section, tone: tone, index: index)
        }
    }

    package enum Tone: Hashable, Sendable {
        case plain
        case term(Term)
        case fault
    }
}

/// The latest turning points: faults, elections, answers to clients, and repairs.
struct Story: Sendable {
    private(set) var lines: [Picture.StoryLine] = []
    /// The node whose candidacy is the last line. Its next one replaces that line.
    private var lastCandidate: NodeID?

    private static let linesMax = 60

    /// Applies an event that `state` doesn't include yet, and `calls` does.
    mutating func apply(_ event: Event, index: Int, before state: ClusterState, _ calls: RecentCalls) {
        guard let (text, section, tone) = Story.line(about: event, state, calls) else { return }
        var candidate: NodeID?
        if case .node(let node, _, .raft(.roleChanged(let change))) = event.kind, change.role == .candidate {
            candidate = node
            if lastCandidate == node { lines.removeLast() }
        }
        lastCandidate = candidate
        append(Picture.StoryLine(text: text, section: section, tone: tone, index: index))
    }

    /// Adds the first step in which a rule that is off has made a difference.
    mutating func add(_ skipped: Skipped, of node: NodeID, index: Int) {
        lastCandidate = nil
        append(
            Picture.StoryLine(
                text: "\(node) skips \(skipped.rule)", section: skipped.section, tone: .fault, index: index))
    }

    private mutating func append(_ line: Picture.StoryLine) {
        if lines.count >= Story.linesMax { lines.removeFirst() }
        lines.append(line)
    }

    private typealias Line = (text: String, section: String?, tone: Picture.Tone)

    /// Returns `nil` if the event isn't a turning point.
    private static func line(about event: Event, _ state: ClusterState, _ calls: RecentCalls) -> Line? {
        switch event.kind {
        case .command(let command) where command.isFault: (command.text, nil, .fault)
        case .command(let command) where isRepair(command):
            (command.text + (command.takesBack.map { " \($0)" } ?? ""), nil, .plain)
        case .returned(let answer):
            calls[answer.call].map {
                (
                    "\($0.call.request.abridged.line): \(answer.result.words(isOfRead: $0.call.request.isRead))", nil,
                    .plain
                )
            }
        case .node(let node, let term, let event): line(about: event, of: node, in: term, state)
        default: nil
        }
    }

    private static func line(about event: NodeEvent, of node: NodeID, in term: Term, _ state: ClusterState) -> Line? {
        switch event {
        case .raft(.roleChanged(let change)):
            if change.role == .candidate { return ("\(node) starts term \(term)", "§5.2", .term(term)) }
            if change.role == .leader { return ("\(node) wins term \(term)", "§5.2", .term(term)) }
            guard state[node]?.role == .leader else { return nil }
            return ("\(node) steps down", section(of: change.reason), .plain)
        case .raft(.truncated(let truncated)):
            let entry = truncated.count == 1 ? state[node]?.log.entry(at: truncated.last) : nil
            return (
                "\(node) removes \(entry.flatMap { state.name(of: $0) } ?? truncated.count.of("entry", "entries"))",
                "§5.3", .plain
            )
        case .raft(.snapshotInstalled): return ("\(node) installs a snapshot", "§7", .plain)
        case .raft(.halted): return ("\(node) halts", nil, .fault)
        case .failed: return ("\(node) fails", nil, .fault)
        case .stopped(let stopped) where stopped.unreachable != nil: return ("\(node) can't be watched", nil, .fault)
        default: return nil
        }
    }

    private static func section(of reason: RoleChange.Reason) -> String? {
        switch reason {
        case .laterTerm: "§5.1"
        case .majorityLost: "thesis §6.2"
        case .removed: "thesis §4.2.2"
        default: nil
        }
    }

    private static func isRepair(_ command: CommandDone) -> Bool {
        command.name != .freeTimer
            && (command.has(.repair) || command.has(.startsNodes) || command.has(.changesMembers))
    }
}
