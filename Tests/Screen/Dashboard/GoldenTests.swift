import Canvas
import Effort
import Foundation
import RaftCore
import RaftEvents
import ScreenContent
import Testing
import TextColumns

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

/// The screen as a whole. Each view is compared with a file in one size, and must fit all other sizes.
///
/// `make goldens` updates the files. Check the difference by eye.
struct GoldenTests {
    private static let directory = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Goldens")

    static func check(_ model: Model, _ name: String) throws {
        try check(model.view().text, "\(name)-\(model.setup.size.columns)x\(model.setup.size.rows)")
    }

    static func check(_ text: String, _ name: String) throws {
        let file = directory.appending(path: "\(name).txt")
        if ProcessInfo.processInfo.environment["UPDATE_GOLDENS"] != nil {
            try text.write(to: file, atomically: true, encoding: .utf8)
        }
        let golden = try String(contentsOf: file, encoding: .utf8)
        #expect(text == golden, "the screen differs from \(file.lastPathComponent):\n\(text)")
    }

    @Test("every view looks as expected", arguments: OpenView.allCases)
    func views(view: OpenView) throws {
        let size = view.goldenSize
        try GoldenTests.check(view.dashboard(rows: size.rows, columns: size.columns).model, view.rawValue)
    }

    @Test("the manual's picture shows a write on its way, after a follower was killed")
    func manual() throws {
        var film = Film()
        film.type("=", andWait: 8)
        film.type("\(film.leader % 5 + 1)x", andWait: 5)
        film.type("=", andWait: 0.6)
        try GoldenTests.check(film.model, "manual")
    }

    /// Each step is a key, or a click on a text of the key bar.
    private static let walks: [String: [String]] = [
        "choices": ["|", "1", "click apply", "c", "2", "click done", "#", "click three"],
        "lists": ["?", "Down", "Tab", "v", "Esc", "F", "Down", "Esc", "s", "Up", "click start the"],
        "pages": ["Enter", "Down", ":", "Esc", "x", "o", "click change", "q", "/", "n", "Enter"],
    ]

    @Test(
        "keys and clicks through the overlays have the expected effects, rows and styles", .long,
        arguments: walks.keys.sorted())
    func walk(name: String) throws {
        var dashboard = TestDashboard.scene(rows: 12, columns: 60)
        var lines: [String] = []
        for step in try #require(Self.walks[name]) {
            let before = dashboard.model.view()
            let effects = dashboard.press(try Key(named: step) ?? click(on: step.dropFirst("click ".count), in: before))
            lines +=
                ["", "== \(step)"]
                + effects.map { effect in "effect: " + (effect.successor.map { "\($0)" } ?? "\(effect)") }
            let after = dashboard.model.view()
            let changed = (0..<after.size.rows).filter { after.row($0) != before.row($0) }
            lines += changed.map { "\($0): " + styledText(ofRow: $0, in: after) }
        }
        try Self.check(lines.dropFirst().map { $0 + "\n" }.joined(), "walk-\(name)")
    }

    private func click(on text: Substring, in canvas: Canvas) throws -> Key {
        let bar = try #require(canvas.text.split(separator: "\n").last)
        let start = try #require(bar.firstRange(of: text)).lowerBound
        return .mouse(Mouse(.press, row: canvas.size.rows - 1, column: bar[..<start].count))
    }

    /// Returns a row with its styles, such as `{red bold:text}`.
    private func styledText(ofRow row: Int, in canvas: Canvas) -> String {
        let runs = canvas.runs(ofRow: row).map { _, text, style in
            let words = [
                ("\(style.ink)", style.ink != .plain), ("bold", style.isBold), ("\(style.fill)", style.fill != .none),
                ("underlined", style.isUnderlined),
            ]
            return style == .plain ? text : "{\(words.filter(\.1).map(\.0).joined(separator: " ")):\(text)}"
        }
        return runs.joined() + "|"
    }

    // MARK: - All sizes

    /// Checks that each row is as wide as the screen, that no text overwrites the panes' outer frame, and that the
    /// terminal can show all characters.
    static func checkRows(of model: Model) {
        let canvas = model.view()
        #expect(canvas.size == model.setup.size)
        let picture = BodyView(model.moment).picture
        let showsPanes = model.moment.lens == nil && model.overlays.visible == nil
        let hasFrames = model.moment.isLargeEnough && showsPanes && picture.layout.isFramed
        let framedRows = hasFrames ? picture.layout.panes.values.flatMap { $0.rows } : []
        for number in 0..<canvas.size.rows {
            let cells = canvas.row(number).map(\.text)
            let text = cells.joined()
            #expect(Glyph.width(of: text) == canvas.size.columns, "row \(number)")
            #expect(
                text.unicodeScalars.allSatisfy { isShown($0, isASCII: model.setup.isASCII) }, "row \(number): \(text)")
            guard framedRows.contains(number) else { continue }
            #expect(frame.isSuperset(of: [cells[0], cells[cells.count - 1]]), "row \(number): \(text)")
        }
    }

    private static func isShown(_ scalar: Unicode.Scalar, isASCII: Bool) -> Bool {
        // U+202E reverses the direction of writing.
        (0x20..<0x7f).contains(scalar.value) || !isASCII && scalar.value >= 0xa0 && scalar.value != 0x202e
    }

    /// The characters at the left and right edges of a frame.
    private static let frame = Set("║H│╭╮╰╯|+".map(String.init))

    /// The first word in each row below the status line.
    private func firstWords(_ dashboard: TestDashboard) -> [Substring?] {
        dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false).dropFirst().map { row in
            row.split { !$0.isLetter }.first { $0.count > 2 && !$0.hasPrefix("xx") }
        }
    }

    @Test(
        "in every size, a view shows what matters most, and the same rows in Unicode and in ASCII", .long,
        arguments: OpenView.allCases,
        [Size(rows: 24, columns: 80), Size(rows: 40, columns: 120), Size(rows: 60, columns: 200)])
    func sizes(view: OpenView, size: Size) {
        let stages = [false, true].map { view.dashboard(rows: size.rows, columns: size.columns, isASCII: $0) }
        for dashboard in stages {
            GoldenTests.checkRows(of: dashboard.model)
            for text in view.essentials where !dashboard.model.setup.isASCII || text.allSatisfy(\.isASCII) {
                #expect(dashboard.screen.contains(text), "\(text)\n\(dashboard.screen)")
            }
        }
        // In ASCII, the picture's lines are letters.
        if stages[0].model.setup.display.showsDetails { #expect(firstWords(stages[0]) == firstWords(stages[1])) }
    }

    @Test("a small terminal shows all nodes, and one that is too small shows the minimum size")
    func small() {
        for (rows, columns) in [(12, 40), (18, 60)] {
            let dashboard = TestDashboard.scene(rows: rows, columns: columns)
            GoldenTests.checkRows(of: dashboard.model)
            for node in dashboard.model.run.clusterState.nodes { #expect(dashboard.screen.contains("\(node.id) ")) }
        }
        #expect(TestDashboard.scene(rows: 11, columns: 40).screen.contains("40x12"))
    }

    @Test("each pane can be enlarged to the whole screen")
    func zoomed() {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        dashboard.type("+")
        for _ in Pane.allCases {
            #expect(
                Array(BodyView(dashboard.model.moment).picture.layout.panes.keys) == [
                    dashboard.model.run.viewport.focus
                ])
            GoldenTests.checkRows(of: dashboard.model)
            dashboard.press(.tab)
        }
    }

    @Test("before the first event there is no leader")
    func nothing() {
        let model = Model(Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 1)), ClusterTraits())
        #expect(model.view().text.contains("no leader"))
    }
}
