import RaftCore
import Testing

// How a follower handles a snapshot, and what follows from one.

extension SnapshotTests {
    private func chunk(_ last: LogPosition, bytes: [UInt8] = [7]) -> Message.Body {
        let metadata = SnapshotMetadata(last: last, configuration: Configuration(count: 3))
        let image = MemoryStorage.Snapshot(metadata: metadata, bytes: bytes).image
        return .snapshot(SnapshotChunk(SnapshotPart(image: image, offset: 0, bytes: bytes), round: .zero))
    }

    @Test("a snapshot that matches the log commits its entries and keeps the later ones")
    func keepsSuffix() {
        var bench = TestCluster(3, disks: [n2: .init(term: 2, terms: [1, 1, 2, 2])])
        bench.inject(chunk(LogPosition(term: Term(2), index: LogIndex(3))), from: n1, to: n2, term: Term(2))
        #expect(bench[n2].terms == [1, 1, 2, 2])
        #expect(bench[n2].commitIndex == LogIndex(3))
        #expect(bench.wire.compactMap(\.response?.outcome) == [.accepted(match: LogIndex(3))])
    }

    @Test("a snapshot that conflicts with the log replaces all of it")
    func discardsConflict() {
        var bench = TestCluster(3, disks: [n2: .init(term: 2, terms: [1, 1, 1, 1])])
        bench.inject(chunk(LogPosition(term: Term(2), index: LogIndex(3))), from: n1, to: n2, term: Term(2))
        #expect(bench[n2].terms.isEmpty)
        #expect(bench[n2].log.last == LogPosition(term: Term(2), index: LogIndex(3)))
        #expect(bench.wire.compactMap(\.response?.outcome) == [.accepted(match: LogIndex(3))])
    }

    @Test("a snapshot that is older than the commit index changes nothing, and is answered like an append")
    func ignoresOld() {
        var bench = sending(settings: Settings())
        bench.deliver()
        bench.replicate([9], on: n1)
        let before = bench[n3].log
        bench.inject(chunk(LogPosition(term: Term(1), index: LogIndex(4))), from: n1, to: n3, term: Term(1))
        #expect(bench[n3].log == before)
        #expect(bench[n3].commitIndex == LogIndex(7))
        #expect(bench.wire.compactMap(\.response?.outcome).count == 1)
    }

    @Test("a transfer ends when the follower acknowledges the snapshot's last entry")
    func endsByAppendResponse() {
        var bench = sending()
        bench.dropWire()
        let has = AppendResponse(outcome: .accepted(match: LogIndex(7)), round: .zero)
        bench.inject(.appendResponse(has), from: n3, to: n1, term: Term(1))
        #expect(bench[n1].progress(of: n3)?.installing == nil)
        #expect(bench[n1].progress(of: n3)?.isProbing == false)
        #expect(bench[n1].progress(of: n3)?.next == LogIndex(8))
    }

    @Test("after compaction a voter compares a candidate's log with its snapshot's last entry")
    func freshness() {
        var bench = behind()
        let request = VoteRequest(
            poll: .vote, last: LogPosition(term: Term(1), index: LogIndex(6)), ignoresLeader: true)
        bench.inject(.voteRequest(request), from: n3, to: n1, term: Term(5))
        #expect(bench.wire.compactMap(\.voteResponse).map(\.isGranted) == [false])
        #expect(bench[n1].log.last == LogPosition(term: Term(1), index: LogIndex(7)))
    }

    @Test("a follower skips the compacted part of late entries and appends the rest")
    func lateEntries() {
        var bench = behind()
        bench.takeSnapshot(on: n2)
        let term = Term(1)
        let entries = (5...8).map { Entry(term: term, payload: .command([UInt8($0)])) }
        let append = AppendEntries(
            previous: LogPosition(term: term, index: LogIndex(4)), entries: entries, commit: .zero, round: .zero)
        bench.inject(.append(append), from: n1, to: n2, term: term)
        #expect(bench[n2].lastIndex == 8)
        let late = AppendEntries(
            previous: LogPosition(term: term, index: LogIndex(2)), entries: Array(entries.prefix(1)), commit: .zero,
            round: .zero)
        bench.inject(.append(late), from: n1, to: n2, term: term)
        #expect(bench[n2].lastIndex == 8)
        #expect(bench.wire.compactMap(\.response?.outcome).last == .accepted(match: LogIndex(8)))
    }

    @Test("a restarted node has committed everything that its snapshot includes")
    func startsFromSnapshot() {
        var bench = behind(keeping: 2)
        bench.restart(n1)
        #expect(bench[n1].commitIndex == LogIndex(7))
        #expect(bench[n1].log.base.index == LogIndex(5))
        #expect(bench[n1].lastIndex == 7)
    }

    @Test("a node's own snapshot changes nothing if a newer one from the leader is installed")
    func overtaken() {
        var bench = sending(settings: Settings())
        bench.deliver()
        let metadata = SnapshotMetadata(
            last: LogPosition(term: Term(1), index: LogIndex(3)), configuration: Configuration(count: 3))
        bench.step(.snapshotTaken(metadata, keeping: 0), on: n3)
        #expect(bench[n3].snapshot?.last.index == LogIndex(7))
    }

    @Test("a snapshot from a leader of an earlier term is answered with the current term")
    func earlierTerm() {
        var bench = TestCluster(3, leader: n1)
        bench.elect(n2)
        bench.inject(chunk(LogPosition(term: Term(1), index: LogIndex(3))), from: n1, to: n3, term: Term(1))
        #expect(bench.wire.map(\.term) == [Term(2)])
        #expect(bench[n3].snapshot == nil)
    }
}
