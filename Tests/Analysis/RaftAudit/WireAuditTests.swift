import Effort
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import RaftAudit

/// Audits of etcd clusters that are observed from outside.
struct WireAuditTests {
    private let one = NodeID(1)
    private let two = NodeID(2)
    private let three = NodeID(3)

    private func audit(_ events: [Event.Kind]) -> Audit {
        var audit = Audit()
        for (index, event) in events.enumerated() { audit.check(event, sequence: UInt64(index + 1)) }
        audit.finish()
        return audit
    }

    /// The first broken property after `change` is applied to the events of a correct cluster. It must change at least
    /// one.
    private func broken(by change: (Event.Kind) -> Event.Kind?) -> Property? {
        let events = EtcdRow.eventful().events
        let changed = events.map { change($0) ?? $0 }
        #expect(changed != events)
        return audit(changed).firstFinding?.property
    }

    /// The same for a change of messages.
    private func broken(byMessages change: (inout RecordedMessage) -> Void) -> Property? {
        broken { event in
            guard case .sent(var sent) = event else { return nil }
            var message = sent.message
            change(&message)
            if message != sent.message { sent.message = message }
            return .sent(sent)
        }
    }

    // MARK: - Correct clusters

    @Test("the audit accepts a correct cluster, and judges every property that can be observed")
    func honest() {
        let audit = audit(EtcdRow.eventful().events)
        #expect(audit.findings == [])
        #expect(Property.allCases.filter { !audit.isJudged($0) } == [.monotone])
        #expect(audit.safety.unchecked == 0)
        #expect(audit.clients.unchecked == 1, "the other client's call")
        #expect(audit.clients.checked == 17)
    }

    @Test("messages in another order, and disks that are read earlier or later, cause no findings", .long)
    func disorder() {
        for seed in 1...300 as ClosedRange<UInt64> {
            var random = Generator(seed: seed)
            var events = EtcdRow.eventful().events
            for index in events.indices {
                guard case .sent = events[index] else { continue }
                var other = index
                while events[other - 1].isOvertaken, random.next() % 8 != 0 { other -= 1 }
                events.insert(events.remove(at: index), at: other)
            }
            #expect(audit(events).safety.findings == [], "seed \(seed)")
        }
    }

    @Test("a member that joins again with an empty disk breaks no promise")
    func newMember() {
        var row = EtcdRow.eventful()
        row.kill(three)
        row.wipe(three)
        row.restart(three)
        #expect(audit(row.events).findings == [])
    }

    @Test("answers about changes that no member's stream has shown aren't checked")
    func unseenChanges() {
        var row = EtcdRow()
        row.elect(one, by: [two, three])
        for value in ["1", "2", "3"] { row.put("x", value, to: [two, three]) }
        row.get("x")
        for node in EtcdRow.all { row.retellStore(of: node) }
        let audit = audit(row.events)
        #expect(audit.findings == [])
        #expect((audit.clients.checked, audit.clients.unchecked) == (2, 2))
    }

    // MARK: - Faulty clusters

    @Test("the audit detects a second leader in a term")
    func twoLeaders() {
        let property = broken(byMessages: { [one] in
            if $0.name == "MsgHeartbeat", $0.term == Term(3) { $0.from = one }
        })
        #expect(property == .electionSafety)
    }

    @Test("the audit detects a second vote in a term, even a candidate's")
    func twoVotes() {
        let property = broken(byMessages: { [one, two] in
            if $0.kind == .voteResponse, $0.term == Term(3) { ($0.from, $0.to) = (two, one) }
        })
        #expect(property == .promise)
    }

    @Test("the audit detects an entry that differs in one message or on one disk")
    func changedEntry() {
        let inMessage = broken(byMessages: { [three] in
            if $0.to == three, $0.entries?.first?.content == .text("put x 6") {
                $0.entries?[0].content = .text("put x 9")
            }
        })
        #expect(inMessage == .logMatching)
        let onDisk = broken { [one] event in
            guard case .node(one, let term, .raft(.appended(var appended))) = event,
                appended.entries[0].content == .text("put x 7")
            else { return nil }
            appended.entries[0].content = .text("put x 9")
            return .node(one, term, .raft(.appended(appended)))
        }
        #expect(onDisk == .logMatching)
    }

    @Test("the audit detects a leader that replaces one of its entries")
    func replacedEntry() {
        let property = broken(byMessages: { [three] in
            if $0.to == three, $0.entries?.first?.content == .text("put x 6") { $0.entries?[0].term = Term(2) }
        })
        #expect(property == .leaderAppendOnly)
    }

    @Test("the audit detects a later leader that lacks a committed entry")
    func lostEntry() {
        let property = broken(byMessages: {
            // Moves each of the leader's entries to the previous index.
            if $0.term == Term(4), let previous = $0.previous {
                $0.previous = LogPosition(term: previous.term, index: previous.index.previous)
            }
        })
        #expect(property == .leaderCompleteness)
    }

    @Test("the audit detects a committed entry that a member acknowledged and then lost")
    func lostAcknowledgement() {
        let property = broken { [three] event in
            guard case .node(three, let term, .started(var started)) = event, !started.log.isEmpty else { return nil }
            started.log.removeLast()
            return .node(three, term, .started(started))
        }
        #expect(property == .promise)
    }

    @Test("the audit detects stores that differ at a revision")
    func stores() {
        let property = broken { [three] event in
            guard case .node(three, let term, .applied(var applied)) = event, applied.revision == 5 else { return nil }
            applied.value = Bytes("other".utf8)
            return .node(three, term, .applied(applied))
        }
        #expect(property == .stateMachineSafety)
    }

    @Test("the audit detects an answer with a value that the key never had, or no longer has")
    func answers() {
        func answering(_ value: String, insteadOf right: String) -> Property? {
            broken { event in
                guard case .returned(var answer) = event, answer.result == .value(Bytes(right.utf8)) else { return nil }
                answer.result = .value(Bytes(value.utf8))
                return .returned(answer)
            }
        }
        #expect(answering("7", insteadOf: "8") == .linearizability)
        #expect(answering("6", insteadOf: "foreign") == .linearizability)
        // The answer was right at its revision, but a later write was acknowledged before the call began.
        let isOld = broken { event in
            guard case .returned(var answer) = event, answer.result == .value(Bytes("8".utf8)) else { return nil }
            (answer.result, answer.revision) = (.value(Bytes("5".utf8)), 6)
            return .returned(answer)
        }
        #expect(isOld == .linearizability)
    }

    @Test("a local read that misses an acknowledged write is stale, but breaks no property")
    func staleRead() {
        var row = EtcdRow()
        row.elect(one, by: [two, three])
        row.put("x", "1", to: [two, three])
        row.put("x", "2", to: [two, three])
        row.readStores()
        row.get("x", .local, at: 2)
        #expect(audit(row.events).clients.isLastReadStale)
        #expect(audit(row.events).findings == [])
        row.get("x", .local, at: 3)
        #expect(!audit(row.events).clients.isLastReadStale)
    }
}

extension Event.Kind {
    /// Whether a message that was sent later may be observed before this event.
    fileprivate var isOvertaken: Bool {
        switch self {
        case .sent, .node(_, _, .raft(.appended)): true
        default: false
        }
    }
}
