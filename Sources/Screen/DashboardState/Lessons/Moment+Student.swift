import RaftCore
import ScreenContent
import Script

// What a lesson asks of a student who takes it alone.

extension Moment {
    /// True outside a lecture, and without an audience's page.
    package var isForStudent: Bool { plan.chosen.isEmpty && audience == nil }

    /// The move with which the student continues from the step on the screen; `nil` if it has none, or if the cluster has left
    /// the story.
    package var move: Move? {
        guard isForStudent, !isAsking, let activeLesson, !activeLesson.isPreparing else { return nil }
        let isReady = !activeLesson.isAtLatest || activeLesson.isPresenting && !activeLesson.isOffCourse
        return isReady ? activeLesson.moves[activeLesson.step] : nil
    }

    /// The keys that make that move. The first selects its node, if the student has selected another.
    package var keysOfMove: [String] {
        guard let move else { return [] }
        guard let node = move.node, node != selected else { return [move.key.rawValue] }
        return ["\(node.rawValue)", move.key.rawValue]
    }

    /// The node that the step on the screen selects.
    package var nodeOfStep: NodeID? {
        guard let activeLesson else { return nil }
        return activeLesson.ownNode ?? (isForStudent ? activeLesson.moves[activeLesson.step]?.node : nil)
    }

    /// True if Enter continues, because the student has chosen nothing that it could open.
    package var isEnterNext: Bool {
        let viewport = run.viewport
        // Of the views, only the futures have a use for Enter.
        let hasChosen =
            lens == nil ? viewport.focus != .cluster || viewport.isOnMessages : viewport.hasChosenFutures
        guard isForStudent, !hasChosen, !run.showsNodeActions else { return false }
        return activity.task?.isOver ?? (activeLesson?.isSilent == false)
    }

    /// Says that the picture is no longer the step's, and how to get that back; `nil` if it still is.
    package var wayBackToStep: String? {
        guard let activeLesson, !activeLesson.isSilent, activeLesson.isAtLatest else { return nil }
        guard activeLesson.isOffCourse else {
            let way = display.hasButtons ? "Next" : recipe(for: .present).words
            return run.isStoppedInPast ? "The picture shows an earlier moment. \(way) returns to this step." : nil
        }
        let deed = activeLesson.interference == .changed ? "You changed the cluster." : "You let time pass."
        guard !display.hasButtons else { return "\(deed) The lesson continues on a fresh cluster." }
        return "\(deed) \(recipe(for: .restoredStep).words) restores this step, and \(keyOfNext) goes on."
    }

    /// The input that continues a lesson.
    package var keyOfNext: String { hasConsole ? "Page Down or next" : ActionID.next.key }
}
