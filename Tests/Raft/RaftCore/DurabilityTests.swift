import RaftCore
import Testing

/// Paper Figure 2, persistent state; thesis §3.8, §10.2.1.
struct DurabilityTests {
    private func slowDisks(_ count: Int, _ change: (inout Settings) -> Void = { _ in }) -> TestCluster {
        var bench = TestCluster(count, settings: Settings(change))
        bench.syncsAtOnce = false
        return bench
    }

    @Test("a voter writes term and vote together, and sends its vote once they are on disk")
    func voteOnDisk() {
        var bench = slowDisks(3)
        bench.inject(.requestVote(), from: n1, to: n2, term: Term(3))
        #expect(bench.wire.isEmpty)
        #expect(bench.unsynced[n2]?.map(\.hardState) == [HardState(term: Term(3), vote: n1)])
        bench.sync(n2)
        #expect(bench.wire.map(\.voteResponse?.isGranted) == [true])
    }

    @Test("a crash before or after a vote is on disk can't make the voter vote twice")
    func crashAroundTheVote() {
        for isSynced in [false, true] {
            var bench = slowDisks(3)
            let request = VoteRequest(poll: .vote, last: .zero, ignoresLeader: false)
            bench.inject(.voteRequest(request), from: n1, to: n2, term: Term(3))
            if isSynced { bench.sync(n2) }
            let promised = bench.takeWire().contains { $0.voteResponse?.isGranted == true }
            bench.restart(n2)
            bench.inject(.voteRequest(request), from: n3, to: n2, term: Term(3))
            bench.sync(n2)
            let promisedAgain = bench.takeWire().contains { $0.voteResponse?.isGranted == true }
            #expect(promised == isSynced)
            #expect(promisedAgain == !isSynced)
        }
    }

    /// The lost disks that `node` has detected.
    private func losses(_ bench: TestCluster, on node: NodeID) -> [NodeID] {
        (bench.observations[node] ?? []).compactMap { if case .diskLost(let lost) = $0 { lost.peer } else { nil } }
    }

    @Test("a node whose disk was silently replaced halts, and no longer counts towards majorities")
    func lostDisk() {
        var bench = TestCluster.led(5)
        bench.propose(on: n1)
        bench.deliver { [n1, n3].contains($0.from) && [n1, n3].contains($0.to) }
        let last = bench[n1].log.lastIndex
        bench.wipe(n3)
        bench.start(n3)
        bench.passDeadline(of: n1) { [n1, n3].contains($0.from) && [n1, n3].contains($0.to) }
        #expect(bench[n3].violation == .diskLost(acknowledged: last, last: .zero))
        #expect(losses(bench, on: n1) == [n3])
        bench.passDeadline(of: n1) { [n1, n2].contains($0.from) && [n1, n2].contains($0.to) }
        #expect(bench[n2].log.last == bench[n1].log.last)
        #expect(bench[n1].commitIndex < last, "it is on two disks of five")
        bench.inject(.requestVote(ignoresLeader: true), from: n2, to: n3, term: Term(9))
        #expect(!bench.wire.contains { $0.from == n3 }, "it has forgotten its votes")
    }

    @Test("a node whose disk was silently replaced also halts when it receives a snapshot")
    func lostDiskBeforeSnapshot() {
        var bench = TestCluster.led(3, settings: Settings { $0.limits.inflightMessagesMax = 1 })
        bench.wipe(n3)
        for _ in 1...3 { bench.replicate(on: n1) }
        bench.takeSnapshot(on: n1)
        bench.loadSnapshot(on: n1)
        bench.deliver()
        bench.start(n3)
        bench.reachDeadline(of: n1)
        let isSnapshot = bench.wire.filter { $0.to == n3 }.allSatisfy { $0.chunk != nil }
        #expect(isSnapshot)
        bench.deliver()
        #expect(bench[n3].violation != nil)
        #expect(losses(bench, on: n1) == [n3])
    }

    @Test("a node that gets its old disk back counts towards majorities again")
    func foundDisk() {
        var bench = TestCluster.led(3)
        let disk = bench.disks[n3]
        bench.wipe(n3)
        bench.start(n3)
        bench.settle()
        #expect(losses(bench, on: n1) == [n3])
        bench.crash(n3)
        bench.disks[n3] = disk
        bench.start(n3)
        bench.crash(n2)
        bench.propose(on: n1)
        bench.settle()
        #expect(bench[n1].commitIndex == bench[n1].log.lastIndex)
    }

    @Test("a disk never holds a later term together with the vote of an earlier one")
    func voteOfItsTerm() {
        var bench = TestCluster(3, disks: [n2: .init(term: 3, vote: n1, terms: [])])
        bench.syncsAtOnce = false
        bench.inject(.appendEntries(), from: n3, to: n2, term: Term(5))
        bench.inject(.requestVote(ignoresLeader: true), from: n1, to: n2, term: Term(6))
        var seen: [HardState?] = []
        while bench.unsynced[n2]?.isEmpty == false {
            bench.sync(n2, count: 1)
            seen.append(bench.disks[n2]?.hardState)
        }
        #expect(seen == [HardState(term: Term(5)), HardState(term: Term(6), vote: n1)])
    }

    @Test("a term is on disk before any entry of that term")
    func termBeforeEntries() {
        var bench = slowDisks(3)
        for (leader, term) in [(n1, 1), (n3, 4), (n1, 6)] as [(NodeID, UInt64)] {
            // The node learns each term from its entries, not from a vote request.
            let entries = [Entry](repeating: Entry(term: Term(term), payload: .noop), count: 2)
            bench.inject(.appendEntries(entries), from: leader, to: n2, term: Term(term))
        }
        var seen: [UInt64] = []
        while bench.unsynced[n2]?.isEmpty == false, let before = bench.disks[n2] {
            bench.sync(n2, count: 1)
            guard let disk = bench.disks[n2], disk.log != before.log else { continue }
            #expect(disk.entries.allSatisfy { $0.term <= disk.hardState.term })
            seen += disk.entries.map(\.term.rawValue)
        }
        #expect(seen == [1, 1, 4, 4, 6, 6])
    }

    @Test("without the rule to persist before replying, a voter can vote twice in a term")
    func persistOff() {
        var bench = slowDisks(3) { $0.rules = .all(without: .persistBeforeReply) }
        let request = VoteRequest(poll: .vote, last: .zero, ignoresLeader: false)
        var grants = 0
        for candidate in [n1, n3] {
            bench.inject(.voteRequest(request), from: candidate, to: n2, term: Term(3))
            grants += bench.takeWire().count { $0.voteResponse?.isGranted == true }
            bench.restart(n2)
        }
        #expect(grants == 2)
    }

    @Test("a candidate counts its own vote and requests others once its term is on disk")
    func ownVote() {
        var bench = slowDisks(3)
        bench.step(.campaign, on: n1)
        #expect(bench[n1].ballot?.granted.isEmpty == true)
        #expect(bench.wire.isEmpty)
        let drawn = bench[n1].deadline
        bench.advance(.milliseconds(100))
        bench.sync(n1)
        #expect(bench[n1].ballot?.granted == [n1])
        #expect(bench.wire.count == 2)
        #expect(bench[n1].deadline != drawn, "the timer starts again after the slow disk, not before")
    }

    @Test("a voter restarts its election timer once its vote is on disk")
    func voterTimer() throws {
        var bench = slowDisks(3)
        bench.inject(.requestVote(), from: n1, to: n2, term: Term(3))
        bench.advance(.milliseconds(140))
        bench.sync(n2)
        let deadline = try #require(bench[n2].deadline)
        #expect(deadline >= bench.now + .milliseconds(150))
    }

    @Test("a follower acknowledges only entries on its disk, also in answer to heartbeats and duplicates")
    func followerAcknowledges() {
        var bench = slowDisks(3)
        let entries = (1...3).map { _ in Entry(term: Term(1), payload: .noop) }
        let full = AppendEntries(previous: .zero, entries: entries, commit: .zero, round: .zero)
        let heartbeat = AppendEntries(
            previous: LogPosition(term: Term(1), index: LogIndex(3)), entries: [], commit: .zero, round: .zero)
        bench.inject(.append(full), from: n1, to: n2, term: Term(1))
        bench.inject(.append(full), from: n1, to: n2, term: Term(1))
        bench.inject(.append(heartbeat), from: n1, to: n2, term: Term(1))
        #expect(bench.takeWire().isEmpty, "not even the term is on disk")
        bench.sync(n2)
        let answers = bench.takeWire().compactMap(\.response?.outcome)
        #expect(answers.contains(.accepted(match: LogIndex(3))))

        let more = AppendEntries(
            previous: LogPosition(term: Term(1), index: LogIndex(3)), entries: entries, commit: .zero, round: .zero)
        bench.inject(.append(more), from: n1, to: n2, term: Term(1))
        #expect(bench.takeWire().isEmpty)
        bench.inject(.append(heartbeat), from: n1, to: n2, term: Term(1))
        #expect(bench.takeWire().compactMap(\.response?.outcome) == [.accepted(match: LogIndex(3))])
        bench.sync(n2)
        #expect(bench.takeWire().compactMap(\.response?.outcome) == [.accepted(match: LogIndex(6))])
    }

    @Test("the leader counts its own copy of an entry only once it is on disk")
    func leaderCounts() {
        var bench = slowDisks(3)
        bench.step(.campaign, on: n1)
        bench.sync(n1)
        for _ in 1...2 {
            bench.deliverOnce { $0.to == n2 }
            bench.sync(n2)
            bench.deliverOnce { $0.to == n1 }
        }
        #expect(bench[n1].role.name == .leader)
        #expect(bench[n1].progress(of: n2)?.match == LogIndex(1))
        #expect(bench[n1].commitIndex == .zero, "one of three has it on disk")
        bench.sync(n1)
        #expect(bench[n1].commitIndex == LogIndex(1))
    }

    @Test("two followers with an entry on disk are enough to commit it, even if the leader's own disk is slow")
    func leaderIsNotNeeded() {
        var bench = slowDisks(3)
        bench.step(.campaign, on: n1)
        bench.sync(n1)
        for _ in 1...2 {
            bench.deliverOnce { $0.to != n1 }
            bench.sync(n2)
            bench.sync(n3)
            bench.deliverOnce { $0.to == n1 }
        }
        #expect(bench[n1].commitIndex == LogIndex(1))
        #expect(bench.disks[n1]?.entries.isEmpty == true)
        bench.restart(n1)
        #expect(bench[n1].currentTerm == Term(1), "it never leads term 1 again, nor uses (1, 1) for another entry")
        #expect(bench[n1].votedFor == n1)
    }

    @Test("a leader that loses an unsynced entry in a crash never reuses its term and index", arguments: [true, false])
    func lostByTheLeader(isKept: Bool) {
        var bench = slowDisks(3) { $0.rules[.persistBeforeReply] = isKept }
        bench.step(.campaign, on: n1)
        if isKept { bench.sync(n1) }
        for _ in 1...2 {
            bench.deliverOnce { $0.to == n2 }
            bench.sync(n2)
            bench.deliverOnce { $0.to == n1 }
        }
        bench.propose([7], on: n1)
        bench.deliverOnce { $0.to == n2 }
        bench.sync(n2)
        #expect(bench.disks[n2]?.entries.last == Entry(term: Term(1), payload: .command([7])))
        bench.crash(n1)
        bench.dropWire()
        bench.syncsAtOnce = true
        bench.start(n1)
        #expect(bench[n1].lastIndex == 0, "its disk never had the entry")
        bench.step(.campaign, on: n1)
        bench.deliver { [$0.from, $0.to].allSatisfy { $0 != n2 } }
        bench.propose([9], on: n1)
        #expect(bench[n1].role.name == .leader, "n3 gave its vote")
        let isReused = bench[n1].log.term(at: LogIndex(2)) == Term(1)
        #expect(isReused == !isKept, "it is the vote on its disk that keeps it from leading term 1 again")
    }

    @Test("an entry that was replaced and appended again is durable only after the last write")
    func backAgain() {
        var bench = slowDisks(3)
        let first = Entry(term: Term(1), payload: .command([1]))
        let second = Entry(term: Term(2), payload: .command([2]))
        bench.inject(.appendEntries([first]), from: n1, to: n2, term: Term(1))
        bench.inject(.appendEntries([second]), from: n3, to: n2, term: Term(2))
        bench.inject(.appendEntries([first]), from: n1, to: n2, term: Term(3))
        #expect(bench.unsynced[n2]?.count == 3)
        bench.sync(n2, count: 1)
        #expect(bench[n2].durableIndex == .zero)
        bench.sync(n2, count: 1)
        #expect(bench[n2].durableIndex == .zero)
        #expect(!bench.wire.contains { $0.response?.outcome == .accepted(match: LogIndex(1)) })
        bench.sync(n2, count: 1)
        #expect(bench[n2].durableIndex == LogIndex(1))
        #expect(bench.wire.contains { $0.response?.outcome == .accepted(match: LogIndex(1)) && $0.to == n1 })
    }

    @Test("stalled disks delay commits, but don't depose the leader")
    func stalledDisk() {
        var bench = TestCluster(3, leader: n1)
        bench.syncsAtOnce = false
        bench.replicate(on: n1)
        for _ in 1...20 { bench.passDeadline(of: n1) }
        #expect(bench[n1].role.name == .leader, "heartbeats are answered for what is on disk")
        #expect(bench[n1].commitIndex == LogIndex(1))
        for node in bench.configuration.voters { bench.sync(node) }
        bench.deliver()
        #expect(bench[n1].commitIndex == LogIndex(2))
    }

    @Test("a node with a wiped disk follows the leader, but has no vote and doesn't count towards majorities")
    func wiped() {
        var bench = TestCluster(3, leader: n1)
        bench.wipe(n2)
        bench.crash(n3)
        bench.start(n2, incarnation: Incarnation(2))
        #expect(!bench[n2].isVoter)
        bench.propose(on: n1)
        bench.passDeadline(of: n1)
        #expect(bench[n2].log == bench[n1].log, "it is brought up to date")
        #expect(bench[n1].commitIndex == LogIndex(1), "but its copy doesn't count")
        bench.inject(.requestVote(last: bench[n1].log.last, ignoresLeader: true), from: n3, to: n2, term: Term(5))
        #expect(bench.takeWire().map(\.voteResponse?.isGranted) == [false])
        bench.reachDeadline(of: n2)
        #expect(bench[n2].role.name == .follower, "nor does it campaign")
    }

    @Test("without the rule to remember identities, a wiped node can vote twice in a term")
    func wipedOff() {
        var bench = TestCluster(3, settings: Settings { $0.rules = .all(without: .rememberIdentity) })
        bench.step(.campaign, on: n1)
        bench.step(.campaign, on: n3)
        bench.deliverOnce { $0.from == n1 && $0.to == n2 }
        let second = bench.wire.filter { $0.from == n3 && $0.to == n2 }
        let votes = bench.wire.filter { $0.from == n2 }
        bench.replaceDisk(of: n2)
        for message in votes + second { bench.step(.message(message), on: message.to) }
        bench.deliver { $0.from == n2 }
        #expect(bench[n1].role.name == .leader)
        #expect(bench[n3].role.name == .leader)
        #expect(bench[n1].currentTerm == bench[n3].currentTerm)
    }
}
