import RaftCore
import Testing

/// Paper §8; thesis §6.4.
struct ReadTests {
    @Test("a read waits until a majority confirms the leader, and uses the commit index from its start")
    func readIndex() {
        var bench = TestCluster(3, leader: n1)
        bench.step(.read(7), on: n1)
        #expect(bench.reads.isEmpty)
        bench.deliverOnce { $0.to == n2 }
        bench.deliverOnce { $0.to == n1 }
        #expect(bench.reads == [.ready(7, index: LogIndex(1))])
    }

    @Test("a node that knows no leader rejects a read")
    func refused() {
        var bench = TestCluster(3)
        bench.step(.read(7), on: n2)
        #expect(bench.reads == [.rejected(7, leader: nil)])
    }

    @Test("a read round emits events when it starts, and for each answer until a majority has confirmed it")
    func roundIsTold() {
        var bench = TestCluster(5, leader: n1)
        bench.clearObservations()
        bench.step(.read(7), on: n1)
        bench.step(.read(8), on: n1)
        bench.deliver()
        let steps = (bench.observations[n1] ?? []).compactMap { observation -> ReadRoundStep? in
            if case .readRound(let step) = observation { step } else { nil }
        }
        #expect(steps.map(\.round.rawValue) == [1, 1, 1, 2, 2, 2])
        #expect(steps.map { $0.confirmedBy.count } == [1, 2, 3, 1, 2, 3])
        #expect(steps.map(\.isConfirmed) == [false, false, true, false, false, true])
        #expect(steps.map(\.peer) == [nil, n2, n3, nil, n2, n3])
        #expect(steps.map(\.confirmedBy).first == [n1])
        #expect(steps.allSatisfy { $0.voters == 5 })
    }

    @Test("a read waits until an entry of the leader's own term is committed")
    func ownTermFirst() {
        var bench = TestCluster(3, disks: [n1: .init(term: 1, terms: [1]), n2: .init(term: 1, terms: [1])])
        bench.step(.campaign, on: n1)
        bench.deliverOnce()
        bench.deliverOnce { $0.to == n1 }
        #expect(bench[n1].role.name == .leader)
        bench.step(.read(7), on: n1)
        #expect(bench[n1].commitIndex == .zero)
        #expect(bench.reads.isEmpty)
        bench.deliver()
        #expect(bench.reads == [.ready(7, index: LogIndex(2))])
    }

    @Test("without the rule to commit an entry of its own term first, a new leader reads at an old commit index")
    func ownTermOff() {
        var bench = TestCluster(
            3, settings: Settings { $0.rules = .all(without: .readIndexNeedsOwnTermCommit, .readIndexNeedsMajority) },
            disks: [n1: .init(term: 1, terms: [1]), n2: .init(term: 1, terms: [1])])
        bench.step(.campaign, on: n1)
        bench.deliverOnce()
        bench.deliverOnce { $0.to == n1 }
        bench.step(.read(7), on: n1)
        #expect(bench.reads == [.ready(7, index: .zero)])
    }

    @Test("a deposed leader that doesn't know it yet answers no read")
    func deposed() {
        var bench = TestCluster(3, leader: n1)
        bench.step(.campaign, on: n2)
        bench.deliver { $0.from != n1 && $0.to != n1 }
        #expect(bench[n2].role.name == .leader)
        bench.step(.read(7), on: n1)
        bench.deliver { $0.from != n2 && $0.to != n2 }
        #expect(bench.reads == [.rejected(7, leader: nil)], "n3 told it of the later term")
    }

    @Test("without confirmation by a majority, a deposed leader answers reads")
    func majorityOff() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.rules = .all(without: .readIndexNeedsMajority) })
        bench.step(.campaign, on: n2)
        bench.deliver { $0.from != n1 && $0.to != n1 }
        bench.step(.read(7), on: n1)
        #expect(bench.reads == [.ready(7, index: LogIndex(1))])
    }

    @Test("answers from before a read don't confirm it, even if they are late or duplicated")
    func lateAnswers() {
        var bench = TestCluster(3, leader: n1)
        bench.reachDeadline(of: n1)
        bench.deliverOnce { $0.append != nil }
        let old = bench.takeWire()
        bench.step(.read(7), on: n1)
        for message in old + old { bench.step(.message(message), on: n1) }
        #expect(bench.reads.isEmpty)
        bench.deliver()
        #expect(bench.reads == [.ready(7, index: LogIndex(1))])
    }

    @Test("reads during an open round share the next one, even if messages are lost")
    func batches() {
        var bench = TestCluster(3, leader: n1)
        bench.step(.read(1), on: n1)
        bench.step(.read(2), on: n1)
        bench.step(.read(3), on: n1)
        #expect(bench.wire.count == 2, "one round for the first; the others wait for the next")
        bench.dropWire()
        bench.passDeadline(of: n1)
        #expect(Set(bench.reads) == Set([1, 2, 3].map { ReadAnswer.ready($0, index: LogIndex(1)) }))
    }

    @Test("a leader that steps down rejects all waiting reads")
    func stepsDown() {
        var bench = TestCluster(3, leader: n1)
        bench.step(.read(1), on: n1)
        bench.step(.read(2), on: n1)
        bench.dropWire()
        bench.inject(.voteResponse(VoteResponse(poll: .vote, isGranted: false)), from: n2, to: n1, term: Term(9))
        #expect(bench.reads == [.rejected(1, leader: nil), .rejected(2, leader: nil)])
    }

    @Test("a lone voter answers a read without confirmation by other nodes")
    func loneVoter() {
        var bench = TestCluster(1)
        bench.step(.deadline, on: n1)
        bench.step(.read(7), on: n1)
        #expect(bench.reads == [.ready(7, index: LogIndex(1))])
    }
}
