import Testing

@testable import RaftCore

/// Thesis §6.4.1: reads under a leader's lease.
struct LeaseTests {
    static let timeout = Settings().timing.electionTimeout.lowerBound
    static let lease = Settings().timing.lease

    /// A cluster with leases, but without the other options that hold votes back. n1 leads, and its lease has just
    /// begun.
    func bench(_ count: Int = 3, _ change: (inout Settings) -> Void = { _ in }) -> TestCluster {
        var bench = unled(count, change)
        bench.advance(Self.timeout)
        bench.elect(n1)
        beat(&bench)
        return bench
    }

    func unled(_ count: Int = 3, _ change: (inout Settings) -> Void = { _ in }) -> TestCluster {
        TestCluster(
            count,
            settings: Settings {
                $0.options.lease = true
                $0.options.preVote = false
                $0.options.checkQuorum = false
                change(&$0)
            })
    }

    /// Delivers n1's next heartbeat and all answers to it.
    func beat(_ bench: inout TestCluster) {
        bench.dropWire()
        while bench.wire.isEmpty { bench.reachDeadline(of: n1) }
        bench.deliver()
        bench.clearReads()
    }

    /// Whether `node` answers a lease read without asking other nodes.
    func answersAtOnce(_ bench: TestCluster, _ node: NodeID = n1) -> Bool {
        var bench = bench
        bench.clearReads()
        bench.step(.leaseRead(7), on: node)
        return bench.reads == [.ready(7, index: bench[node].commitIndex)]
    }

    /// Whether `voter` votes for `candidate`, whose election was requested by hand.
    func votes(
        _ bench: TestCluster, _ voter: NodeID = n2, for candidate: NodeID = n3, in term: Term = Term(2),
        isLeadershipTransfer: Bool = false
    ) -> Bool {
        var bench = bench
        bench.dropWire()
        let request = VoteRequest(
            poll: .vote, last: LogPosition(term: Term(9), index: LogIndex(9)), ignoresLeader: true,
            isLeadershipTransfer: isLeadershipTransfer)
        bench.inject(.voteRequest(request), from: candidate, to: voter, term: term)
        return bench.wire.contains { $0.voteResponse?.isGranted == true }
    }

    // MARK: - The leader

    @Test("a leader with a lease answers a lease read at once, without sending a message")
    func atOnce() {
        var bench = bench()
        bench.step(.leaseRead(7), on: n1)
        #expect(bench.reads == [.ready(7, index: LogIndex(1))])
        #expect(bench.wire.isEmpty)
    }

    @Test("without a lease, a lease read waits for a round like any other read")
    func withoutLease() {
        var bench = unled()
        bench.advance(Self.timeout)
        bench.elect(n1)
        bench.step(.leaseRead(7), on: n1)
        #expect(bench.reads.isEmpty)
        bench.deliver()
        #expect(bench.reads == [.ready(7, index: LogIndex(1))])
    }

    @Test("a leader that lost its disk gets no lease, because its own vote doesn't count")
    func wipedLeader() {
        var bench = bench {
            $0.options.noop = false
            $0.rules = .all(without: .rememberIdentity, .readIndexNeedsOwnTermCommit)
        }
        bench.replaceDisk(of: n1)
        bench.advance(Self.timeout)
        bench.elect(n1)
        beat(&bench)
        #expect(answersAtOnce(bench))
        bench.adopt { $0.rules[.rememberIdentity] = true }
        beat(&bench)
        #expect(bench[n1].role.name == .leader)
        #expect(!answersAtOnce(bench))
    }

    @Test("with leases off a read waits for a round, and heartbeats start none")
    func off() {
        var bench = bench { $0.options.lease = false }
        #expect(!answersAtOnce(bench))
        #expect(!answersAtOnce(self.bench { ($0.options.lease, $0.rules) = (false, .all(without: .leaseExpires)) }))
        bench.reachDeadline(of: n1)
        #expect(bench.wire.allSatisfy { $0.append?.round == .zero && $0.append?.lease == .zero })
    }

    @Test("a lease counts from the start of its round, however late the answers are, and ends exactly on time")
    func length() {
        var bench = bench()
        bench.reachDeadline(of: n1)
        let began = bench.now
        bench.advance(.milliseconds(30))
        bench.deliver()
        bench.now = began + Self.lease - Interval(nanoseconds: 1)
        #expect(answersAtOnce(bench))
        bench.now = began + Self.lease
        #expect(!answersAtOnce(bench))
        bench.advance(.seconds(5))
        #expect(!answersAtOnce(bench), "a server that was paused sees it by its clock")
    }

    @Test("even with the largest clock drift allowed, a lease ends before the vote locks")
    func drift() {
        let drift = Double(Timing.driftMax) / 100
        let lease = Self.lease.seconds / (1 - drift)
        let lock = Self.timeout.seconds / (1 + drift)
        #expect(lease <= lock)
        #expect(lock - lease < 1e-8, "and it is no shorter than it has to be")
    }

    @Test("an answer to an earlier round extends the lease only from the start of that round")
    func earlierRound() {
        var bench = bench()
        bench.reachDeadline(of: n1)
        let began = bench.now
        let first = bench.takeWire()
        for _ in 1...2 {
            bench.reachDeadline(of: n1)
            bench.dropWire()
        }
        bench.restoreWire(first)
        bench.deliver()
        #expect(answersAtOnce(bench))
        bench.now = began + Self.lease
        #expect(!answersAtOnce(bench))
    }

    @Test("one answer of four, or the answer of a node that lost its disk, gives no lease")
    func minority() {
        var five = bench(5)
        five.advance(Self.lease)
        five.reachDeadline(of: n1)
        five.deliverOnce { $0.to == n2 }
        five.deliverOnce { $0.to == n1 }
        #expect(!answersAtOnce(five))
        five.deliverOnce { $0.to == n3 }
        five.deliverOnce { $0.to == n1 }
        #expect(answersAtOnce(five))

        var three = bench()
        three.replaceDisk(of: n2)
        three.advance(Self.lease)
        for _ in 1...2 { three.passDeadline(of: n1) { $0.to != n3 } }
        #expect(!answersAtOnce(three))
    }

    @Test("a lease can't be used before an entry of the leader's own term is committed")
    func ownTermFirst() {
        for isKept in [true, false] {
            var bench = unled {
                $0.options.noop = false
                $0.rules[.readIndexNeedsOwnTermCommit] = isKept
            }
            bench.advance(Self.timeout)
            bench.elect(n1)
            beat(&bench)
            #expect(answersAtOnce(bench) == !isKept)
        }
    }

    @Test("a leader that steps down loses its lease, and has none when it is elected again")
    func stepsDown() {
        var bench = bench()
        bench.inject(.voteResponse(VoteResponse(poll: .vote, isGranted: false)), from: n2, to: n1, term: Term(5))
        #expect(!answersAtOnce(bench))
        bench.advance(.seconds(1))
        bench.elect(n1)
        #expect(bench[n1].role.name == .leader)
        #expect(!answersAtOnce(bench))
    }

    @Test("without the rule that leases expire, a deposed leader still answers reads")
    func ruleOff() {
        var bench = bench { $0.rules = .all(without: .leaseExpires) }
        bench.advance(.seconds(1))
        bench.step(.campaign, on: n2)
        bench.deliver { $0.from != n1 && $0.to != n1 }
        #expect(bench[n2].role.name == .leader)
        #expect(answersAtOnce(bench))
    }

    @Test("answers to heartbeats from before a change of the lease settings don't extend the lease")
    func changes() {
        let changes: [[(inout Settings) -> Void]] = [
            [{ $0.options.lease = false }, { $0.options.lease = true }],
            [{ $0.timing.electionTimeout = .milliseconds(500) ... .milliseconds(900) }],
            [{ $0.timing.electionTimeout = .milliseconds(60) ... .milliseconds(80) }],
        ]
        for steps in changes {
            var bench = bench()
            bench.reachDeadline(of: n1)
            let old = bench.takeWire()
            for change in steps { bench.adopt(change) }
            #expect(!answersAtOnce(bench))
            bench.restoreWire(old)
            bench.deliver()
            #expect(!answersAtOnce(bench))
            beat(&bench)
            #expect(answersAtOnce(bench))
        }
    }

    @Test("a leader without a majority keeps starting rounds, but remembers a limited number")
    func bounded() {
        var bench = bench {
            $0.timing.electionTimeout = .seconds(50) ... .seconds(60)
            $0.timing.heartbeat = .milliseconds(1)
        }
        for _ in 1...500 {
            bench.reachDeadline(of: n1)
            bench.dropWire()
        }
        guard case .leader(let leadership) = bench[n1].role else {
            Issue.record("n1 doesn't lead")
            return
        }
        #expect(leadership.lease.rounds.count == Lease.roundsMax)
        bench.advance(.seconds(60))
        beat(&bench)
        #expect(answersAtOnce(bench))
    }

    // MARK: - Leadership transfer

    @Test("a leader that transfers its leadership has no lease any more, and voters accept its target")
    func handedOver() {
        var bench = bench()
        bench.step(.transfer(to: n2), on: n1)
        #expect(bench.wire.contains { $0.body == .timeoutNow })
        #expect(!answersAtOnce(bench))
        bench.deliver { $0.to != n1 }
        #expect(bench[n1].role.name == .leader, "n1 doesn't know of it yet")
        #expect(bench[n3].votedFor == n2)
        #expect(!answersAtOnce(bench))
    }

    @Test("after an abandoned leadership transfer the leader gets no lease for the rest of its term")
    func cancelled() {
        var bench = bench()
        bench.step(.transfer(to: n2), on: n1)
        let told = bench.takeWire()
        while bench.now < .zero + .seconds(2) { bench.passDeadline(of: n1) }
        #expect(bench.observations[n1]?.contains(.transfer(TransferStep(target: n2, stage: .cancelled))) == true)
        #expect(!answersAtOnce(bench))
        bench.restoreWire(told)
        bench.deliver { $0.to != n1 }
        #expect(bench[n3].votedFor == n2)
        #expect(!answersAtOnce(bench))
    }

    // MARK: - Events

    @Test("a leader emits events when its lease begins and ends, and a few while it is extended")
    func told() {
        var bench = bench()
        func steps(_ bench: TestCluster) -> [Instant?] {
            (bench.observations[n1] ?? []).compactMap {
                if case .lease(let step) = $0 { .some(step.until) } else { nil }
            }
        }
        let first = bench.now + Self.lease
        #expect(steps(bench) == [first])
        for id in 1...100 as ClosedRange<ReadID> {
            bench.step(.read(id), on: n1)
            bench.deliver()
            bench.advance(.microseconds(1))
        }
        #expect(steps(bench) == [first])
        beat(&bench)
        let second = bench.now + Self.lease
        #expect(steps(bench) == [first, second])
        bench.clearObservations()
        while bench.now < second {
            bench.reachDeadline(of: n1)
            bench.dropWire()
        }
        #expect(steps(bench) == [nil])
        bench.clearObservations()
        beat(&bench)
        bench.adopt { $0.options.lease = false }
        beat(&bench)
        #expect(steps(bench).count == 2 && steps(bench).last == .some(nil))
    }

    @Test("a round without waiting reads emits no event")
    func silentRounds() {
        var bench = bench()
        for _ in 1...5 { beat(&bench) }
        #expect(bench.observations[n1]?.contains { if case .readRound = $0 { true } else { false } } == false)
    }
}
