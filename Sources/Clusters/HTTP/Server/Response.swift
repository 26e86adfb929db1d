import NIOCore
import NIOHTTP1

/// An HTTP response.
package struct Response: Sendable {
    enum Body: Sendable {
        case bytes(ByteBuffer)
        /// Writes a body of unknown length. The response ends when the closure returns.
        case stream(@Sendable (ResponseWriter) async throws -> Void)
    }

    package var status: HTTPResponseStatus
    package var headers: HTTPHeaders
    var body: Body

    package init(status: HTTPResponseStatus = .ok, headers: HTTPHeaders = [:], body: ByteBuffer = ByteBuffer()) {
        (self.status, self.headers, self.body) = (status, headers, .bytes(body))
    }

    package init(headers: HTTPHeaders, stream: @escaping @Sendable (ResponseWriter) async throws -> Void) {
        (status, self.headers, body) = (.ok, headers, .stream(stream))
    }

    /// A JSON response. With `hasLines`, each field has a line of its own.
    package init(
        json body: some Encodable, hasLines: Bool = false, status: HTTPResponseStatus = .ok, headers: HTTPHeaders = [:]
    ) {
        self.init(status: status, headers: headers, body: ByteBuffer(json: body, hasLines: hasLines))
        self.headers.replaceOrAdd(name: "Content-Type", value: "application/json")
    }

    package init(text: String, type: String = "text/plain; charset=utf-8") {
        self.init(headers: ["Content-Type": type], body: ByteBuffer(string: text))
    }

    /// Returns the whole message for the socket (RFC 9112, 2.1).
    func encoded(with body: ByteBuffer, isHead: Bool, date: String, connection: String?) -> ByteBuffer {
        var bytes = ByteBufferAllocator().buffer(capacity: 224 + body.readableBytes)
        func add(_ name: String, _ value: String) {
            bytes.writeString(name)
            bytes.writeStaticString(": ")
            bytes.writeString(value)
            bytes.writeStaticString("\r\n")
        }
        bytes.writeString(
            status.code == 200 ? "HTTP/1.1 200 OK\r\n" : "HTTP/1.1 \(status.code) \(status.reasonPhrase)\r\n")
        for index in headers.indices {
            let (name, value) = headers[index]
            if connection == nil || name != "Connection" { add(name, value) }
        }
        if status.mayHaveResponseBody { add("Content-Length", String(body.readableBytes)) }
        add("Date", date)
        if let connection { add("Connection", connection) }
        bytes.writeStaticString("\r\n")
        if !isHead { bytes.writeImmutableBuffer(body) }
        return bytes
    }

    /// The parts to write, without those of a stream. The response to a `HEAD` request has no body.
    func parts(isHead: Bool = false, isOldClient: Bool = false) -> [HTTPServerResponsePart] {
        var head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
        guard case .bytes(let bytes) = body else {
            // Without this, the encoder would send chunks, which neither request may get (RFC 9112, 6.1 and 6.3).
            if isHead || isOldClient { head.version = .http1_0 }
            return [.head(head)]
        }
        head.headers.add(name: "Content-Length", value: "\(bytes.readableBytes)")
        return [.head(head)] + (isHead || bytes.readableBytes == 0 ? [] : [.body(.byteBuffer(bytes))]) + [.end(nil)]
    }
}

/// Writes the body of a response piece by piece.
package struct ResponseWriter: Sendable {
    let channel: any Channel

    /// Writes a piece, and waits while the client reads too slowly.
    package func write(_ bytes: ByteBuffer) async throws {
        guard channel.isActive else { throw ChannelError.ioOnClosedChannel }
        let written: EventLoopFuture<Void> = channel.writeAndFlush(HTTPServerResponsePart.body(.byteBuffer(bytes)))
        if !channel.isWritable { try await written.get() }
    }
}
