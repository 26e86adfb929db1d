import Explanations
import RaftEvents
import Testing

@testable import RaftCore

/// Descriptions of another program's messages and entries.
struct ForeignEventTests {
    private static func message(
        _ kind: RecordedMessage.Kind, _ name: String, _ change: (inout RecordedMessage) -> Void = { _ in }
    ) -> String {
        var message = RecordedMessage(kind, named: name, from: NodeID(1), to: NodeID(2), term: Term(7))
        change(&message)
        return message.summary
    }

    @Test("messages have the other program's names, with the paper's terms beside them")
    func names() {
        let previous = LogPosition(term: Term(7), index: LogIndex(43))
        let entry = ObservedEntry(term: Term(7), content: .text("put x 5"))
        let append = Self.message(.append, "MsgApp") { ($0.previous, $0.entries) = (previous, [entry]) }
        #expect(append.hasPrefix("MsgApp (append) t7 44 ") && append.hasSuffix(entry.summary))
        #expect(Self.message(.append, "MsgHeartbeat") { $0.commit = LogIndex(43) } == "MsgHeartbeat t7")
        let acknowledgement = Self.message(.appendResponse, "MsgAppResp") { $0.match = LogIndex(44) }
        #expect(acknowledgement.contains(/^MsgAppResp \(ack\) t7 .*44$/))
        let rejection = Self.message(.appendResponse, "MsgAppResp") {
            ($0.rejected, $0.hint) = (LogIndex(43), previous)
        }
        #expect(rejection.contains(/^MsgAppResp \(reject\) t7: .* 43, hint 43$/))
        let proposal = Self.message(.proposal, "MsgProp") { $0.entries = [entry] }
        #expect(proposal == "MsgProp (forwarded) \(entry.summary)")
        #expect(Self.message(.other, "MsgForgetLeader") == "MsgForgetLeader t7")
    }

    @Test(
        "entries are abbreviated in the cells of a log",
        arguments: [
            ("put x 5", "x←5"), (#"put "a b" 5"#, #""a b"←5"#), ("delete x", "del x"),
            ("txn: put x 2 if x = 1, else get x", "x←2?"), ("txn: put x 2, put y 3", "x←2"), ("add member n1", "+n1"),
            ("remove member n1", "-n1"), ("cluster version 3.4", "v3.4"), ("compact 12", "compact 12"), ("put", "put"),
            ("", ""),
        ])
    func shorthand(text: String, short: String) {
        #expect(ObservedEntry(term: Term(1), content: .text(text)).shorthand == short)
    }

    @Test("a rejected vote without a known reason is described as such")
    func refusedVote() {
        let end = LogPosition(term: Term(3), index: LogIndex(9))
        let cast = VoteCast(
            candidate: NodeID(2), forTerm: Term(4), isPreVote: false, isGranted: false, own: end, last: end)
        let line = Event(at: .zero, sequence: 1, kind: .node(NodeID(1), Term(4), .raft(.voteCast(cast)))).explanation
            .line
        #expect(line.hasPrefix("n1 doesn't vote for n2") && line.contains("etcd"))
    }

    @Test("a node's reports have no cause, unlike its stop")
    func causes() {
        func hasCause(_ event: NodeEvent) -> Bool {
            Event(at: .zero, sequence: 1, kind: .node(NodeID(1), Term(1), event)).hasCause
        }
        let report = NodeReport(name: "n1", address: "127.0.0.1:2379", version: "3.4.23", size: 20_000, used: 5_000)
        let state = NodeKeyframe(
            incarnation: .first, role: .follower, vote: nil, leader: nil, commit: .zero, applied: .zero, durable: .zero,
            log: [], timer: nil, peers: [], store: [], storeCount: 0)
        #expect(!hasCause(.reported(report)))
        #expect(!hasCause(.state(state)))
        #expect(!hasCause(.hungUp(reason: "n2 doesn't answer")))
        #expect(hasCause(.stopped(NodeStopped(how: .kill))))
    }
}
