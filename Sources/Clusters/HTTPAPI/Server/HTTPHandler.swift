import HTTP
import KeyValue
import NIOCore
import NIOHTTP1
import NIOPosix
import NodeForHTTP
import RaftCore
import RaftEvents

/// Handles a node's HTTP requests: checks the client, calls the route, and counts the response.
final class HTTPHandler: Responder {
    let node: any ServedNode
    package let guards: ServerGuards
    /// The token that `POST /fault` requires.
    let token: String?
    let metrics = Metrics()
    let readers = EventReaders()
    private let batchers: [CallBatcher]
    let workers: any TaskExecutor
    let droppedLogLines: @Sendable () -> Int

    init(node: any ServedNode, options: ServiceOptions) {
        self.node = node
        guards = ServerGuards(options)
        workers = options.workers
        token = options.token
        batchers = GuardedServer.loops.makeIterator().map { CallBatcher(on: $0, for: node) }
        droppedLogLines = options.droppedLogLines
    }

    /// JSON needs up to six bytes for each byte of a string. The limit on key and values is checked after decoding.
    func bodyMax(of head: HTTPRequestHead) -> Int {
        head.method == .POST ? 6 * guards.limits.body + 1_024 : guards.limits.body
    }

    func handle(_ exchange: Exchange) {
        var request = APIRequest(exchange)
        let step = Result { try begin(&request) }
        proceed(with: request) { try step.get() }
    }

    /// Carries out a step of a request, and then the following ones.
    private func proceed(with request: APIRequest, _ step: () throws -> Route.Step) {
        do {
            switch try step() {
            case .respond(let response): finish(request, with: response)
            case .call(let call, let key):
                let loop = request.channel.eventLoop
                guard let batcher = batchers.first(where: { $0.loop === loop }) else {
                    preconditionFailure("GuardedServer accepts connections only on its own event loops")
                }
                batcher.call(call, once: key) { [self] result in
                    proceed(with: request) { .respond(try response(to: request, call, result, isOnce: key != nil)) }
                }
            case .wait(let work):
                request.exchange.run(work) { result in self.proceed(with: request) { try result.get() } }
            }
        } catch let error as HTTPError {
            if let complaint = error.complaint { guards.clientErrors.note(complaint) }
            finish(request, with: error.response)
        } catch {
            request.exchange.fail()
        }
    }

    private func finish(_ request: APIRequest, with response: Response) {
        metrics.count(
            request.path ?? "other", response.status,
            took: .nanoseconds((NIODeadline.now() - request.start).nanoseconds))
        var response = response
        if !request.ignored.isEmpty {
            let names = request.ignored.prefix(20).map { Bytes($0.utf8.prefix(40)).percentEncoded }
            response.headers.add(name: "Ignored-Arguments", value: names.joined(separator: ", "))
        }
        request.exchange.respond(response)
    }

    private func begin(_ request: inout APIRequest) throws -> Route.Step {
        try guards.hosts.check(request.http)
        if let expectation = request.http.header("Expect"), expectation.lowercased() != "100-continue" {
            throw HTTPError(
                .expectationFailed,
                "unsupported Expect header \(Bytes(expectation.utf8).quoted): send 100-continue, or leave it out")
        }
        guard let route = request.route else { throw request.routeError }
        // A foreign page is rejected before its body costs anything.
        if route.changesState { try guards.hosts.checkOrigin(of: request.http, mayBeRedirected: true) }
        try request.readArguments(for: route, limits: guards.limits)
        let wantsRedirect = try request.takeRedirect()
        if route.changesState, !wantsRedirect {
            try guards.hosts.checkReferer(of: request.http, mayBeRedirected: false)
        }
        guard wantsRedirect else { return try route.handler(self, request) }
        return .wait { [request] in
            try await self.redirect(request).map { .respond($0) } ?? route.handler(self, request)
        }
    }

    /// Returns a redirect to the leader, if this node isn't the leader, and the leader's address is known.
    private func redirect(_ request: APIRequest) async -> Response? {
        guard let status = await node.status(), let leader = status.state.leader,
            leader != node.id, let address = status.leaderAddress
        else { return nil }
        return Response(
            json: ["leader": leader], status: .temporaryRedirect,
            headers: ["Location": "http://\(address)\(request.targetForRedirect)"])
    }

    package func endStreams() { readers.end() }
}
