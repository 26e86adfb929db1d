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

    /// A larger body isn't copied behind the head.
    private static let copiedBodyMax = 16 << 10

    /// Returns a whole response, or the head of a stream. A large body is returned separately, as `rest`.
    func encode(_ response: Response, date: String) -> (bytes: ByteBuffer, rest: ByteBuffer?) {
        let body: ByteBuffer? = if case .bytes(let body) = response.body { body } else { nil }
        let bodySize = body?.readableBytes ?? 0
        let isLarge = bodySize > Framing.copiedBodyMax
        var bytes = ByteBufferAllocator().buffer(capacity: 224 + (isLarge ? 0 : bodySize))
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
        if body != nil, status.mayHaveResponseBody { add("Content-Length", String(bodySize)) }
        if body == nil, hasChunks { add("Transfer-Encoding", "chunked") }
        add("Date", date)
        if isLast || isOldClient { add("Connection", isLast ? "close" : "keep-alive") }
        bytes.writeStaticString("\r\n")
        guard let body, !isHead else { return (bytes, nil) }
        if isLarge { return (bytes, body) }
        bytes.writeImmutableBuffer(body)
        return (bytes, nil)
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
