import NIOCore
import Testing

@testable import HTTP

/// Bodies that arrive in chunks.
struct ChunkTests {
    private static let chunks = "6;a=f\r\n1\n\r\n0\n\r\n00A\r\n\r\n0\r\n\r\n\n\n\n\r\n0\r\nNote: x\r\n\r\n"

    @Test("the data of a chunk is one piece, however many lines it has")
    func pieces() {
        var cursor = ChunkCursor.start
        var rest = ArraySlice(ChunkTests.chunks.utf8)
        var lengths: [Int] = []
        while !rest.isEmpty {
            lengths.append(cursor.advance(in: rest))
            rest = rest.dropFirst(lengths[lengths.count - 1])
        }
        #expect(lengths == [7, 6, 2, 5, 10, 2, 3, 9, 2])
    }

    @Test("two requests with chunks stay apart, wherever their bytes are split")
    func split() throws {
        let request = "PUT /kv/x HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n" + ChunkTests.chunks
        let bytes = Array((request + request).utf8)
        for cut in bytes.indices {
            let connection = try EmbeddedConnection()
            connection.send(ByteBuffer(bytes: bytes[..<cut]))
            connection.send(ByteBuffer(bytes: bytes[cut...]))
            var bodies: [String?] = []
            for _ in 1...2 {
                connection.respond { request in
                    bodies.append(request.body.map { String(buffer: $0) })
                    return Response()
                }
                connection.read()
            }
            #expect(bodies == Array(repeating: "1\n\r\n0\n\r\n0\r\n\r\n\n\n\n", count: 2), "\(cut)")
        }
    }
}
