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
    let example: String
    let arguments: ArgumentTable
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
        Route([.GET, .HEAD], "/", "", .none, "list all requests") { .respond($0.index($1)) },
        Route([.POST], "/set", #" {"key": "x", "value": "1"}"#, .set, "write a key") { try $0.set($1) },
        Route([.GET, .HEAD], "/get", "?key=x", .get, "read a key") { try $0.get($1) },
        Route([.DELETE, .GET], "/del", "?key=x", .delete, "delete a key (GET works, too)") { try $0.delete($1) },
        Route([.GET, .HEAD], "/kv", "?prefix=x", .list, "list keys with a prefix") { try $0.keys($1) },
        Route(
            [.GET, .HEAD], "/kv/{key}", "", .get, "read a key, with the value as the response body"
        ) { try $0.get($1) },
        Route([.PUT], "/kv/{key}", "", .put, "write a key, with the value as the request body") { try $0.put($1) },
        Route([.DELETE], "/kv/{key}", "", .delete, "delete a key") { try $0.delete($1) },
        Route([.POST], "/kv/{key}/incr", "?by=1", .increment, "add to an integer") { try $0.increment($1) },
        Route(
            [.POST], "/kv/{key}/cas", #" {"old": "1", "new": "2"}"#, .compareAndSet,
            #"write "new" if the value is "old""#
        ) { try $0.compareAndSet($1) },
        Route([.GET, .HEAD], "/status", "", .none, "status", waiting(for: HTTPHandler.status)),
        Route(
            [.GET, .HEAD], "/health", "", .none, "200 if the node can serve and has a vote, or else 503",
            waiting(for: HTTPHandler.health)),
        Route([.GET, .HEAD], "/metrics", "", .none, "Prometheus metrics", waiting(for: HTTPHandler.metricsText)),
        Route([.GET, .HEAD], "/events", "", .none, "event stream") { .respond(try $0.events($1)) },
        Route(
            [.POST], "/fault", " cut 1-2", .fault, "inject a fault, with Authorization: Bearer TOKEN"
        ) { try $0.fault($1) },
    ]

    /// The parts of the path before and after the key. Without a key, the first is the whole path.
    private let prefix: Bytes
    private let suffix: Bytes?

    private init(
        _ methods: [HTTPMethod], _ path: String, _ example: String, _ arguments: ArgumentTable, _ help: String,
        _ handler: @escaping Handler
    ) {
        self.methods = methods
        self.path = path
        self.example = example
        self.arguments = arguments
        self.help = help
        self.handler = handler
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
        let rest = path.dropFirst(prefix.count)
        // A key may have slashes. But `PUT /kv/x/cas` is a mistake, not a write of the key `x/cas`.
        let operation = Route.operations.first { rest.suffix($0.count).elementsEqual($0) } ?? []
        return operation == suffix ? rest.dropLast(suffix.count) : nil
    }

    private static let operations: [Bytes] = all.compactMap(\.suffix).filter { !$0.isEmpty }
}
