import RaftCore
import RaftEvents
import ScreenContent
import Testing

/// The picture of the moments that a lecture shows.
struct PictureTests {
    /// A tally of five voters, of which the first ones say yes.
    private func tally(_ count: Int) -> Tally {
        Tally(Configuration(count: 5), yes: NodeSet((1...count).map { NodeID($0) }))
    }

    private let nodes = (1...5).map { NodeID($0) }

    /// n1 leads n2 behind a wall, where x←2 waits. n4 leads the others.
    private func twoLeaders() throws -> ObservedCluster {
        var session = try ObservedCluster.led()
        try session.run("partition 1,2 | 3,4,5", "set x 2 via 1", "timeout 4", "set x 3 via 4")
        return session
    }

    @Test("a deposed leader's card is a leader's, and only the rest of the picture knows better")
    func deposed() throws {
        let session = try twoLeaders()
        let card = session.picture.cards[0]
        #expect(card.role == .leader && card.term == Term(1) && card.fact == .copies(tally(2)))
        #expect(card.missedTerm == Term(2))
        #expect(session.picture.sides.map(\.hasMajority) == [false, true])
        let sentence =
            "n4 leads term 2, and can commit. The replaced leader n1 still leads term 1, but can't commit. "
            + "n1 and n2 are cut off from the majority. x←2 waits: the replaced leader n1 knows of 2 copies, and can't get 3."
        #expect(session.sentence.hasPrefix(sentence))
        #expect(session.history.last == "n4 answered set x 3: ok.")
    }

    @Test("a leader counts the nodes that it has heard, not those that it can reach")
    func heard() throws {
        var session = try ObservedCluster.led()
        try session.perform("isolate 1")
        #expect(session.picture.cards[0].fact == .heard(tally(5)))
        session.pass(.milliseconds(120))
        #expect(session.picture.cards[0].fact == .heard(tally(1)))
    }

    @Test("a side's majority counts only voters that can answer", arguments: ["kill 3", "pause 3"])
    func sides(fault: String) throws {
        var session = try ObservedCluster.led()
        try session.run("partition 1,2 | 3,4,5", fault)
        #expect(session.picture.sides.map(\.tally.yes.count) == [2, 2])
        #expect(session.sentence.contains(/Nothing can commit: n3 is \w+, and n1 and n2 are cut off from the others\./))
    }

    @Test("a bridge and a chain have no wall", arguments: ["cut 1-4 1-5 2-4 2-5", "cut 1-3 1-4 1-5 2-4 2-5 3-5"])
    func bridge(cuts: String) throws {
        var session = try ObservedCluster.led()
        try session.run(cuts)
        #expect(session.picture.sides.isEmpty)
        #expect(session.picture.links.count(where: \.isFaulty) == cuts.count { $0 == "-" })
    }

    @Test("cards keep their seats unless a side's nodes aren't neighbours, and then as few move as possible")
    func seats() {
        func seats(_ groups: [[Int]]) -> [Int] {
            RingOrder.seats(for: groups.map { NodeSet($0.map { NodeID($0) }) }).map { Int($0.rawValue) }
        }
        #expect(seats([[1, 2], [3, 4, 5]]) == [1, 2, 3, 4, 5])
        #expect(seats([[1, 5], [2], [3, 4]]) == [1, 2, 3, 4, 5])
        #expect(seats([[1, 3], [2, 4, 5]]) == [1, 3, 2, 4, 5])
        #expect(seats([[1, 3], [2], [4], [5]]) == [1, 3, 2, 4, 5])
    }

    @Test("a refusal has its reason while time stands still, and an old term isn't called a mismatch")
    func refusals() throws {
        var session = try twoLeaders()
        try session.run("hold 3>1 4>1 5>1 4>2", "heal 1>3")
        try session.run("heal 3>1")
        let refusal = try #require(
            session.picture { $0.isStill = true }.messages.first { $0.from == nodes[2] && $0.to == nodes[0] })
        #expect(refusal.content == .words(["no"]) && refusal.detail == "n3 is in term 2")
        #expect(session.picture.messages.allSatisfy { $0.detail == nil })
    }

    @Test("a write ends visibly at a wall and at a dead node")
    func losses() throws {
        var session = try ObservedCluster.led()
        try session.run("isolate 5", "kill 4")
        try session.perform("set y 7 via 1")
        session.pass(.milliseconds(35))
        let writes = session.picture.messages.filter { $0.content == .words(["y←7", "1 entry"]) }
        #expect(writes.first { $0.to == nodes[4] }?.progress == .blocked(1))
        #expect(writes.first { $0.to == nodes[3] }?.progress == .undeliverable)
    }

    @Test("a message with several entries names the last one, and counts the others in words")
    func severalEntries() throws {
        var session = try ObservedCluster.led()
        try session.run("option checkquorum off", "isolate 1")
        try session.run("incr c via 1 as a &", "incr c via 1 as b &")
        try session.perform("heal")
        var contents: [Picture.Content] = []
        for _ in 1...60 {
            session.pass(.milliseconds(5))
            contents += session.picture.messages.map(\.content)
        }
        #expect(contents.contains(.words(["c+1 and 1 more", "2 entries"])), "\(Set(contents))")
    }

    @Test("a message that died with its sender leaves the picture when the sender is back")
    func lostWithSender() throws {
        var session = try ObservedCluster.led()
        try session.run("hold 2>1", "set y 7 via 1")
        try session.perform("kill 2")
        session.pass(.milliseconds(1))
        #expect(session.picture.messages.contains { $0.from == nodes[1] && $0.progress == .dropped })
        try session.perform("revive 2")
        session.pass(.milliseconds(5))
        #expect(!session.picture.messages.contains { $0.from == nodes[1] && $0.progress == .dropped })
    }

    @Test("an overwritten entry is named for a while, and the history keeps it")
    func overwritten() throws {
        var session = try twoLeaders()
        try session.run("heal")
        #expect(session.picture.logs.rows[0].remark == .removed(LogIndex(3)..<LogIndex(4), name: "x←2"))
        #expect(session.history.contains("The leader n1 stepped down: it heard of term 2."))
        session.pass(.milliseconds(500))
        #expect(session.picture.logs.rows[0].remark == nil)
        #expect(session.history.contains("n1 removed its conflicting entry 3, x←2."))
    }

    @Test("the cluster's commit mark stays when every node has forgotten its commit index")
    func commitMark() throws {
        var session = try ObservedCluster.led()
        try session.run("kill 1 2 3 4 5", "revive 1")
        #expect(session.picture.logs.committed == LogIndex(2))
        #expect(session.picture.logs.rows[0].commit == .zero)
        #expect(session.sentence.hasSuffix("Nothing can commit: n2, n3, n4 and n5 are down."))
    }

    @Test("with a rule switched off, the sentence doesn't promise that nothing can commit")
    func ruleOff() throws {
        var session = try ObservedCluster.led()
        try session.run("rule electionRestriction off", "kill 3 4 5")
        #expect(session.sentence == "n1 leads term 1. There is no majority: n3, n4 and n5 are down.")
    }

    @Test("a voter's card says whom it has refused")
    func refusedVote() throws {
        var session = try ObservedCluster.led()
        try session.run("isolate 4", "set y 1 via 1", "kill 1", "heal", "timeout 4")
        #expect(session.picture.cards[1].fact == .refused(nodes[3]))
    }

    @Test("a split vote is named only when no candidate can win")
    func splitVote() throws {
        var session = try ObservedCluster.led()
        try session.run("kill 1", "hold 2>3 2>4 2>5 4>2 4>3 4>5", "timeout 2", "timeout 4")
        #expect(session.sentence.contains("n2 and n4 ask for votes in term 2."))
        try session.run("release 2>3", "release 4>5")
        #expect(session.sentence.contains("Split vote"))
        #expect(session.picture.cards.map(\.fact)[2] == .votedFor(nodes[1]))
    }

    @Test("while the audience is asked, neither the sentence nor a side gives the answer away")
    func secrets() throws {
        let picture = try twoLeaders().picture { $0.keepsSecrets = true }
        #expect(picture.headline.claims.isEmpty && picture.sides.allSatisfy { $0.hasMajority == nil })
    }

    @Test("a read names the node that has answered it")
    func readNode() throws {
        var session = try ObservedCluster.led()
        try session.run("get x")
        #expect(session.history.last == "n1 answered get x: 1.")
    }
}
