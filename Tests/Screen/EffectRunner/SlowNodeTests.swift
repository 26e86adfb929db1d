import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import Testing

@testable import Dashboard

/// The marks of slow and lossy nodes, and the words for a follower that lacks entries.
struct SlowNodeTests {
    @Test(
        "a node is marked while all links from it or to it are slow or lossy",
        arguments: Effort.sample(
            of: [
                (["latency 3 200ms"], ["n3 slow"]), (["loss 2 10%", "latency 2 90ms"], ["n2 slow lossy"]),
                (["latency 2 50ms", "latency 3 50ms", "latency 4 50ms"], ["n2 slow", "n3 slow", "n4 slow"]),
                (["latency 3 200ms", "undo"], []), (["latency 3 200ms", "add 6"], ["n3 slow"]),
                (["nodes 3", "latency 2 60ms", "latency 3 60ms"], ["n2 slow", "n3 slow"]),
                (["nodes 3", "latency 2 60ms", "latency 3 60ms", "undo"], ["n2 slow"]), (["latency 50ms"], []),
                (["latency 1ms", "undo"], []),
                (["latency 1-2 1ms"], []), (["latency 1-2 90ms"], []),
                (["latency 5ms", "latency 3 20ms"], ["n3 slow"]),
                (["latency 60ms", "undo", "latency 3 50ms"], ["n3 slow"]),
            ] as [([String], [String])]))
    func marks(lines: [String], marked: [String]) {
        let session = SimulatedSession()
        for line in lines { session.command(line) }
        #expect(
            session.model.moment.picture.cards.compactMap { card in card.linkMark.map { "\(card.id) \($0)" } } == marked
        )
        #expect(session.screen.ranges(of: "│slow ").count == marked.count, "\(session.screen)")
    }

    @Test("under traffic, a slow node's lane says so", .long)
    func lane() {
        let session = SimulatedSession()
        session.type("&")
        session.command("latency \(session.leader % 5 + 1) 60ms")
        session.wait(8)
        #expect(session.screen.contains(" slow ╌╌"), "\(session.screen)")
    }

    @Test(
        "the headline tells a slow minority from a slow leader, and a node's links from others",
        arguments: Effort.sample(of: [
            (
                ["latency 2 200ms", "latency 3 200ms"],
                "n1 leads term 2, and can commit. n2 and n3 are slow: a message takes up to 200 ms."
            ),
            (["latency 3 60ms", "latency 4-5 90ms"], "up to 60 ms. The link between n4 and n5 is slow."),
            (["freeze", "latency 2 200ms", "latency 3 200ms", "latency 4 200ms", "kill 1"], "A round trip is longer"),
            (
                ["freeze", "latency 1 200ms"],
                "n1 leads term 2, and can commit. n1 is slow: a message takes up to 200 ms."
            ),
        ]))
    func headline(lines: [String], words: String) {
        let session = SimulatedSession()
        for line in ["transfer 1"] + lines { session.command(line) }
        #expect(session.model.moment.picture.headline.claims.map(\.text).joined(separator: " ").contains(words))
    }

    @Test("a new leader that is too slow for CheckQuorum isn't said to be able to commit")
    func tooSlow() {
        let session = SimulatedSession(nodes: 3)
        session.command("latency 100ms", "kill leader")
        #expect(session.wait(atMost: 60) { session.present.leader != nil })
        let words = session.model.moment.picture.headline.claims.map(\.text).joined(separator: " ")
        #expect(words.contains("A round trip") && !words.contains("can commit"), "\(words)")
    }

    /// Returns the headlines about a follower while it catches up with two writes.
    private func headlines(after fault: String, endedBy repair: String?) -> Set<String> {
        let session = SimulatedSession()
        session.command("transfer 1", fault, "speed 1/10")
        var texts: Set<String> = []
        session.onLook = { texts.formUnion($0.model.moment.picture.headline.claims.map(\.text)) }
        session.type("==", every: 0.1)
        session.wait(1)
        if let repair { session.command(repair) }
        session.wait(6)
        return texts.filter { $0.contains("behind") || $0.contains("repairs") }
    }

    @Test("no comparison of logs is reported while the request is still on a slow link")
    func earlyComparison() {
        let session = SimulatedSession()
        session.command("transfer 1", "freeze", "latency 1 5s", "set x 1 via 1", "thaw")
        session.wait(1)
        let history = session.model.moment.history.lines.map(\.news.text)
        #expect(session.leader > 1 && !history.contains { $0.contains("matched") }, "\(history)")
    }

    @Test("a victory with a slow vote never names fewer voters than a majority needs", .long)
    func slowVote() {
        let session = SimulatedSession()
        session.command("transfer 1", "latency 2 200ms", "latency 4 200ms", "kill 1")
        var victories: Set<String> = []
        session.onLook = {
            victories.formUnion($0.model.moment.history.lines.map(\.news.text).filter { $0.contains("won term") })
        }
        session.wait(10)
        #expect(victories.count > 2 && !victories.contains { $0.contains(/from n\d\.$/) }, "\(victories)")
    }

    @Test("a slow follower is behind, and only one that has refused entries is repaired", .long)
    func repair() {
        #expect(headlines(after: "latency 3 140ms", endedBy: nil) == ["n3 is behind."])
        #expect(headlines(after: "cut 1>3", endedBy: "heal").contains("n1 repairs the log of n3."))
    }
}
