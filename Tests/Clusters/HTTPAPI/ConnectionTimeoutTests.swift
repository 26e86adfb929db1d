import NIOCore
import NIOEmbedded
import NIOHTTP1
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
        let connection = try GuardedConnection()
        if !isFirst {
            try connection.receive(question)
            try connection.respond()
            connection.pass(.seconds(7))
        }
        try connection.receive(start)
        #expect(connection.closes(after: limits.request))
        #expect(connection.complaints == [.slowRequest])
    }

    @Test("a client that waits for the node doesn't time out, and is idle only from the response on")
    func waiting() throws {
        let connection = try GuardedConnection()
        try connection.receive(question)
        connection.pass(.seconds(3_600))
        try connection.respond()
        #expect(connection.closes(after: limits.idle))
        #expect(connection.complaints.isEmpty)
    }

    @Test("an event stream doesn't count as idle")
    func stream() throws {
        let connection = try GuardedConnection()
        try connection.receive(question)
        try connection.beginResponse(["Content-Type": ServerSentEvents.contentType])
        connection.pass(.seconds(3_600))
        #expect(connection.isOpen)
    }
}

/// A server's end of a connection, without a socket.
private struct GuardedConnection {
    private let channel = EmbeddedChannel()
    private let guards = ServerGuards(ServiceOptions())

    init() throws {
        let decoder = RequestDecoder()
        try channel.pipeline.syncOperations.addHandlers(
            ByteToMessageHandler(decoder),
            ConnectionGuard(guards, dates: DateLine(), idleness: Idleness(), decoder: decoder))
        try channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 80)).wait()
    }

    var isOpen: Bool { channel.isActive }

    var complaints: [Complaint] { guards.clientErrors.counts.filter { $0.count > 0 }.map(\.complaint) }

    func receive(_ text: String) throws { try channel.writeInbound(ByteBuffer(string: text)) }

    func beginResponse(_ headers: HTTPHeaders = [:]) throws {
        let head = HTTPResponseHead(version: .http1_1, status: .ok, headers: headers)
        try channel.writeOutbound(HTTPServerResponsePart.head(head))
    }

    func respond() throws {
        try beginResponse()
        try channel.writeOutbound(HTTPServerResponsePart.end(nil))
    }

    func pass(_ time: Duration) { channel.embeddedEventLoop.advanceTime(by: TimeAmount(time)) }

    /// Lets time pass. Returns whether the connection has closed in its last millisecond.
    func closes(after time: Duration) -> Bool {
        pass(time - .milliseconds(1))
        let wasOpen = isOpen
        pass(.milliseconds(1))
        return wasOpen && !isOpen
    }
}
