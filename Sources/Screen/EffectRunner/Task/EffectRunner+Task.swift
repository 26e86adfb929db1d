import Canvas
import ClusterControl
import Dashboard
import Homework
import DashboardState

// Connects a task's workbench to the screen, the clock, and the kept scripts.

extension EffectRunner {
    /// Starts a task, with the script that the student has left it with.
    func open(_ workbench: Workbench) {
        if let kept = unseenScript(of: workbench) { continueTask(with: kept) }
        showMessages(of: workbench)
    }

    /// Continues with the script of an earlier session, or of another window.
    package func continueTask(with kept: String, isFromOtherWindow: Bool = false) {
        guard let workbench = stage.workbench else { return }
        let archive = keptScript(ofTask: workbench.archiveName)
        workbench.adopt(kept, archive: archive)
        if let longer = workbench.draft.archive, longer != archive { _ = keep(longer, ofTask: workbench.archiveName) }
        showMessages(of: workbench)
        if isFromOtherWindow {
            update(
                .refused(CommandError("another window has changed this task, so here are its moves: go on from them")))
        } else if workbench.draft.hasMoves {
            update(.foundMoves)
        }
    }

    /// Carries out an order, unless another window has changed the script. Its work comes first.
    func carryOut(_ order: TaskOrder) throws(CommandError) {
        guard let workbench = stage.workbench else { return }
        if let kept = unseenScript(of: workbench) { return continueTask(with: kept, isFromOtherWindow: true) }
        let before = workbench.draft
        defer {
            showMessages(of: workbench)
            keepChanges(of: workbench, since: before)
        }
        try workbench.carryOut(order)
    }

    /// Moves a task's picture on to a real time, in nanoseconds. Call this before the pace is updated.
    ///
    /// - Parameter pace: The rate of the task's clock, which slow motion divides by `slowdown`.
    package func advanceTask(to time: Int64, at pace: Double, slowdown: Int) {
        guard let workbench = stage.workbench else { return }
        workbench.advance(to: time, rate: pace / Double(slowdown), maySkip: slowdown == 1)
        showMessages(of: workbench)
        workbench.reportProgress(shown: auditedState)
        showMessages(of: workbench)
    }

    /// Brings the picture to the script's end if the message is a key or a click, which must act on that state.
    func finishMove(before message: DashboardMessage) {
        guard let workbench = stage.workbench, message.needsEndOfScript else { return }
        workbench.catchUp()
        showMessages(of: workbench)
    }

    private func showMessages(of workbench: Workbench) { for message in workbench.takeMessages() { update(message) } }

    private func unseenScript(of workbench: Workbench) -> String? {
        guard workbench.assignment.item != nil, let kept = keptScript(ofTask: workbench.assignment.name) else {
            return nil
        }
        return kept == workbench.seenScript ? nil : kept
    }

    private func keepChanges(of workbench: Workbench, since before: Draft) {
        let draft = workbench.draft
        guard workbench.assignment.item != nil, draft.text != before.text else { return }
        if let archive = draft.archive, archive != before.archive {
            guard keep(archive, ofTask: workbench.archiveName) else { return }
        }
        if keep(draft.text, ofTask: workbench.assignment.name) { workbench.seenScript = draft.text }
    }
}

extension Workbench {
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
