import RaftCore
import RaftEvents
import Testing

@testable import ScreenContent

struct TallyTests {
    /// Five nodes, of which n5 lacks the write of x, and then asks for votes.
    private func refusedCandidate(preVote: Bool = false) throws -> ObservedCluster {
        var session = try ObservedCluster.led()
        try session.run("option stay-candidate on", "kill 5", "set x 2 via 1", "kill 1", "revive 5")
        try session.run(preVote ? "option prevote on" : "option prevote off", preVote ? "free-timer 5" : "timeout 5")
        return session
    }

    @Test("a candidate's card has a mark for each voter: yes, no, or no answer")
    func votes() throws {
        let session = try refusedCandidate()
        #expect(session.picture.cards[4].fact?.tally?.lines(isNamed: true) == ["n5 ○ ✗┃✗ ✗"])
        #expect(session.sentence.contains("n5 can't win term 2: n2, n3 and n4 have refused."))
    }

    @Test("a lost election keeps who refused, and why, after the next leader has won")
    func lostElection() throws {
        var session = try refusedCandidate()
        #expect(session.history.last == "n2, n3 and n4 refused n5 a vote in term 2: n5's log was shorter.")
        try session.run("timeout 2", "set x 3 via 2")
        #expect(session.history.contains("n5 lost term 2: n2, n3 and n4 refused an older log."), "\(session.history)")
    }

    @Test("a longer log that ends in an older term is refused for that reason")
    func longerLog() throws {
        var session = ObservedCluster()
        try session.run(
            "option prevote off", "option checkquorum off", "hold-timer 1 2 3 4 5", "timeout 1", "isolate 1")
        try session.run("set a 1 via 1 &", "set b 2 via 1 &", "kill 1", "timeout 2", "kill 2", "heal", "revive 1")
        try session.run("timeout 1", "timeout 1")
        #expect(session.history.contains { $0.hasSuffix("n1's log ended in an older term.") }, "\(session.history)")
    }

    @Test("a pre-vote that fails because the others have a leader says so")
    func hasLeader() throws {
        var session = ObservedCluster()
        try session.run("hold-timer 1 2 3 4 5", "timeout 1", "cut 1-5", "free-timer 5")
        session.pass(.seconds(1))
        #expect(
            session.history.contains { $0.hasSuffix("they thought that a leader was alive.") }, "\(session.history)")
    }

    @Test("a node that stores a write late gets a line with its own time")
    func lateCopy() throws {
        var session = ObservedCluster()
        try session.run("hold-timer 1 2 3 4 5", "timeout 1", "option checkquorum off", "kill 4 5", "latency 3 300ms")
        try session.run("set x 1 via 1 &")
        var seen: Set<String> = []
        for _ in 1...100 {
            session.pass(.milliseconds(10))
            seen.formUnion(session.history.filter { $0.contains("stored") })
        }
        #expect(seen == ["n2 stored x←1.", "n3 stored x←1."])
    }

    @Test("a node that asks for pre-votes is a follower, and its refusals stay in the history")
    func preVotes() throws {
        var session = try refusedCandidate(preVote: true)
        for _ in 1...2_000 where session.state[NodeID(5)]?.role != .precandidate { session.pass(.milliseconds(1)) }
        let card = session.picture.cards[4]
        #expect(card.role == .follower && card.factWords.contains("can I win? ●○○┃○○"))
        session.pass(.milliseconds(500))
        try session.run("hold-timer 5", "timeout 2", "set x 3 via 2")
        #expect(
            session.history.contains("n2, n3 and n4 refused n5's \"can I win?\": n5's log was shorter."),
            "\(session.history)")
    }

    @Test("in joint consensus, a side with three of five nodes shows that it lacks the old voters")
    func jointSide() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.perform("add 4 5")
        func isJoint(_ node: Int) -> Bool { session.state[NodeID(node)]?.members?.isJoint == true }
        for _ in 1...5_000 where !isJoint(1) { session.pass(.milliseconds(1)) }
        try session.run("partition 1,4,5 | 2,3")
        let tallies = session.picture.sides.map { $0.tally.lines(isNamed: true) }
        #expect(tallies[0] == ["old n1 ○┃○", "new n1 n4 n5┃○ ○"])
        #expect(session.picture.sides[0].verdict == "no majority")
        #expect(session.picture.cards[0].fact?.tally?.groups.count == 2)
    }

    @Test("a tally keeps its width while it fills, and its line moves when a voter leaves")
    func width() throws {
        let widths = (0...5).map { Tally(Configuration(count: 5), yes: NodeSet((0..<$0).map { NodeID($0 + 1) })).marks }
        #expect(Set(widths.map { $0.map(\.count) }) == [[14, 6]])
        var session = try ObservedCluster.led()
        #expect(session.picture.cards[0].fact?.tally?.marks.last == "●●●┃●●")
        try session.run("remove 2", "kill 4")
        #expect(session.picture.cards[0].fact?.tally?.lines(isNamed: true) == ["n1 n3 n5┃○"])
    }

    @Test("a question hides how many are needed")
    func secret() throws {
        let picture = try ObservedCluster.led().picture { $0.keepsSecrets = true }
        #expect(picture.cards[0].factWords.first == "heard n1 n2 n3 n4 n5")
        #expect(picture.cards[0].factWords.last == "●●●●●")
    }

    @Test("the history names every node that has stored an entry, and every node that has caught up")
    func everyNode() throws {
        var session = try ObservedCluster.led()
        try session.run("hold 2>1", "hold 3>1", "hold 4>1", "hold 5>1", "set x 2 via 1")
        #expect(session.history.last == "n2, n3, n4 and n5 stored x←2.")
        try session.run("release", "partition 1,2,3 | 4,5", "set x 3 via 1", "heal", "set x 4 via 1")
        #expect(session.history.contains("n4 and n5 caught up."), "\(session.history)")
    }

    @Test("a run has its span of time")
    func span() throws {
        var session = try ObservedCluster.led()
        try session.run("set x 2", "set x 3", "set x 4", "set x 5")
        session.pass(.seconds(1))
        let history = ShownHistory(session.historyBuilder.history.lines, later: [], names: NodeNames(), staleReads: [])
        let answers = session.events.filter { if case .returned = $0.kind { true } else { false } }
        let (first, last) = (answers[0].at.historyTime, answers[4].at.historyTime)
        #expect(history.lines.last.map(history.text) == "5 writes: ok (\(first) to \(last)).")
    }

    @Test("a shorter wording never ends within a user's words")
    func shorterWordings() {
        let news = News.overwritten(LogIndex(3)..<LogIndex(6), "x←a, but b: c", on: NodeID(2))
        #expect(news.wordings.dropFirst() == ["n2 removed its conflicting entries 3 to 5."])
    }
}
