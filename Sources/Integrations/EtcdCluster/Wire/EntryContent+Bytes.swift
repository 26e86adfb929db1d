import ByteCoding
import KeyValue

extension EntryContent {
    /// Decodes the content of an entry. Invalid bytes are described as such.
    init(_ entry: RaftEntry) {
        do {
            self = try Self.read(entry)
        } catch {
            self = .other("unreadable entry of \(entry.data.count) bytes: \(error)")
        }
    }

    private static func read(_ entry: RaftEntry) throws(ByteReadingError) -> EntryContent {
        switch entry.type {
        case .normal: entry.data.isEmpty ? .empty : try request(entry.data[...])
        case .memberChange: .memberChanges([try MemberChange(decoding: entry.data[...])])
        case .membersChange: .memberChanges(try MemberChange.changes(decoding: entry.data[...]))
        default: .other("unknown entry type \(entry.type.rawValue)")
        }
    }

    /// Decodes an `InternalRaftRequest`, which contains the request in one of its fields.
    private static func request(_ bytes: ArraySlice<UInt8>) throws(ByteReadingError) -> EntryContent {
        for field in try ProtobufField.all(in: bytes) {
            // Skip the request's ID and the client's name.
            guard field.id != 1, field.id != 100, let part = field.bytes else { continue }
            // etcd 3.4 and 3.5 write some requests of version 2 without a wrapper. Then the field is the method's name.
            let isBare = field.id == 2 && oldMethods.contains(String(decoding: part, as: UTF8.self))
            let request = try ProtobufField.all(in: isBare ? bytes : part)
            switch field.id {
            case 2: return oldRequest(request)
            // The requests that can be parts of a transaction, in the same order.
            case 3...6: return .operation(try StoreOperation(field.id - 2, request))
            case 7: return .compaction(revision: request.number(1))
            case 8: return .leaseGrant(id: request.number(2), seconds: request.number(1))
            case 9: return .leaseRevoke(id: request.number(1))
            case 1300: return .clusterVersion(request.text(1))
            // A `ClusterMemberAttrSetRequest`.
            case 1301:
                let attributes = try ProtobufField.all(in: request.bytes(2))
                return .memberName(id: request.number(1), name: attributes.text(1))
            default: return .other(names[field.id] ?? "unknown request \(field.id)")
            }
        }
        return .other("unknown request")
    }

    private static let oldMethods: Set<String> = ["GET", "PUT", "POST", "DELETE", "QGET", "SYNC"]

    /// Reads a `Request` of etcd's version 2, which members up to 3.5 use for their names and the cluster's version.
    private static func oldRequest(_ request: [ProtobufField]) -> EntryContent {
        let (method, path, value) = (request.text(2), request.text(3), request.bytes(4))
        let parts = path.split(separator: "/")
        if method == "PUT", parts == ["0", "version"] {
            return .clusterVersion(String(decoding: value, as: UTF8.self))
        }
        if method == "PUT", parts.count == 4, parts[...1] == ["0", "members"], parts[3] == "attributes",
            let id = UInt64(parts[2], radix: 16), let name = MemberContext(json: value).name
        {
            return .memberName(id: id, name: name)
        }
        return .other("v2 \(Word.quoted(Bytes(method.utf8).abridged)) \(Word.quoted(Bytes(path.utf8).abridged))")
    }

    /// Requests that the dashboard only names, by their fields in `InternalRaftRequest`.
    private static let names: [UInt64: String] = [
        10: "alarm", 11: "lease checkpoint", 1000: "auth enable", 1011: "auth disable", 1012: "authenticate",
        1013: "auth status", 1100: "user add", 1101: "user delete", 1102: "user get", 1103: "user passwd",
        1104: "user grant-role", 1105: "user revoke-role", 1106: "user list", 1107: "role list", 1200: "role add",
        1201: "role delete", 1202: "role get", 1203: "role grant-permission", 1204: "role revoke-permission",
        1302: "downgrade", 9900: "downgrade test",
    ]
}
