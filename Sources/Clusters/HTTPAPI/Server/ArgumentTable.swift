import HTTP
import KeyValue
import NIOHTTP1

/// The arguments that a route uses. A write refuses all others, because any of them may be a condition or a safeguard. A read
/// refuses those that would change its meaning, and names the rest in its response.
struct ArgumentTable: Sendable {
    /// Arguments of etcd, Consul or Redis that this store lacks, and what to do instead.
    struct Lack: Sendable {
        /// The names in lowercase, without `_` and `-`.
        let names: Set<String>
        let advice: String
    }

    private let used: [String]
    private let lacks: [Lack]
    private let isWrite: Bool
    /// Whether the body has arguments. Otherwise it is the value, or a command.
    let readsBody: Bool

    private init(reading used: [String], lacking lacks: [Lack] = []) {
        self.used = used
        self.lacks = lacks
        isWrite = false
        readsBody = true
    }

    private init(writing used: [String], lacking lacks: [Lack] = [], readsBody: Bool = true) {
        self.used = used
        self.lacks = lacks
        isWrite = true
        self.readsBody = readsBody
    }

    static let set = ArgumentTable(writing: ["key", "value"], lacking: ofWrites)
    static let put = ArgumentTable(writing: [], lacking: ofWrites + [valueInQuery], readsBody: false)
    static let delete = ArgumentTable(writing: ["key"], lacking: ofWrites)
    static let increment = ArgumentTable(writing: ["by"], lacking: ofWrites)
    static let compareAndSet = ArgumentTable(writing: ["old", "new"], lacking: [expiry])
    static let fault = ArgumentTable(writing: [], readsBody: false)
    static let get = ArgumentTable(reading: ["key", "read"], lacking: ofReads + [severalValues])
    static let list = ArgumentTable(reading: ["prefix", "limit", "after", "read"], lacking: ofReads + [otherLists])
    static let none = ArgumentTable(reading: [])

    private static let ofWrites = [
        Lack(
            names: ["cas", "prevexist", "prevvalue", "previndex", "old", "ifmatch", "version", "revision", "nx", "xx"],
            advice: #"use POST /kv/{key}/cas with {"old": "1", "new": "2"}"#),
        Lack(
            names: ["recurse", "recursive", "prefix", "rangeend"],
            advice: "list the keys with GET /kv?prefix=P, and change each one"),
        expiry,
    ]
    private static let expiry = Lack(
        names: ["ttl", "lease", "expire", "ex", "px"], advice: "keys don't expire, so delete the key yourself")
    private static let valueInQuery = Lack(names: ["value"], advice: "send the value as the body, or use POST /set")

    private static let ofReads = [
        Lack(names: ["wait", "waitindex", "index", "watch"], advice: "follow the changes with GET /events"),
        Lack(names: ["revision", "rev"], advice: "the store keeps no old values, so leave it out"),
    ]
    private static let severalValues = Lack(
        names: ["recurse", "recursive", "keys", "prefix", "rangeend", "countonly"],
        advice: "list the keys with GET /kv?prefix=P")
    private static let otherLists = Lack(
        names: [
            "rangeend", "separator", "match", "pattern", "cursor", "offset", "count", "countonly", "sortorder",
            "sorttarget",
        ], advice: "use prefix, limit and after")

    /// Returns the names of the arguments that the route ignores.
    ///
    /// - Parameter hasKeyInPath: If so, an argument `key` isn't used.
    func ignoredNames(in arguments: Arguments, hasKeyInPath: Bool) throws(HTTPError) -> [String] {
        guard arguments.all.count <= Arguments.countMax else {
            throw HTTPError(.badRequest, "too many arguments: send at most \(Arguments.countMax)")
        }
        let known = used.filter { $0 != "key" || !hasKeyInPath }
        let unknown = arguments.all.filter { !known.contains($0.name) && $0.name != "redirect" }
        for argument in unknown {
            guard let advice = advice(about: argument, besides: known) else { continue }
            throw HTTPError(
                .badRequest, "\(Bytes(argument.name.utf8).quoted) isn't supported, and nothing was changed: \(advice)")
        }
        return unknown.map(\.name)
    }

    /// Returns what to send instead of an argument that the route doesn't use; `nil` if the argument may be ignored.
    private func advice(about argument: Arguments.Argument, besides known: [String]) -> String? {
        let name = argument.name.prefix(40).lowercased().filter { $0 != "_" && $0 != "-" }
        let lack = argument.value.isOff && !isWrite ? nil : lacks.first { $0.names.contains(name) }
        if let lack { return lack.advice }
        guard isWrite else { return nil }
        return known.isEmpty ? "leave it out" : "send only \(known.map { "'\($0)'" }.joined(separator: " and "))"
    }
}
