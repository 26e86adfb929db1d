import ByteCoding
import RaftCore
import Testing

/// n2 runs on several disks in turn, while n1 leads.
struct IncarnationTests {
    private static let second = Incarnation(2)
    private var bench = TestCluster.led(3)

    /// Restarts n2 from a disk, and returns the one that it had.
    @discardableResult
    private mutating func mount(_ disk: TestCluster.Disk?, as incarnation: Incarnation) -> TestCluster.Disk? {
        let before = bench.disks[n2]
        bench.crash(n2)
        bench.disks[n2] = disk
        bench.start(n2, incarnation: incarnation)
        return before
    }

    /// Makes an empty disk the counted one of n2, and returns the first disk.
    private mutating func replaceFirstDisk() -> TestCluster.Disk? {
        let first = mount(nil, as: Self.second)
        bench.settle()
        removeAndAdd()
        return first
    }

    private mutating func removeAndAdd() {
        bench.settleChange(removing: [n2])
        bench.settleChange(adding: [n2])
    }

    /// Whether n1 and n2 can commit a write without n3.
    private mutating func commitsWithoutThird() -> Bool {
        bench.propose(on: n1)
        bench.deliver { $0.to != n3 }
        return bench[n1].commitIndex == bench[n1].log.lastIndex
    }

    @Test("the counted disk works again after an empty one has run", arguments: [0, 3])
    mutating func comesBack(writes: Int) {
        let volume = mount(nil, as: Self.second)
        bench.settle()
        for _ in 0..<writes { bench.replicate(on: n1) }
        mount(volume, as: .first)
        bench.settle()
        #expect(bench[n2].violation == nil)
        let commits = commitsWithoutThird()
        #expect(commits)
    }

    @Test("a late acknowledgement counts only for the disk that has sent it")
    mutating func lateAcknowledgement() {
        let volume = mount(nil, as: Self.second)
        bench.settle()
        bench.crash(n3)
        bench.propose(on: n1)
        bench.deliverOnce()
        let late = bench.takeWire()
        mount(volume, as: .first)
        bench.inject(
            .appendResponse(AppendResponse(outcome: .accepted(match: LogIndex(1)), round: .zero)), from: n2, to: n1,
            term: Term(1))
        bench.dropWire()
        bench.restoreWire(late)
        bench.deliverOnce()
        #expect(late.map(\.response?.outcome) == [.accepted(match: LogIndex(2))])
        #expect(bench[n1].commitIndex == LogIndex(1))
        bench.passDeadline(of: n1)
        #expect(bench[n2].violation == nil)
        #expect(bench[n1].commitIndex == LogIndex(2))
    }

    @Test("an outdated copy halts also after an empty disk, and the right disk then counts without a client's write")
    mutating func staleCopy() throws {
        let copy = bench.disks[n2]
        bench.replicate(on: n1)
        let volume = mount(nil, as: Self.second)
        bench.settle()
        bench.replicate(on: n1)
        mount(copy, as: .first)
        bench.passDeadline(of: n1)
        #expect(bench[n2].violation == .diskLost(acknowledged: LogIndex(2), last: LogIndex(1)))
        mount(volume, as: .first)
        bench.settle()
        let progress = try #require(bench[n1].progress(of: n2))
        #expect(bench[n1].isCounted(progress))
    }

    @Test("a replaced disk doesn't halt, learns that it has no vote, and can be added again")
    mutating func replacedDisk() {
        let first = replaceFirstDisk()
        mount(first, as: .first)
        bench.settle()
        #expect(bench[n2].violation == nil && !bench[n2].isVoter)
        var commits = commitsWithoutThird()
        #expect(!commits)
        bench.settle()
        removeAndAdd()
        commits = commitsWithoutThird()
        #expect(commits && bench[n2].isVoter)
    }

    @Test("a replaced disk that has caught up doesn't campaign, also before it knows the commit index")
    mutating func noCampaign() {
        let first = replaceFirstDisk()
        mount(first, as: .first)
        bench.settle()
        bench.restart(n2)
        bench.step(.campaign, on: n2)
        #expect(bench[n2].role.name == .follower)
    }

    @Test("votes for the counted disk don't elect a replaced one that campaigns in the same term")
    mutating func lateVotes() {
        let first = replaceFirstDisk()
        bench.step(.campaign, on: n2)
        bench.deliverOnce()
        let votes = bench.takeWire()
        mount(first, as: .first)
        bench.step(.campaign, on: n2)
        bench.dropWire()
        bench.restoreWire(votes)
        bench.deliver()
        #expect(votes.map(\.voteResponse?.isGranted) == [true, true] && votes[0].term == bench[n2].currentTerm)
        #expect(bench[n2].role.name == .candidate)
    }

    @Test("an earlier disk that was added again gets the vote of a node that has missed this")
    mutating func addedAgain() {
        bench = TestCluster.led(5)
        let first = replaceFirstDisk()
        bench.crash(n3)
        mount(first, as: .first)
        bench.settle()
        removeAndAdd()
        for node in [n1, n4] { bench.crash(node) }
        bench.start(n3)
        bench.elect(n2)
        #expect(bench[n2].role.name == .leader)
    }

    @Test("a message is equal to its decoded copy, although that names no addressee")
    mutating func decodedCopy() throws {
        bench.propose(on: n1)
        let message = try #require(bench.wire.first)
        #expect(message.addressee == .first)
        #expect(try Message(decoding: message.encoded()) == message)
    }
}
