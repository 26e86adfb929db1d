import RaftCore
import Testing

/// A node finds the cluster's members in its log and in the snapshot that replaces the log's beginning (paper §7,
/// thesis §5.1).
struct ConfigurationHistoryTests {
    @Test("a snapshot includes the members as of its last entry, not those of a later change")
    func asOfItsIndex() {
        var bench = TestCluster.led(3)
        bench.change(removing: [n3])
        bench.dropWire()
        #expect(bench[n1].configuration.voters == [n1, n2])
        bench.takeSnapshot(on: n1)
        #expect(bench.disks[n1]?.snapshot?.metadata.configuration == Configuration(count: 3))
        #expect(bench[n1].configuration.voters == [n1, n2])
        #expect(bench[n1].changes == ["n1,n2"])
    }

    @Test("truncating a change restores the members in the snapshot")
    func truncatedToSnapshot() {
        var bench = TestCluster.led(4)
        bench.settleChange(removing: [n4])
        bench.takeSnapshot(on: n1)
        bench.change(removing: [n3])
        bench.dropWire()
        #expect(bench[n1].configuration.voters == [n1, n2])
        bench.elect(n2)
        bench.settle(n2)
        #expect(bench[n1].configuration.voters == [n1, n2, n3])
        #expect(bench[n1].changes.isEmpty)
    }

    @Test("a follower that installs a snapshot adopts its members, whatever its own log says")
    func installed() {
        var bench = TestCluster.led(4)
        bench.crash(n3)
        bench.settleChange(removing: [n4])
        bench.propose(on: n1)
        bench.settle()
        bench.takeSnapshot(on: n1)
        bench.start(n3)
        bench.settle()
        bench.loadSnapshot(on: n1)
        bench.settle()
        #expect(bench[n3].snapshot?.last.index == LogIndex(3))
        #expect(bench[n3].configuration.voters == [n1, n2, n3])
        bench.restart(n3)
        #expect(bench[n3].configuration.voters == [n1, n2, n3])
    }

    @Test(
        "a restarted node has the members from its snapshot and from the entries after it",
        arguments: [0, 1, 2, 3, 100])
    func restarts(keeping count: Int) {
        var bench = TestCluster.led(5)
        bench.settleChange(removing: [n5])
        bench.settleChange(removing: [n4])
        bench.propose(on: n1)
        bench.settle()
        bench.takeSnapshot(on: n1, keeping: count)
        bench.restart(n1)
        #expect(bench[n1].log.base.index.rawValue == UInt64(max(0, 4 - count)))
        #expect(bench[n1].configuration.voters == [n1, n2, n3])
        #expect(bench[n1].configuration(at: LogIndex(4)).voters == [n1, n2, n3])
        bench.elect(n1)
        bench.settle()
        bench.change(removing: [n3])
        bench.dropWire()
        bench.restart(n1)
        #expect(bench[n1].configuration.voters == [n1, n2])
        bench.elect(n2)
        bench.settle(n2)
        #expect(bench[n1].configuration.voters == [n1, n2, n3], "the last change was not committed")
        #expect(bench[n1].log.last == bench[n2].log.last)
    }

    @Test("the configuration at an index is that of the last change up to it")
    func asOf() {
        var bench = TestCluster.led(4)
        bench.settleChange(removing: [n4])
        bench.propose(on: n1)
        bench.settle()
        bench.settleChange(removing: [n3])
        let voters = (0...4).map { bench[n1].configuration(at: LogIndex($0)).voters.count }
        #expect(voters == [4, 4, 3, 3, 2])
    }

    @Test("a new node learns from the replicated log that it is a voter")
    func joins() {
        var bench = TestCluster.led(3)
        bench.takeSnapshot(on: n1)
        bench.start(n4)
        #expect(!bench[n4].configuration.contains(n4))
        bench.settleChange(adding: [n4])
        bench.loadSnapshot(on: n1)
        bench.settle()
        #expect(bench[n4].isVoter)
        bench.restart(n4)
        #expect(bench[n4].isVoter)
    }
}
