import RaftCore
import Testing

/// Thesis §6.4: a follower serves a read at the index that its leader returns.
struct ForwardingTests {
    private func bench(_ count: Int = 3) -> TestCluster { TestCluster(count, leader: n1) }

    @Test("a follower asks its leader for a read's index, and the leader asks a majority first")
    func forwards() {
        var bench = bench()
        bench.step(.read(7), on: n2)
        #expect(bench.wire.map(\.to) == [n1])
        bench.deliverOnce()
        #expect(bench.reads.isEmpty)
        #expect(!bench.wire.contains { $0.readIndexResponse != nil }, "the leader asks a majority first")
        bench.deliver()
        #expect(bench.reads == [.ready(7, index: LogIndex(1))])
        bench.step(.leaseRead(8), on: n2)
        bench.deliver()
        #expect(bench.reads.last == .ready(8, index: LogIndex(1)))
    }

    @Test("reads during a pending request share the next one, and requests of several followers share a round")
    func batches() {
        var bench = bench()
        for id in 1...5 as ClosedRange<ReadID> { bench.step(.read(id), on: n2) }
        for id in 6...9 as ClosedRange<ReadID> { bench.step(.read(id), on: n3) }
        #expect(bench.wire.count { $0.readIndexRequest != nil } == 2)
        bench.step(.read(10), on: n1)
        var rounds: Set<ReadRound> = []
        bench.deliver { message in
            if let append = message.append { rounds.insert(append.round) }
            return true
        }
        #expect(Set(bench.reads) == Set((1...10).map { .ready($0, index: LogIndex(1)) }))
        // One round for n1's own read, one for both followers' first requests, and one for each of their second
        // requests.
        #expect(rounds.count == 4)
    }

    @Test("a follower ignores answers to earlier requests, from other nodes, and from before its restart")
    func confusedAnswers() {
        var bench = bench()
        bench.step(.read(1), on: n2)
        let first = bench.wire.compactMap(\.readIndexRequest)
        bench.deliver()
        bench.clearReads()
        bench.step(.read(2), on: n2)
        let second = bench.takeWire().compactMap(\.readIndexRequest)
        #expect(first != second)
        bench.inject(
            .readIndexResponse(ReadIndexResponse(context: first[0].context, index: .zero)), from: n1, to: n2,
            term: Term(1))
        bench.inject(
            .readIndexResponse(ReadIndexResponse(context: second[0].context, index: .zero)), from: n3, to: n2,
            term: Term(1))
        #expect(bench.reads.isEmpty)
        bench.crash(n2)
        bench.start(n2, seed: 99)
        bench.passDeadline(of: n1)
        bench.step(.read(3), on: n2)
        let third = bench.takeWire().compactMap(\.readIndexRequest)
        for old in first + second {
            #expect(old != third[0])
            bench.inject(
                .readIndexResponse(ReadIndexResponse(context: old.context, index: .zero)), from: n1, to: n2,
                term: Term(1))
        }
        #expect(bench.reads.isEmpty)
    }

    @Test("the leader confirms a duplicated read request only once")
    func twice() {
        var bench = bench()
        bench.step(.read(1), on: n2)
        let request = bench.takeWire()
        for message in request + request { bench.step(.message(message), on: n1) }
        var answers = 0
        bench.deliver { message in
            if message.readIndexResponse != nil { answers += 1 }
            return true
        }
        #expect(answers == 1)
        #expect(bench.reads == [.ready(1, index: LogIndex(1))])
    }

    @Test("a follower resends a lost read request after a heartbeat, but not while an answer may be on its way")
    func resends() {
        var bench = bench()
        bench.passDeadline(of: n1)
        bench.step(.read(1), on: n2)
        let request = bench.takeWire().compactMap(\.readIndexRequest)
        bench.step(.read(2), on: n1)
        bench.deliver()
        #expect(bench.reads == [.ready(2, index: LogIndex(1))], "n1's round was no reason to ask again")
        bench.reachDeadline(of: n1)
        bench.deliverOnce()
        #expect(bench.wire.compactMap(\.readIndexRequest) == request)
        bench.deliver()
        #expect(bench.reads.last == .ready(1, index: LogIndex(1)))
    }

    @Test("a follower rejects all its waiting reads when the former leader says that it no longer leads")
    func leaderless() {
        var bench = bench()
        bench.step(.read(1), on: n2)
        bench.step(.read(2), on: n2)
        let request = bench.takeWire()
        bench.isolateUntilItStepsDown(n1)
        #expect(bench[n1].currentTerm == Term(1))
        bench.restoreWire(request)
        bench.deliver()
        #expect(Set(bench.reads) == [.rejected(1, leader: nil), .rejected(2, leader: nil)])
    }

    @Test("a leader that steps down rejects the reads that followers forwarded")
    func stepsDown() {
        var bench = bench()
        bench.step(.read(1), on: n2)
        bench.deliverOnce()
        bench.dropWire()
        bench.isolateUntilItStepsDown(n1)
        bench.deliver()
        #expect(bench.reads == [.rejected(1, leader: nil)])
    }

    @Test("a follower rejects its waiting reads when the leader changes, and ignores the old leader's answer")
    func leaderChanges() {
        var bench = bench()
        bench.step(.read(1), on: n2)
        let request = bench.takeWire().compactMap(\.readIndexRequest)
        bench.elect(n3)
        #expect(bench.reads == [.rejected(1, leader: nil)])
        bench.inject(
            .readIndexResponse(ReadIndexResponse(context: request[0].context, index: .zero)), from: n1, to: n2,
            term: Term(2))
        #expect(bench.reads.count == 1)
    }

    @Test("a follower rejects its waiting reads when its leader falls silent")
    func itself() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.options.preVote = false })
        bench.step(.read(1), on: n2)
        bench.dropWire()
        bench.reachDeadline(of: n2)
        #expect(bench.reads == [.rejected(1, leader: nil)])
        bench.clearReads()
        bench.deliver()
        bench.step(.read(2), on: n3)
        bench.deliver()
        #expect(bench.reads.count == 1)
    }

    @Test("a read request of an earlier term is answered with the current term")
    func behind() {
        var bench = bench()
        bench.step(.read(1), on: n2)
        let request = bench.takeWire()
        bench.step(.campaign, on: n3)
        bench.deliver { $0.from != n2 && $0.to != n2 }
        #expect(bench[n1].currentTerm == Term(2))
        bench.restoreWire(request)
        bench.deliver()
        #expect(bench[n2].currentTerm == Term(2))
        #expect(bench.reads == [.rejected(1, leader: nil)])
    }

    @Test("the number of reads that wait at a follower is limited")
    func bounded() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.limits.forwardedReadsMax = 3 })
        for id in 1...5 as ClosedRange<ReadID> { bench.step(.read(id), on: n2) }
        #expect(bench.reads == [.rejected(4, leader: n1), .rejected(5, leader: n1)])
        bench.deliver()
        #expect(bench.reads.count == 5)
    }

    @Test("a node that lost its disk has no vote, but its leader still confirms its reads")
    func wiped() {
        var bench = bench()
        bench.replaceDisk(of: n2)
        for _ in 1...2 { bench.passDeadline(of: n1) }
        bench.step(.read(1), on: n2)
        bench.deliver()
        #expect(bench.reads == [.ready(1, index: LogIndex(1))])
    }

    @Test("a forwarded read waits until an entry of the leader's own term is committed")
    func ownTermFirst() {
        var bench = TestCluster(3, disks: [n1: .init(term: 1, terms: [1]), n2: .init(term: 1, terms: [1])])
        bench.step(.campaign, on: n1)
        bench.deliverOnce()
        bench.deliverOnce { $0.to == n1 }
        bench.deliverOnce { $0.to == n2 }
        let answers = bench.takeWire()
        bench.step(.read(1), on: n2)
        bench.deliver()
        #expect(bench.reads.isEmpty)
        bench.restoreWire(answers)
        bench.deliver()
        #expect(bench.reads == [.ready(1, index: LogIndex(2))])
    }

    @Test("a deposed leader that doesn't know it yet confirms no forwarded read")
    func deposed() {
        var bench = TestCluster(5, leader: n1)
        bench.step(.campaign, on: n3)
        bench.deliver { $0.from != n1 && $0.to != n1 && $0.from != n2 && $0.to != n2 }
        #expect(bench[n3].role.name == .leader)
        bench.step(.read(1), on: n2)
        bench.deliver { $0.from.rawValue < 3 && $0.to.rawValue < 3 }
        #expect(bench.reads.isEmpty)
    }
}

extension TestCluster {
    /// Drops a leader's appends until it steps down. Its other messages stay on the wire.
    fileprivate mutating func isolateUntilItStepsDown(_ node: NodeID) {
        for _ in 1...20 where self[node].role.name == .leader {
            reachDeadline(of: node)
            let told = takeWire().filter { $0.append == nil }
            restoreWire(told)
        }
        #expect(self[node].role.name == .follower)
    }
}

extension Message {
    fileprivate var readIndexRequest: ReadIndexRequest? {
        if case .readIndexRequest(let request) = body { request } else { nil }
    }
    fileprivate var readIndexResponse: ReadIndexResponse? {
        if case .readIndexResponse(let response) = body { response } else { nil }
    }
}
