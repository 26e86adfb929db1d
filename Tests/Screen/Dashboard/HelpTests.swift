import Canvas
import ClusterControl
import Effort
import Script
import Testing
import Drawing

@testable import Dashboard
@testable import DashboardState

/// The help, in terminals of all sizes.
struct HelpTests {
    @Test(
        "the whole help can be read page by page, even in the smallest terminal", .long,
        arguments: [(12, 40), (24, 80)])
    func pages(rows: Int, columns: Int) {
        var stage = Stage(3, rows: rows, columns: columns)
        stage.press(.character("?"), .tab)
        var seen = ""
        var last = ""
        var count = 0
        while case let screen = stage.screen, screen != last {
            last = screen
            seen += last
            count += 1
            stage.press(.pageDown)
        }
        let words = Set(seen.split { !$0.isLetter && $0 != "'" })
        let entries = Help.topics.flatMap(\.groups).flatMap(\.entries)
        for entry in entries where entry.capability != .maintenance {
            for word in entry.sentence.split(whereSeparator: { !$0.isLetter && $0 != "'" }) {
                #expect(words.contains(word), "\(word) of: \(entry.sentence)")
            }
        }
        for _ in 0..<count { stage.press(.pageUp) }
        #expect(stage.screen.contains("Select a node"))
        stage.press(.escape)
        #expect(!stage.screen.contains("Select a node"))
    }

    @Test("the help lists exactly the letters that are keys", .long)
    func letters() {
        let letters = Set(Help.topics[0].groups.flatMap(\.entries).flatMap(\.names).filter { $0.count == 1 })
        for letter in (UInt8(ascii: "!")...UInt8(ascii: "~")).map({ Character(Unicode.Scalar($0)) }) {
            guard !letter.isNumber else { continue }
            var stage = Stage(3)
            if "hG<".contains(letter) { stage.start(.task(TaskState())) }
            stage.type("\(letter)")
            let isUnknown =
                stage.screen.contains("Unknown key '\(letter)'") || stage.model.screen.typedLine?.text == "\(letter)"
            #expect(isUnknown != letters.contains("\(letter)"), "\(letter)")
        }
    }

    @Test("the help shows unsupported commands in grey with the reason, and the last line omits them")
    func limits() throws {
        var stage = Stage(3, rows: 40, columns: 120, limits: [.clock: "time can't be stopped here"])
        let footer = try #require(stage.screen.split(separator: "\n").last)
        #expect(footer.contains("kill") && !footer.contains("freeze"))
        stage.press(.character("?"), .tab)
        let canvas = stage.model.view()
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
        var stage = Stage(3, rows: 24, columns: 80)
        stage.press(.character("?"), .tab)
        let count = HelpOverlay().frame(at: stage.model.moment).lines.count
        #expect(stage.screen.contains("1 to 20 of \(count)"))
        let pages = count / 20
        for _ in 0..<pages + 3 { stage.press(.pageDown) }
        #expect(stage.screen.contains("\(count - 19) to \(count) of \(count)"))
        stage.press(.up)
        #expect(stage.screen.contains("\(count - 20) to \(count - 1) of \(count)"))
    }
}
