import Essentials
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

    func handle(_ exchange: Exchange) {
        let request = APIRequest(exchange)
        proceed(with: request) { try check(request) }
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
            request.exchange.fail(error)
        }
    }

    private func finish(_ request: APIRequest, with response: Response) {
        metrics.count(
            request.path ?? "other", response.status,
            took: .nanoseconds((NIODeadline.now() - request.start).nanoseconds))
        request.exchange.respond(response)
    }

    private func check(_ request: APIRequest) throws -> Route.Step {
        try guards.hosts.check(request.http)
        if let expectation = request.http.header("Expect"), expectation.lowercased() != "100-continue" {
            throw HTTPError(
                .expectationFailed,
                "unsupported Expect header \(Bytes(expectation.utf8).quoted): send 100-continue, or leave it out")
        }
        guard let route = request.route else { throw request.routeError }
        if route.changesState { try guards.hosts.checkOrigin(of: request.http) }
        guard try request.text("redirect") == "1" else { return try route.handler(self, request) }
        return .wait { try await self.redirect(request).map { .respond($0) } ?? route.handler(self, request) }
    }

    /// Returns a redirect to the leader, if this node isn't the leader, and the leader's address is known.
    private func redirect(_ request: APIRequest) async -> Response? {
        guard let status = await node.status(), let leader = status.state.leader,
            leader != node.id, let address = status.leaderAddress
        else { return nil }
        return Response(
            json: ["leader": leader], status: .temporaryRedirect,
            headers: ["Location": "http://\(address)\(request.target)"])
    }

    /// Continues with the whole request body, at once if it has arrived.
    func withBody(of request: APIRequest, _ next: @escaping @Sendable (APIRequest, Bytes) throws -> Route.Step) throws
        -> Route.Step
    {
        try requirePlainBody(of: request.http)
        try requireBodySize(request.http.header("Content-Length").flatMap { Int($0) } ?? 0)
        if case .complete(let body) = request.http.body { return try next(request, bytes(of: body)) }
        return .wait { try next(request, self.bytes(of: await request.http.body.get())) }
    }

    private func bytes(of body: ByteBuffer) throws(HTTPError) -> Bytes {
        try requireBodySize(body.readableBytes)
        return body.withUnsafeReadableBytes { Bytes($0) }
    }

    private func requireBodySize(_ size: Int) throws(HTTPError) {
        guard size > guards.limits.body else { return }
        throw HTTPError.tooLarge("the request body is too large: the limit is \(guards.limits.body) bytes")
    }

    /// Rejects a body that is compressed or only a part, because its bytes aren't the value (RFC 9110, 8.4 and 14.5).
    private func requirePlainBody(of request: WebRequest) throws(HTTPError) {
        for (header, plain) in [("Content-Encoding", "identity"), ("Transfer-Encoding", "chunked")] {
            guard let coding = request.header(header), ![plain, ""].contains(coding.lowercased()) else { continue }
            throw HTTPError(
                .unsupportedMediaType, "unsupported \(header) \(Bytes(coding.utf8).quoted): send the body uncompressed",
                headers: ["Accept-Encoding": "identity"])
        }
        guard request.header("Content-Range") == nil else {
            throw HTTPError(.badRequest, "unsupported Content-Range header: send the whole value")
        }
    }

    /// Decodes the JSON body of a request.
    func json<Body: Decodable>(_ type: Body.Type, from body: Bytes, of request: APIRequest) throws -> Body {
        var example: String { "send\(request.route?.arguments ?? "")" }
        guard body.isText else {
            throw HTTPError(
                .badRequest, "the body is not valid UTF-8: \(example), or use PUT /kv/{key} for other bytes")
        }
        do {
            return try JSONDecoder().decode(type, from: Data(body))
        } catch let error as DecodingError {
            let reason =
                switch error {
                case .keyNotFound(let field, _): "missing field '\(field.stringValue)'"
                case .typeMismatch(_, let context), .valueNotFound(_, let context):
                    context.codingPath.last.map { "'\($0.stringValue)' must be a string" }
                        ?? "the body must be a JSON object"
                default: "the body is not valid JSON"
                }
            throw HTTPError(.badRequest, "\(reason): \(example)")
        }
    }

    package func endStreams() { readers.end() }
}
