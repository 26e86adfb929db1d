import HTTP
import NIOCore
import NIOHTTP1

/// A connection to a member's own peer port. It forwards one request, and returns the response.
final class Relay: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundOut = HTTPClientRequestPart

    private var connection: PeerConnection?
    private var context: ChannelHandlerContext?
    /// The parts of the request that came before this connection was open.
    private var waiting: [HTTPServerRequestPart] = []
    /// True once the whole request has come.
    private(set) var isRequestComplete = false

    /// Connects to the member at `port`, for a request that came on `connection`.
    init(to port: Int, for connection: PeerConnection, on loop: any EventLoop) {
        self.connection = connection
        let relay = NIOLoopBound(self, eventLoop: loop)
        HTTPClient(loop: loop).connect(to: NodeAddress(host: PeerProxies.host, port: port)) { relay.value }
            .whenFailure { _ in relay.value.end() }
    }

    /// Forwards a part of the request. It is sent with the next ``flush()``.
    func send(_ part: HTTPServerRequestPart) {
        if case .end = part { isRequestComplete = true }
        guard let context else { return waiting.append(part) }
        let forwarded: HTTPClientRequestPart =
            switch part {
            case .head(let head): .head(head)
            case .body(let bytes): .body(.byteBuffer(bytes))
            case .end(let trailers): .end(trailers)
            }
        context.write(wrapOutboundOut(forwarded), promise: nil)
    }

    func flush() { context?.flush() }

    /// Closes the connection, because the response has come or is no longer of use.
    func close() {
        connection = nil
        context?.close(promise: nil)
    }

    /// Handles the end of the connection: the member is down, or has closed it.
    private func end() {
        context = nil
        let connection = connection
        self.connection = nil
        connection?.relayEnded()
    }

    func channelActive(context: ChannelHandlerContext) {
        guard connection != nil else { return context.close(promise: nil) }
        self.context = context
        for part in waiting { send(part) }
        waiting = []
        context.flush()
        connection?.setReading(context.channel.isWritable)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) { connection?.respond(unwrapInboundIn(data)) }

    func channelReadComplete(context: ChannelHandlerContext) { connection?.responseRead() }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        connection?.setReading(context.channel.isWritable)
    }

    func channelInactive(context: ChannelHandlerContext) { end() }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
}
