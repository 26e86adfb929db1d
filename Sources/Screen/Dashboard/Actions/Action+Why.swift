import ClusterControl
import DashboardState
import Drawing
import Futures
import RaftAudit
import RaftEvents
import ScreenContent
import Script

// The actions that open a view or a page.

extension Action {
    static let views: [Action] = [
        opening(.diagram, does: "Show the time diagram of messages, terms, commits and clients' calls.") {
            $0.run.show(.time)
        }
        .label(.bar, .views, text: "diagram")
        .label(.help, text: "Show the time diagram"),
        opening(.nodeView, does: "Show only what the selected node knows.") { $0.run.show(.view($0.moment.selected)) }
            .label(.bar) { "\($0.selected)'s view" }
            .label(.help) { "Show only what \($0.selected) knows" }
            .label(.nodeMenu, text: "show what it knows")
            .label(.views, text: "one node"),
        opening(.checks, does: "Show the checks behind the last decision.") { $0.run.show(.checks(nil)) }
            .label(.bar, .views, text: "checks")
            .label(.help, text: "Show a decision's checks"),
        opening(.futures, does: "Show who can win, and which entries are safe, open or doomed.") {
            $0.run.show(.futures)
        }
        .label(.bar, .views, text: "futures")
        .button(.futures) { $0.activeLesson?.typed == nil ? nil : Button("show the answers", isPrimary: true) }
        .label(.help, text: "Show who can win, and why"),
        Action(.editLogs) {
            $0.say("\(ActionID.editLogs.key) works in the futures (\(ActionID.futures.key)); is Caps Lock on?")
        },
        Action(.showHistory, does: "Watch how typed logs can arise, from the beginning.") { $0.demonstrateHistory() }
            .label(.bar) { $0.historyLabel }
            .label(.futures) { $0.historyLabel },
    ]

    static let pages: [Action] = [
        opening(
            .explain,
            does: "Show what led to the history's bold or chosen line. In the details: to the last event."
        ) { $0.explain() }
        .label(.bar, text: "why")
        .label(.bar) { $0.hasKeySlots ? "explain" : nil }
        .label(.help, text: "Explain History's bold line"),
        Action(.inspect, does: "Open the node's page.") { $0.overlays.open(.node($0.moment.selected)) }
            .label(.nodeBar, .nodeMenu, text: "details")
            .label(.help) { "Open the state of \($0.selected)" },
        opening(.rules, does: "Show the safety rules, and when each last mattered. x breaks or keeps one.") {
            $0.overlays.open(.rules)
        },
        opening(.options, does: "Show the options of the protocol. Enter changes one.") {
            $0.overlays.open(.options)
        },
        Action(
            .mode, needs: .options,
            does:
                "Switch the extensions on or off. With them, prevote and checkquorum are on, and stay-candidate and back-by-one are off."
        ) { switchMode(in: &$0) }
        .giving { _ in .option(.checkQuorum(false)) }
        .label(.bar) { $0.isLive ? "extensions" : nil }
        .label(.help) { "Switch the extensions \($0.clusterState.settings?.mode == .paper ? "on" : "off")" },
    ]

    /// Returns an action that opens something, also instead of an open page.
    static func opening(_ id: ActionID, does sentence: String, body: @escaping Body) -> Action {
        Action(id, in: .pages(areClosed: true), does: sentence, body: body)
    }

    /// Switches between the paper's Raft and that of production systems.
    private static func switchMode(in model: inout Model) {
        let isPaper = model.run.clusterState.settings?.mode == .paper
        let (now, before) = isPaper ? ("on", "off") : ("off", "on")
        model.say("now \(now): prevote and checkquorum; now \(before): stay-candidate and back-by-one")
        let changes = OptionChange.paperMode(!isPaper)
        if model.run.activity.isTask, !model.moment.isPast {
            return model.effects.append(.task(.move(changes.map { .option($0) })))
        }
        model.perform(all: changes.map { .option($0) })
    }
}

extension Moment {
    fileprivate var historyLabel: String? { activeLesson?.typed?.origin.verdict == .yes ? "how they arose" : nil }
}
