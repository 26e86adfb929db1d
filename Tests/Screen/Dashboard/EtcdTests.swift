import Canvas
import ClusterControl
import Explanations
import Foundation
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Dashboard
@testable import DashboardState

/// How the dashboard shows etcd's members.
struct EtcdTests {
    private static let nodes = EtcdDashboard.nodes

    @Test("the screen shows etcd's name and the time since a follower's last message from a leader")
    func whole() throws {
        try GoldenTests.check(EtcdDashboard.scene().model, "etcd")
    }

    @Test("the picture shows etcd's name, and that its timers can't be seen")
    func stageView() throws {
        var dashboard = EtcdDashboard.scene()
        dashboard.type("b")
        try GoldenTests.check(dashboard.model, "etcd-picture")
    }

    // MARK: - Silence

    @Test("a follower's silence starts anew with each message of its leader, and is drawn once it is long")
    func silence() throws {
        var dashboard = EtcdDashboard.running()
        let (leader, followers) = (Self.nodes[2], [Self.nodes[0], Self.nodes[1]])
        func silence(_ node: NodeID) throws -> Interval? {
            dashboard.model.moment.silence(of: try #require(dashboard.model.present[node]))
        }
        dashboard.wait(1_000)
        #expect(try silence(followers[0]) == nil)
        #expect(!dashboard.model.moment.isMoving)
        dashboard.wait(2_100)
        #expect(try silence(followers[0]) ?? .zero > .milliseconds(3_000))
        #expect(dashboard.model.moment.isMoving)
        dashboard.beat(leader, to: [followers[0]])
        #expect(try silence(followers[0]) == nil)
        #expect(try silence(followers[1]) != nil)
        dashboard.emit(.clock(rate: 0))
        #expect(!dashboard.model.moment.isMoving)
    }

    @Test("a message of an earlier term doesn't end a follower's silence")
    func staleLeader() throws {
        var dashboard = EtcdDashboard.running()
        let node = Self.nodes[0]
        dashboard.wait(3_000)
        let before = dashboard.model.present[node]?.silentSince
        dashboard.pass(dashboard.message(.append, "MsgHeartbeat", Self.nodes[1], node) { $0.term = Term(1) })
        #expect(dashboard.model.present[node]?.silentSince == before)
    }

    // MARK: - Messages

    @Test("a message's page shows its fields and its bytes")
    func message() {
        var dashboard = EtcdDashboard.running(rows: 40)
        let append = dashboard.message(.append, "MsgApp", Self.nodes[2], Self.nodes[0]) {
            $0.previous = LogPosition(term: Term(2), index: LogIndex(9))
            $0.entries = [ObservedEntry(term: Term(2), content: .text("put y 2"))]
            $0.commit = LogIndex(9)
        }
        dashboard.send(append, bytes: Array("\u{8}\u{3}put".utf8), latency: 500)
        dashboard.press(.backTab, .enter, .enter)
        for text in ["AppendEntries n3 → ", "MsgApp", "put y 2", "prevLogIndex      9", "08 03 70 75 74", "..put"] {
            #expect(dashboard.screen.contains(text), "\(text)")
        }
    }

    @Test("heartbeats are listed only if a filter asks for them")
    func heartbeats() {
        var dashboard = EtcdDashboard.running()
        dashboard.beat(Self.nodes[2], to: [Self.nodes[0]])
        #expect(!dashboard.screen.contains("MsgHeartbeat"))
        dashboard.type("/msgheartbeat\n")
        #expect(dashboard.screen.contains("n3 → n1  MsgHeartbeat t2"))
        #expect(dashboard.screen.contains("n1 → n3  MsgHeartbeatResp t2"))
    }

    // MARK: - Causes

    private static func chain(_ events: [Event], _ fits: (Event) -> Bool) throws -> [Event] {
        let found = events.lastIndex(where: fits)
        let index = try #require(found)
        return events[index].chain(among: events[..<index], limit: 40, showsDecisions: false)
    }

    @Test("the causes of a new leader lead back to the kill of the old one")
    func election() throws {
        let chain = try Self.chain(EtcdDashboard.scene().events) {
            if case .node(_, _, .raft(.roleChanged(let change))) = $0.kind { change.role == .leader } else { false }
        }
        #expect(chain.last?.kind == .command(CommandDone(.nodes(.kill, [.leader]))))
    }

    @Test("the causes of a follower's commit lead back to the client's call")
    func commit() throws {
        let chain = try Self.chain(EtcdDashboard.scene().events) {
            if case .node(_, _, .raft(.committed(let committed))) = $0.kind { committed.stored == nil } else { false }
        }
        guard case .called(let call)? = chain.last?.kind else {
            Issue.record("ends in \(chain.last?.explanation.line ?? "nothing")")
            return
        }
        #expect(call.call == 2)
    }

    @Test("an election has no cause if nothing is known to hold back the leader's messages")
    func unseenCampaign() throws {
        var dashboard = EtcdDashboard.running()
        dashboard.wait(6_000)
        dashboard.elect(Self.nodes[0], by: [Self.nodes[1]])
        let chain = try Self.chain(dashboard.events) {
            if case .node(_, _, .raft(.roleChanged(let change))) = $0.kind { change.role == .candidate } else { false }
        }
        #expect(chain.count == 1)
        dashboard.type("/election for\ne")
        #expect(dashboard.screen.contains("from outside"))
    }

    @Test("another client's write has no cause, even if one of our own calls wrote the same earlier")
    func unseenWrite() throws {
        var dashboard = EtcdDashboard.running()
        let entry = ObservedEntry(term: Term(2), content: .text("put color blue"))
        dashboard.replicate([entry], from: Self.nodes[2], to: [Self.nodes[0], Self.nodes[1]])
        let chain = try Self.chain(dashboard.events) {
            if case .node(Self.nodes[2], _, .raft(.appended)) = $0.kind { true } else { false }
        }
        #expect(chain.count == 1)
    }

    // MARK: - Limits

    @Test("commands that etcd doesn't support are rejected with the reason, also on the pages of its settings")
    func limits() {
        let limits: [Capability: String] = [
            .options: "no options here", .rules: "no rules here",
        ]
        var dashboard = EtcdDashboard.running(limits: limits)
        #expect(dashboard.type("o\n").isEmpty)
        #expect(dashboard.screen.contains("no options here"))
        #expect(!dashboard.screen.contains("Enter: change"))
        dashboard.press(.escape)
        dashboard.type("!")
        dashboard.press(.down)
        #expect(dashboard.type("x").isEmpty)
        #expect(dashboard.screen.contains("No rules here"))
    }

    @Test("the help lists etcd's differences in 8 lines, and omits them for this program's own nodes")
    func help() {
        var dashboard = EtcdDashboard.running()
        dashboard.press(.character("?"), .tab)
        let rows = dashboard.screen.split(separator: "\n")
        #expect(rows.firstIndex { $0.contains(Help.etcd.title) } == 2)
        #expect(rows.firstIndex { $0.contains("Keys: nodes") } ?? 99 <= 10)
        var own = TestDashboard(3)
        own.press(.character("?"), .tab)
        #expect(!own.screen.contains("etcd"))
    }

    @Test("a broken rule is a whole sentence on a small screen, with its entry in sight, and e begins with it")
    func finding() throws {
        var dashboard = EtcdDashboard()
        let node = EtcdDashboard.nodes[0]
        func entries(_ count: Int, _ text: String) -> [ObservedEntry] {
            Array(repeating: ObservedEntry(term: Term(1), content: .text(text)), count: count)
        }
        var message = RecordedMessage(.append, named: "MsgApp", from: node, to: EtcdDashboard.nodes[1], term: Term(1))
        (message.previous, message.entries) = (.zero, entries(60, "a"))
        dashboard.emit(.appended(Appended(first: LogIndex(1), entries: entries(60, "a"))), on: node)
        dashboard.pass(message)
        #expect(!dashboard.screen.contains("!t1 a"))
        (message.previous, message.entries) = (LogPosition(term: Term(1), index: LogIndex(2)), entries(1, "b"))
        dashboard.send(message)
        let sentence = "\(try #require(dashboard.model.run.audit.findings.first))"
        #expect(sentence.count > 80)
        let rows = dashboard.screen.split(separator: "\n")
        #expect(rows.joined().contains(sentence))
        #expect(dashboard.screen.contains("!t1 a"))
        dashboard.type("e")
        let page = dashboard.screen.split(separator: "\n").drop { !$0.contains(" Why ") }.dropFirst()
        #expect(page.first?.contains(sentence.prefix(40)) == true, "\(dashboard.screen)")
    }
}
