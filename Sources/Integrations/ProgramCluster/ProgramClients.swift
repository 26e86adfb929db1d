import KeyValue
import OutsideView
import RaftCore

/// The clients of a user's program, in the words of Maelstrom's workload `lin-kv`: `read`, `write` and `cas`.
struct ProgramClients {
    /// A request to write to a node.
    struct Question {
        var id: Int
        var client: String
        var via: NodeID?
        /// How often the client has asked already.
        var attempt: Int
        var body: String
    }

    private struct Open {
        var call: ClientCall
        var began: Instant
        /// When to ask next; `nil` while the client waits for an answer.
        var due: Instant?
        var attempt = 0
        /// The last refusal, which lets the client ask again.
        var refusal: String?
        var hasLongTimeout = false
        var timeout = ProgramClients.timeout

        /// The moment at which the client gives up.
        var end: Instant { began + (hasLongTimeout && due == nil ? ProgramClients.longTimeout : timeout) }
    }

    /// True if the nodes are phones. They show keys as text, and their elections take seconds.
    var areForPhones = false

    private var open: [Int: Open] = [:]
    private var lastID = 1
    /// The numbers that nodes know the keys by, because many programs accept only numbers as keys. No two keys share
    /// one.
    private var numbers: [Bytes: Int] = [:]
    private var keys: [Int: Bytes] = [:]

    /// How long a client waits for its result.
    private static let timeout = Interval.seconds(5)
    /// Long enough for several elections of slow nodes.
    private static let longTimeout = Interval.seconds(120)
    private static let pause = Interval.milliseconds(100)
    private static let firstKey = 1_001

    private static let phonesTimeout = Interval.seconds(60)

    init(areForPhones: Bool = false) { self.areForPhones = areForPhones }

    /// When the next client is to ask again, or gives up.
    var deadline: Instant? {
        open.values.map { min($0.due ?? $0.end, $0.end) }.min()
    }

    /// Begins a call. Returns its result if the protocol has no such request.
    ///
    /// - Parameter isInBackground: True if no script waits for the result. A write to a chosen node then waits long,
    ///   because a deposed leader may answer it late, and wrongly.
    mutating func begin(_ call: ClientCall, at now: Instant, isInBackground: Bool = false) -> ClientReturn? {
        guard body(of: call.request, id: 0) != nil else {
            return result(.error("the protocol of such nodes has only get, set and cas"), of: call)
        }
        lastID += 1
        let hasLongTimeout = isInBackground && call.via != nil && !call.request.isRead
        open[lastID] = Open(call: call, began: now, due: now, hasLongTimeout: hasLongTimeout)
        if areForPhones { open[lastID]?.timeout = ProgramClients.phonesTimeout }
        return nil
    }

    /// Returns the requests to send now.
    mutating func takeDue(at now: Instant) -> [Question] {
        open.keys.sorted().compactMap { id in
            guard let call = open[id], let due = call.due, due <= now else { return nil }
            open[id]?.due = nil
            open[id]?.attempt += 1
            guard let body = body(of: call.call.request, id: id) else { return nil }
            return Question(id: id, client: call.call.client, via: call.call.via, attempt: call.attempt, body: body)
        }
    }

    /// Lets a client ask again soon, because its request had no effect.
    mutating func reject(_ id: Int, at now: Instant, because reason: String) {
        open[id]?.refusal = reason
        open[id]?.due = now + ProgramClients.pause
    }

    /// Returns the results of the clients that have waited for too long.
    mutating func expire(at now: Instant) -> [ClientReturn] {
        open.filter { $0.value.end <= now }.sorted { $0.key < $1.key }.map { id, call in
            open[id] = nil
            let isRead = call.call.request.isRead
            let refusal = call.refusal ?? "no answer in \(call.timeout.nanoseconds / 1_000_000_000) s"
            return result(isRead || call.due != nil ? .error(.other(refusal)) : .unknown, of: call.call)
        }
    }

    /// Handles a node's answer. Returns the client's result, unless the client has to ask again.
    ///
    /// - Parameter leader: The node that leads; `nil` if that isn't known.
    mutating func answer(
        _ body: JSONValue, from node: NodeID, leader: NodeID? = nil, at now: Instant
    ) -> ClientReturn? {
        guard let id = body["in_reply_to"]?.int, let call = open[id]?.call else { return nil }
        let request = call.request
        guard body["type"]?.string == "error" else {
            guard request.isRead else { return finish(id, .ok) }
            // Some programs leave out what is 0 or empty, and some what doesn't exist.
            guard let value = body["value"] else {
                return finish(id, .error(.other("\(node) answered without a value: it may be 0, empty or missing")))
            }
            return finish(id, value == .null ? .notFound : .value(Array(value.plainText.utf8)))
        }
        let code = body["code"].flatMap { $0.int ?? Int($0.plainText) }
        let words = [code.map { "error \($0)" }, body["text"]?.plainText].compactMap { $0 }.joined(separator: ": ")
        switch code {
        case 20 where !request.isSet: return finish(id, .notFound)
        case 22 where !request.isRead && !request.isSet: return finish(id, .mismatch(nil))
        // The client has chosen this node, so it doesn't ask the leader.
        case 11 where call.via != nil && leader != nil && leader != call.via: return finish(id, .notLeader(leader))
        // The node isn't the leader, or can't answer now, and has done nothing.
        case 11, 14, 30:
            reject(id, at: now, because: "\(node) answered \(words)")
            return nil
        // By the protocol, only these mean that nothing was done and won't be.
        case 1, 10, 12, 20, 21, 22: return finish(id, .error(.other("\(node) answered \(words)")))
        default: return finish(id, request.isRead ? .error(.other("\(node) answered \(words)")) : .unknown)
        }
    }

    private mutating func finish(_ id: Int, _ result: ClientResult) -> ClientReturn? {
        open.removeValue(forKey: id).map { self.result(result, of: $0.call) }
    }

    private func result(_ result: ClientResult, of call: ClientCall) -> ClientReturn {
        ClientReturn(client: call.client, call: call.call, result: result)
    }

    // MARK: - Requests

    private mutating func body(of request: Request, id: Int) -> String? {
        switch request {
        case .get(let key, _): #"{"type":"read","msg_id":\#(id),"key":\#(json(key: key))}"#
        case .write(.set(let key, let value)):
            #"{"type":"write","msg_id":\#(id),"key":\#(json(key: key)),"value":\#(json(value))}"#
        case .write(.compareAndSet(let key, let old, let new)):
            #"{"type":"cas","msg_id":\#(id),"key":\#(json(key: key)),"from":\#(json(old)),"to":\#(json(new))}"#
        case .keys, .write: nil
        }
    }

    /// Returns a key as JSON: for processes, the number that it is, if no other key has it.
    private mutating func json(key: Bytes) -> String {
        if areForPhones { return json(key) }
        if let number = numbers[key] { return "\(number)" }
        var number = ProgramClients.number(key) ?? ProgramClients.firstKey
        while keys[number] != nil { number += 1 }
        (numbers[key], keys[number]) = (number, key)
        return "\(number)"
    }

    /// The number that a text is; `nil` if it is written otherwise, like `007`.
    private static func number(_ text: Bytes) -> Int? {
        let text = String(decoding: text, as: UTF8.self)
        return Int(text).flatMap { "\($0)" == text ? $0 : nil }
    }

    /// A number as such, anything else as a text.
    private func json(_ value: Bytes) -> String {
        ProgramClients.number(value).map { "\($0)" } ?? JSONValue.text(String(decoding: value, as: UTF8.self)).json
    }

    /// Returns a client's request in a node's log as it is typed; `nil` for anything else.
    func text(of entry: JSONValue) -> String? {
        // Some programs keep a line like `SET 1001=7`.
        if let words = entry.string?.split(whereSeparator: " =:".contains), words.count == 3,
            ProgramClients.writes.contains(words[0].lowercased())
        {
            return "set \(name(ofKey: String(words[1]))) \(words[2])"
        }
        guard case .object(let fields) = entry else { return nil }
        func field(_ name: String) -> JSONValue? { fields.first { $0.name.lowercased() == name }?.value }
        guard let type = (field("type") ?? field("op"))?.string?.lowercased(), let key = field("key") else {
            // Some programs name the type by the only field, as in `{"Write":{"key":1,"value":7}}`.
            if fields.count == 1, case .object(let inner) = fields[0].value,
                inner.contains(where: { $0.name == "key" }),
                let text = text(of: .object(inner + [JSONValue.Field(name: "type", value: .text(fields[0].name))]))
            {
                return text
            }
            return fields.lazy.compactMap { text(of: $0.value.unpacked ?? $0.value) }.first
        }
        let name = name(ofKey: key.int.map { "\($0)" } ?? key.plainText)
        switch type {
        case "read", "get": return "get \(name)"
        case _ where ProgramClients.writes.contains(type): return "set \(name) \(field("value")?.plainText ?? "")"
        case "cas": return "cas \(name) \(field("from")?.plainText ?? "") \(field("to")?.plainText ?? "")"
        default: return nil
        }
    }

    private static let writes = ["write", "set", "put"]

    /// Returns a key as it was typed.
    private func name(ofKey number: String) -> String {
        Int(number).flatMap { keys[$0] }.map { String(decoding: $0, as: UTF8.self) } ?? number
    }
}

extension Request {
    fileprivate var isSet: Bool { if case .write(.set) = self { true } else { false } }
}
