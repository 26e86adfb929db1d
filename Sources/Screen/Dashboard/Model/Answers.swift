import Basics
import RaftCore
import RaftEvents
import ScreenContent
import Script

extension Command {
    /// Returns the command's effect on this cluster, such as `n2 is down`; `nil` if it needs no words.
    func effect(in state: ClusterState) -> String? {
        switch self {
        case .nodes(let action, let references):
            let nodes = NodeSet(references.compactMap { state.node($0) })
            return nodes.isEmpty ? nil : action.effect(on: nodes, in: state)
        case .partition(let groups):
            var sides = groups.map { NodeSet($0.compactMap { state.node($0) }) }
            let rest = sides.reduce(NodeSet(state.nodes.map { $0.id })) { $0.subtracting($1) }
            if !rest.isEmpty { sides.append(rest) }
            return "\(sides.count.of("group", "groups")): " + sides.map { $0.description }.joined(separator: " | ")
        case .isolate(let node): return state.node(node).map { "all links of \($0) are cut" }
        case .links(.heal, []): return "no link is cut any more"
        case .links(.heal, let links):
            guard links.count == 1 else { return "these links are no longer cut" }
            guard !links[0].isBothWays, let from = state.node(links[0].from), let to = state.node(links[0].to) else {
                return "the link is no longer cut"
            }
            return "the link from \(from) to \(to) is no longer cut"
        case .links(.cut, let links):
            guard links.count == 1 else { return "these links are cut" }
            guard let from = state.node(links[0].from), let to = state.node(links[0].to) else { return nil }
            return links[0].isBothWays ? "\(from) and \(to) can't hear each other" : "\(to) can't hear \(from)"
        case .messages(let action, .numbered(let number)):
            let effect = action == .drop ? "is lost" : action == .deliver ? "is passed on now" : "is sent twice"
            return state.inFlight[number].map { "\(state.name(of: $0.sent.message)) \(effect)" }
        case .align where state.leader != nil: return "aligned until the next heartbeat: stop the leader first"
        case .align: return "their timers run out together, unless a message resets them"
        case .timer: return "the timer is set, until a heartbeat or a vote resets it"
        case .freeze: return "the clock stands still"
        case .thaw: return "the clock runs"
        case .members([], let removed):
            let nodes = NodeSet(removed.compactMap { state.node($0) }).inWords
            return "the leader begins to remove \(nodes); that doesn't stop a node"
        case .members: return "the leader begins to change the members"
        case .transfer(let target): return state.node(target).map { "the leader begins to hand over to \($0)" }
        case .speed(let rate) where state.rate == 0:
            return "the frozen clock will run at \(RateText.text(of: rate)) times real time"
        case .speed(1): return "the clock runs in real time"
        case .speed(let rate): return "the clock runs at \(RateText.text(of: rate)) times real time"
        case .chaos(isOn: true): return "a random fault every few seconds, each repaired later"
        case .chaos(isOn: false): return "the random faults are over, and your own faults stay"
        case .reset: return "the nodes start again with empty disks"
        default: return nil
        }
    }
}

extension Command {
    /// Whether the effect has advice or a warning that neither the history nor the first line shows.
    func needsRemark(in state: ClusterState) -> Bool {
        switch self {
        case .align, .timer, .nodes(.wipe, _), .reset, .speed, .chaos: true
        case .nodes(let action, let references):
            references.compactMap { state.node($0).flatMap { state[$0] } }.contains { node in
                node.halted != nil && action != .kill || action == .timeout && node.standing == .leader
            }
        default: false
        }
    }
}

extension NodeAction {
    /// A node with a wiped disk, or one that has halted, reacts differently from the others.
    fileprivate func effect(on nodes: NodeSet, in state: ClusterState) -> String {
        let special: (test: (NodeState) -> Bool, one: String, many: String)? =
            switch self {
            case .revive: ({ $0.isWiped }, "starts with an empty disk", "start with empty disks")
            case .timeout where nodes.contains { state[$0]?.standing == .leader }:
                ({ $0.standing == .leader }, "believes that it leads, and ignores that", "believe that they lead")
            case .timeout, .snapshot, .freeTimer, .resume:
                ({ $0.halted != nil }, "has halted, and does nothing", "have halted, and do nothing")
            default: nil
            }
        let exceptions = NodeSet(nodes.filter { state[$0].flatMap { special?.test($0) } ?? false })
        guard let special, !exceptions.isEmpty else { return usualEffect(on: nodes, in: state) }
        let others = nodes.subtracting(exceptions)
        return "\(exceptions.inWords) \(exceptions.count.word(special.one, special.many))"
            + (others.isEmpty ? "" : "; " + usualEffect(on: others, in: state))
    }

    private func usualEffect(on nodes: NodeSet, in state: ClusterState) -> String {
        let hasLease = state.settings?.hasLeases == true && state.leader != nil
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
            case .timeout where hasLease:
                ("starts no election while a lease lasts", "start no election while a lease lasts")
            case .timeout: ("starts an election", "start elections")
            case .snapshot: ("takes a snapshot", "take snapshots")
            case .holdTimer: ("starts no election", "start no election")
            case .freeTimer: ("can start an election", "can start elections")
            }
        return "\(nodes.inWords) \(nodes.count.word(one, many))"
    }
}

extension ClusterState {
    /// Returns the answer to `status`: the nodes by their roles, and the sides of a partition.
    func summary(after recent: RecentEvents) -> String {
        var parts = leaders.map {
            "\($0.id) leads term \($0.term)" + (recent.isReplaced($0, in: self) ? ", but was replaced" : "")
        }
        if leaders.isEmpty { parts = [nodes.contains { $0.isUnseen } ? "the leader is unknown" : "no leader"] }
        let members = members
        let kinds = nodes.map { (node: $0.id, kind: $0.kind(among: members)) }
        for kind in NodeState.Kind.allCases {
            let found = NodeSet(kinds.filter { $0.kind == kind }.map { $0.node })
            if !found.isEmpty { parts.append("\(kind.rawValue): \(found)") }
        }
        if groups.count > 1 { parts.append("sides: " + groups.map { $0.description }.joined(separator: " | ")) }
        return parts.joined(separator: "; ")
    }
}

extension NodeState {
    /// A group of nodes in the answer to `status`.
    fileprivate enum Kind: String, CaseIterable {
        case running, paused, halted, down, unknown
        case learner = "learning, without a vote"
        case outside = "removed or not added"
    }

    fileprivate func kind(among members: Configuration) -> Kind {
        if !members.contains(id) { return .outside }
        if !isRunning { return isUnseen ? .unknown : .down }
        if isPaused { return .paused }
        if halted != nil { return .halted }
        return members.learners.contains(id) ? .learner : .running
    }
}
