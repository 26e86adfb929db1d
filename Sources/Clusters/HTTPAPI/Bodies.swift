import HTTP
import KeyValue
import NIOHTTP1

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

    /// A page that is followed by another, which begins with the last of `keys`.
    init(overfull keys: [Bytes], _ page: ListPage, prefix: Bytes, _ mode: ReadMode) throws(HTTPError) {
        self.init(keys.dropLast())
        let after = try KeysBody.bookmark(after: keys.dropLast().last ?? [], before: keys.last ?? [])
        let query = [
            prefix.isEmpty ? nil : "prefix=\(prefix.percentEncoded)",
            mode == .readindex ? nil : "read=\(mode.rawValue)",
            "limit=\(page.limit)", "after=\(after.percentEncoded)",
        ]
        next = "/kv?" + query.compactMap { $0 }.joined(separator: "&")
    }

    /// Returns the argument `after` for the page that follows `last`. That is `last` itself, unless it is too long for a
    /// URL: the dashboard can write such a key. Any shorter text between the two keys works, too.
    private static func bookmark(after last: Bytes, before following: Bytes) throws(HTTPError) -> Bytes {
        guard last.percentEncoded.utf8.count > HTTPHandler.keyMax else { return last }
        let between = last.prefix(HTTPHandler.keyMax / 3 - 1) + [UInt8.max]
        guard last.lexicographicallyPrecedes(between), between.lexicographicallyPrecedes(following) else {
            throw HTTPError(
                .badRequest, "the page ends at the key \(last.quoted), which is too long for a URL: change 'limit'")
        }
        return Bytes(between)
    }

    /// All keys: first those that are UTF-8.
    package var all: [Bytes] {
        keys.map { Bytes($0.utf8) } + (encoded ?? []).compactMap { Bytes(percentEncoded: $0.utf8) }
    }
}
