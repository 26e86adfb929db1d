import ClusterControl
import ClusterTime
import RaftCore
import RaftEvents
import Testing
import TestSupport

@testable import EtcdCluster

@Suite("the proxies between members", .ownThreads, .timeLimit(.minutes(2)))
struct PeerProxiesTests {
    private let stage: ProxiedMembers

    init() throws { stage = try ProxiedMembers() }

    // MARK: - Streams

    @Test("a dropped message doesn't damage the ones after it, which the sender has shortened")
    func missingAppend() throws {
        let (writing, reading) = try stage.openStream(from: n1, to: n2, "msgapp")
        try writing.writeChunk(StreamFraming.append.frame(append(after: 5).encoded()))
        #expect(try receive(.append, on: reading) == [append(after: 5)])
        try stage.on { $0.apply(.hold, from: n1, to: n2) }
        // The short form: its type, the number of entries, each with its length, and the commit index.
        let short = [1] + number(1) + number(entry(7).encoded().count) + entry(7).encoded() + number(5)
        try writing.writeChunk(short)
        let held = try stage.reports { $0.sent.count == 2 }
        try stage.on { proxies in
            proxies.handle(.drop, .numbered(held.sent[1].number), from: n1, to: n2)
            proxies.apply(.release, from: n1, to: n2)
        }
        try writing.writeChunk([1] + number(0) + number(7))
        var empty = RaftMessage(type: .append, to: 0xa2, from: 0xa1, term: 3, logTerm: 3, index: 7)
        empty.commit = 7
        #expect(try receive(.append, on: reading) == [empty])
        let reports = try stage.reports { $0.delivered.count == 2 }
        #expect(reports.sent.map(\.message.index) == [5, 6, 7])
        #expect(reports.lost.map(\.reason) == [.dropped])
    }

    @Test("a cut link loses messages, but its streams stay open and carry heartbeats")
    func cut() throws {
        let (writing, reading) = try stage.openStream(from: n1, to: n2, "message")
        try stage.on { $0.apply(.cut, from: n1, to: n2) }
        try writing.writeChunk(StreamFraming.message.frame(RaftMessage(type: .vote, term: 1).encoded()))
        #expect(try stage.reports { !$0.lost.isEmpty }.lost.map(\.reason) == [.cut])
        #expect(try reading.readChunk() == StreamFraming.message.heartbeat)
        try stage.on { $0.apply(.heal, from: n1, to: n2) }
        try writing.writeChunk(StreamFraming.message.frame(RaftMessage(type: .vote, term: 2).encoded()))
        #expect(try receive(.message, on: reading).map(\.term) == [2])
    }

    @Test("a frozen clock delivers nothing, and afterwards the messages arrive in order")
    func frozen() throws {
        let (writing, reading) = try stage.openStream(from: n1, to: n2, "message")
        try stage.on { $0.setClock($0.clock.changed(toRate: 0)) }
        for term in 1...3 as ClosedRange<UInt64> {
            try writing.writeChunk(StreamFraming.message.frame(RaftMessage(type: .vote, term: term).encoded()))
        }
        try stage.reports { $0.sent.count == 3 }
        try stage.on { $0.apply(.latency(.milliseconds(1) ... .milliseconds(1)), from: n1, to: n2) }
        #expect(try stage.reports { _ in true }.delivered.isEmpty)
        try stage.on { $0.setClock($0.clock.changed(toRate: 1)) }
        try writing.writeChunk(StreamFraming.message.frame(RaftMessage(type: .vote, term: 4).encoded()))
        #expect(try receive(.message, on: reading, count: 4).map(\.term) == [1, 2, 3, 4])
    }

    @Test("an injected message arrives even on a cut link, with the members' IDs")
    func injected() throws {
        let (_, reading) = try stage.openStream(from: n1, to: n2, "message")
        _ = try stage.openStream(from: n2, to: n1, "message")
        try stage.on { proxies in
            proxies.apply(.cut, from: n1, to: n2)
            proxies.inject(RaftMessage(type: .timeoutNow), from: n1, to: n2)
        }
        let message = try #require(try receive(.message, on: reading).first)
        #expect((message.type, message.from, message.to) == (.timeoutNow, 0xa1, 0xa2))
        #expect(try stage.reports { !$0.delivered.isEmpty }.sent.map(\.isInjected) == [true])
    }

    @Test("the order to start an election is repeated until the member is in a later term")
    func ignoredElection() throws {
        let (_, reading) = try stage.openStream(from: n1, to: n2, "message")
        let (answering, _) = try stage.openStream(from: n2, to: n1, "message")
        try stage.on { proxies in
            // A second of cluster time is over soon.
            proxies.setClock(proxies.clock.changed(toRate: 100))
            proxies.startElection(of: n2, with: RaftMessage(type: .timeoutNow, term: 3), from: n1, repetitions: 1_000)
        }
        #expect(try receive(.message, on: reading, count: 3).map(\.term) == [3, 3, 3])
        // A pre-vote names the next term, but doesn't start it.
        try answering.writeChunk(StreamFraming.message.frame(RaftMessage(type: .preVote, term: 4).encoded()))
        let first = try stage.reports { $0.sent.contains { $0.message.type == .preVote } }.sent.count
        try stage.reports { $0.sent.count > first }
        try answering.writeChunk(StreamFraming.message.frame(RaftMessage(type: .vote, term: 4).encoded()))
        let last = try stage.reports { $0.sent.contains { $0.message.type == .vote } }.sent.count
        // Two heartbeats take more than a second.
        var heartbeats = 0
        while heartbeats < 2 { if try reading.readChunk() == StreamFraming.message.heartbeat { heartbeats += 1 } }
        #expect(try stage.reports { _ in true }.sent.count == last)
    }

    @Test("a receiver that reads nothing loses messages, so that they don't fill the memory")
    func readsNothing() throws {
        let (writing, reading) = try stage.openStream(from: n1, to: n2, "msgapp")
        let large = RaftMessage(type: .append, entries: [RaftEntry(data: [UInt8](repeating: 7, count: 1 << 20))])
        let frame = StreamFraming.append.frame(large.encoded())
        for _ in 0..<40 { try writing.writeChunk(frame) }
        let reports = try stage.reports { $0.delivered.count + $0.lost.count == 40 }
        #expect(reports.delivered.count > 10)
        #expect(Set(reports.lost.map(\.reason)) == [.full])
        #expect(try receive(.append, on: reading).first == large)
    }

    @Test("when one side closes a stream, the other side notices")
    func closes() throws {
        let (writing, reading) = try stage.openStream(from: n1, to: n2, "message")
        reading.close()
        #expect(writing.isAtEnd())
        let (second, other) = try stage.openStream(from: n1, to: n2, "message")
        second.close()
        #expect(other.isAtEnd())
    }

    @Test(
        "messages that wait from or to a killed member are lost",
        arguments: [(n1, .senderStopped), (n2, .unreachable)] as [(NodeID, MessageLost.Reason)])
    func killed(member: NodeID, reason: MessageLost.Reason) throws {
        let (writing, _) = try stage.openStream(from: n1, to: n2, "message")
        try stage.on { $0.apply(.hold, from: n1, to: n2) }
        try writing.writeChunk(StreamFraming.message.frame(RaftMessage(type: .vote).encoded()))
        try stage.reports { $0.sent.count == 1 }
        try stage.on { $0.dropConnections(of: member) }
        #expect(try stage.reports { !$0.lost.isEmpty }.lost.map(\.reason) == [reason])
        #expect(writing.isAtEnd())
    }

    // MARK: - Requests

    @Test("a message in a request is acknowledged at once, and delivered as a request when it is due")
    func posted() throws {
        try stage.on { $0.apply(.hold, from: n1, to: n2) }
        let sender = try stage.dial(n2)
        let message = RaftMessage(type: .heartbeat, to: 0xa2, from: 0xa1, term: 4)
        try post(message, on: sender)
        #expect(try sender.readHead().first == "HTTP/1.1 204 No Content")
        _ = try stage.accept(at: n2)
        try stage.on { $0.apply(.release, from: n1, to: n2) }
        _ = try stage.accept(at: n2)
        let member = try stage.accept(at: n2)
        let head = try member.readHead()
        #expect(head.first == "POST /raft HTTP/1.1")
        #expect(head.contains("X-Etcd-Cluster-ID: 77"))
        #expect(try member.read(message.encoded().count) == message.encoded())
        try stage.reports { $0.delivered == [1] }
    }

    @Test("a request with a message fails while the member is down, so that the sender notices")
    func postedToDeadMember() throws {
        stage.kill(n2)
        let sender = try stage.dial(n2)
        try post(RaftMessage(type: .heartbeat), on: sender)
        #expect(sender.isAtEnd())
        #expect(try stage.reports { !$0.lost.isEmpty }.lost.map(\.reason) == [.unreachable])
    }

    @Test("a snapshot waits on its link, and the member's response says whether it arrived")
    func snapshot() throws {
        try stage.on { $0.apply(.hold, from: n1, to: n2) }
        let (sender, frame) = try sendSnapshot()
        try stage.reports { $0.sent.map(\.message.type) == [.snapshot] }
        try stage.on { $0.handle(.deliver, .oldest(1), from: n1, to: n2) }
        let member = try stage.accept(at: n2)
        #expect(try member.readHead().first == "POST /raft/snapshot HTTP/1.1")
        var body: [UInt8] = []
        while body.count < frame.count + 4 { body += try member.readChunk() }
        #expect(body == frame + [1, 2, 3, 4])
        try member.write("HTTP/1.1 204 No Content\r\n\r\n")
        #expect(try sender.readHead().first == "HTTP/1.1 204 No Content")
        try stage.reports { $0.delivered == [1] }
    }

    @Test("a lost snapshot fails its request, so that the leader sends another")
    func lostSnapshot() throws {
        try stage.on { $0.apply(.cut, from: n1, to: n2) }
        let (sender, _) = try sendSnapshot()
        #expect(sender.isAtEnd())
        #expect(try stage.reports { !$0.lost.isEmpty }.lost.map(\.reason) == [.cut])
    }

    @Test("other requests pass unchanged, several on one connection")
    func otherRequests() throws {
        let dialer = try stage.dial(n1)
        for path in ["/version", "/members"] {
            try dialer.write("GET \(path) HTTP/1.1\r\nHost: x\r\n\r\n")
            let member = try stage.accept(at: n1)
            #expect(try member.readHead().first == "GET \(path) HTTP/1.1")
            try member.write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi")
            #expect(try dialer.readHead().first == "HTTP/1.1 200 OK")
            #expect(try dialer.read(2) == Array("hi".utf8))
        }
        #expect(try stage.reports { _ in true }.isEmpty)
    }

    @Test("the error for a port in use names the port")
    func portInUse() throws {
        let port = stage.port(of: n1)
        #expect {
            try stage.open(n3, port: port)
        } throws: { "\($0)".contains("port \(port)") }
    }

    // MARK: - Messages

    private func append(after index: UInt64) -> RaftMessage {
        RaftMessage(
            type: .append, to: 0xa2, from: 0xa1, term: 3, logTerm: 3, index: index, entries: [entry(index + 1)])
    }

    private func entry(_ index: UInt64) -> RaftEntry { RaftEntry(term: 3, index: index, data: [1, 2, 3]) }

    private func number(_ value: Int) -> [UInt8] { withUnsafeBytes(of: UInt64(value).bigEndian) { Array($0) } }

    /// Reads `count` messages of a stream. Each must be in its long form, because a new decoder doesn't know what came
    /// before.
    private func receive(_ framing: StreamFraming, on socket: TestSocket, count: Int = 1) throws -> [RaftMessage] {
        var messages: [RaftMessage] = []
        while messages.count < count {
            var decoder = StreamDecoder(framing, from: 0, to: 0)
            decoder.append(try socket.readChunk())
            while let frame = decoder.next() {
                if case .message(let message, _) = frame { messages.append(message) }
            }
        }
        return messages
    }

    private func post(_ message: RaftMessage, on socket: TestSocket) throws {
        let body = message.encoded()
        let headers = stage.headers(from: n1, to: n2)
        try socket.write("POST /raft HTTP/1.1\r\n\(headers)Content-Length: \(body.count)\r\n\r\n")
        try socket.write(body)
    }

    /// Sends a snapshot from node 1 to node 2, with four bytes of data. Returns the sender's end of the connection, and
    /// the message that it has sent.
    private func sendSnapshot() throws -> (TestSocket, frame: [UInt8]) {
        let sender = try stage.dial(n2)
        let frame = StreamFraming.message.frame(RaftMessage(type: .snapshot, to: 0xa2, from: 0xa1).encoded())
        let headers = stage.headers(from: n1, to: n2)
        try sender.write("POST /raft/snapshot HTTP/1.1\r\n\(headers)Transfer-Encoding: chunked\r\n\r\n")
        try sender.writeChunk(Array(frame.prefix(5)))
        try sender.writeChunk(frame.dropFirst(5) + [1, 2])
        try sender.writeChunk([3, 4])
        try sender.write("0\r\n\r\n")
        return (sender, frame)
    }
}
