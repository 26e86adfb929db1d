import RaftCore
import Testing

/// Members that were removed, above all leaders (thesis §4.2.2, §4.2.3).
struct RemovedMemberTests {
    /// The number of votes with which `node` won each of its elections.
    private func wins(of node: NodeID, in bench: TestCluster) -> [Int?] {
        (bench.observations[node] ?? []).compactMap { observation in
            guard case .roleChanged(let change) = observation, change.reason == .electionWon else { return nil }
            return .some(change.votes)
        }
    }

    @Test("a removed leader doesn't count itself, and steps down once its removal is committed (§4.2.2)")
    func removedLeader() {
        var bench = TestCluster.led(3)
        bench.change(removing: [n1])
        bench.propose(on: n1)
        bench.deliverOnce { $0.to == n2 }
        bench.deliverOnce { $0.to == n1 }
        #expect(bench[n1].commitIndex == LogIndex(1), "n1 and n2 have it: one of two voters")
        #expect(bench[n1].role.name == .leader)
        bench.passDeadline(of: n1) { $0.to != n1 || $0.from == n3 }
        #expect(bench[n1].commitIndex >= LogIndex(2))
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n2].configuration.voters == [n2, n3])
        bench.elect(n2)
        #expect(bench[n2].commitIndex == bench[n2].log.lastIndex)
    }

    @Test("a leader that is being replaced leads until the new configuration is committed")
    func replacedLeader() {
        var bench = TestCluster.led(3)
        bench.start(n4)
        bench.change(adding: [n4], removing: [n1])
        bench.passDeadline(of: n1) { $0.append?.entries.contains(where: \.endsChange) != true }
        #expect(bench[n1].changes.suffix(2) == ["n2,n3,n4 with n1,n2,n3", "n2,n3,n4"])
        #expect(bench[n1].role.name == .leader)
        bench.settle()
        #expect(bench[n1].role.name == .follower)
        #expect([n2, n3, n4].allSatisfy { bench[$0].configuration.voters == [n2, n3, n4] })
    }

    @Test("until its removal is committed, a removed leader can win an election, but without its own vote (§4.2.2)")
    func removedAndNeeded() {
        var bench = TestCluster.led(2)
        bench.change(removing: [n1])
        bench.dropWire()
        bench.restart(n1)
        bench.now = bench.now + .seconds(1)
        bench.passDeadline(of: n2)
        #expect(bench[n2].role.name != .leader, "n1 has more")
        bench.now = bench.now + .seconds(1)
        bench.reachDeadline(of: n1)
        #expect(bench[n1].role.name == .precandidate)
        #expect(bench[n1].ballot?.granted == [])
        bench.deliver { $0.from == n1 }
        #expect(bench[n1].role.name == .precandidate, "its own word is not enough")
        bench.now = bench.now + .seconds(1)
        bench.passDeadline(of: n1)
        #expect(bench[n1].commitIndex == LogIndex(3))
        #expect(wins(of: n1, in: bench).last == 1, "the vote of n2")
        #expect(bench[n1].role.name == .follower, "it has led until its removal was committed")
        bench.reachDeadline(of: n2)
        #expect(bench[n2].role.name == .leader)
        #expect(bench[n2].configuration.voters == [n2])
        #expect(bench[n2].commitIndex == bench[n2].log.lastIndex)
    }

    @Test("a node that was removed and added again can lead again")
    func removedAndAdded() {
        var bench = TestCluster.led(3)
        bench.settleChange(removing: [n1])
        bench.elect(n2)
        bench.settle(n2)
        bench.settleChange(adding: [n1], on: n2)
        #expect(bench[n1].configuration.voters == [n1, n2, n3])
        bench.elect(n1)
        bench.settle()
        #expect(bench[n1].role.name == .leader)
        bench.settleChange(removing: [n1])
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n2].configuration.voters == [n2, n3])
    }

    @Test("a node that knows of its removal never starts an election")
    func removedAndKnows() {
        var bench = TestCluster.led(3)
        bench.settleChange(removing: [n1])
        for _ in 1...5 {
            bench.now = bench.now + .seconds(1)
            bench.reachDeadline(of: n1)
            #expect(bench[n1].role.name == .follower)
        }
        bench.step(.campaign, on: n1)
        bench.inject(.timeoutNow, from: n2, to: n1, term: bench[n1].currentTerm)
        #expect(bench[n1].role.name == .follower)
    }

    /// n1 leads n2 and n3. n4 was removed but doesn't know it.
    private func outsider(_ settings: Settings) -> TestCluster {
        var bench = TestCluster.led(4, settings: settings)
        bench.settleChange(removing: [n4])
        #expect(bench[n4].configuration.voters == [n1, n2, n3, n4])
        bench.now = bench.now + .seconds(1)
        bench.settle()
        bench.now = max(bench.now, bench[n4].deadline ?? bench.now)
        bench.settle()
        return bench
    }

    @Test("with PreVote, a removed node that doesn't know it can't disturb the cluster (thesis §9.6)")
    func outsiderWithPreVote() {
        var bench = outsider(Settings { $0.options.checkQuorum = false })
        bench.passDeadline(of: n4)
        #expect(bench[n4].role.name != .candidate)
        #expect(bench[n1].role.name == .leader)
        #expect([n1, n2, n3].allSatisfy { bench[$0].currentTerm == Term(1) })
    }

    @Test("without PreVote, a removed node can't disturb voters that have a live leader (thesis §4.2.3)")
    func outsiderWithoutPreVote() {
        var bench = outsider(Settings { $0.options.preVote = false })
        bench.reachDeadline(of: n4)
        #expect(bench[n4].role.name == .candidate)
        bench.deliver()
        #expect(bench[n1].role.name == .leader)
        #expect([n1, n2, n3].allSatisfy { bench[$0].currentTerm == Term(1) })
    }
}
