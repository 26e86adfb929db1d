import RaftCore
import RaftEvents

/// The faults and the settings of a cluster at one moment. Commands can bring the cluster back to them.
package struct Faults: Codable, Hashable, Sendable {
    private struct Node: Codable, Hashable, Sendable {
        let id: NodeID
        let isDown: Bool
        let isWiped: Bool
        let isPaused: Bool
        let isTimerHeld: Bool
        let disk: DiskCondition
    }

    /// The nodes whose state is known.
    private var nodes: [Node]
    private var links: [LinkState]
    private let settings: SettingsChanged?
    package var isFrozen: Bool

    package init(_ state: ClusterState) {
        nodes = state.nodes.filter { !$0.isUnseen }.map {
            Node(
                id: $0.id, isDown: !$0.isRunning && !$0.isStarting, isWiped: $0.isWiped && !$0.isRunning,
                isPaused: $0.isPaused, isTimerHeld: $0.isTimerHeld, disk: $0.disk)
        }
        let ids = state.nodes.map { $0.id }
        links = ids.flatMap { from in ids.filter { $0 != from }.map { state.link(from: from, to: $0) } }
        settings = state.settings
        isFrozen = state.rate == 0
    }

    package var wipedNodes: [NodeID] { nodes.filter { $0.isWiped }.map { $0.id } }
    package var downNodes: [NodeID] { nodes.filter { $0.isDown }.map { $0.id } }

    /// The commands that cause these faults in a healthy cluster. Each latency is among them.
    package var lastingFaults: [Command] {
        var healthy = self
        healthy.nodes = nodes.map {
            Node(id: $0.id, isDown: false, isWiped: false, isPaused: false, isTimerHeld: false, disk: .ok)
        }
        healthy.links = links.map { LinkState(from: $0.from, to: $0.to) }
        return commands(from: healthy)
    }

    /// Returns the commands that lead from `present` to these faults.
    ///
    /// Only `undo` brings a wiped disk back, so a wipe must be the latest fault that isn't on a link.
    package func commands(from present: Faults) -> [Command] {
        let pairs = nodes.compactMap { wanted in present.nodes.first { $0.id == wanted.id }.map { (wanted, $0) } }
        let changes = linkChanges(from: present)
        let repairs = changes.filter { $0.isDoneByRestoring }
        var commands = (isFrozen && !present.isFrozen ? [.freeze] : []) + repairs
        if pairs.contains(where: { !$0.isWiped && $1.isWiped }) { commands.append(.undo) }
        if let settings, let former = present.settings { commands += settings.commands(changing: former) }
        commands += changes.filter { !$0.isDoneByRestoring }
        commands += pairs.flatMap { Faults.commands(for: $0, from: $1) }
        return commands + (!isFrozen && present.isFrozen ? [.thaw] : [])
    }

    private static func commands(for wanted: Node, from present: Node) -> [Command] {
        var actions: [NodeAction] = []
        if wanted.isWiped, !present.isWiped {
            actions.append(.wipe)
        } else if wanted.isDown || present.isDown, !present.isWiped {
            // A node that seems to be down may be starting, because its first event comes later.
            actions.append(wanted.isDown ? .kill : .revive)
        }
        if !wanted.isDown, wanted.isPaused != present.isPaused { actions.append(wanted.isPaused ? .pause : .resume) }
        if wanted.isTimerHeld != present.isTimerHeld { actions.append(wanted.isTimerHeld ? .holdTimer : .freeTimer) }
        let disk: [Command] = wanted.disk == present.disk ? [] : [.disk(.node(wanted.id), wanted.disk)]
        return actions.map { .nodes($0, [.node(wanted.id)]) } + disk
    }

    /// Returns one command for each kind of change, so that one `undo` reverts a whole partition.
    private func linkChanges(from present: Faults) -> [Command] {
        var kinds: [LinkChange] = []
        var changed: [LinkChange: [LinkReference]] = [:]
        for link in links {
            guard let former = present.links.first(where: { $0.from == link.from && $0.to == link.to }) else {
                continue
            }
            for change in link.changes(from: former) {
                if changed[change] == nil { kinds.append(change) }
                let back = LinkReference(from: .node(link.to), to: .node(link.from), isBothWays: false)
                if let index = changed[change]?.firstIndex(of: back) {
                    changed[change]?[index].isBothWays = true
                } else {
                    changed[change, default: []].append(LinkReference(from: back.to, to: back.from, isBothWays: false))
                }
            }
        }
        return kinds.flatMap { commands(for: $0, on: changed[$0] ?? []) }
    }

    /// A script can set a latency or a loss only on one link or on all, and `save` must be able to write each command.
    private func commands(for change: LinkChange, on changed: [LinkReference]) -> [Command] {
        switch change {
        case .latency, .loss:
            changed.count { $0.isBothWays } * 2 == links.count
                ? [.links(change, [])] : changed.map { .links(change, [$0]) }
        default: [.links(change, changed)]
        }
    }
}

extension LinkState {
    fileprivate func changes(from former: LinkState) -> [LinkChange] {
        var changes: [LinkChange] = []
        if isCut != former.isCut { changes.append(isCut ? .cut : .heal) }
        if isHeld != former.isHeld { changes.append(isHeld ? .hold : .release) }
        if loss != former.loss { changes.append(.loss(loss)) }
        if latencyMin != former.latencyMin || latencyMax != former.latencyMax, latencyMin <= latencyMax {
            changes.append(.latency(latencyMin...latencyMax))
        }
        return changes
    }
}
