import ByteCoding
import Dispatch
import NIOCore
import NIOPosix
import Platform
import RaftCore
import Synchronization
import Testing

@testable import RaftTransport

/// Peers that send partial frames, read nothing, hang up, or turn out to be another node.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct HostilePeerTests {
    @Test("a message that arrives in pieces is received, and half a message before a hang-up is ignored")
    func halfFrames() throws {
        let one = try Peer(n1)
        let whole = try Caller(callingAt: one)
        try whole.sendInPieces([hello, frame(5)])
        try one.until { $0.numbers == [5] }
        let half = try Caller(callingAt: one)
        var bytes = hello
        bytes.writeImmutableBuffer(frame(6).getSlice(at: 0, length: 20) ?? ByteBuffer())
        try half.send(bytes)
        try half.hangUp()
        let again = try Caller(callingAt: one)
        try again.sendInPieces([hello, frame(7)])
        try one.until { $0.numbers.last == 7 }
        #expect(try one.numbers() == [5, 7])
        #expect(try one.clientErrors().isEmpty)
    }

    @Test("a peer's new connection replaces its previous one")
    func callsAgain() throws {
        let one = try Peer(n1)
        let first = try Caller(callingAt: one)
        try first.send(hello)
        let second = try Caller(callingAt: one)
        try second.sendInPieces([hello, frame(1)])
        try one.until { $0.numbers == [1] }
        try first.waitUntilHungUp()
    }

    @Test("two processes that call as the same node are reported, and a node that starts again isn't")
    func sameNode() throws {
        let one = try Peer(n1)
        for (number, life) in ([1, 2, 3, 2] as [UInt64]).enumerated() {
            #expect(try one.clientErrors().isEmpty)
            let caller = try Caller(callingAt: one)
            try caller.sendInPieces([Self.hello(from: n2, life: life), frame(UInt64(number))])
            try one.until { $0.numbers.last == UInt64(number) }
        }
        #expect(try one.clientErrors().map { $0.contains("two processes") } == [true])
    }

    @Test("messages for a peer that reads nothing are queued up to a limit, and arrive in order later")
    func takesNothing() throws {
        let (one, other) = (try Peer(n1), try Peer(n2))
        try one.connect(to: other)
        try one.send(1, to: n2)
        try other.until { $0.numbers == [1] }
        try other.on { $0.pause() }
        let entry = Entry(term: Term(1), payload: .command([UInt8](repeating: 7, count: 1 << 20)))
        let append = AppendEntries(previous: .zero, entries: [entry], commit: .zero, round: .zero)
        let message = Message(from: n1, incarnation: .first, to: n2, term: Term(1), body: .append(append))
        let kept = try one.on { endpoint -> UInt64 in
            for number in 2...100 as ClosedRange<UInt64> {
                guard case .sent = endpoint.send(message, number: number, wantsHandled: false) else {
                    endpoint.flush()
                    return number - 1
                }
            }
            return 100
        }
        #expect(kept < 40, "some sixteen megabytes")
        try other.on { $0.resume() }
        try other.until { $0.numbers.count == kept }
        #expect(try other.numbers() == Array(1...kept))
        try one.send(200, to: n2)
        try other.until { $0.numbers.last == 200 }
    }

    @Test("messages for a node that was paused before the connection are also queued only up to a limit")
    func callsPaused() throws {
        let (one, other) = (try Peer(n1), try Peer(n2))
        try other.on { $0.pause() }
        try one.connect(to: other)
        let entry = Entry(term: Term(1), payload: .command([UInt8](repeating: 7, count: 1 << 20)))
        let append = AppendEntries(previous: .zero, entries: [entry], commit: .zero, round: .zero)
        let message = Message(from: n1, incarnation: .first, to: n2, term: Term(1), body: .append(append))
        var sent = 0
        var fullSince: ContinuousClock.Instant?
        // The system goes on taking bytes for a while after the queue was full for the first time.
        while sent < 200, .now - (fullSince ?? .now) < .seconds(1) {
            let outcome = try one.on { endpoint in
                defer { endpoint.flush() }
                return endpoint.send(message, number: 1, wantsHandled: false)
            }
            switch outcome {
            case .sent: (sent, fullSince) = (sent + 1, nil)
            case .unreachable: fullSince = nil
            case .full: fullSince = fullSince ?? .now
            }
        }
        #expect(sent < 60, "some sixteen megabytes, and what the system keeps")
        try other.on { $0.resume() }
        try other.until { [sent] in $0.numbers.count == sent }
    }

    @Test("a connection without acknowledgements is replaced, but not one whose peer only reads nothing")
    func silence() throws {
        let idleCalls = Mutex(0)
        let deafCalls = DispatchSemaphore(value: 0)
        let idle = try FakePeer(isReading: false) { _ in idleCalls.withLock { $0 += 1 } }
        let deaf = try FakePeer { channel in
            channel.deafen()
            deafCalls.signal()
        }
        defer {
            idle.close()
            deaf.close()
        }
        let one = try Peer(n1)
        try one.on { [port = idle.port] in _ = $0.setPeer(n3, at: .loopback(port: port)) }
        let entry = Entry(term: Term(1), payload: .command([UInt8](repeating: 7, count: 1 << 20)))
        let append = AppendEntries(previous: .zero, entries: [entry], commit: .zero, round: .zero)
        let message = Message(from: n1, incarnation: .first, to: n3, term: Term(1), body: .append(append))
        var isFull = false
        while !isFull {
            isFull = try one.on { endpoint in
                defer { endpoint.flush() }
                if case .full = endpoint.send(message, number: 1, wantsHandled: false) { return true }
                return false
            }
        }
        try one.on { [port = deaf.port] in _ = $0.setPeer(n2, at: .loopback(port: port)) }
        try #require(deafCalls.wait(timeout: .now() + 60) == .success)
        try one.send(1, to: n2)
        try #require(deafCalls.wait(timeout: .now() + 60) == .success)
        let errors = try one.clientErrors()
        #expect(errors.count == 1)
        #expect(errors.allSatisfy { $0.hasPrefix("n2 ") && $0.contains("2 seconds") }, "\(errors)")
        #expect(idleCalls.withLock { $0 } == 1)
    }

    @Test("silent unknown connections neither keep a new member out nor push out a connected one")
    func strangers() throws {
        let one = try Peer(n1)
        let member = try Caller(callingAt: one)
        try member.send(Self.hello(from: n3))
        try member.send(frame(1))
        try one.until { $0.numbers == [1] }
        var strangers: [Caller] = []
        for _ in 0..<Endpoint.unprovenMax { strangers.append(try Caller(callingAt: one)) }
        let newcomer = try Caller(callingAt: one)
        var bytes = hello
        bytes.writeImmutableBuffer(frame(2))
        try newcomer.send(bytes)
        while newcomer.isOpen, try one.numbers().count < 2 {}
        #expect(try one.numbers() == [1, 2])
        // It has replaced the connection that was silent for the longest time.
        try strangers[0].waitUntilHungUp()
        #expect(member.isOpen)
    }

    @Test("a peer that closes every connection is called less and less often")
    func backsOff() throws {
        let calls = Mutex<[ContinuousClock.Instant]>([])
        let listener = try FakePeer { channel in
            calls.withLock { $0.append(.now) }
            channel.close(promise: nil)
        }
        defer { listener.close() }
        let one = try Peer(n1)
        try one.on { [port = listener.port] in _ = $0.setPeer(n2, at: .loopback(port: port)) }
        let message = Message(
            from: n1, incarnation: .first, to: n2, term: Term(1),
            body: .voteResponse(VoteResponse(poll: .vote, isGranted: true)))
        while calls.withLock({ $0.count }) < 7 {
            _ = try one.on { $0.send(message, number: 1, wantsHandled: false) }
        }
        // The first pause is 5 ms, and each further one is twice as long.
        let moments = calls.withLock { $0 }
        #expect(moments[6] - moments[0] >= .milliseconds(5 + 10 + 20 + 40 + 80 + 160))
    }

    @Test(
        "a connection is closed if the listener is another node, from another cluster, or of a version before 0.7.0",
        arguments: [
            (Welcome(cluster: 8, node: NodeID(2)), 11), (Welcome(cluster: 7, node: NodeID(3)), 11),
            (Welcome(cluster: 7, node: NodeID(2)), 10),
        ] as [(Welcome, UInt8)])
    func somebodyElse(welcome: Welcome, version: UInt8) throws {
        let listener = try FakePeer { channel in
            channel.write(Frame.version(version).encoded(), promise: nil)
            channel.writeAndFlush(Frame.welcome(welcome).encoded(), promise: nil)
        }
        defer { listener.close() }
        let one = try Peer(n1)
        try one.on { [port = listener.port] in _ = $0.setPeer(n2, at: .loopback(port: port)) }
        // The node connects again once it has closed the connection.
        try one.until { $0.clientErrors.count > 1 }
        let errors = try one.clientErrors()
        let cause = version < Frame.earliestVersion ? "upgrade" : "unexpected"
        #expect(errors.allSatisfy { $0.hasPrefix("n2 ") && $0.contains(cause) }, "\(errors)")
    }

    private var hello: ByteBuffer { Self.hello(from: n2) }

    private static func hello(from node: NodeID, life: UInt64 = 0) -> ByteBuffer {
        var hello = Hello(cluster: 7, from: node, incarnation: .first, to: n1)
        hello.life = life
        return Frame.hello(hello).encoded()
    }

    private func frame(_ number: UInt64) -> ByteBuffer {
        let form = MessageForm(term: Term(1), body: .voteResponse(VoteResponse(poll: .vote, isGranted: true)))
        return Frame.message(frame: number, number: number, wantsHandled: false, form).encoded()
    }
}

/// A connection to a peer that can send any bytes.
private struct Caller {
    private let channel: any Channel

    init(callingAt peer: Peer) throws {
        channel = try ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .connect(host: "127.0.0.1", port: peer.port).wait()
    }

    func send(_ bytes: ByteBuffer) throws { try channel.writeAndFlush(bytes).wait() }

    /// Sends each byte separately.
    func sendInPieces(_ buffers: [ByteBuffer]) throws {
        for buffer in buffers {
            for byte in buffer.readableBytesView { try send(ByteBuffer(bytes: [byte])) }
        }
    }

    func hangUp() throws { try channel.close().wait() }

    var isOpen: Bool { channel.isActive }

    func waitUntilHungUp() throws { try channel.closeFuture.wait() }
}

/// A listener that runs a closure for every connection.
private struct FakePeer {
    private let channel: any Channel
    let port: Int

    init(isReading: Bool = true, _ answer: @escaping @Sendable (any Channel) -> Void) throws {
        channel = try ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelOption(.autoRead, value: isReading)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(Greeter(answer))
                }
            }
            .bind(host: "127.0.0.1", port: 0).wait()
        port = channel.localAddress?.port ?? 0
    }

    func close() { channel.close(promise: nil) }
}

/// Runs a closure when the connection is open.
private final class Greeter: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let answer: (any Channel) -> Void

    init(_ answer: @escaping (any Channel) -> Void) { self.answer = answer }

    func channelActive(context: ChannelHandlerContext) { answer(context.channel) }
}

/// A socket filter that drops everything, in the layout of `linux/filter.h`: one instruction, and its address.
private struct DroppingFilter {
    struct Instruction { var (code, ifTrue, ifFalse, operand) = (6 as UInt16, 0 as UInt8, 0 as UInt8, 0 as UInt32) }

    var count: UInt16 = 1
    let instructions: UInt
}

extension Channel {
    /// Makes the system drop everything that arrives at this end of the connection, as if the network had lost it.
    fileprivate func deafen() {
        let instructions = UnsafeMutablePointer<DroppingFilter.Instruction>.allocate(capacity: 1)
        instructions.initialize(to: DroppingFilter.Instruction())
        defer { instructions.deallocate() }
        // This is called on the channel's loop, so that the option is set at once.
        (self as? any SocketOptionProvider)?
            .unsafeSetSocketOption(
                level: .socket, name: NIOBSDSocket.Option(rawValue: SO_ATTACH_FILTER),
                value: DroppingFilter(instructions: UInt(bitPattern: instructions))
            )
            .whenFailure { Issue.record($0) }
    }
}
