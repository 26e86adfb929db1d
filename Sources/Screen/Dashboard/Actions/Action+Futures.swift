import Futures
import Moment
import RaftEvents
import Script

// The view of the futures, and its keys.

extension Action {
    static let futures: [Action] = [
        opening(
            "futures", key: "O",
            does: "Show who can win and which entries are safe, open or doomed, or close that view."
        ) {
            $0.run.toggle(.futures)
        }
        .label(.bar) { $0.presentation?.typed == nil ? nil : "futures" }
        .button(.futures) {
            $0.presentation?.typed == nil || $0.lens == .futures ? nil : Button("show the answers", isPrimary: true)
        }
        .label(.help, text: "Show who can win")
        .button(.views) { Button("futures", isPrimary: $0.run.viewport.lens == .futures) },
        inFutures(
            "next-entry", key: "Tab", does: "There: choose the next entry.",
            label: { $0.hasFutures ? "next entry" : nil }
        ) {
            $0.chooseEntry(by: 1)
        },
        Action("previous-entry", keys: "Shift-Tab", does: "Choose the previous entry.", while: { $0.lens == .futures })
        {
            $0.chooseEntry(by: -1)
        },
        inFutures(
            "show-me", key: "Enter", does: "Watch the chosen node's election, or how the chosen entry gets lost.",
            label: {
                guard $0.hasFutures, $0.clusterState.nodes.count > 1 else { return nil }
                return $0.chosenEntry == nil
                    ? "watch \($0.selected)'s election" : $0.chosenFate == .safe ? nil : "lose it"
            }
        ) { $0.demonstrate(isCommitted: false) },
        inFutures(
            "show-commit", key: "+", does: "Watch how the chosen entry gets committed.",
            label: { $0.chosenFate == .open ? "commit it" : nil }
        ) {
            $0.moment.chosenEntry == nil
                ? $0.reject("choose an entry with Tab first") : $0.demonstrate(isCommitted: true)
        },
        Action("edit-logs", keys: "E", does: "Edit these logs at the prompt.") {
            $0.moment.lens == .futures ? $0.editLogs() : $0.say("E works in the futures (O); is Caps Lock on?")
        }
        .label(.bar, text: "edit logs")
        .label(.futures) { $0.lens == .futures ? "edit logs" : nil },
        Action("show-history", keys: "B", does: "Watch how typed logs can arise, from the beginning.") {
            $0.demonstrateHistory()
        }
        .label(.bar) { $0.historyLabel }
        .label(.futures) { $0.historyLabel },
    ]

    private static func inFutures(
        _ id: String, key: String, does sentence: String, label: @escaping Reading<String?>, body: @escaping Body
    ) -> Action {
        Action(id, keys: key, does: sentence, while: { $0.lens == .futures }, body: body)
            .label(.bar, label).label(.futures, label)
    }
}

extension Moment {
    fileprivate var hasFutures: Bool { (try? outlook()) != nil }

    fileprivate var historyLabel: String? { presentation?.typed?.origin.verdict == .yes ? "how they arose" : nil }

    fileprivate var chosenFate: Outlook.Fate? { chosenEntry.flatMap { try? outlook().fate(of: $0) } }
}
