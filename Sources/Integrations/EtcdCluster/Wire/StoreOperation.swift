import ByteCoding
import KeyValue

/// An operation on etcd's keys, either on its own or in a transaction.
enum StoreOperation: Hashable, Sendable {
    case get(KeyRange)
    /// `value` is `nil` if the key keeps its value, and gets only another lease.
    case put(key: Bytes, value: Bytes?)
    case delete(KeyRange)
    case transaction(Transaction)

    /// Whether the operation can set `key` to `value`, or delete it where `value` is `nil`.
    func canWrite(_ key: Bytes, _ value: Bytes?) -> Bool {
        switch self {
        case .get: false
        case .put(key, let newValue): value != nil && (newValue == nil || newValue == value)
        case .put: false
        case .delete(let keys): value == nil && keys.contains(key)
        case .transaction(let transaction):
            (transaction.success + transaction.failure).contains { $0.canWrite(key, value) }
        }
    }
}

/// Operations that depend on comparisons.
struct Transaction: Hashable, Sendable {
    /// The comparisons in short, like `x = 1` or `version(x) > 0`. If all are true, ``success`` is carried out,
    /// otherwise ``failure``.
    var comparisons: [String] = []
    var success: [StoreOperation] = []
    var failure: [StoreOperation] = []
}

// MARK: - Text

extension StoreOperation: CustomStringConvertible {
    /// The operation in the words of etcdctl, like `put x 1`.
    var description: String {
        switch self {
        case .get(let keys): "get \(keys)"
        case .put(let key, let value?): "put \(Word.quoted(key.abridged)) \(Word.quoted(value.abridged))"
        case .put(let key, nil): "put --ignore-value \(Word.quoted(key.abridged))"
        case .delete(let keys): "delete \(keys)"
        case .transaction(let transaction): "txn: \(transaction)"
        }
    }
}

extension Transaction: CustomStringConvertible {
    /// The transaction in short, like `put x 2 if x = 1, else get x`.
    var description: String {
        let conditions = comparisons.isEmpty ? "" : " if " + Self.list(comparisons, separator: " and ")
        let otherwise = failure.isEmpty || comparisons.isEmpty ? "" : ", else " + Self.list(failure, separator: ", ")
        return Self.list(success, separator: ", ") + conditions + otherwise
    }

    /// The first three of `parts` as text.
    private static func list(_ parts: [some CustomStringConvertible], separator: String) -> String {
        let shown = parts.prefix(3).map(\.description) + (parts.count > 3 ? ["…"] : [])
        return shown.isEmpty ? "nothing" : shown.joined(separator: separator)
    }
}

// MARK: - Bytes

extension StoreOperation {
    /// Reads a request that a `RequestOp` contains, a part of a transaction.
    ///
    /// - Parameter id: The request's field there.
    init(_ id: UInt64, _ request: [ProtobufField], depth: Int = 0) throws(ByteReadingError) {
        switch id {
        case 1: self = .get(KeyRange(request))
        case 2:
            let keepsValue = request.number(5) != 0
            self = .put(key: Bytes(request.bytes(1)), value: keepsValue ? nil : Bytes(request.bytes(2)))
        case 3: self = .delete(KeyRange(request))
        case 4: self = .transaction(try Transaction(request, depth: depth))
        default: throw .invalid("unknown part of a transaction")
        }
    }
}

extension Transaction {
    /// Deeper transactions are rejected, so that malicious bytes can't exhaust the stack.
    private static let depthMax = 8

    /// Reads a `TxnRequest`.
    fileprivate init(_ fields: [ProtobufField], depth: Int) throws(ByteReadingError) {
        guard depth < Self.depthMax else { throw .invalid("deeply nested transaction") }
        func operations(_ id: UInt64) throws(ByteReadingError) -> [StoreOperation] {
            try fields.all(id).map { part throws(ByteReadingError) in
                guard let field = try ProtobufField.all(in: part).first, let request = field.bytes else {
                    throw .invalid("empty part of a transaction")
                }
                return try StoreOperation(field.id, ProtobufField.all(in: request), depth: depth + 1)
            }
        }
        self.init(
            comparisons: try fields.all(1).map(Self.comparison), success: try operations(2),
            failure: try operations(3))
    }

    private static let targets = ["version", "create", "mod", "value", "lease"]
    private static let signs = ["=", ">", "<", "!="]

    /// Describes a `Compare`.
    private static func comparison(_ bytes: ArraySlice<UInt8>) throws(ByteReadingError) -> String {
        let fields = try ProtobufField.all(in: bytes)
        func name(_ id: UInt64, in names: [String]) -> String {
            let number = fields.number(id)
            return number < names.count ? names[Int(number)] : "?"
        }
        let keys = KeyRange(key: Bytes(fields.bytes(3)), end: Bytes(fields.bytes(64)))
        let (target, sign) = (name(2, in: targets), name(1, in: signs))
        if target == "value" { return "\(keys) \(sign) \(Word.quoted(Bytes(fields.bytes(7)).abridged))" }
        // Each target has its own field for the expected value, from field 4 on, in the order of `targets`.
        return "\(target)(\(keys)) \(sign) \(fields.number(4 &+ fields.number(2)))"
    }
}

extension KeyRange {
    /// Reads the keys of a `RangeRequest` or a `DeleteRangeRequest`.
    fileprivate init(_ request: [ProtobufField]) {
        self.init(key: Bytes(request.bytes(1)), end: Bytes(request.bytes(2)))
    }
}
