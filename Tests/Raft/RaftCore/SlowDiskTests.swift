import RaftCore
import Testing

/// Disks that are slower than the election timeout, and disks that hang.
struct SlowDiskTests {
    // MARK: - Elections

    /// Three nodes with slow disks. n1 is a candidate whose own vote isn't on disk yet.
    private func campaigning(settings: Settings = Settings()) -> TestCluster {
        var bench = TestCluster(3, settings: settings)
        bench.syncsAtOnce = false
        bench.passDeadline(of: n1)
        return bench
    }

    @Test("a candidate starts no further term until its own vote is on disk")
    func ownVote() {
        var bench = campaigning()
        #expect(bench[n1].role.name == .candidate)
        for _ in 1...5 { bench.passDeadline(of: n1) }
        #expect(bench[n1].currentTerm == Term(1))
        bench.sync(n1)
        #expect(bench.wire.count { $0.isVoteRequest } == 2)
    }

    @Test("a vote that arrives after the election timeout still counts if no other term has begun")
    func lateVote() {
        var bench = campaigning()
        bench.sync(n1)
        bench.deliver()
        bench.passDeadline(of: n1)
        #expect(bench[n1].role.name == .precandidate, "the others' votes are not on their disks yet")
        bench.sync(n2)
        bench.deliver()
        #expect(bench[n1].role.name == .leader)
        #expect(bench[n1].currentTerm == Term(1))
    }

    @Test("a slow disk lengthens the timeouts of an election, but not the first one after a leader")
    func timeouts() throws {
        var bench = campaigning(settings: Settings { $0.options.preVote = false })
        bench.advance(.milliseconds(400))
        bench.sync(n1)
        #expect(try #require(bench[n1].electionTimer).timeout >= .milliseconds(800))
        bench.inject(.appendEntries(), from: n2, to: n1, term: Term(1))
        #expect(try #require(bench[n1].electionTimer).timeout <= .milliseconds(300))
    }

    // MARK: - Leadership

    /// A cluster led by n1, whose disk hangs from now on. The disks of n2 and n3 work.
    private func hanging() -> TestCluster {
        var bench = TestCluster.led(3)
        bench.syncsAtOnce = false
        bench.clearObservations()
        return bench
    }

    /// Runs the cluster for `length`. n1 gets a proposal at each of its deadlines.
    private func goOn(
        _ bench: inout TestCluster, for length: Interval, syncing working: [NodeID],
        where arrives: (Message) -> Bool = { _ in true }
    ) {
        let end = bench.now + length
        while bench.now < end {
            bench.propose(on: n1)
            // Followers acknowledge what is on disk, which leads to new writes.
            for _ in 1...3 {
                bench.deliver(where: arrives)
                for node in working { bench.sync(node) }
            }
            bench.deliver(where: arrives)
            bench.reachDeadline(of: n1)
        }
    }

    private func hangs(_ bench: TestCluster) -> [DiskHung] {
        (bench.observations[n1] ?? []).compactMap { if case .diskHung(let hung) = $0 { hung } else { nil } }
    }

    @Test("a leader whose disk hangs transfers its leadership to a node whose disk works")
    func handsOver() throws {
        var bench = hanging()
        goOn(&bench, for: .milliseconds(600), syncing: [n2, n3])
        let target = try #require(hangs(bench).first?.target)
        #expect(bench[target].role.name == .leader)
        #expect(bench[n1].role.name == .follower)
        let before = bench[target].commitIndex
        bench.propose(on: target)
        for _ in 1...3 {
            bench.deliver()
            for node in [n2, n3] { bench.sync(node) }
        }
        bench.deliver()
        #expect(bench[target].commitIndex > before)
    }

    @Test("if all disks hang, the leader stays and reports it once")
    func allHang() {
        var bench = hanging()
        goOn(&bench, for: .seconds(3), syncing: [])
        #expect(bench[n1].role.name == .leader)
        #expect(hangs(bench).map(\.target) == [nil])
    }

    @Test("a disk that is always slow doesn't count as hung")
    func slow() {
        var bench = hanging()
        for _ in 1...6 {
            goOn(&bench, for: .milliseconds(250), syncing: [n2, n3])
            bench.sync(n1)
        }
        goOn(&bench, for: .milliseconds(600), syncing: [n2, n3])
        #expect(hangs(bench).isEmpty)
        #expect(bench[n1].role.name == .leader)
    }

    @Test("after a failed transfer, a leader whose disk hangs waits and then tries another node")
    func triesAgain() {
        var bench = hanging()
        goOn(&bench, for: .seconds(4), syncing: [n2, n3]) { $0.body != .timeoutNow }
        let targets = hangs(bench).compactMap(\.target)
        #expect(Set(targets) == [n2, n3])
        #expect((2...4).contains(targets.count))
        #expect(zip(targets, targets.dropFirst()).allSatisfy { $0 != $1 })
    }

    @Test("a leader whose disk hangs stays if all other voters are being removed")
    func alone() {
        var bench = hanging()
        bench.change(removing: [n2, n3])
        goOn(&bench, for: .seconds(2), syncing: [n2, n3])
        #expect(hangs(bench).map(\.target) == [nil])
        #expect(bench[n1].role.name == .leader)
    }
}
