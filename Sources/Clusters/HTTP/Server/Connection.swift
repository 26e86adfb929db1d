import NIOCore
import NIOHTTP1

/// A server's end of an HTTP connection. It carries out the transitions of its ``ConnectionState``: reads requests,
/// passes them to the responder, and writes the responses. It is confined to the connection's event loop.
final class Connection: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = Never
    typealias OutboundOut = ByteBuffer

    /// The event with which a stopping server ends the requests that are still open.
    struct ServerHasEnded: Sendable {}

    private let responder: any Responder
    private let guards: ServerGuards
    private let idleness: Idleness
    private let listener: (any Channel)?
    private var reader: RequestReader
    private var share: MemoryBudget.Share
    /// The size of the request that the responder has.
    private var requestSize = 0
    /// The size of the response that waits for the socket, without a body that responses share.
    private var responseSize = 0
    private var state = ConnectionState.closed
    private var timer: Scheduled<Void>?
    /// Set if the connection has closed while the responder had a request. It is fulfilled when the responder is done.
    private var release: EventLoopPromise<Void>?
    /// `nil` once the connection has closed.
    private var context: ChannelHandlerContext?

    /// A response is written in pieces of this size. Each one that the socket takes shows that the client reads.
    private static let pieceSize = 16 << 10
    /// While more bytes than these wait behind the open request, no more are read.
    private static let backlogMax = 64 << 10

    private init(_ channel: any Channel, of listener: (any Channel)?, _ responder: any Responder, idleness: Idleness) {
        self.responder = responder
        self.idleness = idleness
        self.listener = listener
        guards = responder.guards
        reader = RequestReader(limits: guards.limits.head)
        share = MemoryBudget.Share(of: guards.memory, for: channel)
    }

    deinit { release?.succeed() }

    /// Serves a channel that was just accepted. Call this on its event loop.
    static func serve(
        _ channel: any Channel, of listener: (any Channel)?, with responder: any Responder, idleness: Idleness
    ) throws {
        let connection = Connection(channel, of: listener, responder, idleness: idleness)
        try channel.pipeline.syncOperations.addHandlers(connection, connection.reader.heads)
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        state = .idle(since: context.eventLoop.now, isNew: true)
        scheduleCheck(context)
    }

    func channelInactive(context: ChannelHandlerContext) { state = .closed }

    func handlerRemoved(context: ChannelHandlerContext) {
        state = .closed
        timer?.cancel()
        timer = nil
        self.context = nil
        reader.stop(context)
        responseSize = 0
        recordUsage()
        guard requestSize > 0 else { return }
        let release = context.eventLoop.makePromise(of: Void.self)
        self.release = release
        listener?.pipeline.fireUserInboundEventTriggered(
            ConnectionLimit.Orphan(end: release.futureResult))
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { close(context) }

    private func close(_ context: ChannelHandlerContext) {
        state = .closed
        context.close(promise: nil)
    }

    // MARK: - Requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        reader.append(unwrapInboundIn(data))
        // A request that these bytes complete can no longer be evicted afterwards.
        recordUsage()
        readOn(context)
    }

    func read(context: ChannelHandlerContext) {
        if state.wantsInput || reader.backlog <= Connection.backlogMax { context.read() }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent { return scheduleCheck(context) }
        if event is ServerHasEnded { return endWithServer(context) }
        if event is MemoryBudget.Eviction { return giveUpMemory(context) }
        guard case ChannelEvent.inputClosed = event else { return }
        reader.isAtEnd = true
        switch state {
        case .streaming, .lingering: close(context)
        // The client still gets the responses to its complete requests.
        default: readOn(context)
        }
    }

    private func endWithServer(_ context: ChannelHandlerContext) {
        switch state {
        case .waiting: send(HTTPError.unfinishedRequest.response)
        case .readingHead, .readingBody:
            state.abandonRequest(at: context.eventLoop.now)
            send(HTTPError.stoppingServer.response)
        case .idle, .streaming, .sending, .lingering, .closed: close(context)
        }
    }

    /// Decodes until a request is complete, or more bytes are needed.
    private func readOn(_ context: ChannelHandlerContext) {
        guard state.wantsInput else { return }
        defer { recordUsage() }
        let now = context.eventLoop.now
        do {
            while let part = try reader.next(context) {
                let action: ConnectionState.Action
                switch part {
                case .head(let head, let length):
                    guard idleness.wake() else { return close(context) }
                    action = state.receive(head, length: length, bodyMax: responder.bodyMax(of: head), at: now)
                case .chunkSize(let size): action = state.expect(size, at: now)
                case .body(let piece): action = state.receive(piece, at: now)
                case .end: action = state.receive(nil, at: now)
                }
                switch action {
                case .readOn: break
                case .invite: context.writeAndFlush(wrapOutboundOut(Framing.invitation), promise: nil)
                case .handle(let request):
                    requestSize = request.head.size + (request.body?.readableBytes ?? 0)
                    return responder.handle(Exchange(request, on: context.channel, connection: self))
                }
            }
        } catch {
            return reject(with: error, context)
        }
        if reader.isAtEnd { return reader.isInRequest ? reject(with: .incompleteRequest, context) : close(context) }
        if reader.isInRequest { state.noteIncompleteHead(at: now) }
        context.read()
    }

    private func reject(with error: HTTPError, _ context: ChannelHandlerContext) {
        guards.clientErrors.note(error.complaint ?? .garbage)
        state.abandonRequest(at: context.eventLoop.now)
        send(error.response)
    }

    // MARK: - Responses

    /// Begins the response to the open request. Does nothing if the client has gone.
    func send(_ response: Response) {
        guard let context else { return }
        guard makeRoom(for: response, context) else {
            guards.clientErrors.note(.memoryIsFull)
            return send(HTTPError.memoryIsFull(guards.limits).response)
        }
        let hasNoMoreRequests = reader.isStopped || reader.isAtEnd && reader.backlog == 0
        let isLast = guards.connections.isEnding || hasNoMoreRequests
        guard let framing = state.beginResponse(isStream: response.isStream, isLast: isLast, at: context.eventLoop.now)
        else { return }
        if framing.isLast { reader.stop(context) }
        requestSize = 0
        defer { recordUsage() }
        let (bytes, rest) = framing.encode(response, date: guards.dates.now)
        guard case .stream(let writeBody) = response.body else {
            responseSize = bytes.readableBytes + (response.isShared ? 0 : rest?.readableBytes ?? 0)
            if rest != nil { context.write(wrapOutboundOut(bytes), promise: nil) }
            return _ = write(rest ?? bytes, context)
        }
        context.writeAndFlush(wrapOutboundOut(bytes), promise: nil)
        let writer = ResponseWriter(connection: NIOLoopBound(self, eventLoop: context.eventLoop))
        Task(executorPreference: LoopExecutor(context.eventLoop)) { [channel = context.channel] in
            do {
                try await writeBody(writer)
                try await writer.finish()
            } catch {
                channel.close(promise: nil)
            }
        }
    }

    /// Writes a piece of a stream, or `nil` for its end. The future completes when the socket has taken it.
    func continueStream(with piece: ByteBuffer?) throws -> EventLoopFuture<Void> {
        guard let context, let framing = state.continueStream(isEnd: piece == nil, at: context.eventLoop.now) else {
            throw ChannelError.ioOnClosedChannel
        }
        return write(framing.encode(piece: piece), context)
    }

    private func write(_ bytes: ByteBuffer, _ context: ChannelHandlerContext) -> EventLoopFuture<Void> {
        var rest = bytes
        while rest.readableBytes > Connection.pieceSize, let piece = rest.readSlice(length: Connection.pieceSize) {
            context.write(wrapOutboundOut(piece)).assumeIsolated().whenSuccess {
                self.state.noteProgress(isAll: false, at: context.eventLoop.now)
            }
        }
        let written = context.writeAndFlush(wrapOutboundOut(rest))
        written.assumeIsolated().whenSuccess { self.finishWrite(context) }
        return written
    }

    private func finishWrite(_ context: ChannelHandlerContext) {
        state.noteProgress(isAll: true, at: context.eventLoop.now)
        responseSize = 0
        recordUsage()
        switch state {
        case .idle where reader.backlog > 0:
            // A client with many pipelined requests must not keep the loop to itself.
            context.eventLoop.assumeIsolated().execute {
                self.readOn(context)
                self.restIfUnused()
            }
        case .idle:
            readOn(context)
            restIfUnused()
        case .lingering where reader.isAtEnd: close(context)
        case .lingering:
            context.close(mode: .output, promise: nil)
            context.read()
            restIfUnused()
            if guards.connections.isEnding { scheduleCheck(context) }
        default: break
        }
    }

    /// Lets the server close a connection without a request, to make room for another.
    private func restIfUnused() {
        switch state {
        case .idle, .readingHead, .lingering:
            idleness.rest()
            guards.connections.makeRoom()
        case .readingBody, .waiting, .streaming, .sending, .closed: break
        }
    }

    // MARK: - Memory

    private var usage: MemoryBudget.Usage {
        MemoryBudget.Usage(
            refusable: reader.backlog + state.partialRequestSize, sending: responseSize, fixed: requestSize)
    }

    /// Reports the bytes that the connection holds. If that exceeds the budget, this or another connection is evicted.
    private func recordUsage() { evict(share.record(usage)) }

    /// Returns whether the budget has room for a response. Only a request that has changed nothing has a large one.
    private func makeRoom(for response: Response, _ context: ChannelHandlerContext) -> Bool {
        guard case .waiting = state, response.ownSize > guards.limits.allowance else { return true }
        let evicted = share.record(MemoryBudget.Usage(refusable: reader.backlog + response.ownSize))
        evict(evicted.filter { $0 !== context.channel })
        return !evicted.contains { $0 === context.channel }
    }

    private func evict(_ channels: [any Channel]) {
        for channel in channels { channel.pipeline.fireUserInboundEventTriggered(MemoryBudget.Eviction()) }
    }

    private func giveUpMemory(_ context: ChannelHandlerContext) {
        defer { recordUsage() }
        // If the event comes from another event loop, the connection may have finished meanwhile.
        guard guards.memory.counts(usage) else { return }
        reader.stop(context)
        switch state {
        case .idle, .readingHead, .readingBody: return reject(with: .memoryIsFull(guards.limits), context)
        // The client gets this response, and must send its pipelined requests again (RFC 9112, 9.3.2).
        case .waiting: break
        case .streaming, .sending, .lingering, .closed:
            responseSize = 0
            close(context)
        }
        guards.clientErrors.note(.memoryIsFull)
    }

    // MARK: - Timeouts

    private var deadline: (at: NIODeadline, Complaint?)? {
        state.deadline(guards.limits, mayBeGone: reader.isAtEnd, isStopping: guards.connections.isEnding)
    }

    /// Schedules the next check of the deadline. The deadline changes with every request, but the timer isn't
    /// rescheduled: it fires at least as often as the shortest limit.
    private func scheduleCheck(_ context: ChannelHandlerContext) {
        let limits = guards.limits
        let shortest = min(limits.request, limits.answer, limits.idle, limits.linger, limits.abandoned)
        let latest = context.eventLoop.now + TimeAmount(shortest)
        timer?.cancel()
        timer = context.eventLoop.assumeIsolated().scheduleTask(deadline: min(deadline?.at ?? latest, latest)) {
            self.checkDeadline(context)
        }
    }

    private func checkDeadline(_ context: ChannelHandlerContext) {
        guard let (time, complaint) = deadline, time <= context.eventLoop.now else { return scheduleCheck(context) }
        if let complaint { guards.clientErrors.note(complaint) }
        let error: HTTPError
        switch state {
        case .waiting: error = .abandonedRequest
        case .readingHead where complaint == nil, .readingBody where complaint == nil: error = .stoppingServer
        default: return close(context)
        }
        state.abandonRequest(at: context.eventLoop.now)
        scheduleCheck(context)
        send(error.response)
    }
}
