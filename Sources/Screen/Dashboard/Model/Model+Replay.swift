import Canvas
import ClusterControl
import DashboardState
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import Script
import ScriptPlayer

// The replay of a saved session.

extension Model {
    /// Handles input while the user's cluster is being restored. Any command would change the outcome.
    mutating func handleDuringReplay(_ message: DashboardMessage) {
        switch message {
        case .key(.character("q")), .typed(.character("q"), _), .action(.quit, _):
            // A page can't quit, so it keeps what has been restored so far.
            setup.display.hasButtons
                ? endRestoring(with: Notice("you have stopped the replay", isTrouble: true)) : effects.append(.quit)
        default: say("wait a moment: your commands are being repeated")
        }
    }

    /// Returns the notice at the end of a replay. It says if the replay has failed, or has ended in another state.
    func verdict(onReplayOf script: Script, ending: Notice) -> Notice {
        guard !ending.isTrouble else {
            return Notice(ending.text.replacing("The lesson", with: "The replay"), isTrouble: true)
        }
        let parts = run.derived.transcript.differences(from: script, in: present).map { $0 == "keys" ? "store" : $0 }
        let caveat = present.hasTrafficWrites ? "with only the start of the traffic" : "so elections may differ"
        guard !parts.isEmpty else { return Notice("your commands were repeated on new nodes, \(caveat)") }
        return Notice("the replay differs from the saved run in its \(parts.joined(separator: ", "))", isTrouble: true)
    }

    /// Continues with free use, or with the lesson that was on the screen. A warning must be seen first.
    mutating func endRestoring(with notice: Notice) {
        guard case .restoring(_, let step, let remark) = run.activeLesson?.subject else { return }
        run.isUsed = true
        run.hasOwnWrite = present.hasUserWrites || present.hadDisks
        if let earlier = run.verdictBeforeReplay.take() { run.derived.inherit(earlier.afterReplay(with: run.audit)) }
        closeLesson(at: 0)
        run.pace = Pace()
        effects += [.endLesson, .perform(.speed(speed.rate))]
        show(notice.isTrouble ? notice : remark.map { Notice($0) } ?? notice)
        guard let step else { return }
        guard !notice.isTrouble, moment.canSetAside else { return run.ended = EndedLesson(step) }
        replaceCluster(by: .lesson(step))
    }
}

extension DashboardMessage {
    var isInput: Bool {
        switch self {
        // The option `--audience` sends this one.
        case .action(.audience, _): false
        case .key, .typed, .action, .pointed: true
        default: false
        }
    }
}
