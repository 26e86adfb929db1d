import DashboardState
import Futures
import RaftCore
import RaftEvents

extension KeyScope {
    static let futures = KeyScope(
        "In the futures", sharing: Action.inViews, frame: [.nextNode, .nextEntry, .showMe, .showCommit, .editLogs],
        [
            Action.closingView(.futures, named: "futures"),
            Action(.nextEntry, does: "Choose the next entry.") { $0.chooseEntry(by: 1) }
                .offered { $0.hasFutures ? "next entry" : nil }
                .label(.help, text: "Choose the next entry"),
            Action(.previousEntry, does: "Choose the previous entry.") { $0.chooseEntry(by: -1) },
            Action(.showMe, does: "Watch the chosen node's election, or how the chosen entry gets lost.") {
                $0.demonstrate(isCommitted: false)
            }
            .offered { $0.labelOfDemonstration }
            .label(.help) { $0.labelOfDemonstration?.asTitle },
            Action(.showCommit, does: "Watch how the chosen entry gets committed.") {
                guard $0.moment.chosenEntry == nil else { return $0.demonstrate(isCommitted: true) }
                $0.reject("choose an entry with \(ActionID.nextEntry.key) first")
            }
            .offered { $0.chosenFate == .open ? "commit it" : nil },
            Action(.editLogs, does: "Edit these logs at the prompt.") { $0.editLogs() }.offered { _ in "edit logs" },
        ])
}

extension Action {
    /// Returns the action with a label in the view's frame, and among a browser's buttons for the view.
    fileprivate func offered(_ text: @escaping Reading<String?>) -> Action { label(.frame, text).label(.futures, text) }
}

extension Moment {
    fileprivate var hasFutures: Bool { (try? outlook()) != nil }

    fileprivate var chosenFate: Outlook.Fate? { chosenEntry.flatMap { try? outlook().fate(of: $0) } }

    fileprivate var labelOfDemonstration: String? {
        guard hasFutures, clusterState.nodes.count > 1 else { return nil }
        guard chosenEntry != nil else { return "watch \(selected)'s election" }
        return chosenFate == .safe ? nil : "lose it"
    }
}
