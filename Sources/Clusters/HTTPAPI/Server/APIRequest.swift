import HTTP
import KeyValue
import NIOCore
import NIOHTTP1

/// A request to the HTTP API, and the key and the query in its target.
final class APIRequest: Sendable {
    let exchange: Exchange
    let start: NIODeadline = .now()
    /// The request's route; `nil` if the path is unknown or doesn't support the method.
    let route: Route?
    /// The path and the query, as received.
    private let encodedPath: ArraySlice<UInt8>
    private let query: ArraySlice<UInt8>

    init(_ exchange: Exchange) {
        self.exchange = exchange
        let (target, method) = (Bytes(exchange.request.target.utf8), exchange.request.head.method)
        let path = target.prefix { $0 != UInt8(ascii: "?") }
        (encodedPath, query) = (path, target[path.endIndex...].dropFirst())
        route = Route.all.first { $0.matches(path) && $0.methods.contains(method) }
    }

    var http: WebRequest { exchange.request }
    var channel: any Channel { exchange.channel }
    var target: String { http.target }

    /// The routes with this path. They differ in their methods.
    private var routes: [Route] { Route.all.filter { $0.matches(encodedPath) } }

    /// The path as metrics and errors show it, with `{key}` in place of a key; `nil` if it is unknown.
    var path: String? { (route ?? routes.first)?.path }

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
        if let encodedKey = route?.key(in: encodedPath) {
            return try APIRequest.checked(try decoded(encodedKey, "the key in the path"))
        }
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
        guard !query.isEmpty else { return nil }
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
