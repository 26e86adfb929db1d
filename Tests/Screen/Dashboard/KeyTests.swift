import Canvas
import ClusterControl
import Effort
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState

struct KeyTests {
    private func dashboard() -> TestDashboard {
        var dashboard = TestDashboard(5)
        dashboard.act { $0.elect(NodeID(2)) }
        return dashboard
    }

    private func node(_ number: Int) -> NodeReference { .node(NodeID(number)) }

    @Test("each key runs a command on the selected node")
    func commands() {
        var dashboard = dashboard()
        dashboard.type("3")
        #expect(dashboard.type("x") == [.perform(.nodes(.kill, [node(3)]))])
        #expect(dashboard.type("X") == [.perform(.nodes(.kill, [.leader]))])
        #expect(dashboard.type("P") == [.perform(.nodes(.power, [node(3)]))])
        #expect(
            dashboard.type("w") == [] && dashboard.screen.contains("Press w again to wipe the disk of n3; = writes"))
        #expect(dashboard.type("w") == [.perform(.nodes(.wipe, [node(3)]))])
        #expect(dashboard.type("w3w3") == [], "any other key takes the warning back")
        #expect(dashboard.type("z") == [.perform(.nodes(.pause, [node(3)]))])
        #expect(dashboard.type("t") == [.perform(.nodes(.timeout, [node(3)]))])
        #expect(dashboard.type("i") == [.perform(.isolate(node(3)))])
        #expect(dashboard.type("H") == [.perform(.links(.heal, []))])
        #expect(dashboard.type("u") == [.perform(.undo)])
        #expect(dashboard.type("r") == [], "it asks once")
        #expect(dashboard.screen.contains("Press r again"))
        #expect(dashboard.type("r").map(\.successor) == [.reset(endsWhatIf: false)])
        #expect(dashboard.type("r") == [])
        #expect(dashboard.type("u") == [.perform(.undo)])
        #expect(dashboard.type("r") == [], "another key came between")
        #expect(dashboard.type(" ") == [.perform(.freeze)])
        #expect(dashboard.type(".") == [.perform(.freeze)])
        #expect(dashboard.type("q") == [.quit])
        dashboard.emit(.node(NodeID(3), Term(1), .paused))
        #expect(dashboard.type("z") == [.perform(.nodes(.resume, [node(3)]))])
        dashboard.act { $0.crash(NodeID(3)) }
        #expect(dashboard.type("x") == [.perform(.nodes(.revive, [node(3)]))])
        dashboard.emit(.clock(rate: 0))
        #expect(dashboard.type(" ") == [.perform(.thaw)])
    }

    @Test("the speed keys go up and down a scale, and stop at its ends")
    func speeds() {
        var dashboard = dashboard()
        let (third, hundredth) = (1.0 / 3, 1.0 / 300)
        #expect(dashboard.type("]") == [.perform(.speed(third))])
        #expect(dashboard.type("]]]") == [.perform(.speed(1)), .perform(.speed(2)), .perform(.speed(4))])
        #expect(dashboard.type("]") == [])
        #expect(dashboard.screen.contains("highest speed"))
        for _ in 0..<20 { dashboard.type("[") }
        #expect(dashboard.type("[") == [])
        #expect(dashboard.type("]") == [.perform(.speed(hundredth))])
    }

    @Test("the first leader slows the clock down once, unless a speed was chosen before")
    func slowsDown() {
        for isChosen in [false, true] {
            var dashboard = TestDashboard(3)
            let setup = Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 0.1))
            var model = Model(setup, ClusterTraits(), electsInRealTime: true)
            if isChosen { _ = model.update(.key(.character("["))) }
            dashboard.act { $0.elect(NodeID(1)) }
            let effects = model.update(.events(dashboard.bench.events, now: .zero))
            #expect(effects == (isChosen ? [] : [.perform(.speed(0.1))]))
            #expect(model.update(.events([], now: .zero)) == [])
        }
    }

    @Test("a broken property is shown, and freezes the cluster once")
    func violation() {
        var dashboard = TestDashboard(3, rows: 40, columns: 120)
        dashboard.act { $0.elect(NodeID(1)) }
        #expect(dashboard.screen.contains("safe ✓  linearizable ✓"))
        dashboard.emit(.called(ClientCall(client: "c1", call: 1, request: .get(key: [0x78], .readindex))))
        dashboard.emit(.returned(ClientReturn(client: "c1", call: 1, result: .value([0x31]))))
        #expect(dashboard.effects == [.perform(.freeze)])
        #expect(dashboard.screen.contains("NOT LINEARIZABLE"))
        dashboard.emit(.clock(rate: 0))
        dashboard.emit(.clock(rate: 1))
        #expect(dashboard.effects == [], "who lets it go on is not stopped again")
    }

    @Test("c and a digit switch a link through its four states")
    func links() {
        var dashboard = dashboard()
        let both = LinkReference(from: node(1), to: node(4))
        let there = LinkReference(from: node(1), to: node(4), isBothWays: false)
        let back = LinkReference(from: node(4), to: node(1), isBothWays: false)
        #expect(dashboard.type("c4") == [.perform(.links(.cut, [both]))])
        dashboard.emit(.link(1, 4, isCut: true))
        dashboard.emit(.link(4, 1, isCut: true))
        #expect(dashboard.type("4") == [.perform(.links(.heal, [back]))], "the next digit goes on")
        dashboard.emit(.link(4, 1, isCut: false))
        #expect(dashboard.type("c4") == [.perform(.links(.heal, [there])), .perform(.links(.cut, [back]))])
        dashboard.emit(.link(1, 4, isCut: false))
        dashboard.emit(.link(4, 1, isCut: true))
        #expect(dashboard.type("c4") == [.perform(.links(.heal, [back]))])
        #expect(dashboard.type("c1") == [], "a node has no link to itself")
        #expect(dashboard.model.run.notice.isTrouble)
        #expect(dashboard.type("c9") == [])
        dashboard.press(.escape)
        dashboard.type("c")
        #expect(dashboard.screen.contains("? 2 3 4 5"))
        dashboard.press(.escape)
        #expect(dashboard.type("4") == [], "the digit selects again")
        #expect(dashboard.type("x") == [.perform(.nodes(.kill, [node(4)]))])
    }

    @Test("arrows select nodes, Tab selects panes, and an unknown key is reported")
    func moving() {
        var dashboard = dashboard()
        dashboard.press(.down, .down)
        #expect(dashboard.type("x") == [.perform(.nodes(.kill, [node(3)]))])
        dashboard.press(.up, .up, .up)
        #expect(dashboard.type("x") == [.perform(.nodes(.kill, [node(5)]))])
        dashboard.type("9")
        #expect(dashboard.type("x") == [.perform(.nodes(.kill, [node(5)]))], "there is no node 9")
        for letter in "JKG0;'" { #expect(dashboard.type(String(letter)) == []) }
        #expect(dashboard.type("~") == [])
        #expect(dashboard.screen.contains("'~'"))
        #expect(dashboard.press(.control("l")) == [.screen(.redraw)])
        dashboard.press(.tab, .tab, .tab)
        #expect(dashboard.model.run.viewport.focus == .history)
        dashboard.press(.backTab)
        #expect(dashboard.model.run.viewport.focus == .store)
    }

    @Test("events can be scrolled and filtered", .long)
    func events() {
        var dashboard = dashboard()
        for number in 0..<50 { dashboard.emit(.command(CommandDone(remark: "number \(number)"))) }
        #expect(dashboard.screen.contains("» number 49"))
        dashboard.press(.pageUp)
        #expect(!dashboard.screen.contains("» number 49"))
        #expect(dashboard.screen.contains("10 back"))
        dashboard.press(.end)
        #expect(dashboard.screen.contains("» number 49"))
        dashboard.type("/NUMBER 7\n")
        #expect(dashboard.screen.contains("» number 7"))
        #expect(!dashboard.screen.contains("» number 49"))
        #expect(dashboard.type("x") == [.perform(.nodes(.kill, [node(1)]))], "keys work while a filter is on")
        dashboard.press(.escape)
        #expect(dashboard.screen.contains("» number 49"))
    }

    @Test("on servers, w and P always take a second press, and the first invented value does", arguments: ["=", "@"])
    func servers(writingKey: String) {
        var dashboard = TestDashboard(3)
        dashboard.emit(.began(ClusterBegan(running: (1...3).map { NodeID($0) }, settings: SettingsChanged(Settings()))))
        for key in ["P", "w", "P", writingKey] {
            #expect(dashboard.type(key) == [] && dashboard.screen.contains("Press \(key) again"))
            #expect(dashboard.screen.contains("real server") && dashboard.type(key).count == 1)
        }
        #expect(dashboard.type("=").count == 1 && dashboard.type("@").count == 1)
        dashboard.emit(.node(NodeID(1), Term(1), .stopped(NodeStopped(how: .wipe))))
        #expect(dashboard.type("1x") == [] && dashboard.screen.contains("Press x again to start n1 empty"))
    }

    @Test("q quits at once, unless a watched cluster would keep its faults")
    func quitsWatching() {
        var dashboard = TestDashboard(3)
        dashboard.emit(.node(NodeID(2), Term(1), .paused))
        #expect(dashboard.type("q") == [.quit], "the cluster ends with the program")
        let nodes = (1...3).map { NodeID($0) }
        dashboard.emit(.began(ClusterBegan(running: nodes, settings: SettingsChanged(Settings()))))
        #expect(dashboard.type("q") == [.quit])
        dashboard.emit(.node(NodeID(2), Term(1), .paused))
        #expect(dashboard.type("q") == [])
        #expect(dashboard.type("q") == [.quit])
        dashboard.emit(.node(NodeID(2), Term(1), .stopped(NodeStopped(how: .wipe))))
        #expect(dashboard.type("q") == [] && dashboard.screen.contains("raft-tui heal"))
    }
}

struct PromptTests {
    private func dashboard() -> TestDashboard {
        var dashboard = TestDashboard(3)
        dashboard.act { $0.elect(NodeID(2)) }
        dashboard.act { _ = $0.perform(.set(key: "color".bytes, value: "red".bytes), sequence: 1) }
        return dashboard
    }

    private func line(_ dashboard: TestDashboard) -> String {
        guard let prompt = dashboard.model.overlays.top?.traits.prompt else { return "" }
        return prompt.line.line
    }

    @Test("a typed command is run and added to the history")
    func typed() throws {
        var dashboard = dashboard()
        let request = Request.write(.set(key: "x".bytes, value: "1 2".bytes))
        #expect(
            dashboard.type(":set x \"1 2\"\n")
                == [.screen(.remember("set x \"1 2\"")), .perform(.client(ClientCommand(request)))])
        dashboard.update(.called(9, by: .client(ClientCommand(request, isBackground: true))))
        #expect(dashboard.screen.contains("set x \"1 2\" …"))
        dashboard.emit(.returned(ClientReturn(client: "c1", call: 8, result: .unknown)))
        dashboard.emit(.returned(ClientReturn(client: "c1", call: 9, result: .ok)))
        #expect(dashboard.screen.contains("set x \"1 2\" → ok"))
        #expect(dashboard.type(":quit\n") == [.screen(.remember("quit")), .quit])
        #expect(
            dashboard.type(":save demo.raft\n") == [.screen(.remember("save demo.raft")), .session(.save("demo.raft"))])
        #expect(
            dashboard.type(":record demo.cast\n") == [
                .screen(.remember("record demo.cast")), .screen(.record("demo.cast")),
            ])
        #expect(dashboard.type(":record off\n") == [.screen(.remember("record off")), .screen(.record(nil))])
        #expect(dashboard.type(":\n") == [])
        #expect(dashboard.type(":expect leader 2\n") == [.screen(.remember("expect leader 2"))])
        #expect(dashboard.screen.contains("Yes: leader 2"))
        dashboard.type(":expect commit 1 = 99\n")
        #expect(
            dashboard.screen.contains("No: ") && dashboard.model.run.notice.text.hasSuffix(" 1"), "the actual value")
        dashboard.type(":say \"watch n2\"\n")
        #expect(dashboard.screen.contains("» watch n2"))
    }

    @Test("an invalid line stays at the prompt, with the cursor at its end and the reason below")
    func mistake() {
        var dashboard = dashboard()
        #expect(dashboard.type(":kill 7\n") == [])
        #expect(line(dashboard) == "kill 7")
        #expect(dashboard.screen.contains("Column 6: n7 "))
        #expect(
            dashboard.press(.backspace, .character("3"), .enter).last == .perform(.nodes(.kill, [.node(NodeID(3))])))
        dashboard.type(":wait leader\n")
        #expect(dashboard.model.run.notice.text.contains("script"))
        dashboard.press(.escape)
        dashboard.type(":kil 1\n")
        #expect(dashboard.model.run.notice.text.contains("'kill'"))
    }

    @Test("after an invalid line, the key : begins a new one, and Up returns to it")
    func newLine() {
        var dashboard = dashboard()
        #expect(dashboard.type(":kill 9\n") == [])
        #expect(dashboard.type(":heal\n").last == .perform(.links(.heal, [])))
        dashboard.type(":")
        dashboard.press(.up, .up)
        #expect(dashboard.screen.contains("kill 9"))
    }

    @Test("an incomplete command shows its syntax")
    func incomplete() {
        var dashboard = dashboard()
        dashboard.type(":cas x 1\n")
        #expect(dashboard.screen.contains("cas KEY OLD NEW"))
    }

    @Test("a rejected command shows the reason")
    func refused() {
        var dashboard = dashboard()
        dashboard.update(.refused(CommandError("n1 is already down")))
        #expect(dashboard.screen.contains("n1 is already down"))
    }

    @Test("the prompt has the usual editing keys")
    func editing() {
        var dashboard = dashboard()
        dashboard.type(":set alpha beta")
        dashboard.press(.control("w"))
        #expect(line(dashboard) == "set alpha ")
        dashboard.press(.control("a"), .character("X"), .control("e"), .character("Y"))
        #expect(line(dashboard) == "Xset alpha Y")
        dashboard.press(.left, .backspace, .home, .delete)
        #expect(line(dashboard) == "set alphaY")
        dashboard.press(.control("k"))
        #expect(line(dashboard) == "")
        dashboard.type("abc")
        dashboard.press(.left, .control("u"))
        #expect(line(dashboard) == "c")
        dashboard.press(.end, .backspace, .backspace)
        #expect(dashboard.type("x").count == 1, "an empty line that is deleted further closes the prompt")
    }

    @Test("combining characters become one character of the line")
    func combining() {
        var dashboard = dashboard()
        dashboard.type(":e")
        dashboard.press(.character("\u{301}"), .character("x"))
        guard let prompt = dashboard.model.overlays.top?.traits.prompt else { return }
        #expect(prompt.line.text == ["e\u{301}", "x"])
        dashboard.press(.backspace, .backspace)
        #expect(self.line(dashboard) == "")
    }

    @Test("the history can be browsed back and forth, and keeps the unfinished line")
    func history() {
        var dashboard = dashboard()
        dashboard.type(":draft")
        dashboard.press(.up)
        #expect(line(dashboard) == "get old")
        dashboard.press(.control("p"), .up)
        #expect(line(dashboard) == "set old 1")
        dashboard.press(.down, .control("n"))
        #expect(line(dashboard) == "draft")
        #expect(dashboard.press(.escape) == [])
        #expect(dashboard.type(":get color\n").first == .screen(.remember("get color")))
        dashboard.type(":")
        dashboard.press(.up)
        #expect(line(dashboard) == "get color")
    }

    @Test(
        "Tab completes the word before the cursor",
        arguments: [
            ("par", "partition "), ("kill l", "kill leader "), ("get c", "get color "), ("revive ", "revive "),
            ("set color red v", "set color red via "), ("cut 1-", "cut 1-"), ("speed 1/1", "speed 1/10"),
            ("xyz", "xyz"),
            ("help spe", "help speed "),
        ])
    func completion(typed: String, completed: String) {
        var dashboard = dashboard()
        dashboard.type(":" + typed)
        dashboard.press(.tab)
        #expect(line(dashboard).hasPrefix(completed))
    }

    @Test("pressing Tab again goes through the candidates")
    func candidates() {
        var dashboard = dashboard()
        dashboard.type(":timeout ")
        dashboard.press(.tab)
        #expect(line(dashboard) == "timeout 1")
        dashboard.press(.tab)
        #expect(line(dashboard) == "timeout 2")
        dashboard.press(.tab, .tab, .tab)
        #expect(line(dashboard) == "timeout 1")
    }
}

/// Keys, values and commands with hostile text can't disturb the screen.
struct HostileTextTests {
    @Test(
        "every row is as wide as the screen, whatever keys, values and lines contain", .long, arguments: [false, true])
    func rows(isASCII: Bool) {
        let texts = [
            "\u{1b}[2J", "a\nb\r\u{7}", "\u{202e}gnol", "漢字漢字漢字", "e\u{301}\u{302}\u{303}\u{304}", "👨‍👩‍👧", "\u{9b}31m",
            "\0",
        ]
        for (rows, columns) in [(24, 80), (40, 120), (12, 40), (24, 81)] {
            var dashboard = TestDashboard(3, rows: rows, columns: columns, isASCII: isASCII)
            dashboard.act { $0.elect(NodeID(1)) }
            for (index, text) in texts.enumerated() {
                dashboard.act {
                    _ = $0.perform(.set(key: text.bytes, value: (text + text).bytes), sequence: UInt64(index + 1))
                }
                dashboard.emit(.command(CommandDone(remark: text)))
                dashboard.emit(.returned(ClientReturn(client: text, call: 1, result: .error(.other(text)))))
            }
            for _ in 0..<5 {
                for zoom in 0...1 {
                    if zoom == 1 { dashboard.type("+") }
                    GoldenTests.checkRows(of: dashboard.model)
                }
                dashboard.type("+")
                dashboard.press(.tab)
            }
            for text in texts {
                dashboard.type(":")
                for letter in text where letter != "\n" { dashboard.press(.character(letter)) }
                GoldenTests.checkRows(of: dashboard.model)
                dashboard.press(.escape)
            }
        }
    }
}
