import Canvas
import ClusterControl
import KeyValue
import Lessons
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import Script

// A task's verdicts and hints, in the keys or the buttons of this screen.

extension Moment {
    /// The name of the lesson, story or task on the screen.
    package var courseItem: String? { activity.task?.item?.name ?? activeLesson?.courseItem }

    /// The item of the course that follows it.
    package var nextItem: LecturePlan.Part? { courseItem.flatMap(plan.part(after:)) }

    /// True if the lesson on the screen is the last of the course's core, and no review leads on from it.
    package var endsCore: Bool { courseItem.map(plan.endsCore) ?? false }

    /// False for a command that the task on the screen would refuse as forbidden.
    package func allows(_ command: @autoclosure () -> Command) -> Bool {
        guard let task = activity.task else { return true }
        return task.showing == nil && task.guide.prohibition(of: Guide.line(for: command())) == nil
    }

    // MARK: - Verdicts

    /// The sentences beside a task's goals; `nil` while there is nothing to add to them.
    package var verdictOnTask: String? {
        guard let task = activity.task else { return nil }
        if let showing = task.showing { return words(for: showing, of: task) }
        guard task.progress.phase != .replaying else { return "Playing your moves again …" }
        switch task.progress.verdict {
        case .open: return nil
        case .checking: return "Checking your moves with other timing …"
        case .solved: return (["Solved!"] + task.guide.conclusions.prefix(1)).joined(separator: " ")
        case .luck:
            return "That was luck: it fails with other timing. Let a second pass, here or before your last move."
        case .warning(let text): return "\(text) \(directionsBack)"
        case .deadEnd(let text): return "Dead end: \(text) \(directionsBack)"
        case .mistake(let text): return text
        }
    }

    private var wayToUndo: String {
        if display.hasButtons { return "Tap Undo" }
        return hasConsole ? "Enter undo" : "Press \(ActionID.undo.key)"
    }

    private var wayToEnterLine: String {
        if hasConsole { return "Enter" }
        return display.hasButtons ? "Add the line" : "Press \(ActionID.command.key) and enter"
    }

    private var directionsBack: String {
        switch activity.task?.progress.retreat {
        case nil: "\(wayToUndo) to go back."
        case .reset?: "Start again. " + directions(for: .reset)
        case .undo(1)?: "\(wayToUndo) to take back 1 move."
        case .undo(let count)?: "\(wayToUndo) \(count) times to take back \(count) moves."
        }
    }

    private func words(for showing: TaskState.Showing, of task: TaskState) -> String {
        let conclusions = task.guide.conclusions
        switch (showing, task.progress.phase) {
        case (.solution, .resting):
            return "That was a solution. \(conclusions.first ?? "") \(wayToUndo) to try it yourself."
        case (.solution, _): return "A solution is playing. It earns no tick."
        case (.withRule, .resting):
            guard run.audit.findingsSoFar.isEmpty, run.derived.recent.peaks.lostCommit(in: run.present) == nil else {
                return "These moves destroy too much: even the rule can't prevent the damage."
            }
            return "With the rule on, the same moves break nothing. \(conclusions.last ?? "")"
        case (.withRule, _): return "Your moves are playing again, now with the rule on."
        }
    }

    /// The way on from a task that is over.
    package var sequelOfTask: String? {
        guard let task = activity.task, task.isOver, !task.canHurry else { return nil }
        let key = display.hasButtons ? "Next" : recipe(for: .nextLesson).words
        if task.hasRuleOff, task.showing == nil {
            let halted = NodeSet(run.present.nodes.filter { $0.standing == .halted }.map { $0.id })
            let damage = halted.isEmpty ? "" : "\(halted.inWords) halted at a self-check that Raft itself lacks. "
            return damage + "\(key): the same moves with the rule on."
        }
        let next = nextItem.map { "\(key): \($0.label)." }
        guard task.kind == .task, !display.hasButtons else { return next }
        let save = "For homework, \(hasConsole ? "" : ":")save \(task.name).raft writes the file to hand in."
        return (next.map { $0 + " " } ?? "") + save
    }

    // MARK: - Hints

    /// The hint that the student has asked for in this position: the nudge, or the step with the way to take it.
    package var latestHint: String? {
        guard let hints = activity.task?.hints else { return nil }
        guard let step = hints.step else { return hints.nudge }
        guard let move = step.move else { return step.text }
        return step.text + " " + (move == .undo ? directionsBack : directions(for: move))
    }

    /// The hints that the student has asked for, the latest last.
    package var hintsOfTask: [String] {
        guard let task = activity.task else { return [] }
        let ideas = Array(task.guide.ideas.prefix(task.hints.ideaCount))
        guard let latest = latestHint, !ideas.contains(latest) else { return ideas }
        return ideas + [latest]
    }

    private func directions(for move: Command) -> String {
        let inputs = hasConsole ? [] : inputs(for: move)
        guard !inputs.isEmpty else { return "\(wayToEnterLine) \(move)." }
        let names = inputs.map { display.hasButtons ? $0.button : $0.key }
        return (display.hasButtons ? "Tap " : "Press ") + names.joined(separator: ", then ") + "."
    }

    /// A key's name, and the button that does the same.
    package typealias Input = (key: String, button: String)

    /// Returns the inputs that make a move now; none if it must be typed.
    package func inputs(for move: Command) -> [Input] {
        switch move {
        case .thaw: [(ActionID.freeze.key, "Wait")]
        case .undo: [(ActionID.undo.key, "Undo")]
        case .reset: [(ActionID.reset.key, "More, then Reset")]
        case .links(.heal, []): [(ActionID.heal.key, "Heal")]
        case .isolate(let node): inputs(on: [node], (ActionID.isolate.key, "\"Cut all its links\""))
        case .nodes(.timeout, let nodes): inputs(on: nodes, (ActionID.elect.key, "\"Start an election\""))
        case .nodes(.kill, let nodes): inputs(on: nodes, (ActionID.kill.key, "Kill"))
        case .nodes(.revive, let nodes): inputs(on: nodes, (ActionID.kill.key, "Revive"))
        case .nodes(.wipe, let nodes): inputs(on: nodes, (ActionID.wipe.key, "\"Wipe its disk\""))
        case .partition(let groups) where groups.count == 2: inputs(cuttingOff: groups[0])
        case .client(let call): inputs(for: call)
        default: []
        }
    }

    private func inputs(on references: [NodeReference], _ input: Input) -> [Input] {
        guard references.count == 1, let node = clusterState.node(references[0]) else { return [] }
        return (node == selected && !display.hasButtons ? [] : [node.input]) + [input]
    }

    private func inputs(cuttingOff group: [NodeReference]) -> [Input] {
        let shown = plannedSide ?? offeredSide
        let one = NodeSet(group.compactMap { clusterState.node($0) })
        let other = NodeSet(clusterState.nodes.map { $0.id }).subtracting(one)
        // Nodes join the side first, so that it is never empty.
        let changes = [one, other].map { Array($0.subtracting(shown)) + Array(shown.subtracting($0)) }
        let moved = changes[changes[1].count < changes[0].count ? 1 : 0]
        let opening: [Input] = plannedSide == nil ? [(ActionID.partition.key, "Partition")] : []
        return opening + moved.map { $0.input } + [(ActionID.partition.key, "\"Cut the network here\"")]
    }

    private func inputs(for call: ClientCommand) -> [Input] {
        let node = call.via ?? .leader
        if call.request == offeredRead { return inputs(on: [node], (ActionID.readHere.key, "Read")) }
        guard case .write(.set) = call.request else { return [] }
        return clusterState.node(node) == clusterState.leader?.id
            ? [(ActionID.write.key, "Write")] : inputs(on: [node], (ActionID.writeHere.key, "\"Write here\""))
    }

    /// The answer to Space, with the time for which a client has waited after it.
    package var noticeOfWait: String {
        guard let call = run.shownCalls.operations.first(where: { $0.answer == nil }) else { return "a second passes" }
        let seconds = [run.now - call.at, Client.callTimeout].map { $0.nanoseconds / 1_000_000_000 }
        return "a second passes: \(min(seconds[0] + 1, seconds[1])) of the \(seconds[1]) for which the client waits"
    }
}

extension NodeID {
    fileprivate var input: Moment.Input { ("\(rawValue)", description) }
}
