import OutsideView
import RaftCore

/// Admits the messages of phones to the network: only those of `node.js`, with limits for numbers and rates.
///
/// A phone that cheats within these limits can break Raft, which trusts its nodes. The audit shows that.
package struct PhoneMessages: Sendable {
    private var highestTerm = 0
    /// The number of each node's messages in the present second.
    private var counts: [NodeID: Int] = [:]
    private var second = ContinuousClock.now

    static let bytesMax = 8 << 10
    private static let (rateMax, batchMax, textBytesMax) = (400, 20, 200)
    /// Each term begins with a message, so honest nodes skip a term only if messages were dropped.
    private static let jumpMax = 10

    package init() {}

    /// Returns a message with its true sender; `nil` if it is beyond a limit.
    package mutating func admit(_ text: String, from node: NodeID, at now: ContinuousClock.Instant = .now) -> [UInt8]? {
        if now - second >= .seconds(1) { (counts, second) = ([:], now) }
        counts[node, default: 0] += 1
        guard counts[node, default: 0] <= PhoneMessages.rateMax, let message = JSONValue(text.utf8),
            let receiver = message["dest"]?.string, receiver != "\(node)", receiver.utf8.count <= 50,
            let body = message["body"], isValid(body, forClient: receiver.hasPrefix("c"))
        else { return nil }
        highestTerm = max(highestTerm, body["term"]?.int ?? 0)
        return Array(#"{"src":"\#(node)","dest":\#(JSONValue.text(receiver).json),"body":\#(body.json)}"#.utf8)
    }

    private func isValid(_ body: JSONValue, forClient: Bool) -> Bool {
        let forms = forClient ? PhoneMessages.answers : PhoneMessages.messages
        guard case .object(let fields) = body, let names = forms[body["type"]?.string ?? ""],
            fields.map(\.name).sorted() == (names + ["type"]).sorted()
        else { return false }
        let term = body["term"]?.int ?? 0
        return fields.allSatisfy { field in
            func isNumber(upTo limit: Int) -> Bool { field.value.int.map { (0...limit).contains($0) } ?? false }
            return switch field.name {
            case "term": isNumber(upTo: highestTerm + PhoneMessages.jumpMax)
            case "last_log_term", "prev_log_term": isNumber(upTo: term)
            case "msg_id", "in_reply_to", "code": isNumber(upTo: 1 << 30)
            case "vote_granted", "success": field.value.bool != nil
            case "entries": PhoneMessages.areEntries(field.value, upTo: term)
            case "type", "text", "value": field.value.json.utf8.count <= PhoneMessages.textBytesMax
            default: isNumber(upTo: PhoneState.entriesMax)
            }
        }
    }

    private static func areEntries(_ value: JSONValue, upTo term: Int) -> Bool {
        guard let entries = value.list, entries.count <= batchMax else { return false }
        return entries.allSatisfy { entry in
            entry["term"]?.int.map { 0 < $0 && $0 <= term } == true && entry.json.utf8.count <= textBytesMax + 50
        }
    }

    /// The fields of each type.
    private static let messages = [
        "request_vote": ["msg_id", "term", "last_log_index", "last_log_term"],
        "request_vote_ok": ["in_reply_to", "term", "vote_granted"],
        "append_entries": ["msg_id", "term", "prev_log_index", "prev_log_term", "entries", "leader_commit"],
        "append_entries_ok": ["in_reply_to", "term", "success", "match_index"],
    ]
    private static let answers = [
        "read_ok": ["in_reply_to", "value"], "write_ok": ["in_reply_to"], "cas_ok": ["in_reply_to"],
        "error": ["in_reply_to", "code", "text"],
    ]
}
