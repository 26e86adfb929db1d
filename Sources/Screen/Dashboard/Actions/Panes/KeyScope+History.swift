import DashboardState
import ScreenContent

extension KeyScope {
    static let history = KeyScope(
        "In History", sharing: Action.inPanes, frame: [.leave, .up, .inspect, .zoom, .nextPane],
        [
            Action(.up, shownAs: "Up or Down", does: "Choose a line.") { $0.scrollHistory(by: -1) }
                .label(.frame, text: "older"),
            Action(.down) { $0.scrollHistory(by: 1) },
            Action.pagingUp(does: "Outside a lesson: scroll back by a page. Page Down scrolls on.") {
                $0.scrollHistory(byPages: -1)
            },
            Action(.pageDown, while: { !$0.activity.isScript }) {
                $0.run.viewport.isScrolled ? $0.scrollHistory(byPages: 1) : $0.say("there is nothing newer")
            },
            Action(.top, does: "Choose the first line.", while: { $0.chosenLine != nil }) {
                $0.scrollHistory(by: -($0.moment.chosenLine ?? 0))
            }
            .label(.help, text: "Choose the first line"),
            Action(.inspect, does: "Show the chosen line's moment. In the details: show the event's causes.") {
                if $0.moment.showsEvents { return $0.explain() }
                if let line = $0.moment.chosenHistoryLine { $0.showLine(at: line.index) }
            }
            .label(.frame) { $0.showsEvents ? "why" : "go there" }
            .label(.help) { $0.showsEvents ? "Show the event's causes" : "Go to the chosen line" },
        ])
}

extension Model {
    /// Chooses another line. A negative step leads to older ones.
    mutating func scrollHistory(by step: Int) {
        run.viewport.focus = .history
        if moment.showsEvents { return run.viewport.scrollEvents(by: -step, count: run.shownLines.count) }
        guard let chosen = moment.chosenLine else { return }
        let history = moment.history
        let all = history.allLines
        let line = all[max(0, min(chosen + step, all.count - 1))]
        run.viewport.chosenLine = line == history.lines.last ? nil : line
    }

    mutating func scrollHistory(byPages step: Int) { scrollHistory(by: step * Moment.usualPageLength) }
}
