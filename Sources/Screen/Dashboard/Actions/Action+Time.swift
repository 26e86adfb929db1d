import ClusterControl
import Moment
import Picture
import RaftEvents
import Script

// The actions on the clock, and the way through the past.

extension Action {
    static let time: [Action] = [
        Action(
            .freeze, needs: .clock, in: .pages(areClosed: false),
            does: "Freeze the clock, or start it again."
        ) { $0.order($0.moment.isFrozen || $0.run.activity.isTask ? .thaw : .freeze) }
        .giving { _ in .thaw }
        .label(.bar) { $0.isPast ? nil : $0.activity.isTask ? "wait 1 s" : $0.isFrozen ? "continue" : "freeze" }
        .label(.statusLine) { $0.isFrozen ? "continue" : nil }
        .label(.help) {
            $0.activity.isTask ? "Let a second pass" : $0.isFrozen ? "Let the clock run" : "Freeze the clock"
        }
        .label(.task, text: "wait 1 s")
        .button(.clock) { Button($0.isFrozen ? "run" : "freeze", isEnabled: !$0.activity.isTask) },
        Action(
            .freezeInConsole, needs: .clock, in: .everywhere,
            does: "In the console: freeze the clock, or start it again.", while: { $0.hasConsole }
        ) {
            if !$0.run.activity.isTask { $0.perform($0.moment.isFrozen ? .thaw : .freeze) }
        },
        speed(.slower, does: "Slow the clock down.", .slower)
            .label(.help, text: "Slow down; ] speeds up"),
        speed(.faster, does: "Speed the clock up.", .faster),
        Action(
            .earlier,
            does:
                "Go back in time by one event, or under traffic by one line of the history. A fault or a write there starts a what-if."
        ) { $0.goBack(by: 1) }
        .label(.bar) {
            if $0.isPast { return "back" }
            return $0.activity.isScript ? nil : "go back"
        }
        .label(.help) {
            if $0.isPast, $0.walksByHistory { return "Go back by a line of History" }
            if $0.isPast || $0.activity.isTrace { return "Go back by one event" }
            return $0.hasOwnNodes ? "Go back, and ask \"what if?\"" : "Go back in time"
        }
        .label(.clock, text: "earlier"),
        Action(
            .later,
            does: "Go forward by one event. In the present, with the clock frozen: run the next step."
        ) {
            $0.moment.isPast ? $0.goForward() : $0.stepInPresent()
        }
        .label(.bar) {
            if $0.isPast { return "forward" }
            return $0.activity.isTrace ? "next event" : nil
        }
        .label(.help) {
            guard $0.isPast else { return "Go to the next event" }
            return $0.walksByHistory ? "Go to the next line of History" : "Go forward by one event"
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
            if $0.run.past?.index == $0.run.chronicle.firstIndex { $0.say("this is the first event") }
            $0.run.showMoment(after: 0)
        }
        .label(.bar) { $0.isPast ? "first" : nil }
        .label(.help, text: "Go to the first event"),
        Action(.now, does: "Return to the present. In a replay, go to its end.") {
            if $0.run.activity.isTrace, !$0.moment.isPast { return $0.perform(.step(.max)) }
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
            $0.order(change)
        }
        .label(.bar) { $0.isPast || $0.activity.isTask ? nil : id.rawValue }
        .button(.clock) { Button(id.rawValue, isEnabled: !$0.activity.isTask) }
    }
}

extension Model {
    /// Runs the next step of a frozen cluster, or says how to get there.
    mutating func stepInPresent() {
        if moment.isFrozen { return perform(.step(1)) }
        let canStep = run.limits[.steps] == nil && !run.activity.isTask
        guard canStep else { return say(Run.presentNotice) }
        let way = moment.recipe(for: .frozenClock)
        advise("\(Run.presentNotice): \(way) freezes it, and then \(ActionID.later.key) makes steps")
    }
}
