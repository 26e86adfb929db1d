import NIOCore
import NIOHTTP1

/// Enforces the limits of one connection: on the size and the duration of a request, on the time that the client takes
/// to read a response, and on idle time. Closes the connection only after the client could read the last response. It
/// sits between the HTTP codec and the `RequestHandler`, and is confined to the connection's event loop.
final class ConnectionGuard: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private let guards: ServerGuards
    private let dates: DateLine
    private let idleness: Idleness
    private let decoder: RequestDecoder
    private var timer: Scheduled<Void>?
    /// This handler's place in the pipeline, and that of the encoder, from which bytes go straight to the socket.
    private var contexts: (own: ChannelHandlerContext, encoder: ChannelHandlerContext)?

    /// The time at which the request that is still arriving began; `nil` between requests. Also set when the connection
    /// opens, so that a client that sends nothing times out.
    private var requestSince: NIODeadline?
    private var bodyBytes = 0
    private var isInBody = false
    /// Whether the current read has brought part of a request.
    private var hasReadPart = false
    /// Number of requests whose response isn't complete.
    private var unanswered = 0
    private var idleSince = NIODeadline.distantPast
    private var stuckSince: NIODeadline?
    /// Since when the end of a response waits for the socket. A small rest leaves the channel writable.
    private var unsentSince: NIODeadline?
    /// Whether the response is an event stream, which has no end of its own.
    private var isStream = false
    /// Whether the next response is the connection's last, and whether the client uses HTTP/1.0. Both decide the
    /// response's `Connection` header.
    private var isLast = false
    private var isOldClient = false
    /// Whether further input is dropped, because its request was rejected or the connection is closing.
    private var discards = false
    /// Since when the connection waits for the client to close it.
    private var lingersSince: NIODeadline?

    init(_ guards: ServerGuards, dates: DateLine, idleness: Idleness, decoder: RequestDecoder) {
        self.guards = guards
        self.dates = dates
        self.idleness = idleness
        self.decoder = decoder
    }

    func handlerAdded(context: ChannelHandlerContext) {
        contexts = (try? context.pipeline.syncOperations.context(handlerType: HTTPResponseEncoder.self)).map {
            (context, $0)
        }
        requestSince = context.eventLoop.now
        idleSince = context.eventLoop.now
        schedule(context)
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        timer?.cancel()
        (timer, contexts) = (nil, nil)
    }

    // MARK: - Inbound

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        hasReadPart = true
        guard !discards else { return }
        switch unwrapInboundIn(data) {
        case .head(let head): handle(head, in: data, context)
        case .body(let chunk):
            bodyBytes += chunk.readableBytes
            context.fireChannelRead(data)
            if bodyBytes > guards.limits.body { rejectRest(context) }
        case .end:
            (requestSince, isInBody) = (nil, false)
            decoder.end()
            context.fireChannelRead(data)
        }
    }

    private func handle(_ head: HTTPRequestHead, in data: NIOAny, _ context: ChannelHandlerContext) {
        // No request follows one that closes the connection.
        guard !isLast, idleness.wake() else {
            discards = true
            return
        }
        decoder.begin(head)
        requestSince = requestSince ?? context.eventLoop.now
        (bodyBytes, isInBody) = (0, true)
        unanswered += 1
        isOldClient = head.version == .http1_0
        if !head.isKeepAlive { isLast = true }
        let length = head.headers.first(name: "content-length").flatMap { Int($0) } ?? 0
        // An HTTP/1.0 client's `Expect` is ignored (RFC 9110, 10.1.1). `HTTPHandler` rejects unsupported expectations.
        let isExpecting = !isOldClient && head.headers.first(name: "expect")?.lowercased() == "100-continue"
        context.fireChannelRead(data)
        if length > guards.limits.body {
            rejectRest(context)
        } else if isExpecting, unanswered == 1 {
            context.writeAndFlush(
                wrapOutboundOut(.head(HTTPResponseHead(version: .http1_1, status: .continue))), promise: nil)
        }
    }

    /// Drops the rest of the connection's input. The request's handler sees the end of the body here, and the
    /// connection closes after the response.
    private func rejectRest(_ context: ChannelHandlerContext) {
        isLast = true
        discards = true
        requestSince = nil
        context.fireChannelRead(wrapInboundOut(.end(nil)))
        // The handler may have responded already, without reading the body.
        if unanswered == 0 { close(context: context, mode: .output, promise: nil) }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        if !hasReadPart, unanswered == 0, requestSince == nil { requestSince = context.eventLoop.now }
        hasReadPart = false
        context.fireChannelReadComplete()
        // The next handlers don't read any more, and dropped input must still be read.
        if discards { context.read() }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        // The client has closed its side: it still gets the response to a complete request.
        case ChannelEvent.inputClosed where unanswered == 0 || isStream: context.close(promise: nil)
        case ChannelEvent.inputClosed: isLast = true
        // The server is ending.
        case is ChannelShouldQuiesceEvent where unanswered == 0: context.close(promise: nil)
        case is ChannelShouldQuiesceEvent: isLast = true
        default: context.fireUserInboundEventTriggered(event)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard !discards else { return }
        guard error is HTTPParserError else { return context.fireErrorCaught(error) }
        guards.clientErrors.note(.garbage)
        isLast = true
        discards = true
        // The `RequestHandler` responds to a request that is malformed after its head.
        guard unanswered == 0 else { return context.fireErrorCaught(error) }
        // A request that was rejected by its head has its response already.
        guard !isInBody else { return close(context: context, mode: .output, promise: nil) }
        unanswered += 1
        let isTooLong = if case .headerOverflow? = error as? HTTPParserError { true } else { false }
        for part in (isTooLong ? HTTPError.headTooLarge : .malformedRequest).response.parts() {
            write(context: context, data: wrapOutboundOut(part), promise: nil)
        }
    }

    // MARK: - Outbound

    private var connectionHeader: String? { isLast && unanswered == 1 ? "close" : isOldClient ? "keep-alive" : nil }

    /// Sends a response of a known length as one buffer. The encoder would need three writes through the pipeline.
    func send(_ response: Response, body: ByteBuffer, isHead: Bool, promise: EventLoopPromise<Void>) {
        guard let contexts else { return promise.fail(ChannelError.ioOnClosedChannel) }
        let bytes = response.encoded(with: body, isHead: isHead, date: dates.now, connection: connectionHeader)
        unsentSince = contexts.own.eventLoop.now
        contexts.encoder.write(NIOAny(bytes), promise: promise)
        endResponse(contexts.own)
        contexts.encoder.flush()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        switch unwrapOutboundIn(data) {
        case .head(var head):
            guard head.status != .continue else { return context.write(data, promise: promise) }
            head.headers.add(name: "Date", value: dates.now)
            // A body without a length and without chunks ends with its connection.
            if head.version == .http1_0 { isLast = true }
            if let connectionHeader { head.headers.replaceOrAdd(name: "Connection", value: connectionHeader) }
            isStream = head.headers.first(name: "content-type") == ServerSentEvents.contentType
            context.write(wrapOutboundOut(.head(head)), promise: promise)
        case .body: context.write(data, promise: promise)
        case .end:
            let written = promise ?? context.eventLoop.makePromise(of: Void.self)
            written.futureResult.assumeIsolated().whenComplete { _ in self.noteWritten() }
            unsentSince = context.eventLoop.now
            context.write(data, promise: written)
            endResponse(context)
        }
    }

    /// Notes that the socket has taken a whole response. After the last one, the connection is idle, and may be closed
    /// to make room for another.
    func noteWritten() {
        unsentSince = nil
        guard unanswered == 0, !isLast else { return }
        idleness.rest()
        guards.connections.makeRoom()
    }

    private func endResponse(_ context: ChannelHandlerContext) {
        unanswered -= 1
        isStream = false
        guard unanswered == 0 else { return }
        idleSince = context.eventLoop.now
        guard isLast else { return }
        context.flush()
        close(context: context, mode: .output, promise: nil)
    }

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        if mode == .output {
            guard lingersSince == nil else {
                promise?.succeed()
                return
            }
            linger(context)
        }
        context.close(mode: mode, promise: promise)
    }

    /// Waits for the client to close the connection, and drops what it still sends. Closing a connection with unread
    /// bytes at once would lose the response that is on its way.
    private func linger(_ context: ChannelHandlerContext) {
        discards = true
        lingersSince = context.eventLoop.now
        timer?.cancel()
        schedule(context)
        context.read()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        stuckSince = context.channel.isWritable ? nil : context.eventLoop.now
        context.fireChannelWritabilityChanged()
    }

    // MARK: - Timeouts

    /// The time by which the client must read, send or close, and the error to log if it doesn't. `nil` while the
    /// client only waits for this node.
    private var deadline: (at: NIODeadline, complaint: Complaint?)? {
        if let lingersSince { return (lingersSince + TimeAmount(guards.limits.linger), nil) }
        if let since = stuckSince ?? unsentSince { return (since + TimeAmount(guards.limits.answer), .slowReader) }
        if unanswered > (requestSince == nil ? 0 : 1) { return nil }
        if let requestSince { return (requestSince + TimeAmount(guards.limits.request), .slowRequest) }
        return (idleSince + TimeAmount(guards.limits.idle), nil)
    }

    /// Schedules the next check of the deadline. The deadline changes with every request, but the timer isn't
    /// rescheduled: it fires at least as often as the shortest limit.
    private func schedule(_ context: ChannelHandlerContext) {
        let latest =
            context.eventLoop.now + TimeAmount(min(guards.limits.request, guards.limits.answer, guards.limits.idle))
        let next = min(deadline?.at ?? latest, latest)
        timer = context.eventLoop.assumeIsolated().scheduleTask(deadline: next) { self.checkDeadline(context) }
    }

    private func checkDeadline(_ context: ChannelHandlerContext) {
        guard let deadline, deadline.at <= context.eventLoop.now else { return schedule(context) }
        if let complaint = deadline.complaint { guards.clientErrors.note(complaint) }
        // Ignore the decoder's error about the request that this close cuts off.
        discards = true
        context.close(promise: nil)
    }
}
