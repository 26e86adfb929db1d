import ClusterControl
import Moment
import Picture
import RaftAudit
import RaftEvents
import Script
import Views

// The actions that open a lens or a page.

extension Action {
    static let lenses: [Action] = [
        opening(
            "diagram", key: "D",
            does: "Show the time diagram of messages, terms, commits and clients' calls, or close it."
        ) { $0.run.toggle(.time) }
        .label(.bar) { $0.lens == .time ? nil : "diagram" }
        .label(.help, text: "Show the time diagram")
        .button(.views) { Button("diagram", isPrimary: $0.run.viewport.lens == .time) },
        opening("node-view", key: "V", does: "Show only what the selected node knows, or everything again.") {
            $0.run.toggle(.view($0.moment.selected))
        }
        .label(.bar) { $0.lens?.hidesCluster == true ? nil : "\($0.selected)'s view" }
        .label(.help) { "Show only what \($0.selected) knows" }
        .label(.nodeMenu, text: "show what it knows")
        .button(.views) { Button("one node", isPrimary: $0.run.viewport.lens?.hidesCluster == true) },
        opening(
            "checks", key: "C",
            does: """
                Show the checks behind the last decision, or close them. Left and Right go from one decision to the \
                next, and a digit selects one node's decisions.
                """
        ) { $0.run.toggle(.checks(nil)) }
        .label(.bar) { $0.lens?.isChecks == true ? nil : "checks" }
        .label(.help, text: "Show a decision's checks")
        .button(.views) { Button("checks", isPrimary: $0.run.viewport.lens?.isChecks == true) },
    ]

    static let pages: [Action] = [
        opening(
            "explain", key: "e",
            does: "Show what led to the history's bold or chosen line. In the details: to the last event."
        ) { $0.explain() }
        .label(.bar, text: "why")
        .label(.bar) { $0.hasKeySlots ? "explain" : nil }
        .label(.help, text: "Explain History's bold line"),
        Action(
            "inspect", keys: "Enter",
            does: """
                Open what the pane shows: the node, the entries in Logs, a key in the enlarged Store, a line's moment in \
                History. In the details, also the messages in Cluster, and the causes of an event.
                """, while: { $0.lens != .futures }
        ) { $0.inspect() }
        .label(.nodeBar, .nodeMenu, text: "details"),
        opening("rules", key: "!", does: "Show the safety rules, and when each last mattered. x breaks or keeps one.") {
            $0.overlays.open(.rules)
        },
        opening("options", key: "o", does: "Show the options of the protocol. Enter changes one.") {
            $0.overlays.open(.options)
        },
        Action(
            "mode", keys: "M", needs: .options,
            does: "Switch paper mode on or off: Raft without the extensions PreVote and CheckQuorum."
        ) { switchMode(in: &$0) }
        .giving { _ in .option(.checkQuorum(false)) }
        .label(.bar) { $0.isLive ? "paper mode" : nil }
        .label(.help) {
            $0.clusterState.settings?.mode == .paper ? "Leave paper mode" : "Paper mode: allow two leaders"
        },
    ]

    /// Returns an action that opens something, also instead of an open page.
    static func opening(_ id: String, key: String, does sentence: String, body: @escaping Body) -> Action {
        Action(id, keys: key, in: .pages(areClosed: true), does: sentence, body: body)
    }

    /// Switches between the paper's Raft and that of production systems.
    static func switchMode(in model: inout Model) {
        let state = model.run.clusterState
        let isOn = state.settings?.mode == .paper
        if isOn {
            model.say("paper mode is off: PreVote and CheckQuorum are back")
        } else if model.overlays.top == nil, let hint = model.moment.hintOnSecondLeader {
            model.advise(hint)
        } else {
            model.say("paper mode is on: a cut-off leader stays leader")
        }
        let changes = OptionChange.paperMode(!isOn)
        if model.run.activity.isTask, !model.moment.isPast {
            return model.effects.append(.task(.move(changes.map { .option($0) })))
        }
        model.perform(all: changes.map { .option($0) })
    }
}
