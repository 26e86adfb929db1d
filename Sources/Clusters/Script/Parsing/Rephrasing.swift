import ClusterControl
import KeyValue
import RaftEvents

/// Rewrites a line as people type it to the main names and forms: `PUT x=1 on n2` becomes `set x 1 via n2`.
///
/// Only lines that the parser has rejected are rewritten, so a valid line never changes its meaning. Words keep their
/// columns, for errors.
struct Rephrasing {
    private var name: Token
    private var arguments: [Token]
    private let knowsLaterWords: Bool
    /// True for `decr`, which becomes `incr` with the opposite amount.
    private var subtracts = false

    /// Programs whose commands people know, and type with the program's name.
    private static let programs = ["sudo", "docker", "etcdctl", "redis-cli", "systemctl", "raft-tui", ":"]
    private static let fillers = ["the", "node", "nodes", "server", "link", "between", "and", "to", "-9"]

    static func words(for words: [Token], knowsLaterWords: Bool) throws(ScriptError) -> [Token] {
        if let end = words.dropLast().first(where: { $0.name.hasSuffix(";") }) {
            throw ScriptError("a line has one command: type the rest on the next line", column: end.column)
        }
        let words = words.drop { programs.contains($0.name) }
        guard let first = words.first else { return [Token("help", at: 1)] }
        var line = Rephrasing(name: first, arguments: Array(words.dropFirst()), knowsLaterWords: knowsLaterWords)
        line.rename()
        if CommandName(rawValue: line.name.name)?.capability.isCall == true {
            line.rephraseCall()
            if line.subtracts { try line.negateAmount() }
        } else if CommandName(rawValue: line.name.name) != nil || ["status", "log"].contains(line.name.name) {
            line.rephraseOthers(isMainName: first.name == line.name.name)
        }
        return [line.name] + line.arguments
    }

    private mutating func call(it text: String) { name = Token(text, at: name.column) }

    // MARK: - The name

    private mutating func rename() {
        // `n2 get x` and `n2 down`.
        if name.isNode, name.name != "leader", !arguments.isEmpty {
            let node = name
            name = arguments.removeFirst()
            rename()
            let isCall = CommandName(rawValue: name.name)?.capability.isCall == true
            arguments += isCall ? [Token("via", at: node.column), node] : [node]
            return
        }
        let word = name.name.lowercased().trimming(":/-?;")
        let isName = Catalogue.allNames.contains(word) || Vocabulary.mainName(for: word) != nil
        let isKnown = isName && (knowsLaterWords || !Vocabulary.isLater(word))
        if name.name.contains(where: { $0.isAssignment }) || !isKnown && arguments.first?.beginsAssignment == true {
            arguments.insert(name, at: 0)
            return call(it: "set")
        }
        if word == "store", arguments.isEmpty { return call(it: word) }
        if word == "step", arguments.first?.name == "down" { return call(it: "stepdown") }
        if let second = arguments.first, let main = Vocabulary.mainName(for: "\(word) \(second.name.lowercased())") {
            arguments.removeFirst()
            return call(it: main)
        }
        subtracts = Vocabulary.spelling(of: word) == "decr"
        if isKnown { call(it: Vocabulary.mainName(for: word) ?? word) }
        if word == "elect", arguments.count == 1, arguments[0].isNode { call(it: "timeout") }
    }

    // MARK: - Calls of clients

    private mutating func rephraseCall() {
        for index in arguments.indices.dropLast()
        where arguments[index + 1].isNode && (index > 0 || name.name == "keys") {
            guard ["on", "at", "from", "via", "through"].contains(arguments[index].name.lowercased()) else { continue }
            arguments[index] = Token("via", at: arguments[index].column)
            arguments[index + 1] = arguments[index + 1].lowercased
        }
        if name.name == "keys", ["*", "keys", "all"].contains(arguments.first?.name) { arguments.removeFirst() }
        guard name.name == "set" || name.name == "setnx", let first = arguments.first else { return }
        if let sign = first.name.firstIndex(where: { $0.isAssignment }), sign != first.name.startIndex {
            let key = String(first.text.prefix { !$0.isAssignment })
            let rest = Token(String(first.text.dropFirst(key.count)), at: first.column + key.unicodeScalars.count)
            arguments.replaceSubrange(0...0, with: [Token(key, at: first.column), rest])
        }
        guard arguments.count >= 2 else { return }
        let second = arguments[1]
        let hasOneMoreWord = arguments.count == 3 || arguments.count > 3 && arguments[3].beginsSuffix
        if second.name == "to", hasOneMoreWord {
            arguments.remove(at: 1)
        } else if second.beginsAssignment {
            let value = String(second.text.dropFirst())
            arguments.replaceSubrange(1...1, with: value.isEmpty ? [] : [Token(value, at: second.column + 1)])
        }
    }

    private mutating func negateAmount() throws(ScriptError) {
        guard let key = arguments.first else { return }
        guard arguments.count > 1, !Word.keywords.contains(arguments[1].name) else {
            return arguments.insert(Token("-1", at: key.end), at: 1)
        }
        guard let amount = Int64(arguments[1].plain), amount > .min else {
            throw ScriptError("a decrement is an integer, not '\(arguments[1].text)'", column: arguments[1].column)
        }
        arguments[1] = Token(String(-amount), at: arguments[1].column)
    }

    // MARK: - Other commands

    private mutating func rephraseOthers(isMainName: Bool) {
        // The names of rules have capital letters.
        guard name.name != "rule" else { return }
        arguments = arguments.map { $0.lowercased }
        if name.name == "partition" { return rephraseGroups() }
        arguments = arguments.flatMap { $0.parts }.filter { !Rephrasing.fillers.contains($0.name) }
        let nodes = arguments.count { $0.isNode }
        switch name.name {
        case "status": arguments = arguments.filter { $0.isNode && $0.name != "leader" }
        case "log": arguments.removeAll { $0.isNode || $0.name == "of" }
        case "pause" where arguments.isEmpty: call(it: "freeze")
        case "resume" where arguments.isEmpty: call(it: "thaw")
        case "freeze" where nodes > 0: call(it: "pause")
        case "thaw" where nodes > 0: call(it: "resume")
        // `cut 13` lacks a dash.
        case "cut" where nodes == 1 && arguments.count == 1 && !isMainName: call(it: "isolate")
        case "drop" where arguments.last?.name.hasSuffix("%") == true: call(it: "loss")
        case "heal" where ["all", "network", "partition", "links"].contains(arguments.first?.name):
            arguments.removeFirst()
        case "speed":
            arguments = arguments.map { Token($0.name.trimming("x"), at: $0.column) }
        case "cut", "heal", "hold", "release", "latency", "loss":
            arguments.removeAll { $0.name == "from" }
            if arguments.count > 2, LinkSign(arguments[1].name[...]) != nil {
                let link = Token(arguments[...2].map { $0.name }.joined(), at: arguments[0].column)
                return arguments.replaceSubrange(...2, with: [link])
            }
            if name.name == "latency", arguments.count == 1, Int(arguments[0].name) != nil {
                arguments = [Token(arguments[0].name + "ms", at: arguments[0].column)]
            }
            // In `latency 2 50`, the second number is an amount without its unit.
            let hasAmount = name.name == "latency" || name.name == "loss"
            guard nodes == 2, arguments.count > (hasAmount ? 2 : 1), arguments[0].isNode, arguments[1].isNode else {
                return
            }
            let link = Token("\(arguments[0].name)-\(arguments[1].name)", at: arguments[0].column)
            arguments.replaceSubrange(0...1, with: [link])
        default: break
        }
    }

    /// Groups end at a bar, a slash, a closing bracket or `from`. Without those, they end at a space if commas stand
    /// within them, and otherwise all nodes are one group.
    private mutating func rephraseGroups() {
        let words = arguments.filter { !Rephrasing.fillers.contains($0.name) && $0.name != "network" }
        let hasBars = words.contains { ["from", "vs"].contains($0.name) || $0.name.contains { "|/)]}".contains($0) } }
        let endsAtSpaces = !hasBars && words.contains { $0.name.dropLast().contains(",") }
        var groups: [[Token]] = [[]]
        for word in words {
            for (index, piece) in word.pieces(between: "|/)]}").enumerated() {
                if index > 0 || ["from", "vs"].contains(piece.name) { groups.append([]) }
                groups[groups.count - 1] += piece.parts.filter { !["from", "vs"].contains($0.name) }
            }
            if endsAtSpaces, !word.name.hasSuffix(",") { groups.append([]) }
        }
        guard words.isEmpty || groups.contains(where: { !$0.isEmpty }) else { return }
        arguments = groups.filter { !$0.isEmpty }.flatMap { group in
            group.map { Token($0.name + ",", at: $0.column) } + [Token("|", at: group[0].column)]
        }
    }
}

extension Token {
    fileprivate init(_ text: String, at column: Int) {
        self.init(bytes: Bytes(text.utf8), column: column, end: column + text.unicodeScalars.count, isQuoted: false)
    }

    /// Whether the word can name a node: `2`, `n2`, `node2` or `leader`.
    var isNode: Bool {
        let word = name.lowercased()
        return word == "leader" || LineParser.number(ofNode: word) != nil
    }

    fileprivate var beginsAssignment: Bool { name.first?.isAssignment == true }

    fileprivate var lowercased: Token { isQuoted ? self : Token(name.lowercased(), at: column) }

    /// The items of a list such as `2,3` or `{n1,n2}`.
    fileprivate var parts: [Token] { isQuoted ? [self] : pieces(between: ",;?()[]{}").filter { !$0.bytes.isEmpty } }

    fileprivate func pieces(between marks: String) -> [Token] {
        var start = column
        return name.split(omittingEmptySubsequences: false) { marks.contains($0) }.map { piece in
            defer { start += piece.unicodeScalars.count + 1 }
            return Token(String(piece), at: start)
        }
    }
}

extension Character {
    /// The screen writes a write as `x←1`.
    fileprivate var isAssignment: Bool { self == "=" || self == "←" }
}

extension String {
    /// The text without these marks at its ends.
    fileprivate func trimming(_ marks: String) -> String {
        var rest = drop { marks.contains($0) }
        while let last = rest.last, marks.contains(last) { rest.removeLast() }
        return String(rest)
    }
}
