import Picture
import RaftCore
import RaftEvents
import Script

// The decision whose checks are on the screen, and the way from one decision to the next.

extension Model {
    /// The number of decisions in a row without checks after which a search ends.
    private static let searchMax = 50

    /// The checks of the latest decision up to the moment on the screen.
    package var shownChecks: Checks? {
        if let chosen = viewport.chosenDecision.flatMap({ checks(at: $0) }), chosen.indices.upperBound - 1 == shownIndex
        {
            return chosen
        }
        return latestChecks(before: shownIndex + 1)
    }

    /// Returns the checks to which the event at `index` belongs.
    func checks(at index: Int) -> Checks? {
        // The present has forgotten the rules of a cluster that was reset.
        let rules = (index <= shownIndex ? shownRecent : chronicle.recent).rules
        return Checks(
            at: index, in: chronicle.timeline.window, isForeign: present.isForeign, rulesOff: rules.off(at: index))
    }

    /// Opens the checks to which the event at `index` belongs, at their moment.
    mutating func showChecks(at index: Int) {
        guard let checks = checks(at: index) else { return reject("the checks of this step are no longer kept") }
        mode = .watching
        viewport.leavePanes()
        viewport.show(.checks(nil))
        viewport.chosenDecision = index
        showMoment(after: checks.indices.upperBound - 1)
    }

    /// Points to the first step in which a rule that is off has made a difference.
    mutating func noteSkip(_ skipped: Skipped, of node: NodeID) {
        let index = chronicle.timeline.endIndex - 1
        guard chronicle.recent.rules.firstSkips[skipped.rule]?.index == index, lecture == nil else { return }
        unseenSkip = index
        guard lens?.hidesCluster != true else { return }
        // The answer to the command that has led here would replace the notice at once.
        openCall = nil
        notice = Notice("\(node) skips the rule \(skipped.rule) for the first time: C shows it", isTrouble: true)
    }

    mutating func goToEarlierDecision() {
        guard let earlier = shownChecks.flatMap({ latestChecks(before: $0.indices.lowerBound) }) else {
            notice = Notice("this is the first decision that is kept")
            return
        }
        showMoment(after: earlier.indices.upperBound - 1)
    }

    mutating func goToLaterDecision() {
        let index = shownIndex
        guard let later = firstChecks(among: chronicle.history?.decisions.drop { $0.index <= index } ?? []) else {
            return returnToPresent()
        }
        showMoment(after: later.indices.upperBound - 1)
    }

    private func latestChecks(before end: Int) -> Checks? {
        firstChecks(among: (chronicle.history?.decisions ?? []).reversed().drop { $0.index >= end })
    }

    /// Returns the first checks that the view has, which may keep to one node.
    private func firstChecks(among decisions: some Sequence<History.Decision>) -> Checks? {
        var tries = 0
        for decision in decisions where tries < Model.searchMax {
            if case .checks(let only?) = viewport.lens, only != decision.node { continue }
            if let checks = checks(at: decision.index) { return checks }
            tries += 1
        }
        return nil
    }
}
