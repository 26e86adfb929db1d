import DequeModule
import NIOCore
import NIOHTTP1

/// An HTTP request. A ``RaftEvents/Request`` is a request to the store.
package struct WebRequest: Sendable {
    package let head: HTTPRequestHead
    /// The whole body. It fails if the client's message is malformed or incomplete.
    package let body: EventLoopFuture<ByteBuffer>

    /// The host name and port in the request. Those of an absolute target count before the header (RFC 9112, 3.2.2).
    var host: String? { absolute?.host ?? header("Host") }

    /// The path and the query.
    package var target: String { absolute?.target ?? head.uri }

    /// The parts of an absolute target, as proxies send it.
    private var absolute: (host: String, target: String)? {
        let scheme = "http://"
        guard !head.uri.hasPrefix("/"), head.uri.lowercased().hasPrefix(scheme) else { return nil }
        let rest = head.uri.dropFirst(scheme.count)
        let end = rest.firstIndex { $0 == "/" || $0 == "?" } ?? rest.endIndex
        return (String(rest[..<end]), rest[end...].hasPrefix("/") ? String(rest[end...]) : "/" + rest[end...])
    }

    /// The value of a header; `nil` if it is missing. Repeated headers are joined by commas.
    package func header(_ name: String) -> String? {
        let values = head.headers[name]
        return values.isEmpty ? nil : values.joined(separator: ", ")
    }
}

/// Passes the requests of a connection to the responder, one after the other, and writes the responses. It is confined
/// to the connection's event loop.
final class RequestHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private let responder: any Responder
    private let executor: LoopExecutor
    /// The requests that wait for the response before theirs.
    private var waiting = Deque<WebRequest>()
    private var isResponding = false
    /// Whether the channel wants to read. It doesn't while requests wait, so that a client can't fill the memory.
    private var isReadPending = false
    /// The body of the request that is arriving.
    private var body: (bytes: ByteBuffer, promise: EventLoopPromise<ByteBuffer>)?

    init(_ responder: any Responder, on loop: any EventLoop) {
        self.responder = responder
        executor = LoopExecutor(loop)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head):
            let promise = context.eventLoop.makePromise(of: ByteBuffer.self)
            body = (ByteBuffer(), promise)
            waiting.append(WebRequest(head: head, body: promise.futureResult))
            respondToNext(context)
        case .body(var chunk): body?.bytes.writeBuffer(&chunk)
        case .end:
            let whole = body
            body = nil
            whole?.promise.succeed(whole?.bytes ?? ByteBuffer())
        }
    }

    func read(context: ChannelHandlerContext) {
        isReadPending = !waiting.isEmpty
        if !isReadPending { context.read() }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        if let body { body.promise.fail(error) } else if !isResponding { context.close(promise: nil) }
        body = nil
    }

    func channelInactive(context: ChannelHandlerContext) {
        body?.promise.fail(ChannelError.inputClosed)
        body = nil
        waiting = []
        context.fireChannelInactive()
    }

    private func respondToNext(_ context: ChannelHandlerContext) {
        guard !isResponding, let request = waiting.popFirst() else { return }
        isResponding = true
        Task(executorPreference: executor) { [responder, channel = context.channel] in
            do {
                let response = try await RequestHandler.response(of: responder, to: request, on: channel)
                let parts = response.parts(
                    isHead: request.head.method == .HEAD, isOldClient: request.head.version == .http1_0)
                for part in parts { channel.write(part, promise: nil) }
                channel.flush()
                guard case .stream(let write) = response.body else { return }
                try await write(ResponseWriter(channel: channel))
                channel.writeAndFlush(HTTPServerResponsePart.end(nil), promise: nil)
            } catch {
                channel.close(promise: nil)
            }
        }
        guard waiting.isEmpty, isReadPending else { return }
        isReadPending = false
        context.read()
    }

    private static func response(
        of responder: any Responder, to request: WebRequest, on channel: any Channel
    ) async throws -> Response {
        do {
            return try await responder.respond(to: request, on: channel)
        } catch is HTTPParserError {
            return HTTPError.malformedRequest.response
        }
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .end = unwrapOutboundIn(data) else { return context.write(data, promise: promise) }
        // The next response begins when the client has received this one, so that they don't fill the memory.
        let written = promise ?? context.eventLoop.makePromise(of: Void.self)
        written.futureResult.assumeIsolated().whenSuccess {
            self.isResponding = false
            self.respondToNext(context)
        }
        context.write(data, promise: written)
    }
}
