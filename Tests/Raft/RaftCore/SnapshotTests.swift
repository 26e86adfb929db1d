import RaftCore
import Testing

/// Log compaction and InstallSnapshot (paper §7).
struct SnapshotTests {
    static let smallParts = Settings { $0.limits.bytesPerChunkMax = 3 }

    /// Three nodes. n1 leads, has committed `count` commands and has a snapshot of them. n3 was down and has an empty
    /// log.
    func behind(_ count: Int = 6, keeping: Int = 0, settings: Settings = Self.smallParts) -> TestCluster {
        var bench = TestCluster(3, settings: settings)
        bench.crash(n3)
        bench.elect(n1)
        for number in 1...count { bench.replicate([UInt8(number)], on: n1) }
        bench.takeSnapshot(on: n1, keeping: keeping)
        bench.start(n3)
        return bench
    }

    /// The same, after n1 has opened its snapshot for n3 and sent the first part.
    func sending(settings: Settings = Self.smallParts) -> TestCluster {
        var bench = behind(settings: settings)
        bench.passDeadline(of: n1)
        bench.loadSnapshot(on: n1)
        return bench
    }

    @Test("compaction removes the entries that the snapshot includes, except the configured number of trailing ones")
    func compacts() {
        #expect(behind()[n1].log.count == 0)
        let kept = behind(keeping: 2)[n1]
        #expect(kept.log.base.index == LogIndex(5))
        #expect(kept.log.count == 2)
        #expect(kept.snapshot?.last == LogPosition(term: Term(1), index: LogIndex(7)))
    }

    @Test("a follower that needs compacted entries gets the snapshot in parts, one at a time, and then entries")
    func installs() {
        var bench = behind()
        bench.passDeadline(of: n1)
        #expect(bench.wantsSnapshot == [n1])
        bench.loadSnapshot(on: n1)
        #expect(bench.wire.compactMap(\.chunk).map(\.bytes.count) == [3])
        bench.deliver()
        #expect(bench[n3].snapshot?.last.index == LogIndex(7))
        #expect(bench[n3].commitIndex == LogIndex(7))
        #expect(bench.disks[n3]?.snapshot?.bytes == [0, 1, 2, 3, 4, 5, 6])
        #expect(bench[n1].progress(of: n3)?.match == LogIndex(7))
        bench.replicate([9], on: n1)
        #expect(bench[n3].terms == [1])
        #expect(bench.disks[n3]?.log.base.index == LogIndex(7))
    }

    @Test("a follower that lacks few entries gets the trailing ones instead of a snapshot")
    func trailing() {
        var bench = TestCluster(3, leader: n1)
        bench.replicate([1], on: n1)
        bench.propose([2], on: n1)
        bench.deliver { $0.to != n3 }
        bench.takeSnapshot(on: n1, keeping: 1)
        bench.passDeadline(of: n1)
        #expect(bench.wantsSnapshot.isEmpty)
        #expect(bench[n3].lastIndex == 3)
    }

    @Test("a lost part is sent again after the follower reports how much it has")
    func resumes() {
        var bench = sending()
        bench.deliverOnce()
        bench.deliverOnce()
        #expect(bench.wire.compactMap(\.chunk).map(\.offset) == [3])
        bench.dropWire()
        bench.reachDeadline(of: n1)
        let question = bench.wire.first { $0.to == n3 }
        #expect(question?.chunk?.bytes == [])
        bench.deliverOnce()
        #expect(bench.wire.compactMap(\.snapshotResponse).map(\.received) == [3])
        bench.deliverOnce()
        #expect(bench.wire.compactMap(\.chunk).map(\.offset) == [3])
        bench.deliver()
        #expect(bench[n3].commitIndex == LogIndex(7))
    }

    @Test("each part is sent once, even if a round trip takes several heartbeats")
    func slowLink() {
        var bench = sending()
        var underWay: [[Message]] = [[]]
        var parts: [Int] = []
        for _ in 1...60 {
            bench.reachDeadline(of: n1)
            parts += bench.wire.compactMap(\.chunk).filter { !$0.bytes.isEmpty }.map(\.offset)
            underWay.append(bench.wire)
            bench.dropWire()
            bench.restoreWire(underWay.removeFirst())
            bench.deliverOnce()
        }
        #expect(parts == [0, 3, 6])
        #expect(bench[n3].commitIndex == LogIndex(7))
    }

    @Test("a duplicated answer doesn't trigger a second part")
    func duplicates() {
        var bench = sending()
        bench.deliverOnce()
        let answer = bench.wire
        bench.deliverOnce()
        bench.restoreWire(answer)
        bench.deliverOnce { $0.snapshotResponse != nil }
        #expect(bench.wire.compactMap(\.chunk).count == 1)
    }

    @Test("after a restart of the follower a transfer resumes where it stopped, if the file is the same")
    func continuesAfterRestart() {
        var bench = sending()
        for _ in 1...4 { bench.deliverOnce() }
        #expect(bench[n1].progress(of: n3)?.installing?.received == 6)
        bench.restart(n3)
        bench.dropWire()
        bench.reachDeadline(of: n1)
        bench.deliverOnce()
        #expect(bench.wire.compactMap(\.snapshotResponse).last?.received == 6)
        bench.deliver()
        #expect(bench.disks[n3]?.snapshot?.bytes == [0, 1, 2, 3, 4, 5, 6])
    }

    @Test("a transfer starts over if the file has other bytes, even with the same entries and size")
    func otherFile() {
        var bench = sending()
        for _ in 1...4 { bench.deliverOnce() }
        bench.dropWire()
        bench.takeSnapshot(on: n2)
        bench.disks[n2]?.snapshot?.bytes.reverse()
        bench.elect(n2)
        bench.passDeadline(of: n2)
        bench.loadSnapshot(on: n2)
        bench.settle(n2)
        #expect(bench.disks[n3]?.snapshot?.bytes == [6, 5, 4, 3, 2, 1, 0])
    }

    @Test("a follower that is storing a part still answers its leader, and gets no further part")
    func slowStore() {
        var bench = behind()
        bench.passDeadline(of: n1)
        bench.storesParts = false
        bench.loadSnapshot(on: n1)
        bench.deliver()
        for _ in 1...3 {
            bench.reachDeadline(of: n1)
            bench.deliverOnce()
            #expect(bench.wire.compactMap(\.snapshotResponse).map(\.isStoring) == [true])
            bench.deliverOnce()
            #expect(bench.wire.compactMap(\.chunk).allSatisfy { $0.bytes.isEmpty })
        }
        bench.storesParts = true
        bench.performWaitingTasks()
        bench.deliver()
        #expect(bench[n3].commitIndex == LogIndex(7))
    }

    @Test("while the leader reads a part from disk, further answers don't make it read another")
    func slowRead() {
        var bench = sending()
        bench.deliverOnce()
        bench.readsParts = false
        bench.deliver()
        for _ in 1...5 { bench.passDeadline(of: n1) }
        #expect(bench.waitingTasks == 1)
        bench.readsParts = true
        bench.performWaitingTasks()
        bench.deliver()
        #expect(bench[n3].commitIndex == LogIndex(7))
    }

    @Test("a follower discards a partial snapshot once its log continues without it, but not while it is in use")
    func discardsParts() {
        var bench = sending()
        bench.deliverOnce()
        bench.storesParts = false
        bench.deliverOnce()
        bench.deliverOnce()
        bench.dropWire()
        let entries = (1...7).map { _ in Entry(term: Term(2), payload: .noop) }
        let append = AppendEntries(previous: .zero, entries: entries, commit: .zero, round: .zero)
        bench.inject(.append(append), from: n2, to: n3, term: Term(2))
        #expect(bench.disks[n3]?.receivedBytes == [0, 1, 2])
        bench.storesParts = true
        bench.performWaitingTasks()
        #expect(bench.disks[n3]?.receivedBytes == [])
        #expect(bench[n3].lastIndex == 7)
    }

    @Test("the leader closes its snapshot when no follower needs it any more, or when it steps down")
    func closes() {
        var bench = sending()
        #expect(bench.openSnapshots == [n1])
        var deposed = bench
        bench.deliver()
        #expect(bench.openSnapshots.isEmpty)
        deposed.elect(n2)
        #expect(deposed.openSnapshots.isEmpty)
    }

    @Test("a follower that dies during a transfer doesn't block commits, and gets only heartbeats")
    func deadFollower() {
        var bench = sending()
        bench.crash(n3)
        for _ in 1...3 {
            bench.propose(on: n1)
            bench.reachDeadline(of: n1)
            #expect(bench.wire.filter { $0.to == n3 }.allSatisfy { $0.chunk?.bytes.isEmpty == true })
            bench.deliver()
        }
        #expect(bench[n1].commitIndex == LogIndex(10))
    }

    @Test("a new leader starts its own transfer")
    func leaderChanges() {
        var bench = sending()
        for _ in 1...2 { bench.deliverOnce() }
        bench.dropWire()
        bench.takeSnapshot(on: n2)
        bench.elect(n2)
        bench.passDeadline(of: n1)
        bench.passDeadline(of: n2)
        bench.loadSnapshot(on: n2)
        bench.deliver()
        #expect(bench[n3].commitIndex == bench[n2].commitIndex)
    }

    @Test("a newer snapshot doesn't compact the entries that a slow transfer needs, up to a size limit")
    func transferKeepsEntries() {
        for (weightMax, base) in [(1_000, 7), (40, 9), (0, 10)] as [(Int, UInt64)] {
            var bench = behind(settings: Settings { $0.compaction.transferBytesMax = weightMax })
            bench.passDeadline(of: n1)
            bench.storesParts = false
            bench.loadSnapshot(on: n1)
            bench.deliver()
            for _ in 1...3 { bench.replicate([1, 2, 3, 4], on: n1) }
            bench.takeSnapshot(on: n1, keeping: weightMax == 40 ? 1 : 0)
            #expect(bench[n1].log.base.index == LogIndex(base), "\(weightMax)")
        }
    }

    @Test("a follower acknowledges an installed snapshot only once it is on disk")
    func durableFirst() {
        var bench = behind(settings: Settings())
        bench.passDeadline(of: n1)
        bench.syncsAtOnce = false
        bench.loadSnapshot(on: n1)
        bench.deliver()
        #expect(bench[n3].commitIndex == LogIndex(7))
        #expect(bench[n1].progress(of: n3)?.match == .zero)
        bench.passDeadline(of: n1)
        #expect(bench[n1].progress(of: n3)?.match == .zero)
        bench.sync(n3)
        bench.deliver()
        #expect(bench[n1].progress(of: n3)?.match == LogIndex(7))
    }
}
