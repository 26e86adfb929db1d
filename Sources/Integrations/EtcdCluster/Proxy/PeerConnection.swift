import KeyValue
import NIOCore
import NIOHTTP1
import RaftCore
import RaftEvents

/// A connection that a member opened to the peer port of another. It carries one request after the other.
final class PeerConnection: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    /// The member whose peer port was dialed.
    let member: NodeID
    /// The member that dialed, once a request has named it.
    private(set) var dialer: NodeID?
    private let proxies: PeerProxies
    private var context: ChannelHandlerContext?
    private var request = Request.none
    /// The stream of messages that the response carries; `nil` if it carries none.
    private var stream: MessageStream?
    /// The message of the snapshot that is being forwarded, until the member has answered or the connection is closed.
    private var snapshot: WireMessage?

    private enum Request {
        case none
        /// A message, as far as it has come.
        case message(ByteBuffer)
        /// A snapshot that waits on its link.
        case snapshot(HeldSnapshot)
        /// A request that is forwarded to the member.
        case forwarded(Relay)
    }

    init(to member: NodeID, through proxies: PeerProxies) { (self.member, self.proxies) = (member, proxies) }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func channelActive(context: ChannelHandlerContext) { proxies.add(self) }

    func channelInactive(context: ChannelHandlerContext) {
        self.context = nil
        if case .forwarded(let relay) = request { relay.close() }
        request = .none
        endSnapshot(isDelivered: false)
        proxies.remove(self, stream)
        stream = nil
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    func close() { context?.close(promise: nil) }

    // MARK: - The request

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let part = unwrapInboundIn(data)
        switch (request, part) {
        case (.none, .head(let head)): begin(head)
        case (.message(var body), .body(let bytes)):
            guard body.readableBytes + bytes.readableBytes <= PeerProxies.messageBytesMax else { return close() }
            body.writeImmutableBuffer(bytes)
            request = .message(body)
        case (.message(let body), .end):
            request = .none
            acceptMessage(body)
        case (.snapshot(let held), _): hold(part, in: held)
        case (.forwarded(let relay), _): relay.send(part)
        case (.none, _): break
        case (.message, .head): close()
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        if case .forwarded(let relay) = request { relay.flush() }
        proxies.endTurn()
    }

    private func begin(_ head: HTTPRequestHead) {
        dialer = proxies.names.sender(of: head.headers) ?? dialer
        switch (head.method, head.uri) {
        // Members send single messages while they have no stream.
        case (.POST, "/raft") where dialer != nil: request = .message(ByteBuffer())
        case (.POST, "/raft/snapshot") where dialer != nil: request = .snapshot(HeldSnapshot(head))
        case (.GET, let path):
            let framing = StreamFraming.allCases.first { path.hasPrefix($0.rawValue) }
            if let framing, let dialer { stream = newStream(to: dialer, framing, head.headers) }
            forward([.head(head)])
        // Raft doesn't depend on other requests. They pass whatever the faults of the links are.
        default: forward([.head(head)])
        }
    }

    private func newStream(to dialer: NodeID, _ framing: StreamFraming, _ headers: HTTPHeaders) -> MessageStream {
        func id(_ name: String) -> UInt64 { headers.first(name: name).flatMap(MemberNames.id) ?? 0 }
        let key = MessageStream.Key(route: PeerRoute(from: member, to: dialer), framing: framing)
        return MessageStream(key, on: self, sender: id("X-Raft-To"), receiver: id("X-Server-From"))
    }

    private func forward(_ parts: [HTTPServerRequestPart]) {
        guard let relay = proxies.relay(for: self) else { return close() }
        request = .forwarded(relay)
        for part in parts { relay.send(part) }
    }

    /// Puts a message that came as a request on its link. While the receiver is down, the request fails, so that etcd
    /// treats the receiver as unreachable.
    private func acceptMessage(_ body: ByteBuffer) {
        guard let dialer else { return close() }
        let bytes = Array(body.readableBytesView)
        proxies.receivePosted(RaftMessage(forwarding: bytes[...]), bytes, on: PeerRoute(from: dialer, to: member)) {
            [self] isReachable in
            guard isReachable, let context else { return close() }
            let head = HTTPResponseHead(version: .http1_1, status: .noContent)
            context.write(wrapOutboundOut(.head(head)), promise: nil)
            context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
        }
    }

    // MARK: - Snapshots

    /// Stores a part of a snapshot's request. Reading stops once the snapshot's message has come, because the data
    /// behind it may be large.
    private func hold(_ part: HTTPServerRequestPart, in held: HeldSnapshot) {
        guard let frame = held.add(part), let dialer else { return }
        setReading(false)
        proxies.receive(frame.message, frame.bytes, on: PeerRoute(from: dialer, to: member), snapshot: self)
    }

    /// Forwards the snapshot, because its message has left the link.
    func forwardSnapshot(_ message: WireMessage) {
        guard case .snapshot(let held) = request else { return }
        snapshot = message
        forward(held.parts)
    }

    private func endSnapshot(isDelivered: Bool) {
        guard let snapshot else { return }
        self.snapshot = nil
        if isDelivered { proxies.noteDelivered(snapshot) } else { proxies.noteLost(snapshot, .unreachable) }
    }

    /// Stops or resumes reading the request.
    func setReading(_ isReading: Bool) {
        context?.channel.setOption(.autoRead, value: isReading).whenFailure { _ in }
    }

    // MARK: - The response

    /// Forwards a part of the member's response to the dialer. It is sent with ``responseRead()``.
    func respond(_ part: HTTPClientResponsePart) {
        switch part {
        case .head(let head):
            endSnapshot(isDelivered: head.status == .noContent)
            if head.status != .ok { stream = nil }
            context?.write(wrapOutboundOut(.head(head)), promise: nil)
            if let stream { proxies.open(stream) }
        case .body(let bytes):
            if let stream { stream.read(bytes, for: proxies) } else { write(bytes) }
        case .end(let trailers): endResponse(trailers)
        }
    }

    func responseRead() {
        context?.flush()
        proxies.endTurn()
    }

    private func endResponse(_ trailers: HTTPHeaders?) {
        guard case .forwarded(let relay) = request else { return }
        context?.writeAndFlush(wrapOutboundOut(.end(trailers)), promise: nil)
        request = .none
        relay.close()
        // If the member has answered before the end of the request, the rest of the request has no use.
        if !relay.isRequestComplete || stream != nil { close() }
        proxies.endTurn()
    }

    /// Handles a member that is down, or has closed its connection before the response was complete.
    func relayEnded() { close() }

    /// False while the dialer reads more slowly than the response comes.
    var isWritable: Bool { context?.channel.isWritable ?? false }

    func write(_ bytes: ByteBuffer) { context?.write(wrapOutboundOut(.body(.byteBuffer(bytes))), promise: nil) }

    func flush() { context?.flush() }
}
