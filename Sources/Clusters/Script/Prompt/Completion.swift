import ClusterControl
import KeyValue
import RaftCore
import RaftEvents

/// The possible completions of the word before the cursor.
package struct Completion: Hashable, Sendable {
    /// The part of the word that is typed already.
    package let typed: String
    /// The possible words, in the order in which they are offered.
    package let candidates: [String]

    /// Completes the last word of `head`, the text before the cursor.
    package init(of head: String, in clusterState: ClusterState) {
        let words = head.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
        typed = words.last ?? ""
        let before = words.dropLast().filter { !$0.isEmpty }
        let prefix = typed
        let name = before.count == 1 ? CommandName(rawValue: Vocabulary.name(of: before[0])) : nil
        guard name?.capability.isCall != true || name == .keys else {
            let keys = Completion.keys(beginningWith: prefix, in: clusterState)
            candidates = keys == [prefix] ? [] : keys
            return
        }
        candidates = Completion.choices(after: before, in: clusterState).filter { $0.hasPrefix(prefix) && $0 != prefix }
    }

    private static func choices(after words: [String], in clusterState: ClusterState) -> [String] {
        guard let first = words.first.map({ Vocabulary.name(of: $0) }) else { return Catalogue.promptNames }
        if let name = CommandName(rawValue: first) { return arguments(of: name, after: words, in: clusterState) }
        return switch (first, words.count) {
        case ("help", 1): Catalogue.allNames
        case ("display", 1): Lens.Name.allCases.map { $0.rawValue }
        case ("display", 2) where words[1] == "view" || words[1] == "checks": clusterState.nodes.map(number)
        case ("nodes", 1): ["3", "5"]
        case ("expect", 1): Catalogue.conditionNames
        case ("expect", _): clusterState.nodes.map(number) + (words.count == 2 || words.last == "on" ? ["any"] : [])
        default: []
        }
    }

    private static func arguments(
        of name: CommandName, after words: [String], in clusterState: ClusterState
    ) -> [String] {
        let nodes = clusterState.nodes.map(number)
        let others = nodes.filter { !words.contains($0) }
        let isFirst = words.count == 1
        switch name {
        case .set, .setnx, .incr, .cas, .del, .keys: return suffixes(after: words, nodes)
        case .get:
            let modes = words.count == 2 ? ReadMode.allCases.map { $0.rawValue } : []
            return modes + suffixes(after: words, nodes)
        case .kill, .power, .wipe, .pause, .snapshot:
            let running = clusterState.nodes.filter { $0.isRunning }.map(number)
            return running.filter(others.contains) + (words.contains("leader") ? [] : ["leader"])
        case .revive, .salvage: return clusterState.nodes.filter { !$0.isRunning }.map(number)
        case .resume: return clusterState.nodes.filter { $0.isPaused }.map(number)
        case .holdTimer, .align, .freeTimer: return others
        case .disk: return isFirst ? nodes + ["leader"] : DiskCondition.allCases.map { $0.rawValue }
        case .rule: return isFirst ? Rule.allCases.map { $0.name } : words.count == 2 ? ["on", "off"] : []
        case .option: return options(after: words)
        case .deliver, .drop, .duplicate:
            return isFirst ? clusterState.inFlight.all.map { "#\($0.sent.number)" } + links(nodes) : []
        case .release: return links(in: clusterState, where: { $0.isHeld })
        case .add:
            let next = clusterState.highestNodeNumber + 1
            return (next <= CommandPlanner.nodesMax ? ["\(next)"] : [])
                + clusterState.nodes.filter { $0.isOutside }.map(number)
        case .remove: return others + ["leader"]
        case .transfer: return isFirst ? clusterState.nodes.filter { $0.role != .leader }.map(number) : []
        case .timer, .noop: return isFirst ? nodes : []
        case .timeout, .isolate: return isFirst ? nodes + ["leader"] : []
        case .cut, .hold: return links(nodes)
        case .heal: return links(in: clusterState, where: { $0.isCut })
        case .latency: return ["0", "10ms..30ms", "100ms"] + (isFirst ? links(nodes) : [])
        case .loss: return ["0%", "20%"] + (isFirst ? links(nodes) : [])
        case .chaos: return isFirst ? ["on", "off"] : []
        case .speed: return isFirst ? ["auto", "1/100", "1/10", "1/3", "1", "4"] : []
        case .partition: return nodes + ["|"]
        case .load, .freeze, .thaw, .step, .undo, .reset, .compact, .defragment: return []
        }
    }

    private static func number(_ node: NodeState) -> String { String(node.id.rawValue) }

    private static func options(after words: [String]) -> [String] {
        guard words.count > 1 else { return OptionName.allCases.map({ $0.rawValue }) }
        guard words.count == 2, let name = OptionName(rawValue: words[1]) else { return [] }
        return switch name {
        case .prevote, .checkquorum, .noop, .lease, .stayCandidate, .backByOne: ["on", "off"]
        case .electionTimeout: ["150ms..300ms"]
        case .heartbeat: ["50ms"]
        case .snapshotEvery: ["off", "10", "10000"]
        case .snapshotTrailing: ["0", "1000"]
        case .entriesPerMessage: ["1", "off"]
        }
    }

    /// Returns the matching keys of the store that is furthest ahead, as they are typed.
    private static func keys(beginningWith typed: String, in clusterState: ClusterState) -> [String] {
        let prefix = Bytes(typed.drop { $0 == "\"" || $0 == "'" }.utf8)
        let known = clusterState.nodes.max { $0.applied < $1.applied }?.store.someKeys ?? []
        let keys = (known.isEmpty ? clusterState.clientStore?.someKeys ?? [] : known).filter { $0.starts(with: prefix) }
            .sorted { $0.lexicographicallyPrecedes($1) }
        // With the last key, the common prefix is that of all keys.
        return (keys.prefix(63) + keys.dropFirst(63).suffix(1)).map { Word.quoted($0) }
    }

    private static func suffixes(after words: [String], _ nodes: [String]) -> [String] {
        switch words.last {
        case "via": nodes + ["leader"]
        case "as": ["c1", "c2"]
        default: ["via", "as", "retry", "&"].filter { !words.contains($0) }
        }
    }

    private static func links(in clusterState: ClusterState, where isIncluded: (LinkState) -> Bool) -> [String] {
        clusterState.links.values.filter(isIncluded).map { "\($0.from.rawValue)>\($0.to.rawValue)" }.sorted()
    }

    private static func links(_ nodes: [String]) -> [String] {
        nodes.flatMap { from in nodes.filter { $0 > from }.map { "\(from)-\($0)" } }
            + nodes.flatMap { from in nodes.filter { $0 != from }.map { "\(from)>\($0)" } }
    }

    /// The longest prefix that all candidates share.
    package var common: String {
        guard var common = candidates.first else { return typed }
        for candidate in candidates { while !candidate.hasPrefix(common) { common.removeLast() } }
        return common
    }
}
