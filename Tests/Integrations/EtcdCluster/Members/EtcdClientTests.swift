import HTTP
import KeyValue
import NIOCore
import NIOPosix
import RaftEvents
import Synchronization
import Testing

@testable import EtcdCluster

@Suite("the client of etcd's gateway") struct EtcdClientTests {
    private static let found = #"{"kvs":[{"key":"AQ==","mod_revision":"4","value":"NQ=="}]}"#
    private static let changed = #"{"responses":[{"response_range":{"kvs":[{"mod_revision":"5","value":"Nw=="}]}}]}"#

    @Test("a connection is reused for several requests") func reuse() async throws {
        let server = try await CannedServer(answers: ["{}", "{}"])
        let set = Request.write(.set(key: [1], value: [2]))
        #expect(try await server.result(of: set) == .ok)
        #expect(try await server.result(of: set) == .ok)
        #expect(server.connections == 1)
    }

    @Test("a write is unknown if its connection breaks, and fails if there was none") func broken() async throws {
        let server = try await CannedServer(answers: [])
        let set = Request.write(.set(key: [1], value: [2]))
        #expect(try await server.result(of: set) == .unknown)
        try await server.close()
        #expect(try await server.result(of: set).name == "error")
    }

    @Test("an increment starts again if another write came in between") func increment() async throws {
        let increment = Request.write(.increment(key: [1], by: 3))
        let server = try await CannedServer(answers: [Self.found, Self.changed, #"{"succeeded":true}"#])
        #expect(try await server.result(of: increment) == .value(Bytes("10".utf8)))
        let questions = server.questions
        #expect(questions.count == 3 && questions[1].contains(#""mod_revision":"4""#))
        #expect(questions[2].contains(#""mod_revision":"5""#))
    }

    @Test("an increment is unknown only if its write is") func brokenIncrement() async throws {
        let increment = Request.write(.increment(key: [1], by: 3))
        #expect(try await CannedServer(answers: []).result(of: increment).name == "error")
        #expect(try await CannedServer(answers: [Self.found]).result(of: increment) == .unknown)
        let busy = [Self.found] + [String](repeating: Self.changed, count: 9)
        #expect(try await CannedServer(answers: busy).result(of: increment).name == "error")
    }

    @Test(
        "a request waits for members that don't listen yet",
        arguments: [KeyValue.Operation.set(key: [1], value: [2]), .increment(key: [1], by: 3)])
    func starting(operation: KeyValue.Operation) async throws {
        let members = FakeMembers(loop: MultiThreadedEventLoopGroup.singleton.next(), .three)
        members.change {
            $0.down = [1, 2]
            $0.answers[2]?["/v3/kv/put"] = (200, "{}")
            $0.answers[2]?["/v3/kv/range"] = (200, "{}")
            $0.answers[2]?["/v3/kv/txn"] = (200, #"{"succeeded":true}"#)
        }
        let client = EtcdClient(members, timeout: .hours(1))
        let addresses = [1, 2].map { NodeAddress(host: "10.0.0.\($0)", port: $0) }
        let answer = client.perform(.write(operation), atFirstListeningOf: addresses)
        let path = operation == .set(key: [1], value: [2]) ? "/v3/kv/put" : "/v3/kv/range"
        while members.questions(to: path).count < 4 { await Task.yield() }
        members.change { $0.down = [1] }
        #expect(try await answer.get().didWrite)
    }
}

/// A server that answers each request with the next of its texts. When it has no more, it closes the connections.
private final class CannedServer: Sendable {
    private let state: Mutex<(answers: [String], questions: [String], connections: Int)>
    private let channel = Mutex<(any Channel)?>(nil)
    private let client: EtcdClient

    init(answers: [String]) async throws {
        state = Mutex((answers, [], 0))
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        client = EtcdClient(loop: loop, timing: try EtcdTiming(pace: 1))
        let channel = try await ServerBootstrap(group: loop)
            .childChannelInitializer { channel in
                self.state.withLock { $0.connections += 1 }
                return channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(Answering(self))
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        self.channel.withLock { $0 = channel }
    }

    var connections: Int { state.withLock(\.connections) }
    var questions: [String] { state.withLock(\.questions) }

    func result(of request: Request) async throws -> ClientResult {
        let port = channel.withLock { $0?.localAddress?.port } ?? 0
        return try await client.perform(request, at: NodeAddress(host: "127.0.0.1", port: port)).get().result
    }

    func close() async throws { try await channel.withLock { $0 }?.close() }

    fileprivate func answer(to question: String) -> String? {
        state.withLock { state in
            state.questions.append(question)
            return state.answers.isEmpty ? nil : state.answers.removeFirst()
        }
    }
}

private final class Answering: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let server: CannedServer

    init(_ server: CannedServer) { self.server = server }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard let answer = server.answer(to: String(buffer: unwrapInboundIn(data))) else {
            return context.close(promise: nil)
        }
        let text = "HTTP/1.1 200 OK\r\nContent-Length: \(answer.utf8.count)\r\n\r\n\(answer)"
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: text)), promise: nil)
    }
}
