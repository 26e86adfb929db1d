import TestSupport
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import RaftReplica

/// Snapshots of a node's state machine: its store and its clients' sessions (paper §7, thesis §6.3).
struct SnapshotTests {
    private func settings(every: Int?, trailing: Int = 0) -> Settings {
        var settings = Settings()
        settings.compaction.every = every
        settings.compaction.trailing = trailing
        return settings
    }

    @Test("a node takes a snapshot after the configured number of entries, and keeps the trailing ones")
    func automatic() {
        var bench = NodeBench(3, leader: n1, settings: settings(every: 5, trailing: 2))
        for number in 1...4 as ClosedRange<UInt64> { _ = bench.perform(.increment(key: [1], by: 1), sequence: number) }
        #expect(bench[n1].raft.snapshot?.last.index == LogIndex(5))
        #expect(bench[n1].raft.log.base.index == LogIndex(3))
        for number in 5...20 as ClosedRange<UInt64> { _ = bench.perform(.increment(key: [1], by: 1), sequence: number) }
        #expect(bench.nodes.values.allSatisfy { $0.raft.log.count <= 7 })
    }

    @Test("a log with many bytes is compacted even if it has few entries")
    func heavy() {
        var settings = settings(every: 1_000, trailing: 1_000)
        (settings.compaction.bytesMax, settings.compaction.trailingBytesMax) = (5_000, 1_200)
        var bench = NodeBench(3, leader: n1, settings: settings)
        let value = Bytes(repeating: 7, count: 500)
        for number in 1...50 as ClosedRange<UInt64> {
            _ = bench.perform(.set(key: [1], value: value), sequence: number)
            for log in bench.nodes.values.map(\.raft.log) {
                #expect(log.weight(after: .zero, upTo: log.lastIndex) < 7_000)
            }
        }
        #expect(bench.nodes.values.allSatisfy { $0.raft.snapshot != nil && $0.raft.log.count > 0 })
    }

    @Test("a large store is written again only after the log has grown to more than twice its size")
    func largeStore() {
        var settings = settings(every: 1_000)
        settings.compaction.bytesMax = 100
        var bench = NodeBench(1, leader: n1, settings: settings)
        _ = bench.perform(.set(key: [1], value: Bytes(repeating: 7, count: 1_000)), sequence: 1)
        #expect(bench[n1].raft.snapshot == nil)
        _ = bench.perform(.set(key: [1], value: Bytes(repeating: 7, count: 1_000)), sequence: 2)
        #expect(bench[n1].raft.snapshot?.last.index == LogIndex(3))
    }

    @Test("a node reports a snapshot that is too large, and retries only after as many entries again")
    func tooLarge() {
        var bench = NodeBench(3, settings: settings(every: 5))
        bench.writesSnapshotsAtOnce = false
        bench.elect(n1)
        for number in 1...6 as ClosedRange<UInt64> { _ = bench.perform(.increment(key: [1], by: 1), sequence: number) }
        let last = bench.drafts[n1]?.metadata.last
        #expect(last?.index == LogIndex(5))
        bench.step(.snapshotWritten(.tooLarge(2_000_000_000)), on: n1)
        let told = bench.events.contains {
            guard case .node(n1, _, .snapshot(let step)) = $0.kind else { return false }
            return step.stage == .tooLarge && step.size == 2_000_000_000 && step.last == last
        }
        #expect(told)
        #expect(bench[n1].raft.snapshot == nil && bench[n1].writing == nil)
        for number in 7...8 as ClosedRange<UInt64> { _ = bench.perform(.increment(key: [1], by: 1), sequence: number) }
        #expect(bench[n1].writing == nil)
        _ = bench.perform(.increment(key: [1], by: 1), sequence: 9)
        #expect(bench[n1].writing?.metadata.last.index == LogIndex(10))
    }

    @Test("a leader with a full store rejects writes that would grow it, but serves reads and deletions")
    func fullStore() {
        let configuration = Configuration(count: 1)
        var node = Node(
            raft: Raft(
                id: n1, configuration: configuration, settings: Settings(), hardState: HardState(), log: Log(),
                snapshot: nil, seed: 1, now: .zero), machine: StateMachine())
        func handle(_ input: NodeInput) -> [Reply] {
            var effects = Effects()
            node.handle(input, at: .zero, into: &effects)
            return effects.replies + (effects.write.map { handle(.raft(.durable($0.number))) } ?? [])
        }
        _ = handle(.raft(.campaign))
        let value = Bytes(repeating: 1, count: Operation.bytesMax - 4)
        let keys = (0..<UInt32(Store.bytesMax / Operation.bytesMax)).map { number in
            withUnsafeBytes(of: number.bigEndian) { Bytes($0) }
        }
        for key in keys { _ = node.machine.apply(SessionCommand(.set(key: key, value: value))) }
        #expect(node.machine.store.bytes == Store.bytesMax)
        func ask(_ kind: ClientRequest.Kind) -> ClientResult? {
            handle(.requests([ClientRequest(id: 1, kind: kind)])).first?.result
        }
        #expect(ask(.write(SessionCommand(.set(key: "x".bytes, value: [])))) == .refused(.full))
        #expect(ask(.write(SessionCommand(.increment(key: "x".bytes, by: 1)))) == .refused(.full))
        #expect(ask(.read(.get(key: keys[0], .readindex))) == .value(value))
        #expect(ask(.write(SessionCommand(.delete(key: keys[0])))) == .ok)
        #expect(ask(.write(SessionCommand(.set(key: "x".bytes, value: [])))) == .ok)
    }

    @Test("a node appends, applies and answers while it writes a snapshot")
    func goesOn() {
        var bench = NodeBench(3, settings: settings(every: nil))
        bench.writesSnapshotsAtOnce = false
        bench.elect(n1)
        _ = bench.perform(.increment(key: [1], by: 1), sequence: 1)
        bench.step(.takeSnapshot, on: n1)
        #expect(bench.perform(.increment(key: [1], by: 1), sequence: 2) == .value("2".bytes))
        #expect(bench[n1].applied == LogIndex(3))
        bench.finishSnapshot(on: n1)
        #expect(bench[n1].raft.snapshot?.last.index == LogIndex(2))
        #expect(bench[n1].raft.log.count == 1)
        bench.crash(n1)
        bench.start(n1)
        #expect(bench[n1].applied == LogIndex(2))
        #expect(bench[n1].machine.store[[1]] == "1".bytes)
    }

    @Test("a node that installs a snapshot has the leader's store and sessions, and applies no write twice")
    func restores() {
        var bench = NodeBench(3, settings: settings(every: nil))
        bench.crash(n3)
        bench.elect(n1)
        _ = bench.perform(.increment(key: [1], by: 1), as: "a", sequence: 1)
        bench.step(.takeSnapshot, on: n1)
        bench.start(n3)
        bench.passDeadline(of: n1)
        #expect(bench[n3].machine == bench[n1].machine)
        bench.elect(n3)
        #expect(bench.perform(.increment(key: [1], by: 1), as: "a", sequence: 1) == .value("1".bytes))
        #expect(bench[n3].machine.store[[1]] == "1".bytes)
    }

    @Test("after a restart from a snapshot the store is complete, and reads wait until it is current")
    func readsAfterStart() {
        var bench = NodeBench(3, leader: n1, settings: settings(every: nil))
        _ = bench.perform(.set(key: [1], value: [2]), sequence: 1)
        bench.passDeadline(of: n1)
        for node in [n1, n2, n3] { bench.step(.takeSnapshot, on: node) }
        for node in [n1, n2, n3] { bench.crash(node) }
        for node in [n1, n2, n3] { bench.start(node) }
        let early = bench.ask(.read(.get(key: [1], .local)), on: n2)
        #expect(bench.replies[early]?.result == .value([2]))
        bench.elect(n2)
        let read = bench.ask(.read(.get(key: [1], .readindex)), on: n2)
        bench.deliver()
        #expect(bench.replies[read]?.result == .value([2]))
    }

    @Test("a snapshot includes the members as of its last entry, not the current ones")
    func members() {
        var bench = NodeBench(3, leader: n1, settings: settings(every: nil))
        bench.step(.changeMembers(adding: [], removing: [n3]), on: n1)
        bench.dropWire()
        bench.step(.takeSnapshot, on: n1)
        #expect(bench[n1].raft.configuration.voters == [n1, n2])
        #expect(bench.disks[n1]?.snapshot?.metadata.configuration == Configuration(count: 3))
    }

    @Test("a second snapshot of the same state does nothing")
    func nothingNew() {
        var bench = NodeBench(1, leader: n1, settings: settings(every: nil))
        bench.step(.takeSnapshot, on: n1)
        let count = bench.events.count
        bench.step(.takeSnapshot, on: n1)
        #expect(bench.events.count == count)
    }

    @Test("the state follows a snapshot: the log's beginning, the snapshot's index and the store")
    func clusterState() {
        var bench = NodeBench(3, settings: settings(every: nil))
        bench.crash(n3)
        bench.elect(n1)
        for number in 1...3 as ClosedRange<UInt64> {
            _ = bench.perform(.set(key: [1], value: [UInt8(number)]), sequence: number)
        }
        bench.step(.takeSnapshot, on: n1)
        #expect(bench.clusterState[n1]?.log.base.index == LogIndex(4))
        bench.start(n3)
        bench.passDeadline(of: n1)
        #expect(bench.clusterState[n3]?.snapshot?.index == LogIndex(4))
        #expect(bench.clusterState[n3]?.store.count == 1)
        #expect(bench.clusterState[n3]?.store[[1]] == [3])
        _ = bench.perform(.set(key: [1], value: [9]), sequence: 4)
        for node in [n1, n3] {
            #expect(bench.clusterState[node]?.log.last == bench[node].raft.log.lastIndex)
            #expect(bench.clusterState[node]?.log.base == bench[node].raft.log.base)
        }
    }
}
