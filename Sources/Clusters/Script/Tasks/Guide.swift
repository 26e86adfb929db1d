import ClusterControl
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

/// The lines of a task that lead a student on the screen, sorted by their use.
package struct Guide: Sendable {
    /// One or more `once` lines, or one or more `expect` lines.
    package struct Goal: Sendable {
        package let text: String
        /// The terms of a log that is drawn after the text.
        package let log: [Term]
        /// True for `once` lines.
        package let isMilestone: Bool
        fileprivate let firstLine: Int
        package fileprivate(set) var conditions: [Condition] = []

        /// The places of its lines among those of their kind.
        package var lines: Range<Int> { firstLine..<firstLine + conditions.count }
    }

    /// The milestones, and then the goals for the end.
    package private(set) var goals: [Goal] = []
    /// The hints without a condition.
    package private(set) var ideas: [String] = []
    /// The other hints, each with the number of `once` lines above it.
    private var situated: [(hint: Hint, stage: Int)] = []
    /// The sentences of the `solved` lines. An exercise has a second one for the same moves with its rule on.
    package private(set) var conclusions: [String] = []
    package private(set) var beginning: [Statement.Kind] = []
    /// The commands that a student must not add.
    package private(set) var forbidden: [ForbiddenCommand] = []
    /// The writes to offer: those that only the conditions of hints name, and then those of the goals.
    package private(set) var writes: [NamedWrite] = []

    package init(of task: Script) {
        var words: (text: String, log: [Term]?)?
        var hasOpenGoal = false
        for statement in task.statements {
            switch statement.kind {
            case .guidance(.goal(let text, let log)): words = (text, log)
            case .guidance(.hint(let hint)): add(hint)
            case .guidance(.solved(let text)): conclusions.append(text)
            case .guidance(.begin(let kind)): beginning.append(kind)
            case .forbid(let commands): forbidden += commands
            case .once(let condition), .expect(let condition):
                let isMilestone = statement.kind == .once(condition)
                if words != nil || !hasOpenGoal || goals.last?.isMilestone != isMilestone {
                    hasOpenGoal = words != nil
                    addGoal(words ?? Guide.words(for: condition, isMilestone: isMilestone), isMilestone: isMilestone)
                }
                goals[goals.count - 1].conditions.append(condition)
                words = nil
            default: break
            }
        }
        forbidden += ForbiddenCommand.shortcuts.filter { !forbidden.contains($0) }
        goals = goals.filter { $0.isMilestone } + goals.filter { !$0.isMilestone }
        let wanted = task.writes
        let others = Condition.writes(in: steps.compactMap { $0.condition })
        writes = others.filter { write in !wanted.contains { $0 == write } } + wanted
    }

    private func lineCount(ofMilestones: Bool) -> Int {
        goals.last { $0.isMilestone == ofMilestones }?.lines.upperBound ?? 0
    }

    private mutating func add(_ hint: Hint) {
        guard hint.condition != nil else { return ideas.append(hint.text) }
        situated.append((hint, lineCount(ofMilestones: true)))
    }

    private mutating func addGoal(_ words: (text: String, log: [Term]?), isMilestone: Bool) {
        let first = lineCount(ofMilestones: isMilestone)
        goals.append(Goal(text: words.text, log: words.log ?? [], isMilestone: isMilestone, firstLine: first))
    }

    private static func words(for condition: Condition, isMilestone: Bool) -> (text: String, log: [Term]?) {
        let time = isMilestone ? "at some time, " : ""
        guard case .node(.node(let node), isEqual: true, .log(let terms)) = condition, (1...6).contains(terms.count)
        else { return (time + condition.sentence, nil) }
        return (time + "the log of \(node) is", terms)
    }

    // MARK: - Hints

    /// The hints for a situation that are shown on request.
    package var steps: [Hint] { situated.map { $0.hint }.filter { $0.alert == nil } }

    /// Returns the last hint of a kind whose condition is true.
    ///
    /// A hint above a `once` line ends when that goal is met. A step below one waits for it.
    ///
    /// - Parameter milestones: For each `once` line, whether it has been true.
    package func hint(_ alert: Hint.Alert?, for state: AuditedState, milestones: [Bool]) -> Hint? {
        func isOpen(_ stage: Int) -> Bool { stage == milestones.count || !milestones[stage] }
        // A faulty disk can still lose what a node has in memory, and a snapshot hides entries from conditions.
        if alert == .deadEnd, state.clusterState.nodes.contains(where: { $0.disk != .ok || $0.snapshot != nil }) {
            return nil
        }
        let own = situated.filter { $0.hint.alert == alert }
        // The last steps stay, even if a goal follows them.
        let stage = (own.first { isOpen($0.stage) } ?? own.last)?.stage
        return own.last { item in
            (alert == nil ? item.stage == stage : isOpen(item.stage)) && item.hint.condition?.holds(for: state) == true
        }?.hint
    }

    // MARK: - Moves

    /// Returns the line of a move. `thaw` lets a second pass.
    package static func line(for move: Command) -> Statement.Kind {
        move == .thaw ? .sleep(.seconds(1)) : .command(move)
    }

    /// Returns the rule that forbids a line; `nil` if the line is allowed.
    package func prohibition(of kind: Statement.Kind) -> ForbiddenCommand? {
        guard case .command(let command) = kind else { return forbidden.first { $0.matches(kind) } }
        // Each drawing asks this for each key, and the name is quicker to compare than the line.
        return forbidden.first { $0.words.first == command.name.rawValue && $0.matches(kind) }
    }

    /// Whether a line is a `boot` or a `rule` with which the task itself begins each script.
    package func grants(_ kind: Statement.Kind) -> Bool {
        beginning.contains(kind) && ForbiddenCommand.shortcuts.contains { $0.matches(kind) }
    }

    /// Whether a hint advises a command of this name.
    package func advises(_ name: CommandName) -> Bool { situated.contains { $0.hint.move?.name == name } }

    /// The first read that a hint advises.
    package var read: Request? {
        for case .client(let call)? in situated.map({ $0.hint.move }) where call.request.isRead { return call.request }
        return nil
    }
}
