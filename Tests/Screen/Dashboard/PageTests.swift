import Canvas
import ClusterTime
import Effort
import Essentials
import Explanations
import KeyValue
import RaftCore
import RaftEvents
import RaftTransport
import ScreenSupport
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

struct PageTests {
    /// Five nodes that have elected n3, with some writes, one node down, and messages on their way.
    private func dashboard() -> TestDashboard { TestDashboard.scene(rows: 40, columns: 120) }

    @Test("Enter opens the selected node's page, also if the node is down")
    func node() {
        var dashboard = dashboard()
        dashboard.type("3\n")
        #expect(dashboard.page == .node(NodeID(3)))
        dashboard.press(.escape)
        #expect(dashboard.page == nil)
        dashboard.type("5\n")
        #expect(dashboard.page == .node(NodeID(5)))
        #expect(dashboard.screen.contains("Volatile state: lost"))
    }

    @Test("Esc returns from a page to the one that it was opened from", .long)
    func nested() {
        var dashboard = dashboard()
        dashboard.type("3\n")
        for _ in 0..<40 { dashboard.press(.up) }
        while !dashboard.screen.contains("›n1") { dashboard.press(.down) }
        dashboard.press(.enter)
        #expect(dashboard.page == .node(NodeID(1)))
        dashboard.press(.escape)
        #expect(dashboard.page == .node(NodeID(3)))
        dashboard.press(.escape)
        #expect(dashboard.page == nil)
    }

    @Test("an event's cause can't be shown once it has been removed from the timeline", .long)
    func longAgo() {
        var dashboard = dashboard()
        let clock = Event(at: dashboard.model.run.now, sequence: 100_000, kind: .clock(rate: 0.1))
        dashboard.update(.events([clock], now: dashboard.model.run.now))
        dashboard.update(.forgot(upTo: clock.sequence - 1))
        dashboard.type("!")
        for _ in 0..<40 {
            dashboard.press(.down, .enter)
            #expect(dashboard.page == .rules)
        }
        dashboard.press(.up)
        for _ in 0..<40 where !dashboard.screen.contains("no longer kept") { dashboard.press(.up, .enter) }
        #expect(dashboard.screen.contains("no longer kept"))
    }

    @Test("at an earlier moment a message's page shows that it isn't sent yet")
    func notYet() {
        var dashboard = dashboard()
        dashboard.press(.backTab, .enter, .enter)
        #expect(!dashboard.screen.contains("not sent yet"))
        for _ in 0..<8 { dashboard.press(.left) }
        #expect(dashboard.screen.contains("not sent yet"))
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
            var dashboard = TestDashboard(3, rows: 60, columns: 120)
            dashboard.emit(.sent(MessageSent(number: 17, message: message, due: nil)))
            let page = Page.message(17, sentAt: dashboard.model.run.derived.timeline.endIndex - 1)
            return page.lines(at: dashboard.model.moment, columns: 110).map { $0.pieces.map(\.text).joined() }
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
        let model = TestDashboard(3).model
        #expect(!MessagePages(moment: model.moment).frameLines(of: sent, columns: 110).isEmpty)
        #expect(MessagePages(moment: model.moment).frameLines(of: decoded, columns: 110).isEmpty)
    }

    @Test("a node with a new disk is shown as having no vote, unless the rule for that is off")
    func forgottenVotes() {
        var dashboard = dashboard()
        let started = NodeStarted(
            incarnation: Incarnation(2), vote: nil, log: [], members: Configuration(count: 5))
        dashboard.emit(.node(NodeID(4), .zero, .started(started)))
        #expect(dashboard.screen.contains("may not vote"))
        var settings = Settings()
        settings.rules[.rememberIdentity] = false
        dashboard.emit(.settings(SettingsChanged(settings)))
        #expect(!dashboard.screen.contains("may not vote"))
    }

    @Test("a wiped node is shown as wiped until it starts again")
    func wiped() {
        var dashboard = dashboard()
        dashboard.emit(.node(NodeID(4), .zero, .stopped(NodeStopped(how: .wipe))))
        dashboard.type("4")
        #expect(dashboard.screen.contains(" wiped "))
        dashboard.press(.enter)
        #expect(dashboard.screen.contains("wiped: "))
        dashboard.emit(.node(NodeID(4), .zero, .started(NodeStarted(incarnation: Incarnation(2), vote: nil, log: []))))
        #expect(!dashboard.screen.contains("wiped: "))
        dashboard.press(.escape)
        #expect(!dashboard.screen.contains(" wiped "))
    }

    @Test("the pane Clients shows the counts at the moment on the screen")
    func promisedThen() {
        var dashboard = TestDashboard(3, rows: 40, columns: 120)
        dashboard.act { $0.elect(NodeID(1)) }
        let call = ClientCall(
            client: "c1", call: 1, request: .write(.set(key: "x".bytes, value: "1".bytes)), isRetry: false)
        dashboard.emit(.called(call))
        let asked = dashboard.model.run.derived.timeline.endIndex - 1
        dashboard.emit(.returned(ClientReturn(client: "c1", call: 1, result: .ok)))
        dashboard.type("a")
        #expect(dashboard.screen.contains("1 write acknowledged"))
        dashboard.press(.escape)
        dashboard.press(.home)
        dashboard.type("a")
        #expect(dashboard.screen.contains("0 writes acknowledged"))
        dashboard.showMoment(after: asked)
        dashboard.type("+")
        #expect(dashboard.screen.contains("0 writes acknowledged") && dashboard.screen.contains(/set x 1 +waits/))
    }

    @Test("Enter in the cluster pane lists the messages, which can be delivered, dropped, duplicated or held")
    func messages() {
        var dashboard = dashboard()
        dashboard.press(.backTab)
        dashboard.press(.enter)
        #expect(dashboard.screen.contains("#18"))
        #expect(dashboard.type("d") == [.perform(.messages(.deliver, .numbered(18)))])
        #expect(dashboard.type("x") == [.perform(.messages(.drop, .numbered(18)))])
        #expect(dashboard.type("D") == [.perform(.messages(.duplicate, .numbered(18)))])
        let link = LinkReference(from: .node(NodeID(3)), to: .node(NodeID(1)), isBothWays: false)
        #expect(dashboard.type("h") == [.perform(.links(.hold, [link]))])
        dashboard.press(.enter)
        #expect(dashboard.type("x") == [.perform(.messages(.drop, .numbered(18)))])
        dashboard.emit(.delivered(MessageDelivered(number: 18, from: NodeID(3), to: NodeID(1))))
        #expect(dashboard.screen.contains("ended"))
        #expect(dashboard.type("x") == [])
        #expect(dashboard.model.run.notice.text.contains("#18"))
    }

    @Test("Enter in the log pane lists the entries")
    func entries() {
        var dashboard = dashboard()
        dashboard.press(.tab)
        dashboard.press(.enter)
        #expect(dashboard.page == .entries)
    }

    @Test("Enter switches an option, or opens the prompt for an option with a value")
    func options() {
        var dashboard = dashboard()
        dashboard.type("o")
        #expect(dashboard.press(.enter) == [.perform(.option(.preVote(false)))])
        #expect(dashboard.press(.down, .enter) == [.perform(.option(.checkQuorum(false)))])
        #expect(dashboard.press(.down, .down, .down, .down, .down, .enter) == [])
        #expect(dashboard.screen.contains(":option election-timeout"))
    }

    @Test("e shows an event and its causes, and Enter goes to the moment of one")
    func why() throws {
        var dashboard = dashboard()
        dashboard.type("/becomes leader\n")
        dashboard.type("e")
        let lines = dashboard.screen.split(separator: "\n")
        #expect(lines.contains { $0.contains("because n3 ") && $0.contains("n2's vote") })
        dashboard.press(.down, .enter)
        #expect(dashboard.model.run.past != nil)
        #expect(dashboard.model.run.clusterState[NodeID(3)]?.role != .leader)
        #expect(dashboard.page == nil)
    }

    @Test("e explains the last event before what a program has printed")
    func printed() {
        var dashboard = TestDashboard.scene(rows: 60, columns: 120)
        dashboard.emit(.command(CommandDone(remark: "cut n1 n2")))
        dashboard.emit(.printed(PrintedLine("--- FAIL: TestX")))
        dashboard.type("e")
        #expect(dashboard.page != nil && !dashboard.screen.contains("  the test prints"))
        #expect(dashboard.screen.split(separator: "\n").contains { $0.contains("›") && $0.contains("cut n1 n2") })
    }

    @Test("on a wide screen a page is narrower, and the arrows follow its lines as they are wrapped")
    func wide() {
        var dashboard = TestDashboard.scene(rows: 60, columns: 200)
        let text = "partition " + (1...40).map { "word\($0)" }.joined(separator: " ")
        dashboard.emit(.command(CommandDone(remark: text)))
        dashboard.type("e")
        dashboard.press(.down, .down, .down)
        let line = dashboard.screen.split(separator: "\n").first { $0.contains("›") && $0.contains("word40") }
        #expect(line != nil, "\(dashboard.screen)")
    }

    @Test("the page of rules shows the node where each was last at work, and can switch some of them off", .long)
    func rules() throws {
        var dashboard = TestDashboard.scene(rows: 60, columns: 120)
        dashboard.type("!")
        let rule = try #require(RuleLine.allCases.first { $0.rule == .voteOncePerTerm }).sentence
        var page: String { dashboard.model.screen.frame }
        func isBold() throws -> Bool {
            let rows = dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false)
            return dashboard.model.view()[try #require(rows.firstIndex { $0.contains(rule) }), 1].style.isBold
        }
        #expect(try isBold(), "it was just at work")
        dashboard.act { $0.now = $0.now + .milliseconds(100) }
        #expect(try !isBold() && !page.contains("OFF"))
        for _ in 0..<60 where !page.contains("›\(rule)") { dashboard.press(.down) }
        #expect(page.contains(/asks +§5\.2/) && page.contains(/last used by n\d at 0\.40/))
        #expect(dashboard.type("x") == [.perform(.rule(.voteOncePerTerm, isOn: false))])
        var settings = Settings()
        settings.rules[.voteOncePerTerm] = false
        dashboard.emit(.settings(SettingsChanged(settings)))
        #expect(dashboard.screen.contains("OFF \(rule)"))
        #expect(dashboard.type("x") == [.perform(.rule(.voteOncePerTerm, isOn: true))])
        dashboard.press(.enter)
        #expect(dashboard.screen.contains("votes for n3"))
    }

    @Test("a page stays open while a line is typed")
    func typing() {
        var dashboard = dashboard()
        dashboard.type("3\n")
        dashboard.type(":set x")
        #expect(dashboard.screen.contains("votedFor") && dashboard.screen.contains(":set x"))
        dashboard.press(.escape)
        #expect(dashboard.page == .node(NodeID(3)))
        dashboard.type(":freeze")
        #expect(dashboard.press(.enter).contains(.perform(.freeze)))
        #expect(dashboard.page == .node(NodeID(3)))
        dashboard.type(":help\n")
        dashboard.press(.escape)
        #expect(dashboard.page == nil, "the help has replaced it")
    }

    @Test("a page shows the earlier moment that is looked at, and changes only a branch of it")
    func past() {
        var dashboard = dashboard()
        dashboard.press(.left, .left, .left)
        dashboard.type("o")
        #expect(dashboard.press(.enter).map { if case .branch? = $0.successor { true } else { false } } == [true])
        dashboard.press(.escape)
        dashboard.type("3\n")
        #expect(!dashboard.screen.contains("lastApplied       9"))
    }
}
