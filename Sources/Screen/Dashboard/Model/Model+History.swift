import Moment
import Painter
import Picture
import Views

// The history as the way into the past.
extension Model {
    /// True if the screen shows the history's newest line, so that a notice needn't repeat it.
    var showsHistory: Bool {
        let moment = moment
        guard moment.showsPicture, overlays.visible == nil, !moment.hidesWords, !moment.isPast else { return false }
        return setup.display.hasButtons ? setup.display.hasSentence : moment.layout.hasHistory
    }

    mutating func showLine(at index: Int) {
        guard run.showLine(at: index) else {
            return reject("that moment is no longer kept: Home goes to the first one that is")
        }
        // The enlarged history would hide the cluster at that moment.
        if moment.layout.enlarged == .history { run.viewport.leavePanes() }
    }

    mutating func goToEarlierStep() {
        let before = run.now
        let hasMoved = run.goToEarlierStep()
        guard !moment.hasConsole else { return }
        guard hasMoved else { return say("there is no earlier step") }
        say("")
        // The other views have no history.
        if moment.lens != nil { nameEvent(ifAt: before) }
    }
}
