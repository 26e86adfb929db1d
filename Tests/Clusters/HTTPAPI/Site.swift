import KeyValue
import NIOCore
import NIOPosix
import Synchronization
import Testing
import TestSupport

@testable import HTTP
@testable import HTTPAPI

/// An HTTP service that runs during a test.
struct Site: Sendable {
    let node: NodeDouble
    let port: Int
    let log: StoredMessages

    @TaskLocal fileprivate static var served: Site?

    /// The service of a test with the trait `serving`.
    static var current: Site {
        guard let served else { preconditionFailure("only tests with the trait `serving` have a service") }
        return served
    }

    /// Runs a service while `body` runs.
    @discardableResult
    static func run<Result: Sendable>(_ body: @Sendable (Site) async throws -> Result) async throws -> Result {
        try await run({ _ in }, body)
    }

    /// Runs a service with changed options while `body` runs.
    @discardableResult
    static func run<Result: Sendable>(
        _ change: (inout ServiceOptions) -> Void, _ body: @Sendable (Site) async throws -> Result
    ) async throws -> Result {
        let (node, log) = (NodeDouble(), StoredMessages())
        var options = ServiceOptions()
        options.warn = { message, _ in log.add(message) }
        options.workers = OwnThreads.executor
        change(&options)
        let service = KeyValueService(node: node, options: options)
        let (ports, port) = AsyncStream<Int>.makeStream()
        return try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                defer { port.finish() }
                try await service.run { port.yield($0) }
            }
            var result: Result?
            for await port in ports {
                result = try await body(Site(node: node, port: port, log: log))
                break
            }
            group.cancelAll()
            try await group.waitForAll()
            return try #require(result)
        }
    }

    /// Opens a connection and sends `text`.
    func open(_ text: String) async throws -> Wire {
        let wire = try await Wire.connect(port)
        try await wire.send(text)
        return wire
    }

    /// Sends a request over its own connection, and returns the response.
    func ask(
        _ method: String, _ path: String, _ headers: [String] = [], body: String = ""
    ) async throws -> Answer {
        try await ask(method, path, headers, body: Bytes(body.utf8))
    }

    /// Sends a request with any bytes as its body.
    func ask(_ method: String, _ path: String, _ headers: [String] = [], body: Bytes) async throws -> Answer {
        let wire = try await Wire.connect(port)
        defer { wire.close() }
        let named =
            headers.contains { $0.lowercased().hasPrefix("host:") } ? headers : ["Host: localhost:\(port)"] + headers
        let lines =
            ["\(method) \(path) HTTP/1.1"] + named + ["Content-Length: \(body.count)", "Connection: close", "", ""]
        try await wire.send(Bytes(lines.joined(separator: "\r\n").utf8) + body)
        return try await wire.answer()
    }
}

/// Runs an HTTP service, ``Site/current``, during each test.
struct Serving: SuiteTrait, TestTrait, TestScoping {
    let change: @Sendable (inout ServiceOptions) -> Void
    var isRecursive: Bool { true }

    func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
    ) async throws {
        // The suite's trait comes first, and runs the service with the changes of all traits.
        guard Site.served == nil else { return try await function() }
        let changes = test.traits.compactMap { ($0 as? Serving)?.change }
        try await Site.run({ options in for change in changes { change(&options) } }) { site in
            try await Site.$served.withValue(site) { try await function() }
        }
    }
}

extension Trait where Self == Serving {
    static var serving: Serving { serving { _ in } }

    /// Runs the test's HTTP service with changed options.
    static func serving(_ change: @escaping @Sendable (inout ServiceOptions) -> Void) -> Serving {
        Serving(change: change)
    }
}

/// An HTTP response.
struct Answer: Sendable {
    var code: Int
    var headers: [String: String]
    var body: Bytes

    var text: String { String(decoding: body, as: UTF8.self) }
}

/// A connection that can send any bytes.
final class Wire: Sendable {
    private struct State {
        var bytes: Bytes = []
        var isClosed = false
        var waiters: [(isDone: @Sendable (Bytes, Bool) -> Bool, continuation: CheckedContinuation<Void, Never>)] = []
    }

    private let channel: any Channel
    private let state: StateBox

    private final class StateBox: Sendable {
        let value = Mutex(State())

        func change(_ change: (inout State) -> Void) {
            let done = value.withLock { state -> [CheckedContinuation<Void, Never>] in
                change(&state)
                let done = state.waiters.filter { $0.isDone(state.bytes, state.isClosed) }.map(\.continuation)
                state.waiters.removeAll { $0.isDone(state.bytes, state.isClosed) }
                return done
            }
            for continuation in done { continuation.resume() }
        }
    }

    private final class Receiver: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        let state: StateBox
        init(_ state: StateBox) { self.state = state }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let buffer = unwrapInboundIn(data)
            state.change { $0.bytes += buffer.readableBytesView }
        }

        func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
            if case ChannelEvent.inputClosed? = event as? ChannelEvent { state.change { $0.isClosed = true } }
        }

        func channelInactive(context: ChannelHandlerContext) { state.change { $0.isClosed = true } }
        func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
    }

    private init(_ channel: any Channel, _ state: StateBox) {
        self.channel = channel
        self.state = state
    }

    static func connect(_ port: Int, reads: Bool = true) async throws -> Wire {
        let state = StateBox()
        let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(.allowRemoteHalfClosure, value: true)
            .channelOption(.autoRead, value: reads)
            .channelOption(.socketOption(.so_rcvbuf), value: reads ? 1 << 20 : 4_096)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(Receiver(state))
                }
            }
            .connect(host: "127.0.0.1", port: port).get()
        return Wire(channel, state)
    }

    func send(_ bytes: Bytes) async throws { try await channel.writeAndFlush(ByteBuffer(bytes: bytes)).get() }
    func send(_ text: String) async throws { try await send(Bytes(text.utf8)) }

    /// Sends bytes that may not arrive.
    func push(_ bytes: Bytes) { channel.writeAndFlush(ByteBuffer(bytes: bytes), promise: nil) }

    func close() { channel.close(promise: nil) }
    func finish() async throws { try await channel.close(mode: .output).get() }

    /// Waits until `isDone` returns true for the received bytes and for whether the connection is closed.
    func until(_ isDone: @escaping @Sendable (Bytes, Bool) -> Bool) async {
        await withCheckedContinuation { continuation in
            state.change { $0.waiters.append((isDone, continuation)) }
        }
    }

    /// Everything that is received until the other end closes the connection.
    func rest() async -> String {
        await until { $1 }
        return state.value.withLock { String(decoding: $0.bytes, as: UTF8.self) }
    }

    /// Everything that is received, once it contains `text`.
    @discardableResult
    func until(_ text: String) async throws -> String {
        // Compares bytes, because a carriage return and a newline are one Swift character.
        let wanted = Bytes(text.utf8)
        await until { bytes, isClosed in isClosed || bytes.contains(wanted) }
        let bytes = state.value.withLock { $0.bytes }
        let all = String(decoding: bytes, as: UTF8.self)
        try #require(bytes.contains(wanted), "'\(all)' ended without '\(text)'")
        return all
    }

    /// The next response. What follows it stays in the buffer.
    func answer(hasBody: Bool = true) async throws -> Answer {
        await until { bytes, isClosed in isClosed || Wire.answer(in: bytes, hasBody: hasBody) != nil }
        let answer = state.value.withLock { state -> Answer? in
            guard let (answer, length) = Wire.answer(in: state.bytes, hasBody: hasBody) else { return nil }
            state.bytes.removeFirst(length)
            return answer
        }
        return try #require(answer, "the connection was closed without an answer")
    }

    private static func answer(in bytes: Bytes, hasBody: Bool) -> (Answer, Int)? {
        guard let end = bytes.firstRange(of: Bytes("\r\n\r\n".utf8)) else { return nil }
        let lines = String(decoding: bytes[..<end.lowerBound], as: UTF8.self).split(separator: "\r\n")
        guard let code = lines.first.flatMap({ Int($0.split(separator: " ")[1]) }) else { return nil }
        var headers: [String: String] = [:]
        for line in lines.dropFirst() {
            let parts = line.split(separator: ": ", maxSplits: 1)
            headers[parts[0].lowercased()] = parts.count > 1 ? String(parts[1]) : ""
        }
        let length = hasBody ? headers["content-length"].flatMap { Int($0) } ?? 0 : 0
        guard bytes.count >= end.upperBound + length else { return nil }
        return (
            Answer(code: code, headers: headers, body: Bytes(bytes[end.upperBound...].prefix(length))),
            end.upperBound + length
        )
    }
}

/// A log whose messages are stored, so that tests can wait for them.
struct StoredMessages: Sendable {
    private final class Lines: Sendable {
        let state = Mutex<(texts: [String], waiters: [(line: String, continuation: CheckedContinuation<Void, Never>)])>(
            ([], []))

        func change(_ change: (inout [String]) -> Void) {
            let done = state.withLock { state -> [CheckedContinuation<Void, Never>] in
                change(&state.texts)
                let texts = state.texts
                let done = state.waiters.filter { texts.contains($0.line) }
                state.waiters.removeAll { texts.contains($0.line) }
                return done.map(\.continuation)
            }
            for continuation in done { continuation.resume() }
        }

        func wait(_ line: String, _ continuation: CheckedContinuation<Void, Never>) {
            state.withLock { $0.waiters.append((line, continuation)) }
            change { _ in }
        }
    }

    private let lines = Lines()

    var texts: [String] { lines.state.withLock { $0.texts } }

    /// Waits until a message is logged.
    func until(_ line: String) async {
        await withCheckedContinuation { continuation in lines.wait(line, continuation) }
    }

    func add(_ message: String) { lines.change { $0.append(message) } }
}
