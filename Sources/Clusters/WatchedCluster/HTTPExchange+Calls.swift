import Essentials
import HTTP
import HTTPAPI
import KeyValue
import NIOHTTP1

// Converts a client's request to HTTP, and the response to the client's result.

extension HTTPRequest {
    /// Converts `request` to HTTP. Returns `nil` if it compares values that aren't UTF-8, because JSON can't represent
    /// them.
    ///
    /// - Parameter name: The idempotency key of a write. It is applied once, even if it is sent several times.
    init?(_ request: Request, once name: String) {
        switch request {
        case .get(let key, let mode): self.init(target: "/kv/\(key.percentEncoded)?read=\(mode.rawValue)")
        case .keys(let prefix, let mode, _):
            self.init(target: "/kv?prefix=\(prefix.percentEncoded)&read=\(mode.rawValue)")
        case .write(let operation):
            self.init(operation)
            headers["Idempotency-Key"] = name
        }
    }

    private init?(_ operation: KeyValue.Operation) {
        let path = "/kv/\(operation.key.percentEncoded)"
        switch operation {
        case .set(_, let value): self.init(method: .PUT, target: path, body: value)
        // The HTTP API has no such request.
        case .setIfAbsent: return nil
        case .delete: self.init(method: .DELETE, target: path)
        case .increment(_, let amount): self.init(method: .POST, target: "\(path)/incr?by=\(amount)")
        case .compareAndSet(_, let old, let new):
            guard let old = String(validating: old, as: UTF8.self), let new = String(validating: new, as: UTF8.self),
                let body = try? JSONEncoder().encode(CompareAndSetBody(old: old, new: new))
            else { return nil }
            self.init(method: .POST, target: path + "/cas", body: Array(body))
        }
    }
}

extension ClientResult {
    /// Converts the response to `request`.
    init(_ answer: HTTPResponse, to request: Request) {
        let failure = answer.status == 200 ? nil : answer.json(ErrorBody.self)
        switch (answer.status, request) {
        case (200, .get): self = .value(answer.body)
        case (200, .keys):
            self = .keys((answer.json(KeysBody.self)?.all ?? []).sorted { $0.lexicographicallyPrecedes($1) })
        case (200, .write):
            self = answer.json(WriteBody.self)?.value.map { .value(Bytes("\($0)".utf8)) } ?? .ok
        case (404, _): self = .notFound
        case (422, .write): self = .refused(.nameUsed)
        case (507, .write): self = .refused(.full)
        case (409, _): self = .mismatch(failure?.present)
        // A node that fails during a write may have applied it.
        case (504, _), (500, .write): self = .unknown
        default: self = .error(.other(failure?.error ?? "unexpected HTTP status \(answer.status)"))
        }
    }
}
