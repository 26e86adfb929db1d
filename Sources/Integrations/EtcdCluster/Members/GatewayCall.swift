import Essentials
import HTTP
import KeyValue
import NIOHTTP1

/// A call of etcd's JSON gateway.
struct GatewayCall: Hashable, Sendable {
    /// The path behind `/v3/`.
    var path: String
    var body: String

    var httpRequest: HTTPRequest {
        var httpRequest = HTTPRequest(method: .POST, target: "/v3/" + path, body: Array(body.utf8))
        httpRequest.isRepeatable = ["kv/range", "maintenance/status", "cluster/member/list"].contains(path)
        return httpRequest
    }
}

extension GatewayCall {
    /// Converts a request. For an increment, which etcd doesn't have, this is the read that comes first.
    init(_ request: Request) {
        switch request {
        case .get(let key, let mode): self = .get(key, mode)
        case .keys(let prefix, let mode, _): self = KeyPage(prefix: prefix).call(mode, limit: Store.listedMax.keys + 1)
        case .write(.set(let key, let value)):
            self.init(path: "kv/put", body: "{\(GatewayCall.pair(key, value))}")
        case .write(.delete(let key)):
            self.init(path: "kv/deleterange", body: #"{"key":"\#(base64(key))"}"#)
        case .write(.compareAndSet(let key, let old, let new)):
            self = .swap(key, to: new, if: #""target":"VALUE","value":"\#(base64(old))""#)
        case .write(.setIfAbsent): preconditionFailure("setnx is rejected as a capability")
        case .write(.increment(let key, _)): self = .get(key, .readindex)
        }
    }

    /// Reads a key.
    static func get(_ key: Bytes, _ mode: ReadMode) -> GatewayCall { range(#""key":"\#(base64(key))""#, mode) }

    /// Writes a value if `revision` was the last to write the key. 0 means that the key doesn't exist.
    static func set(_ key: Bytes, to value: Bytes, ifWrittenBy revision: UInt64) -> GatewayCall {
        swap(key, to: value, if: #""target":"MOD","mod_revision":"\#(revision)""#)
    }

    private static func swap(_ key: Bytes, to value: Bytes, if condition: String) -> GatewayCall {
        let name = #""key":"\#(base64(key))""#
        return GatewayCall(
            path: "kv/txn",
            body: """
                {"compare":[{\(name),"result":"EQUAL",\(condition)}],\
                "success":[{"request_put":{\(pair(key, value))}}],"failure":[{"request_range":{\(name)}}]}
                """)
    }

    static func range(_ fields: String, _ mode: ReadMode) -> GatewayCall {
        GatewayCall(path: "kv/range", body: "{\(fields)\(mode.isLinearizable ? "" : #","serializable":true"#)}")
    }

    private static func pair(_ key: Bytes, _ value: Bytes) -> String {
        #""key":"\#(base64(key))","value":"\#(base64(value))""#
    }

    /// The first key with a prefix, and the first key after all of them. As an end, a zero byte means the end of the
    /// store.
    static func range(ofPrefix prefix: Bytes) -> (start: Bytes, end: Bytes) {
        guard let last = prefix.lastIndex(where: { $0 < 0xff }) else { return (prefix.isEmpty ? [0] : prefix, [0]) }
        return (prefix, prefix[..<last] + [prefix[last] + 1])
    }
}

func base64(_ bytes: Bytes) -> String { Data(bytes).base64EncodedString() }

/// The result of a client's request, with its revision.
struct EtcdResult: Hashable, Sendable {
    var result: ClientResult
    /// The member that answered, with its revision and term; `nil` without an answer.
    var header: AnswerHeader?
    /// Whether the member didn't get the request, because there was no connection to it.
    var isUnreachable = false
    /// Whether the request made the revision in ``header``.
    var didWrite = false
    /// The next page of keys, if the request has listed some and more follow.
    var nextPage: KeyPage?

    /// The revision that the request made.
    var revision: UInt64? { didWrite ? header?.revision : nil }
}

extension EtcdResult {
    /// Interprets the response to a request that needs only one call.
    init(_ answer: GatewayAnswer, to request: Request) {
        header = answer.header
        switch request {
        case .get: result = answer.kvs?.first.map { .value($0.value) } ?? .notFound
        case .keys:
            let keys = answer.kvs?.map(\.key) ?? []
            result = keys.count > Store.listedMax.keys ? .refused(.tooMany) : .keys(keys)
        case .write(.delete) where (answer.deleted?.value ?? 0) == 0: result = .notFound
        case .write(.compareAndSet) where answer.succeeded != true:
            result = answer.valueFound.map { .mismatch($0.value) } ?? .notFound
        case .write: (result, didWrite) = (.ok, true)
        }
    }

    /// Interprets an error. A write's result is unknown, unless it certainly had no effect and never will.
    init(_ error: any Error, to request: Request) {
        switch error {
        // etcd stores the write that goes beyond its quota, and returns the error all the same.
        case let error as GatewayError where error.isFull && !request.isRead: result = .unknown
        case let error as GatewayError where error.didNothing || request.isRead: result = .error("\(error)")
        case HTTPClientError.unreachable(let reason): (result, isUnreachable) = (.error("no answer: \(reason)"), true)
        default: result = .unknown
        }
    }
}

extension GatewayError {
    /// Whether the database has reached its quota. The members then have the alarm NOSPACE.
    fileprivate var isFull: Bool { message.hasSuffix("database space exceeded") }
}

extension GatewayAnswer {
    /// The key's current value, from a transaction that has changed nothing.
    var valueFound: KeyRecord? { responses?.first?.range?.kvs?.first }
}
