import RaftCore

// The commands that lead from one state of faults to another.

extension Faults {
    /// The commands that cause these faults in a healthy cluster. Each latency is among them.
    package var lastingFaults: [Command] {
        var healthy = restored(latency: .zero ... .zero)
        for node in nodes { healthy[node.id] = NodeFaults(node.id) }
        return commands(from: healthy)
    }

    /// Returns the commands that lead from `present` to these faults.
    ///
    /// Only `undo` brings a wiped disk back, and it restarts the node if that was running. So the wipe must be the only
    /// one since these faults, and nothing but links' faults may have followed it.
    package func commands(from present: Faults) -> [Command] {
        let changes = changes(from: present)
        let forLinks = joinedLinkCommands(of: changes)
        let forNodes = changes.filter { !$0.intervention.isOnLink }.compactMap { $0.intervention.command(for: $0.node) }
        var commands: [Command] = isFrozen && !present.isFrozen ? [.freeze] : []
        // `undo` skips the faults that are repaired already.
        commands += forLinks.filter { $0.isRepair }
        if forNodes.contains(.undo) { commands.append(.undo) }
        commands += settingsCommands(from: present)
        commands += forLinks.filter { !$0.isRepair }
        commands += forNodes.filter { $0 != .undo }
        return commands + (!isFrozen && present.isFrozen ? [.thaw] : [])
    }

    /// Returns a command for each single difference from `present`: of a node, of a direction of a link, or of a setting.
    package func singleCommands(from present: Faults) -> [Command] {
        changes(from: present).compactMap { $0.intervention.command(for: $0.node) } + settingsCommands(from: present)
    }

    private func settingsCommands(from present: Faults) -> [Command] {
        guard let settings, let former = present.settings else { return [] }
        return settings.commands(changing: former)
    }

    /// Returns one command for each kind of change, so that one `undo` reverts a whole partition.
    private func joinedLinkCommands(of changes: [Change]) -> [Command] {
        var kinds: [LinkChange] = []
        var changed: [LinkChange: [LinkReference]] = [:]
        for case (let from, .link(let to, let change)) in changes {
            if changed[change] == nil { kinds.append(change) }
            changed[change, default: []].add(from: from, to: to)
        }
        return kinds.flatMap { commands(for: $0, on: changed[$0] ?? []) }
    }

    /// A script can set a latency or a loss only on one link or on all, and `save` must be able to write each command.
    private func commands(for change: LinkChange, on changed: [LinkReference]) -> [Command] {
        switch change {
        case .latency, .loss:
            changed.count { $0.isBothWays } * 2 == links.count
                ? [.links(change, [])] : changed.map { .links(change, [$0]) }
        case .cut, .heal, .hold, .release: [.links(change, changed)]
        }
    }
}

extension [LinkReference] {
    /// Adds one direction of a link. Both directions share one reference.
    mutating func add(from: NodeID, to: NodeID) {
        if let back = firstIndex(of: LinkReference(from: .node(to), to: .node(from), isBothWays: false)) {
            self[back].isBothWays = true
        } else {
            append(LinkReference(from: .node(from), to: .node(to), isBothWays: false))
        }
    }
}

extension Intervention {
    fileprivate var isOnLink: Bool { if case .link = self { true } else { false } }

    /// Returns the command that gives a node this order; `nil` if the order is only a part of a command.
    package func command(for node: NodeID) -> Command? {
        let itself = [NodeReference.node(node)]
        return switch self {
        case .start: .nodes(.revive, itself)
        case .stop(.kill): .nodes(.kill, itself)
        case .stop(.power): .nodes(.power, itself)
        case .stop(.wipe): .nodes(.wipe, itself)
        case .unwipe: .undo
        case .pause: .nodes(.pause, itself)
        case .resume: .nodes(.resume, itself)
        case .campaign: .nodes(.timeout, itself)
        case .snapshot: .nodes(.snapshot, itself)
        case .holdTimer(let isHeld): .nodes(isHeld ? .holdTimer : .freeTimer, itself)
        case .disk(let condition): .disk(.node(node), condition)
        case .transfer(let target): .transfer(.node(target))
        case .changeMembers(let added, let removed):
            .members(adding: Array(added), removing: removed.map { .node($0) })
        case .link(let peer, let change):
            .links(change, [LinkReference(from: .node(node), to: .node(peer), isBothWays: false)])
        case .salvage, .setTimer, .startTimer, .appendNoops, .messages: nil
        }
    }
}
