import KeyValue
import RaftCore

// Commands as text, which is their stored form. The module `Script` parses it.

extension Command: CustomStringConvertible {
    package var description: String { text { $0.description } }

    /// Returns the command's text, with these words for the nodes that it lists. Links and groups keep their numbers.
    package func text(naming word: (NodeReference) -> String) -> String {
        if case .client(let command) = self { return command.description }
        let (name, arguments) = words(naming: word)
        return ([name.rawValue] + arguments).joined(separator: " ")
    }

    /// The name that the command's text begins with.
    package var name: CommandName { words { _ in "" }.name }

    /// Returns the words of the command's text. A client's command has only its name here.
    private func words(naming word: (NodeReference) -> String) -> (name: CommandName, arguments: [String]) {
        switch self {
        case .client(let command): (command.request.name, [])
        case .nodes(let action, let nodes): (CommandName(action), nodes.map(word))
        case .links(.cut, let links): (.cut, links.map { $0.description })
        case .links(.heal, let links): (.heal, links.map { $0.description })
        case .links(.hold, let links): (.hold, links.map { $0.description })
        case .links(.release, let links): (.release, links.map { $0.description })
        case .links(.latency(let range), let links):
            (.latency, links.map { $0.description } + [DurationText.text(of: range)])
        case .links(.loss(let share), let links): (.loss, links.map { $0.description } + [PercentText.text(of: share)])
        case .latency(let node, let range): (.latency, [word(node), DurationText.text(of: range)])
        case .loss(let node, let share): (.loss, [word(node), PercentText.text(of: share)])
        case .partition(let groups):
            (.partition, [groups.map { $0.map { $0.description }.joined(separator: ",") }.joined(separator: " | ")])
        case .isolate(let node): (.isolate, [word(node)])
        case .messages(let action, let messages): (CommandName(action), ["\(messages)"])
        case .members([], let removed): (.remove, removed.map(word))
        case .members(let added, let removed):
            (
                .add,
                added.map { word(.node($0)) } + (removed.isEmpty ? [] : ["remove"] + removed.map(word))
            )
        case .transfer(let node): (.transfer, [word(node)])
        case .compact(let revision): (.compact, revision.map { ["\($0)"] } ?? [])
        case .defragment(let node): (.defragment, [word(node)])
        case .noop(let node, let count): (.noop, [word(node)] + (count == 1 ? [] : ["\(count)"]))
        case .timer(let node, let delay): (.timer, [word(node), DurationText.text(of: delay)])
        case .align(let nodes): (.align, nodes.map(word))
        case .disk(let node, let condition): (.disk, [word(node), condition.rawValue])
        case .rule(let rule, let isOn): (.rule, [rule.name, OnOff.text(of: isOn)])
        case .option(let change): (.option, ["\(change)"])
        case .freeze: (.freeze, [])
        case .thaw: (.thaw, [])
        case .step(let count): (.step, count == 1 ? [] : ["\(count)"])
        case .speed(let rate): (.speed, [RateText.text(of: rate)])
        case .load(nil): (.load, ["off"])
        case .load(let load?):
            (.load, ["\(load.rate)/s"] + (load.clients == Load.defaultClients ? [] : ["\(load.clients)"]))
        case .undo: (.undo, [])
        case .reset: (.reset, [])
        case .chaos(let isOn): (.chaos, [OnOff.text(of: isOn)])
        }
    }
}

extension Request {
    fileprivate var name: CommandName {
        switch self {
        case .write(.set): .set
        case .write(.setIfAbsent): .setnx
        case .write(.delete): .del
        case .write(.increment): .incr
        case .write(.compareAndSet): .cas
        case .get: .get
        case .keys: .keys
        }
    }
}

extension CommandName {
    /// The name that is spelled like this action.
    fileprivate init(_ action: some RawRepresentable<String>) {
        guard let name = CommandName(rawValue: action.rawValue) else {
            preconditionFailure("\(action.rawValue) is missing in CommandName")
        }
        self = name
    }
}

extension ClientCommand: CustomStringConvertible {
    package var description: String {
        var words: [String]
        switch request {
        case .write(let operation): words = [operation.description]
        case .get(let key, let mode): words = ["get", Word.quoted(key)] + Self.words(of: mode)
        case .keys(let prefix, let mode, _): words = [Request.keys(prefix: prefix, mode).line]
        }
        if let via { words += ["via", via.description] }
        if client != ClientCommand.defaultClient { words += ["as", Word.quoted(Array(client.utf8))] }
        if isRetry { words.append("retry") }
        if isBackground { words.append("&") }
        return words.joined(separator: " ")
    }

    private static func words(of mode: ReadMode) -> [String] { mode == .readindex ? [] : [mode.rawValue] }
}

extension NodeReference: CustomStringConvertible {
    /// `3` or `leader`.
    package var description: String {
        switch self {
        case .node(let node): String(node.rawValue)
        case .leader: "leader"
        }
    }
}

extension LinkReference: CustomStringConvertible {
    /// `1-3` both ways, `1>3` one way.
    package var description: String { "\(from)\(isBothWays ? "-" : ">")\(to)" }
}

extension MessageReference: CustomStringConvertible {
    /// `#17`, `1>3` for the oldest message of a link, `1>3 2` for the two oldest, or `1>3 last` for the newest.
    package var description: String {
        switch self {
        case .numbered(let number): "#\(number)"
        case .oldest(let link, 1): "\(link)"
        case .oldest(let link, let count): "\(link) \(count)"
        case .newest(let link): "\(link) last"
        }
    }
}

extension OptionChange: CustomStringConvertible {
    /// `prevote off`, `election-timeout 150ms..300ms`.
    package var description: String {
        switch self {
        case .preVote(let isOn): "prevote \(OnOff.text(of: isOn))"
        case .checkQuorum(let isOn): "checkquorum \(OnOff.text(of: isOn))"
        case .noop(let isOn): "noop \(OnOff.text(of: isOn))"
        case .lease(let isOn): "lease \(OnOff.text(of: isOn))"
        case .stayCandidate(let isOn): "stay-candidate \(OnOff.text(of: isOn))"
        case .backByOne(let isOn): "back-by-one \(OnOff.text(of: isOn))"
        case .electionTimeout(let range): "election-timeout \(DurationText.text(of: range))"
        case .heartbeat(let interval): "heartbeat \(DurationText.text(of: interval))"
        case .snapshotEvery(let count): "snapshot-every \(count.map { "\($0)" } ?? "off")"
        case .snapshotTrailing(let count): "snapshot-trailing \(count)"
        case .entriesPerMessage(let count): "entries-per-message \(count.map { "\($0)" } ?? "off")"
        }
    }
}

package enum OnOff {
    /// `on` or `off`.
    package static func text(of isOn: Bool) -> String { isOn ? "on" : "off" }
}

/// Formats durations.
package enum DurationText {
    /// `50ms`, `2s`, `10us`: the largest unit that is exact.
    package static func text(of length: Interval) -> String {
        let nanoseconds = length.nanoseconds
        for (unit, name) in [(1_000_000_000, "s"), (1_000_000, "ms"), (1_000, "us")] as [(Int64, String)]
        where nanoseconds % unit == 0 && (nanoseconds != 0 || name == "ms") {
            return "\(nanoseconds / unit)\(name)"
        }
        return "\(nanoseconds)ns"
    }

    /// `10ms..30ms`, or `20ms` if both ends are equal.
    package static func text(of range: ClosedRange<Interval>) -> String {
        range.lowerBound == range.upperBound
            ? text(of: range.lowerBound) : "\(text(of: range.lowerBound))..\(text(of: range.upperBound))"
    }
}

/// Formats fractions as percentages.
package enum PercentText {
    /// `20%`, `0.5%`.
    package static func text(of share: Double) -> String {
        RateText.plain((share * 1_000_000).rounded() / 10_000) + "%"
    }
}
