import HTTP
import KeyValue
import NIOCore
import NIOHTTP1
import NodeForHTTP

// Routes of the store. `/set`, `/get` and `/del` are easy to type: keys are in the query or in JSON. With `/kv/{key}`,
// keys and values may be any bytes.

extension HTTPHandler {
    func set(_ request: APIRequest) throws -> Route.Step {
        try write(.set(key: request.key(), value: request.required("value")), request)
    }

    func put(_ request: APIRequest) throws -> Route.Step {
        try write(.set(key: request.key(), value: request.body(limits: guards.limits)), request)
    }

    func delete(_ request: APIRequest) throws -> Route.Step {
        try write(.delete(key: try request.key()), request)
    }

    func increment(_ request: APIRequest) throws -> Route.Step {
        let by = try request.text("by") ?? "1"
        guard let amount = Int64(by) else {
            throw HTTPError(
                .badRequest, "'by' must be an integer, not \(Bytes(by.utf8).quoted): use incr?by=1")
        }
        return try write(.increment(key: try request.key(), by: amount), request)
    }

    func compareAndSet(_ request: APIRequest) throws -> Route.Step {
        try write(
            .compareAndSet(key: request.key(), old: request.required("old"), new: request.required("new")), request)
    }

    func get(_ request: APIRequest) throws -> Route.Step {
        .call(.get(key: try request.key(), try readMode(request)), once: nil)
    }

    func keys(_ request: APIRequest) throws -> Route.Step {
        let (mode, page) = (try readMode(request), try page(request))
        // Such a read goes to the leader, which may have a version without pages.
        guard page == nil || mode != .leader else {
            throw HTTPError(.badRequest, "a page can't be read with read=leader: leave that out, or use read=local")
        }
        return .call(.keys(prefix: try request.bytes("prefix") ?? [], mode, page: page), once: nil)
    }

    private func page(_ request: APIRequest) throws(HTTPError) -> ListPage? {
        let (text, after) = (try request.text("limit"), try request.bytes("after"))
        // As in etcd, 0 means no limit.
        guard let limit = Int(text ?? "0"), limit >= 0 else {
            throw HTTPError(
                .badRequest, "'limit' must be a number of keys, not \(Bytes((text ?? "").utf8).quoted): use limit=100")
        }
        return limit == 0 && after == nil ? nil : ListPage(after: after ?? [], limit: limit == 0 ? .max : limit)
    }

    /// Returns the response for the result of a call. `/get` adds a newline to its value, for terminals.
    func response(to request: APIRequest, _ call: KeyValue.Request, _ result: ClientResult, isOnce: Bool)
        throws(HTTPError) -> Response
    {
        switch (call, result) {
        case (.write, .ok): .done
        case (.write, .value(let sum)): Response(json: WriteBody(value: Int64(String(decoding: sum, as: UTF8.self))))
        case (.get, .value(let value)): Response(value: request.path == "/get" ? value + [UInt8(ascii: "\n")] : value)
        case (.keys(let prefix, let mode, let page?), .keys(let keys)) where page.isOverfull(with: keys):
            Response(json: try KeysBody(overfull: keys, page, prefix: prefix, mode))
        case (.keys, .keys(let keys)): Response(json: KeysBody(keys))
        default: throw HTTPError(of: result, to: call, isOnce: isOnce)
        }
    }

    private func write(_ operation: Operation, _ request: APIRequest) throws -> Route.Step {
        try requireUnconditional(request)
        // Otherwise the key could be written in a body, but neither read nor deleted in a URL.
        if operation.key.count > HTTPHandler.keyMax / 3, !operation.isDeletion {
            let length = operation.key.percentEncoded.utf8.count
            guard length <= HTTPHandler.keyMax else {
                throw HTTPError.tooLarge(
                    "the key is too long: encoded for a URL it has \(length) bytes, and the limit is \(HTTPHandler.keyMax)"
                )
            }
        }
        guard operation.bytes <= Operation.bytesMax else {
            let parts = if case .compareAndSet = operation { "key, old value and new value" } else { "key and value" }
            throw HTTPError.tooLarge("the write is too large: \(parts) have at most \(Operation.bytesMax) bytes")
        }
        return .call(.write(operation), once: try idempotencyKey(request))
    }

    /// Rejects a write with a condition in a header, and a GET that no user has asked for.
    private func requireUnconditional(_ request: APIRequest) throws {
        let conditions = ["If-Match", "If-None-Match", "If-Unmodified-Since"]
        if let condition = conditions.first(where: { request.http.header($0) != nil }) {
            throw HTTPError(
                .badRequest, "\(condition) isn't supported, and nothing was changed: use POST /kv/{key}/cas")
        }
        guard request.http.head.method == .GET, request.http.isPrefetchOrPreview else { return }
        throw HTTPError(
            .forbidden, "a prefetch or a preview changes nothing: open the address, or use DELETE",
            headers: ["Cache-Control": "no-store"])
    }

    /// Maximum length of a key that is written, in bytes of a URL. A request line has room for two of them.
    static let keyMax = 64 << 10

    private func readMode(_ request: APIRequest) throws(HTTPError) -> ReadMode {
        guard let name = try request.text("read") else { return .readindex }
        guard let mode = ReadMode(rawValue: name) else {
            let modes = ReadMode.allCases.map(\.rawValue).joined(separator: ", ")
            throw HTTPError(.badRequest, "'read' must be one of \(modes), not \(Bytes(name.utf8).quoted)")
        }
        return mode
    }

    private func idempotencyKey(_ request: APIRequest) throws(HTTPError) -> String? {
        guard let key = request.http.header("Idempotency-Key") else { return nil }
        guard (1...guards.limits.idempotencyKey).contains(key.utf8.count) else {
            throw HTTPError(
                .badRequest, "the Idempotency-Key has \(key.utf8.count) bytes: use 1 to \(guards.limits.idempotencyKey)"
            )
        }
        guard key.utf8.allSatisfy({ (0x21...0x7e).contains($0) }) else {
            throw HTTPError(
                .badRequest,
                "invalid character in the Idempotency-Key: use printable ASCII without spaces")
        }
        return key
    }
}

extension WebRequest {
    /// True if a browser fetches the address ahead of its user or as a part of a page, or if a chat fetches a preview of it.
    fileprivate var isPrefetchOrPreview: Bool {
        let accepted = header("Accept")?.lowercased() ?? ""
        return ["Sec-Purpose", "Purpose", "X-Purpose", "X-Moz", "Range"].contains { header($0) != nil }
            || ["image/", "audio/", "video/", "text/css"].contains { accepted.hasPrefix($0) }
    }
}

extension Operation {
    fileprivate var isDeletion: Bool { if case .delete = self { true } else { false } }
}

extension HTTPError {
    /// The error for a request that ended with `result`.
    ///
    /// - Parameter isOnce: Whether the request had an Idempotency-Key.
    init(of result: ClientResult, to request: KeyValue.Request, isOnce: Bool = false) {
        let key =
            switch request {
            case .get(let key, _), .keys(let key, _, _): key.quoted
            case .write(let operation): operation.key.quoted
            }
        switch (result, request) {
        case (.notFound, _): self.init(.notFound, "key \(key) not found")
        case (.mismatch(let value), .write(.increment(_, let amount))):
            let reason =
                "can't add \(amount) to the value of \(key): not an integer, or the sum is too large"
            self.init(.conflict, reason, value: value)
        case (.mismatch(nil), _):
            let reason = "\(key) had a different value at the first attempt: nothing was changed"
            self.init(.conflict, reason)
        case (.mismatch(let value), _):
            self.init(.conflict, "\(key) has a different value: nothing was changed", value: value)
        case (.unknown, .get), (.unknown, .keys): self.init(.gatewayTimeout, "the read timed out: retry")
        case (.unknown, .write):
            let advice =
                isOnce
                ? "retry with the same Idempotency-Key"
                : "a retry may count twice, so send an Idempotency-Key with such writes"
            self.init(.gatewayTimeout, "the write timed out and may still be applied: \(advice)")
        case (.error(let failure), _): self = .unavailable(failure.description)
        case (.refused(.nameUsed), _):
            let reason = "this Idempotency-Key was used for a different write: use a new one"
            self.init(.unprocessableEntity, reason)
        case (.refused(.tooMany), _):
            let (keys, bytes) = Store.listedMax
            self.init(
                .badRequest,
                "too many keys start with \(key) (limit \(keys) keys, \(bytes) bytes): ask for pages with ?limit=1000"
            )
        case (.refused(.full), _):
            let reason = "the store is full (\(Store.bytesMax) bytes): delete keys"
            self.init(.insufficientStorage, reason)
        case (.notLeader, _), (.ok, _), (.value, _), (.keys, _):
            self = .unavailable("there is no leader, and nothing was changed: retry")
        }
    }
}
