import Canvas
import Effort
import ScreenContent
import ScreenSupport
import Testing

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

/// The frame that all views, pages and lists share.
struct ViewFrameTests {
    private var dashboard = TestDashboard.scene(rows: 24, columns: 80)
    private var screen: Screen { dashboard.model.screen }

    @Test(
        "a view has a title, and one row of keys with the other views and the way out",
        arguments: [("D", "Time diagram"), ("V", "What n1 knows"), ("C", "Checks"), ("O", "Futures")])
    mutating func views(key: String, title: String) {
        let before = dashboard.screen
        dashboard.type(key)
        #expect(screen.frame.hasPrefix(" \(title) ─") && screen.footer.keyBar.upper.isEmpty)
        #expect(screen.keyBar.hasSuffix("Esc close\n"))
        for other in ["D", "V", "C", "O"] { #expect(screen.keyBar.contains(" \(other) ") == (other != key)) }
        #expect(dashboard.type("q") == [] && dashboard.screen == before)
    }

    @Test("a view takes the place of History, which returns with its lines")
    mutating func history() {
        let before = screen.pane(.history)
        #expect(before.contains("History") && !before.contains("★ LEADER"), "\(before)")
        dashboard.type("D")
        #expect(!screen.pane(.history).contains("History"))
        dashboard.press(.escape)
        #expect(screen.pane(.history) == before)
    }

    @Test("in the past, Esc closes a view, and the status bar names End")
    mutating func past() {
        dashboard.press(.left, .character("D"))
        #expect(screen.statusLine.contains("End: now"))
        dashboard.press(.escape)
        #expect(
            dashboard.model.moment.isPast && dashboard.model.moment.lens == nil
                && screen.statusLine.contains("Esc: now"))
    }

    @Test("whatever scrolls shows its position and marks its chosen line", arguments: ["s", "F", "!", "3\n"])
    mutating func lists(keys: String) throws {
        dashboard.type(keys)
        let count = try #require(screen.frame.firstMatch(of: /\s1 to \d+ of (\d+)/)).1
        dashboard.press(.down)
        let rows = dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false)
        let chosen = try #require(rows.lastIndex { $0.hasPrefix("›") })
        #expect(dashboard.model.view()[chosen, 79].style.fill == .tile)
        for _ in 1...6 { dashboard.press(.pageDown) }
        #expect(screen.frame.contains(" to \(count) of \(count)"), "\(screen.frame)")
    }

    @Test("a page leaves all nodes in sight, or none", .long, arguments: ["o", "e", "!"], [24, 30, 36, 50])
    mutating func nodesAbove(key: String, rows: Int) throws {
        dashboard.resize(rows: rows, columns: 120)
        dashboard.type("b" + key)
        let title = try #require(dashboard.page).title(at: dashboard.model.moment)
        let above = screen.frame.split(separator: " \(title) ─", omittingEmptySubsequences: false)[0]
        #expect(above.isEmpty || (1...5).allSatisfy { above.contains("n\($0) ") })
        #expect(above.matches(of: /n\d (follower|down|★ LEADER)/).count == (above.isEmpty ? 0 : 5))
    }

    @Test("checks that don't fit keep their outcome, and say how many are left out")
    mutating func lowChecks() throws {
        dashboard.resize(rows: 12, columns: 40)
        dashboard.type("C")
        #expect(screen.frame.contains("a taller window."), "\(screen.frame)")
        let words = screen.frame.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(words.hasSuffix(try #require(dashboard.model.run.shownChecks).outcome), "\(screen.frame)")
    }

    @Test("the prompt's hint has the form of the option that is being set")
    mutating func optionForm() {
        dashboard.type(":option election-timeout ")
        #expect(dashboard.screen.contains("option election-timeout") && !dashboard.screen.contains("on|off"))
    }

    @Test("a message's page begins with the fields of Figure 2")
    mutating func message() {
        dashboard.press(.backTab, .enter, .enter)
        let names = screen.frame.split(separator: "\n").map { $0.dropFirst().prefix { $0 != " " } }.filter {
            !$0.isEmpty
        }
        #expect(screen.frame.hasPrefix(" AppendEntries n3 → n1 "))
        #expect(names[1...7] == ["term", "leaderId", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit", "More"])
    }

    @Test(
        "the help's search finds a section and a lesson by their titles",
        arguments: [("signs", "★ LEADER"), ("figure 7", "figure-7")])
    mutating func search(word: String, found: String) {
        dashboard.press(.character("?"), .tab)
        dashboard.type(word)
        #expect(screen.frame.contains(found))
    }

    @Test("Page Down scrolls the course's list, and starts a lesson only if the list has opened by itself")
    mutating func clicker() {
        var offered = dashboard
        dashboard.type("s")
        #expect(dashboard.press(.pageDown) == [] && !screen.frame.contains(" 1 to "))
        offered.update(.action(.offerLessons))
        #expect(offered.press(.pageDown) == [.lesson("copies", step: 1)])
    }

    @Test(
        "a notice has the bar's fill, and a capital unless it begins with something to type",
        arguments: [("nothing to copy", "N"), ("x killed n2", "x"), ("n1 leads", "n"), ("set x 1: ok", "s")])
    func notices(text: String, first: String) throws {
        var model = dashboard.model
        model.say(text)
        let canvas = model.view()
        let rows = canvas.text.split(separator: "\n", omittingEmptySubsequences: false)
        let cell = canvas[try #require(rows.lastIndex { $0.dropFirst(2).hasPrefix(text.dropFirst()) }), 1]
        #expect(cell.text == first && cell.style.fill == .bar)
    }
}
