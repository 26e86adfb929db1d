import RaftCore
import Testing

/// Paper §5.3 and Figure 2: AppendEntries.
struct ReplicationTests {
    private static func append(
        after term: UInt64, _ index: UInt64, terms: [UInt64], commit: UInt64 = 0
    ) -> Message.Body {
        .append(
            AppendEntries(
                previous: LogPosition(term: Term(term), index: LogIndex(index)),
                entries: terms.map { Entry(term: Term($0), payload: .command([UInt8(truncatingIfNeeded: $0)])) },
                commit: LogIndex(commit), round: .zero))
    }

    @Test("the leader replicates a command, commits it at a majority, and then informs the followers")
    func replication() {
        var bench = TestCluster(3, leader: n1)
        bench.propose([7], on: n1)
        #expect(bench.proposal == .appended(first: LogPosition(term: Term(1), index: LogIndex(2))))
        bench.deliverOnce { $0.to == n2 }
        #expect(bench[n1].commitIndex == LogIndex(1))
        bench.deliverOnce { $0.to == n1 }
        #expect(bench[n1].commitIndex == LogIndex(2), "two of three store it")
        #expect(bench[n2].commitIndex < LogIndex(2), "followers learn it with the next message")
        bench.passDeadline(of: n1)
        #expect(bench[n2].commitIndex == LogIndex(2))
        #expect(bench[n3].commitIndex == LogIndex(2))
        #expect(bench[n3].log == bench[n1].log)
    }

    @Test("a node that doesn't lead rejects a proposal and names the leader")
    func refusedProposal() {
        var bench = TestCluster(3)
        bench.propose(on: n2)
        #expect(bench.proposal == .rejected(leader: nil))
        bench.elect(n1)
        bench.propose(on: n2)
        #expect(bench.proposal == .rejected(leader: n1))
        #expect(bench[n2].lastIndex == 1)
    }

    @Test("a follower rejects entries if it lacks the previous entry")
    func consistencyCheck() {
        var bench = TestCluster(3, disks: [n2: .init(term: 2, terms: [1, 1, 2])])
        bench.inject(Self.append(after: 3, 3, terms: [3]), from: n1, to: n2, term: Term(3))
        #expect(bench[n2].terms == [1, 1, 2])
        #expect(
            bench.takeWire().first?.response?.outcome
                == .rejected(
                    previous: LogIndex(3), hint: LogPosition(term: Term(2), index: LogIndex(3))))
        bench.inject(Self.append(after: 2, 7, terms: [3]), from: n1, to: n2, term: Term(3))
        #expect(bench[n2].terms == [1, 1, 2])
        bench.inject(Self.append(after: 2, 3, terms: [3]), from: n1, to: n2, term: Term(3))
        #expect(bench[n2].terms == [1, 1, 2, 3])
    }

    @Test("without the consistency check a follower accepts entries after a different previous entry")
    func consistencyOff() {
        var bench = TestCluster(
            3, settings: Settings { $0.rules = .all(without: .logMatching) },
            disks: [n2: .init(term: 2, terms: [1, 1, 2])])
        bench.inject(Self.append(after: 3, 3, terms: [3]), from: n1, to: n2, term: Term(3))
        #expect(bench[n2].terms == [1, 1, 2, 3])
    }

    @Test("a follower removes a conflicting entry and all entries after it, even if the message has fewer")
    func conflict() {
        var bench = TestCluster(3, disks: [n2: .init(term: 2, terms: [1, 2, 2, 2])])
        bench.inject(Self.append(after: 1, 1, terms: [3]), from: n1, to: n2, term: Term(3))
        #expect(bench[n2].terms == [1, 3])
        #expect(bench.disks[n2]?.entries.map(\.term.rawValue) == [1, 3])
    }

    @Test("without the rule to truncate the whole tail, the entries after a conflict stay")
    func wholeTailOff() {
        var bench = TestCluster(
            3, settings: Settings { $0.rules = .all(without: .truncateWholeTail) },
            disks: [n2: .init(term: 2, terms: [1, 2, 2, 2])])
        bench.inject(Self.append(after: 1, 1, terms: [3]), from: n1, to: n2, term: Term(3))
        #expect(bench[n2].terms == [1, 3, 2, 2])
        #expect(bench[n2].checkInvariants() == nil, "terms decrease, which only that rule prevents")
        #expect(bench.disks[n2]?.entries.map(\.term.rawValue) == [1, 3, 2, 2])
    }

    @Test("neither a late message that matches the log nor a heartbeat removes entries")
    func lateMessage() {
        var bench = TestCluster(3)
        bench.inject(Self.append(after: 0, 0, terms: [1, 1, 1]), from: n1, to: n2, term: Term(1))
        bench.inject(Self.append(after: 0, 0, terms: [1]), from: n1, to: n2, term: Term(1))
        bench.inject(Self.append(after: 1, 1, terms: []), from: n1, to: n2, term: Term(1))
        #expect(bench[n2].terms == [1, 1, 1])
    }

    @Test("without the rule to truncate only on conflict, a late message removes later entries")
    func truncateAlways() {
        var bench = TestCluster(3, settings: Settings { $0.rules = .all(without: .truncateOnlyOnConflict) })
        bench.inject(Self.append(after: 0, 0, terms: [1, 1, 1]), from: n1, to: n2, term: Term(1))
        bench.inject(Self.append(after: 0, 0, terms: [1]), from: n1, to: n2, term: Term(1))
        #expect(bench[n2].terms == [1])
        bench.inject(Self.append(after: 0, 0, terms: []), from: n1, to: n2, term: Term(1))
        #expect(bench[n2].terms == [])
        #expect(bench.disks[n2]?.entries.isEmpty == true)
    }

    @Test("a node halts rather than replace a committed entry")
    func committedStays() {
        var bench = TestCluster(3)
        bench.inject(Self.append(after: 0, 0, terms: [1, 1], commit: 2), from: n1, to: n2, term: Term(1))
        #expect(bench[n2].commitIndex == LogIndex(2))
        bench.inject(Self.append(after: 1, 1, terms: [2]), from: n3, to: n2, term: Term(2))
        let violation = Violation.committedEntryReplaced(
            index: LogIndex(2), own: Term(1), other: Term(2), commit: LogIndex(2))
        #expect(bench[n2].violation == violation)
        #expect(bench[n2].terms == [1, 1])
        #expect(violation.description.contains("entry 2 of term 1"))
    }

    @Test("a follower commits only entries that the message proves to match")
    func provenCommit() {
        var bench = TestCluster(3, disks: [n2: .init(term: 1, terms: [1, 1, 1, 1])])
        bench.inject(Self.append(after: 1, 1, terms: [1], commit: 9), from: n1, to: n2, term: Term(2))
        #expect(bench[n2].commitIndex == LogIndex(2))
        bench.inject(Self.append(after: 1, 1, terms: [], commit: 9), from: n1, to: n2, term: Term(2))
        #expect(bench[n2].commitIndex == LogIndex(2), "a commit index never goes back")
    }

    @Test("a follower acknowledges only entries that the message proves to match")
    func provenAcknowledgement() {
        var bench = TestCluster(3, disks: [n2: .init(term: 1, terms: [1, 1, 1, 1])])
        bench.inject(Self.append(after: 1, 1, terms: [1]), from: n1, to: n2, term: Term(2))
        #expect(bench.takeWire().compactMap(\.response?.outcome) == [.accepted(match: LogIndex(2))])
        #expect(bench[n2].terms == [1, 1, 1, 1])
        bench.inject(Self.append(after: 1, 1, terms: []), from: n3, to: n2, term: Term(3))
        #expect(
            bench.takeWire().compactMap(\.response?.outcome) == [.accepted(match: LogIndex(1))],
            "what one leader proved is nothing to the next")
    }

    @Test("without the rule to commit only proven entries, a follower commits entries that its leader may lack")
    func provenCommitOff() {
        var bench = TestCluster(
            3, settings: Settings { $0.rules = .all(without: .commitOnlyProven) },
            disks: [n2: .init(term: 1, terms: [1, 1, 1, 1])])
        bench.inject(Self.append(after: 1, 1, terms: [1], commit: 9), from: n1, to: n2, term: Term(2))
        #expect(bench[n2].commitIndex == LogIndex(4))
    }

    @Test("Figure 7: followers with missing or extra entries end up with the leader's log")
    func figure7() {
        let leader: [UInt64] = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
        let followers: [[UInt64]] = [
            [1, 1, 1, 4, 4, 5, 5, 6, 6], [1, 1, 1, 4], [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
            [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], [1, 1, 1, 4, 4, 4, 4], [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
        ]
        var disks = [n1: TestCluster.Disk(term: 7, terms: leader)]
        for (index, terms) in followers.enumerated() { disks[NodeID(index + 2)] = .init(term: 7, terms: terms) }
        let bench = TestCluster(7, leader: n1, disks: disks)
        #expect(bench[n1].role.name == .leader, "a, b, e and f give their votes")
        for node in bench.configuration.voters {
            #expect(bench[node].terms == leader + [8])
            #expect(bench[node].log == bench[n1].log)
        }
    }

    @Test("a follower with a long conflicting tail catches up with one rejection per term")
    func hints() {
        let leader = [UInt64](repeating: 1, count: 50) + [UInt64](repeating: 5, count: 50)
        let follower =
            [UInt64](repeating: 1, count: 50) + [UInt64](repeating: 2, count: 100)
            + [UInt64](repeating: 3, count: 100)
        var bench = TestCluster(
            3, leader: n1, disks: [n1: .init(term: 5, terms: leader), n2: .init(term: 5, terms: follower)])
        bench.dropWire()
        let refusals = (bench.observations[n2] ?? []).count {
            if case .appendRejected = $0 { true } else { false }
        }
        #expect(bench[n2].log == bench[n1].log)
        #expect(refusals <= 3)
    }

    @Test("the leader fills the window with messages, and sends more as answers arrive")
    func window() {
        var bench = TestCluster(
            3,
            settings: Settings {
                $0.limits.inflightMessagesMax = 3
                $0.limits.entriesPerAppendMax = 2
            })
        bench.elect(n1)
        for _ in 1...20 { bench.propose(on: n1) }
        #expect(bench.wire.count { $0.to == n2 } == 3)
        let sent = bench.wire.filter { $0.to == n2 }.compactMap(\.append)
        for (earlier, later) in zip(sent, sent.dropFirst()) {
            #expect(later.previous.index == earlier.previous.index.advanced(by: earlier.entries.count))
        }
        bench.deliver()
        #expect(bench[n2].log == bench[n1].log)
        #expect(bench[n3].log == bench[n1].log)
    }

    @Test(
        "a message's entries directly follow its previous entry, for all batch sizes and after losses",
        arguments: [1, 2, 100])
    func contiguous(entriesMax: Int) {
        let settings = Settings {
            $0.options.checkQuorum = false
            $0.limits.entriesPerAppendMax = entriesMax
            $0.limits.bytesPerAppendMax = 150
            $0.limits.inflightMessagesMax = 3
        }
        var bench = TestCluster(3, leader: n1, settings: settings, disks: [n1: .init(term: 2, terms: [1, 2, 2])])
        var seen = 0
        for round in 1...60 {
            bench.propose([UInt8](repeating: 0, count: round * 7 % 120), on: n1)
            for append in bench.wire.compactMap(\.append) {
                let log = bench[n1].log
                let due = log.entries(from: append.previous.index.next, maxCount: append.entries.count)
                #expect(append.entries == due)
                #expect(log.contains(append.previous))
                seen += append.entries.count
            }
            bench.deliverOnce { $0.to != n3 || round % 3 != 0 }
            if round % 5 == 0 {
                bench.dropWire()
                bench.reachDeadline(of: n1)
            }
        }
        #expect(seen > 60)
        bench.deliver()
        bench.passDeadline(of: n1)
        #expect(bench[n2].log == bench[n1].log)
        #expect(bench[n3].log == bench[n1].log)
    }

    @Test("a follower that never answers gets only one window of messages with entries")
    func silentFollower() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.limits.inflightMessagesMax = 4 })
        var sent = 0
        for _ in 1...500 {
            bench.propose([UInt8](repeating: 0, count: 100), on: n1)
            sent += bench.wire.count { $0.to == n3 && $0.append?.entries.isEmpty == false }
            bench.deliver { $0.to != n3 }
        }
        #expect(sent == 4)
        #expect(bench[n1].commitIndex == LogIndex(501), "the others go on")
    }

    @Test("the window is limited in bytes, too")
    func windowBytes() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.limits.inflightBytesMax = 1_000 })
        for _ in 1...20 { bench.propose([UInt8](repeating: 0, count: 600), on: n1) }
        #expect(bench.wire.count { $0.to == n2 } == 2)
        bench.deliver()
        #expect(bench[n2].log == bench[n1].log)
    }

    @Test("a full window whose acknowledgements were lost moves on after the next heartbeat")
    func lostAnswers() {
        var bench = TestCluster(3, leader: n1, settings: Settings { $0.limits.inflightMessagesMax = 2 })
        for _ in 1...5 { bench.propose(on: n1) }
        bench.deliverOnce { $0.append != nil }
        bench.dropWire()
        bench.passDeadline(of: n1)
        #expect(bench[n2].log == bench[n1].log)
        #expect(bench[n1].commitIndex == LogIndex(6))
    }

    @Test("the leader resends lost entries after the next heartbeat is rejected")
    func lostEntries() {
        var bench = TestCluster(3, leader: n1)
        for _ in 1...5 { bench.propose(on: n1) }
        bench.dropWire()
        bench.passDeadline(of: n1)
        #expect(bench[n2].log == bench[n1].log)
        #expect(bench[n3].log == bench[n1].log)
    }

    @Test("a late rejection lowers neither a follower's match index nor the commit index")
    func lateRefusal() {
        var bench = TestCluster(3, leader: n1)
        for _ in 1...3 { bench.propose(on: n1) }
        bench.deliver()
        let before = bench[n1].progress(of: n2)
        #expect(before?.match == LogIndex(4))
        bench.inject(
            .appendResponse(
                AppendResponse(outcome: .rejected(previous: LogIndex(2), hint: .zero), round: .zero)),
            from: n2, to: n1, term: Term(1))
        #expect(bench[n1].progress(of: n2) == before)
        bench.inject(
            .appendResponse(AppendResponse(outcome: .accepted(match: LogIndex(2)), round: .zero)), from: n2, to: n1,
            term: Term(1))
        #expect(bench[n1].progress(of: n2)?.match == LogIndex(4))
        for _ in 1...3 { bench.propose(on: n1) }
        bench.dropWire()
        bench.inject(
            .appendResponse(AppendResponse(outcome: .rejected(previous: LogIndex(7), hint: .zero), round: .zero)),
            from: n2, to: n1, term: Term(1))
        #expect(bench[n1].progress(of: n2)?.match == LogIndex(4), "though it claims to hold nothing")
        #expect(bench[n1].progress(of: n2)?.next == LogIndex(5))
        #expect(bench[n1].commitIndex == LogIndex(4))
    }

    @Test("duplicated and reordered messages don't change the resulting log")
    func reordered() {
        var bench = TestCluster(3, leader: n1)
        for _ in 1...6 { bench.propose(on: n1) }
        let messages = bench.takeWire().filter { $0.to == n2 }
        for message in messages.reversed() + messages + messages { bench.step(.message(message), on: n2) }
        bench.deliver()
        bench.passDeadline(of: n1)
        #expect(bench[n2].log == bench[n1].log)
    }

    @Test("the answer to an empty append ends probing, and entries follow")
    func probeEnds() {
        var bench = TestCluster(3)
        bench.step(.campaign, on: n1)
        bench.deliverOnce()
        bench.deliverOnce { $0.from == n2 }
        bench.dropWire()
        #expect(bench[n1].progress(of: n2)?.isProbing == true)
        bench.propose(on: n1)
        #expect(bench.takeWire().isEmpty, "one probe at a time")
        bench.passDeadline(of: n1)
        #expect(bench[n1].progress(of: n2)?.isProbing == false)
        #expect(bench[n2].log == bench[n1].log)
    }

    @Test("a message's entries are limited in number and size, but a single large entry is still sent")
    func batches() {
        let log = Log((1...10).map { _ in Entry(term: Term(1), payload: .command([UInt8](repeating: 0, count: 84))) })
        #expect(log.entries(from: LogIndex(1), maxWeight: 250).count == 2)
        #expect(log.entries(from: LogIndex(1), maxWeight: 5).count == 1)
        #expect(log.entries(from: LogIndex(3), maxCount: 4).count == 4)
        #expect(log.entries(from: LogIndex(9)).count == 2)
        #expect(log.entries(from: LogIndex(11)).isEmpty)
    }
}
