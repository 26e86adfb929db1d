import Canvas
import ClusterControl
import DashboardState
import RaftEvents

// Undoing a fault, or else a reset or a change of size.

extension Model {
    static let offerOfOldCluster: String = "press u again to bring the old cluster back"

    /// Carries out the key for undo. Two presses undo a reset, whatever chaos does before or between them.
    mutating func undo() {
        guard moment.canUndoReplacement, !isSecondPress else { return undoAtOnce() }
        // The first press has no warning to show while it can end a fault of chaos.
        order(.undo)
        say(Model.offerOfOldCluster)
        keyboard.unconfirmed = .character("u")
    }

    mutating func undoAtOnce() {
        if moment.canUndoReplacement { bringBack(.replaced) } else { order(.undo) }
    }
}

extension Moment {
    /// True if the command `undo` brings the old cluster back. It ends a fault of chaos first.
    var undoesReplacement: Bool { canUndoReplacement && clusterState.chaosFault.isEmpty }
}
