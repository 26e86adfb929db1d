import Essentials

/// A line of a watch. Thousands may arrive in a second, and a general JSON decoder takes three times as long. This one
/// recognizes only strings and the names before them, which is enough here.
struct WatchLine {
    /// The changes, in the order of their revisions. All changes of one revision are in the same line.
    private(set) var changes: [StoreChange] = []
    /// Whether the watch ends with this line, because of an error, or because the member no longer has the changes from
    /// the first revision on.
    private(set) var isLast = false

    init(_ line: [UInt8]) {
        var name = ""
        var isDeleted = false
        var rest = line[...]
        while let (text, isName) = WatchLine.nextString(&rest) {
            guard isName else {
                if name == "type" { isDeleted = text.elementsEqual("DELETE".utf8) }
                if !changes.isEmpty { read(text, of: name, into: &changes[changes.count - 1]) }
                continue
            }
            name = String(decoding: text, as: UTF8.self)
            switch name {
            case "canceled", "message": isLast = true
            case "kv":
                // The type of a change precedes the key. It is omitted for a new value.
                changes.append(StoreChange(key: [], value: isDeleted ? nil : []))
                isDeleted = false
            default: break
            }
        }
    }

    private func read(_ text: ArraySlice<UInt8>, of name: String, into change: inout StoreChange) {
        switch name {
        case "key": change.key = WatchLine.bytes(text)
        case "value": change.value = WatchLine.bytes(text)
        case "mod_revision": change.revision = UInt64(String(decoding: text, as: UTF8.self))
        default: break
        }
    }

    /// Returns the next string, and whether it is a name. Names are followed by a colon.
    private static func nextString(_ rest: inout ArraySlice<UInt8>) -> (text: ArraySlice<UInt8>, isName: Bool)? {
        guard let start = rest.firstIndex(of: UInt8(ascii: "\"")) else { return nil }
        rest = rest[(start + 1)...]
        var end = rest.startIndex
        while end < rest.endIndex, rest[end] != UInt8(ascii: "\"") { end += rest[end] == UInt8(ascii: "\\") ? 2 : 1 }
        guard end < rest.endIndex else { return nil }
        defer { rest = rest[(end + 1)...] }
        return (rest[..<end], rest[(end + 1)...].first { $0 != UInt8(ascii: " ") } == UInt8(ascii: ":"))
    }

    private static func bytes(_ text: ArraySlice<UInt8>) -> [UInt8] {
        Data(base64Encoded: Data(text)).map { Array($0) } ?? []
    }
}
