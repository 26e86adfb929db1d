/// The names and types of a message's fields, and what they suggest where the name of its type says nothing.
package struct MessageShape {
    /// The name of the message's type.
    let name: String
    /// The name of the node that has sent it, as other nodes write it.
    let sender: String?
    /// The message's fields, and those one level down, as `outer.inner`. Some programs pack everything in one field.
    let fields: [JSONValue.Field]
    /// The fields that are two levels down. They get a meaning only if no other field fits it.
    private let deepFields: [JSONValue.Field]

    package init(_ body: JSONValue, named name: String, from sender: String? = nil) {
        self.name = name
        self.sender = sender
        let top = if case .object(let fields) = body { fields } else { [JSONValue.Field]() }
        let inner = MessageShape.inside(top)
        fields = top.filter { !MessageShape.isWrapper($0.value) } + inner
        // Some programs send their entries by index.
        deepFields = MessageShape.inside(inner.filter { Int($0.lastName) == nil }).filter { Int($0.lastName) == nil }
    }

    var allFields: [JSONValue.Field] { fields + deepFields }

    private static func inside(_ fields: [JSONValue.Field]) -> [JSONValue.Field] {
        fields.flatMap { field -> [JSONValue.Field] in
            guard case .object(let inner) = field.value else { return [] }
            return inner.map { JSONValue.Field(name: "\(field.name).\($0.name)", value: $0.value) }
        }
    }

    /// Whether a field contains the message itself, and so is no entry.
    private static func isWrapper(_ value: JSONValue) -> Bool {
        guard case .object(let fields) = value else { return false }
        return fields.have("term") && fields.have("leader", "prev", "candidate", "commit")
    }

    // MARK: - Kinds

    /// The kind of request that has these fields.
    var kind: RequestKind? {
        let fields = usedFields
        let names = fields.map { $0.lastName.filter { $0 != "_" } }
        // Some programs pack all their messages in one type, with another type inside.
        let types = zip(names, fields).filter { inner, field in
            ["type", "kind", "phase"].contains(where: inner.hasSuffix) && field.value.plainText != name
        }
        if let inner = types.first?.1.value { return inner.string.flatMap { RequestKind(named: $0) } }
        func has(_ parts: String...) -> Bool {
            names.contains { name in parts.allSatisfy { name.firstRange(of: $0) != nil } }
        }
        guard has("term") else { return nil }
        if has("includ", "index") || has("snapshot", "index") { return .snapshot }
        let hasEntries = has("entries") || has("log") && fields.contains { $0.value.list?.isEmpty == false }
        let hasPrevious = names.contains { $0.hasPrefix("prev") && $0.firstRange(of: "leader") == nil }
        if hasEntries && hasPrevious { return .append }
        // In a course's first part, vote requests don't have the end of the log yet.
        if has("last", "index") && has("last", "term") || names.contains(where: { $0.hasPrefix("candidate") }) {
            return .vote
        }
        if hasEntries || hasPrevious { return .append }
        // A heartbeat may have no other fields. A follower names another node as its leader.
        let isFromLeader = zip(names, fields).contains { name, field in
            name.hasPrefix("leader") && sender != nil && field.value.plainText == sender
        }
        return isFromLeader && !fields.contains { $0.value == .null || $0.value.list != nil } ? .append : nil
    }

    /// The fields that show a message's kind. One structure for all kinds has every field in each message, so only
    /// those with a value count.
    private var usedFields: [JSONValue.Field] {
        guard fields.have("candidate", "grant", "succe"), fields.have("entries"), fields.have("last") else {
            return fields
        }
        return fields.filter { ![.null, .int(0), .bool(false), .text(""), .list([])].contains($0.value) }
    }

    /// The kind of request that a message without `in_reply_to` answers; `nil` if it may be no answer.
    package var answeredKind: RequestKind? {
        if let kind = RequestKind(answeredBy: name) { return kind }
        // Requests say where a log ends, or have entries. Answers say yes or no.
        let isRequest = fields.filter { $0.value != .null }.have("last", "prev", "entr", "commit")
        let flags = fields.filter { $0.value.bool != nil }
        guard !isRequest, !flags.isEmpty else { return nil }
        if let kind = RequestKind(named: name) { return kind }
        let isVote = flags.have("grant", "vote")
        return isVote == flags.have("succ", "append", "match") ? nil : isVote ? .vote : .append
    }

    /// True if the message names a term other than 0.
    package var hasTerm: Bool { fields.contains { $0.lastName.hasSuffix("term") && $0.value.int ?? 0 > 0 } }

    var isNamedPreVote: Bool { MessageShape.isPreVote(name) }

    /// True if a field such as `mode` makes the request a pre-vote.
    var hasPreVoteMode: Bool {
        let mode = fields.first { ["mode", "phase", "kind", "stage"].contains(where: $0.lastName.hasSuffix) }
        return mode?.value.string.map(MessageShape.isPreVote) ?? false
    }

    private static func isPreVote(_ name: String) -> Bool {
        let name = name.split(separator: ".").last?.lowercased() ?? ""
        return ["pre", "probe", "poll", "dry"].contains { name.firstRange(of: $0) != nil }
    }

    /// True if the message has several Boolean fields, and one of them is true.
    var maySayYes: Bool {
        let flags = fields.compactMap(\.value.bool)
        return flags.count > 1 && flags.contains(true)
    }

    // MARK: - Doubts

    /// The node that the message names as the leader, if that isn't its sender.
    var otherLeader: String? {
        guard let sender else { return nil }
        let field = fields.first {
            $0.lastName.hasPrefix("leader") && $0.value.string?.filter(\.isLetter) == sender.filter(\.isLetter)
        }
        return field?.value.string.flatMap { $0 == sender ? nil : $0 }
    }

    /// Returns true if all numbers outside the entries have a meaning. Then a missing one was left out because it is 0.
    func areAllNumbersKnown(in form: MessageSchema) -> Bool {
        let isDeeper = deepFields.contains { field in
            guard case .object = field.value else { return false }
            return !form.isInEntries(field.name)
        }
        return !isDeeper
            && allFields.allSatisfy { field in
                form[field.name] != nil || field.value.int == nil || form.isInEntries(field.name)
                    || ["id", "_to", "from", "leader", "sender"].contains(where: field.lastName.hasSuffix)
            }
    }

    /// Returns why a request may be of another kind than it seems to be.
    func doubt(about form: MessageSchema) -> String? {
        let numbers = fields.filter { $0.value.int != nil }
        let answers = fields.filter { $0.value.bool != nil }.have("grant", "succe")
        switch form.key.kind {
        case .vote where numbers.have("phase", "kind", "type", "mode"):
            // It may be a pre-vote.
            return "may be no vote request"
        case .vote where !form.has(.lastIndex):
            // It may order an election, or answer an earlier request.
            if answers || fields.contains(where: { $0.name.lowercased().hasPrefix("leader") }) {
                return "may be no vote request"
            }
        case .append where !form.has(.previousIndex) && !form.has(.entries):
            // A follower may ask its leader for entries.
            let asks = numbers.have("next", "want", "need", "since", "index")
            if asks || answers || fields.filter({ $0.value != .null }).have("command", "cmd", "key", "op") {
                return "may be no leader's message"
            }
            if fields.filter({ $0.value.string?.isEmpty == false }).have("entr", "log", "data") {
                return "has entries that can't be read"
            }
        case .append where !form.has(.entries):
            let names = ["id", "leader", "from", "sender", "src", "name", "type"]
            let isFilled = allFields.contains { field in
                field.value.list?.isEmpty == false
                    || field.value.string?.isEmpty == false && !names.contains(where: field.lastName.hasSuffix)
            }
            if isFilled { return "has entries that can't be read" }
        default: break
        }
        return nil
    }
}

extension JSONValue.Field {
    /// The name in lowercase, without those of the fields around it.
    fileprivate var lastName: String { (name.split(separator: ".").last ?? "").lowercased() }
}

extension [JSONValue.Field] {
    /// Returns true if the name of a field contains one of these parts.
    fileprivate func have(_ parts: String...) -> Bool {
        contains { field in
            let name = field.name.lowercased()
            return parts.contains { name.firstRange(of: $0) != nil }
        }
    }
}
