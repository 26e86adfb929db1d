import Canvas
import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Testing
import TestSupport

@testable import Dashboard

struct PasteTests {
    private func dashboard() -> TestDashboard {
        var dashboard = TestDashboard(3)
        dashboard.act { $0.elect(NodeID(2)) }
        return dashboard
    }

    private func line(_ dashboard: TestDashboard) -> String {
        guard let prompt = dashboard.model.overlays.top?.traits.prompt else { return "" }
        return prompt.line.line
    }

    @Test("pasted lines wait in the prompt, and each Enter runs the next")
    func pasting() {
        var dashboard = dashboard()
        dashboard.type(":")
        #expect(dashboard.press(.paste("kill 1 3\r\nset x\t1\n\u{1b}")) == [])
        #expect(dashboard.screen.contains("kill 1 3") && dashboard.screen.contains("set x 1"))
        #expect(dashboard.press(.enter).last == .perform(.nodes(.kill, [.node(NodeID(1)), .node(NodeID(3))])))
        let request = Request.write(.set(key: "x".bytes, value: "1".bytes))
        #expect(dashboard.press(.enter).last == .perform(.client(ClientCommand(request))))
        #expect(dashboard.type("2x") == [.perform(.nodes(.kill, [.node(NodeID(2))]))], "the prompt is closed")
    }

    @Test("a pasted table becomes one command, with the note on a guess")
    func table() {
        var dashboard = dashboard()
        dashboard.press(.paste("Server ID\t1\t2\nMachine 1\t1\t2\nMachine 2\t1\t\n"))
        #expect(line(dashboard) == "futures 1,2 1 names=Machine1,Machine2")
        #expect(dashboard.screen.contains("'Server ID' is read as the header"))
    }

    @Test(
        "pasted commands with commas aren't logs",
        arguments: [
            "# a demo\npartition 1,2\nkill 3\nhael", "partition 1,2\nkil 3", "  partition 1,2\n  kill 3\n  \n  \n  ",
            "```\npartition 1,2\nkill 3\n```", "1. partition 1,2\n2. kill 3",
        ])
    func commandsWithCommas(text: String) {
        var dashboard = dashboard()
        dashboard.type(":")
        dashboard.press(.paste(text))
        #expect(!line(dashboard).isEmpty && !line(dashboard).hasPrefix("futures"))
    }

    @Test("a pasted line with a mistake stays, with those after it")
    func pastingMistakes() {
        var dashboard = dashboard()
        dashboard.type(":")
        dashboard.press(.paste("kil 1\nset x 1"), .enter)
        dashboard.press(.home, .right, .right, .right, .character("l"))
        #expect(dashboard.press(.enter).last == .perform(.nodes(.kill, [.node(NodeID(1))])))
        #expect(dashboard.screen.contains("set x 1"))
        #expect(dashboard.press(.escape) == [])
        #expect(!dashboard.screen.contains("set x 1"))
    }

    @Test("pasted lines go on after one that opens something else")
    func pastingHelp() {
        var dashboard = dashboard()
        dashboard.type(":")
        dashboard.press(.paste("help\n# a comment\nlesson\nkill 1"), .enter, .enter)
        #expect(line(dashboard) == "kill 1")
        #expect(dashboard.press(.enter).last == .perform(.nodes(.kill, [.node(NodeID(1))])))
    }

    @Test("too long a pasted line is rejected as a whole")
    func longLine() {
        var dashboard = dashboard()
        dashboard.type(":")
        dashboard.press(.paste("set x " + String(repeating: "a", count: 6_000)))
        #expect(line(dashboard) == "" && dashboard.screen.contains("4096"))
    }

    @Test("outside the prompt, pasted text and letters with Alt do nothing", arguments: ["", "c", "o", "s", "b"])
    func pastingElsewhere(opening: String) {
        var dashboard = dashboard()
        dashboard.type(opening)
        #expect(dashboard.press(.paste("x\nq\nr\nr"), .alt("x"), .alt("q")) == [])
        #expect(dashboard.screen.contains("press : first"))
    }

    @Test("Alt moves by a word at the prompt")
    func words() {
        var dashboard = dashboard()
        dashboard.type(":set greeting hello")
        dashboard.press(.alt("b"), .alt("b"), .alt("d"), .character("y"), .alt("f"), .character("!"), .alt("z"))
        #expect(line(dashboard) == "set y hello!")
    }
}
