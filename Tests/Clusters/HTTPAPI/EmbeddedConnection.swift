import NIOCore
import NIOEmbedded
import NIOHTTP1
import Synchronization

@testable import HTTP

/// A server's end of a connection, without a socket, and with a clock that the test moves.
final class EmbeddedConnection {
    private let channel = EmbeddedChannel()
    private let socket = SlowSocket()
    private let responder: PatientResponder

    /// Connections with the same `guards` belong to one server.
    init(_ guards: ServerGuards = ServerGuards(ServiceOptions()), listener: EmbeddedChannel? = nil) throws {
        listener?.pipeline.fireChannelRead(channel as any Channel)
        responder = PatientResponder(guards)
        try channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 80)).wait()
        try channel.pipeline.syncOperations.addHandler(socket)
        try Connection.serve(channel, of: listener, with: responder, idleness: Idleness())
    }

    var isOpen: Bool { channel.isActive }

    /// The status of each response that the client has read.
    var statuses: [Int] { String(buffer: received).matches(of: #/HTTP/1\.1 (\d{3}) /#).compactMap { Int($0.1) } }

    /// All that the client has read.
    var received: ByteBuffer { socket.received }

    var complaints: [Complaint] { responder.guards.clientErrors.counts.filter { $0.count > 0 }.map(\.complaint) }

    func send(_ text: String) { send(ByteBuffer(string: text)) }

    func send(_ bytes: ByteBuffer) {
        channel.pipeline.fireChannelRead(bytes)
        channel.pipeline.fireChannelReadComplete()
        pass(.zero)
    }

    func closeOwnSide() {
        channel.pipeline.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
        pass(.zero)
    }

    /// Breaks the connection off, as a reset by the client does.
    func reset() {
        channel.close(promise: nil)
        pass(.zero)
    }

    func read(_ count: Int = .max) {
        socket.deliver(count)
        pass(.zero)
    }

    /// Responds to the open request, if there is one.
    func respond(_ response: (WebRequest) -> Response = { _ in Response() }) {
        guard let exchange = responder.open.withLock({ $0.take() }) else { return }
        exchange.respond(response(exchange.request))
        pass(.zero)
    }

    /// Responds to each complete request, and reads the responses. Returns the requests.
    @discardableResult
    func serve() -> [WebRequest] {
        var requests: [WebRequest] = []
        read()
        while responder.open.withLock({ $0 != nil }) {
            respond { request in
                requests.append(request)
                return Response(status: request.body == nil ? .payloadTooLarge : .ok)
            }
            read()
        }
        return requests
    }

    func pass(_ time: Duration) { channel.embeddedEventLoop.advanceTime(by: TimeAmount(time)) }

    /// Lets time pass. Returns whether the connection has closed in its last millisecond.
    func closes(after time: Duration) -> Bool {
        pass(time - .milliseconds(1))
        let wasOpen = isOpen
        pass(.milliseconds(1))
        return wasOpen && !isOpen
    }
}

extension ServerGuards {
    /// Guards with changed limits.
    init(limits change: (inout ServiceLimits) -> Void) {
        var options = ServiceOptions()
        change(&options.limits)
        self.init(options)
    }
}

/// Keeps each request until the test responds.
private final class PatientResponder: Responder {
    let guards: ServerGuards
    let open = Mutex<Exchange?>(nil)

    init(_ guards: ServerGuards) { self.guards = guards }

    func bodyMax(of head: HTTPRequestHead) -> Int { guards.limits.body }
    func handle(_ exchange: Exchange) { open.withLock { $0 = exchange } }
    func endStreams() {}
}

/// Completes a write only when the client has read it. As with a socket, closing loses what is still unwritten.
private final class SlowSocket: ChannelOutboundHandler {
    typealias OutboundIn = IOData

    private(set) var received = ByteBuffer()
    private var isShutDown = false
    private var unread = CircularBuffer<(bytes: ByteBuffer, promise: EventLoopPromise<Void>?)>()

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .byteBuffer(let bytes) = unwrapOutboundIn(data), !isShutDown else {
            promise?.fail(ChannelError.outputClosed)
            return
        }
        unread.append((bytes, promise))
    }

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        guard mode == .all else {
            // SwiftNIO shuts the output down after the pending writes.
            unread.append((ByteBuffer(), promise))
            isShutDown = true
            return
        }
        while let write = unread.popFirst() { write.promise?.fail(ChannelError.ioOnClosedChannel) }
        context.close(promise: promise)
    }

    func deliver(_ count: Int) {
        var room = count
        while var write = unread.popFirst() {
            let length = min(room, write.bytes.readableBytes)
            received.writeImmutableBuffer(write.bytes.readSlice(length: length) ?? ByteBuffer())
            room -= length
            guard write.bytes.readableBytes == 0 else { return unread.prepend(write) }
            write.promise?.succeed()
        }
    }
}
