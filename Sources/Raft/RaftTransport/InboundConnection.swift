import ByteCoding
import DequeModule
import NIOCore
import RaftCore

/// A connection that a peer opened. The peer must identify itself first, and then sends its messages.
final class InboundConnection: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    let number: Int
    private let channel: any Channel
    /// A strong reference. The endpoint removes this connection when it closes, which ends the reference cycle.
    private let endpoint: Endpoint
    private let decoder: FrameDecoder
    private let processor: NIOSingleStepByteToMessageProcessor<FrameDecoder>
    private var caller: Hello?
    /// A caller that has yet to prove that it knows the secret, and the random number that this node has sent it.
    private var claimant: (hello: Hello, nonce: [UInt8])?
    private var clusterID = ClusterID()
    private var firstMembers = FirstMembers()
    private var knownLogs: KnownLogs.Stamp?
    private var addressee = Incarnation.unknown
    private var needsFlush = false
    private var handled: UInt64 = 0
    private var owesHandled = false
    /// Frames that were read after the node was paused. They are handled when it is resumed.
    private var waiting = Deque<ByteBuffer>()
    private var greeting: Scheduled<Void>?

    /// The time limit for the handshake.
    private static let greetingMax = TimeAmount.seconds(2)

    init(channel: any Channel, endpoint: Endpoint, number: Int) {
        self.number = number
        self.channel = channel
        self.endpoint = endpoint
        decoder = FrameDecoder(sizeMax: Frame.helloSizeMax)
        processor = NIOSingleStepByteToMessageProcessor(decoder)
    }

    /// The peer; `nil` until it is accepted.
    var peer: NodeID? { caller?.from }

    /// Whether the same run of the caller has opened this connection after the one that began with `hello`.
    func isLater(than hello: Hello) -> Bool {
        caller.map { $0.from == hello.from && $0.life == hello.life && $0.call > hello.call } ?? false
    }

    func channelActive(context: ChannelHandlerContext) {
        let box = NIOLoopBound(self, eventLoop: context.eventLoop)
        greeting = context.eventLoop.scheduleTask(in: InboundConnection.greetingMax) {
            if box.value.caller == nil { box.value.close() }
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        do {
            try processor.process(buffer: unwrapInboundIn(data)) { bytes in
                if endpoint.isReading || caller == nil { try take(bytes) } else { waiting.append(bytes) }
            }
        } catch {
            fail(error)
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        endpoint.delegate?.endpointFinishedReading(endpoint)
        sayHandled()
    }

    func channelInactive(context: ChannelHandlerContext) {
        greeting?.cancel()
        endpoint.forget(self)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    func close() { channel.close(promise: nil) }

    /// Stops or continues reading. Frames in ``waiting`` are handled first.
    func setReading(_ isReading: Bool) {
        if isReading {
            do {
                while let bytes = waiting.popFirst() { try take(bytes) }
            } catch {
                return fail(error)
            }
            endpoint.delegate?.endpointFinishedReading(endpoint)
            sayHandled()
        }
        channel.setOption(.autoRead, value: isReading).whenComplete { _ in }
    }

    private func take(_ bytes: ByteBuffer) throws {
        let frame = try Frame(bytes)
        guard let caller else { return try greet(frame) }
        switch frame {
        case .message(let number, let shown, let wantsHandled, let form):
            var message = Message(
                from: caller.from, incarnation: caller.incarnation, to: endpoint.node, term: form.term,
                body: form.body)
            (message.clusterID, message.firstMembers) = (clusterID, firstMembers)
            message.knownLogs = knownLogs
            message.addressee = addressee
            endpoint.delegate?.endpoint(endpoint, received: message, number: shown)
            handled = number
            owesHandled = owesHandled || wantsHandled
        case .clusterID(let clusterID): self.clusterID = clusterID
        case .firstMembers(let members): firstMembers = members
        case .knownLogs(let stamp): knownLogs = stamp
        case .addressee(let incarnation): addressee = incarnation
        case .notice(let notice): endpoint.delegate?.endpoint(endpoint, received: notice)
        case .fence: owesHandled = true
        case .request(let request, let bytes):
            let origin = Endpoint.RequestOrigin(peer: caller.from, connection: number, number: request)
            endpoint.delegate?.endpoint(endpoint, asked: bytes, from: origin)
        case .hello, .challenge, .proof, .welcome, .refusal, .handled, .reply, .version:
            throw FrameError.unreadable("unexpected")
        }
    }

    private func greet(_ frame: Frame) throws {
        if let claimant { return try hear(frame, from: claimant.hello, claimant.nonce) }
        guard case .hello(let hello) = frame else { throw FrameError.unreadable("expected a hello frame") }
        if let reason = endpoint.refusal(of: hello) { return refuse(reason) }
        guard let secret = endpoint.secret else { return accept(hello) }
        let nonce = Secret.nonce()
        claimant = (hello, nonce)
        write(.challenge(nonce: nonce, proof: secret.proof(of: .called, hello, nonce)))
    }

    /// Checks the proof that the caller knows the secret.
    private func hear(_ frame: Frame, from hello: Hello, _ nonce: [UInt8]) throws {
        guard case .proof(let proof) = frame else { throw FrameError.unreadable("expected a proof frame") }
        guard endpoint.secret?.accepts(proof, of: .caller, hello, nonce) == true else {
            endpoint.delegate?.endpoint(
                endpoint, closedConnectionBecause: "\(hello.from) has a different secret")
            return refuse("\(endpoint.node) has a different secret")
        }
        accept(hello)
    }

    private func refuse(_ reason: String) {
        write(.refusal(reason))
        channel.close(promise: nil)
    }

    private func accept(_ hello: Hello) {
        claimant = nil
        // Two connections from a peer may arrive in any order. The peer uses the one that it opened last.
        guard !endpoint.hasLater(than: hello) else { return close() }
        caller = hello
        greeting?.cancel()
        decoder.sizeMax = Frame.sizeMax
        write(.version(min(hello.latestVersion, Frame.latestVersion)))
        write(.welcome(Welcome(cluster: endpoint.cluster, node: endpoint.node, httpAddress: endpoint.httpAddress)))
        endpoint.greeted(by: hello, on: self)
        // A paused node completes the handshake, and leaves all later data in the socket.
        if !endpoint.isReading { channel.setOption(.autoRead, value: false).whenComplete { _ in } }
    }

    /// Sends the reply to a request. Replies that are ready together are sent together.
    func reply(_ number: UInt64, _ bytes: [UInt8]) {
        channel.write(Frame.reply(number: number, bytes).encoded(), promise: nil)
        guard !needsFlush else { return }
        needsFlush = true
        let box = NIOLoopBound(self, eventLoop: channel.eventLoop)
        channel.eventLoop.execute {
            box.value.needsFlush = false
            box.value.channel.flush()
        }
    }

    private func sayHandled() {
        guard owesHandled else { return }
        owesHandled = false
        write(.handled(frame: handled))
    }

    private func write(_ frame: Frame) { channel.writeAndFlush(frame.encoded(), promise: nil) }

    private func fail(_ error: any Error) {
        let who = peer.map(\.description) ?? "an unknown client"
        endpoint.delegate?.endpoint(endpoint, closedConnectionBecause: "\(who) sent \(error)")
        channel.close(promise: nil)
    }
}
