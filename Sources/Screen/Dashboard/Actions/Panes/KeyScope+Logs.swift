import DashboardState
import Drawing
import RaftCore
import ScreenContent

extension KeyScope {
    static let logs = KeyScope(
        "In Logs", sharing: Action.inPanes,
        frame: [.leave, .left, .pageUp, .right, .pageDown, .zoom, .nextPane, .top, .inspect],
        [
            Action(.left, shownAs: "Left or Right", does: "Scroll by one entry.") { $0.run.scrollLogs(by: -1) }
                .label(.frame) { $0.hasOlderEntries && !$0.turnsPages ? "older" : nil }
                .label(.help, text: "Scroll to an older entry"),
            Action(.right) { $0.run.scrollLogs(by: 1) }
                .label(.frame) { $0.hasNewerEntries && !$0.turnsPages ? "newer" : nil }
                .label(.help, text: "Scroll to a newer entry"),
            Action.pagingUp(does: "Outside a lesson: scroll back by a page. Page Down scrolls on.") {
                $0.scrollLogs(byPages: -1)
            }
            .button(.frame) { $0.hasOlderEntries && $0.turnsPages ? Button("older", name: ActionID.pageUp.key) : nil },
            Action(.pageDown, while: { !$0.activity.isScript }) {
                $0.moment.hasNewerEntries ? $0.scrollLogs(byPages: 1) : $0.say("there is nothing newer")
            }
            .label(.frame) { $0.hasNewerEntries && $0.turnsPages ? "newer" : nil },
            Action(.top, shownAs: "Home or End", does: "Go to the first or the last entry.") {
                $0.run.scrollLogs(by: -Int(clamping: $0.run.longestLog))
            }
            .label(.frame, text: "first")
            .label(.help, text: "Go to the first entry"),
            Action(.bottom, while: { $0.hasNewerEntries }) { $0.run.scrollLogs(by: .max / 2) }
                .label(.help, text: "Go to the last entry"),
            Action(.inspect, does: "List the entries.") { $0.overlays.open(.entries) }
                .label(.frame, text: "entries")
                .label(.help, text: "List the entries"),
        ])
}

extension Moment {
    fileprivate var hasOlderEntries: Bool { run.viewport.chosenEntry?.rawValue != run.firstEntry }
    fileprivate var hasNewerEntries: Bool { run.viewport.chosenEntry != nil }
    fileprivate var turnsPages: Bool { !activity.isScript && layout.enlarged != nil }
}

extension Model {
    fileprivate mutating func scrollLogs(byPages step: Int) {
        run.scrollLogs(by: step * moment.pageLength(of: .logs))
    }
}
