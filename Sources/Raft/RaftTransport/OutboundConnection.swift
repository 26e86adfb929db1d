import ByteCoding
import HostLookup
import NIOCore
import NIOPosix
import RaftCore

/// The connection that this node opens to a peer. If it breaks, it is reopened after a pause. If that attempt fails, a
/// message to the peer starts the next one, but not before the end of a pause that doubles each time.
final class OutboundConnection {
    private enum State {
        case idle
        case connecting
        case open(any Channel)
        case closed
    }

    /// A request that waits for its answer, and when it times out.
    private struct Asked {
        let end: Instant
        let answer: (Result<[UInt8], Endpoint.AskingFailure>) -> Void
    }

    private let peer: NodeID
    private var address: Address
    /// A strong reference. The endpoint removes this connection when it closes, which ends the reference cycle.
    private let endpoint: Endpoint
    private var state = State.idle
    /// The first frame of the current connection, and whether the peer has accepted it.
    private var hello: Hello?
    private(set) var isWelcome = false
    /// Whether the peer has proved that it knows the cluster's secret.
    private var isProven = false
    private var asked: [UInt64: Asked] = [:]
    private var lastAsked: UInt64 = 0
    /// The oldest request that may still wait for its answer.
    private var firstAsked: UInt64 = 1
    private var calls: UInt64 = 0
    /// The cluster ID of the last message on this connection.
    private var clusterID = ClusterID()
    /// The first members, the known logs and the addressee of the last message.
    private var firstMembers = FirstMembers()
    private var knownLogs: KnownLogs.Stamp?
    private var addressee = Incarnation.unknown
    /// The highest version that both ends speak; 0 until the peer has named it.
    private var version: UInt8 = 0
    /// The reason why the last attempt has failed; `nil` once the peer has accepted a connection.
    private(set) var problem: ConnectionProblem?
    private var isRejected = false
    private var framesSent: UInt64 = 0
    private var framesHandled: UInt64 = 0
    /// The last frame for which the peer was asked to confirm that it is handled.
    private var frameAsked: UInt64 = 0
    private var needsFlush = false
    private var pause = OutboundConnection.pauseMin
    private var notBefore = NIODeadline.now()

    /// The maximum number of requests that wait for their answers.
    private static let askedMax = 8_192
    private static let pauseMin = TimeAmount.milliseconds(5)
    private static let pauseMax = TimeAmount.seconds(1)
    /// The limits for the connection's unsent data in this process, in bytes. Above the high one no messages are
    /// accepted, until less than the low one is left.
    private static let waterMark = ChannelOptions.Types.WriteBufferWaterMark(low: 1 << 20, high: 16 << 20)

    init(to peer: NodeID, at address: Address, endpoint: Endpoint) {
        self.peer = peer
        self.address = address
        self.endpoint = endpoint
    }

    /// Sets the address of the peer, and since when it listens there. A connection to another address or from before
    /// `since` leads to an earlier run of the peer, and is closed.
    func move(to address: Address, since: NIODeadline?) {
        guard address != self.address || since.map({ triedAt < $0 }) == true else { return }
        self.address = address
        disconnect()
    }

    /// Closes the present connection, or abandons the present attempt.
    func disconnect() {
        switch state {
        case .idle, .closed: break
        case .connecting: hasMoved = true
        case .open(let channel):
            state = .idle
            framesHandled = framesSent
            giveUpAsking()
            channel.close(promise: nil)
        }
    }

    /// Whether the peer has moved or restarted during the current attempt. The attempt may reach another process then.
    private var hasMoved = false
    /// Whether the peer has reported during the current attempt that it is up. If the attempt fails, it began too
    /// early, and another follows.
    private var isHeardUp = false

    /// Connects at once, regardless of the pause. If the current attempt fails, another follows immediately.
    func connectSoon() {
        pause = OutboundConnection.pauseMin
        notBefore = .now()
        if case .connecting = state { isHeardUp = true }
        connect()
    }

    /// Completes when the latest attempt has ended, and also the next one if that follows immediately.
    private(set) var attempt: EventLoopFuture<Void>?
    /// When the latest attempt began.
    private var triedAt = NIODeadline.now()

    /// Connects, unless there is a connection, an attempt is in progress, or the pause after the last one isn't over.
    func connect() {
        guard case .idle = state, NIODeadline.now() >= notBefore else { return }
        state = .connecting
        hasMoved = false
        triedAt = .now()
        let attempt = endpoint.loop.makePromise(of: Void.self)
        self.attempt = attempt.futureResult
        let box = NIOLoopBound(self, eventLoop: endpoint.loop)
        let bootstrap = ClientBootstrap(group: endpoint.loop)
            .connectTimeout(.seconds(address.isName ? 6 : 1))
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelOption(.writeBufferWaterMark, value: OutboundConnection.waterMark)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let connection = box.value
                    try channel.pipeline.syncOperations.addHandlers(
                        SilenceWatch { connection.complainOfSilence() }, OutboundHandler(connection: connection))
                }
            }
        // A name is resolved for each attempt, on another thread, because a container may return with another address.
        bootstrap.connect(resolving: address.host, port: address.port, on: endpoint.loop)
            .whenComplete { result in
                box.value.connected(result)
                if case .connecting = box.value.state, let next = box.value.attempt {
                    next.cascade(to: attempt)
                } else {
                    attempt.succeed()
                }
            }
    }

    private func connected(_ result: Result<any Channel, any Error>) {
        switch (result, state) {
        case (.success(let channel), .connecting) where hasMoved:
            channel.close(promise: nil)
            broke()
        case (.success(let channel), .connecting):
            state = .open(channel)
            isHeardUp = false
            (clusterID, firstMembers) = (ClusterID(), FirstMembers())
            knownLogs = nil
            addressee = .unknown
            version = 0
            isRejected = false
            framesSent = 0
            framesHandled = 0
            frameAsked = 0
            var hello = Hello(
                cluster: endpoint.cluster, from: endpoint.node, incarnation: endpoint.incarnation, to: peer,
                httpAddress: Address(endpoint.httpAddress) == nil ? "" : endpoint.httpAddress,
                nonce: endpoint.secret == nil ? [] : Secret.nonce())
            calls += 1
            (hello.life, hello.call) = (endpoint.number, calls)
            self.hello = hello
            (isWelcome, isProven) = (false, false)
            write(.hello(hello), to: channel)
            flush()
        case (.success(let channel), _): channel.close(promise: nil)
        case (.failure(let error), .connecting):
            problem = ConnectionProblem(connecting: error)
            broke()
        case (.failure, _): break
        }
    }

    /// Handles the end of `channel`, unless another connection has replaced it.
    func broke(_ channel: any Channel) {
        guard case .open(let current) = state, current === channel else { return }
        if !isWelcome, !isRejected { problem = .unanswered }
        broke()
        // If both nodes connect at the same time, the peer may have closed the wrong connection. Reconnect before there
        // is something to send, because a message without a connection is lost.
        let box = NIOLoopBound(self, eventLoop: endpoint.loop)
        let delay = max(.zero, notBefore - .now())
        endpoint.loop.scheduleTask(in: delay) { box.value.connect() }
    }

    private func broke() {
        state = .idle
        framesHandled = framesSent
        giveUpAsking()
        notBefore = .now() + pause
        pause = min(pause + pause, OutboundConnection.pauseMax)
        guard isHeardUp else { return }
        isHeardUp = false
        connectSoon()
    }

    func close() {
        if case .open(let channel) = state { channel.close(promise: nil) }
        state = .closed
        giveUpAsking()
    }

    /// Whether the connection can be used for messages. If the cluster has no secret, the node doesn't wait until the
    /// peer accepts the connection, because it trusts all processes on this machine then.
    private var mayTalk: Bool { isWelcome || endpoint.secret == nil }

    var isEstablished: Bool { if case .open = state { isWelcome } else { false } }

    var hasRollCalls: Bool { version > Frame.earliestVersion }

    // MARK: - Sending

    func send(_ message: Message, number: UInt64, wantsHandled: Bool) -> Endpoint.Sending {
        guard case .open(let channel) = state else {
            connect()
            return .unreachable
        }
        // The peer of a standalone node may be too old for the stamps, which is known only with its welcome.
        guard mayTalk, isWelcome || message.knownLogs == nil else { return .unreachable }
        guard channel.isWritable else { return .full }
        if message.addressee != addressee {
            addressee = message.addressee
            write(.addressee(addressee), to: channel)
        }
        if let stamp = message.knownLogs, stamp != knownLogs {
            knownLogs = stamp
            write(.knownLogs(stamp), to: channel)
        }
        if message.firstMembers != firstMembers {
            firstMembers = message.firstMembers
            write(.firstMembers(message.firstMembers), to: channel)
        }
        if message.clusterID != clusterID {
            clusterID = message.clusterID
            write(.clusterID(clusterID), to: channel)
        }
        framesSent += 1
        if wantsHandled { frameAsked = framesSent }
        let form = MessageForm(term: message.term, body: message.body)
        write(.message(frame: framesSent, number: number, wantsHandled: wantsHandled, form), to: channel)
        return .sent
    }

    func send(_ notice: PeerNotice) {
        guard case .open(let channel) = state else { return connect() }
        if case .rollCall = notice, !hasRollCalls { return }
        if mayTalk, channel.isWritable { write(.notice(notice), to: channel) }
    }

    /// Sends a request to the peer. Requests that are made together are sent together.
    func ask(
        _ request: [UInt8], until end: Instant,
        answer: @escaping (Result<[UInt8], Endpoint.AskingFailure>) -> Void
    ) {
        guard case .open(let channel) = state, isWelcome, channel.isWritable, asked.count < OutboundConnection.askedMax
        else {
            connect()
            return answer(.failure(.unreachable))
        }
        lastAsked += 1
        asked[lastAsked] = Asked(end: end, answer: answer)
        let isFlushDue = needsFlush
        write(.request(number: lastAsked, request), to: channel)
        guard !isFlushDue else { return }
        let box = NIOLoopBound(self, eventLoop: endpoint.loop)
        endpoint.loop.execute { box.value.flush() }
    }

    private func giveUpAsking() {
        let waiting = asked
        asked = [:]
        firstAsked = lastAsked + 1
        for number in waiting.keys.sorted() { waiting[number]?.answer(.failure(.broken)) }
    }

    /// Gives up the requests that have timed out. They time out in the order in which they were sent, so this stops at
    /// the first one that still waits.
    func giveUpAsking(endedBy now: Instant) {
        while firstAsked <= lastAsked {
            if let oldest = asked[firstAsked] {
                guard oldest.end <= now else { return }
                asked[firstAsked] = nil
                oldest.answer(.failure(.broken))
            }
            firstAsked += 1
        }
    }

    /// Whether the peer has yet to confirm that it handled all messages on this connection.
    var isAwaitingHandled: Bool { framesHandled < framesSent }

    /// Asks the peer which frames it has handled, unless it was already asked.
    func fence() {
        guard case .open(let channel) = state, frameAsked < framesSent else { return }
        frameAsked = framesSent
        write(.fence, to: channel)
        flush()
    }

    func flush() {
        guard needsFlush, case .open(let channel) = state else { return }
        needsFlush = false
        channel.flush()
    }

    private func write(_ frame: Frame, to channel: any Channel) {
        channel.write(frame.encoded(), promise: nil)
        needsFlush = true
    }

    // MARK: - Receiving

    /// Handles a frame from the peer. Returns whether the connection can still be used.
    func receive(_ frame: Frame) -> Bool {
        switch frame {
        case .welcome(let welcome):
            guard welcome.cluster == endpoint.cluster, welcome.node == peer, hasProof else { return false }
            guard version >= Frame.earliestVersion else {
                return giveUp(.outdated, because: Endpoint.refusal(ofOutdated: peer))
            }
            (isWelcome, problem) = (true, nil)
            endpoint.learn(welcome.httpAddress, of: peer)
            pause = OutboundConnection.pauseMin
            return true
        case .handled(let number):
            framesHandled = max(framesHandled, min(number, framesSent))
            return true
        case .version(let version):
            self.version = version
            return true
        case .refusal(let reason):
            let isUnlisted = reason == Endpoint.refusal(ofUnlisted: endpoint.node)
            return giveUp(
                isUnlisted ? .unlisted : .rejected(reason), because: "\(peer) rejected the connection: \(reason)")
        case .challenge(let nonce, let proof): return answer(nonce, proof)
        case .reply(let number, let bytes):
            asked.removeValue(forKey: number)?.answer(.success(bytes))
            return true
        case .hello, .proof, .message, .fence, .request, .clusterID, .notice, .firstMembers, .knownLogs, .addressee:
            return false
        }
    }

    /// Reports why the two nodes can't work together. Returns false, because the connection ends.
    private func giveUp(_ problem: ConnectionProblem, because reason: String) -> Bool {
        (isRejected, self.problem) = (true, problem)
        endpoint.delegate?.endpoint(endpoint, closedConnectionBecause: reason)
        pause = OutboundConnection.pauseMax
        return false
    }

    /// Whether the peer has proved that it knows the secret. Always true if the cluster has no secret.
    private var hasProof: Bool { endpoint.secret == nil || isProven }

    /// Proves to the peer that this node knows the secret, after the peer has done the same.
    private func answer(_ nonce: [UInt8], _ proof: [UInt8]) -> Bool {
        guard case .open(let channel) = state, let hello, let secret = endpoint.secret, !isProven,
            secret.accepts(proof, of: .called, hello, nonce)
        else {
            return giveUp(.otherSecret, because: "\(peer) has a different secret")
        }
        isProven = true
        write(.proof(secret.proof(of: .caller, hello, nonce)), to: channel)
        flush()
        return true
    }

    func complain(of error: any Error) {
        // The rejection was reported with its reason.
        guard !isRejected else { return }
        if case FrameError.http = error {
            (isRejected, problem) = (true, .http)
            pause = OutboundConnection.pauseMax
        }
        endpoint.delegate?.endpoint(endpoint, closedConnectionBecause: "\(peer) sent \(error)")
    }

    func complainOfSilence() {
        let silence = SilenceWatch.silenceMax.nanoseconds / 1_000_000_000
        endpoint.delegate?.endpoint(
            endpoint,
            closedConnectionBecause: "\(peer) is unreachable: no acknowledgement for \(silence) seconds")
    }
}

/// Reads the frames that the peer sends back.
private final class OutboundHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let connection: OutboundConnection
    private let decoder = FrameDecoder(sizeMax: 4_096)
    private let processor: NIOSingleStepByteToMessageProcessor<FrameDecoder>

    init(connection: OutboundConnection) {
        self.connection = connection
        processor = NIOSingleStepByteToMessageProcessor(decoder)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        do {
            try processor.process(buffer: unwrapInboundIn(data)) { bytes in
                guard connection.receive(try Frame(bytes)) else { throw FrameError.unreadable("unexpected") }
                if connection.isWelcome { decoder.sizeMax = Frame.sizeMax }
            }
        } catch {
            connection.complain(of: error)
            context.close(promise: nil)
        }
    }

    func channelInactive(context: ChannelHandlerContext) { connection.broke(context.channel) }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
}
