import RaftEvents
import ScreenContent
import Script

// The open lens, and the way from one decision to the next in the lens of the checks.

extension Run {
    package mutating func show(_ lens: Lens?) {
        viewport.leavePanes()
        viewport.show(lens)
        guard case .checks(nil) = lens, let index = unseenSkip else { return }
        unseenSkip = nil
        if checks(at: index) != nil { showChecks(at: index) }
    }

    /// Opens the view of a lesson's step, and keeps the diagram's log only while a view needs it. Call this after each update.
    package mutating func updateLens() {
        viewport.follow(activeLesson?.lens, at: activeLesson?.step)
        if past == nil { viewport.chosenDecision = nil }
        switch viewport.lens {
        case .time, .checks: derived.updateDiagramLog(around: shownIndex)
        case .view, .futures, nil: derived.discardDiagramLog()
        }
    }

    // MARK: - Decisions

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
    package func checks(at index: Int) -> Checks? {
        // The present has forgotten the rules of a cluster that was reset.
        let rules = (index <= shownIndex ? shownRecent : derived.recent).rules
        return Checks(
            at: index, in: derived.timeline.window, showsDecisions: present.shows(.decisions),
            rulesOff: rules.off(at: index))
    }

    /// Opens the checks to which the event at `index` belongs, at their moment.
    package mutating func showChecks(at index: Int) {
        guard let checks = checks(at: index) else {
            return notice = Notice("the checks of this step are no longer kept", isTrouble: true)
        }
        viewport.leavePanes()
        viewport.show(.checks(nil))
        viewport.chosenDecision = index
        showMoment(after: checks.indices.upperBound - 1)
    }

    package mutating func goToEarlierDecision() {
        guard let earlier = shownChecks.flatMap({ latestChecks(before: $0.indices.lowerBound) }) else {
            notice = Notice("this is the first decision that is kept")
            return
        }
        showMoment(after: earlier.indices.upperBound - 1)
    }

    package mutating func goToLaterDecision() {
        let index = shownIndex
        guard let later = firstChecks(among: derived.diagramLog?.decisions.drop { $0.index <= index } ?? []) else {
            return returnToPresent()
        }
        showMoment(after: later.indices.upperBound - 1)
    }

    private func latestChecks(before end: Int) -> Checks? {
        firstChecks(among: (derived.diagramLog?.decisions ?? []).reversed().drop { $0.index >= end })
    }

    /// Returns the first checks that the view has, which may keep to one node.
    private func firstChecks(among decisions: some Sequence<DiagramLog.Decision>) -> Checks? {
        var tries = 0
        for decision in decisions where tries < Self.searchMax {
            if case .checks(let only?) = viewport.lens, only != decision.node { continue }
            if let checks = checks(at: decision.index) { return checks }
            tries += 1
        }
        return nil
    }
}
