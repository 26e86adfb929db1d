import Effort
import NIOCore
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

    private func connection(sending text: String) throws -> EmbeddedConnection {
        let connection = try EmbeddedConnection(guards)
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

    @Test("an unread response counts, unless all clients share its body", arguments: [true, false])
    func responses(isShared: Bool) throws {
        let readers = try [40_000, 45_000, 30_000].map { size in
            let reader = try connection(sending: question)
            let body = ByteBuffer(string: filler(size))
            reader.respond { _ in isShared ? Response(headers: [:], sharedBody: body) : Response(body: body) }
            return reader
        }
        #expect(readers.map(\.isOpen) == [true, isShared, true])
        for reader in readers { reader.read() }
        #expect(guards.memory.total == 0)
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
