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
        func add(_ text: String, _ section: String? = nil, _ tone: Picture.Tone = .plain) {
            if lines.count >= Story.linesMax { lines.removeFirst() }
            lines.append(Picture.StoryLine(text: text, section: section, tone: tone, index: index))
            lastCandidate = nil
        }
        switch event.kind {
        case .command(let command) where command.isFault: add(command.text, nil, .fault)
        case .command(let command) where Story.isRepair(command):
            add(command.text + (command.takesBack.map { " \($0)" } ?? ""))
        case .returned(let answer):
            guard let record = calls[answer.call] else { return }
            add("\(record.call.request.abridged.line): \(answer.result.words)")
        case .node(let node, let term, .raft(.roleChanged(let change))):
            switch change.role {
            case .candidate:
                if lastCandidate == node { lines.removeLast() }
                add("\(node) starts term \(term)", "§5.2", .term(term))
                lastCandidate = node
            case .leader: add("\(node) wins term \(term)", "§5.2", .term(term))
            case .follower where state[node]?.role == .leader:
                add("\(node) steps down", change.reason == .majorityLost ? "thesis §6.2" : "§5.1")
            case .follower, .precandidate: break
            }
        case .node(let node, _, .raft(.truncated(let truncated))):
            let entry = truncated.count == 1 ? state[node].flatMap { truncated.mostTelling(in: $0.log) } : nil
            add("\(node) removes \(entry?.words ?? truncated.count.of("entry", "entries"))", "§5.3")
        case .node(let node, _, .raft(.snapshotInstalled)): add("\(node) installs a snapshot", "§7")
        case .node(let node, _, .raft(.halted)): add("\(node) halts", nil, .fault)
        case .node(let node, _, .failed): add("\(node) fails", nil, .fault)
        case .node(let node, _, .stopped(let stopped)) where stopped.unreachable != nil:
            add("\(node) can't be reached", nil, .fault)
        default: break
        }
    }

    private static func isRepair(_ command: CommandDone) -> Bool {
        command.name != .freeTimer
            && (command.has(.repair) || command.has(.startsNodes) || command.has(.changesMembers))
    }
}
