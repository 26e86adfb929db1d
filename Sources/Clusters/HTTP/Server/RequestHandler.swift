import DequeModule
import NIOCore
import NIOHTTP1

/// A request that waits for its response. Use it only on the event loop of its ``channel``.
package struct Exchange: Sendable {
    package let request: WebRequest
    package let channel: any Channel
    fileprivate let handler: NIOLoopBound<RequestHandler>

    package func respond(_ response: Response) { handler.value.send(response, to: request) }

    /// Ends the exchange after an error of the connection.
    package func fail(_ error: any Error) {
        if error is HTTPParserError {
            respond(HTTPError.malformedRequest.response)
        } else {
            channel.close(promise: nil)
        }
    }

    /// Runs `work` in a task, and passes its result to `completion` on the event loop. A task costs more than a whole
    /// write to the store, so frequent requests do without one.
    package func run<Value: Sendable>(
        _ work: @escaping @Sendable () async throws -> Value,
        completion: @escaping @Sendable (Result<Value, any Error>) -> Void
    ) {
        let promise = channel.eventLoop.makePromise(of: Value.self)
        promise.futureResult.whenComplete(completion)
        Task(executorPreference: LoopExecutor(channel.eventLoop)) {
            do { promise.succeed(try await work()) } catch { promise.fail(error) }
        }
    }
}

/// Passes the requests of a connection to the responder, one after the other, and writes the responses. It is confined
/// to the connection's event loop.
final class RequestHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart

    private let responder: any Responder
    private let connectionGuard: ConnectionGuard
    /// `nil` once the connection has closed.
    private var context: ChannelHandlerContext?
    private var reference: NIOLoopBound<RequestHandler>?
    /// The requests that wait for the response before theirs.
    private var waiting = Deque<WebRequest>()
    private var isResponding = false
    /// Whether the channel wants to read. It doesn't while requests wait, so that a client can't fill the memory.
    private var isReadPending = false
    /// The request that is arriving. If a read ends before its body does, it is passed on with a promise.
    private var head: HTTPRequestHead?
    private var body: ByteBuffer?
    private var promisedBody: EventLoopPromise<ByteBuffer>?

    init(_ responder: any Responder, behind connectionGuard: ConnectionGuard) {
        self.responder = responder
        self.connectionGuard = connectionGuard
    }

    func handlerAdded(context: ChannelHandlerContext) {
        (self.context, reference) = (context, NIOLoopBound(self, eventLoop: context.eventLoop))
    }

    func handlerRemoved(context: ChannelHandlerContext) { (self.context, reference) = (nil, nil) }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): self.head = head
        case .body(var chunk): body.setOrWriteBuffer(&chunk)
        case .end:
            let bytes = body.take() ?? ByteBuffer()
            promisedBody.take()?.succeed(bytes)
            if let head = head.take() { enqueue(WebRequest(head: head, body: .complete(bytes))) }
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) { enqueueIncomplete(context) }

    private func enqueueIncomplete(_ context: ChannelHandlerContext) {
        guard let head = head.take() else { return }
        let promise = context.eventLoop.makePromise(of: ByteBuffer.self)
        promisedBody = promise
        enqueue(WebRequest(head: head, body: .arriving(promise.futureResult)))
    }

    private func enqueue(_ request: WebRequest) {
        waiting.append(request)
        respondToNext()
    }

    func read(context: ChannelHandlerContext) {
        isReadPending = !waiting.isEmpty
        if !isReadPending { context.read() }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        enqueueIncomplete(context)
        if let promise = promisedBody.take() {
            promise.fail(error)
        } else if !isResponding {
            context.close(promise: nil)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        promisedBody.take()?.fail(ChannelError.inputClosed)
        (head, waiting) = (nil, [])
        context.fireChannelInactive()
    }

    private func respondToNext() {
        guard !isResponding, let request = waiting.popFirst(), let context, let reference else { return }
        isResponding = true
        responder.handle(Exchange(request: request, channel: context.channel, handler: reference))
        guard waiting.isEmpty, isReadPending else { return }
        isReadPending = false
        context.read()
    }

    fileprivate func send(_ response: Response, to request: WebRequest) {
        guard let context else { return }
        let isHead = request.head.method == .HEAD
        // The next response begins when the client has received this one, so that they don't fill the memory.
        let written = context.eventLoop.makePromise(of: Void.self)
        written.futureResult.assumeIsolated().whenSuccess {
            self.connectionGuard.noteWritten()
            self.isResponding = false
            // A client with many pipelined requests must not keep the loop to itself.
            if !self.waiting.isEmpty { context.eventLoop.assumeIsolated().execute { self.respondToNext() } }
        }
        switch response.body {
        case .bytes(let bytes): connectionGuard.send(response, body: bytes, isHead: isHead, promise: written)
        case .stream(let write):
            let channel = context.channel
            for part in response.parts(isHead: isHead, isOldClient: request.head.version == .http1_0) {
                channel.writeAndFlush(part, promise: nil)
            }
            Task(executorPreference: LoopExecutor(context.eventLoop)) {
                do {
                    try await write(ResponseWriter(channel: channel))
                    channel.writeAndFlush(HTTPServerResponsePart.end(nil), promise: written)
                } catch {
                    written.fail(error)
                    channel.close(promise: nil)
                }
            }
        }
    }
}
