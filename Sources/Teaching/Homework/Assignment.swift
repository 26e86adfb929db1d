import ClusterControl
import KeyValue
import Lessons
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// A task or an exercise as it is played on a screen: how its scripts begin, and which lines a move adds.
package struct Assignment: Sendable {
    package let name: String
    package let task: Script
    package let guide: Guide
    /// Its place in the course; `nil` for a variant, and for a teacher's own task.
    package let item: Course.Item?

    /// The pause after a move on links without latency: two heartbeats, and less than any election timeout.
    static let shortPause = Statement.Kind.sleep(.milliseconds(100))
    /// The pause in which messages that travel can elect a leader, and repair the logs.
    static let longPause = Statement.Kind.sleep(.milliseconds(250))

    package init(_ task: Script, named name: String) {
        self.name = name
        self.task = task
        guide = Guide(of: task)
        item = Course.item(named: name).flatMap { $0.task == task ? $0 : nil }
    }

    package var isExercise: Bool { item?.kind == .exercise }
    var size: Int { task.nodes ?? Script.defaultNodes }
    var nodes: [NodeID] { (1...size).map { NodeID($0) } }

    func allows(_ kind: Statement.Kind) -> Bool { guide.prohibition(of: kind) == nil }

    // MARK: - The beginning

    /// Timers are held and CheckQuorum is off, so that the pauses neither elect nor depose a leader.
    private var setup: [Statement.Kind] {
        let commands: [Command] = [
            .nodes(.holdTimer, nodes.map { .node($0) }), .option(.checkQuorum(false)),
            .links(.latency(.milliseconds(10) ... .milliseconds(14)), []),
        ]
        return [.cluster(size)] + commands.map { .command($0) }
    }

    /// The text of a script without moves.
    package var firstText: String {
        isExercise ? "" : (setup + guide.beginning).filter { allows($0) || guide.grants($0) }.map { "\($0)\n" }.joined()
    }

    /// True for an exercise in which one of Raft's rules is off.
    package var hasRuleOff: Bool { isExercise && guide.beginning.contains { $0.isRule } }

    /// Returns the lines that prepare an exercise's position. They aren't part of the student's script.
    package func position(keepsRules: Bool = false) -> [Statement] {
        guard isExercise else { return [] }
        let paper: [Statement.Kind] = [.command(.option(.preVote(false))), .command(.option(.stayCandidate(true)))]
        let own = guide.beginning.filter { !keepsRules || !$0.isRule }
        let tolerated = Property.allCases.map { Statement.Kind.tolerate($0) }
        return (setup + paper + tolerated + own + [Assignment.longPause]).map { Statement(line: 0, kind: $0) }
    }

    /// Returns a student's script, ready to be played for the screen.
    package func attempt(_ student: Script = Script([]), keepsRules: Bool = false) -> Attempt {
        Attempt(
            Script(position(keepsRules: keepsRules) + student.statements), at: task, seed: Assessment.seeds.lowerBound,
            guide: guide, mayBreakRaft: isExercise)
    }

    // MARK: - Moves

    /// Returns the lines for the commands of one key, with the pause after them. `thaw` lets a second pass.
    package func lines(for commands: [Command], in state: ClusterState) throws(CommandError) -> [Statement.Kind] {
        var lines: [Statement.Kind] = []
        // A typed write would be sent again and again, and fill the logs that an exercise is about.
        for command in commands { lines.append(try line(for: isExercise ? command.asKey(in: state) : command)) }
        let isCalm = state.nodes.allSatisfy { $0.isTimerHeld || !$0.isRunning }
        let hasLatency = state.links.values.contains { $0.latencyMax > .zero }
        let pause = isCalm && hasLatency ? Assignment.longPause : Assignment.shortPause
        return lines + (commands != [.thaw] && allows(pause) ? [pause] : [])
    }

    private func line(for command: Command) throws(CommandError) -> Statement.Kind {
        guard command == .thaw || ![.clock, .steps].contains(command.capability) else {
            throw CommandError("the clock runs only during your moves: Space lets a second pass")
        }
        guard command.name != .load else { throw CommandError("a load would make every move slow: write with set") }
        if let refusal = Script.refusalsInTasks[command.name] { throw CommandError(refusal) }
        guard command.name != .compact, command.name != .defragment else { throw .onlyEtcd }
        let kind = Guide.line(for: command)
        guard let rule = guide.prohibition(of: kind) else { return kind }
        throw CommandError(
            "this \(isExercise ? "exercise" : "task") forbids \(rule.form): reach its goals without that")
    }
}

extension Statement.Kind {
    fileprivate var isRule: Bool { if case .command(.rule) = self { true } else { false } }
}

extension Command {
    /// Returns the command as a key sends it. A call goes to the leader, and runs in the background.
    func asKey(in state: ClusterState) -> Command { asKey(leader: state.leader.map { .node($0.id) }) }

    func asKey(leader: NodeReference?) -> Command {
        guard case .client(var call) = self else { return self }
        call.via = call.via ?? leader
        call.isBackground = true
        return .client(call)
    }
}
