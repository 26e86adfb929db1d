import ClusterControl
import KeyValue
import RaftCore
import RaftEvents

// Parses each command from the text that `Command.description` prints.

extension LineParser {
    /// Parses the rest of the line as one command, where a script keeps it for later.
    mutating func laterCommand() throws(ScriptError) -> Command {
        try leniently { (parser) throws(ScriptError) in
            let word = try parser.require("a command")
            if let shorthand = try parser.shorthand(word.name) {
                throw ScriptError(
                    "'\(shorthand)' needs a line of its own: name the nodes or the speed", column: word.column)
            }
            guard let name = CommandName(rawValue: word.name) else {
                if Catalogue.allNames.contains(word.name) {
                    throw ScriptError("'\(word.text)' can't be armed or chosen: a command can", column: word.column)
                }
                throw Vocabulary.unknown(word, among: Catalogue.commandNames)
            }
            let command = try parser.command(name)
            try parser.finish()
            return command
        }
    }

    /// Parses the rest of the line after the command's name.
    mutating func command(_ name: CommandName) throws(ScriptError) -> Command {
        switch name {
        case .set, .setnx: try .client(write(ifAbsent: name == .setnx))
        case .get: try .client(call(.get(key: bytes("a key"), readMode())))
        case .del: try .client(call(.write(.delete(key: bytes("a key")))))
        case .incr: try .client(call(.write(.increment(key: bytes("a key"), by: amount()))))
        case .cas: try .client(call(.write(compareAndSet())))
        case .keys: try .client(call(.keys(prefix: prefix(), readMode())))
        case .load: try .load(takes("off") ? nil : load())
        case .kill: try .nodes(.kill, nodeReferences())
        case .power: try .nodes(.power, nodeReferences())
        case .wipe: try .nodes(.wipe, nodeReferences())
        case .revive: try .nodes(.revive, nodeReferences())
        case .salvage: try .nodes(.salvage, [nodeReference()])
        case .pause: try .nodes(.pause, nodeReferences())
        case .resume: try .nodes(.resume, nodeReferences())
        case .timeout: try .nodes(.timeout, [nodeReference()])
        case .transfer: try .transfer(nodeReference())
        case .add, .remove: try members(name)
        case .snapshot: try .nodes(.snapshot, nodeReferences())
        case .holdTimer: try .nodes(.holdTimer, nodeReferences())
        case .freeTimer: try .nodes(.freeTimer, next == nil ? [] : nodeReferences())
        case .noop: try .noop(nodeReference(), count: next == nil ? 1 : count("a number of entries", in: 1...1_000))
        case .timer: try .timer(nodeReference(), waitingTime("a time"))
        case .align: try .align(nodeReferences())
        case .disk: try .disk(nodeReference(), diskCondition())
        case .cut: try .links(.cut, linkReferences(isNeeded: true))
        case .heal: try .links(.heal, linkReferences(isNeeded: false))
        case .partition: try .partition(groups())
        case .isolate: try .isolate(nodeReference())
        case .latency: try latency()
        case .loss: try loss()
        case .hold: try .links(.hold, linkReferences(isNeeded: true))
        case .release: try .links(.release, linkReferences(isNeeded: false))
        case .deliver: try .messages(.deliver, messageReference())
        case .drop: try .messages(.drop, messageReference())
        case .duplicate: try .messages(.duplicate, messageReference())
        case .freeze: .freeze
        case .thaw: .thaw
        case .step: try .step(next == nil ? 1 : count("a count of steps", in: Command.steps))
        case .speed: try .speed(rate())
        case .rule: try .rule(rule(), isOn: onOff())
        case .option: try .option(option())
        case .undo: .undo
        case .reset: .reset
        case .chaos: try .chaos(isOn: onOff())
        case .compact: try .compact(next == nil ? nil : number("a revision"))
        case .defragment: try .defragment(nodeReference())
        }
    }

    /// `add 4 5`, `remove 2`, or both: `add 4 remove 1`.
    private mutating func members(_ first: CommandName) throws(ScriptError) -> Command {
        var added: [NodeID] = []
        var removed: [NodeReference] = []
        var name = first
        while true {
            let start = column
            repeat {
                if name == .add { added.append(try newNode()) } else { removed.append(try nodeReference()) }
            } while next != nil && next?.text != "add" && next?.text != "remove"
            guard Set(added).count == added.count, Set(removed).count == removed.count else {
                throw ScriptError("a node is named twice", column: start)
            }
            guard next != nil else { return .members(adding: added, removing: removed) }
            name = try require("add or remove").text == "add" ? .add : .remove
        }
    }

    /// Reads the number of a node that needn't exist yet.
    private mutating func newNode() throws(ScriptError) -> NodeID {
        let token = try require("the new node's number" + (nodes.map { ", like \($0 + 1)," } ?? ""))
        let digits = token.text.hasPrefix("n") ? token.text.dropFirst() : token.text[...]
        // Node processes may have higher numbers than the nodes that a dashboard can start.
        let highest = max(CommandPlanner.nodesMax, nodes ?? 63)
        guard let number = Int(digits), (1...highest).contains(number) else {
            throw ScriptError(
                "a new node is a number from 1 to \(highest), not '\(token.text)'", column: token.column
            )
        }
        return NodeID(number)
    }

    // MARK: - Rules and options

    private mutating func rule() throws(ScriptError) -> Rule {
        let token = try require("a rule")
        guard let rule = Rule(name: token.text) else {
            throw ScriptError(
                "unknown rule '\(token.text)'" + Spelling.hint(for: token.text, among: Rule.allCases.map { $0.name }),
                column: token.column)
        }
        return rule
    }

    private mutating func onOff() throws(ScriptError) -> Bool {
        let token = try require("on or off")
        guard ["on", "off"].contains(token.text) else {
            throw ScriptError("use on or off, not '\(token.text)'", column: token.column)
        }
        return token.text == "on"
    }

    private mutating func option() throws(ScriptError) -> OptionChange {
        let token = try require("an option")
        guard let name = OptionName(rawValue: token.text) else {
            throw ScriptError(
                "unknown option '\(token.text)': use one of \(OptionName.allCases.map { $0.rawValue }.joined(separator: ", "))",
                column: token.column)
        }
        switch name {
        case .prevote: return .preVote(try onOff())
        case .checkquorum: return .checkQuorum(try onOff())
        case .noop: return .noop(try onOff())
        case .lease: return .lease(try onOff())
        case .stayCandidate: return .stayCandidate(try onOff())
        case .backByOne: return .backByOne(try onOff())
        case .electionTimeout: return .electionTimeout(try timer("an election timeout"))
        case .heartbeat:
            let column = column
            let range = try timer("a heartbeat")
            guard range.lowerBound == range.upperBound else {
                throw ScriptError("a heartbeat is one duration like 50ms", column: column)
            }
            return .heartbeat(range.lowerBound)
        case .snapshotEvery: return .snapshotEvery(takes("off") ? nil : try count("a number of entries", from: 1))
        case .entriesPerMessage:
            return .entriesPerMessage(takes("off") ? nil : try count("a number of entries", in: 1...1_000))
        case .snapshotTrailing: return .snapshotTrailing(try count("a number of entries", from: 0))
        }
    }

    /// `1000/s`, or `1000/s 32` for 32 clients.
    private mutating func load() throws(ScriptError) -> Load {
        let token = try require("a rate like 1000/s")
        guard token.text.hasSuffix("/s"), let rate = Int(token.text.dropLast(2)), Load.rates.contains(rate) else {
            throw ScriptError(
                "a load is off, or a rate from \(Load.rates.lowerBound)/s to \(Load.rates.upperBound)/s, not '\(token.text)'",
                column: token.column)
        }
        return Load(
            rate: rate,
            clients: next == nil ? Load.defaultClients : try count("a count of clients", in: Load.clientCounts))
    }

    private mutating func count(_ what: String, from least: Int) throws(ScriptError) -> Int {
        try value(what, "a whole number from \(least)") { (least...1_000_000_000).number($0) }
    }

    private mutating func timer(_ what: String) throws(ScriptError) -> ClosedRange<Interval> {
        let column = column
        let range = try durations(what)
        guard Command.timers.contains(range.lowerBound), Command.timers.contains(range.upperBound) else {
            throw ScriptError("\(what) is between 1ms and 60s", column: column)
        }
        return range
    }

    private mutating func diskCondition() throws(ScriptError) -> DiskCondition {
        let conditions = DiskCondition.allCases.map { $0.rawValue }.joined(separator: ", ")
        return try value("a disk's condition", "one of \(conditions)") { DiskCondition(rawValue: $0) }
    }

    // MARK: - Messages

    /// `#17`, `1>3` for the oldest message of a link, `1>3 2` for the two oldest, or `1>3 last` for the
    /// newest.
    private mutating func messageReference() throws(ScriptError) -> MessageReference {
        guard let token = next else {
            throw ScriptError("a link like 1>3, or a message like #17, is missing", column: column)
        }
        if !token.isQuoted, token.text.hasPrefix("#") {
            _ = take()
            guard let number = UInt64(token.text.dropFirst()) else {
                throw ScriptError("a message is written #17, not '\(token.text)'", column: token.column)
            }
            return .numbered(number)
        }
        let link = try linkReference()
        if next?.text == "last" {
            _ = take()
            return .newest(link)
        }
        return .oldest(link, count: next == nil ? 1 : try count("a count of messages", in: 1...100_000))
    }

    // MARK: - Nodes and links

    mutating func nodeReference() throws(ScriptError) -> NodeReference {
        let token = try require("a node, like 2 or leader,")
        return try nodeReference(token.text, column: token.column)
    }

    private func nodeReference(_ text: String, column: Int) throws(ScriptError) -> NodeReference {
        text == "leader" ? .leader : .node(try node(text, column: column))
    }

    private mutating func nodeReferences() throws(ScriptError) -> [NodeReference] {
        var references = [try nodeReference()]
        while next != nil { references.append(try nodeReference()) }
        return references
    }

    private mutating func linkReferences(isNeeded: Bool) throws(ScriptError) -> [LinkReference] {
        var references: [LinkReference] = []
        while next != nil { references.append(try linkReference()) }
        if isNeeded, references.isEmpty { throw ScriptError("a link like 1-3 or 1>3 is missing", column: column) }
        return references
    }

    /// Reads a link if the next word looks like one.
    private mutating func linkReferenceIfAny() throws(ScriptError) -> [LinkReference] {
        guard let next, !next.isQuoted, next.text.contains(where: LinkSign.isPart) else { return [] }
        return [try linkReference()]
    }

    private mutating func linkReference() throws(ScriptError) -> LinkReference {
        let token = try require("a link")
        let first = String(token.text.prefix { !LinkSign.isPart($0) })
        let signText = token.text.dropFirst(first.count).prefix(while: LinkSign.isPart)
        guard let sign = LinkSign(signText) else {
            let advice =
                token.isNode && token.text.count <= 2 && next == nil ? "; isolate cuts all links of a node" : ""
            throw ScriptError(
                "a link is written 1-3, or 1>3 for one way, not '\(token.text)'" + advice, column: token.column)
        }
        let offset = first.count + signText.count
        let left = try nodeReference(first, column: token.column)
        let right = try nodeReference(String(token.text.dropFirst(offset)), column: token.column + offset)
        guard left != right else { throw ScriptError("a link has two different ends", column: token.column) }
        return sign.link(left, right)
    }

    /// Reads a node if a single amount follows it. A number alone is the amount itself.
    private mutating func nodeBeforeAmount() throws(ScriptError) -> NodeReference? {
        guard wordsLeft == 2, let next, next.isNode || node(named: next.text) != nil else { return nil }
        return try nodeReference()
    }

    private mutating func latency() throws(ScriptError) -> Command {
        let node = try nodeBeforeAmount()
        let links = try node == nil ? linkReferenceIfAny() : []
        let start = column
        let range = try durations("a latency")
        guard range.upperBound <= Command.latencyMax else {
            throw ScriptError("a latency is at most \(DurationText.text(of: Command.latencyMax))", column: start)
        }
        return node.map { .latency($0, range) } ?? .links(.latency(range), links)
    }

    private mutating func loss() throws(ScriptError) -> Command {
        if let node = try nodeBeforeAmount() { return .loss(node, try percentage("a loss")) }
        let links = try linkReferenceIfAny()
        return .links(.loss(try percentage("a loss")), links)
    }

    /// `1,2 | 3,4,5`.
    private mutating func groups() throws(ScriptError) -> [[NodeReference]] {
        let start = column
        var groups: [[NodeReference]] = [[]]
        var isListOpen = false
        while let token = take() {
            if !token.isQuoted, token.text == "|" {
                groups.append([])
                isListOpen = true
                continue
            }
            // A list may have blanks after its commas. After a word without a comma, `|` must begin the next group.
            guard isListOpen || groups.last?.isEmpty == true || token.text.hasPrefix(",") else {
                throw ScriptError("a | is missing between two groups", column: token.column)
            }
            isListOpen = token.text.hasSuffix(",")
            var column = token.column
            for part in token.text.split(separator: ",", omittingEmptySubsequences: false) {
                if !part.isEmpty { groups[groups.count - 1].append(try nodeReference(String(part), column: column)) }
                column += part.count + 1
            }
        }
        groups.removeAll { $0.isEmpty }
        guard !groups.isEmpty else { throw ScriptError("groups like 1,2 | 3,4,5 are missing", column: start) }
        let all = groups.flatMap { $0 }
        guard Set(all).count == all.count else {
            throw ScriptError("a node is in two groups", column: start)
        }
        return groups
    }
}

/// The name of an option of the protocol.
enum OptionName: String, CaseIterable {
    case prevote, checkquorum, noop, lease
    case stayCandidate = "stay-candidate"
    case backByOne = "back-by-one"
    case electionTimeout = "election-timeout"
    case heartbeat
    case snapshotEvery = "snapshot-every"
    case snapshotTrailing = "snapshot-trailing"
    case entriesPerMessage = "entries-per-message"
}
