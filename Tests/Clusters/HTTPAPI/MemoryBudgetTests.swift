import Effort
import NIOCore
import NIOEmbedded
import NIOHTTP1
import RaftCore
import Testing

@testable import HTTP

private let question = "GET /kv HTTP/1.1\r\nHost: localhost\r\n\r\n"

/// The limit for the bytes that all connections hold together.
struct MemoryBudgetTests {
    private let guards = ServerGuards { ($0.memory, $0.allowance) = (100_000, 1_000) }

    private func filler(_ count: Int) -> String { String(repeating: "x", count: count) }

    private func write(of size: Int) -> String {
        "PUT /kv/x HTTP/1.1\r\nContent-Length: \(size)\r\n\r\n" + filler(size)
    }

    private func connection(sending text: String, after time: Duration = .zero) throws -> EmbeddedConnection {
        let connection = try EmbeddedConnection(guards)
        connection.pass(time)
        connection.send(text)
        connection.read()
        return connection
    }

    @Test(
        "at the limit, the largest unfinished request is refused, and a smaller one is served",
        arguments: ["GET /", "GET / HTTP/1.1\r\nA: ", "PUT / HTTP/1.1\r\nContent-Length: 99999\r\n\r\n"])
    func largest(start: String) throws {
        let unfinished = try [30_000, 40_000, 20_000].map { try connection(sending: start + filler($0)) }
        let good = try connection(sending: write(of: 20_000))
        #expect(good.serve().count == 1)
        for connection in unfinished { connection.read() }
        #expect(unfinished.map(\.statuses) == [[], [503], []])
        #expect(String(buffer: unfinished[1].received).contains("limit of 100000 bytes"))
        #expect(good.complaints == [.memoryIsFull])
    }

    @Test("a request counts until the responder is done with it, even if its client has gone")
    func waiting() throws {
        var gone: EmbeddedConnection? = try connection(sending: write(of: 99_900))
        gone?.reset()
        #expect(try connection(sending: write(of: 2_000)).statuses == [503])
        #expect(try connection(sending: write(of: 900)).serve().count == 1)
        gone?.respond()
        gone = nil
        #expect(guards.memory.total == 0)
    }

    @Test("a client whose pipelined requests are evicted gets the response to its open one")
    func pipelined() throws {
        let eager = try connection(sending: String(repeating: question, count: 1_600))
        #expect(try connection(sending: write(of: 50_000)).serve().count == 1)
        #expect(eager.serve().count == 1)
        #expect(eager.statuses == [200] && String(buffer: eager.received).contains("Connection: close"))
    }

    private func reader(of size: Int, isShared: Bool = false, after time: Duration = .zero) throws -> EmbeddedConnection
    {
        let reader = try connection(sending: question, after: time)
        let body = ByteBuffer(string: filler(size))
        reader.respond { _ in isShared ? Response(headers: [:], sharedBody: body) : Response(body: body) }
        return reader
    }

    @Test(
        "a response without room is refused before it begins, unless all clients share its body",
        arguments: [true, false])
    func responses(isShared: Bool) throws {
        let readers = try [40_000, 45_000, 30_000].map { try reader(of: $0, isShared: isShared) }
        for reader in readers { reader.read() }
        #expect(readers.map(\.statuses) == [[200], [200], [isShared ? 200 : 503]])
        #expect(readers.allSatisfy { $0.isOpen })
        #expect(guards.memory.total == 0)
    }

    @Test("only a slow client loses a response that has begun")
    func slowReaders() throws {
        let readers = try [40_000, 45_000].map { try reader(of: $0) }
        #expect(try connection(sending: write(of: 30_000)).statuses == [503])
        #expect(try connection(sending: write(of: 30_000), after: guards.limits.grace).serve().count == 1)
        #expect(readers.map(\.isOpen) == [true, false])
    }

    @Test("slow clients make room for a larger request or response")
    func slowWriters() throws {
        let slow = try [30_000, 35_000, 25_000].map { try connection(sending: "GET /" + filler($0)) }
        #expect(try connection(sending: write(of: 40_000), after: guards.limits.grace).serve().count == 1)
        let good = try reader(of: 60_000, after: guards.limits.grace)
        for connection in slow + [good] { connection.read() }
        #expect((slow + [good]).map(\.statuses) == [[503], [503], [], [200]])
    }

    @Test("a small request whose client has gone keeps its connection's place until the responder is done with it")
    func orphan() throws {
        let guards = ServerGuards { $0.connections = 1 }
        let socket = ListeningSocket()
        let listener = EmbeddedChannel(handlers: [socket, ConnectionLimit(guards: guards)])
        var gone: EmbeddedConnection? = try EmbeddedConnection(guards, listener: listener)
        listener.read()
        gone?.send(question)
        gone?.reset()
        #expect(!socket.accepts)
        gone?.respond()
        gone = nil
        #expect(socket.accepts)
    }

    @Test("the unfinished requests of random clients never have more bytes than the limit")
    func randomClients() throws {
        for seed in Effort.rounds(40, thorough: 400) {
            var random = Generator(seed: seed)
            let starts = ["GET /", "GET / HTTP/1.1\r\nA: ", "PUT / HTTP/1.1\r\nContent-Length: 999999\r\n\r\n"]
            let clients = try (0..<12).map { try connection(sending: starts[$0 % starts.count]) }
            var sent = clients.map { _ in 0 }
            for _ in 1...60 {
                let (index, size) = (Int(random.below(12)), Int.random(in: 1_000...20_000, using: &random))
                clients[index].send(filler(size))
                sent[index] += size
                for client in clients { client.read() }
                let held = zip(clients, sent).filter { $0.0.received.readableBytes == 0 }.map(\.1).reduce(0, +)
                #expect(held <= guards.limits.memory, "seed \(seed)")
            }
            #expect(try connection(sending: question).serve().count == 1, "seed \(seed)")
            for client in clients { client.reset() }
            #expect(guards.memory.total == 0, "seed \(seed)")
        }
    }
}

private final class ListeningSocket: ChannelOutboundHandler {
    typealias OutboundIn = Never

    private(set) var accepts = false

    func read(context: ChannelHandlerContext) { accepts = true }
}
