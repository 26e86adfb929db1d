import NIOCore
import NIOHTTP1

/// Encodes the response to one request (RFC 9112, 2.1 and 6).
struct Framing {
    /// Whether the connection ends after the response.
    var isLast = true
    private var isHead = false
    private var isOldClient = false

    /// The framing for a request that couldn't be read.
    init() {}

    init(for head: HTTPRequestHead) {
        // The bytes after CONNECT are meant for a tunnel.
        isLast = !head.isKeepAlive || head.method == .CONNECT
        isHead = head.method == .HEAD
        isOldClient = head.version == .http1_0
    }

    static let invitation = ByteBuffer(string: "HTTP/1.1 100 Continue\r\n\r\n")

    /// Whether a body of unknown length is sent in chunks.
    var hasChunks: Bool { !isHead && !isOldClient }

    /// Returns the whole response, or the head of a stream.
    func encode(_ response: Response, date: String) -> ByteBuffer {
        let body: ByteBuffer? = if case .bytes(let body) = response.body { body } else { nil }
        var bytes = ByteBufferAllocator().buffer(capacity: 224 + (body?.readableBytes ?? 0))
        func add(_ name: String, _ value: String) {
            bytes.writeString(name)
            bytes.writeStaticString(": ")
            bytes.writeString(value)
            bytes.writeStaticString("\r\n")
        }
        let status = response.status
        bytes.writeString(
            status.code == 200 ? "HTTP/1.1 200 OK\r\n" : "HTTP/1.1 \(status.code) \(status.reasonPhrase)\r\n")
        for index in response.headers.indices { add(response.headers[index].name, response.headers[index].value) }
        if let body, status.mayHaveResponseBody { add("Content-Length", String(body.readableBytes)) }
        if body == nil, hasChunks { add("Transfer-Encoding", "chunked") }
        add("Date", date)
        if isLast || isOldClient { add("Connection", isLast ? "close" : "keep-alive") }
        bytes.writeStaticString("\r\n")
        if let body, !isHead { bytes.writeImmutableBuffer(body) }
        return bytes
    }

    /// Returns a piece of a stream, or its end for `nil` (RFC 9112, 7.1).
    func encode(piece: ByteBuffer?) -> ByteBuffer {
        // An empty chunk would end the stream.
        guard !isHead, piece?.readableBytes != 0 else { return ByteBuffer() }
        let piece = piece ?? ByteBuffer()
        guard hasChunks else { return piece }
        var bytes = ByteBufferAllocator().buffer(capacity: 12 + piece.readableBytes)
        bytes.writeString(String(piece.readableBytes, radix: 16) + "\r\n")
        bytes.writeImmutableBuffer(piece)
        bytes.writeStaticString("\r\n")
        return bytes
    }
}
