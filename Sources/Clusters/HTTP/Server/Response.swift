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
    /// True if all clients get the same buffer as the body, so that a slow client needs no memory for it.
    private(set) var isShared = false

    package init(status: HTTPResponseStatus = .ok, headers: HTTPHeaders = [:], body: ByteBuffer = ByteBuffer()) {
        (self.status, self.headers, self.body) = (status, headers, .bytes(body))
    }

    /// A response whose body stays in memory anyway, such as a page.
    package init(headers: HTTPHeaders, sharedBody: ByteBuffer) {
        self.init(headers: headers, body: sharedBody)
        isShared = true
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

    /// The bytes of the body that are in memory only for this response.
    var ownSize: Int { if case .bytes(let bytes) = body, !isShared { bytes.readableBytes } else { 0 } }

    var isStream: Bool { if case .stream = body { true } else { false } }
}

/// Writes the body of a response piece by piece.
package struct ResponseWriter: Sendable {
    let connection: NIOLoopBound<Connection>

    /// Writes a piece, and waits while the client reads too slowly.
    package func write(_ bytes: ByteBuffer) async throws { try await send(bytes) }

    func finish() async throws { try await send(nil) }

    private func send(_ piece: ByteBuffer?) async throws {
        try await connection.eventLoop.submit { [connection] in try connection.value.continueStream(with: piece) }
            .flatMap { $0 }.get()
    }
}
