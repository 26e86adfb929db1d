import Dispatch
import NIOCore
import NIOPosix
import Platform
import RaftCore
import Synchronization
import Testing
import TestSupport

@testable import RaftTransport

/// Records what an endpoint reports to its node. Confined to the endpoint's loop.
final class EndpointRecorder: EndpointDelegate {
    var numbers: [UInt64] = []
    var addressees: [Incarnation] = []
    var clientErrors: [String] = []
    var requests = 0
    private var waiting: [(isDone: (EndpointRecorder) -> Bool, promise: EventLoopPromise<Void>)] = []

    func endpoint(_ endpoint: Endpoint, received message: Message, number: UInt64) {
        numbers.append(number)
        addressees.append(message.addressee)
        wake()
    }

    func endpoint(_ endpoint: Endpoint, received notice: PeerNotice) {}

    func endpointFinishedReading(_ endpoint: Endpoint) {}

    /// Answers a request with its reversed text. The request `say nothing` is never answered.
    func endpoint(_ endpoint: Endpoint, asked request: [UInt8], from origin: Endpoint.RequestOrigin) {
        requests += 1
        wake()
        guard request != Array("say nothing".utf8) else { return }
        endpoint.answer(origin, with: request.reversed())
    }

    func endpoint(_ endpoint: Endpoint, closedConnectionBecause reason: String) {
        clientErrors.append(reason)
        wake()
    }

    func until(on loop: any EventLoop, _ isDone: @escaping (EndpointRecorder) -> Bool) -> EventLoopFuture<Void> {
        let promise = loop.makePromise(of: Void.self)
        waiting.append((isDone, promise))
        wake()
        return promise.futureResult
    }

    private func wake() {
        waiting.removeAll { waiter in
            guard waiter.isDone(self) else { return false }
            waiter.promise.succeed()
            return true
        }
    }
}

/// A node that only listens and sends, on an event loop of its own.
final class Peer: Sendable {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let node: NodeID
    let port: Int
    private let parts: NIOLoopBound<(endpoint: Endpoint, recorder: EndpointRecorder)>

    init(
        _ node: NodeID, cluster: UInt64 = 7, port: Int = 0, secret: Secret? = nil, httpAddress: String = ""
    ) throws {
        self.node = node
        let loop = group.next()
        let bound = try loop.submit {
            let recorder = EndpointRecorder()
            let endpoint = Endpoint(
                loop: loop, cluster: cluster, node: node, incarnation: .first, members: [n1, n2, n3], secret: secret,
                httpAddress: httpAddress,
                delegate: recorder)
            return NIOLoopBound((endpoint: endpoint, recorder: recorder), eventLoop: loop)
        }.wait()
        parts = bound
        self.port = try loop.flatSubmit { bound.value.endpoint.listen(on: .loopback(port: port)) }.wait()
    }

    /// Starts a node on a port that another node had before. Waits while another connection uses the port.
    static func again(_ node: NodeID, on port: Int) throws -> Peer {
        let end = ContinuousClock.now + .seconds(60)
        while true {
            do { return try Peer(node, port: port) } catch let error as IOError {
                guard error.errnoCode == EADDRINUSE, ContinuousClock.now < end else { throw error }
            }
        }
    }

    func on<Value: Sendable>(_ body: @escaping @Sendable (Endpoint) throws -> Value) throws -> Value {
        try group.next().submit { [parts] in try body(parts.value.endpoint) }.wait()
    }

    func connect(to peer: Peer) throws { try on { _ = $0.setPeer(peer.node, at: .loopback(port: peer.port)) } }

    /// Connects in the same step of the event loop in which `wait` returns, so that nothing that arrived meanwhile has
    /// been read. `wait` returns the time at which the peer started to listen. The result completes when the attempt is
    /// over.
    func connect(
        to peer: NodeID, port: Int, after wait: @escaping @Sendable () -> NIODeadline?
    ) -> EventLoopFuture<Void> {
        group.next().flatSubmit { [parts] in
            let since = wait()
            return parts.value.endpoint.setPeer(peer, at: .loopback(port: port), since: since)
        }
    }

    private func message(to peer: NodeID) -> Message {
        Message(
            from: node, incarnation: .first, to: peer, term: Term(1),
            body: .voteResponse(VoteResponse(poll: .vote, isGranted: true)))
    }

    /// Repeats the message until there is a connection for it.
    func send(_ number: UInt64, to peer: NodeID, wantsHandled: Bool = false) throws {
        while try !sendOnce(number, to: peer, wantsHandled: wantsHandled) {}
    }

    /// Sends a message once, like a candidate its vote request. Returns whether there was a connection for it.
    func sendOnce(_ number: UInt64, to peer: NodeID, wantsHandled: Bool = false) throws -> Bool {
        let message = message(to: peer)
        return try on { endpoint in
            defer { endpoint.flush() }
            if case .sent = endpoint.send(message, number: number, wantsHandled: wantsHandled) { return true }
            return false
        }
    }

    /// Sends a message like a node process, which waits for the peer's welcome.
    func send(to peer: NodeID, addressee: Incarnation) throws {
        var message = message(to: peer)
        message.knownLogs = KnownLogs.Stamp(KnownLogs([]), voters: [])
        message.addressee = addressee
        while true {
            if case .sent = try on({ [message] in $0.send(message, number: 0, wantsHandled: false) }) { break }
        }
        try on { $0.flush() }
    }

    /// Sends until the peer is known to be unreachable.
    func sendUntilUnreachable(to peer: NodeID) throws {
        let message = message(to: peer)
        while true {
            if case .unreachable = try on({ $0.send(message, number: 0, wantsHandled: false) }) { return }
        }
    }

    func until(_ isDone: @escaping @Sendable (EndpointRecorder) -> Bool) throws {
        let loop = group.next()
        try loop.flatSubmit { [parts] in parts.value.recorder.until(on: loop, isDone) }.wait()
    }

    func numbers() throws -> [UInt64] { try group.next().submit { [parts] in parts.value.recorder.numbers }.wait() }

    func addressees() throws -> [Incarnation] {
        try group.next().submit { [parts] in parts.value.recorder.addressees }.wait()
    }

    func clientErrors() throws -> [String] {
        try group.next().submit { [parts] in parts.value.recorder.clientErrors }.wait()
    }

    func close() throws { try group.next().flatSubmit { [parts] in parts.value.endpoint.close() }.wait() }

    /// The last reference may be released on the group's own loop, which must not wait for itself.
    deinit { group.shutdownGracefully { _ in } }
}

let n1 = NodeID(1)
let n2 = NodeID(2)
let n3 = NodeID(3)

/// Real connections on 127.0.0.1.
@Suite(.timeLimit(.minutes(10)))
struct EndpointTests {
    private func pair() throws -> (Peer, Peer) {
        let (one, other) = (try Peer(n1), try Peer(n2))
        try one.connect(to: other)
        try other.connect(to: one)
        return (one, other)
    }

    @Test("messages arrive in order and with their numbers, in both directions")
    func bothWays() throws {
        let (one, other) = try pair()
        for number in 1...100 as ClosedRange<UInt64> {
            try one.send(number, to: n2)
            try other.send(1_000 + number, to: n1)
        }
        try one.until { $0.numbers.count == 100 }
        try other.until { $0.numbers.count == 100 }
        #expect(try other.numbers() == Array(1...100))
        #expect(try one.numbers() == Array(1_001...1_100))
    }

    @Test("each message arrives with the disk that it addresses")
    func addressees() throws {
        let (one, other) = try pair()
        let addressees: [Incarnation] = [.first, Incarnation(7), Incarnation(7), .unknown, .first]
        for addressee in addressees { try one.send(to: n2, addressee: addressee) }
        try other.until { $0.addressees.count == addressees.count }
        #expect(try other.addressees() == addressees)
    }

    @Test("a message to a node that is down isn't sent, and a node that comes back is reached again")
    func downAndUp() throws {
        let one = try Peer(n1)
        let port: Int
        do {
            let other = try Peer(n2, port: FreePort.any())
            port = other.port
            try one.connect(to: other)
            try other.connect(to: one)
            try one.send(1, to: n2)
            try other.until { $0.numbers == [1] }
            try other.close()
        }
        // The node needs a moment to notice that the other end is gone. Messages sent before that are lost.
        try one.sendUntilUnreachable(to: n2)
        let again = try Peer.again(n2, on: port)
        try again.connect(to: one)
        try one.send(2, to: n2)
        try again.until { $0.numbers.last == 2 }
    }

    @Test("a restarted peer is connected to again, even if its broken connection hasn't been noticed yet")
    func restarted() throws {
        let one = try Peer(n1)
        let other = try Peer(n2, port: FreePort.any())
        try one.connect(to: other)
        try one.send(1, to: n2)
        try other.until { $0.numbers == [1] }
        let (begun, gate) = (DispatchSemaphore(value: 0), DispatchSemaphore(value: 0))
        let since = Mutex<NIODeadline?>(nil)
        let tried = one.connect(to: n2, port: other.port) {
            begun.signal()
            gate.wait()
            return since.withLock { $0 }
        }
        begun.wait()
        try other.close()
        let again = try Peer.again(n2, on: other.port)
        let start = try again.on { $0.listeningSince }
        since.withLock { $0 = start }
        gate.signal()
        try tried.wait()
        try #require(try one.sendOnce(2, to: n2))
        try again.until { $0.numbers == [2] }
    }

    @Test("a peer that moves during a connection attempt is reached at its new address")
    func moved() throws {
        let (one, former, other) = (try Peer(n1), try Peer(n2), try Peer(n2))
        try one.on { endpoint in
            endpoint.setPeer(n2, at: .loopback(port: former.port))
            return endpoint.setPeer(n2, at: .loopback(port: other.port))
        }.wait()
        try #require(try one.sendOnce(1, to: n2))
        while try other.numbers().isEmpty, try former.numbers().isEmpty {}
        #expect(try other.numbers() == [1])
    }

    @Test(
        "a caller from another cluster, for another node, with this node's name or an unknown one is rejected",
        arguments: [
            (Hello(cluster: 8, from: NodeID(2), incarnation: .first, to: NodeID(1)), "another cluster"),
            (Hello(cluster: 7, from: NodeID(2), incarnation: .first, to: NodeID(3)), "this is n1, not n3"),
            (Hello(cluster: 7, from: NodeID(1), incarnation: .first, to: NodeID(1)), "this is n1, too"),
            (Hello(cluster: 7, from: NodeID(9), incarnation: .first, to: NodeID(1)), "n9 is not a member"),
        ])
    func refused(hello: Hello, reason: String) throws {
        let (one, _) = try pair()
        let refusal = try one.on { $0.refusal(of: hello) }
        #expect(refusal?.contains(reason) == true)
        let answer = try speak(Frame.hello(hello).encoded(), to: one)
        guard case .refusal(let told)? = answer else {
            Issue.record("not refused: \(String(describing: answer))")
            return
        }
        #expect(told == refusal)
    }

    @Test("a connection that sends garbage, an oversized frame, no hello or another version is closed")
    func garbage() throws {
        let (one, other) = try pair()
        var oversized = ByteBuffer()
        oversized.writeInteger(UInt32(1 << 30), endianness: .little)
        let nameless = Frame.handled(frame: 1).encoded()
        var later = Frame.hello(Hello(cluster: 7, from: n2, incarnation: .first, to: n1)).encoded()
        later.setInteger(UInt8(99), at: 9)
        for bytes in [ByteBuffer(string: "GET / HTTP/1.1\r\nHost: x\r\n\r\n"), oversized, nameless, later] {
            #expect(try speak(bytes, to: one) == nil)
        }
        try one.until { $0.clientErrors.count == 4 }
        #expect(try one.clientErrors().allSatisfy { $0.contains("unknown client") })
        #expect(try one.clientErrors().last?.contains("version 99") == true)
        try other.send(5, to: n1)
        try one.until { $0.numbers == [5] }
    }

    @Test("a paused node receives nothing, and everything in order when it resumes")
    func paused() throws {
        let (one, other) = try pair()
        try one.send(1, to: n2, wantsHandled: true)
        try other.until { $0.numbers == [1] }
        try other.on { $0.pause() }
        for number in 2...50 as ClosedRange<UInt64> { try one.send(number, to: n2, wantsHandled: true) }
        #expect(try one.on { !$0.awaitedPeers().isEmpty })
        #expect(try other.numbers() == [1])
        try other.on { $0.resume() }
        try other.until { $0.numbers.count == 50 }
        #expect(try other.numbers() == Array(1...50))
    }

    @Test("the sender learns when all messages have been handled, even if it didn't ask with each one")
    func handled() throws {
        for wantsHandled in [true, false] {
            let (one, other) = try pair()
            for number in 1...20 as ClosedRange<UInt64> { try one.send(number, to: n2, wantsHandled: wantsHandled) }
            // Each round asks the peer over the same connection, until everything has been handled.
            while try one.on({ !$0.awaitedPeers().isEmpty }) {}
            #expect(try other.numbers() == Array(1...20))
        }
    }

    @Test("a node listens only on 127.0.0.1, and its port is free after it has closed")
    func loopback() throws {
        let one = try Peer(n1, port: FreePort.any())
        let port = one.port
        try one.close()
        let again = try Peer.again(n1, on: port)
        #expect(again.port == port)
        #expect(throws: (any Error).self) { try Peer(n3, port: port) }
    }
}

/// Sends bytes to a peer. Returns the frame that arrives before the connection is closed.
func speak(_ bytes: ByteBuffer, to peer: Peer) throws -> Frame? {
    let group = MultiThreadedEventLoopGroup.singleton
    let answer = Mutex<Frame?>(nil)
    let channel = try ClientBootstrap(group: group)
        .channelInitializer { channel in
            channel.eventLoop.makeCompletedFuture {
                try channel.pipeline.syncOperations.addHandler(
                    ByteToMessageHandler(Reader { frame in answer.withLock { $0 = frame } }))
            }
        }
        .connect(host: "127.0.0.1", port: peer.port).wait()
    channel.writeAndFlush(bytes, promise: nil)
    try channel.closeFuture.wait()
    return answer.withLock { $0 }
}

private final class Reader: ByteToMessageDecoder {
    typealias InboundOut = Never

    private let take: (Frame) -> Void

    init(take: @escaping (Frame) -> Void) { self.take = take }

    func decode(context: ChannelHandlerContext, buffer: inout ByteBuffer) throws -> DecodingState {
        guard let bytes = try FrameDecoder(sizeMax: 1_000).decode(buffer: &buffer) else { return .needMoreData }
        take(try Frame(bytes))
        return .continue
    }
}
