import ClusterControl
import Moment
import Picture
import RaftEvents
import Script

// The actions on the clock, and the way through the past.

extension Action {
    static let time: [Action] = [
        Action(
            "freeze", keys: "Space", ".", needs: .clock, in: .pages(areClosed: false),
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
            "freeze-in-console", keys: "Ctrl-S", needs: .clock, in: .everywhere,
            does: "In the console: freeze the clock, or start it again.", while: { $0.hasConsole }
        ) {
            if !$0.run.activity.isTask { $0.perform($0.moment.isFrozen ? .thaw : .freeze) }
        },
        speed("slower", key: "[", does: "Slow the clock down.", .slower)
            .label(.help, text: "Slow down; ] speeds up"),
        speed("faster", key: "]", does: "Speed the clock up.", .faster),
        Action(
            "earlier", keys: "Left",
            does:
                "Go back in time by one event, or under traffic by one line of the history. A fault or a write there starts a what-if. In Logs, Left, Right, Home and End scroll."
        ) {
            if $0.moment.lens?.isChecks == true { return $0.run.goToEarlierDecision() }
            if $0.moment.isInClients { return $0.goToIncident(isEarlier: true) }
            $0.run.viewport.focus == .logs ? $0.run.scrollLogs(by: -1) : $0.goBack(by: 1)
        }
        .label(.bar) {
            // In Logs and Clients, the key has another meaning, and the pane names it.
            guard $0.run.viewport.focus != .logs, !$0.isInClients else { return nil }
            if $0.isPast || $0.lens != nil { return "back" }
            return $0.activity.isScript ? nil : "go back"
        }
        .label(.help) {
            if $0.run.viewport.focus == .logs { return "Scroll to an older entry" }
            if $0.isInClients { return "Go to the previous fault" }
            if $0.isPast, $0.walksByHistory { return "Go back by a line of History" }
            if $0.isPast || $0.activity.isTrace { return "Go back by one event" }
            return $0.hasOwnNodes ? "Go back, and ask \"what if?\"" : "Go back in time"
        }
        .label(.clock, text: "earlier"),
        Action(
            "later", keys: "Right",
            does: "Go forward by one event. In the present, with the clock frozen: run the next step."
        ) {
            if $0.run.viewport.focus == .logs { return $0.run.scrollLogs(by: 1) }
            if $0.moment.isInClients { return $0.goToIncident(isEarlier: false) }
            if !$0.moment.isPast, $0.moment.isFrozen { return $0.perform(.step(1)) }
            guard $0.moment.isPast else {
                let canStep = $0.run.limits[.steps] == nil && !$0.run.activity.isTask
                guard canStep else { return $0.say(Run.presentNotice) }
                let way = $0.moment.recipe(for: .frozenClock)
                return $0.advise("\(Run.presentNotice): \(way) freezes it, and then Right makes steps")
            }
            $0.moment.lens?.isChecks == true ? $0.run.goToLaterDecision() : $0.goForward()
        }
        .label(.bar) {
            guard $0.run.viewport.focus != .logs, !$0.isInClients else { return nil }
            return $0.isPast ? "forward" : $0.activity.isTrace ? "next event" : nil
        }
        .label(.help) {
            guard $0.isPast else { return "Go to the next event" }
            return $0.walksByHistory ? "Go to the next line of History" : "Go forward by one event"
        }
        .button(.clock) { Button("later", isEnabled: $0.isPast || $0.isFrozen) },
        Action(
            "earlier-sentence", keys: "Shift-Left", "(", in: .everywhere,
            does: "Go back by one step of the history, also a folded one. Shift-Left works in the console, too."
        ) { $0.goToEarlierStep() }
        .button(.bar) { $0.isPast ? Button("previous step", name: "(") : nil }
        .button(.help) { _ in Button("Go back by a step of History", name: "(") },
        Action(
            "later-sentence", keys: "Shift-Right", ")", in: .everywhere,
            does: "Go to the history's next step, and at last to the present."
        ) { $0.goToLaterStep() },
        opening(
            "history", key: "L", does: "Enlarge History. Up and Down choose a line, and Enter shows its moment."
        ) {
            $0.run.viewport.enlarge(.history)
        }
        .label(.help, text: "List the whole history"),
        Action("first", keys: "Home", does: "Go to the first event that is kept. In History: choose the first line.") {
            if $0.moment.listsKeys { return $0.scroll(.store, by: .min / 2) }
            if $0.moment.lens == nil, let line = $0.moment.chosenLine { return $0.scroll(.history, by: -line) }
            if $0.run.past?.index == $0.run.chronicle.firstIndex { $0.say("this is the first event") }
            $0.run.viewport.focus == .logs
                ? $0.run.scrollLogs(by: -Int(clamping: $0.run.longestLog)) : $0.run.showMoment(after: 0)
        }
        .label(.bar) { $0.isPast ? "first" : nil }
        .label(.help, text: "Go to the first event"),
        Action(
            "scroll-to-end", keys: "End", does: "In scrolled Logs or the enlarged Store: go to the last entry or key.",
            while: { $0.run.viewport.focus == .logs ? $0.run.viewport.chosenEntry != nil : $0.listsKeys }
        ) { $0.scroll($0.run.viewport.focus, by: .max / 2) },
        Action("now", keys: "End", does: "Return to the present. In a replay, go to its end.") {
            if $0.run.activity.isTrace, !$0.moment.isPast { return $0.perform(.step(.max)) }
            if !$0.moment.isPast, !$0.run.viewport.isScrolled {
                $0.say(Run.presentNotice)
            }
            $0.run.viewport.chosenEntry = nil
            $0.run.returnToPresent()
        }
        .button(.bar) { $0.isPast ? Button("now", name: "Esc") : $0.activity.isTrace ? Button("to the end") : nil }
        .label(.statusLine) { $0.isPast ? "now" : nil }
        .label(.help) { $0.isPast ? "Return to the present (or Esc)" : "Go to the end of the trace" }
        .button(.clock) { Button("now", isEnabled: $0.isPast) },
    ]

    private static func speed(_ word: String, key: String, does sentence: String, _ change: Shorthand) -> Action {
        Action(word, keys: key, needs: .clock, in: .pages(areClosed: true), does: sentence) {
            $0.order(change)
        }
        .label(.bar) { $0.isPast || $0.activity.isTask ? nil : word }
        .button(.clock) { Button(word, isEnabled: !$0.activity.isTask) }
    }
}
