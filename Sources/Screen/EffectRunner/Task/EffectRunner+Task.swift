import Canvas
import ClusterControl
import Dashboard
import DashboardState
import Homework

// Connects a task's driver to the screen, the clock, and the kept scripts.

extension EffectRunner {
    /// Starts a task, with the script that the student has left it with.
    func open(_ taskDriver: TaskDriver) {
        if let kept = unseenScript(of: taskDriver) { continueTask(with: kept) }
        showMessages(of: taskDriver)
    }

    /// Continues with the script of an earlier session, or of another window.
    package func continueTask(with kept: String, isFromOtherWindow: Bool = false) {
        guard let taskDriver = clusterManager.taskDriver else { return }
        let archive = keptScript(ofTask: taskDriver.archiveName)
        taskDriver.adopt(kept, archive: archive)
        if let longer = taskDriver.draft.archive, longer != archive { _ = keep(longer, ofTask: taskDriver.archiveName) }
        showMessages(of: taskDriver)
        if isFromOtherWindow {
            update(
                .refused(CommandError("another window has changed this task, so here are its moves: go on from them")))
        } else if taskDriver.draft.hasMoves {
            update(.foundMoves)
        }
    }

    /// Carries out an order, unless another window has changed the script. Its work comes first.
    func carryOut(_ order: TaskOrder) throws(CommandError) {
        guard let taskDriver = clusterManager.taskDriver else { return }
        if let kept = unseenScript(of: taskDriver) { return continueTask(with: kept, isFromOtherWindow: true) }
        let before = taskDriver.draft
        defer {
            showMessages(of: taskDriver)
            keepChanges(of: taskDriver, since: before)
        }
        try taskDriver.carryOut(order)
    }

    /// Moves a task's picture on to a real time, in nanoseconds. Call this before the pace is updated.
    ///
    /// - Parameter pace: The rate of the task's clock, which slow motion divides by `slowdown`.
    package func advanceTask(to time: Int64, at pace: Double, slowdown: Int) {
        guard let taskDriver = clusterManager.taskDriver else { return }
        taskDriver.advance(to: time, rate: pace / Double(slowdown), maySkip: slowdown == 1)
        showMessages(of: taskDriver)
        taskDriver.reportProgress(shown: auditedState)
        showMessages(of: taskDriver)
    }

    /// Brings the picture to the script's end if the message is a key or a click, which must act on that state.
    func finishMove(before message: DashboardMessage) {
        guard let taskDriver = clusterManager.taskDriver, message.needsEndOfScript else { return }
        taskDriver.finishCatchUp()
        showMessages(of: taskDriver)
    }

    private func showMessages(of taskDriver: TaskDriver) {
        for message in taskDriver.takeMessages() { update(message) }
    }

    private func unseenScript(of taskDriver: TaskDriver) -> String? {
        guard taskDriver.assignment.item != nil, let kept = keptScript(ofTask: taskDriver.assignment.name) else {
            return nil
        }
        return kept == taskDriver.seenScript ? nil : kept
    }

    private func keepChanges(of taskDriver: TaskDriver, since before: Draft) {
        let draft = taskDriver.draft
        guard taskDriver.assignment.item != nil, draft.text != before.text else { return }
        if let archive = draft.archive, archive != before.archive {
            guard keep(archive, ofTask: taskDriver.archiveName) else { return }
        }
        if keep(draft.text, ofTask: taskDriver.assignment.name) { taskDriver.seenScript = draft.text }
    }
}

extension TaskDriver {
    /// The name under which the ``Draft/archive`` is kept.
    package var archiveName: String { assignment.name + ".earlier" }
}

extension DashboardMessage {
    /// Undo begins a replay of its own, so a held `u` mustn't wait for the one before. During a move, "next" only
    /// hurries, so that no conclusion goes unseen.
    fileprivate var needsEndOfScript: Bool {
        switch self {
        case .key(.mouse(let mouse)), .typed(.mouse(let mouse), _): mouse.action == .press
        case .key(let key), .typed(let key, _): ![.character("u"), .character("n"), .pageDown].contains(key)
        case .action(let id, _): id != .undo && id != .next
        case .pointed: true
        default: false
        }
    }
}
