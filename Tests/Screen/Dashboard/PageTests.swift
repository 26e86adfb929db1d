import Effort
import TestSupport
import Canvas
import ClusterTime
import Essentials
import KeyValue
import Explanations
import RaftCore
import RaftEvents
import RaftTransport
import ScreenSupport
import Testing

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

struct PageTests {
    /// Five nodes that have elected n3, with some writes, one node down, and messages on their way.
    private func stage() -> Stage { Stage.scene(rows: 40, columns: 120) }

    @Test("Enter opens the selected node's page, also if the node is down")
    func node() {
        var stage = stage()
        stage.type("3\n")
        #expect(stage.page == .node(NodeID(3)))
        stage.press(.escape)
        #expect(stage.page == nil)
        stage.type("5\n")
        #expect(stage.page == .node(NodeID(5)))
        #expect(stage.screen.contains("Volatile state: lost"))
    }

    @Test("Esc returns from a page to the one that it was opened from", .long)
    func nested() {
        var stage = stage()
        stage.type("3\n")
        for _ in 0..<40 { stage.press(.up) }
        while !stage.screen.contains("›n1") { stage.press(.down) }
        stage.press(.enter)
        #expect(stage.page == .node(NodeID(1)))
        stage.press(.escape)
        #expect(stage.page == .node(NodeID(3)))
        stage.press(.escape)
        #expect(stage.page == nil)
    }

    @Test("an event's cause can't be shown once it has been removed from the timeline", .long)
    func longAgo() {
        var stage = stage()
        let clock = Event(at: stage.model.run.now, sequence: 100_000, kind: .clock(rate: 0.1))
        stage.update(.events([clock], now: stage.model.run.now))
        stage.update(.forgot(upTo: clock.sequence - 1))
        stage.type("!")
        for _ in 0..<40 {
            stage.press(.down, .enter)
            #expect(stage.page == .rules)
        }
        stage.press(.up)
        for _ in 0..<40 where !stage.screen.contains("no longer kept") { stage.press(.up, .enter) }
        #expect(stage.screen.contains("no longer kept"))
    }

    @Test("at an earlier moment a message's page shows that it isn't sent yet")
    func notYet() {
        var stage = stage()
        stage.press(.backTab, .enter, .enter)
        #expect(!stage.screen.contains("not sent yet"))
        for _ in 0..<8 { stage.press(.left) }
        #expect(stage.screen.contains("not sent yet"))
    }

    @Test("a message's page shows its frame in rows of 16 bytes, and the number of omitted bytes")
    func frame() throws {
        func listing(of key: String, _ value: [UInt8]) -> [String] {
            let command = SessionCommand(.set(key: key.bytes, value: value)).encoded()
            let append = AppendEntries(
                previous: .zero, entries: [Entry(term: Term(1), payload: .command(command))], commit: .zero,
                round: .zero)
            let message = Message(
                from: NodeID(1), incarnation: .first, to: NodeID(2), term: Term(1), body: .append(append))
            var stage = Stage(3, rows: 60, columns: 120)
            stage.emit(.sent(MessageSent(number: 17, message: message, due: nil)))
            let page = Page.message(17, sentAt: stage.model.run.chronicle.timeline.endIndex - 1)
            return page.lines(at: stage.model.moment, columns: 110).map { $0.pieces.map(\.text).joined() }
        }
        let lines = listing(of: "planet", "x".bytes)
        #expect(lines.contains { $0.hasPrefix("The frame") })
        #expect(lines.contains { $0.hasPrefix("0000  ") && $0.contains(" 04 ·· ·· ·· ·· ·· ·· ·· ·· 11 00 00 ") })
        #expect(lines.contains { $0.hasPrefix("0010  ") })
        #expect(lines.contains { $0.contains("planet") })
        let long = listing(of: "y", [UInt8](repeating: 0x7a, count: 900))
        #expect(long.filter { $0.hasSuffix("zzzzzzzzzzzzzzzz") }.count > 8)
        #expect(long.filter { $0.hasPrefix("00f0  ") }.count == 1)
        #expect(!long.contains { $0.hasPrefix("0100  ") })
        #expect(try #require(long.last).hasPrefix("… ") && long.last?.hasSuffix(" more bytes") == true)
    }

    @Test("a message from a trace without bytes shows none")
    func traceWithoutBytes() throws {
        let message = Message(from: NodeID(1), incarnation: .first, to: NodeID(2), term: Term(1), body: .timeoutNow)
        let sent = MessageSent(number: 9, message: message, due: nil)
        let event = Event(at: .zero, sequence: 1, kind: .sent(sent))
        let line = try JSONEncoder().encode(event)
        guard case .sent(let decoded) = try JSONDecoder().decode(Event.self, from: line).kind else { return }
        let model = Stage(3).model
        #expect(!MessagePages(moment: model.moment).frameLines(of: sent, columns: 110).isEmpty)
        #expect(MessagePages(moment: model.moment).frameLines(of: decoded, columns: 110).isEmpty)
    }

    @Test("a node with a new disk is shown as having no vote, unless the rule for that is off")
    func forgottenVotes() {
        var stage = stage()
        let started = NodeStarted(
            incarnation: Incarnation(2), vote: nil, log: [], members: Configuration(count: 5))
        stage.emit(.node(NodeID(4), .zero, .started(started)))
        #expect(stage.screen.contains("may not vote"))
        var settings = Settings()
        settings.rules[.rememberIdentity] = false
        stage.emit(.settings(SettingsChanged(settings)))
        #expect(!stage.screen.contains("may not vote"))
    }

    @Test("a wiped node is shown as wiped until it starts again")
    func wiped() {
        var stage = stage()
        stage.emit(.node(NodeID(4), .zero, .stopped(NodeStopped(how: .wipe))))
        stage.type("4")
        #expect(stage.screen.contains(" wiped "))
        stage.press(.enter)
        #expect(stage.screen.contains("wiped: "))
        stage.emit(.node(NodeID(4), .zero, .started(NodeStarted(incarnation: Incarnation(2), vote: nil, log: []))))
        #expect(!stage.screen.contains("wiped: "))
        stage.press(.escape)
        #expect(!stage.screen.contains(" wiped "))
    }

    @Test("the pane Clients shows the counts at the moment on the screen")
    func promisedThen() {
        var stage = Stage(3, rows: 40, columns: 120)
        stage.act { $0.elect(NodeID(1)) }
        let call = ClientCall(
            client: "c1", call: 1, request: .write(.set(key: "x".bytes, value: "1".bytes)), isRetry: false)
        stage.emit(.called(call))
        let asked = stage.model.run.chronicle.timeline.endIndex - 1
        stage.emit(.returned(ClientReturn(client: "c1", call: 1, result: .ok)))
        stage.type("a")
        #expect(stage.screen.contains("1 write acknowledged"))
        stage.press(.escape)
        stage.press(.home)
        stage.type("a")
        #expect(stage.screen.contains("0 writes acknowledged"))
        stage.showMoment(after: asked)
        stage.type("+")
        #expect(stage.screen.contains("0 writes acknowledged") && stage.screen.contains(/set x 1 +waits/))
    }

    @Test("Enter in the cluster pane lists the messages, which can be delivered, dropped, duplicated or held")
    func messages() {
        var stage = stage()
        stage.press(.backTab)
        stage.press(.enter)
        #expect(stage.screen.contains("#18"))
        #expect(stage.type("d") == [.perform(.messages(.deliver, .numbered(18)))])
        #expect(stage.type("x") == [.perform(.messages(.drop, .numbered(18)))])
        #expect(stage.type("D") == [.perform(.messages(.duplicate, .numbered(18)))])
        let link = LinkReference(from: .node(NodeID(3)), to: .node(NodeID(1)), isBothWays: false)
        #expect(stage.type("h") == [.perform(.links(.hold, [link]))])
        stage.press(.enter)
        #expect(stage.type("x") == [.perform(.messages(.drop, .numbered(18)))])
        stage.emit(.delivered(MessageDelivered(number: 18, from: NodeID(3), to: NodeID(1))))
        #expect(stage.screen.contains("ended"))
        #expect(stage.type("x") == [])
        #expect(stage.model.run.notice.text.contains("#18"))
    }

    @Test("Enter in the log pane lists the entries")
    func entries() {
        var stage = stage()
        stage.press(.tab)
        stage.press(.enter)
        #expect(stage.page == .entries)
    }

    @Test("Enter switches an option, or opens the prompt for an option with a value")
    func options() {
        var stage = stage()
        stage.type("o")
        #expect(stage.press(.enter) == [.perform(.option(.preVote(false)))])
        #expect(stage.press(.down, .enter) == [.perform(.option(.checkQuorum(false)))])
        #expect(stage.press(.down, .down, .down, .down, .down, .enter) == [])
        #expect(stage.screen.contains(":option election-timeout"))
    }

    @Test("e shows an event and its causes, and Enter goes to the moment of one")
    func why() throws {
        var stage = stage()
        stage.type("/becomes leader\n")
        stage.type("e")
        let lines = stage.screen.split(separator: "\n")
        #expect(lines.contains { $0.contains("because n3 ") && $0.contains("n2's vote") })
        stage.press(.down, .enter)
        #expect(stage.model.run.past != nil)
        #expect(stage.model.run.clusterState[NodeID(3)]?.role != .leader)
        #expect(stage.page == nil)
    }

    @Test("e explains the last event before what a program has printed")
    func printed() {
        var stage = Stage.scene(rows: 60, columns: 120)
        stage.emit(.command(CommandDone(remark: "cut n1 n2")))
        stage.emit(.printed(PrintedLine("--- FAIL: TestX")))
        stage.type("e")
        #expect(stage.page != nil && !stage.screen.contains("  the test prints"))
        #expect(stage.screen.split(separator: "\n").contains { $0.contains("›") && $0.contains("cut n1 n2") })
    }

    @Test("on a wide screen a page is narrower, and the arrows follow its lines as they are wrapped")
    func wide() {
        var stage = Stage.scene(rows: 60, columns: 200)
        let text = "partition " + (1...40).map { "word\($0)" }.joined(separator: " ")
        stage.emit(.command(CommandDone(remark: text)))
        stage.type("e")
        stage.press(.down, .down, .down)
        let line = stage.screen.split(separator: "\n").first { $0.contains("›") && $0.contains("word40") }
        #expect(line != nil, "\(stage.screen)")
    }

    @Test("the page of rules shows the node where each was last at work, and can switch some of them off", .long)
    func rules() throws {
        var stage = Stage.scene(rows: 60, columns: 120)
        stage.type("!")
        let rule = try #require(RuleLine.allCases.first { $0.rule == .voteOncePerTerm }).sentence
        var page: String { stage.model.screen.frame }
        func isBold() throws -> Bool {
            let rows = stage.screen.split(separator: "\n", omittingEmptySubsequences: false)
            return stage.model.view()[try #require(rows.firstIndex { $0.contains(rule) }), 1].style.isBold
        }
        #expect(try isBold(), "it was just at work")
        stage.act { $0.now = $0.now + .milliseconds(100) }
        #expect(try !isBold() && !page.contains("OFF"))
        for _ in 0..<60 where !page.contains("›\(rule)") { stage.press(.down) }
        #expect(page.contains(/asks +§5\.2/) && page.contains(/last used by n\d at 0\.40/))
        #expect(stage.type("x") == [.perform(.rule(.voteOncePerTerm, isOn: false))])
        var settings = Settings()
        settings.rules[.voteOncePerTerm] = false
        stage.emit(.settings(SettingsChanged(settings)))
        #expect(stage.screen.contains("OFF \(rule)"))
        #expect(stage.type("x") == [.perform(.rule(.voteOncePerTerm, isOn: true))])
        stage.press(.enter)
        #expect(stage.screen.contains("votes for n3"))
    }

    @Test("a page stays open while a line is typed")
    func typing() {
        var stage = stage()
        stage.type("3\n")
        stage.type(":set x")
        #expect(stage.screen.contains("votedFor") && stage.screen.contains(":set x"))
        stage.press(.escape)
        #expect(stage.page == .node(NodeID(3)))
        stage.type(":freeze")
        #expect(stage.press(.enter).contains(.perform(.freeze)))
        #expect(stage.page == .node(NodeID(3)))
        stage.type(":help\n")
        stage.press(.escape)
        #expect(stage.page == nil, "the help has replaced it")
    }

    @Test("a page shows the earlier moment that is looked at, and changes only a branch of it")
    func past() {
        var stage = stage()
        stage.press(.left, .left, .left)
        stage.type("o")
        #expect(stage.press(.enter).map { if case .branch? = $0.successor { true } else { false } } == [true])
        stage.press(.escape)
        stage.type("3\n")
        #expect(!stage.screen.contains("lastApplied       9"))
    }
}
