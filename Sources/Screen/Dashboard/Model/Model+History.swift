import DashboardState
import Drawing
import ScreenContent

// The history as the way into the past.

extension Moment {
    /// True if Left and Right go by the lines of the history, and so skip the routine events of traffic.
    var walksByHistory: Bool { showsPicture && run.isAmidTraffic }
}

extension Model {
    /// True if the screen shows the history's newest line, so that a notice needn't repeat it.
    var showsHistory: Bool {
        let moment = moment
        guard moment.showsPicture, overlays.visible == nil, !moment.hidesHistory, !moment.isPast else { return false }
        return setup.display.hasButtons ? setup.display.hasSentence : moment.layout.hasHistory
    }

    mutating func showLine(at index: Int) {
        guard run.showLine(at: index) else {
            return reject("that moment is no longer kept: Home goes to the first one that is")
        }
        // The enlarged history would hide the cluster at that moment.
        if moment.layout.enlarged == .history { run.viewport.leavePanes() }
    }

    mutating func goToEarlierStep(by stride: HistoryStops.StopKind = .steps) {
        let before = run.now
        let wasPast = moment.isPast
        let hasMoved = run.goToEarlierStep(by: stride)
        guard !moment.hasConsole else { return }
        let hasForgotten = run.derived.timeline.startIndex > 0
        guard hasMoved else {
            return say(hasForgotten ? "earlier steps are no longer kept" : "there is no earlier step")
        }
        advise(wasPast ? "" : moment.hintOnTraffic ?? "")
        // The other views have no history.
        if moment.lens != nil { nameEvent(ifAt: before) }
    }

    mutating func goToLaterStep(by stride: HistoryStops.StopKind = .steps) {
        let isForgotten = run.shownIndex < run.derived.timeline.startIndex
        let notice = isForgotten ? "the steps after that moment are no longer kept" : ""
        if !moment.hasConsole { say(moment.isPast ? notice : Run.presentNotice) }
        run.goToLaterStep(by: stride)
    }
}
