import RaftCore
import Testing

/// Messages with numbers that no real cluster reaches, from a broken or hostile member.
struct ForgedNumberTests {
    private static let last = Term(NumberBound.max)

    @Test(
        "after messages with the highest possible term, the cluster still elects a leader and commits",
        arguments: [
            .requestVote(ignoresLeader: true),
            .voteResponse(VoteResponse(poll: .vote, isGranted: false)),
            .appendEntries(),
            .appendResponse(AppendResponse(outcome: .accepted(match: .zero), round: .zero)),
            .timeoutNow, .readIndexRequest(ReadIndexRequest(context: 1)),
        ] as [Message.Body])
    func terms(body: Message.Body) {
        var bench = TestCluster.led(3)
        for _ in 1...3 { bench.inject(body, from: n3, to: n1, term: Self.last) }
        // A connection drops messages with larger numbers.
        for _ in 1...8 where bench[n2].role.name != .leader {
            bench.step(.campaign, on: n2)
            bench.deliver { $0.term <= Self.last }
        }
        #expect(bench[n2].role.name == .leader)
        bench.propose([7], on: n2)
        bench.deliver { $0.term <= Self.last }
        #expect(bench[n2].commitIndex == bench[n2].log.lastIndex)
        #expect(bench[n2].currentTerm.rawValue < NumberBound.max / 1_000)
    }

    @Test("a follower ignores a snapshot with an impossibly high index")
    func indices() {
        var bench = TestCluster.led(3)
        let metadata = SnapshotMetadata(
            last: LogPosition(term: Term(1), index: LogIndex(NumberBound.max)), configuration: bench.configuration)
        let image = MemoryStorage.Snapshot(metadata: metadata, bytes: [1]).image
        let chunk = SnapshotChunk(SnapshotPart(image: image, offset: 0, bytes: [1]), round: .zero)
        bench.inject(.snapshot(chunk), from: n1, to: n2, term: Term(1))
        bench.propose([7], on: n1)
        bench.settle()
        #expect(bench[n2].lastIndex == 2)
        #expect(bench[n2].commitIndex == bench[n1].commitIndex)
    }

    @Test("an answer to a round that the leader hasn't started confirms no read")
    func rounds() {
        var bench = TestCluster.led(5)
        let response = AppendResponse(outcome: .accepted(match: .zero), round: ReadRound(rawValue: NumberBound.max))
        bench.inject(.appendResponse(response), from: n2, to: n1, term: Term(1))
        bench.step(.read(1), on: n1)
        bench.deliver { $0.from == n3 || $0.to == n3 }
        #expect(bench.reads.isEmpty, "only n1 and n3 know that n1 still leads")
        bench.passDeadline(of: n1)
        #expect(bench.reads.count == 1)
    }
}
