import NIOCore
import Testing

@testable import HTTP

private let question = "GET /kv HTTP/1.1\r\nHost: localhost\r\n\r\n"
private let limits = ServiceOptions().limits

/// The time limits of a connection, on a clock that the tests move.
struct ConnectionTimeoutTests {
    @Test(
        "an incomplete request times out, whether it is the connection's first or second",
        arguments: [
            "G", "GET / HT", "GET / HTTP/1.1\r\nHost: local",
            "PUT /kv/x HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n123",
        ], [true, false])
    func slowRequest(_ start: String, isFirst: Bool) throws {
        let connection = try EmbeddedConnection()
        if !isFirst {
            connection.send(question)
            connection.respond()
            connection.read()
            connection.pass(.seconds(7))
        }
        connection.send(start)
        #expect(connection.closes(after: limits.request))
        #expect(connection.complaints == [.slowRequest])
    }

    @Test("a client that waits for the node doesn't time out, and is idle only from the response on")
    func waiting() throws {
        let connection = try EmbeddedConnection()
        connection.send(question)
        connection.pass(.seconds(3_600))
        connection.respond()
        connection.read()
        #expect(connection.closes(after: limits.idle))
        #expect(connection.complaints.isEmpty)
    }

    @Test("a client that has closed its side is released, even if the node never answers")
    func gone() throws {
        let connection = try EmbeddedConnection()
        connection.send(question + question)
        connection.closeOwnSide()
        connection.pass(limits.abandoned)
        connection.respond()
        connection.read()
        let text = String(buffer: connection.received)
        #expect(text.hasPrefix("HTTP/1.1 504") && !text.contains("HTTP/1.1 200"))
        #expect(!connection.isOpen)
    }

    @Test("a client has its time again whenever it has read something")
    func steadyReader() throws {
        let connection = try EmbeddedConnection()
        connection.send(question)
        connection.respond { _ in Response(body: ByteBuffer(repeating: 0, count: 1 << 20)) }
        for _ in 1...10 {
            connection.pass(limits.answer - .seconds(1))
            connection.read(20_000)
        }
        #expect(connection.closes(after: limits.answer))
        #expect(connection.complaints == [.slowReader])
    }
}
