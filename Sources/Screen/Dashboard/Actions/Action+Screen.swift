import Basics
import Canvas
import Moment
import Painter
import Picture
import RaftEvents
import Script
import Views

// The actions that change only the screen.

extension Action {
    static let screen: [Action] = [
        onPanes("next-pane", key: "Tab", does: "Go to the next pane: Cluster, Logs, Store, History or Clients.") {
            $0.run.viewport.changeFocus(by: 1, stopsAtMessages: $0.setup.display.showsDetails)
        }
        .label(.help) { $0.display.hasButtons ? nil : "Choose a pane; + enlarges it" },
        onPanes("previous-pane", key: "Shift-Tab", does: "Go to the previous pane.") {
            $0.run.viewport.changeFocus(by: -1, stopsAtMessages: $0.setup.display.showsDetails)
        },
        onPanes("zoom", key: "+", does: "Give the pane the whole screen, or shrink it again.") {
            $0.run.viewport.isZoomed.toggle()
        },
        Action("enlarge-logs") { $0.run.viewport.enlarge(.logs) },
        Action("enlarge-store") { $0.run.viewport.enlarge(.store) },
        arrow("previous-node", key: "Up", by: -1),
        arrow("next-node", key: "Down", by: 1)
            .button(.upperBar) { $0.clusterState.nodes.count > 1 ? Button("select a node", name: $0.digitRange) : nil }
            .button(.help) { Button("Select a node other than \($0.selected)", name: $0.digitRange) },
        onPanes(
            "filter", key: "/",
            does:
                "Filter the events, or the keys of the enlarged Store. !prints hides what nodes print; Esc shows all again."
        ) {
            if $0.moment.listsKeys {
                return $0.overlays.show(PaneFilter(of: .keys, LineEditor($0.run.viewport.keyList.filter)))
            }
            $0.run.viewport.focus = .history
            $0.overlays.show(PaneFilter(of: .events, LineEditor($0.run.viewport.filter)))
        }
        .label(.bar) { $0.isPast ? "filter" : nil },
        Action(
            "return", keys: "Esc", does: "Return to the present; then to the usual screen."
        ) {
            if $0.moment.isPast { return $0.run.returnToPresent() }
            if $0.moment.lens != nil { return $0.run.show(nil) }
            let viewport = $0.run.viewport
            // Under traffic, the terminal's usual screen has the pane Clients.
            let keepsClients = $0.run.hasTraffic && !$0.setup.display.hasButtons
            if viewport.showsClients, !keepsClients, viewport.isPlain || viewport.focus == .clients {
                return $0.run.viewport.showClients(false)
            }
            guard viewport.isPlain else { return $0.run.viewport.leavePanes() }
            // The start button of many remotes sends Esc, so Esc doesn't end the lesson.
            if $0.run.isWhatIf {
                $0.advise("\($0.moment.recipe(for: .exit)) leaves the what-if")
            } else if $0.run.activity.isScript {
                let effect = $0.run.presentation?.typed == nil ? "ends the lesson" : "leaves these logs"
                $0.advise("\($0.moment.recipe(for: .exit)) \(effect)")
            } else {
                $0.setup.display.showsDetails = false
            }
        },
        Action(
            "picture", keys: "b", in: .everywhere,
            does: "Show or hide the details: a table of nodes in Cluster, and every event in History."
        ) {
            $0.setup.display.showsDetails = $0.moment.isPictureChosen
            if $0.setup.display.hasButtons { $0.run.viewport.showClients(false) }
            $0.setup.display.showsDetails ? $0.run.viewport.show(nil) : $0.run.show(nil)
        }
        .label(.bar) { $0.isPictureChosen ? "details" : "picture" }
        .label(.help) { $0.isPictureChosen ? "Show the details" : "Show the picture" }
        .button(.views) { Button("picture", isPrimary: $0.isPictureChosen) },
        Action("details", shownAs: "b", in: .everywhere) {
            $0.setup.display.showsDetails = true
            if $0.run.viewport.lens != nil { $0.run.show(nil) }
        }
        .button(.views) { Button("details", isPrimary: $0.run.viewport.lens == nil && $0.display.showsDetails) },
        Action("sentence", keys: "S", does: "Hide the second line and the history, or show them again.") {
            $0.setup.display.hasSentence.toggle()
            if !$0.setup.display.hasSentence { $0.say("the second line and the history are hidden (S: show them)") }
        },
        Action(
            "theme", keys: "T", in: .everywhere,
            does: "Change the colours: dark, light, contrast for weak projectors, mono."
        ) {
            let theme = $0.setup.display.theme.next
            $0.setup.display.chosenTheme = theme
            $0.say("colours: \(theme.rawValue) (T: \(theme.next.rawValue))")
        },
        Action("copy", keys: "y", in: .everywhere, does: "Copy the chosen line, or the last event.") {
            let text = shown($0.screen.chosenLine ?? $0.run.scrolledLines.last?.text ?? "")
            $0.say(text.isEmpty ? "nothing to copy" : "copied: \(text)")
            if !text.isEmpty { $0.effects.append(.screen(.copy(text))) }
        },
        Action("copy-page", keys: "Y", in: .everywhere, does: "Copy the whole page.") {
            guard let page = $0.overlays.top?.traits.page else {
                return $0.reject("no page is open: Y copies a whole page")
            }
            let lines = [page.title] + PageOverlay(page).layout(at: $0.moment).lines.map { $0.text }
            $0.say("copied: \(lines.count.of("line", "lines"))")
            $0.effects.append(.screen(.copy(lines.map { shown($0) + "\n" }.joined())))
        },
        Action("mouse", keys: "m", in: .everywhere, does: "Switch the mouse between selecting text and clicking.") {
            switch $0.setup.display.mouse {
            case .none: $0.reject("this terminal has no mouse support")
            case .off:
                $0.setup.display.mouse = .on
                $0.say("mouse: click selects, second click opens (m: select text)")
            case .on:
                $0.setup.display.mouse = .off
                $0.say("mouse: the terminal selects text (m: select nodes and lines)")
            }
        },
        Action("redraw", keys: "Ctrl-L", in: .everywhere, does: "Redraw the screen.") {
            $0.effects.append(.screen(.redraw))
        },
    ]

    /// Returns an action that closes a lens first.
    private static func onPanes(_ id: String, key: String, does sentence: String, body: @escaping Body) -> Action {
        Action(id, keys: key, does: sentence, while: { $0.lens != .futures || key == "/" }) {
            $0.run.viewport.show(nil)
            body(&$0)
        }
    }

    private static func arrow(_ id: String, key: String, by step: Int) -> Action {
        Action(
            id, keys: key, shownAs: "Up or Down",
            does: "Choose a node, a line in History, or a key in the enlarged Store."
        ) {
            let hasLines = $0.run.viewport.focus == .history || $0.moment.listsKeys || $0.moment.callList != nil
            if hasLines, $0.moment.lens == nil { return $0.scroll($0.run.viewport.focus, by: step) }
            $0.run.viewport.selectNext(step, among: $0.run.clusterState.nodes)
            $0.run.showsNodeActions = $0.moment.lens != .futures && $0.run.viewport.focus == .cluster
        }
    }

    /// Returns `text` with control characters replaced by symbols, so that pasting it can't control another program.
    private static func shown(_ text: String) -> String { Glyph.all(in: text).map { $0.text }.joined() }
}

extension Moment {
    /// The keys that select a node: `1-5`.
    var digitRange: String { "1-\(min(9, clusterState.highestNodeNumber))" }

    fileprivate var isPictureChosen: Bool {
        let isInPane = display.hasButtons && run.viewport.needsPanes
        return run.viewport.lens == nil && !showsEvents && !isInPane
    }
}
