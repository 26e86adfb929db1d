import Testing

@testable import RaftCore

/// Membership changes, from the request to the end (paper §6, thesis §4).
struct MembershipTests {
    @Test("a node uses a configuration as soon as its log has it, committed or not (§4.1)")
    func countsWhenAppended() {
        var bench = TestCluster.led(4)
        bench.change(removing: [n4])
        #expect(bench[n1].configuration.voters == [n1, n2, n3])
        #expect(bench[n1].commitIndex == LogIndex(1))
        bench.deliverOnce { $0.to == n2 }
        #expect(bench[n2].configuration.voters == [n1, n2, n3])
        #expect(bench[n2].commitIndex == LogIndex(1))
        #expect(bench[n3].configuration.voters == [n1, n2, n3, n4])
        bench.deliverOnce { $0.to == n1 }
        #expect(bench[n1].commitIndex == LogIndex(2), "n1 and n2 are a majority of three, and none of four")
    }

    @Test("removing one voter takes a single step")
    func oneLess() {
        var bench = TestCluster.led(3)
        bench.settleChange(removing: [n3])
        #expect(bench[n1].changes == ["n1,n2"])
        #expect(bench[n2].changes == ["n1,n2"])
    }

    @Test("a new node is a learner first, and then becomes a voter in a single step")
    func oneMore() {
        var bench = TestCluster.led(3)
        bench.join(n4)
        bench.settle()
        #expect(bench[n1].changes == ["n1,n2,n3 +n4", "n1,n2,n3,n4"])
        #expect(bench[n4].log == bench[n1].log)
    }

    @Test("a change of several voters goes through joint consensus and ends it by itself (paper §6)")
    func several() {
        var bench = TestCluster.led(3)
        bench.start(n4)
        bench.settleChange(adding: [n4], removing: [n3])
        #expect(bench[n1].changes == ["n1,n2,n3 +n4", "n1,n2,n4 with n1,n2,n3", "n1,n2,n4"])
        bench.settleChange(removing: [n2, n4])
        #expect(bench[n1].changes.suffix(2) == ["n1 with n1,n2,n4", "n1"])
        #expect(bench[n1].commitIndex == bench[n1].log.lastIndex)
    }

    @Test("a leader passes a check of its quorum right after its learners have become most of the voters")
    func quorumAfterPromotion() {
        var bench = TestCluster.led(3)
        bench.start(n4)
        bench.start(n5)
        bench.change(adding: [n4, n5], removing: [n2, n3])
        for _ in 1...50 where !bench[n1].configuration.isJoint {
            if bench.wire.isEmpty { bench.reachDeadline(of: n1) }
            bench.deliverOnce()
        }
        var leader = bench[n1]
        leader.settings.options.checkQuorum = true
        leader.checkQuorum()
        #expect(leader.configuration.isJoint && leader.role.name == .leader)
    }

    @Test("joint consensus ends only after its configuration is committed (paper §6, Figure 11)")
    func leavesWhenCommitted() {
        var bench = TestCluster.led(5)
        bench.change(removing: [n4, n5])
        bench.deliver { $0.from != n2 && $0.from != n3 }
        #expect(bench[n1].changes == ["n1,n2,n3 with n1,n2,n3,n4,n5"], "n1, n4 and n5: no majority of the new")
        bench.settle()
        #expect(bench[n1].changes.last == "n1,n2,n3")
    }

    @Test("a change continues even if the leader's own disk is the last to store it")
    func ownDiskLast() {
        var bench = TestCluster.led(3)
        bench.syncsAtOnce = false
        bench.change(removing: [n2, n3])
        for _ in 1...4 {
            bench.deliver()
            bench.sync(n2)
            bench.sync(n3)
        }
        #expect(bench[n1].changes == ["n1 with n1,n2,n3"])
        bench.sync(n1)
        #expect(bench[n1].changes == ["n1 with n1,n2,n3", "n1"])
        bench.sync(n1)
        #expect(bench[n1].commitIndex == LogIndex(3))
    }

    @Test("the leader sends nothing to a removed node")
    func gone() {
        var bench = TestCluster.led(3)
        bench.change(removing: [n3])
        bench.propose(on: n1)
        bench.reachDeadline(of: n1)
        #expect(!bench.wire.contains { $0.to == n3 })
        #expect(bench[n1].progress(of: n3) == nil)
    }

    // MARK: - Rejected changes

    @Test("a leader rejects changes until an entry of its own term is committed (thesis §4.1, the bug of 2015)")
    func ownTermFirst() {
        var bench = TestCluster(3)
        bench.step(.campaign, on: n1)
        bench.deliverOnce()
        bench.deliverOnce()
        #expect(bench[n1].role.name == .leader)
        bench.change(removing: [n3])
        #expect(bench.refusals == [.termNotCommitted])
        bench.settle()
        bench.change(removing: [n3])
        #expect(bench[n1].changes == ["n1,n2"])
    }

    @Test("a leader rejects a change until the previous one is committed")
    func oneAtATime() {
        var bench = TestCluster.led(3)
        bench.change(removing: [n3])
        bench.change(removing: [n2])
        #expect(bench.refusals == [.changeOpen])
        bench.settle()
        bench.settleChange(removing: [n2])
        #expect(bench[n1].changes == ["n1,n2", "n1"])
    }

    @Test("a leader rejects other changes while there is a learner, and during joint consensus")
    func openUntilSettled() {
        var bench = TestCluster.led(4)
        bench.settleChange(adding: [n5])
        #expect(bench[n1].commitIndex == LogIndex(2), "and n5 doesn't run")
        bench.change(removing: [n4])
        #expect(bench.refusals == [.changeOpen])
        bench.settleChange(removing: [n5])
        bench.change(removing: [n3, n4])
        bench.dropWire()
        bench.change(removing: [n2])
        #expect(bench.refusals == [.changeOpen, .changeOpen])
        #expect(bench[n1].changes.last == "n1,n2 with n1,n2,n3,n4")
    }

    @Test("without the rule of one change at a time, two changes can overlap")
    func oneAtATimeOff() {
        var bench = TestCluster.led(5, settings: Settings { $0.rules = .all(without: .oneChangeAtATime) })
        bench.change(removing: [n5])
        bench.change(removing: [n4])
        #expect(bench.refusals.isEmpty)
        #expect(bench[n1].configuration.voters == [n1, n2, n3])
        #expect(bench[n1].commitIndex == LogIndex(1))
    }

    @Test("removing a learner cancels the removals of its change, and the other learners continue")
    func givesUp() {
        var bench = TestCluster.led(3)
        bench.settleChange(adding: [n4])
        bench.settleChange(removing: [n4])
        #expect(bench.refusals.isEmpty)
        #expect(bench[n1].changes == ["n1,n2,n3 +n4", "n1,n2,n3"])
        bench.start(n5)
        bench.settleChange(adding: [n4, n5], removing: [n3])
        #expect(bench[n1].changes.last == "n1,n2,n3 +n4 +n5")
        bench.settleChange(removing: [n4])
        #expect(bench[n1].changes.suffix(2) == ["n1,n2,n3 +n5", "n1,n2,n3,n5"])
    }

    @Test("if a change's only learner is removed, all voters stay")
    func givesUpTheLast() {
        var bench = TestCluster.led(3)
        bench.settleChange(adding: [n4], removing: [n3])
        bench.settleChange(removing: [n4])
        #expect(bench[n1].changes == ["n1,n2,n3 +n4", "n1,n2,n3"])
    }

    @Test("the last voter can't be removed, and a change without effect appends nothing")
    func nonsense() {
        var bench = TestCluster.led(1)
        bench.change(removing: [n1])
        bench.change(adding: [n1])
        bench.change(removing: [n2])
        bench.change(adding: [n2], removing: [n2])
        #expect(bench.refusals == [.lastVoter, .nothingToChange, .nothingToChange, .nothingToChange])
        #expect(bench[n1].changes.isEmpty)
    }

    @Test("a node that doesn't lead rejects membership changes")
    func notLeader() {
        var bench = TestCluster.led(3)
        bench.change(removing: [n3], on: n2)
        #expect(bench.refusals(of: n2) == [.notLeader])
        #expect(bench[n2].changes.isEmpty)
    }

    // MARK: - Two leaders

    /// The bug of 2015 (thesis §4.1). n1 appends the removal of n4 and is cut off. n3 leads the next term, and is asked
    /// to remove n1 before any other node has an entry of n3's term.
    private func overlapping(_ rules: RuleSet) -> TestCluster {
        var bench = TestCluster.led(4, settings: Settings { $0.rules = rules })
        bench.change(removing: [n4])
        bench.dropWire()
        bench.step(.campaign, on: n3)
        bench.deliver { $0.isVoteRequest || $0.voteResponse != nil }
        #expect(bench[n3].role.name == .leader)
        bench.change(removing: [n1], on: n3)
        bench.passDeadline(of: n3) { Set([$0.from, $0.to]).isSubset(of: [n3, n4]) }
        return bench
    }

    @Test("without the rule of 2015, two leaders commit with disjoint majorities, and a committed entry is lost")
    func mistakeOf2015() {
        var bench = overlapping(.all(without: .configurationAfterOwnCommit))
        #expect(bench[n3].changes == ["n2,n3,n4"])
        #expect(bench[n3].commitIndex == LogIndex(3), "by n3 and n4 alone, of n2, n3 and n4")
        bench.elect(n1)
        bench.elect(n1)
        #expect(bench[n1].role.name == .leader, "by n1 and n2 alone, of n1, n2 and n3")
        #expect(bench[n3].violation != nil, "n3 is to replace what it has committed")
    }

    @Test("with the rule of 2015, the second leader rejects the change until an entry of its term is committed")
    func ruleOf2015() {
        var bench = overlapping(.all)
        #expect(bench.refusals(of: n3) == [.termNotCommitted])
        #expect(bench[n3].commitIndex == LogIndex(1))
        bench.passDeadline(of: n3) { $0.to != n1 }
        #expect(bench[n3].commitIndex == LogIndex(2))
        bench.elect(n1)
        bench.elect(n1)
        #expect(bench[n1].role.name != .leader, "n2 has an entry of a later term")
        #expect([n1, n2, n3, n4].allSatisfy { bench[$0].violation == nil })
    }

    @Test("truncating an uncommitted change restores the previous members")
    func truncated() {
        var bench = TestCluster.led(4)
        bench.change(removing: [n3, n4])
        bench.deliverOnce { $0.to == n4 }
        bench.dropWire()
        #expect(bench[n4].configuration.isJoint)
        bench.step(.campaign, on: n2)
        bench.deliver { $0.to != n1 && $0.from != n1 && $0.to != n4 && $0.from != n4 }
        #expect(bench[n2].role.name == .candidate, "n2 and n3 are no majority of four")
        bench.dropWire()
        bench.crash(n4)
        bench.disks[n4] = nil
        bench.start(n4)
        bench.elect(n2)
        bench.settle(n2)
        for node in [n1, n2, n3, n4] {
            #expect(bench[node].changes.isEmpty)
            #expect(bench[node].configuration == Configuration(count: 4))
        }
    }

    // MARK: - Changes that a new leader finishes

    @Test("a new leader ends a joint configuration that it finds in its log")
    func finishesJoint() {
        var bench = TestCluster.led(5)
        bench.change(removing: [n4, n5])
        bench.deliverOnce()
        bench.dropWire()
        #expect(bench[n2].configuration.isJoint)
        bench.crash(n1)
        bench.elect(n2)
        bench.settle(n2)
        #expect(bench[n2].changes.last == "n1,n2,n3")
        #expect(bench[n2].configuration.isSettled)
        #expect(bench[n2].commitIndex == bench[n2].log.lastIndex)
    }

    @Test("a new leader promotes the learners that it finds in its log")
    func finishesPromotion() {
        var bench = TestCluster.led(3)
        bench.join(n4)
        bench.deliver { $0.to != n4 }
        bench.crash(n1)
        bench.elect(n2)
        bench.settle(n2)
        #expect(bench[n2].configuration.voters == [n1, n2, n3, n4])
        #expect(bench[n4].configuration.voters == [n1, n2, n3, n4])
    }

    @Test("a new leader finishes a change only once an entry of its own term is committed")
    func finishesAfterOwnCommit() {
        var bench = TestCluster.led(5, settings: Settings { $0.options.noop = false })
        bench.propose(on: n1)
        bench.settle()
        bench.change(removing: [n4, n5])
        for _ in 1...4 { bench.passDeadline(of: n1) { $0.append?.entries.contains(where: \.endsChange) != true } }
        #expect(bench[n2].commitIndex == LogIndex(2))
        bench.crash(n1)
        bench.elect(n2)
        bench.settle(n2)
        #expect(bench[n2].role.name == .leader)
        #expect(bench[n2].changes == ["n1,n2,n3 with n1,n2,n3,n4,n5"])
        bench.propose(on: n2)
        bench.settle(n2)
        #expect(bench[n2].changes.last == "n1,n2,n3")
    }

    // MARK: - Leadership transfer

    @Test("a leader rejects changes during a leadership transfer, but can transfer leadership during a change")
    func transfers() {
        var bench = TestCluster.led(5)
        bench.step(.transfer(to: n2), on: n1)
        let told = bench.takeWire()
        bench.change(removing: [n5])
        #expect(bench.refusals == [.transferOpen])
        bench.restoreWire(told)
        bench.settle(n2)
        bench.change(removing: [n4, n5], on: n2)
        bench.step(.transfer(to: n3), on: n2)
        bench.deliver()
        #expect(bench[n3].role.name == .leader)
        bench.settle(n3)
        #expect(bench[n3].changes == ["n1,n2,n3 with n1,n2,n3,n4,n5", "n1,n2,n3"])
    }

    @Test("after an abandoned leadership transfer the leader continues an open change by itself")
    func transferGivenUp() {
        var bench = TestCluster.led(5)
        bench.change(removing: [n4, n5])
        bench.step(.transfer(to: n3), on: n1)
        bench.deliver { $0.body != .timeoutNow }
        #expect(bench[n1].commitIndex == LogIndex(2))
        #expect(bench[n1].configuration.isJoint, "nothing is appended while it hands over")
        let start = bench.now
        while bench.now < start + .milliseconds(400) { bench.settle() }
        #expect(bench[n1].changes.last == "n1,n2,n3")
    }
}
