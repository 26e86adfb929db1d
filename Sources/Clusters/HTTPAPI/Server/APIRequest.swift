import HTTP
import KeyValue
import NIOCore
import NIOHTTP1

/// A request to the HTTP API, with its route and its arguments.
struct APIRequest: Sendable {
    let exchange: Exchange
    let start: NIODeadline = .now()
    /// The request's route; `nil` if the path is unknown or doesn't support the method.
    let route: Route?
    /// The path, as received.
    private let encodedPath: ArraySlice<UInt8>
    private var arguments: Arguments
    /// The names of the arguments that have no effect.
    private(set) var ignored: [String] = []

    init(_ exchange: Exchange) {
        self.exchange = exchange
        let (target, method) = (Bytes(exchange.request.target.utf8), exchange.request.head.method)
        let path = target.prefix { $0 != UInt8(ascii: "?") }
        encodedPath = path
        arguments = Arguments(query: target[path.endIndex...].dropFirst())
        route = Route.all.first { $0.matches(path) && $0.methods.contains(method) }
    }

    var http: WebRequest { exchange.request }
    var channel: any Channel { exchange.channel }
    var target: String { http.target }

    /// The target, with the segments `.` and `..` encoded. A client would remove them from a `Location` (RFC 3986, 5.2.4),
    /// and so write another key.
    var targetForRedirect: String {
        let segments = encodedPath.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false).map {
            segment in
            let text = String(decoding: segment, as: UTF8.self)
            return text == "." || text == ".." ? String(repeating: "%2E", count: text.count) : text
        }
        return segments.joined(separator: "/")
            + String(decoding: target.utf8.dropFirst(encodedPath.count), as: UTF8.self)
    }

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
        let otherwise = path.hasPrefix("/kv/{key}/") ? ", or write the key's last slash as %2F" : ""
        return HTTPError(
            .methodNotAllowed, "\(path) doesn't support \(http.head.method.rawValue): use \(methods)\(otherwise)",
            headers: ["Allow": methods])
    }

    // MARK: - Arguments

    /// Adds the arguments in the body, and checks all against the route's table.
    mutating func readArguments(for route: Route, limits: ServiceLimits) throws(HTTPError) {
        if route.arguments.readsBody, http.body?.readableBytes != 0 {
            let body = try body(limits: limits)
            do { try arguments.add(body: body, type: http.header("Content-Type")) } catch {
                throw invalid(error.reason)
            }
        }
        guard !arguments.all.isEmpty else { return }
        ignored = try route.arguments.ignoredNames(in: arguments, hasKeyInPath: route.key(in: encodedPath) != nil)
    }

    /// Returns whether the client wants a redirect to the leader. A read ignores a value without a meaning.
    mutating func takeRedirect() throws(HTTPError) -> Bool {
        guard let value = try text("redirect") else { return false }
        if ["1", "true"].contains(value) { return true }
        if ["0", "false"].contains(value) { return false }
        guard route?.changesState != true else {
            throw HTTPError(
                .badRequest, "'redirect' can't be \(Bytes(value.utf8).quoted), and nothing was changed: use 1 or 0")
        }
        ignored.append("redirect")
        return false
    }

    /// The key in the path, or the argument `key`.
    func key() throws(HTTPError) -> Bytes {
        let key: Bytes? =
            if let encoded = route?.key(in: encodedPath) { Bytes(percentEncoded: encoded) } else { try required("key") }
        guard let key else {
            throw HTTPError(.badRequest, "invalid % in the key in the path: write %25 for a percent sign")
        }
        guard !key.isEmpty else { throw HTTPError(.badRequest, "empty key: use at least one byte") }
        return key
    }

    func required(_ name: String) throws(HTTPError) -> Bytes {
        guard let value = try bytes(name) else { throw invalid("missing argument '\(name)'") }
        return value
    }

    /// An argument that is a string; `nil` if it is missing.
    func bytes(_ name: String) throws(HTTPError) -> Bytes? {
        do { return try arguments.bytes(name) } catch { throw invalid(error.reason) }
    }

    /// An argument that is a word or a number; `nil` if it is missing.
    func text(_ name: String) throws(HTTPError) -> String? {
        do { return try arguments.text(name) } catch { throw invalid(error.reason) }
    }

    private func invalid(_ reason: String) -> HTTPError {
        let example = route?.example ?? ""
        return HTTPError(
            .badRequest, "\(reason): send" + (example.hasPrefix(" ") ? example : " \(path ?? "")\(example)"))
    }

    // MARK: - The body

    func body(limits: ServiceLimits) throws(HTTPError) -> Bytes {
        try requirePlainBody()
        guard let body = http.body else {
            throw HTTPError.tooLarge("the request body is too large: key and value have at most \(limits.body) bytes")
        }
        return body.withUnsafeReadableBytes { Bytes($0) }
    }

    /// Rejects a body that is compressed or only a part, because its bytes aren't the value (RFC 9110, 8.4 and 14.5).
    private func requirePlainBody() throws(HTTPError) {
        for (header, plain) in [("Content-Encoding", "identity"), ("Transfer-Encoding", "chunked")] {
            guard let coding = http.header(header), ![plain, ""].contains(coding.lowercased()) else { continue }
            throw HTTPError(
                .unsupportedMediaType, "unsupported \(header) \(Bytes(coding.utf8).quoted): send the body uncompressed",
                headers: ["Accept-Encoding": "identity"])
        }
        guard http.header("Content-Range") == nil else {
            throw HTTPError(.badRequest, "unsupported Content-Range header: send the whole value")
        }
    }
}
