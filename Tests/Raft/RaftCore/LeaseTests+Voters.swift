import Testing

@testable import RaftCore

// The voters whose locked votes a lease relies on.

extension LeaseTests {
    @Test("after a leader's message, a voter rejects other candidates for the shortest election timeout")
    func sticky() {
        var bench = bench()
        let heard = bench.now
        bench.now = heard + Self.timeout - Interval(nanoseconds: 1)
        #expect(!votes(bench))
        var follower = bench
        follower.elect(n3)
        #expect(follower[n1].role.name == .leader)
        #expect(follower[n2].currentTerm == Term(1))
        bench.now = heard + Self.timeout
        #expect(votes(bench))
    }

    @Test("while votes are locked, a node that lost contact can't depose the leader")
    func undisturbed() {
        for isLeaseHeld in [true, false] {
            var bench = bench()
            for _ in 1...10 { bench.passDeadline(of: n1) { $0.to != n3 && $0.from != n3 } }
            if !isLeaseHeld { bench.advance(Self.lease) }
            bench.step(.campaign, on: n3)
            #expect(bench[n3].role.name == .candidate)
            bench.deliverOnce { $0.isVoteRequest }
            #expect(bench[n2].currentTerm == Term(1))
            #expect(
                bench[n1].role.name == (isLeaseHeld ? .leader : .follower), "without a lease it may as well step down")
        }
    }

    @Test("a vote lock outlasts the term in which it began")
    func outlivesTerm() {
        var bench = bench()
        // A late response from a node with a later term: n2 adopts that term and has no leader.
        bench.inject(.voteResponse(VoteResponse(poll: .vote, isGranted: false)), from: n3, to: n2, term: Term(5))
        #expect(bench[n2].currentTerm == Term(5))
        #expect(!votes(bench, in: Term(5)))
        #expect(!votes(bench, in: Term(6)))
        bench.advance(Self.timeout)
        #expect(votes(bench, in: Term(5)))
    }

    @Test("a voter with a locked vote rejects pre-votes, too")
    func preVote() {
        var bench = bench()
        bench.inject(.voteResponse(VoteResponse(poll: .vote, isGranted: false)), from: n3, to: n2, term: Term(5))
        let request = VoteRequest(
            poll: .preVote, last: LogPosition(term: Term(9), index: LogIndex(9)), ignoresLeader: false)
        bench.inject(.voteRequest(request), from: n3, to: n2, term: Term(6))
        #expect(bench.wire.last?.voteResponse?.isGranted == false)
        bench.advance(Self.timeout)
        bench.inject(.voteRequest(request), from: n3, to: n2, term: Term(6))
        #expect(bench.wire.last?.voteResponse?.isGranted == true)
    }

    @Test("a voter with a locked vote doesn't start an election itself, neither on request nor by its timer")
    func ownVote() {
        for input in [Input.campaign, .timer(.zero)] {
            var bench = bench()
            let end = bench.now + Self.timeout
            bench.step(input, on: n2)
            bench.step(.deadline, on: n2)
            #expect(bench[n2].role.name == .follower)
            #expect(bench[n2].currentTerm == Term(1))
            #expect(bench[n2].deadline == end)
            bench.reachDeadline(of: n2)
            #expect(bench[n2].role.name == .candidate)
        }
    }

    @Test("a node reports why it delays a requested election")
    func toldWhy() {
        var bench = bench()
        bench.step(.campaign, on: n2)
        let casts = (bench.observations[n2] ?? []).compactMap { observation -> VoteCast? in
            if case .voteCast(let cast) = observation, !cast.isGranted { cast } else { nil }
        }
        #expect(casts.map(\.candidate) == [n2])
        #expect(casts.map(\.reason) == [.leaderAlive])
    }

    @Test("a restarted voter locks its vote, because it may have forgotten an earlier lock")
    func restarted() {
        var bench = bench()
        bench.restart(n2)
        let start = bench.now
        #expect(!votes(bench))
        bench.step(.campaign, on: n2)
        #expect(bench[n2].role.name == .follower)
        bench.now = start + Self.timeout - Interval(nanoseconds: 1)
        #expect(!votes(bench))
        var switched = bench
        switched.adopt(on: [n2]) { $0.options.lease = false }
        #expect(!votes(switched), "the leader may not know of it yet")
        bench.now = start + Self.timeout
        #expect(votes(bench))
        bench.adopt { $0.options.lease = false }
        bench.restart(n3)
        #expect(votes(bench, n3, for: n2), "where there are no leases nothing was promised")
        bench.adopt { $0.options.lease = true }
        #expect(!votes(bench, n3, for: n2), "now something may have been")
    }

    @Test("a lone voter has no vote lock, and leads as soon as it starts")
    func lone() {
        var bench = unled(1)
        bench.step(.deadline, on: n1)
        #expect(bench[n1].role.name == .leader)
        #expect(answersAtOnce(bench))
    }

    @Test("a voter locks its vote for as long as the leader requires, whatever its own settings are")
    func otherSettings() {
        var bench = bench()
        bench.adopt(on: [n2, n3]) {
            $0.options.lease = false
            $0.timing.electionTimeout = .milliseconds(10) ... .milliseconds(20)
        }
        beat(&bench)
        let heard = bench.now
        bench.now = heard + Self.timeout - Interval(nanoseconds: 1)
        #expect(!votes(bench))
        bench.step(.campaign, on: n3)
        bench.deliver()
        #expect(bench[n3].role.name == .follower)
        bench.now = heard + Self.timeout
        #expect(votes(bench))
    }
}
