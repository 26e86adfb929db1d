import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import WatchedCluster

/// Merges the events of several nodes into one sequence.
struct RowTests {
    private static let (n1, n2) = (NodeID(1), NodeID(2))

    private func moment(_ milliseconds: Int64) -> Instant { .zero + .milliseconds(milliseconds) }

    private func delivered(_ number: UInt64) -> Event.Kind {
        .delivered(MessageDelivered(number: number, from: Self.n1, to: Self.n2))
    }

    @Test("events are ordered by time, and held back for a while because earlier ones may arrive")
    func order() {
        var row = EventMerger()
        row.add(delivered(2), at: moment(20), from: 0, arrival: moment(21))
        row.add(delivered(3), at: moment(30), from: 0, arrival: moment(31))
        #expect(row.release(at: moment(110)).isEmpty)
        #expect(row.due == moment(120))
        row.add(delivered(1), at: moment(10), from: 1, arrival: moment(115))
        #expect(row.release(at: moment(120)).map(\.kind) == [delivered(1), delivered(2)])
        #expect(row.release(at: moment(130)).map(\.kind) == [delivered(3)])
        #expect(row.due == nil)
    }

    @Test("a clock that is ahead delays events only briefly, and each node's own order is kept")
    func clocks() {
        var row = EventMerger()
        row.add(delivered(1), at: moment(60_000), from: 0, arrival: moment(10))
        row.add(delivered(2), at: moment(50_000), from: 0, arrival: moment(10))
        #expect(row.release(at: moment(110)).map(\.kind) == [delivered(1), delivered(2)])
    }

    @Test(
        "events of nodes whose clocks differ have the same time on the screen", arguments: [-3_600_000, -5_000, 7_000])
    func differentClocks(lead: Int64) {
        var row = EventMerger()
        var converter = EventConverter(start: moment(10_000_000))
        for number in 1...5 as ClosedRange<Int64> {
            let now = 10_000_000 + 100 * number
            row.add(delivered(UInt64(2 * number)), at: moment(now), from: 0, arrival: moment(now + 1))
            row.add(delivered(UInt64(2 * number + 1)), at: moment(now + lead + 10), from: 1, arrival: moment(now + 11))
        }
        let events = row.release(at: moment(20_000_000)).map { converter.event($0.kind, at: $0.at, lag: $0.lag) }
        #expect(events.map(\.kind) == (2...11).map { delivered($0) })
        #expect(zip(events, events.dropFirst()).allSatisfy { $0.at <= $1.at && $1.at - $0.at < .milliseconds(100) })
    }

    @Test("a delivery comes after the sending, even if the clocks disagree, and later events follow it")
    func delivery() {
        var row = EventMerger()
        let message = Message(
            from: Self.n1, incarnation: .first, to: Self.n2, term: Term(1), body: .timeoutNow)
        let sent = Event.Kind.sent(MessageSent(number: 9, message: message, due: nil))
        row.add(sent, at: moment(50), from: 0, arrival: moment(51))
        row.add(delivered(9), at: moment(45), from: 1, arrival: moment(52))
        row.add(delivered(10), at: moment(46), from: 1, arrival: moment(52))
        #expect(row.release(at: moment(200)).map(\.kind) == [sent, delivered(9), delivered(10)])
    }

    @Test("events are numbered in order, and times of day become times on the screen")
    func conversion() {
        var converter = EventConverter(start: moment(1_000))
        let message = Message(from: Self.n1, incarnation: .first, to: Self.n2, term: Term(1), body: .timeoutNow)
        let sent = Event.Kind.sent(MessageSent(number: 701, message: message, due: moment(1_600)))
        let first = converter.event(sent, at: moment(1_500))
        #expect(first.at == moment(500))
        #expect(first.kind == .sent(MessageSent(number: 701, message: message, due: moment(600))))
        let early = converter.event(.dropped(count: 1), at: moment(1))
        #expect(early.at == .zero)
        #expect(early.sequence == first.sequence + 1)
    }

    @Test("a call with a long value, which nodes shorten, is recognized as the prompt's own")
    func ownLongCall() {
        var calls = OwnCalls()
        let request = Request.write(.set(key: [1], value: Bytes(repeating: 0x61, count: 5_000)))
        calls.begin(ClientCall(client: "c1", call: 1, request: request), at: moment(100))
        let told = ClientCall(client: "n1-1", call: UInt64(1) << 48 | 3, request: request.abridged)
        let isOwn = calls.isOwn(.called(told), at: moment(101))
        #expect(isOwn)
        #expect(request.abridged != request)
    }

    @Test("a call from the prompt isn't shown twice, and the calls of other clients are shown")
    func ownCalls() {
        var calls = OwnCalls()
        let request = Request.write(.set(key: [1], value: [2]))
        let told = UInt64(1) << 48 | 3
        func call(_ number: UInt64, _ request: Request) -> Event.Kind {
            .called(ClientCall(client: "n1-1", call: number, request: request))
        }
        calls.begin(ClientCall(client: "c1", call: 1, request: request), at: moment(100))
        let own = calls.isOwn(call(told, request), at: moment(101))
        #expect(own)
        // Another client sends the same request to the same node.
        let second = calls.isOwn(call(told + 1, request), at: moment(102))
        #expect(!second)
        let other = calls.isOwn(call(UInt64(2) << 48 | 1, .write(.set(key: [1], value: [3]))), at: moment(102))
        #expect(!other)
        calls.end(1, at: moment(110))
        let end = calls.isOwn(.returned(ClientReturn(client: "n1-1", call: told, result: .ok)), at: moment(109))
        #expect(end)
        let late = calls.isOwn(call(UInt64(2) << 48 | 2, request), at: moment(500))
        #expect(!late)
    }
}

/// How a node is shown, as derived from its event stream.
struct SourceTests {
    private static let node = NodeID(2)

    private func state(term: Term = Term(3)) -> Event.Kind {
        .node(
            Self.node, term,
            .state(
                NodeKeyframe(
                    incarnation: .first, role: .follower, vote: nil, leader: nil, commit: .zero, applied: .zero,
                    durable: .zero, log: [TermRun(term: Term(2), count: 4)], timer: nil, peers: [], store: [],
                    storeCount: 0)))
    }

    private func event(_ kind: Event.Kind, _ sequence: UInt64 = 1) -> StreamNews {
        .event(Event(at: .zero, sequence: sequence, kind: kind))
    }

    private func shown(_ news: [StreamNews], by source: inout Source) -> [Event.Kind] {
        news.flatMap { source.handle($0, at: .zero) }.map(\.kind)
    }

    @Test("a node is shown from its first state on, and its existing faults come right after that")
    func beginning() {
        var source = Source(nil)
        let cut = Event.Kind.link(
            {
                var link = LinkState(from: Self.node, to: NodeID(1))
                link.isCut = true
                return link
            }())
        let applied = Event.Kind.node(Self.node, Term(3), .applied(Applied(index: LogIndex(1))))
        let kinds = shown(
            [
                .reached, event(applied), event(cut), event(.node(Self.node, Term(3), .paused)), event(state()),
                event(applied),
            ],
            by: &source)
        #expect(kinds == [state(), .node(Self.node, Term(3), .paused), cut, applied])
        #expect(source.node == Self.node)
        // When another reader connects, the node repeats its faults to all readers.
        #expect(shown([event(cut), event(.node(Self.node, Term(3), .paused))], by: &source).isEmpty)
    }

    @Test("a node that is lost is shown as down once, and comes back with its new state")
    func lost() throws {
        var source = Source(nil)
        #expect(shown([.lost("connection refused")], by: &source).isEmpty)
        #expect(source.isTried)
        let first = shown([.reached, event(state())], by: &source)
        #expect(first.count == 2)
        let down = shown([.lost("the connection broke"), .lost("connection refused")], by: &source)
        #expect(
            down == [
                .node(
                    Self.node, Term(3),
                    .stopped(NodeStopped(how: .kill, unreachable: "the connection broke")))
            ])
        let back = shown([.reached, event(state(term: Term(5)))], by: &source)
        guard case .node(_, Term(5), .started(let started)) = try #require(back.first) else {
            Issue.record("it isn't told to have started: \(back)")
            return
        }
        #expect(started.isSeenAgain == true)
        #expect(started.log == [TermRun(term: Term(2), count: 4)])
        #expect(back.dropFirst() == [state(term: Term(5))])
    }

    @Test("skipped events are counted, and a node that was only too fast isn't shown as down")
    func skipped() {
        var source = Source(Self.node)
        _ = shown([.reached, event(state(), 10)], by: &source)
        let kinds = shown([.skipped, .reached, event(state(), 110)], by: &source)
        #expect(kinds == [.dropped(count: 99), state()])
    }

    @Test("a node that is killed and restarted within its process is shown as stopped and started")
    func revived() {
        var source = Source(Self.node)
        let stopped = Event.Kind.node(Self.node, Term(3), .stopped(NodeStopped(how: .kill)))
        let started = Event.Kind.node(
            Self.node, Term(3), .started(NodeStarted(incarnation: .first, vote: nil, log: [])))
        #expect(
            shown([.reached, event(state()), event(stopped), event(started)], by: &source) == [
                state(), stopped, started,
            ])
        // A reader that connects while the node is down receives nothing before it starts.
        var late = Source(nil)
        #expect(shown([.reached, event(started)], by: &late) == [started])
    }

    @Test("a cluster that was already running is never reported as safe, and only a halted node is a finding")
    func audit() {
        var audit = Audit()
        audit.check(
            .began(ClusterBegan(running: [NodeID(1), Self.node], settings: SettingsChanged(Settings()))), sequence: 1)
        #expect(audit.isMidway)
        #expect(audit.safety.unchecked > 0 && audit.clients.unchecked > 0)
        // An entry that was never committed, a log with a gap, and an answer that no write explains.
        for node in [NodeID(1), Self.node] {
            audit.check(.node(node, Term(1), .applied(Applied(index: LogIndex(9)))), sequence: 2)
        }
        audit.check(.node(Self.node, Term(1), .raft(.appended(Appended(first: LogIndex(9), entries: [])))), sequence: 3)
        audit.check(.called(ClientCall(client: "c1", call: 1, request: .get(key: [1], .readindex))), sequence: 4)
        audit.check(.returned(ClientReturn(client: "c1", call: 1, result: .value([1]))), sequence: 5)
        audit.finish()
        #expect(audit.findings.isEmpty)
        #expect(audit.safety.unchecked > 3 && audit.clients.unchecked > 1)
        audit.check(.node(Self.node, Term(1), .raft(.halted(.invariant("broken")))), sequence: 6)
        #expect(audit.findings.count == 1)
    }
}
