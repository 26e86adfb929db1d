import HTTP
import KeyValue

// The JSON bodies that the server and the client exchange. `NodeStatus` is one of them, too. JSON can't represent bytes
// that aren't UTF-8: they are percent-encoded, in a field of their own.

/// The request body of `POST /kv/{key}/cas`.
package struct CompareAndSetBody: Codable {
    var old: String
    var new: String

    package init(old: String, new: String) { (self.old, self.new) = (old, new) }
}

/// The response to a successful write.
package struct WriteBody: Codable {
    var ok = true
    /// The new value after an increment.
    package var value: Int64?
}

/// The response to a command that has had a further effect.
struct NoteBody: Encodable {
    let ok = true
    let note: String
}

/// The response to `GET /kv`.
package struct KeysBody: Codable {
    private var keys: [String]
    private var encoded: [String]?
    /// The target of the request for the next page; `nil` if no keys follow.
    private var next: String?

    init(_ keys: [Bytes]) {
        self.keys = keys.compactMap { String(validating: $0, as: UTF8.self) }
        guard self.keys.count < keys.count else { return }
        encoded = keys.filter { !$0.isText }.map(\.percentEncoded)
    }

    /// A page that is followed by another.
    init(_ keys: [Bytes], beginning page: ListPage, prefix: Bytes, _ mode: ReadMode) {
        self.init(keys)
        let query = [
            prefix.isEmpty ? nil : "prefix=\(prefix.percentEncoded)",
            mode == .readindex ? nil : "read=\(mode.rawValue)",
            "limit=\(page.limit)", keys.last.map { "after=\($0.percentEncoded)" },
        ]
        next = "/kv?" + query.compactMap { $0 }.joined(separator: "&")
    }

    /// All keys: first those that are UTF-8.
    package var all: [Bytes] {
        keys.map { Bytes($0.utf8) } + (encoded ?? []).compactMap { Bytes(percentEncoded: $0.utf8) }
    }
}
