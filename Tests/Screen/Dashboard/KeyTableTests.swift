import Basics
import Canvas
import Effort
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import Script
import Testing
import TestSupport
import TextColumns

@testable import Dashboard
@testable import DashboardState

/// What the keys do in each pane and view, and what the screen says about them.
struct KeyTableTests {
    /// Each place, with the keys that lead there.
    private static let places: KeyValuePairs<String, [String]> = [
        "Cluster": [], "Cluster, enlarged": ["+"], "the messages": ["b", "Shift-Tab"], "Logs": ["Tab"],
        "Logs, scrolled": ["Tab", "Left"], "Logs, enlarged": ["Tab", "+"], "Store": ["Tab", "Tab"],
        "Store, enlarged": ["Tab", "Tab", "+", "Down"], "History": ["Shift-Tab", "Up"], "History, enlarged": ["L"],
        "the events": ["b", "Shift-Tab", "Shift-Tab", "Up"], "Clients": ["a"], "Clients, enlarged": ["a", "+"],
        "the diagram": ["D"], "a node's view": ["V"], "the checks": ["C"], "the futures": ["O"],
    ]

    /// The keys whose effect depends on the place.
    private static let keys = [
        "Left", "Right", "Up", "Down", "Home", "End", "Page Up", "Page Down", "p", "n", "Enter", "Tab", "Shift-Tab",
        "+",
        "/", "Esc", "q", "b", "a", "D", "V", "C", "O", "E", "2",
    ]

    private func start(isPast: Bool) -> TestDashboard {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        for number in 1...2 as ClosedRange<UInt64> {
            let write = Request.write(.set(key: "y".bytes, value: "\(number)".bytes))
            dashboard.emit(.called(ClientCall(client: "c1", call: number, request: write)))
            dashboard.emit(.returned(ClientReturn(client: "c1", call: number, result: .ok)))
        }
        dashboard.type("b")
        if isPast { dashboard.press(.left, .left, .left) }
        return dashboard
    }

    /// The parts of the dashboard's state that these keys can change.
    private func facts(of dashboard: TestDashboard) -> [String] {
        let (run, viewport) = (dashboard.model.run, dashboard.model.run.viewport)
        func text(_ value: Any?) -> String { value.map { "\($0)" } ?? "none" }
        return [
            "view \(text(viewport.lens))", "focus \(viewport.isOnMessages ? "messages" : "\(viewport.focus)")",
            "enlarged \(viewport.isZoomed)", "details \(dashboard.model.setup.display.showsDetails)",
            "clients \(viewport.showsClients)", "node \(viewport.selected)", "past \(text(run.past?.index))",
            "entry \(text(viewport.chosenEntry))", "fate of \(text(viewport.entry?.index))",
            "key \(String(decoding: viewport.keyList.chosen, as: UTF8.self))",
            "line \(text(viewport.chosenLine?.index))",
            "events back \(viewport.eventsBack)", "call \(viewport.chosenCall)", "chart \(viewport.chartZoom)",
            "open \(text(dashboard.model.overlays.top.map { type(of: $0) }))", "says '\(run.notice.text)'",
        ]
    }

    private func labels(of dashboard: TestDashboard) -> [String] {
        let rows = dashboard.screen.split(separator: "\n")
        let frames = rows.dropFirst().dropLast().filter { $0.contains("Esc back") || $0.contains("1-5 ") }
        let words = (frames + rows.suffix(1)).map { $0.split { " ─╰╯".contains($0) }.joined(separator: " ") }
        let help = Surface.help.buttons(at: dashboard.model.moment).filter { KeyTableTests.keys.contains($0.name) }
        return words.map { "offers: \($0)" } + [
            "help: " + help.map { "\($0.name) \($0.effect)" }.joined(separator: "; ")
        ]
    }

    @Test("each key has the expected effect and labels in each pane and view", .long, arguments: [false, true])
    func table(isPast: Bool) throws {
        var lines: [String] = []
        for (place, way) in KeyTableTests.places {
            var dashboard = start(isPast: isPast)
            for name in way { dashboard.press(try #require(Key(named: name))) }
            lines += ["== \(place)"] + labels(of: dashboard)
            for name in KeyTableTests.keys {
                var after = dashboard
                let effects = after.press(try #require(Key(named: name))).map { "\($0)".prefix { $0 != "(" } }
                let changes = facts(of: after).filter { !facts(of: dashboard).contains($0) && $0 != "says ''" }
                lines.append("\(name): " + (changes + effects.map { "effect \($0)" }).joined(separator: ", "))
            }
        }
        let text = lines.map { $0.withoutTrailingSpaces + "\n" }.joined()
        try GoldenTests.check(text, isPast ? "keys-past" : "keys-present")
    }
}
