import RaftCore
import Testing

/// Limits on what a slow or dead node can make grow: entries, reads, answers and messages.
struct FlowTests {
    @Test("a leader rejects proposals while its uncommitted entries exceed the size limit")
    func unfinishedEntries() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.limits.unfinishedBytesMax = 100 })
        for _ in 1...4 {
            bench.propose([UInt8](repeating: 1, count: 30), on: n1)
            bench.dropWire()
        }
        #expect(bench.proposal == .overloaded)
        #expect(bench[n1].lastIndex == 4)
        bench.passDeadline(of: n1)
        #expect(bench[n1].commitIndex == LogIndex(4))
        bench.propose(on: n1)
        #expect(bench.proposal == .appended(first: LogPosition(term: Term(1), index: LogIndex(5))))
    }

    @Test("a leader rejects proposals while its own disk lags too far behind, even if the others commit")
    func ownDiskStalls() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.limits.unfinishedBytesMax = 100 })
        bench.syncsAtOnce = false
        for _ in 1...6 {
            bench.replicate([UInt8](repeating: 1, count: 30), on: n1)
            for node in [n2, n3] { bench.sync(node) }
            bench.deliver()
        }
        #expect(bench[n1].commitIndex > LogIndex(1))
        #expect(bench.proposal == .overloaded)
        bench.sync(n1)
        bench.propose(on: n1)
        #expect(bench.proposal != .overloaded)
    }

    @Test("the number of reads that wait for confirmation is limited")
    func waitingReads() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.limits.pendingReadsMax = 2 })
        for id in 1...3 as ClosedRange<ReadID> { bench.step(.read(id), on: n1) }
        #expect(bench.reads == [.overloaded(3)])
        bench.deliver()
        #expect(bench.reads.count == 3)
        bench.step(.read(4), on: n1)
        bench.deliver()
        #expect(bench.reads.last == .ready(4, index: LogIndex(1)))
    }

    @Test("a node with a stalled disk holds a limited number of answers, and drops the oldest")
    func heldAnswers() {
        var bench = TestCluster(3)
        bench.syncsAtOnce = false
        for number in 1...3_000 as ClosedRange<UInt64> {
            let request = VoteRequest(
                poll: .vote, last: LogPosition(term: .zero, index: .zero), ignoresLeader: true)
            bench.inject(.voteRequest(request), from: n1, to: n2, term: Term(number / 1_000 + 1))
        }
        bench.dropWire()
        bench.sync(n2)
        #expect(bench.wire.count == 1_024)
        #expect(bench.wire.last?.voteResponse?.isGranted == true)
    }

    @Test("a follower that never answers gets one window of messages, and then only heartbeats")
    func window() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.limits.inflightMessagesMax = 3 })
        bench.replicate(on: n1)
        for _ in 1...20 { bench.propose(on: n1) }
        #expect(bench.wire.filter { $0.to == n3 }.count == 3)
        bench.deliver { $0.to != n3 && $0.from != n3 }
        for _ in 1...5 {
            bench.reachDeadline(of: n1)
            #expect(bench.wire.filter { $0.to == n3 }.count == 1)
            bench.deliver { $0.to != n3 }
        }
        bench.passDeadline(of: n1)
        #expect(bench[n3].lastIndex == bench[n1].lastIndex)
    }
}
