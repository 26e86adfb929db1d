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
        /// Words that mark further names, such as `if` in `if_version` and `putIfAbsent`.
        var words: Set<String> = []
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
                "cas", "prevexist", "prevvalue", "previndex", "acquire", "release", "oldvalue", "ifeq", "ifne",
                "ifmatch", "ifexists", "ifnotexists", "version", "revision", "rev", "modrevision", "createrevision",
                "modifyindex", "etag", "resourceversion", "currentvalue", "oldval", "ifabsent", "expectedversion",
                "expectedvalue",
            ],
            advice: #"use POST /kv/{key}/cas with {"old": "1", "new": "2"}"#, countsWhenOff: true,
            words: [
                "if", "unless", "exists", "old", "prev", "previous", "expect", "expected", "compare", "condition",
                "precondition",
            ]),
        Refusal(
            names: ["nx", "xx", "setnx", "createonly", "onlyif", "mustexist", "nooverwrite"],
            advice: "use POST /kv/{key}/cas for a key that exists"),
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
        names: ["value"], advice: "a deletion has no condition, so leave it out")
    private static let otherAmount = Refusal(
        names: ["increment", "decrement", "amount", "delta"], advice: "use ?by=1", countsWhenOff: true)
    /// Names that are taken for the amount of an increment that lacks `by`.
    private static let amountsWithoutBy: Set = [
        "value", "val", "n", "num", "number", "count", "step", "add", "sub", "subtract", "inc", "incr", "incrby",
        "incrementby", "dec", "decr", "decrby", "decrementby", "diff", "offset", "amt", "qty", "quantity", "plus",
        "minus",
    ]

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
        let lacksAmount = used.contains("by") && !arguments.all.contains { $0.name == "by" }
        var ignored: [String] = []
        for argument in arguments.all where !used.contains(argument.name) || hasKeyInPath && argument.name == "key" {
            if let advice = advice(about: argument, lacksAmount: lacksAmount) {
                throw HTTPError(
                    .badRequest,
                    "\(Bytes(argument.name.utf8).quoted) isn't supported, and nothing was changed: \(advice)")
            }
            ignored.append(argument.name)
        }
        return ignored
    }

    /// Returns what to send instead of an argument that the route doesn't use; `nil` if the argument may be ignored.
    private func advice(about argument: Arguments.Argument, lacksAmount: Bool) -> String? {
        let start = argument.name.prefix(40)
        let name = start.lowercased().filter { $0 != "_" && $0 != "-" }
        let words = ArgumentTable.words(in: start)
        // A bare number, as in `curl -d -3`, arrives as a name.
        let isNumber = start.drop { "+- ".contains($0) }.first?.isNumber == true
        if lacksAmount, isNumber || words.first == "by" || ArgumentTable.amountsWithoutBy.contains(name) {
            return "name the amount 'by', as in ?by=-3"
        }
        if name == "overwrite", argument.value.isOff {
            return refusals.first { $0.names.contains("nooverwrite") }?.advice
        }
        let refusal = refusals.first { $0.names.contains(name) } ?? refusals.first { !$0.words.isDisjoint(with: words) }
        return refusal.flatMap { $0.countsWhenOff || !argument.value.isOff ? $0.advice : nil }
    }

    /// Splits a name such as `only_if` or `onlyIf` into lowercase words.
    private static func words(in name: Substring) -> [String] {
        let spaced = zip(" " + name, name).map { $0.isLowercase && $1.isUppercase ? " \($1)" : String($1) }
        return spaced.joined().lowercased().split { !$0.isLetter }.map(String.init)
    }
}
