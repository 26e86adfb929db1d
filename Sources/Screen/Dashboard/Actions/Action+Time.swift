import ClusterControl
import DashboardState
import RaftEvents
import ScreenContent
import Script

// The actions on the clock, and the way through the past.

extension Action {
    static let time: [Action] = [
        Action(
            .freeze, needs: .clock, in: .pages(areClosed: false),
            does: "Freeze or run the clock; or play the past."
        ) {
            guard !$0.moment.controlsPast else { return $0.playOrStop() }
            $0.order($0.moment.isFrozen || $0.run.activity.isTask ? .thaw : .freeze)
        }
        .giving { _ in .thaw }
        .label(.bar) {
            if $0.isPast { return $0.playLabel }
            if $0.activity.isTask { return "wait 1 s" }
            guard $0.isFrozen else { return "freeze" }
            return $0.isInLesson ? "run clock" : "continue"
        }
        .label(.statusLine) { $0.isFrozen && !$0.isPast ? "continue" : nil }
        .label(.help) {
            if $0.controlsPast { return $0.run.isPlaying ? "Stop at this moment" : "Play on from this moment" }
            if $0.activity.isTask { return "Let a second pass" }
            return $0.isFrozen ? "Let the clock run" : "Freeze the clock"
        }
        .label(.task, text: "wait 1 s")
        .button(.clock) { Button($0.clockVerb, isEnabled: !$0.activity.isTask) },
        Action(
            .freezeInConsole, needs: .clock, in: .everywhere,
            does: "In the console: do what Space does outside it.", while: { $0.hasConsole }
        ) {
            guard !$0.moment.controlsPast else { return $0.playOrStop() }
            if !$0.run.activity.isTask { $0.perform($0.moment.isFrozen ? .thaw : .freeze) }
        },
        opening(.again, does: "Show that again: play the past from just before your last fault, repair or write.") {
            $0.run.playAgain()
        }
        .label(.bar, .clock, text: "again")
        .label(.help, text: "Show that again"),
        speed(.slower, does: "Slow the clock down. In the past, only the playing slows down.", .slower)
            .label(.help, text: "Slow down; ] speeds up"),
        speed(.faster, does: "Speed the clock up.", .faster),
        Action(
            .earlier,
            does:
                "Go back in time by one change, or under traffic by one line of the history. A fault or a write there starts a what-if."
        ) { $0.goBack(by: 1) }
        .label(.bar) {
            if $0.isPast { return "back" }
            return $0.activity.isScript ? nil : "go back"
        }
        .label(.help) {
            if $0.isPast, $0.walksByHistory { return "Go back by a line of History" }
            if $0.isPast || $0.activity.isTrace { return "Go back by one \($0.strideNoun)" }
            return $0.hasOwnNodes ? "Go back, and ask \"what if?\"" : "Go back in time"
        }
        .label(.clock, text: "earlier"),
        Action(
            .later,
            does:
                "Go forward by one change, also in the present while the clock is frozen. The details go by single events."
        ) {
            $0.moment.isPast ? $0.goForward() : $0.stepInPresent()
        }
        .label(.bar) {
            if $0.isPast { return "ahead" }
            return $0.activity.isTrace ? "next \($0.strideNoun)" : nil
        }
        .label(.help) {
            guard $0.isPast else { return "Go to the next \($0.strideNoun)" }
            return $0.walksByHistory ? "Go to the next line of History" : "Go forward by one \($0.strideNoun)"
        }
        .button(.clock) { Button("later", isEnabled: $0.isPast || $0.isFrozen) },
        Action(
            .earlierSentence, in: .everywhere,
            does: "Go back by one step of the history, also a folded one. Shift-Left works in the console, too."
        ) { $0.goToEarlierStep() }
        .button(.bar) { $0.isPast ? Button("previous step", name: "(") : nil }
        .button(.help) { _ in Button("Go back by a step of History", name: "(") },
        Action(
            .laterSentence, in: .everywhere,
            does: "Go to the history's next step, and at last to the present."
        ) { $0.goToLaterStep() },
        opening(
            .history, does: "Enlarge History. Up and Down choose a line, and Enter shows its moment."
        ) {
            $0.run.viewport.enlarge(.history)
        }
        .label(.help, text: "List the whole history"),
        Action(.first, does: "Go to the first event that is kept.") {
            if $0.run.past?.index == $0.run.derived.firstIndex { $0.say($0.run.sentenceAtBeginning) }
            $0.run.showMoment(after: 0)
        }
        .label(.bar) { $0.isPast ? "first" : nil }
        .label(.help, text: "Go to the first event"),
        Action(.now, does: "Return to the present. In a replay, go to its end.") {
            if $0.run.activity.isTrace, !$0.moment.isPast { return $0.effects.append(.session(.jumpToEndOfTrace)) }
            if !$0.moment.isPast, !$0.run.viewport.isScrolled {
                $0.say(Run.presentNotice)
            }
            $0.run.viewport.chosenEntry = nil
            $0.run.returnToPresent()
        }
        .label(.bar) {
            if $0.isPast { return "now" }
            return $0.activity.isTrace ? "to the end" : nil
        }
        .label(.statusLine) { $0.isPast ? "now" : nil }
        .label(.help) { $0.isPast ? "Return to the present" : "Go to the end of the trace" }
        .button(.clock) { Button("now", isEnabled: $0.isPast) },
    ]

    private static func speed(_ id: ActionID, does sentence: String, _ change: Shorthand) -> Action {
        Action(id, needs: .clock, in: .pages(areClosed: true), does: sentence) {
            $0.changeSpeed(change)
        }
        .label(.bar) { $0.run.isPlaying || !$0.isPast && !$0.activity.isTask ? id.rawValue : nil }
        .button(.clock) { Button(id.rawValue, isEnabled: !$0.activity.isTask) }
    }
}

extension Moment {
    fileprivate var strideNoun: String { stride == .events ? "event" : "change" }
}

extension Model {
    fileprivate mutating func playOrStop() { if run.isPlaying { run.stopPlaying() } else { run.play() } }

    /// Runs the next step of a frozen cluster, or says how to get there.
    mutating func stepInPresent() {
        if moment.isFrozen { return moment.stride == .changes ? stepToChange() : perform(.step(1)) }
        let canStep = run.limits[.steps] == nil && !run.activity.isTask
        guard canStep else { return say(Run.presentNotice) }
        let way = moment.recipe(for: .frozenClock)
        advise("\(Run.presentNotice): \(way) freezes it, and then \(ActionID.later.key) makes steps")
    }
}
