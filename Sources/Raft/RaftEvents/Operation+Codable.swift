import KeyValue
import RaftCore

// The form of operations, results and keys in traces. All are strings, so that any program can read them.

/// A request in a trace.
struct RequestForm: Codable {
    var op: String
    var key: String?
    var value: String?
    var old: String?
    var read: ReadMode?
    /// The bounds of a page of keys.
    var after: String?
    var limit: Int?
}

extension RequestForm {
    init(_ request: Request) {
        switch request {
        case .write(let operation): self.init(operation)
        case .get(let key, let mode): self.init(op: "get", key: ByteText.text(of: key), read: mode)
        case .keys(let prefix, let mode, let page):
            self.init(op: "keys", key: ByteText.text(of: prefix), read: mode)
            (after, limit) = (page.map { ByteText.text(of: $0.after) }, page?.limit)
        }
    }

    init(_ operation: Operation) {
        let key = ByteText.text(of: operation.key)
        switch operation {
        case .set(_, let value): self.init(op: "set", key: key, value: ByteText.text(of: value))
        case .setIfAbsent(_, let value): self.init(op: "setnx", key: key, value: ByteText.text(of: value))
        case .delete: self.init(op: "del", key: key)
        case .increment(_, let amount): self.init(op: "incr", key: key, value: String(amount))
        case .compareAndSet(_, let old, let new):
            self.init(op: "cas", key: key, value: ByteText.text(of: new), old: ByteText.text(of: old))
        }
    }

    func request() throws -> Request {
        if op == "get" { return .get(key: try bytes(key, "key"), read ?? .readindex) }
        if op == "keys" {
            let page = try limit.map { ListPage(after: try bytes(after, "after"), limit: $0) }
            return .keys(prefix: try bytes(key, "key"), read ?? .readindex, page: page)
        }
        return .write(try operation())
    }

    func operation() throws -> Operation {
        let key = try bytes(key, "key")
        switch op {
        case "set": return .set(key: key, value: try bytes(value, "value"))
        case "setnx": return .setIfAbsent(key: key, value: try bytes(value, "value"))
        case "del": return .delete(key: key)
        case "incr":
            guard let amount = value.flatMap({ Int64($0) }) else { throw TraceError("incr needs an integer") }
            return .increment(key: key, by: amount)
        case "cas": return .compareAndSet(key: key, old: try bytes(old, "old"), new: try bytes(value, "value"))
        default: throw TraceError("unknown operation '\(op)'")
        }
    }
}

/// A result in a trace.
struct ResultForm: Codable {
    var result: String
    var value: String?
    var values: [String]?
    var leader: NodeID?

    init(_ result: ClientResult) {
        self.result = result.name
        switch result {
        case .ok, .notFound, .unknown: break
        case .value(let value): self.value = ByteText.text(of: value)
        case .mismatch(let value): self.value = value.map(ByteText.text(of:))
        case .keys(let keys): values = keys.map(ByteText.text(of:))
        case .notLeader(let node): leader = node
        case .error(let failure): value = failure.description
        case .refused(let reason): value = reason.rawValue
        }
    }

    func decoded() throws -> ClientResult {
        switch result {
        case "ok":
            if let values { return .keys(try values.map { try bytes($0, "values") }) }
            return value == nil ? .ok : .value(try bytes(value, "value"))
        case "not-found": return .notFound
        case "mismatch": return .mismatch(try value.map { try bytes($0, "value") })
        case "not-leader": return .notLeader(leader)
        case "unknown": return .unknown
        case "error": return .error(.other(value ?? ""))
        case "refused":
            guard let reason = ClientResult.Refused(rawValue: value ?? "") else {
                throw TraceError("unknown rejection reason")
            }
            return .refused(reason)
        default: throw TraceError("unknown result '\(result)'")
        }
    }
}

/// A line of a trace is invalid.
package struct TraceError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The error as the end of a sentence.
    package let description: String

    package init(_ description: String) { self.description = description }
}

func bytes(_ text: String?, _ field: String) throws -> Bytes {
    guard let text else { throw TraceError("missing '\(field)'") }
    guard let bytes = ByteText.bytes(of: text) else { throw TraceError("invalid backslash in '\(field)'") }
    return bytes
}
