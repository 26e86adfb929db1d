import RaftCore
import Testing

/// Paper §5.2 and §5.4.1; thesis §4.2.3, §6.2, §9.6.
struct ElectionTests {
    @Test("nodes start as followers, with nothing committed")
    func start() {
        let bench = TestCluster(3, disks: [n1: .init(term: 4, terms: [1, 4])])
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n1].currentTerm == Term(4))
        #expect(bench[n1].commitIndex == .zero)
        #expect(bench[n1].leader == nil)
    }

    @Test("after an election timeout a follower asks for pre-votes, then for votes, and leads with a majority")
    func wholeElection() {
        var bench = TestCluster(3)
        bench.reachDeadline(of: n1)
        #expect(bench[n1].role.name == .precandidate)
        #expect(bench[n1].currentTerm == .zero, "a pre-vote starts no term")
        bench.deliverOnce { $0.to == n2 }
        bench.deliverOnce { $0.to == n1 }
        #expect(bench[n1].role.name == .candidate)
        #expect(bench[n1].currentTerm == Term(1))
        #expect(bench[n1].votedFor == n1)
        bench.dropWire()
        bench.step(.campaign, on: n1)
        bench.deliverOnce { $0.to == n2 }
        #expect(bench[n1].role.name == .candidate, "one vote of three is no majority")
        bench.deliverOnce { $0.to == n1 }
        #expect(bench[n1].role.name == .leader, "the crown comes at the majority, before the third vote")
    }

    @Test("a new leader first appends and commits an empty entry of its own term")
    func noop() {
        let bench = TestCluster(3, leader: n1)
        #expect(bench[n1].log[LogIndex(1)] == Entry(term: Term(1), payload: .noop))
        #expect(bench[n1].commitIndex == LogIndex(1))
    }

    @Test("with the empty entry off, a new leader announces itself by heartbeats")
    func noNoop() {
        let bench = TestCluster(3, leader: n1, settings: Settings { $0.options.noop = false })
        #expect(bench[n1].lastIndex == 0)
        #expect(bench[n2].leader == n1)
        #expect(bench[n3].leader == n1)
    }

    @Test("a lone voter elects itself at once, and commits only entries on its disk")
    func loneVoter() {
        var bench = TestCluster(1)
        bench.syncsAtOnce = false
        #expect(bench[n1].deadline == .zero)
        bench.step(.deadline, on: n1)
        #expect(bench[n1].role.name == .candidate, "its own vote is not on disk yet")
        bench.sync(n1)
        #expect(bench[n1].role.name == .leader)
        bench.propose(on: n1)
        #expect(bench[n1].commitIndex == .zero)
        bench.sync(n1)
        #expect(bench[n1].commitIndex == LogIndex(2))
    }

    @Test("a lone voter that restarts elects itself at once, and commits its whole log")
    func loneVoterRestarts() {
        var bench = TestCluster(1)
        bench.step(.deadline, on: n1)
        bench.propose(on: n1)
        bench.crash(n1)
        bench.advance(.seconds(10))
        bench.start(n1)
        #expect(bench[n1].deadline == bench.now)
        #expect(bench[n1].commitIndex == .zero)
        bench.step(.deadline, on: n1)
        #expect(bench[n1].role.name == .leader)
        #expect(bench[n1].currentTerm == Term(2))
        #expect(bench[n1].commitIndex == LogIndex(3))
    }

    @Test("election timeouts are random and within their range")
    func randomised() {
        var bench = TestCluster(5)
        let settings = Settings()
        var seen: Set<Interval> = []
        for _ in 0..<50 {
            for node in bench.configuration.voters {
                guard let timer = bench[node].electionTimer else { continue }
                #expect(settings.timing.electionTimeout.contains(timer.timeout))
                #expect(timer.deadline == bench.now + timer.timeout)
                seen.insert(timer.timeout)
            }
            for node in bench.configuration.voters {
                bench.step(.campaign, on: node)
            }
            bench.dropWire()
        }
        #expect(seen.count > 200)
    }

    @Test("a node votes for at most one candidate in a term: the first that asks")
    func oneVote() {
        var bench = TestCluster(3)
        bench.step(.campaign, on: n1)
        bench.step(.campaign, on: n2)
        bench.deliverOnce { $0.from == n1 && $0.to == n3 }
        bench.deliverOnce { $0.from == n2 && $0.to == n3 }
        #expect(bench[n3].votedFor == n1)
        let answers = bench.wire.filter { $0.from == n3 }
        #expect(answers.first { $0.to == n1 }?.voteResponse?.isGranted == true)
        #expect(answers.first { $0.to == n2 }?.voteResponse?.isGranted == false)
    }

    @Test("without the rule of one vote per term, two nodes can win the same term")
    func twoVotes() {
        var bench = TestCluster(3, settings: Settings { $0.rules = .all(without: .voteOncePerTerm) })
        bench.step(.campaign, on: n1)
        bench.step(.campaign, on: n2)
        bench.deliverOnce { $0.isVoteRequest && $0.to == n3 }
        bench.deliverOnce { $0.voteResponse != nil }
        #expect(bench[n1].role.name == .leader)
        #expect(bench[n2].role.name == .leader)
        #expect(bench[n1].currentTerm == bench[n2].currentTerm)
    }

    @Test("a voter grants its vote again if the same candidate asks again in the same term")
    func askedAgain() {
        var bench = TestCluster(3)
        bench.step(.campaign, on: n1)
        let request = bench.takeWire().filter { $0.to == n3 }
        for _ in 1...2 {
            for message in request { bench.step(.message(message), on: n3) }
            #expect(bench.takeWire().map(\.voteResponse?.isGranted) == [true])
        }
    }

    @Test("a candidate that steps down doesn't vote again in the same term")
    func keepsVote() {
        var bench = TestCluster(3)
        bench.step(.campaign, on: n1)
        bench.dropWire()
        bench.inject(.appendEntries(), from: n2, to: n1, term: Term(1))
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n1].votedFor == n1)
        bench.dropWire()
        bench.inject(.requestVote(ignoresLeader: true), from: n3, to: n1, term: Term(1))
        #expect(bench[n1].votedFor == n1)
        #expect(bench.takeWire().map(\.voteResponse?.isGranted) == [false])
    }

    @Test("a leader that steps down doesn't vote again in the same term")
    func leaderKeepsVote() {
        var bench = TestCluster(3, leader: n1)
        while bench[n1].role.name == .leader {
            bench.reachDeadline(of: n1)
            bench.dropWire()
        }
        let last = bench[n1].log.last
        bench.inject(.requestVote(last: last, ignoresLeader: true), from: n3, to: n1, term: Term(1))
        #expect(bench[n1].currentTerm == Term(1))
        #expect(bench[n1].votedFor == n1)
        #expect(bench.takeWire().map(\.voteResponse?.isGranted) == [false])
    }

    @Test(
        "a voter rejects votes and pre-votes if the candidate's log is older: by last term, then by length",
        arguments: [
            (own: [1, 1, 2], candidate: [1, 1, 1, 1], isGranted: false),
            (own: [1, 1, 1, 1], candidate: [1, 2], isGranted: true),
            (own: [1, 2, 2], candidate: [1, 2], isGranted: false),
            (own: [1, 2], candidate: [1, 2, 2], isGranted: true),
            (own: [1, 2], candidate: [1, 2], isGranted: true),
            (own: [], candidate: [], isGranted: true),
        ] as [(own: [UInt64], candidate: [UInt64], isGranted: Bool)])
    func upToDate(own: [UInt64], candidate: [UInt64], isGranted: Bool) {
        for poll in [Poll.vote, .preVote] {
            var bench = TestCluster(3, disks: [n2: .init(term: 3, terms: own)])
            let last = LogPosition(term: Term(candidate.last ?? 0), index: LogIndex(UInt64(candidate.count)))
            bench.inject(
                .voteRequest(VoteRequest(poll: poll, last: last, ignoresLeader: false)), from: n1, to: n2, term: Term(4)
            )
            #expect(bench.takeWire().map(\.voteResponse?.isGranted) == [isGranted])
            #expect(bench[n2].votedFor == (poll == .vote && isGranted ? n1 : nil))
        }
    }

    @Test("without the election restriction a candidate with an older log gets the vote")
    func restrictionOff() {
        var bench = TestCluster(
            3, settings: Settings { $0.rules = .all(without: .electionRestriction) },
            disks: [n2: .init(term: 3, terms: [1, 2])])
        bench.inject(.requestVote(), from: n1, to: n2, term: Term(4))
        #expect(bench[n2].votedFor == n1)
    }

    @Test("a voter restarts its election timer when it grants a vote, not when it rejects one")
    func timerOfAVoter() {
        var bench = TestCluster(3, disks: [n2: .init(term: 3, terms: [1, 2])])
        let before = bench[n2].deadline
        bench.advance(.milliseconds(10))
        bench.inject(.requestVote(), from: n1, to: n2, term: Term(4))
        #expect(bench[n2].deadline == before)
        let last = LogPosition(term: Term(2), index: LogIndex(2))
        bench.inject(.requestVote(last: last), from: n3, to: n2, term: Term(4))
        #expect(bench[n2].deadline != before)
    }

    @Test("a leader that sees a later term adopts it and becomes a follower")
    func laterTerm() {
        var bench = TestCluster(3, leader: n1)
        #expect(bench[n1].role.name == .leader)
        bench.inject(
            .appendResponse(AppendResponse(outcome: .accepted(match: .zero), round: .zero)), from: n2, to: n1,
            term: Term(9))
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n1].currentTerm == Term(9))
        #expect(bench[n1].votedFor == nil)
    }

    @Test("a leader of an earlier term steps down when a rejection carries the current term")
    func earlierTerm() {
        var bench = TestCluster(3, leader: n1)
        bench.step(.campaign, on: n2)
        bench.deliverOnce { $0.to == n3 }
        bench.deliverOnce { $0.to == n2 }
        bench.dropWire()
        #expect(bench[n1].role.name == .leader)
        #expect(bench[n2].role.name == .leader, "two leaders in different terms are allowed")
        bench.replicate(on: n1)
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n1].currentTerm == Term(2))
    }

    @Test("a candidate follows the leader of its own term")
    func candidateHearsLeader() {
        var bench = TestCluster(3)
        bench.step(.campaign, on: n1)
        bench.step(.campaign, on: n2)
        bench.deliver { !($0.to == n2 && $0.from == n1) || $0.append != nil }
        #expect([bench[n1], bench[n2]].count { $0.role.name == .leader } == 1)
        #expect([bench[n1], bench[n2]].count { $0.role.name == .follower } == 1)
    }

    @Test("a split vote elects no leader, and the next election can succeed")
    func splitVote() {
        var bench = TestCluster(4)
        bench.step(.campaign, on: n1)
        bench.step(.campaign, on: n2)
        bench.deliverOnce { ($0.from == n1 && $0.to == n3) || ($0.from == n2 && $0.to == n4) }
        bench.deliver()
        #expect(bench.servers.values.allSatisfy { $0.role.name != .leader })
        bench.elect(n3)
        #expect(bench[n3].role.name == .leader)
        #expect(bench[n3].currentTerm == Term(2))
    }

    @Test("a node that sees two leaders in one term halts and names both")
    func twoLeadersHalt() {
        var bench = TestCluster(3, leader: n1)
        let heartbeat = Message.Body.appendEntries()
        bench.inject(heartbeat, from: n3, to: n2, term: Term(1))
        #expect(bench[n2].violation == .twoLeaders(term: Term(1), one: n1, other: n3))
        bench.inject(heartbeat, from: n2, to: n1, term: Term(1))
        #expect(bench[n1].violation == .twoLeaders(term: Term(1), one: n1, other: n2))
        #expect(bench[n1].deadline == nil, "a halted server does nothing")
        bench.propose(on: n1)
        #expect(bench[n1].lastIndex == 1)
    }

    @Test("without the majority rule a candidate becomes leader with half of the votes")
    func majorityOff() {
        var bench = TestCluster(4, settings: Settings { $0.rules = .all(without: .majorityElects) })
        bench.step(.campaign, on: n1)
        bench.deliverOnce { $0.to == n2 }
        bench.deliverOnce { $0.to == n1 }
        #expect(bench[n1].role.name == .leader)
    }
}
