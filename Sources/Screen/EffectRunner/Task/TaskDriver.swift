import Basics
import ClusterControl
import Dashboard
import DashboardState
import Homework
import KeyValue
import Lessons
import RaftAudit
import RaftEvents
import Script

/// A task with the student's script. It carries out the student's orders, and collects the messages for the screen.
///
/// Only the script is saved, and all else is computed from it. A move goes through these steps:
///
/// 1. `Assignment` turns the move into lines of the script.
/// 2. The new lines are simulated at once, on a copy of the current `Attempt`.
/// 3. If they are accepted, they are added to the `Draft`.
/// 4. ``PendingEvents`` passes the simulated events to the screen, at the automatic pace.
/// 5. The ``IncrementalGrader`` checks the goals. It simulates the other seeds only if the first seed passes.
///
/// After an undo or an edit, ``TaskCatchUp`` simulates the whole script again.
package final class TaskDriver {
    package let assignment: Assignment
    package private(set) var draft: Draft
    /// The kept script as this session has last read or written it.
    var seenScript: String?
    private var catchUp: TaskCatchUp
    private var state = TaskState()
    /// Why the script can't be read. The screen then stays as it was.
    private var syntaxError: String?
    /// The states before the last orders, which may turn out to be the first letters of a command.
    private var recent: [(draft: Draft, state: TaskState)] = []
    private var messages: [DashboardMessage] = []
    /// The last search for a way back, with the script that it is for.
    private var lastSearch: (script: String, wayBack: Assignment.WayBack?)?

    init(_ assignment: Assignment) {
        self.assignment = assignment
        draft = Draft(for: assignment)
        catchUp = TaskCatchUp(IncrementalGrader(assignment.attempt()))
        state.name = assignment.name
        state.item = assignment.item
        state.title = assignment.task.title ?? assignment.name
        state.paragraphs = assignment.task.instructions
        state.guide = assignment.guide
        state.hasRuleOff = assignment.hasRuleOff
        replay()
    }

    /// The script on the screen, as far as it has been simulated.
    package var attempt: Attempt { catchUp.incrementalGrader.attempt }

    /// Why the script can't be read, or stops early.
    package var problem: String? { syntaxError ?? attempt.failure }

    /// Returns the file to hand in. That of an exercise begins with the prepared position.
    package func file(savedAt time: String) -> String {
        "\(Script.savedMark), \(time), for the \(state.kind.rawValue) \(assignment.name).\n"
            + Script(assignment.position()).description + draft.text
    }

    // MARK: - The screen

    func takeMessages() -> [DashboardMessage] {
        defer { messages = [] }
        return messages
    }

    func delay(at rate: Double) -> Int64? { catchUp.delay(at: rate) }

    func advance(to time: Int64, rate: Double, maySkip: Bool) {
        messages += catchUp.advance(to: time, rate: rate, maySkip: maySkip)
        // The search waits for the move's end, so that it doesn't run for each repeat of a held key.
        let isStuck = catchUp.incrementalGrader.alert != nil && state.showing == nil
        if isStuck, catchUp.phase == .resting { _ = wayBack() }
    }

    func finishCatchUp() {
        messages += catchUp.finish()
        reportProgress()
    }

    /// - Parameter shown: The state on the screen, if all events have been passed to it.
    func reportProgress(shown: AuditedState? = nil) {
        let before = state.progress
        if currentState(shown: shown).progress != before { messages.append(.task(state)) }
    }

    private func currentState(shown: AuditedState? = nil) -> TaskState {
        state.script = draft.text
        state.canUndo = draft.canUndo || state.showing != nil
        state.progress = catchUp.progress(in: assignment.guide.goals, after: state.progress, shown: shown)
        if let lastSearch, lastSearch.script == draft.text {
            state.progress.retreat = lastSearch.wayBack.map { .undo(moves: $0.moves) } ?? .reset
        } else {
            state.progress.retreat = nil
        }
        if let syntaxError { state.progress.verdict = .mistake(syntaxError) }
        if !draft.hasMoves || syntaxError != nil { state.progress.ticks = state.progress.ticks.map { _ in false } }
        return state
    }

    // MARK: - Orders

    /// Continues with the script of an earlier session, or of another window.
    func adopt(_ kept: String, archive: String?) {
        seenScript = kept
        draft.adopt(kept, archive: archive)
        recent = []
        replay()
    }

    func carryOut(_ order: TaskOrder) throws(CommandError) {
        recent = recent.suffix(3) + [(draft, state)]
        state.revision += 1
        defer { messages.append(.task(currentState())) }
        switch order {
        case .move([.undo]): try undo()
        case .move([.reset]):
            messages.append(.done(draft.hasMoves ? "all moves are taken back: undo restores them" : "a new start"))
            draft.reset()
            replay()
        case .move(let commands): try move(commands)
        case .edit(let text):
            draft.edit(to: text)
            replay()
        case .hurry: finishCatchUp()
        case .join(let start): draft.joinMoves(since: start)
        case .hint: try hint()
        case .playSolution: showSolution()
        case .playWithRule: show(.withRule, try draft.script().statements)
        case .revert(let revision):
            guard let before = recent.first(where: { $0.state.revision == revision }) else { return }
            let isChanged = draft.text != before.draft.text || state.showing != before.state.showing
            draft = before.draft
            if isChanged { replay() }
            state.hints = before.state.hints
        }
    }

    private func undo() throws(CommandError) {
        let isAdvised = state.hints.step?.move == .undo
        if state.isSolved { draft.addToArchive() }
        messages.append(.done(state.showing == nil ? try draft.undo() : "back to your own moves"))
        replay()
        // The advice counts down, and ends with the question for the position that it has led to.
        guard isAdvised else { return }
        finishCatchUp()
        guard catchUp.phase == .resting, !state.isSolved else { return }
        let step = nextStep
        if step.move == .undo { state.hints.step = step } else { state.hints.nudge = step.nudge }
    }

    private func replay() {
        forgetStep()
        do {
            let script = try draft.script()
            syntaxError = nil
            state.showing = nil
            restart(IncrementalGrader(assignment.attempt(script), offence: assignment.task.offences(in: script).first))
        } catch {
            syntaxError = error.description
        }
    }

    private func restart(_ incrementalGrader: IncrementalGrader) {
        catchUp = TaskCatchUp(incrementalGrader)
        messages.append(.restarted(currentState()))
    }

    private func requireEnd() throws(CommandError) {
        finishCatchUp()
        if catchUp.phase == .replaying { throw CommandError("wait a moment: your moves are being played again") }
    }

    /// Adds a move's lines, unless the task or the cluster refuses them.
    private func move(_ commands: [Command]) throws(CommandError) {
        guard state.showing == nil else { throw CommandError("this is only for watching: undo returns to your moves") }
        try requireEnd()
        if let problem { throw CommandError("\(problem): correct the script, undo, or reset") }
        var longer = draft
        let statements = try longer.add(assignment.lines(for: commands, in: attempt.state))
        var incrementalGrader = catchUp.incrementalGrader
        let isContinued = incrementalGrader.add(statements)
        let events = incrementalGrader.play()
        if let refusal = incrementalGrader.attempt.refusal(fromLine: statements[0].line) { throw refusal }
        draft = longer
        guard isContinued else { return replay() }
        forgetStep()
        catchUp = TaskCatchUp(incrementalGrader, watching: events, from: catchUp.end)
        guard case .client(let typed) = commands[0] else { return }
        for case .called(let call) in events.lazy.map({ $0.kind }) where call.request == typed.request {
            return messages.append(.called(call.call, by: commands[0]))
        }
    }

    // MARK: - Hints

    private func forgetStep() {
        state.hints.step = nil
        state.hints.nudge = nil
    }

    /// Gives a nudge, which is one of the task's ideas or else the next step's question. After that, gives the step.
    private func hint() throws(CommandError) {
        try requireEnd()
        guard state.hasHint else { return }
        if let idea = assignment.guide.ideas.dropFirst(state.hints.ideaCount).first {
            state.hints.ideaCount += 1
            state.hints.nudge = idea
        } else if state.hints.nudge == nil {
            state.hints.nudge = nextStep.nudge
        } else {
            state.hints.step = nextStep
        }
    }

    /// The task's hint for this situation, or else the advice to go back.
    private var nextStep: Hint {
        guard problem == nil, catchUp.incrementalGrader.alert == nil else { return stepBack }
        guard attempt.isPassed else { return assignment.step(from: attempt) ?? stepBack }
        return Hint("Have all messages arrived? The nodes may need more time.", move: .thaw)
    }

    private var stepBack: Hint {
        guard let way = wayBack(), let question = way.step?.nudge else {
            return Hint("Which of your moves didn't bring you closer to the goals?", move: .undo)
        }
        let time = way.moves.word("before your last move", "\(way.moves) moves ago")
        return Hint("Think back to the position \(time). \(question)", move: .undo)
    }

    private func wayBack() -> Assignment.WayBack? {
        if lastSearch?.script != draft.text {
            lastSearch = (draft.text, assignment.wayBack(from: draft, played: attempt))
        }
        return lastSearch?.wayBack
    }

    private func showSolution() {
        var start = assignment.attempt()
        start.play()
        if case .solves(let statements) = assignment.way(from: start) { show(.solution, statements) }
    }

    /// Plays moves from an exercise's position, without changing the student's script.
    private func show(_ showing: TaskState.Showing, _ statements: [Statement]) {
        forgetStep()
        state.showing = showing
        restart(IncrementalGrader(assignment.attempt(keepsRules: showing == .withRule)))
        messages += catchUp.finish()
        var incrementalGrader = catchUp.incrementalGrader
        _ = incrementalGrader.add(statements)
        catchUp = TaskCatchUp(incrementalGrader, watching: [], from: catchUp.end)
    }
}
