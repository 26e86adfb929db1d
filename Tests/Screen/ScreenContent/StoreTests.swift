import Effort
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import Script
import Testing
import TestSupport

/// What the picture and conditions say about stores and entries that they know only in part.
struct StoreTests {
    /// Three nodes with `x` and this many other keys. n2 has restarted from a snapshot.
    private func restarted(keys: Int) throws -> ObservedCluster {
        var session = try ObservedCluster.led(nodes: 3)
        for number in 1...keys { try session.perform("set k\(number) v via 1") }
        session.pass(.seconds(1))
        try session.run("snapshot 2", "kill 2", "revive 2")
        return session
    }

    private func truth(of text: String, after events: [Event]) throws -> Bool? {
        var state = AuditedState()
        for event in events { state.apply(event) }
        guard case .expect(let condition)? = try Statement.Kind(parsing: "expect \(text)", nodes: nil) else {
            return nil
        }
        return condition.truth(for: state)
    }

    @Test("a large store in this process is known whole", .long, arguments: [64, 1_024])
    func whole(keys: Int) throws {
        let session = try restarted(keys: keys)
        #expect(try truth(of: "value x = 1 on 2", after: session.events) == true)
        #expect(try truth(of: "value y != 1 on 2", after: session.events) == true)
        #expect(try truth(of: "entry x = 1 on 1 and not entry y = 1 on 1", after: session.events) == true)
        #expect(session.picture.logs.rows[1].store?.size == "\(keys + 1) keys")
    }

    @Test("a key that another process hasn't reported is unknown, until it is written or deleted")
    func part() throws {
        var session = try restarted(keys: 70)
        for text in ["value x = 1 on 2", "value x != 1 on 2", "not value x = 1 on 2"] {
            #expect(try truth(of: text, after: session.events.map(\.abridged)) == nil, "\(text)")
        }
        try session.run("del x", "set y 2")
        #expect(try truth(of: "value x != 1 on 2 and value y = 2 on 2", after: session.events.map(\.abridged)) == true)
    }

    @Test("a store is unknown after a change was missed")
    func gap() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.run("set x 2", "set y 3")
        let events = session.events.filter {
            if case .node(_, _, .applied(let applied)) = $0.kind { applied.value != "2".bytes } else { true }
        }
        #expect(try truth(of: "value x = 1", after: events) == nil)
        #expect(try truth(of: "value y = 3", after: events) == true)
    }

    @Test("the most recently changed key is first, and values that are behind are marked")
    func differences() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.run("set alice 100", "set bob 50", "isolate 3", "set eve 5", "set bob 70")
        let logs = session.picture.logs
        let rows = logs.rows.map { $0.store?.values.map { $0.text + ($0.isBehind ? "*" : "") } }
        #expect(logs.keys.map(\.name) == ["bob", "eve", "alice", "x"])
        #expect(logs.keys.map(\.rank) == [2, 3, 1, 0])
        #expect(rows[0] == ["70", "5", "100", "1"] && rows[2] == ["50*", "–*", "100", "1"])
        // A node that applies its log again changes no key in the cluster.
        try session.run("set x 1", "kill 2", "revive 2", "del alice")
        #expect(session.picture.logs.keys.map(\.name) == ["alice", "bob", "eve", "x"])
        try session.run("heal", "get x")
        #expect(session.picture.logs.keys.map(\.name) == ["bob", "eve", "x"])
    }

    @Test("entries from a disk are known like those from messages")
    func entries() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.run("kill 2", "revive 2")
        let events = session.events.filter { if case .node(_, _, .raft(.appended)) = $0.kind { false } else { true } }
        #expect(try truth(of: "entry x = 1 on 2 and entry x != 2 on 2", after: events) == true)
    }
}
