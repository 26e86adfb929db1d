import Canvas
import ClusterControl
import Drawing
import Effort
import Script
import Testing

@testable import Dashboard
@testable import DashboardState

/// The help, in terminals of all sizes.
struct HelpTests {
    @Test(
        "the whole help can be read page by page, even in the smallest terminal", .long,
        arguments: [(12, 40), (24, 80)])
    func pages(rows: Int, columns: Int) {
        var dashboard = TestDashboard(3, rows: rows, columns: columns)
        dashboard.press(.character("?"), .tab)
        var seen = ""
        var last = ""
        var count = 0
        while case let screen = dashboard.screen, screen != last {
            last = screen
            seen += last
            count += 1
            dashboard.press(.pageDown)
        }
        let words = Set(seen.split { !$0.isLetter && $0 != "'" })
        let entries = Help.topics.flatMap(\.groups).flatMap(\.entries)
        for entry in entries where entry.capability != .maintenance {
            for word in entry.sentence.split(whereSeparator: { !$0.isLetter && $0 != "'" }) {
                #expect(words.contains(word), "\(word) of: \(entry.sentence)")
            }
        }
        for _ in 0..<count { dashboard.press(.pageUp) }
        #expect(dashboard.screen.contains("Select a node"))
        dashboard.press(.escape)
        #expect(!dashboard.screen.contains("Select a node"))
    }

    @Test("the help lists exactly the letters that are keys", .long)
    func letters() {
        let letters = Set(Help.topics[0].groups.flatMap(\.entries).flatMap(\.names).filter { $0.count == 1 })
        for letter in (UInt8(ascii: "!")...UInt8(ascii: "~")).map({ Character(Unicode.Scalar($0)) }) {
            guard !letter.isNumber else { continue }
            var dashboard = TestDashboard(3)
            if "hG<".contains(letter) { dashboard.start(.task(TaskState())) }
            dashboard.type("\(letter)")
            let isUnknown =
                dashboard.screen.contains("Unknown key '\(letter)'")
                || dashboard.model.screen.typedLine?.text == "\(letter)"
            #expect(isUnknown != letters.contains("\(letter)"), "\(letter)")
        }
    }

    @Test("the help shows unsupported commands in grey with the reason, and the last line omits them")
    func limits() throws {
        var dashboard = TestDashboard(3, rows: 40, columns: 120, limits: [.clock: "time can't be stopped here"])
        let footer = try #require(dashboard.screen.split(separator: "\n").last)
        #expect(footer.contains("kill") && !footer.contains("freeze"))
        dashboard.press(.character("?"), .tab)
        let canvas = dashboard.model.view()
        let rows = canvas.text.split(separator: "\n", omittingEmptySubsequences: false)
        func style(ofRowWith text: String) throws -> Style {
            let row = try #require(rows.firstIndex { $0.contains(text) })
            return canvas[row, 35].style
        }
        #expect(try style(ofRowWith: "time can't be stopped here") == .faint)
        #expect(try style(ofRowWith: "Kill the leader") == .plain)
    }

    @Test("the help shows which of its lines are visible, and doesn't scroll beyond its end", .long)
    func part() {
        var dashboard = TestDashboard(3, rows: 24, columns: 80)
        dashboard.press(.character("?"), .tab)
        let count = HelpOverlay().frame(at: dashboard.model.moment).lines.count
        #expect(dashboard.screen.contains("1 to 20 of \(count)"))
        let pages = count / 20
        for _ in 0..<pages + 3 { dashboard.press(.pageDown) }
        #expect(dashboard.screen.contains("\(count - 19) to \(count) of \(count)"))
        dashboard.press(.up)
        #expect(dashboard.screen.contains("\(count - 20) to \(count - 1) of \(count)"))
    }
}
