import Basics
import Canvas
import DashboardState
import Drawing
import RaftEvents
import ScreenContent
import Script
import TextColumns

// The actions that change only the screen.

extension Action {
    static let screen: [Action] = [
        onPanes(.nextPane, does: "Go to the next pane: Cluster, Logs, Store, History or Clients.") {
            $0.run.viewport.changeFocus(by: 1, stopsAtMessages: $0.setup.display.showsDetails)
        }
        .label(.frame, text: "next pane")
        .label(.help) { $0.display.hasButtons ? nil : "Choose a pane; + enlarges it" },
        onPanes(.previousPane, does: "Go to the previous pane.") {
            $0.run.viewport.changeFocus(by: -1, stopsAtMessages: $0.setup.display.showsDetails)
        },
        onPanes(.zoom, does: "Give the pane the whole screen, or shrink it again.") {
            $0.run.viewport.isZoomed.toggle()
        }
        .label(.frame) { $0.layout.enlarged == nil ? "enlarge" : nil },
        Action(.enlargeLogs) { $0.run.viewport.enlarge(.logs) },
        Action(.enlargeStore) { $0.run.viewport.enlarge(.store) },
        arrow(.previousNode, by: -1),
        arrow(.nextNode, by: 1)
            .button(.upperBar) { $0.clusterState.nodes.count > 1 ? Button("select a node", name: $0.digitRange) : nil }
            .button(.frame) { $0.clusterState.nodes.count > 1 ? Button("node", name: $0.digitRange) : nil }
            .button(.help) { Button("Select a node other than \($0.selected)", name: $0.digitRange) },
        onPanes(
            .filter,
            does:
                "Filter the events, or the keys of the enlarged Store. !prints hides what nodes print; Esc shows all again."
        ) {
            $0.run.viewport.focus = .history
            $0.overlays.show(PaneFilter(of: .events, LineEditor($0.run.viewport.filter)))
        }
        .label(.bar) { $0.isPast ? "filter" : nil },
        Action(.sentence, does: "Hide the second line and the history, or show them again.") {
            $0.setup.display.hasSentence.toggle()
            if !$0.setup.display.hasSentence { $0.say("the second line and the history are hidden (S: show them)") }
        },
        Action(
            .theme, in: .everywhere,
            does: "Change the colours: dark, light, contrast for weak projectors, mono."
        ) {
            let theme = $0.setup.display.theme.next
            $0.setup.display.chosenTheme = theme
            $0.say("colours: \(theme.rawValue) (T: \(theme.next.rawValue))")
        },
        Action(.copy, in: .everywhere, does: "Copy the chosen line, or the last event.") {
            let text = shown($0.screen.chosenLine ?? $0.run.scrolledLines.last?.text ?? "")
            $0.say(text.isEmpty ? "nothing to copy" : "copied: \(text)")
            if !text.isEmpty { $0.effects.append(.screen(.copy(text))) }
        },
        Action(.copyPage, in: .everywhere, does: "Copy the whole page.") {
            guard let page = $0.overlays.top?.traits.page else {
                return $0.reject("no page is open: Y copies a whole page")
            }
            let lines = [page.title(at: $0.moment)] + PageOverlay(page).layout(at: $0.moment).lines.map { $0.text }
            $0.say("copied: \(lines.count.of("line", "lines"))")
            $0.effects.append(.screen(.copy(lines.map { shown($0) + "\n" }.joined())))
        },
        Action(.mouse, in: .everywhere, does: "Switch the mouse between selecting text and clicking.") {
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
        Action(.redraw, in: .everywhere, does: "Redraw the screen.") {
            $0.effects.append(.screen(.redraw))
        },
    ]

    /// Returns an action that closes a view first.
    private static func onPanes(_ id: ActionID, does sentence: String, body: @escaping Body) -> Action {
        Action(id, does: sentence) {
            $0.run.viewport.show(nil)
            body(&$0)
        }
    }

    private static func arrow(_ id: ActionID, by step: Int) -> Action {
        Action(id, shownAs: "Up or Down", does: "Select the previous or the next node.") {
            $0.run.viewport.selectNext(step, among: $0.run.clusterState.nodes)
            $0.run.showsNodeActions = true
        }
    }

    /// Returns `text` with control characters replaced by symbols, so that pasting it can't control another program.
    private static func shown(_ text: String) -> String { Glyph.all(in: text).map { $0.text }.joined() }
}

extension Moment {
    /// The keys that select a node: `1-5`.
    var digitRange: String { "1-\(min(9, clusterState.highestNodeNumber))" }
}
