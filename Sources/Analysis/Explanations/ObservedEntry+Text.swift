import KeyValue
import RaftCore

// Entries of etcd's log. They are observed as text, in the form of etcdctl's commands.

extension ObservedEntry {
    /// Returns the short form of an entry's text: `x←3` for `put x 3`, `x←3?` if that depends on a condition, `+n4` for
    /// a new member.
    static func shorthand(of text: String) -> String {
        let (verb, rest) = words(text)
        switch verb {
        case "put" where !rest.isEmpty:
            let (key, value) = words(rest)
            return "\(key)←\(value)"
        case "delete" where !rest.isEmpty: return "del \(rest)"
        case "txn:":
            let first = rest.prefix(upTo: rest.firstRange(of: ", ")?.lowerBound ?? rest.endIndex)
            guard let condition = first.firstRange(of: " if ") else { return shorthand(of: String(first)) }
            return shorthand(of: String(first[..<condition.lowerBound])) + "?"
        case "add", "promote": return "+\(words(rest).rest)"
        case "remove": return "-\(words(rest).rest)"
        case "cluster": return "v\(words(rest).rest)"
        default: return text
        }
    }

    /// Returns the first word of a text, which can be in quotes, and the rest.
    private static func words(_ text: some StringProtocol) -> (first: Substring, rest: Substring) {
        let text = Substring(text)
        var (isQuoted, isEscaped) = (false, false)
        let end = text.firstIndex { letter in
            defer { isEscaped = letter == "\\" && !isEscaped }
            if letter == "\"", !isEscaped { isQuoted.toggle() }
            return letter == " " && !isQuoted
        }
        guard let end else { return (text, "") }
        return (text[..<end], text[text.index(after: end)...])
    }

    /// Whether the entry contains the write that a client requested.
    package func isWrite(of request: Request) -> Bool {
        guard case .write(let operation) = request, case .text(let text) = content else { return false }
        let key = " " + Word.quoted(operation.key.abridged)
        guard case .set(_, let value) = operation else { return (text + " ").contains(key + " ") }
        return text == "put\(key) \(Word.quoted(value.abridged))"
    }

    var changesMembers: Bool {
        guard case .text(let text) = content else { return false }
        return text.contains(" member ") || text.contains(" learner ")
    }

    /// Whether the entry publishes a member's name. Each member appends one when it starts.
    func isName(of node: NodeID) -> Bool { content == .text("name \(node)") }

    /// Whether a new leader appends the entry without a request.
    var isLeadersOwn: Bool {
        switch content {
        case .payload(.noop): true
        case .text(let text): text.hasPrefix("cluster version ")
        case .payload: false
        }
    }
}
