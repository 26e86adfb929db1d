import ClusterControl
import DashboardState
import RaftAudit
import RaftEvents

// The prompt, undo, reset, the help, and quitting.

extension Action {
    static let session: [Action] = [
        opening(.console, does: "Open the console, which stays open for commands and shows their answers.") {
            $0.overlays.show(ConsoleOverlay(Prompt(after: $0.setup.history)))
        }
        .label(.bar) { $0.isLive ? "console" : nil }
        .label(.help, text: "Open the console: set x 1")
        .label(.browser, text: "console"),
        Action(
            .command, in: .pages(areClosed: false),
            does: """
                Type one command. It works without the colon, too. Tab completes it; Up and Down recall earlier ones. \
                Pasted lines wait there, and Enter runs one after the other.
                """
        ) { $0.openPrompt() }
        .label(.bar) { $0.isLive ? "one command" : nil },
        Action(
            .undo, needs: .faults, in: .pages(areClosed: true),
            does: "Undo the last fault. Twice after r r or #: bring the old cluster back, until the next write.",
            warning: { $0.undoesReplacement ? "\(Model.offerOfOldCluster)" : nil }
        ) {
            $0.undo()
        }
        .label(.bar) {
            let hasFault = $0.hasCutLink || $0.clusterState.nodes.contains { $0.isPaused || $0.disk != .ok }
            return $0.isLive && $0.activity.task?.canUndo ?? hasFault ? "undo" : nil
        }
        .label(.help, text: "Take the last step back")
        .button(.task) { $0.activity.task.map { Button("undo", isEnabled: $0.canUndo, isPrimary: $0.hasTrouble) } },
        Action(.oldCluster, shownAs: "\(ActionID.undo.key) \(ActionID.undo.key)") { $0.undoAtOnce() }.label(.browser) {
            $0.canUndoReplacement ? "undo" : nil
        },
        Action(
            .reset, needs: .reset, does: "Reset: start the same cluster again, with empty disks.",
            while: { !$0.activity.isScript },
            warning: {
                if $0.isPast { return nil }
                if $0.activity.isTrace { return "press r again to return to the start of the trace" }
                if $0.activity.isTask { return "press r again to take back all your moves" }
                let advice = $0.killOrRevive == .revive ? "; x revives \($0.run.name(of: $0.selected))" : ""
                if $0.run.isWhatIf { return "press r again to leave the what-if, and delete the real nodes' data" }
                return "press r again to delete all data and restart the cluster\(advice)"
            }
        ) { $0.moment.isPast ? $0.reject(Run.pastNotice) : $0.perform(.reset) }
        .label(.bar) { $0.activity.isTrace && !$0.isPast ? "to the beginning" : nil }
        .label(.help) { $0.activity.isTask ? "Take all steps back" : "Go to its beginning" },
        opening(.help, does: "Show what you can do now. Tab then shows the whole help.") {
            $0.overlays.show(ActionList())
        }
        .label(.barEnd, text: "help"),
        Action(
            .quit, does: "Quit. raft-tui --resume continues where you were.",
            while: { $0.exit == .quit },
            warning: {
                // Nodes in separate processes keep running after this program ends.
                let hasFaults = $0.run.present.hasFaults || $0.run.present.nodes.contains { $0.isWiped }
                guard $0.run.audit.isMidway, !$0.activity.isTrace, hasFaults else { return nil }
                return "the faults stay: press q again to quit, or undo them with raft-tui heal"
            }
        ) { $0.effects.append(.quit) }
        .label(.barEnd, text: "quit")
        .label(.lesson) { !$0.activity.isScript ? nil : "stop the replay" }
        .label(.help, text: "Quit"),
    ]
}
