import RaftCore
import Testing

/// New members are learners before they are voters (thesis §4.2.1). Only the incarnation that caught up becomes a
/// voter.
struct LearnerTests {
    @Test("a learner receives the log, but doesn't count towards majorities")
    func countsForNothing() {
        var bench = TestCluster.led(2)
        bench.join(n3)
        bench.step(.read(7), on: n1)
        bench.passDeadline(of: n1) { $0.to != n2 }
        #expect(bench[n3].log == bench[n1].log)
        #expect(bench[n1].progress(of: n3)?.match == LogIndex(2))
        #expect(bench[n1].commitIndex == LogIndex(1), "n1 is one of two")
        #expect(bench.reads.isEmpty)
        bench.settle()
        #expect(bench[n1].commitIndex == bench[n1].log.lastIndex)
        #expect(bench.reads == [.ready(7, index: LogIndex(1))])
    }

    @Test("a leader steps down if only learners respond")
    func checkQuorum() {
        var bench = TestCluster.led(2)
        bench.join(n3)
        let start = bench.now
        while bench.now < start + .milliseconds(400) { bench.passDeadline(of: n1) { $0.to != n2 } }
        #expect(bench[n1].role.name != .leader)
    }

    @Test("a learner starts no election and isn't asked for its vote, and a vote from it doesn't count")
    func noVote() {
        var bench = TestCluster.led(2)
        bench.join(n3)
        bench.passDeadline(of: n1) { $0.append?.entries.contains(where: \.endsChange) != true }
        #expect(bench[n3].configuration.description == "n1,n2 +n3")
        bench.advance(.seconds(1))
        bench.reachDeadline(of: n3)
        bench.step(.campaign, on: n3)
        #expect(bench[n3].role.name == .follower)
        bench.step(.campaign, on: n2)
        #expect(bench.takeWire().map(\.to) == [n1])
        bench.inject(
            .voteResponse(VoteResponse(poll: .vote, isGranted: true)), from: n3, to: n2, term: bench[n2].currentTerm)
        #expect(bench[n2].role.name == .candidate)
    }

    /// Delivers messages step by step until n1 makes n4 a voter.
    private func promote(_ bench: inout TestCluster) {
        for _ in 1...100 where !bench[n1].configuration.voters.contains(n4) {
            if bench.wire.isEmpty { bench.reachDeadline(of: n1) }
            bench.deliverOnce()
        }
        #expect(bench[n1].configuration.voters.contains(n4))
    }

    @Test("a learner becomes a voter once it lacks only a few entries")
    func hardlyLags() {
        var bench = TestCluster.led(
            3,
            settings: Settings {
                $0.limits.learnerLagMax = 2
                $0.limits.entriesPerAppendMax = 1
                $0.limits.inflightMessagesMax = 1
            })
        bench.change(adding: [n4])
        for _ in 1...10 { bench.replicate(on: n1) }
        bench.start(n4)
        promote(&bench)
        #expect(bench[n1].progress(of: n4)?.match == LogIndex(10), "it lacks two of twelve")
    }

    @Test("a learner doesn't become a voter before it has the entry that added it")
    func hasWhatMadeIt() {
        var bench = TestCluster.led(
            3,
            settings: Settings {
                $0.limits.entriesPerAppendMax = 1
                $0.limits.inflightMessagesMax = 1
            })
        for _ in 1...6 { bench.propose(on: n1) }
        bench.settle()
        bench.join(n4)
        bench.deliver { $0.to != n4 }
        #expect(bench[n1].commitIndex == LogIndex(8))
        // The leader's snapshot includes that entry. Its log still has it, too.
        bench.takeSnapshot(on: n1, keeping: 100)
        promote(&bench)
        #expect(bench[n4].lastIndex >= 8)
        #expect(bench[n4].configuration.description == "n1,n2,n3 +n4")
    }

    @Test("a learner doesn't become a voter while the leader probes for its last entry")
    func notWhileProbing() {
        var bench = TestCluster.led(3)
        bench.join(n4)
        bench.passDeadline(of: n1) { Set([$0.from, $0.to]) == [n1, n4] }
        #expect(bench[n1].progress(of: n4)?.match == LogIndex(2))
        bench.propose(on: n1)
        bench.dropWire()
        bench.reachDeadline(of: n1)
        bench.deliverOnce { $0.to == n4 }
        bench.deliverOnce { $0.from == n4 }
        #expect(bench[n1].progress(of: n4)?.isProbing == true)
        bench.deliver { $0.to != n4 }
        #expect(bench[n1].commitIndex == LogIndex(3))
        #expect(bench[n1].configuration.voters == [n1, n2, n3])
        bench.settle()
        #expect(bench[n1].configuration.voters == [n1, n2, n3, n4])
    }

    @Test("a learner that needs a snapshot becomes a voter only after installing it")
    func notWhileInstalling() {
        var bench = TestCluster.led(3, settings: Settings { $0.limits.bytesPerChunkMax = 3 })
        for _ in 1...6 { bench.propose(on: n1) }
        bench.settle()
        bench.takeSnapshot(on: n1)
        bench.join(n4)
        bench.settle()
        #expect(bench.wantsSnapshot == [n1])
        bench.loadSnapshot(on: n1)
        for _ in 1...3 { bench.deliverOnce() }
        #expect(bench[n1].progress(of: n4)?.installing?.received == 3)
        #expect(bench[n1].commitIndex == LogIndex(8))
        #expect(bench[n1].configuration.voters == [n1, n2, n3])
        bench.settle()
        #expect(bench[n1].configuration.voters == [n1, n2, n3, n4])
        #expect(bench[n4].log.base.index == LogIndex(7))
    }

    @Test("with several learners, all must catch up before any becomes a voter")
    func all() {
        var bench = TestCluster.led(3)
        bench.start(n4)
        bench.settleChange(adding: [n4, n5])
        #expect(bench[n4].log == bench[n1].log)
        #expect(bench[n1].changes == ["n1,n2,n3 +n4 +n5"])
        bench.start(n5)
        bench.settle()
        #expect(bench[n1].changes.last == "n1,n2,n3,n4,n5")
    }

    // MARK: - Incarnations

    @Test("a new voter's incarnation is the one that caught up")
    func life() {
        var bench = TestCluster.led(3)
        bench.start(n4, incarnation: Incarnation(3))
        bench.change(adding: [n4])
        #expect(bench[n1].configuration.incarnation(of: n4) == .unknown)
        bench.settle()
        #expect(bench[n1].configuration.incarnation(of: n4) == Incarnation(3))
        #expect(bench[n4].isVoter)
    }

    @Test("a learner that loses its disk starts over as a new incarnation")
    func lifeEnds() {
        var bench = TestCluster.led(3)
        bench.join(n4)
        bench.passDeadline(of: n1) { Set([$0.from, $0.to]) == [n1, n4] }
        #expect(bench[n1].progress(of: n4)?.match == LogIndex(2))
        bench.replaceDisk(of: n4)
        bench.reachDeadline(of: n1)
        bench.deliverOnce { $0.to == n4 }
        bench.deliverOnce { $0.from == n4 }
        #expect(bench[n1].progress(of: n4)?.match == .zero)
        bench.settle()
        #expect(bench[n1].configuration.incarnation(of: n4) == Incarnation(2))
    }

    @Test("a leader steps down if a voter responds only as a new incarnation")
    func notHeard() {
        var bench = TestCluster.led(2)
        bench.replaceDisk(of: n2)
        let start = bench.now
        while bench.now < start + .milliseconds(400) { bench.passDeadline(of: n1) }
        #expect(bench[n2].log.count == 1)
        #expect(bench[n1].role.name != .leader)
    }

    @Test("a removal is rejected if lost disks would leave the remaining voters without a majority")
    func noMajorityLeft() {
        var bench = TestCluster.led(3)
        bench.replaceDisk(of: n2)
        bench.settle()
        bench.change(removing: [n3])
        #expect(bench.refusals == [.noMajority])
        bench.settleChange(removing: [n2])
        #expect(bench[n1].configuration.voters == [n1, n3])
    }

    @Test("a voter that lost its disk counts again after it was removed and added (thesis §3.8, §4.1)")
    func addedAgain() {
        var bench = TestCluster.led(3)
        bench.replaceDisk(of: n3)
        bench.settle()
        #expect(!bench[n3].isVoter)
        bench.settleChange(removing: [n3])
        bench.settleChange(adding: [n3])
        #expect(bench[n1].configuration.incarnation(of: n3) == Incarnation(2))
        #expect(bench[n3].isVoter)
        bench.crash(n2)
        bench.propose(on: n1)
        bench.settle()
        #expect(bench[n1].commitIndex == bench[n1].log.lastIndex)
    }

    // MARK: - Voters whose log doesn't have their promotion yet

    @Test("a voter that is a learner by its own log votes when asked, because its vote may be needed")
    func mustVote() {
        var bench = TestCluster.led(1)
        bench.join(n2)
        bench.passDeadline(of: n1) { $0.append?.entries.contains(where: \.endsChange) != true }
        #expect(bench[n1].configuration.voters == [n1, n2])
        #expect(bench[n2].configuration.description == "n1 +n2")
        bench.restart(n1)
        bench.advance(.seconds(1))
        bench.passDeadline(of: n1)
        #expect(bench[n1].role.name == .leader)
        #expect(bench[n2].votedFor == n1)
        bench.settle()
        #expect(bench[n2].configuration.voters == [n1, n2])
    }

    @Test("a wiped node doesn't vote if the log names another incarnation as the voter")
    func mustNotVote() {
        var bench = TestCluster.led(2)
        bench.replaceDisk(of: n2)
        bench.restart(n1)
        bench.elect(n1)
        #expect(bench[n1].role.name == .candidate)
        #expect(bench[n2].votedFor == nil)
    }
}
