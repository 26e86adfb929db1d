import HTTP
import KeyValue
import NIOCore
import NIOHTTP1

/// A request that the HTTP API supports.
final class Route: Sendable {
    /// The methods. The first one is in the list of `GET /`.
    let methods: [HTTPMethod]
    /// The path, with `{key}` in place of a key.
    let path: String
    /// The rest of the example in that list: a query, or a space and a body.
    let arguments: String
    let help: String
    let handler: Handler
    /// Whether a request may change the store or the node. `GET /del` does, although GET is meant for reading.
    let changesState: Bool

    typealias Handler = @Sendable (HTTPHandler, APIRequest) throws -> Step

    /// The next step on the way to a response.
    enum Step: Sendable {
        case respond(Response)
        /// Call the store, with an idempotency key or without, and respond with the result.
        case call(KeyValue.Request, once: String?)
        /// Continue in a task.
        case wait(@Sendable () async throws -> Step)
    }

    static let all: [Route] = [
        Route([.GET, .HEAD], "/", "", "list all requests") { .respond($0.index($1)) },
        Route([.POST], "/set", #" {"key": "x", "value": "1"}"#, "write a key") { try $0.set($1) },
        Route([.GET, .HEAD], "/get", "?key=x", "read a key") { try $0.get($1) },
        Route([.DELETE, .GET], "/del", "?key=x", "delete a key (GET works, too)") { try $0.delete($1) },
        Route([.GET, .HEAD], "/kv", "?prefix=x", "list keys with a prefix") { try $0.keys($1) },
        Route([.GET, .HEAD], "/kv/{key}", "", "read a key, with the value as the response body") { try $0.get($1) },
        Route([.PUT], "/kv/{key}", "", "write a key, with the value as the request body") { try $0.put($1) },
        Route([.DELETE], "/kv/{key}", "", "delete a key") { try $0.delete($1) },
        Route([.POST], "/kv/{key}/incr", "?by=1", "add to an integer") { try $0.increment($1) },
        Route(
            [.POST], "/kv/{key}/cas", #" {"old": "1", "new": "2"}"#, #"write "new" if the value is "old""#
        ) { try $0.compareAndSet($1) },
        Route([.GET, .HEAD], "/status", "", "status", waiting(for: HTTPHandler.status)),
        Route(
            [.GET, .HEAD], "/health", "", "200 if the node can serve, or else 503", waiting(for: HTTPHandler.health)),
        Route([.GET, .HEAD], "/metrics", "", "Prometheus metrics", waiting(for: HTTPHandler.metricsText)),
        Route([.GET, .HEAD], "/events", "", "event stream") { .respond(try $0.events($1)) },
        Route(
            [.POST], "/fault", " cut 1-2", "inject a fault, with Authorization: Bearer TOKEN"
        ) { try $0.fault($1) },
    ]

    /// The parts of the path before and after the key. Without a key, the first is the whole path.
    private let prefix: Bytes
    private let suffix: Bytes?

    private init(
        _ methods: [HTTPMethod], _ path: String, _ arguments: String, _ help: String,
        _ handler: @escaping Handler
    ) {
        (self.methods, self.path, self.arguments, self.help, self.handler) = (methods, path, arguments, help, handler)
        changesState = methods.contains { $0 != .GET && $0 != .HEAD }
        let parts = path.split(separator: "{key}", omittingEmptySubsequences: false).map { Bytes($0.utf8) }
        (prefix, suffix) = (parts[0], parts.dropFirst().first)
    }

    private static func waiting(for method: @escaping @Sendable (HTTPHandler) -> (APIRequest) async throws -> Response)
        -> Handler
    {
        { handler, request in .wait { .respond(try await method(handler)(request)) } }
    }

    func matches(_ path: ArraySlice<UInt8>) -> Bool {
        suffix == nil ? path.count == prefix.count && path.elementsEqual(prefix) : key(in: path) != nil
    }

    /// Returns the key in a path, still percent-encoded; `nil` if the route has none, or the path isn't its own.
    func key(in path: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
        guard let suffix, path.starts(with: prefix) else { return nil }
        let key = path.dropFirst(prefix.count).prefix { $0 != UInt8(ascii: "/") }
        return path[key.endIndex...].elementsEqual(suffix) ? key : nil
    }
}
