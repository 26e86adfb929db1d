import RaftCore
import Testing

/// Invariants that every node checks. A node halts when one is broken.
struct InvariantTests {
    /// n1 with a log on disk that no correct node can have written.
    private func bench(_ terms: [UInt64], _ change: (inout Settings) -> Void = { _ in }) -> TestCluster {
        TestCluster(3, settings: Settings(change), disks: [n1: .init(term: 3, terms: terms)])
    }

    @Test("every step checks the cheap invariants, and halts the node if one is broken")
    func everyStep() {
        var bench = bench([1, 4])
        bench.reachDeadline(of: n1)
        #expect(bench[n1].violation != nil, "an entry is of a later term than the server")
        #expect(bench.wire.isEmpty)
        bench.reachDeadline(of: n1)
        #expect(bench.wire.isEmpty)
    }

    @Test("a step that halts the node answers no reads, and requests no work with snapshot files")
    func discardedOutput() throws {
        var reader = bench([1, 4])
        reader.step(.read(7), on: n1)
        #expect(reader[n1].violation != nil)
        #expect(reader.reads.isEmpty)

        var follower = bench([1, 4])
        follower.storesParts = false
        let heartbeat = AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero)
        follower.inject(.append(heartbeat), from: n2, to: n1, term: Term(3))
        #expect(follower[n1].violation != nil)
        #expect(follower.waitingTasks == 0)

        var leader = TestCluster.led(3)
        leader.step(.read(7), on: n1)
        let round = try #require(leader.wire.first?.append?.round)
        let impossible = AppendResponse(outcome: .accepted(match: LogIndex(99)), round: round)
        leader.inject(.appendResponse(impossible), from: n2, to: n1, term: leader[n1].currentTerm)
        #expect(leader[n1].violation != nil)
        #expect(leader.reads.isEmpty)
    }

    @Test("a check of the whole log halts a node whose terms decrease, unless the rule that prevents it is off")
    func wholeLog() {
        for (isKept, isHalted) in [(true, true), (false, false)] {
            var bench = bench([1, 3, 2, 3]) { $0.rules[.truncateWholeTail] = isKept }
            bench.step(.check, on: n1)
            #expect((bench[n1].violation != nil) == isHalted)
        }
    }
}
