import ClusterControl
import Picture
import RaftCore
import RaftEvents
import Script

extension Command {
    /// Returns the command's effect on this cluster, such as `n2 is down`; `nil` if it needs no words.
    func effect(in state: ClusterState) -> String? {
        switch self {
        case .nodes(let action, let references):
            return references.isEmpty ? nil : action.effect(on: NodeSet(references.compactMap { state.node($0) }))
        case .partition(let groups):
            var sides = groups.map { NodeSet($0.compactMap { state.node($0) }) }
            let rest = sides.reduce(NodeSet(state.nodes.map { $0.id })) { $0.subtracting($1) }
            if !rest.isEmpty { sides.append(rest) }
            return "\(sides.count.of("group", "groups")): " + sides.map { $0.description }.joined(separator: " | ")
        case .isolate(let node): return state.node(node).map { "all links of \($0) are cut" }
        case .links(.heal, []): return "no link is cut any more"
        case .links(.heal, let links): return links.count == 1 ? "the link works again" : "the links work again"
        case .links(.cut, let links):
            guard links.count == 1 else { return "\(links.count) links are cut" }
            guard let from = state.node(links[0].from), let to = state.node(links[0].to) else { return nil }
            return links[0].isBothWays ? "\(from) and \(to) can't hear each other" : "\(to) can't hear \(from)"
        case .freeze: return "the clock stands still"
        case .thaw: return "the clock runs"
        case .members([], let removed):
            let nodes = NodeSet(removed.compactMap { state.node($0) }).inWords
            return "the leader counts without \(nodes); a removed node keeps running"
        case .speed(1): return "the clock runs in real time"
        case .speed(let rate): return "the clock runs at \(RateText.text(of: rate)) times real time"
        case .reset: return "the nodes start again with empty disks"
        default: return nil
        }
    }
}

extension NodeAction {
    fileprivate func effect(on nodes: NodeSet) -> String {
        let (one, many): (String, String) =
            switch self {
            case .kill: ("is down, and keeps its disk", "are down, and keep their disks")
            case .power: ("is down, without what it had not synced", "are down, without what they had not synced")
            case .wipe:
                (
                    "is down, without its disk (undo brings it back)",
                    "are down, without their disks (undo brings them back)"
                )
            case .revive: ("starts from its disk", "start from their disks")
            case .salvage: ("starts as the only member of a new cluster", "start new clusters")
            case .pause: ("is paused", "are paused")
            case .resume: ("runs again", "run again")
            case .timeout: ("starts an election", "start elections")
            case .snapshot: ("takes a snapshot", "take snapshots")
            case .holdTimer: ("starts no election", "start no election")
            case .freeTimer: ("can start an election", "can start elections")
            }
        return "\(nodes.inWords) \(nodes.count == 1 ? one : many)"
    }
}

extension ClusterState {
    /// The answer to `status`: the nodes by their roles, and the sides of a partition.
    var summary: String {
        var parts = leaders.map { "\($0.id) leads term \($0.term)" }
        if leaders.isEmpty { parts = [nodes.contains { $0.isUnseen } ? "the leader is unknown" : "no leader"] }
        let kinds: [(name: String, has: (NodeState) -> Bool)] = [
            ("running", { $0.isRunning && !$0.isPaused }), ("paused", { $0.isPaused }),
            ("down", { !$0.isRunning && !$0.isUnseen }), ("unknown", { $0.isUnseen }),
        ]
        for kind in kinds {
            let found = NodeSet(nodes.filter(kind.has).map { $0.id })
            if !found.isEmpty { parts.append("\(kind.name): \(found)") }
        }
        if groups.count > 1 { parts.append("sides: " + groups.map { $0.description }.joined(separator: " | ")) }
        return parts.joined(separator: "; ")
    }
}
