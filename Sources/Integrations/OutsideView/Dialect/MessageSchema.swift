/// A request that Raft's nodes send to each other.
package enum RequestKind: String, CaseIterable, Sendable {
    case vote, append, snapshot

    /// The kind that a type's name says; `nil` if it says none. The service before it, as in `Raft.RequestVote`, says
    /// nothing.
    init?(named name: String) {
        guard let kind = RequestKind(in: name), !TypeName(name).isAnswer else { return nil }
        self = kind
    }

    /// The kind of request that an answer with this name belongs to; `nil` if the name doesn't say it.
    init?(answeredBy name: String) {
        guard let kind = RequestKind(in: name), TypeName(name).isAnswer else { return nil }
        self = kind
    }

    private init?(in name: String) {
        let letters = TypeName(name).letters
        let kinds = RequestKind.names.filter { $0.parts.contains { letters.firstRange(of: $0) != nil } }.map(\.kind)
        // A name like `AppendEntriesVote` can mean either.
        guard let kind = kinds.first, kinds != [.vote, .append] else { return nil }
        self = kind
    }

    private static let names: [(kind: RequestKind, parts: [String])] = [
        (.snapshot, ["snapshot", "install"]), (.vote, ["vote", "elect", "campaign", "candidat"]),
        (.append, ["append", "beat", "replicat", "entries", "logrequest"]),
    ]
}

/// The name of a message's type.
struct TypeName {
    /// Its letters in lower case, without the name of a service before it.
    let letters: String

    init(_ name: String) { letters = (name.split(separator: ".").last ?? "").lowercased().filter(\.isLetter) }

    /// The last words in the names of answers, and of those that say no.
    private static let answers = [
        "res", "resp", "response", "reply", "result", "answer", "ok", "ack", "granted", "yes", "true", "accepted",
        "success",
    ]
    private static let refusals = [
        "no", "nack", "nok", "denied", "false", "rejected", "refused", "fail", "failed", "failure",
    ]

    var isAnswer: Bool { isRefusal || TypeName.answers.contains(where: letters.hasSuffix) }
    var isRefusal: Bool { TypeName.refusals.contains(where: letters.hasSuffix) }
}

/// The meaning of the fields in one type of messages.
///
/// Programs name their fields as they like. The names of a type have in common that one field is the term, another the
/// index of the last entry, and so on. So each meaning goes to the field that fits best, and to none if several do.
struct MessageSchema: Sendable {
    /// The raw values are the words in a dialect's lines.
    enum Meaning: String, CaseIterable, Sendable {
        case term
        case lastIndex = "last-index"
        case lastTerm = "last-term"
        case previousIndex = "previous-index"
        case previousTerm = "previous-term"
        case commit, entries
        case answer = "yes"
        case refusal = "no"
        case preVote = "pre-vote"
        /// An index in an answer, such as the end of the follower's log. Several fields can have this meaning.
        case index
    }

    /// A type of messages. Some programs use one name for several kinds.
    struct Key: Hashable, Sendable {
        var name: String
        /// The kind of request that has these fields, or that is answered by them.
        var kind: RequestKind
        var isAnswer: Bool
    }

    /// A field, with the types of its values so far.
    private struct Field: Sendable {
        var name: String
        /// The name in lower case, without underscores, after that of the field that contains it.
        var plainName: String
        /// The same without the name of the field that contains it.
        var lastName: String
        /// True if it is two levels down.
        var isDeep: Bool
        var isNumber = false
        var isBool = false
        var isList = false

        /// Whether the name has all these parts, or is the word after `=`. After `~`, the word is the name inside of
        /// another field.
        ///
        /// - Parameter isExact: Whether a part may not have a mistake, as in `prevLogTrem`.
        func fits(_ row: String, isExact: Bool) -> Bool {
            if row.hasPrefix("=") { return plainName == row.dropFirst() }
            if row.hasPrefix("~") { return lastName == row.dropFirst() }
            return row.split(separator: " ").allSatisfy { part in
                plainName.firstRange(of: part) != nil
                    || !isExact && Field.mistakes(in: String(part)).contains { plainName.firstRange(of: $0) != nil }
            }
        }

        /// A word with two letters in the wrong order, or a long one without a letter.
        private static func mistakes(in word: String) -> [String] {
            let letters = Array(word)
            guard letters.count > 3 else { return [] }
            let swapped = letters.indices.dropLast().map { index in
                var letters = letters
                letters.swapAt(index, index + 1)
                return String(letters)
            }
            guard letters.count > 5 else { return swapped }
            return swapped + letters.indices.map { String(letters[..<$0] + letters[($0 + 1)...]) }
        }
    }

    let key: Key
    /// True if the user has stated the kind.
    let isKindGiven: Bool
    /// The meanings that the user has stated.
    private let given: [String: Meaning?]
    private var fields: [Field] = []
    private var meanings: [String: Meaning] = [:]

    /// More fields than that say nothing.
    private static let fieldsMax = 64

    init(_ key: Key, _ corrections: DialectCorrections) {
        self.key = key
        isKindGiven = corrections.kinds[key.name] != nil
        given = corrections.meanings[key.name] ?? [:]
        findMeanings()
    }

    var fieldNames: [String] { fields.map(\.name) }

    /// Returns true if a field is inside of the one with the entries.
    func isInEntries(_ name: String) -> Bool {
        meanings.contains { $0.value == .entries && name.hasPrefix($0.key + ".") }
    }

    subscript(name: String) -> Meaning? { meanings[name] }

    func has(_ meaning: Meaning) -> Bool { meanings.values.contains(meaning) }

    /// Returns the meaning of a number in an answer. Some programs call a server's number its index.
    private static func meaning(ofNumber name: String) -> Meaning? {
        func has(_ parts: [String]) -> Bool { parts.contains { name.firstRange(of: $0) != nil } }
        if has(["commit"]) { return .commit }
        let isServer = ["follower", "server", "peer", "node", "my"].contains {
            [$0 + "index", $0 + "idx"].contains(name)
        }
        return !isServer && has(["index", "idx", "len", "match", "next", "last", "log", "ack"]) ? .index : nil
    }

    /// Notes the fields of a message. Many programs leave fields out or write `null` until they need them.
    ///
    /// - Returns: Whether a field or its type is new.
    mutating func learn(_ message: [JSONValue.Field]) -> Bool {
        var hasChanged = false
        for field in message {
            var place = fields.firstIndex { $0.name == field.name }
            if place == nil, fields.count < MessageSchema.fieldsMax {
                place = fields.endIndex
                let names = field.name.lowercased().filter { $0 != "_" && $0 != "-" }.split(separator: ".")
                fields.append(
                    Field(
                        name: field.name, plainName: names.joined(), lastName: String(names.last ?? ""),
                        isDeep: names.count > 2))
            }
            guard let place else { continue }
            switch field.value {
            case .bool where !fields[place].isBool: fields[place].isBool = true
            case .int where !fields[place].isNumber, .number where !fields[place].isNumber:
                fields[place].isNumber = true
            case .list where !fields[place].isList, .object where !fields[place].isList: fields[place].isList = true
            default: continue
            }
            hasChanged = true
        }
        if hasChanged { findMeanings() }
        return hasChanged
    }

    // MARK: - Names

    /// Parts of the names of fields with a meaning. The first row that fits a single field decides.
    private struct Names {
        var meaning: Meaning
        var type: any KeyPath<Field, Bool> & Sendable
        var rows: [String]
        /// Fields with one of these parts have another meaning.
        var others: [String] = []
    }

    private static let term = Names(
        meaning: .term, type: \.isNumber,
        rows: ["leader term", "current term", "candidate term", "my term", "=term", "~term", "term"])
    private static let names: [RequestKind: [Names]] = [
        .vote: [
            Names(
                meaning: .lastTerm, type: \.isNumber, rows: ["last log term", "last term", "log term"], others: ["prev"]
            ),
            term,
            Names(
                meaning: .lastIndex, type: \.isNumber,
                rows: [
                    "last log index", "last index", "last idx", "log index", "log idx", "log len", "last log",
                    "log size", "index", "idx", "last",
                ], others: ["term", "commit", "prev"]),
            // A vote request has no other yes or no.
            Names(meaning: .preVote, type: \.isBool, rows: ["pre vote", "pre", ""], others: ["grant", "succe"]),
        ],
        .append: [
            Names(
                meaning: .previousTerm, type: \.isNumber,
                rows: ["pre log term", "pre term", "prev term", "before term"],
                others: ["commit"]),
            term,
            Names(
                meaning: .previousIndex, type: \.isNumber,
                rows: [
                    "pre log index", "pre index", "pre idx", "prev index", "before index", "pre len", "pre log", "pre",
                    "prev",
                ], others: ["term", "commit", "prevleader", "preleader", "previousleader"]),
            Names(
                meaning: .commit, type: \.isNumber, rows: ["leader commit", "commit index", "commit"], others: ["term"]),
            Names(
                meaning: .entries, type: \.isList, rows: ["=entries", "~entries", "entr", "log", "suffix", ""],
                others: ["prev"]),
        ],
        .snapshot: [
            Names(
                meaning: .lastTerm, type: \.isNumber, rows: ["includ term", "snapshot term", "last term"]),
            term,
            Names(
                meaning: .lastIndex, type: \.isNumber,
                rows: ["includ log index", "includ index", "snapshot index", "last index", "includ", "index"],
                others: ["term"]),
        ],
    ]
    /// The fields of answers. One structure can serve for all of them.
    private static let answers: [RequestKind: [Names]] = [
        .vote: [
            term,
            Names(
                meaning: .answer, type: \.isBool,
                rows: ["grant", "=vote", "vote", "=success", "success", "accept", "agree", "=ok", "~ok", "succ"]),
            refusal,
        ],
        .append: [
            term,
            Names(
                meaning: .answer, type: \.isBool,
                rows: ["=success", "~success", "success", "accept", "agree", "append", "=ok", "~ok", "succ", "match"],
                others: ["grant", "vote", "mis", "un", "need"]),
            refusal,
        ],
        .snapshot: [term],
    ]
    /// Some programs say what they don't do.
    private static let refusal = Names(
        meaning: .refusal, type: \.isBool, rows: ["reject", "refus", "denied", "deny", "conflict", "fail", "mismatch"])

    private mutating func findMeanings() {
        meanings = given.compactMapValues { $0 }
        for names in (key.isAnswer ? MessageSchema.answers : MessageSchema.names)[key.kind] ?? []
        where !has(names.meaning) {
            let candidates = fields.filter { field in
                field[keyPath: names.type] && meanings[field.name] == nil && given[field.name] == nil
                    // A field `preVote` says which request is answered, and `preVoteGranted` how.
                    && !(key.isAnswer && field.lastName.hasSuffix("prevote"))
                    && !names.others.contains { field.plainName.firstRange(of: $0) != nil }
            }
            func fitting(isExact: Bool, isDeep: Bool = false) -> [Field]? {
                names.rows.lazy.filter { !isDeep || !$0.isEmpty }
                    .map { row in candidates.filter { $0.isDeep == isDeep && $0.fits(row, isExact: isExact) } }
                    .first { !$0.isEmpty }
            }
            let fitting = fitting(isExact: true) ?? fitting(isExact: false) ?? fitting(isExact: true, isDeep: true)
            // Of several fields, none is certain.
            if let fitting, fitting.count == 1 { meanings[fitting[0].name] = names.meaning }
        }
        for field in fields where key.isAnswer && field.isNumber && !field.isDeep && given[field.name] == nil {
            meanings[field.name] = meanings[field.name] ?? MessageSchema.meaning(ofNumber: field.plainName)
        }
    }
}
