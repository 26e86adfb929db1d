import ByteCoding
import Explanations
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import EtcdCluster

@Suite("the observer of etcd's members")
struct ObserverTests {
    private var observer = Observer()
    private var lastNumber: UInt64 = 0
    private let plan = EtcdPlan(port: 20_000, token: "test", members: [NodeID(1), NodeID(2), NodeID(3)])

    init() {
        observer.begin(after: 0, ports: plan)
        observer.emit(.began(ClusterBegan(nodes: 3, seed: 0, settings: Settings())))
        for node in plan.members { observer.start(node, port: 1) }
    }

    // MARK: - Helpers

    /// A message is sent, and arrives unless `arrives` is false.
    private mutating func pass(
        _ type: MessageType, _ from: Int, _ to: Int, term: UInt64, arrives: Bool = true,
        _ change: (inout RaftMessage) -> Void = { _ in }
    ) {
        var message = RaftMessage(type: type, to: UInt64(to * 100), from: UInt64(from * 100), term: term)
        change(&message)
        lastNumber += 1
        let wire = WireMessage(
            number: lastNumber, from: NodeID(from), to: NodeID(to), message: message, bytes: message.encoded())
        observer.handle(.sent(wire, due: nil))
        guard arrives else { return }
        observer.handle(.delivered(MessageDelivered(number: lastNumber, from: NodeID(from), to: NodeID(to))))
    }

    /// An entry with a put, as etcd writes it.
    private func put(_ key: String, _ value: String, term: UInt64, index: UInt64) -> RaftEntry {
        func field(_ number: UInt8, _ bytes: [UInt8]) -> [UInt8] { [number << 3 | 2, UInt8(bytes.count)] + bytes }
        return RaftEntry(
            term: term, index: index, data: field(4, field(1, Array(key.utf8)) + field(2, Array(value.utf8))))
    }

    private func node(_ number: Int) -> NodeState? { observer.clusterState[NodeID(number)] }

    private mutating func elect(_ leader: Int, term: UInt64) {
        let other = leader % 3 + 1
        pass(.vote, leader, other, term: term)
        pass(.voteResponse, other, leader, term: term)
        pass(.append, leader, other, term: term)
    }

    // MARK: - Elections

    @Test("an election is derived from the candidate's requests, the votes and the leader's first message")
    mutating func election() {
        pass(.vote, 3, 1, term: 2)
        #expect(node(3)?.role == .candidate)
        #expect(node(3)?.term == Term(2))
        pass(.voteResponse, 1, 3, term: 2)
        #expect(node(1)?.vote == NodeID(3))
        #expect(node(3)?.votes?.votes == 2)
        pass(.append, 3, 1, term: 2)
        #expect(observer.clusterState.leader?.id == NodeID(3))
    }

    @Test("no member starts the first term of a new cluster")
    mutating func firstTerm() {
        observer.handle([.state(term: 1, vote: 0, commit: 0)], of: NodeID(1))
        #expect(node(1)?.term == Term(1))
        let changes = observer.takeEvents().filter { event in
            if case .node(_, _, .raft(.termChanged)) = event.kind { true } else { false }
        }
        #expect(changes.isEmpty)
    }

    private mutating func votes() -> [VoteCast] {
        observer.takeEvents().compactMap { event in
            if case .node(_, _, .raft(.voteCast(let cast))) = event.kind { cast } else { nil }
        }
    }

    @Test("a rejected vote isn't counted, and its reason stays unknown if nothing shows it")
    mutating func refusedVote() {
        pass(.vote, 3, 1, term: 2)
        pass(.voteResponse, 1, 3, term: 2) { $0.reject = true }
        #expect(node(3)?.votes?.votes == 1)
        #expect(node(1)?.vote == nil)
        #expect(votes().map(\.reason) == [nil])
    }

    @Test("the voter's log or its earlier vote shows why it rejects a vote")
    mutating func rejections() {
        observer.handle((1...2).map { .entry(put("x", "1", term: 1, index: $0)) }, of: NodeID(1))
        pass(.vote, 3, 1, term: 2) { ($0.logTerm, $0.index) = (1, 1) }
        pass(.voteResponse, 1, 3, term: 2) { $0.reject = true }
        #expect(votes().map(\.reason) == [.newerLog])
        pass(.vote, 2, 3, term: 3)
        pass(.voteResponse, 3, 2, term: 3)
        pass(.vote, 1, 3, term: 3)
        pass(.voteResponse, 3, 1, term: 3) { $0.reject = true }
        let last = votes().last
        #expect(last?.reason == .alreadyVoted && last?.votedFor == NodeID(2))
    }

    @Test("a granted pre-vote starts no term")
    mutating func preVote() {
        pass(.preVote, 2, 3, term: 2)
        pass(.preVoteResponse, 3, 2, term: 2)
        #expect(node(2)?.role == .precandidate)
        #expect(node(2)?.term == Term(1))
        #expect(node(3)?.term == Term(1))
    }

    @Test("a member's own status is used, unless it is outdated")
    mutating func status() {
        elect(3, term: 2)
        observer.advance(to: Instant(nanoseconds: 10))
        let status = RaftStatus(
            id: 100, term: 5, vote: 100, commit: 0, applied: 0, lead: 100, role: .leader, progress: [:])
        observer.handle(status, of: NodeID(1), requestedAt: Instant(nanoseconds: 9))
        #expect(node(1)?.role == .leader)
        var former = status
        (former.term, former.role) = (4, .candidate)
        observer.handle(former, of: NodeID(1), requestedAt: Instant(nanoseconds: 11))
        #expect(node(1)?.role == .leader)
        // The status was requested before the member's next message.
        observer.advance(to: Instant(nanoseconds: 20))
        pass(.vote, 1, 2, term: 6)
        (former.term, former.role) = (6, .follower)
        observer.handle(former, of: NodeID(1), requestedAt: Instant(nanoseconds: 15))
        #expect(node(1)?.role == .candidate)
    }

    @Test("a leader that becomes a follower in its own term has lost its majority")
    mutating func majorityLost() {
        elect(1, term: 2)
        observer.advance(to: Instant(nanoseconds: 10))
        let status = RaftStatus(
            id: 100, term: 2, vote: 100, commit: 0, applied: 0, lead: 0, role: .follower, progress: [:])
        observer.handle(status, of: NodeID(1), requestedAt: Instant(nanoseconds: 9))
        let reasons = observer.takeEvents().compactMap { event in
            if case .node(_, _, .raft(.roleChanged(let change))) = event.kind { change.reason } else { nil }
        }
        #expect(reasons.last == .majorityLost)
    }

    // MARK: - Logs

    @Test("a member's log is what is on its disk, and a conflict replaces the tail")
    mutating func logs() {
        observer.handle(
            [.entry(put("x", "1", term: 1, index: 1)), .entry(put("x", "2", term: 1, index: 2))], of: NodeID(1))
        #expect(node(1)?.log.entry(at: LogIndex(2))?.summary == "put x 2")
        #expect(node(2)?.log.last == .zero)
        observer.handle([.entry(put("y", "1", term: 2, index: 2))], of: NodeID(1))
        #expect(node(1)?.log.terms == [Term(1), Term(2)])
        #expect(node(1)?.log.entry(at: LogIndex(2))?.summary == "put y 1")
    }

    @Test("a follower commits as far as its leader has announced and it has acknowledged")
    mutating func commit() {
        elect(1, term: 2)
        pass(.append, 1, 2, term: 2) { $0.commit = 7 }
        #expect(node(2)?.commit == .zero)
        pass(.appendResponse, 2, 1, term: 2) { $0.index = 5 }
        #expect(node(2)?.commit == LogIndex(5))
        #expect(node(1)?.peers[NodeID(2)]?.match == LogIndex(5))
    }

    @Test("a node that joined again is a member by its new ID, and removing its old ID changes nothing")
    mutating func newID() {
        let second = plan.member(NodeID(2))
        /// An entry with a change of the second node, as etcd writes it.
        func change(_ kind: UInt64, _ id: UInt64, index: UInt64) -> WriteAheadLogRecord {
            var bytes = ByteWriter()
            bytes.writeField(2, kind)
            bytes.writeField(3, id)
            bytes.writeField(4, Array(#"{"id":\#(id),"peerURLs":["\#(second.advertisedURL)"]}"#.utf8))
            return .entry(RaftEntry(type: .memberChange, term: 1, index: index, data: bytes.bytes))
        }
        let (add, remove) = (UInt64(0), UInt64(1))
        observer.handle([change(add, 201, index: 1), change(remove, 201, index: 2)], of: NodeID(1))
        #expect(!observer.configuration.voters.contains(NodeID(2)))
        observer.handle([change(add, 202, index: 3), change(remove, 201, index: 4)], of: NodeID(1))
        #expect(observer.memberIDs[NodeID(2)] == 202)
        #expect(observer.configuration.voters.contains(NodeID(2)))
    }

    @Test("a member that comes back without its data is a new incarnation")
    mutating func wipe() {
        observer.handle([.entry(put("x", "1", term: 1, index: 1))], of: NodeID(2))
        observer.stop(NodeID(2), .kill)
        observer.start(NodeID(2), port: 1)
        #expect(node(2)?.log.last == LogIndex(1))
        #expect(node(2)?.incarnation == .first)
        observer.stop(NodeID(2), .wipe)
        observer.start(NodeID(2), port: 1)
        #expect(node(2)?.log.last == .zero)
        #expect(node(2)?.incarnation == Incarnation(2))
    }

    // MARK: - Stores

    private mutating func foreignKeys() -> [Bytes] {
        observer.takeEvents().compactMap { if case .foreignWrite(let write) = $0.kind { write.key } else { nil } }
    }

    private func call(_ number: UInt64, _ key: String) -> ClientCall {
        ClientCall(client: "c1", call: number, request: .write(.set(key: Array(key.utf8), value: [1])))
    }

    private func change(_ key: String, _ revision: UInt64) -> StoreChange {
        StoreChange(revision: revision, key: Array(key.utf8), value: [1])
    }

    @Test("a write by this program is recognized, whether its response or the store's change comes first")
    mutating func ownWrites() {
        observer.begin(call(1, "x"))
        observer.handle(change("x", 2), of: NodeID(1))
        observer.end(ClientReturn(client: "c1", call: 1, result: .ok), revision: 2)
        observer.begin(call(2, "x"))
        observer.end(ClientReturn(client: "c1", call: 2, result: .ok), revision: 3)
        observer.handle(change("x", 3), of: NodeID(1))
        observer.handle(change("x", 3), of: NodeID(2))
        #expect(foreignKeys() == [])
    }

    @Test("another client's write is reported once, with every key that it changed")
    mutating func foreignWrites() {
        observer.begin(call(1, "x"))
        for key in ["x", "y"] { observer.handle(change(key, 2), of: NodeID(1)) }
        for key in ["x", "y"] { observer.handle(change(key, 2), of: NodeID(2)) }
        #expect(foreignKeys() == [Array("y".utf8)])
        observer.end(ClientReturn(client: "c1", call: 1, result: .ok), revision: 3)
        #expect(foreignKeys() == [Array("x".utf8)])
    }
}
