import RaftCore
import Testing

/// Leadership transfer (thesis §3.10).
struct TransferTests {
    @Test("a leadership transfer succeeds at once, despite PreVote and CheckQuorum")
    func atOnce() {
        var bench = TestCluster(3, leader: n1)
        bench.step(.transfer(to: n2), on: n1)
        bench.deliver()
        #expect(bench[n2].role.name == .leader)
        #expect(bench[n2].currentTerm == Term(2))
        #expect(bench[n1].role.name == .follower)
    }

    @Test("the target of a transfer first gets the missing entries, and starts its election once they are on disk")
    func catchesUp() {
        var bench = TestCluster(3, leader: n1)
        bench.propose([1], on: n1)
        bench.deliver { $0.to != n2 && $0.from != n2 }
        bench.step(.transfer(to: n2), on: n1)
        #expect(!bench.wire.contains { $0.body == .timeoutNow })
        bench.reachDeadline(of: n1)
        bench.deliverOnce { $0.to == n2 }
        #expect(!bench.wire.contains { $0.body == .timeoutNow }, "n2 has answered, and n1 doesn't know yet")
        bench.deliver()
        #expect(bench[n2].role.name == .leader)
        #expect(bench[n2].terms == [1, 1, 2])
    }

    @Test("during a transfer the leader serves reads but rejects proposals, so that the target can catch up")
    func takesNoCommands() {
        var bench = TestCluster(3, leader: n1)
        bench.step(.transfer(to: n2), on: n1)
        let told = bench.takeWire()
        let last = bench[n1].lastIndex
        bench.propose([7], on: n1)
        #expect(bench.proposal == .rejected(leader: nil))
        #expect(bench[n1].lastIndex == last)
        bench.step(.read(1), on: n1)
        bench.deliver()
        #expect(bench.reads == [.ready(1, index: LogIndex(last))])
        bench.restoreWire(told)
        bench.deliver()
        #expect(bench[n2].role.name == .leader)
    }

    @Test("the leader abandons a transfer after an election timeout, and accepts proposals again")
    func givesUp() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.options.checkQuorum = false })
        let before = bench.now
        bench.step(.transfer(to: n2), on: n1)
        bench.dropWire()
        while bench.proposal == nil || bench.proposal == .rejected(leader: nil), bench.now < before + .seconds(1) {
            bench.reachDeadline(of: n1)
            bench.dropWire()
            bench.propose([7], on: n1)
        }
        #expect(bench.now == before + Settings().timing.electionTimeout.lowerBound)
        #expect(bench[n1].role.name == .leader)
        for _ in 1...3 { bench.passDeadline(of: n1) }
        #expect(bench[n2].commitIndex == bench[n1].log.lastIndex)
    }

    @Test("a node ignores a transfer if it doesn't lead, or if the target is itself, unknown or without its disk")
    func nonsense() {
        var bench = TestCluster(3, leader: n1)
        bench.replaceDisk(of: n3)
        bench.passDeadline(of: n1)
        for target in [n1, n5, n3] { bench.step(.transfer(to: target), on: n1) }
        bench.step(.transfer(to: n1), on: n2)
        bench.propose([7], on: n1)
        #expect(bench.proposal != .rejected(leader: nil))
        bench.deliver()
        #expect(bench[n1].role.name == .leader)
    }

    @Test("a removed leader transfers its leadership once the removal is committed, without an election timeout")
    func removedLeader() throws {
        var bench = TestCluster.led(4)
        let before = bench.now
        bench.change(removing: [n1])
        for _ in 1...3 { bench.propose(on: n1) }
        let last = bench[n1].log.lastIndex
        bench.deliver()
        let leader = try #require([n2, n3, n4].first { bench[$0].role.name == .leader })
        #expect(bench.now == before)
        #expect(bench[n1].role.name == .follower)
        #expect(bench[leader].commitIndex > last)
    }

    @Test("a removed leader steps down even if no node takes over")
    func removedLeaderAlone() {
        var bench = TestCluster.led(3)
        bench.change(removing: [n1])
        bench.deliver { $0.body != .timeoutNow }
        #expect(bench[n1].role.name == .follower)
        #expect([n2, n3].allSatisfy { bench[$0].role.name == .follower })
    }

    @Test("a node ignores an order of an earlier term to start an election")
    func late() {
        var bench = TestCluster(3, leader: n1)
        bench.elect(n3)
        #expect(bench[n2].currentTerm == Term(2))
        bench.inject(.timeoutNow, from: n1, to: n2, term: Term(1))
        bench.deliver()
        #expect(bench[n2].currentTerm == Term(2))
        #expect(bench[n3].role.name == .leader)
    }
}
