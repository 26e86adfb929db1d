import Effort
import NIOCore
import Testing

@testable import HTTP

private let start = "PUT /kv/x HTTP/1.1\r\nHost: localhost\r\n"
private let chunked = start + "Transfer-Encoding: chunked\r\n\r\n"
private let following = "GET /kv HTTP/1.1\r\nHost: localhost\r\n\r\n"

/// Where a request ends (RFC 9112, 6 and 7), and how long its parts may be.
struct FramingTests {
    /// Sends a request and another one. Checks that the first is refused, and that neither is handled.
    private func expectRefusal(of request: String, _ status: Int, naming cause: String) throws {
        let connection = try EmbeddedConnection()
        connection.send(request + following)
        #expect(connection.serve().isEmpty)
        let response = String(buffer: connection.received)
        #expect(connection.statuses == [status])
        #expect(response.contains("Connection: close") && response.contains(cause), "\(response)")
    }

    /// Returns the bodies of a request and of another one that follows it.
    private func bodies(of request: String) throws -> [String?] {
        let connection = try EmbeddedConnection()
        connection.send(request + following)
        return connection.serve().map { $0.body.map { String(buffer: $0) } }
    }

    @Test(
        "a request with an ambiguous length is refused, and ends its connection",
        arguments: [
            "Transfer-Encoding:", "Transfer-Encoding: ,", "Transfer-Encoding: identity", "Transfer-Encoding: chunked,",
            "Transfer-Encoding: chunked, gzip", "Transfer-Encoding: chunked, chunked", "Transfer-Encoding: chunked x",
            "Transfer-Encoding: chunked;a=b", "Transfer-Encoding: xchunked", "Transfer-Encoding: chun\u{212a}ed",
            "Transfer-Encoding: chunked\r\nTransfer-Encoding:",
            "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked",
            "Transfer-Encoding:\r\nContent-Length: 3", "Content-Length: 3\r\nTransfer-Encoding:",
            "Transfer-Encoding: chunked\r\nContent-Length: 3", "Content-Length: 3\r\nTransfer-Encoding: chunked",
            "Transfer-Encoding : chunked", "Transfer-Encoding:\r\n chunked", "A: b\nTransfer-Encoding: chunked",
            "Content-Length:", "Content-Length: 3\r\nContent-Length: 4", "Content-Length: 3, 4", "Content-Length: +3",
            "Content-Length: -3", "Content-Length: 0x3", "Content-Length: 1 3", "Content-Length: 18446744073709551619",
        ], ["", "Connection: upgrade\r\nUpgrade: h2c\r\n"])
    func ambiguous(_ headers: String, offer: String) throws {
        try expectRefusal(of: start + offer + headers + "\r\n\r\n3\r\nnew\r\n0\r\n\r\n", 400, naming: "HTTP/1.1\"")
    }

    @Test(
        "an HTTP/1.0 write is refused if its body has no length",
        arguments: [
            "PUT /kv/x HTTP/1.0\r\n\r\n", "POST /kv/x/incr HTTP/1.0\r\n\r\nby=5",
            "POST /kv/x/incr HTTP/1.0\r\nContent-Type: text/plain\r\n\r\n",
        ])
    func unsized(_ request: String) throws { try expectRefusal(of: request, 400, naming: "Content-Length") }

    @Test("HTTP/1.0 has no chunks")
    func oldClient() throws {
        let request = "PUT /kv/x HTTP/1.0\r\nConnection: keep-alive\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"
        try expectRefusal(of: request, 400, naming: "ambiguous")
    }

    @Test(
        "a malformed chunk is refused, and ends its connection",
        arguments: [
            "\r\n", ";a\r\n", " 1\r\nx\r\n0\r\n\r\n", "1 \r\nx\r\n0\r\n\r\n", "1 1\r\nx\r\n0\r\n\r\n",
            "0x1\r\nx\r\n0\r\n\r\n",
            "1\nx\r\n0\r\n\r\n", "1\rx\r\n0\r\n\r\n", "1;a\nb\r\nx\r\n0\r\n\r\n", "1;\0\r\nx\r\n0\r\n\r\n",
            "1\r\nx\n0\r\n\r\n",
            "1\r\nxy\r\n0\r\n\r\n", "1\r\nx0\r\n\r\n", "0\r\n\n", "0\r\n", "0\r\nA\r\n\r\n", "0\r\n: b\r\n\r\n",
            "0\r\nA : b\r\n\r\n", "0\r\nA: b\n\r\n", "0\r\nA: b\r\n c\r\n\r\n",
            "1;a=\"b\r\nx\r\n0\r\n\r\n", "1;a=\"b\\\"\r\nx\r\n0\r\n\r\n", "1;a=\"\\\r\nx\r\n0\r\n\r\n",
        ])
    func malformedChunks(_ body: String) throws {
        try expectRefusal(of: chunked + body, 400, naming: "malformed chunk")
    }

    @Test(
        "extensions and trailers are dropped",
        arguments: [
            "2\r\n\r\n\r\n0\r\n\r\n", "1;a=f\r\n\r\r\n01 \t; a = \"b;\\\"c\"\r\n\n\r\n000;é\r\n\r\n",
            "00000000000000000002\r\n\r\n\r\n0\r\nContent-Length: 9\r\nConnection: close\r\nA:\r\n\r\n",
        ], ["chunked", "CHUNKED \t", "gzip , chunked", "gzip\r\nTransfer-Encoding: chunked"])
    func chunks(_ body: String, coding: String) throws {
        #expect(try bodies(of: start + "Transfer-Encoding: \(coding)\r\n\r\n" + body) == ["\r\n", ""])
    }

    @Test("a chunk that is too large is refused before it is sent", arguments: ["100000", "ffffffffffffffffffff1"])
    func largeChunk(_ size: String) throws {
        let connection = try EmbeddedConnection()
        connection.send(chunked + "1\r\nx\r\n\(size)\r\n")
        connection.serve()
        #expect(connection.statuses == [413])
    }

    /// The request before and after a run of one character, and the number of its other bytes that count towards the limit.
    private static let runs: [(before: String, character: String, after: String, counted: Int)] = [
        (start + "A:", " ", "b\r\n\r\n", 24), (start + "A: b", "\t", "\r\n\r\n", 25),
        (start + "A:", "b", "\r\n\r\n", 23),
        (start, "A", ":\r\n\r\n", 22), (chunked + "0;", "a", "\r\n\r\n", 48), (chunked + "0", " ", ";\r\n\r\n", 48),
        (chunked, "0", "\r\n\r\n", 31), (chunked + "0\r\nA:", " ", "b\r\n\r\n", 52),
        (chunked + "0\r\n", "A", ":\r\n\r\n", 50),
    ]

    @Test(
        "headers, extensions and trailers have 256 KiB together, wherever the bytes are", .long, arguments: runs.indices
    )
    func longHeaders(index: Int) throws {
        let (before, character, after, counted) = FramingTests.runs[index]
        let longest = before + String(repeating: character, count: 262_144 - counted)
        #expect(try bodies(of: longest + after) == ["", ""])
        try expectRefusal(of: longest + character + after, 431, naming: "262144 bytes")
    }

    @Test(
        "a request line has 132 KiB after encoding",
        arguments: [("GET /", "k", 1), ("GET /", "é", 6), ("GET ", " ", 1)])
    func longTarget(before: String, character: String, size: Int) throws {
        let after = "/ HTTP/1.1\r\n"
        let longest = before + String(repeating: character, count: (135_168 - before.count - after.utf8.count) / size)
        #expect(try bodies(of: longest + after + "\r\n") == ["", ""])
        try expectRefusal(of: longest + character + after + "\r\n", 414, naming: "135168 bytes")
    }

    @Test(
        "a header's bytes that aren't UTF-8 count as the three that replace them", .long, arguments: [87_000, 88_000])
    func damagedHeader(size: Int) throws {
        let connection = try EmbeddedConnection()
        connection.send(start + "A: ")
        connection.send(ByteBuffer(repeating: 0xff, count: size))
        connection.send("\r\n\r\n")
        connection.serve()
        #expect(connection.statuses == [3 * size < 262_144 ? 200 : 431])
    }

    @Test("a request has 256 headers")
    func manyHeaders() throws {
        let most = start + String(repeating: "A: b\r\n", count: 255)
        #expect(try bodies(of: most + "\r\n") == ["", ""])
        try expectRefusal(of: most + "A: b\r\n\r\n", 431, naming: "at most 256")
    }
}
