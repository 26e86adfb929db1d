import RaftCore
import Testing

/// PreVote (thesis §9.6) and leader stickiness (§4.2.3).
struct PreVoteTests {
    private static let request = Message.Body.voteRequest(
        VoteRequest(poll: .preVote, last: .zero, ignoresLeader: false))

    @Test("a pre-vote changes no term, vote or timer")
    func touchesNothing() {
        var bench = TestCluster(3)
        let before = bench[n2].deadline
        bench.advance(.milliseconds(10))
        bench.inject(Self.request, from: n1, to: n2, term: Term(8))
        #expect(bench[n2].currentTerm == .zero)
        #expect(bench[n2].votedFor == nil)
        #expect(bench[n2].deadline == before)
        #expect(bench.wire.map(\.voteResponse) == [VoteResponse(poll: .preVote, isGranted: true)])
        #expect(bench.wire.map(\.term) == [Term(8)], "the answer names the term that was asked about")
        #expect(bench.unsynced[n2]?.isEmpty == true)
    }

    @Test("a node rejects pre-votes while its leader is alive or while it leads itself")
    func leaderAlive() {
        var bench = TestCluster(3, leader: n1)
        let last = bench[n3].log.last
        let request = Message.Body.voteRequest(VoteRequest(poll: .preVote, last: last, ignoresLeader: false))
        for voter in [n1, n2] {
            bench.inject(request, from: n3, to: voter, term: Term(2))
            #expect(bench.takeWire().map(\.voteResponse?.isGranted) == [false])
        }
        bench.advance(.milliseconds(151))
        bench.inject(request, from: n3, to: n2, term: Term(2))
        #expect(bench.takeWire().map(\.voteResponse?.isGranted) == [true])
    }

    @Test("pre-votes don't count as votes")
    func notCounted() {
        var bench = TestCluster(5)
        bench.reachDeadline(of: n1)
        bench.deliverOnce { $0.to == n2 || $0.to == n3 }
        let late = bench.wire.filter { $0.to == n1 }
        bench.deliverOnce { $0.to == n1 }
        #expect(bench[n1].role.name == .candidate)
        for message in late { bench.step(.message(message), on: n1) }
        #expect(bench[n1].ballot?.granted == [n1])
    }

    @Test("an isolated node doesn't raise its term, and rejoins without an election")
    func isolated() {
        var bench = TestCluster(3, leader: n1)
        for _ in 1...5 {
            bench.reachDeadline(of: n3)
            bench.dropWire()
        }
        #expect(bench[n3].currentTerm == Term(1))
        bench.passDeadline(of: n1)
        #expect(bench[n3].role.name == .follower)
        #expect(bench[n1].role.name == .leader)
        #expect(bench[n1].currentTerm == Term(1))
    }

    @Test("without PreVote an isolated node raises its term, and deposes a healthy leader when it returns")
    func disruptive() {
        let settings = Settings {
            $0.options.preVote = false
            $0.options.checkQuorum = false
        }
        var bench = TestCluster(3, leader: n1, settings: settings)
        for _ in 1...5 {
            bench.reachDeadline(of: n3)
            bench.dropWire()
        }
        #expect(bench[n3].currentTerm == Term(6))
        bench.passDeadline(of: n1)
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n1].currentTerm == Term(6))
    }

    @Test("a pre-candidate that a majority rejects becomes a follower")
    func refused() {
        var bench = TestCluster(3, disks: [n2: .init(term: 1, terms: [1]), n3: .init(term: 1, terms: [1])])
        bench.passDeadline(of: n1)
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n1].currentTerm == Term(1), "the refusal told it the present term")
        bench.passDeadline(of: n1)
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n1].currentTerm == Term(1))
    }

    @Test("a pre-candidate learns the current term from a rejection, and then wins the next one")
    func asksAboutTheNext() {
        var bench = TestCluster(3, disks: [n1: .init(term: 5, vote: n1, terms: [])])
        bench.passDeadline(of: n2)
        #expect(bench[n2].currentTerm == Term(5), "n1 told it that term 1 is past")
        bench.passDeadline(of: n2)
        #expect(bench[n2].role.name == .leader)
        #expect(bench[n2].currentTerm == Term(6))
    }
}

/// Thesis §6.2 and §4.2.3.
struct CheckQuorumTests {
    @Test("a leader steps down if no majority responds for an election timeout")
    func stepsDown() {
        var bench = TestCluster(5, leader: n1)
        let elected = bench.now
        while bench[n1].role.name == .leader, bench.now < elected + .seconds(10) {
            bench.passDeadline(of: n1) { $0.from == n2 || $0.to == n2 }
        }
        #expect(bench[n1].role.name == .follower, "two of five are no majority")
        #expect(bench.now <= elected + .milliseconds(300), "within two of the shortest timeouts")
        #expect(bench[n1].currentTerm == Term(1), "stepping down starts no term")
    }

    @Test("a leader stays leader while a majority responds")
    func stays() {
        var bench = TestCluster(5, leader: n1)
        for _ in 1...20 { bench.passDeadline(of: n1) { [$0.from, $0.to].allSatisfy { [n1, n2, n3].contains($0) } } }
        #expect(bench[n1].role.name == .leader)
    }

    @Test("without CheckQuorum a leader stays leader even if no follower responds")
    func off() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.options.checkQuorum = false })
        for _ in 1...20 {
            bench.reachDeadline(of: n1)
            bench.dropWire()
        }
        #expect(bench[n1].role.name == .leader)
    }

    @Test("a voter with a live leader ignores candidates, unless their election was requested")
    func sticky() {
        var bench = TestCluster(3, leader: n1)
        let last = bench[n3].log.last
        bench.inject(.requestVote(last: last), from: n3, to: n2, term: Term(7))
        #expect(bench[n2].currentTerm == Term(1))
        #expect(bench.takeWire().isEmpty)
        bench.inject(.requestVote(last: last, ignoresLeader: true), from: n3, to: n2, term: Term(7))
        #expect(bench[n2].currentTerm == Term(7))
        #expect(bench[n2].votedFor == n3)
    }

    @Test("a leader steps down if a follower rejects it with a later term, so that the follower can rejoin")
    func leftBehind() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.options.preVote = false })
        bench.reachDeadline(of: n3)
        bench.dropWire()
        #expect(bench[n3].currentTerm == Term(2))
        bench.passDeadline(of: n1)
        #expect(bench[n1].currentTerm == Term(2))
        #expect(bench[n1].role.name == .follower)
    }
}
