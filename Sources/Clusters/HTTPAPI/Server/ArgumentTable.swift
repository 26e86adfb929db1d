import HTTP
import KeyValue
import NIOHTTP1

/// The arguments that a route uses, and those that it refuses. All others are ignored, and named in the response.
struct ArgumentTable: Sendable {
    /// Arguments of etcd, Consul or Redis that would change the meaning of a request, and that this store lacks.
    struct Refusal: Sendable {
        /// The names in lowercase, without `_` and `-`.
        let names: Set<String>
        let advice: String
        /// Whether the values `0` and `false` have a meaning, too, as in `cas=0` and `prevExist=false`.
        var countsWhenOff = false
    }

    private let used: [String]
    private let refusals: [Refusal]
    /// Whether the body has arguments. Otherwise it is the value, or a command.
    let readsBody: Bool

    private init(_ used: [String], refusing refusals: [Refusal] = [], readsBody: Bool = true) {
        self.used = used + ["redirect"]
        self.refusals = refusals
        self.readsBody = readsBody
    }

    static let set = ArgumentTable(["key", "value"], refusing: ofWrites)
    static let put = ArgumentTable([], refusing: ofWrites + [valueInQuery], readsBody: false)
    static let delete = ArgumentTable(["key"], refusing: ofWrites + [valueOfDeletion])
    static let increment = ArgumentTable(["by"], refusing: ofWrites + [otherAmount])
    static let compareAndSet = ArgumentTable(["old", "new"], refusing: ofWrites)
    static let get = ArgumentTable(["key", "read"], refusing: ofReads + [severalValues])
    static let list = ArgumentTable(["prefix", "limit", "after", "read"], refusing: ofReads + [otherLists])
    static let fault = ArgumentTable([], readsBody: false)
    static let none = ArgumentTable([])

    private static let ofWrites = [
        Refusal(
            names: [
                "cas", "prevexist", "prevvalue", "previndex", "acquire", "release", "old", "compare", "ifeq", "ifne",
            ],
            advice: #"use POST /kv/{key}/cas with {"old": "1", "new": "2"}"#, countsWhenOff: true),
        Refusal(names: ["nx", "xx"], advice: "use POST /kv/{key}/cas for a key that exists"),
        Refusal(
            names: ["ttl", "lease", "expire", "ex", "px", "exat", "pxat", "refresh"],
            advice: "keys don't expire, so delete the key yourself"),
        Refusal(
            names: ["recurse", "recursive", "dir", "prefix", "rangeend"],
            advice: "list the keys with GET /kv?prefix=P, and change each one"),
        Refusal(names: ["prevkv", "get", "ignorevalue"], advice: "read the key, and then use POST /kv/{key}/cas"),
        Refusal(names: ["flags"], advice: "put the flags into the value"),
    ]
    private static let valueInQuery = Refusal(
        names: ["value"], advice: "send the value as the body, or use POST /set", countsWhenOff: true)
    private static let valueOfDeletion = Refusal(
        names: ["version", "revision", "modrevision"], advice: "a deletion has no condition, so leave it out")
    private static let otherAmount = Refusal(
        names: ["increment", "decrement", "amount", "delta"], advice: "use ?by=1", countsWhenOff: true)

    private static let ofReads = [
        Refusal(names: ["wait", "waitindex", "index", "watch"], advice: "follow the changes with GET /events"),
        Refusal(names: ["revision", "rev"], advice: "the store keeps no old values, so leave it out"),
    ]
    private static let severalValues = Refusal(
        names: ["recurse", "recursive", "keys", "prefix", "rangeend", "countonly"],
        advice: "list the keys with GET /kv?prefix=P")
    private static let otherLists = Refusal(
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
        var ignored: [String] = []
        for argument in arguments.all where !used.contains(argument.name) || hasKeyInPath && argument.name == "key" {
            let name = argument.name.prefix(20).lowercased().filter { $0 != "_" && $0 != "-" }
            if let refusal = refusals.first(where: { $0.names.contains(name) }),
                refusal.countsWhenOff || !argument.value.isOff
            {
                throw HTTPError(
                    .badRequest,
                    "\(Bytes(argument.name.utf8).quoted) isn't supported, and nothing was changed: \(refusal.advice)")
            }
            ignored.append(argument.name)
        }
        return ignored
    }
}
