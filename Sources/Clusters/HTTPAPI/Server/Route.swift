import HTTP
import KeyValue
import NIOCore
import NIOHTTP1

/// A request that the HTTP API supports.
struct Route: Sendable {
    /// The methods. The first one is in the list of `GET /`.
    let methods: [HTTPMethod]
    /// The path, with `{key}` in place of a key.
    let path: String
    /// The rest of the example in that list: a query, or a space and a body.
    let arguments: String
    let help: String
    let handler: @Sendable (HTTPHandler) -> (APIRequest) async throws -> Response

    static let all = [
        Route([.GET, .HEAD], "/", "", "list all requests", HTTPHandler.index),
        Route([.POST], "/set", #" {"key": "x", "value": "1"}"#, "write a key", HTTPHandler.set),
        Route([.GET, .HEAD], "/get", "?key=x", "read a key", HTTPHandler.get),
        Route([.DELETE, .GET], "/del", "?key=x", "delete a key (GET works, too)", HTTPHandler.delete),
        Route([.GET, .HEAD], "/kv", "?prefix=x", "list keys with a prefix", HTTPHandler.keys),
        Route([.GET, .HEAD], "/kv/{key}", "", "read a key, with the value as the response body", HTTPHandler.getBytes),
        Route([.PUT], "/kv/{key}", "", "write a key, with the value as the request body", HTTPHandler.put),
        Route([.DELETE], "/kv/{key}", "", "delete a key", HTTPHandler.delete),
        Route([.POST], "/kv/{key}/incr", "?by=1", "add to an integer", HTTPHandler.increment),
        Route(
            [.POST], "/kv/{key}/cas", #" {"old": "1", "new": "2"}"#, #"write "new" if the value is "old""#,
            HTTPHandler.compareAndSet),
        Route([.GET, .HEAD], "/status", "", "status", HTTPHandler.status),
        Route([.GET, .HEAD], "/health", "", "200 if the node can serve, or else 503", HTTPHandler.health),
        Route([.GET, .HEAD], "/metrics", "", "Prometheus metrics", HTTPHandler.metricsText),
        Route([.GET, .HEAD], "/events", "", "event stream", HTTPHandler.events),
        Route(
            [.POST], "/fault", " cut 1-2", "inject a fault, with Authorization: Bearer TOKEN", HTTPHandler.fault),
    ]

    private let parts: [Substring]

    private init(
        _ methods: [HTTPMethod], _ path: String, _ arguments: String, _ help: String,
        _ handler: @escaping @Sendable (HTTPHandler) -> (APIRequest) async throws -> Response
    ) {
        (self.methods, self.path, self.arguments, self.help, self.handler) = (methods, path, arguments, help, handler)
        parts = path.split(separator: "/", omittingEmptySubsequences: false)
    }

    /// Whether a request may change the store or the node. `GET /del` does, although GET is meant for reading.
    var changesState: Bool { methods.contains { $0 != .GET && $0 != .HEAD } }

    fileprivate func matches(_ path: [Substring.UTF8View]) -> Bool {
        parts.count == path.count
            && zip(parts, path).allSatisfy { $0 == "{key}" || $0.utf8.elementsEqual($1) }
    }
}

/// A request to the HTTP API, and the key and the query in its target.
struct APIRequest: Sendable {
    let http: WebRequest
    let channel: any Channel
    /// The path and the query as received.
    let target: String
    /// The routes with this path. They differ in their methods.
    private let routes: [Route]
    /// The key in the path, still percent-encoded; `nil` if the route has none.
    private let encodedKey: Substring.UTF8View?
    private let query: Substring.UTF8View

    init(_ http: WebRequest, on channel: any Channel) {
        (self.http, self.channel, target) = (http, channel, http.target)
        let path = target.utf8.prefix { $0 != UInt8(ascii: "?") }
        query = target.utf8[path.endIndex...].dropFirst()
        let parts = path.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        routes = Route.all.filter { $0.matches(parts) }
        encodedKey = routes.first?.path.contains("{key}") == true ? parts[2] : nil
    }

    /// The path as metrics and errors show it, with `{key}` in place of a key; `nil` if it is unknown.
    var path: String? { routes.first?.path }

    /// The request's route; `nil` if the path is unknown or doesn't support the method.
    var route: Route? { routes.first { $0.methods.contains(http.head.method) } }

    /// The error for a request without a route.
    var routeError: HTTPError {
        guard let path else {
            return HTTPError(.notFound, "unknown path \(Bytes(target.utf8).quoted): GET / lists all paths")
        }
        let methods = routes.flatMap(\.methods).map(\.rawValue).joined(separator: ", ")
        return HTTPError(
            .methodNotAllowed, "\(path) doesn't support \(http.head.method.rawValue): use \(methods)",
            headers: ["Allow": methods])
    }

    /// The key in the path, or the query parameter `key`.
    func key() throws(HTTPError) -> Bytes {
        if let encodedKey { return try APIRequest.checked(try decoded(encodedKey, "the key in the path")) }
        guard let key = try parameter("key") else {
            throw HTTPError(.badRequest, "missing key: use \(path ?? "")?key=NAME")
        }
        return try APIRequest.checked(key)
    }

    /// Returns `key`, or throws if it is empty.
    static func checked(_ key: Bytes) throws(HTTPError) -> Bytes {
        guard !key.isEmpty else { throw HTTPError(.badRequest, "empty key: use at least one byte") }
        return key
    }

    /// The value of a query parameter; `nil` if it is missing.
    func parameter(_ name: String) throws(HTTPError) -> Bytes? {
        let pairs = query.split(separator: UInt8(ascii: "&")).filter {
            $0.prefix { $0 != UInt8(ascii: "=") }.elementsEqual(name.utf8)
        }
        guard pairs.count <= 1 else { throw HTTPError(.badRequest, "duplicate parameter '\(name)': send it once") }
        guard let pair = pairs.first else { return nil }
        // In a query, a plus sign stands for a space.
        let value = pair.dropFirst(name.utf8.count + 1).map { $0 == UInt8(ascii: "+") ? UInt8(ascii: " ") : $0 }
        return try decoded(value, "'\(name)'")
    }

    /// The names of the query's parameters, decoded and in lowercase.
    var parameterNames: [String] {
        query.split(separator: UInt8(ascii: "&"))
            .compactMap { Bytes(percentEncoded: $0.prefix { $0 != UInt8(ascii: "=") }) }
            .map { String(decoding: $0, as: UTF8.self).lowercased() }
    }

    /// The value of a query parameter as text.
    func text(_ name: String) throws(HTTPError) -> String? {
        try parameter(name).map { String(decoding: $0, as: UTF8.self) }
    }

    private func decoded(_ text: some Sequence<UInt8>, _ name: String) throws(HTTPError) -> Bytes {
        guard let bytes = Bytes(percentEncoded: text) else {
            throw HTTPError(.badRequest, "invalid % in \(name): write %25 for a percent sign")
        }
        return bytes
    }
}
