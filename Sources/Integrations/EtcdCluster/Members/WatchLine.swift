import Essentials
import OutsideView

/// A line of a watch.
struct WatchLine {
    /// The changes, in the order of their revisions. All changes of one revision are in the same line.
    let changes: [StoreChange]
    /// Whether the watch ends with this line, because of an error, or because the member no longer has the changes from
    /// the first revision on.
    let isLast: Bool

    init(_ line: [UInt8]) {
        let answer = JSONValue(line)
        isLast = answer?["error"] != nil || answer?["result"]?["canceled"] != nil
        changes = (answer?["result"]?["events"]?.list ?? []).map { event in
            let pair = event["kv"]
            // The type is omitted for a new value, and so is an empty value.
            let value = event["type"]?.string == "DELETE" ? nil : WatchLine.bytes(pair?["value"])
            let revision = pair?["mod_revision"]?.string.flatMap { UInt64($0) }
            return StoreChange(revision: revision, key: WatchLine.bytes(pair?["key"]), value: value)
        }
    }

    private static func bytes(_ value: JSONValue?) -> [UInt8] {
        value?.string.flatMap { Data(base64Encoded: $0) }.map { Array($0) } ?? []
    }
}
