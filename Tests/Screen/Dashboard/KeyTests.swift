import Effort
import TestSupport
import Canvas
import ClusterControl
import KeyValue
import ScreenContent
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Dashboard
@testable import DashboardState

struct KeyTests {
    private func stage() -> Stage {
        var stage = Stage(5)
        stage.act { $0.elect(NodeID(2)) }
        return stage
    }

    private func node(_ number: Int) -> NodeReference { .node(NodeID(number)) }

    @Test("each key runs a command on the selected node")
    func commands() {
        var stage = stage()
        stage.type("3")
        #expect(stage.type("x") == [.perform(.nodes(.kill, [node(3)]))])
        #expect(stage.type("X") == [.perform(.nodes(.kill, [.leader]))])
        #expect(stage.type("P") == [.perform(.nodes(.power, [node(3)]))])
        #expect(stage.type("w") == [] && stage.screen.contains("Press w again to wipe the disk of n3; = writes"))
        #expect(stage.type("w") == [.perform(.nodes(.wipe, [node(3)]))])
        #expect(stage.type("w3w3") == [], "any other key takes the warning back")
        #expect(stage.type("z") == [.perform(.nodes(.pause, [node(3)]))])
        #expect(stage.type("t") == [.perform(.nodes(.timeout, [node(3)]))])
        #expect(stage.type("i") == [.perform(.isolate(node(3)))])
        #expect(stage.type("H") == [.perform(.links(.heal, []))])
        #expect(stage.type("u") == [.perform(.undo)])
        #expect(stage.type("r") == [], "it asks once")
        #expect(stage.screen.contains("Press r again"))
        #expect(stage.type("r").map(\.successor) == [.reset(endsWhatIf: false)])
        #expect(stage.type("r") == [])
        #expect(stage.type("u") == [.perform(.undo)])
        #expect(stage.type("r") == [], "another key came between")
        #expect(stage.type(" ") == [.perform(.freeze)])
        #expect(stage.type(".") == [.perform(.freeze)])
        #expect(stage.type("q") == [.quit])
        stage.emit(.node(NodeID(3), Term(1), .paused))
        #expect(stage.type("z") == [.perform(.nodes(.resume, [node(3)]))])
        stage.act { $0.crash(NodeID(3)) }
        #expect(stage.type("x") == [.perform(.nodes(.revive, [node(3)]))])
        stage.emit(.clock(rate: 0))
        #expect(stage.type(" ") == [.perform(.thaw)])
    }

    @Test("the speed keys go up and down a scale, and stop at its ends")
    func speeds() {
        var stage = stage()
        let (third, hundredth) = (1.0 / 3, 1.0 / 300)
        #expect(stage.type("]") == [.perform(.speed(third))])
        #expect(stage.type("]]]") == [.perform(.speed(1)), .perform(.speed(2)), .perform(.speed(4))])
        #expect(stage.type("]") == [])
        #expect(stage.screen.contains("highest speed"))
        for _ in 0..<20 { stage.type("[") }
        #expect(stage.type("[") == [])
        #expect(stage.type("]") == [.perform(.speed(hundredth))])
    }

    @Test("the first leader slows the clock down once, unless a speed was chosen before")
    func slowsDown() {
        for isChosen in [false, true] {
            var stage = Stage(3)
            let setup = Setup(size: Size(rows: 24, columns: 80), speed: ClockSpeed(rate: 0.1))
            var model = Model(setup, ClusterTraits(), electsInRealTime: true)
            if isChosen { _ = model.update(.key(.character("["))) }
            stage.act { $0.elect(NodeID(1)) }
            let effects = model.update(.events(stage.bench.events, now: .zero))
            #expect(effects == (isChosen ? [] : [.perform(.speed(0.1))]))
            #expect(model.update(.events([], now: .zero)) == [])
        }
    }

    @Test("a broken property is shown, and freezes the cluster once")
    func violation() {
        var stage = Stage(3, rows: 40, columns: 120)
        stage.act { $0.elect(NodeID(1)) }
        #expect(stage.screen.contains("safe ✓  linearizable ✓"))
        stage.emit(.called(ClientCall(client: "c1", call: 1, request: .get(key: [0x78], .readindex))))
        stage.emit(.returned(ClientReturn(client: "c1", call: 1, result: .value([0x31]))))
        #expect(stage.effects == [.perform(.freeze)])
        #expect(stage.screen.contains("NOT LINEARIZABLE"))
        stage.emit(.clock(rate: 0))
        stage.emit(.clock(rate: 1))
        #expect(stage.effects == [], "who lets it go on is not stopped again")
    }

    @Test("c and a digit switch a link through its four states")
    func links() {
        var stage = stage()
        let both = LinkReference(from: node(1), to: node(4))
        let there = LinkReference(from: node(1), to: node(4), isBothWays: false)
        let back = LinkReference(from: node(4), to: node(1), isBothWays: false)
        #expect(stage.type("c4") == [.perform(.links(.cut, [both]))])
        stage.emit(.link(1, 4, isCut: true))
        stage.emit(.link(4, 1, isCut: true))
        #expect(stage.type("4") == [.perform(.links(.heal, [back]))], "the next digit goes on")
        stage.emit(.link(4, 1, isCut: false))
        #expect(stage.type("c4") == [.perform(.links(.heal, [there])), .perform(.links(.cut, [back]))])
        stage.emit(.link(1, 4, isCut: false))
        stage.emit(.link(4, 1, isCut: true))
        #expect(stage.type("c4") == [.perform(.links(.heal, [back]))])
        #expect(stage.type("c1") == [], "a node has no link to itself")
        #expect(stage.model.run.notice.isTrouble)
        #expect(stage.type("c9") == [])
        stage.press(.escape)
        stage.type("c")
        #expect(stage.screen.contains("? 2 3 4 5"))
        stage.press(.escape)
        #expect(stage.type("4") == [], "the digit selects again")
        #expect(stage.type("x") == [.perform(.nodes(.kill, [node(4)]))])
    }

    @Test("arrows select nodes, Tab selects panes, and an unknown key is reported")
    func moving() {
        var stage = stage()
        stage.press(.down, .down)
        #expect(stage.type("x") == [.perform(.nodes(.kill, [node(3)]))])
        stage.press(.up, .up, .up)
        #expect(stage.type("x") == [.perform(.nodes(.kill, [node(5)]))])
        stage.type("9")
        #expect(stage.type("x") == [.perform(.nodes(.kill, [node(5)]))], "there is no node 9")
        for letter in "JKG0;'" { #expect(stage.type(String(letter)) == []) }
        #expect(stage.type("~") == [])
        #expect(stage.screen.contains("'~'"))
        #expect(stage.press(.control("l")) == [.screen(.redraw)])
        stage.press(.tab, .tab, .tab)
        #expect(stage.model.run.viewport.focus == .history)
        stage.press(.backTab)
        #expect(stage.model.run.viewport.focus == .store)
    }

    @Test("events can be scrolled and filtered", .long)
    func events() {
        var stage = stage()
        for number in 0..<50 { stage.emit(.command(CommandDone(remark: "number \(number)"))) }
        #expect(stage.screen.contains("» number 49"))
        stage.press(.pageUp)
        #expect(!stage.screen.contains("» number 49"))
        #expect(stage.screen.contains("10 back"))
        stage.press(.end)
        #expect(stage.screen.contains("» number 49"))
        stage.type("/NUMBER 7\n")
        #expect(stage.screen.contains("» number 7"))
        #expect(!stage.screen.contains("» number 49"))
        #expect(stage.type("x") == [.perform(.nodes(.kill, [node(1)]))], "keys work while a filter is on")
        stage.press(.escape)
        #expect(stage.screen.contains("» number 49"))
    }

    @Test("on servers, w and P always take a second press, and the first invented value does", arguments: ["=", "@"])
    func servers(writingKey: String) {
        var stage = Stage(3)
        stage.emit(.began(ClusterBegan(running: (1...3).map { NodeID($0) }, settings: SettingsChanged(Settings()))))
        for key in ["P", "w", "P", writingKey] {
            #expect(stage.type(key) == [] && stage.screen.contains("Press \(key) again"))
            #expect(stage.screen.contains("real server") && stage.type(key).count == 1)
        }
        #expect(stage.type("=").count == 1 && stage.type("@").count == 1)
        stage.emit(.node(NodeID(1), Term(1), .stopped(NodeStopped(how: .wipe))))
        #expect(stage.type("1x") == [] && stage.screen.contains("Press x again to start n1 empty"))
    }

    @Test("q quits at once, unless a watched cluster would keep its faults")
    func quitsWatching() {
        var stage = Stage(3)
        stage.emit(.node(NodeID(2), Term(1), .paused))
        #expect(stage.type("q") == [.quit], "the cluster ends with the program")
        let nodes = (1...3).map { NodeID($0) }
        stage.emit(.began(ClusterBegan(running: nodes, settings: SettingsChanged(Settings()))))
        #expect(stage.type("q") == [.quit])
        stage.emit(.node(NodeID(2), Term(1), .paused))
        #expect(stage.type("q") == [])
        #expect(stage.type("q") == [.quit])
        stage.emit(.node(NodeID(2), Term(1), .stopped(NodeStopped(how: .wipe))))
        #expect(stage.type("q") == [] && stage.screen.contains("raft-tui heal"))
    }
}

struct PromptTests {
    private func stage() -> Stage {
        var stage = Stage(3)
        stage.act { $0.elect(NodeID(2)) }
        stage.act { _ = $0.perform(.set(key: "color".bytes, value: "red".bytes), sequence: 1) }
        return stage
    }

    private func line(_ stage: Stage) -> String {
        guard let prompt = stage.model.overlays.top?.traits.prompt else { return "" }
        return prompt.line.line
    }

    @Test("a typed command is run and added to the history")
    func typed() throws {
        var stage = stage()
        let request = Request.write(.set(key: "x".bytes, value: "1 2".bytes))
        #expect(
            stage.type(":set x \"1 2\"\n")
                == [.screen(.remember("set x \"1 2\"")), .perform(.client(ClientCommand(request)))])
        stage.update(.called(9, by: .client(ClientCommand(request, isBackground: true))))
        #expect(stage.screen.contains("set x \"1 2\" …"))
        stage.emit(.returned(ClientReturn(client: "c1", call: 8, result: .unknown)))
        stage.emit(.returned(ClientReturn(client: "c1", call: 9, result: .ok)))
        #expect(stage.screen.contains("set x \"1 2\" → ok"))
        #expect(stage.type(":quit\n") == [.screen(.remember("quit")), .quit])
        #expect(
            stage.type(":save demo.raft\n") == [.screen(.remember("save demo.raft")), .session(.save("demo.raft"))])
        #expect(
            stage.type(":record demo.cast\n") == [
                .screen(.remember("record demo.cast")), .screen(.record("demo.cast")),
            ])
        #expect(stage.type(":record off\n") == [.screen(.remember("record off")), .screen(.record(nil))])
        #expect(stage.type(":\n") == [])
        #expect(stage.type(":expect leader 2\n") == [.screen(.remember("expect leader 2"))])
        #expect(stage.screen.contains("Yes: leader 2"))
        stage.type(":expect commit 1 = 99\n")
        #expect(stage.screen.contains("No: ") && stage.model.run.notice.text.hasSuffix(" 1"), "the actual value")
        stage.type(":say \"watch n2\"\n")
        #expect(stage.screen.contains("» watch n2"))
    }

    @Test("an invalid line stays at the prompt, with the cursor at its end and the reason below")
    func mistake() {
        var stage = stage()
        #expect(stage.type(":kill 7\n") == [])
        #expect(line(stage) == "kill 7")
        #expect(stage.screen.contains("Column 6: n7 "))
        #expect(stage.press(.backspace, .character("3"), .enter).last == .perform(.nodes(.kill, [.node(NodeID(3))])))
        stage.type(":wait leader\n")
        #expect(stage.model.run.notice.text.contains("script"))
        stage.press(.escape)
        stage.type(":kil 1\n")
        #expect(stage.model.run.notice.text.contains("'kill'"))
    }

    @Test("after an invalid line, the key : begins a new one, and Up returns to it")
    func newLine() {
        var stage = stage()
        #expect(stage.type(":kill 9\n") == [])
        #expect(stage.type(":heal\n").last == .perform(.links(.heal, [])))
        stage.type(":")
        stage.press(.up, .up)
        #expect(stage.screen.contains("kill 9"))
    }

    @Test("an incomplete command shows its syntax")
    func incomplete() {
        var stage = stage()
        stage.type(":cas x 1\n")
        #expect(stage.screen.contains("cas KEY OLD NEW"))
    }

    @Test("a rejected command shows the reason")
    func refused() {
        var stage = stage()
        stage.update(.refused(CommandError("n1 is already down")))
        #expect(stage.screen.contains("n1 is already down"))
    }

    @Test("the prompt has the usual editing keys")
    func editing() {
        var stage = stage()
        stage.type(":set alpha beta")
        stage.press(.control("w"))
        #expect(line(stage) == "set alpha ")
        stage.press(.control("a"), .character("X"), .control("e"), .character("Y"))
        #expect(line(stage) == "Xset alpha Y")
        stage.press(.left, .backspace, .home, .delete)
        #expect(line(stage) == "set alphaY")
        stage.press(.control("k"))
        #expect(line(stage) == "")
        stage.type("abc")
        stage.press(.left, .control("u"))
        #expect(line(stage) == "c")
        stage.press(.end, .backspace, .backspace)
        #expect(stage.type("x").count == 1, "an empty line that is deleted further closes the prompt")
    }

    @Test("combining characters become one character of the line")
    func combining() {
        var stage = stage()
        stage.type(":e")
        stage.press(.character("\u{301}"), .character("x"))
        guard let prompt = stage.model.overlays.top?.traits.prompt else { return }
        #expect(prompt.line.text == ["e\u{301}", "x"])
        stage.press(.backspace, .backspace)
        #expect(self.line(stage) == "")
    }

    @Test("the history can be browsed back and forth, and keeps the unfinished line")
    func history() {
        var stage = stage()
        stage.type(":draft")
        stage.press(.up)
        #expect(line(stage) == "get old")
        stage.press(.control("p"), .up)
        #expect(line(stage) == "set old 1")
        stage.press(.down, .control("n"))
        #expect(line(stage) == "draft")
        #expect(stage.press(.escape) == [])
        #expect(stage.type(":get color\n").first == .screen(.remember("get color")))
        stage.type(":")
        stage.press(.up)
        #expect(line(stage) == "get color")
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
        var stage = stage()
        stage.type(":" + typed)
        stage.press(.tab)
        #expect(line(stage).hasPrefix(completed))
    }

    @Test("pressing Tab again goes through the candidates")
    func candidates() {
        var stage = stage()
        stage.type(":timeout ")
        stage.press(.tab)
        #expect(line(stage) == "timeout 1")
        stage.press(.tab)
        #expect(line(stage) == "timeout 2")
        stage.press(.tab, .tab, .tab)
        #expect(line(stage) == "timeout 1")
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
            var stage = Stage(3, rows: rows, columns: columns, isASCII: isASCII)
            stage.act { $0.elect(NodeID(1)) }
            for (index, text) in texts.enumerated() {
                stage.act {
                    _ = $0.perform(.set(key: text.bytes, value: (text + text).bytes), sequence: UInt64(index + 1))
                }
                stage.emit(.command(CommandDone(remark: text)))
                stage.emit(.returned(ClientReturn(client: text, call: 1, result: .error(.other(text)))))
            }
            for _ in 0..<5 {
                for zoom in 0...1 {
                    if zoom == 1 { stage.type("+") }
                    GoldenTests.checkRows(of: stage.model)
                }
                stage.type("+")
                stage.press(.tab)
            }
            for text in texts {
                stage.type(":")
                for letter in text where letter != "\n" { stage.press(.character(letter)) }
                GoldenTests.checkRows(of: stage.model)
                stage.press(.escape)
            }
        }
    }
}
