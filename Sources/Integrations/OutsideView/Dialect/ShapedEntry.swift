import Essentials
import RaftCore

/// An entry of another program's log.
struct ShapedEntry {
    var term: Int?
    /// The entry's own index, if it names one.
    var index: Int?
    /// The rest of the entry as text.
    var command = ""

    var observed: ObservedEntry {
        ObservedEntry(term: Term(UInt64(max(0, term ?? 0))), content: .text(command))
    }

    /// Returns the entries in the value of a message's field.
    ///
    /// - Parameter describe: Returns the text of a part of an entry; `nil` for the usual one.
    static func list(_ value: JSONValue, describing describe: (JSONValue) -> String?) -> [ShapedEntry] {
        switch value {
        case .list(let values): values.map { ShapedEntry($0, describing: describe) }
        // Some programs send their entries by index.
        case .object(let fields) where fields.allSatisfy { Int($0.name) != nil }:
            fields.sorted { Int($0.name) ?? 0 < Int($1.name) ?? 0 }
                .map { ShapedEntry($0.value, describing: describe) }
        case .object(let fields):
            // A single entry, or a list in another field.
            fields.first { $0.value.list != nil && $0.name.lowercased().hasSuffix("term") == false }
                .map { list($0.value, describing: describe) }
                ?? [ShapedEntry(value, describing: describe)].filter { $0.term != 0 }
        default: []
        }
    }

    private static let commands: Set = [
        "command", "cmd", "op", "operation", "data", "value", "payload", "content", "request",
    ]

    /// Whether a field belongs to an entry's content, and doesn't only say its place.
    private static func isPart(_ field: JSONValue.Field) -> Bool {
        !["term", "index"].contains(where: field.name.lowercased().hasSuffix)
    }

    /// The field that contains an entry's term; `nil` if several may.
    private static func term(among fields: [JSONValue.Field]) -> JSONValue.Field? {
        let terms = fields.filter { field in
            let name = field.name.lowercased()
            return name == "term"
                || name.hasSuffix("term") && !["pre", "last"].contains { name.firstRange(of: $0) != nil }
        }
        if !terms.isEmpty { return terms.count == 1 ? terms[0] : terms.first { $0.name.lowercased() == "term" } }
        // Each entry has a term, so the only number besides its command and its index is it. Of several, it may
        // have a short name.
        let all = fields.filter { $0.value.int != nil }
        let numbers = all.count == 1 ? all : all.filter { isPart($0) && !commands.contains($0.name.lowercased()) }
        return numbers.count == 1 ? numbers[0] : numbers.first { ["t", "epoch"].contains($0.name.lowercased()) }
    }

    private static func text(of value: JSONValue, describing describe: (JSONValue) -> String?) -> String {
        if let text = value.string, value.unpacked == nil, isBinary(text) { return "(bytes)" }
        let value = value.unpacked ?? value
        return describe(value) ?? value.inOrder.plainText
    }

    /// Whether a text is Base64 of something else than text. Compressed data can differ each time it is sent.
    private static func isBinary(_ text: String) -> Bool {
        text.utf8.count >= 24 && !text.contains(" ") && Data(base64Encoded: text) != nil
    }

    init(_ value: JSONValue, describing describe: (JSONValue) -> String?) {
        if case .list(let values) = value {
            // Some programs write an entry as a pair: the command and its term. Of two numbers, either can be the term.
            let numbers = values.compactMap(\.int)
            term = numbers.count == 1 ? numbers[0] : nil
            command = values.filter { $0.int == nil }.map { ShapedEntry.text(of: $0, describing: describe) }
                .joined(separator: " ")
        }
        guard case .object(var fields) = value else { return }
        index = fields.first { $0.name.lowercased().hasSuffix("index") }?.value.int
        // Other fields may be notes of the node itself, such as whether it has applied the entry.
        let terms = ShapedEntry.term(among: fields).map { [$0] } ?? []
        var commands = fields.filter { ShapedEntry.commands.contains($0.name.lowercased()) }
        if commands.isEmpty { commands = fields.filter { describe($0.value) != nil } }
        // Of several texts, one may be a note, such as whether the entry is committed.
        let texts = fields.filter { $0.value.string != nil || $0.value["Op"] != nil }
        if commands.isEmpty, texts.count == 1 { commands = texts }
        if !commands.isEmpty { fields = terms + commands }
        // Of several other fields, some can be notes that each node changes.
        guard fields.count <= terms.count + 1 || !commands.isEmpty || fields.count(where: ShapedEntry.isPart) < 2 else {
            (term, command) = (terms.first?.value.int, "?")
            return
        }
        var words: [String] = []
        for field in fields.inOrder {
            let name = field.name.lowercased()
            if field.name == terms.first?.name {
                term = field.value.int
            } else if !name.hasSuffix("term"), !name.hasSuffix("index") {
                // The message says the entry's place in the log already.
                words.append(ShapedEntry.text(of: field.value, describing: describe))
            }
        }
        command = words.joined(separator: " ")
    }
}

extension [ShapedEntry] {
    /// Returns true if the first entry isn't a new one, but stands for the beginning of the leader's log. Its own index
    /// alone doesn't show that, because programs may count it differently, or leave it at 0.
    func beginWithPlaceholder(after previous: Int) -> Bool {
        guard let index = first?.index, index <= previous else { return false }
        return first?.term ?? 0 <= 0 || index < previous && dropFirst().first?.index == previous + 1
    }
}

extension [JSONValue.Field] {
    /// The fields in an order that doesn't depend on how they were written: first what is done, then to which key. Some
    /// programs write the same entry in another order each time.
    fileprivate var inOrder: [JSONValue.Field] {
        let first = ["op", "type", "cmd", "command", "operation", "action", "method", "key", "k"]
        return sorted { one, other in
            let places = [one, other].map { first.firstIndex(of: $0.name.lowercased()) ?? first.count }
            return places[0] == places[1] ? one.name < other.name : places[0] < places[1]
        }
    }
}

extension JSONValue {
    fileprivate var inOrder: JSONValue {
        guard case .object(let fields) = self else { return self }
        return .object(fields.inOrder.map { Field(name: $0.name, value: $0.value.inOrder) })
    }
}
