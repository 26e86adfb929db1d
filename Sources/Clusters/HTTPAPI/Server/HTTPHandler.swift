import Essentials
import HTTP
import KeyValue
import NIOCore
import NIOHTTP1
import NodeForHTTP
import RaftCore
import RaftEvents

/// Handles a node's HTTP requests: checks the client, calls the route, and counts the response.
struct HTTPHandler: Responder {
    let node: any ServedNode
    package let guards: ServerGuards
    /// The token that `POST /fault` requires.
    let token: String?
    let metrics = Metrics()
    let readers = EventReaders()
    let workers: any TaskExecutor
    let droppedLogLines: @Sendable () -> Int

    init(node: any ServedNode, options: ServiceOptions) {
        self.node = node
        guards = ServerGuards(options)
        workers = options.workers
        token = options.token
        droppedLogLines = options.droppedLogLines
    }

    /// Returns the response to a request, also to an invalid one.
    ///
    /// - Throws: An error of the connection.
    package func respond(to request: WebRequest, on channel: any Channel) async throws -> Response {
        let start = ContinuousClock.now
        let request = APIRequest(request, on: channel)
        let response: Response
        do {
            response = try await checkedResponse(to: request)
        } catch let error as HTTPError {
            if let complaint = error.complaint { guards.clientErrors.note(complaint) }
            response = error.response
        }
        metrics.count(request.path ?? "other", response.status, took: .now - start)
        return response
    }

    private func checkedResponse(to request: APIRequest) async throws -> Response {
        try guards.hosts.check(request.http)
        if let expectation = request.http.header("Expect"), expectation.lowercased() != "100-continue" {
            throw HTTPError(
                .expectationFailed,
                "unsupported Expect header \(Bytes(expectation.utf8).quoted): send 100-continue, or leave it out")
        }
        guard let route = request.route else { throw request.routeError }
        if route.changesState { try guards.hosts.checkOrigin(of: request.http) }
        if let redirect = try await redirect(request) { return redirect }
        return try await route.handler(self)(request)
    }

    /// Returns a redirect to the leader, if the client asked for one, this node isn't the leader, and the leader's
    /// address is known.
    private func redirect(_ request: APIRequest) async throws -> Response? {
        guard try request.text("redirect") == "1", let status = await node.status(), let leader = status.state.leader,
            leader != node.id, let address = status.leaderAddress
        else { return nil }
        return Response(
            json: ["leader": leader], status: .temporaryRedirect,
            headers: ["Location": "http://\(address)\(request.target)"])
    }

    /// Reads the whole request body.
    func body(of request: APIRequest) async throws -> Bytes {
        try requirePlainBody(of: request.http)
        let declared = request.http.header("Content-Length").flatMap { Int($0) }
        let limit = guards.limits.body
        if declared ?? 0 <= limit {
            let body = try await request.http.body.get()
            if body.readableBytes <= limit { return Bytes(body.readableBytesView) }
        }
        throw HTTPError.tooLarge("the request body is too large: the limit is \(limit) bytes")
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
    func json<Body: Decodable>(_ type: Body.Type, of request: APIRequest) async throws -> Body {
        let body = try await body(of: request)
        let example = "send\(request.route?.arguments ?? "")"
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
