import Essentials
import HTTP

/// A response of etcd's JSON gateway, with the fields of all calls. etcd omits zeros, empty values and `false`.
struct GatewayAnswer: Sendable, Decodable {
    var header: AnswerHeader?
    var kvs: [KeyRecord]?
    /// The number of matching keys, including those beyond the limit.
    var count: Number?
    /// The number of deleted keys.
    var deleted: Number?
    /// Whether a transaction's comparison was true.
    var succeeded: Bool?
    /// The results of a transaction's operations.
    var responses: [Response]?
    var members: [EtcdMember]?

    struct Response: Sendable, Decodable {
        var range: GatewayAnswer?

        private enum CodingKeys: String, CodingKey {
            case range = "response_range"
        }
    }

    /// A 64-bit number, which is a string in JSON.
    struct Number: Sendable, Decodable {
        let value: UInt64

        init(from decoder: any Decoder) throws {
            let text = try decoder.singleValueContainer().decode(String.self)
            guard let value = UInt64(text) else { throw EtcdFailure("'\(text)' is not a number") }
            self.value = value
        }
    }
}

extension KeyedDecodingContainer {
    /// Decodes a 64-bit number, which is omitted if it is 0.
    func number(_ key: Key) throws -> UInt64 {
        try decodeIfPresent(GatewayAnswer.Number.self, forKey: key)?.value ?? 0
    }

    /// Decodes bytes, which are omitted if they are empty.
    func bytes(_ key: Key) throws -> [UInt8] { try decodeIfPresent(Data.self, forKey: key).map { Array($0) } ?? [] }
}

/// The member that answered, and the revision of its store.
struct AnswerHeader: Hashable, Sendable, Decodable {
    /// The member's ID, and the cluster's.
    var (member, cluster): (UInt64, UInt64)
    /// The revision of the store. After a write, it is the write's.
    var revision: UInt64

    private enum CodingKeys: String, CodingKey {
        case member = "member_id"
        case cluster = "cluster_id"
        case revision
    }

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        (member, cluster) = (try fields.number(.member), try fields.number(.cluster))
        revision = try fields.number(.revision)
    }
}

/// A key with its value and the revision that wrote it.
struct KeyRecord: Hashable, Sendable {
    var key: [UInt8] = []
    var value: [UInt8] = []
    var revision: UInt64 = 0
}

extension KeyRecord: Decodable {
    private enum CodingKeys: String, CodingKey {
        case key, value
        case revision = "mod_revision"
    }

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        (key, value, revision) = (try fields.bytes(.key), try fields.bytes(.value), try fields.number(.revision))
    }
}

extension HTTPResponse {
    /// The error that a status other than 200 means.
    var refusal: any Error {
        if let error = try? JSONDecoder().decode(GatewayError.self, from: Data(body)) { return error }
        // The gateway connects to etcd with its own certificate, so etcd rejects a client certificate with a common
        // name.
        let hasName = body.starts(with: Array("CommonName of client".utf8))
        return HTTPClientError.broken(
            hasName
                ? "a cluster with users takes only client certificates without a common name (CN)"
                : "unexpected HTTP status \(status)")
    }
}

/// An error that the gateway returned.
struct GatewayError: Error, Hashable, Sendable, Decodable, CustomStringConvertible {
    /// etcd's message.
    var message: String
    /// The gRPC status code.
    var code: Int

    /// The codes that etcd returns only if the request has had no effect, and never will: invalid argument, not found,
    /// permission denied, resource exhausted, failed precondition, out of range, unimplemented, unauthenticated. After
    /// any other error, the request may be in the log.
    private static let harmless: Set = [3, 5, 7, 8, 9, 11, 12, 16]

    /// Two errors with other codes that have no effect either. The second comes from a leader that is transferring
    /// leadership.
    private static let harmlessMessages: Set = [
        "etcdserver: rpc not supported for learner", "raft proposal dropped",
    ]

    /// Whether a write certainly had no effect.
    var didNothing: Bool {
        GatewayError.harmless.contains(code) || GatewayError.harmlessMessages.contains(message)
    }

    /// The message without etcd's prefix.
    var description: String { message.hasPrefix("etcdserver: ") ? String(message.dropFirst(12)) : message }
}
