import Canvas
import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import Testing

@testable import Dashboard

/// Logs, Store and the answers show what a write has really done.
struct OutcomeTests {
    private let session = SimulatedSession(size: Size(rows: 24, columns: 80))

    private var logs: Picture.Logs { session.model.moment.picture.logs }

    @Test(
        "after the leader's crash, the stores that lack its last committed write are marked", .long, arguments: [0, 1])
    func lacking(earlierWrites: Int) {
        session.type(String(repeating: "=", count: earlierWrites), every: 1)
        session.type("=")
        session.wait { session.present.acknowledgedWrites > earlierWrites }
        session.type(" X", every: 0.5)
        #expect(session.present.leader == nil)
        #expect(session.screen.ranges(of: "│stale").count == 4, "\(session.screen)")
        session.type(" ", every: 3)
        #expect(!session.screen.contains("stale"), "\(session.screen)")
    }

    @Test(
        "only a write whose condition has failed has a cross",
        arguments: Effort.sample(of: [
            ("setnx a 2", true), ("setnx b 2", false), ("cas a 2 3", true), ("cas a one 3", false),
            ("cas a one one", false), ("cas b 1 2", true), ("incr a", true), ("set a one", false),
        ]))
    func cross(line: String, hasFailed: Bool) throws {
        session.command("set a one", line)
        let entries = try #require(logs.rows.first).cells.compactMap(\.entry).filter { $0.kind == .command }
        #expect(entries.map { $0.words.hasPrefix("✗") } == [false, hasFailed])
    }

    @Test("the entry that has won a lock keeps its words beside the one that has lost", .long)
    func winner() {
        session.command("set x 1", "set x 2", "kill leader", "set x 3")
        session.wait(1)
        session.command("setnx lock alice", "setnx lock bob")
        #expect(session.screen.contains(/lock←alice.*✗ nx lock←bob/), "\(session.screen)")
    }

    @Test(
        "a former leader's request for a pre-vote makes no node its follower",
        arguments: Effort.sample(of: UInt64(1)...4))
    func follows(seed: UInt64) {
        let session = SimulatedSession(seed: seed)
        session.command("transfer 1", "hold-timer 2", "kill 3 4 5")
        session.wait { session.present.leader == nil }
        session.wait(0.4)
        session.onLook = { #expect($0.model.moment.picture.cards[1].fact != .follows(NodeID(1))) }
        session.wait(1)
    }

    @Test("a write whose retry has succeeded isn't called lost, and doesn't overlap itself")
    func lostAndRetried() {
        session.command("transfer 1", "option checkquorum off", "isolate 1", "incr c as a via 1")
        session.wait { session.leader > 1 }
        session.command("incr c as a retry via \(session.leader)", "heal")
        session.wait(1)
        let history = session.model.moment.history.lines.map(\.news.text)
        #expect(
            history.contains { $0.hasPrefix("The first c+1 didn't survive. It was sent again, and committed") },
            "\(history)")
        #expect(!session.model.run.console.entries.contains { $0.detail.contains("overlapped") })
    }

    @Test("an old answer doesn't return to the picture when an earlier try of its write is removed")
    func removedTry() {
        session.command("transfer 1", "option checkquorum off", "isolate 1", "incr c")
        session.wait { session.present.acknowledgedWrites > 0 }
        session.wait(2)
        session.onLook = { #expect($0.model.moment.picture.clients.isEmpty) }
        session.command("heal")
        session.wait(1)
        let history = session.model.moment.history.lines.map(\.news.text)
        #expect(history.contains { $0.contains("an earlier try of c+1") }, "\(history)")
    }

    @Test("a stale read doesn't name a write that it has only overlapped")
    func staleRead() throws {
        session.command("transfer 1", "option checkquorum off", "rule readIndexNeedsMajority off", "set x 1")
        session.command("isolate 1")
        session.wait { session.leader > 1 }
        session.command("set x 2 via \(session.leader)", "set x 3 via 1 as b", "get x via 1 as c")
        let read = try #require(session.model.run.console.entries.last)
        #expect(session.screen.contains("STALE") && !session.screen.contains("overlapped"), "\(session.screen)")
        #expect(!read.detail.contains("overlapped"), "\(read)")
    }

    @Test("the answer to a retry is called the earlier one only if the store has skipped the retry", .long)
    func retry() {
        session.command("incr c as a", "incr c as a retry")
        #expect(session.screen.contains("repeated the earlier answer to incr c: 1."), "\(session.screen)")
        #expect(session.model.run.console.entries.map { $0.detail.contains("earlier answer") } == [false, true])
        let leader = session.leader
        session.command("isolate \(leader)", "incr c as a via \(leader)")
        session.wait(20)
        session.command("heal", "incr c as a retry")
        session.wait(2)
        #expect(session.model.run.console.entries.last?.result == "2")
        #expect(!session.screen.contains("earlier answer"), "\(session.screen)")
    }
}
