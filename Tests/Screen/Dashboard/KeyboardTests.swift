import Canvas
import ClusterControl
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

/// Keys with their timing: commands without the colon, and held keys.
struct KeyboardTests {
    /// A dashboard with a leader, and a keyboard whose clock the test moves.
    private struct Typist {
        var dashboard = TestDashboard(5, showsDetails: false)
        var effects: [Effect] = []
        private var now: Int64 = 10_000_000_000

        init() { dashboard.act { $0.elect(NodeID(1)) } }

        /// Types each letter this many milliseconds after the one before.
        mutating func type(_ text: String, every milliseconds: Int64 = 140) {
            for letter in text { press(letter == "\n" ? .enter : .character(letter), after: milliseconds) }
        }

        mutating func press(_ key: Key, after milliseconds: Int64) {
            wait(milliseconds)
            dashboard.update(.typed(key, at: now))
            effects += dashboard.effects
        }

        mutating func wait(_ milliseconds: Int64 = 1_000) {
            now += milliseconds * 1_000_000
            guard let deadline = dashboard.model.keyDeadline, deadline <= now else { return }
            dashboard.update(.silence)
            effects += dashboard.effects
        }

        var commands: [String] {
            effects.compactMap { if case .perform(let command) = $0 { "\(command)" } else { nil } }
        }
    }

    @Test(
        "a command without the colon runs, and nothing else does",
        arguments: Effort.sample(of: [
            ("set x 1", "set x 1"), ("put x 1", "set x 1"), ("write x 1", "set x 1"), ("read x", "get x"),
            ("get x", "get x"), ("del x", "del x"), ("incr x", "incr x"), ("cut 1 2", "cut 1-2"), ("undo", "undo"),
            ("timeout 2", "timeout 2"), ("isolate 2", "isolate 2"), ("up 2", "revive 2"), ("SET x 1", "set x 1"),
            ("GET x", "get x"), ("restart 2", "revive 2"), ("pause 2", "pause 2"), ("y=2", "set y 2"),
            ("break 1 2", "cut 1-2"), ("mend", "heal"), ("option noop off", "option noop off"), ("add 6", "add 6"),
        ]))
    func withoutColon(line: String, command: String) {
        var typist = Typist()
        let display = typist.dashboard.model.setup.display
        typist.type(line + "\n")
        typist.wait()
        #expect(typist.commands == [command])
        #expect(!typist.dashboard.model.screen.isAnythingOpen && typist.dashboard.model.setup.display == display)
        #expect(!typist.effects.contains { if case .start? = $0.successor { true } else { false } })
    }

    @Test("letters in mixed case stay keys, although they spell the start of a command", arguments: ["COn", "nOD"])
    func mixedCase(keys: String) {
        var typist = Typist()
        typist.type(keys)
        #expect(!typist.dashboard.model.screen.keyBar.contains("Enter: run"))
        #expect(typist.dashboard.model.screen.typedLine == nil)
    }

    @Test("no name of a command acts as keys, apart from quit", .long)
    func allNames() {
        let names = Help.topics.first { $0.name == "commands" }?.groups.filter { $0.title != Catalogue.suffixes.title }
            .flatMap(\.entries).flatMap { $0.names }.filter { $0.count > 1 && $0 != "quit" }
        #expect(names?.count ?? 0 > 50)
        for name in names ?? [] {
            var typist = Typist()
            typist.type(name + " ")
            typist.wait()
            #expect(typist.commands.isEmpty && typist.dashboard.model.screen.typedLine?.text == name + " ", "\(name)")
        }
    }

    @Test("x after a key that has waited acts on that key's effect")
    func afterWaiting() {
        var typist = Typist()
        typist.type("ix")
        typist.dashboard.emit(.node(NodeID(1), Term(1), .stopped(NodeStopped(how: .kill))))
        typist.wait(100)
        #expect(typist.commands == ["isolate 1", "revive 1"])
    }

    @Test(
        "a double click doesn't press the button that takes the place of the first", arguments: [150, 500] as [Int64])
    func doubleClick(gap: Int64) {
        var typist = Typist()
        typist.type("?")
        for _ in 1...2 { typist.press(.mouse(Mouse(.press, row: 23, column: 77)), after: gap) }
        #expect(!typist.dashboard.model.screen.isAnythingOpen)
        #expect(typist.effects.contains(.quit) == (gap == 500))
    }

    @Test("the words of the key bar cause no fault", arguments: ["two leaders", "turn off", "view"])
    func barWords(line: String) {
        var typist = Typist()
        typist.type(line)
        typist.wait()
        #expect(typist.commands.isEmpty && typist.dashboard.model.screen.typedLine?.text == line)
    }

    @Test(
        "i, t and u wait for 300 ms",
        arguments: [("i", "isolate 1"), ("t", "timeout 1"), ("u", "undo")])
    func waiting(key: String, command: String) {
        var typist = Typist()
        typist.type(key)
        typist.wait(299)
        #expect(typist.commands.isEmpty)
        typist.wait(1)
        #expect(typist.commands == [command])
    }

    @Test(
        "quick sequences of keys do what they do without timing", .long,
        arguments: [
            "ti", "wi", "wu", "xu", "2x", "iH", "tt", "c2u", "cu", "pu", "un", "is", "2t3i", "zz", "rr", "rrx",
        ],
        [0, 100] as [Int64])
    func sequences(keys: String, gap: Int64) {
        var timed = Typist()
        timed.type(keys, every: gap)
        timed.wait()
        var plain = Typist()
        #expect(timed.effects == plain.dashboard.type(keys))
        #expect(timed.dashboard.screen == plain.dashboard.screen)
    }

    @Test("a command that is typed over a page returns to the page")
    func overPage() {
        var typist = Typist()
        typist.type("a")
        typist.wait(3_000)
        typist.type("set x 1\n")
        #expect(typist.commands == ["set x 1"] && typist.dashboard.model.run.viewport.focus == .clients)
    }

    @Test(
        "a held key never confirms itself, however long it is held", arguments: Effort.sample(of: 2...7),
        [0, 30, 90, 250] as [Int64])
    func held(repeats: Int, gap: Int64) {
        var typist = Typist()
        typist.type("r")
        typist.wait(500)
        typist.type(String(repeating: "r", count: repeats), every: gap)
        typist.wait()
        #expect(typist.effects.isEmpty)
        #expect(typist.dashboard.screen.contains("Nothing was done"))
        typist.type("rr")
        #expect(typist.effects.isEmpty)
        typist.wait(300)
        #expect(typist.effects.map(\.successor) == [.reset(endsWhatIf: false)])
    }

    @Test("a held Enter doesn't answer the question before a new cluster")
    func heldEnter() {
        var typist = Typist()
        typist.dashboard.write(1...1)
        typist.type(":nodes 3\n\n\n\n", every: 30)
        typist.wait()
        #expect(typist.dashboard.screen.contains("Start 3 new nodes? That deletes all data."))
        #expect(!typist.effects.contains(.newCluster(3)))
        typist.type("y")
        #expect(typist.effects.contains(.newCluster(3)))
    }
}
