import KeyValue
import RaftEvents

// Parses the requests of clients, and the words that may follow them.

extension LineParser {
    /// Parses what follows `set` or `setnx`.
    mutating func write(ifAbsent: Bool) throws(ScriptError) -> ClientCommand {
        guard knowsLaterWords || !ifAbsent else { throw ScriptError("unknown command 'setnx'", column: 1) }
        let key = try require("a key")
        let words = rest
        let isOneWord = words.count == 1 || words.count > 1 && words[1].beginsSuffix
        guard isOneWord, !words[0].hasStrayQuote else { throw errorInValue(of: key, ifAbsent: ifAbsent) }
        return try call(.set(key.bytes, to: bytes("a value"), ifAbsent: ifAbsent))
    }

    mutating func compareAndSet() throws(ScriptError) -> Operation {
        try .compareAndSet(key: bytes("a key"), old: bytes("the old value"), new: bytes("the new value"))
    }

    /// Parses the words after a client's request.
    mutating func call(_ request: Request) throws(ScriptError) -> ClientCommand {
        var command = ClientCommand(request)
        while let next {
            if takes("via") {
                command.via = try nodeReference()
            } else if takes("as") {
                command.client = try clientName()
            } else if takes("retry") {
                if command.request.isRead { throw ScriptError("only a write can be retried", column: next.column) }
                command.isRetry = true
            } else if takes("&") {
                command.isBackground = true
            } else if next.isNX, knowsLaterWords, let conditional = request.ifAbsent {
                _ = take()
                command.request = conditional
            } else {
                let advice =
                    if case .write(.delete) = request { "del takes one key, and then" } else { "use" }
                let option = request.ifAbsent == nil ? nil : unsupportedOption(hasValue: true)
                throw option
                    ?? ScriptError(
                        "unexpected '\(next.text)': \(advice) via N, as NAME, retry or &", column: next.column)
            }
        }
        return command
    }

    mutating func prefix() throws(ScriptError) -> Bytes {
        guard let next, next.isQuoted || !Word.keywords.contains(next.text) && ReadMode(rawValue: next.text) == nil
        else { return [] }
        return try bytes("a prefix")
    }

    mutating func amount() throws(ScriptError) -> Int64 {
        guard let next, next.isQuoted || !Word.keywords.contains(next.text) else { return 1 }
        return try value("an increment", "an integer") { Int64($0) }
    }

    mutating func readMode() throws(ScriptError) -> ReadMode {
        guard let token = next, !token.isQuoted, !Word.keywords.contains(token.text) else { return .readindex }
        do { return try choice("read mode") } catch {
            throw ScriptError(error.message + ", or quote a key with spaces", column: error.column)
        }
    }

    private mutating func clientName() throws(ScriptError) -> String {
        let column = column
        let name = try text("a client's name")
        guard !name.isEmpty, name.utf8.count <= 32 else {
            throw ScriptError("a client's name has 1 to 32 bytes", column: column)
        }
        // `~` separates a client's name from the suffix of its later sessions.
        guard !name.contains("~") else { throw ScriptError("a client's name has no ~", column: column) }
        return name
    }
}

extension Token {
    /// True for the option with which `set` writes only to an absent key. It is an option only after the value.
    var isNX: Bool { name.lowercased() == "nx" }

    /// True for a word that can follow a value.
    var beginsSuffix: Bool { isNX || Word.keywords.contains(name) }
}

extension Request {
    static func set(_ key: Bytes, to value: Bytes, ifAbsent: Bool) -> Request {
        .write(ifAbsent ? .setIfAbsent(key: key, value: value) : .set(key: key, value: value))
    }

    /// The request with the option `nx`; `nil` if it has no such option.
    fileprivate var ifAbsent: Request? {
        switch self {
        case .write(.set(let key, let value)), .write(.setIfAbsent(let key, let value)):
            .write(.setIfAbsent(key: key, value: value))
        default: nil
        }
    }
}
