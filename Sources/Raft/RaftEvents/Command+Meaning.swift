import RaftCore

extension Command {
    /// The effect of a command on a cluster's health, with the nodes and links that the command names.
    package struct Meaning: Hashable, Sendable {
        package let kind: Kind
        package let nodes: [NodeReference]
        /// Empty for a command that changes all links, and for one that finds its links from its nodes.
        package let links: [LinkReference]

        fileprivate init(_ kind: Kind, nodes: [NodeReference] = [], links: [LinkReference] = []) {
            self.kind = kind
            self.nodes = nodes
            self.links = links
        }

        /// Whether the command names the leader by its role, and not by its number.
        package var namesLeader: Bool {
            nodes.contains(.leader) || links.contains { $0.from == .leader || $0.to == .leader }
        }
    }

    package enum Kind: Hashable, Sendable {
        /// Breaks a node, a disk or a link until another command repairs it.
        case fault
        /// Ends a fault, or lets held timers run again.
        case repair
        /// Changes the conditions under which a healthy cluster runs, such as its latency or its options.
        case setting
        /// Acts once, as a client's request or an election does.
        case action
    }

    package var meaning: Meaning {
        switch self {
        case .client(let client): Meaning(.action, nodes: client.via.map { [$0] } ?? [])
        case .nodes(let action, let nodes):
            switch action {
            case .kill, .power, .wipe, .pause, .salvage: Meaning(.fault, nodes: nodes)
            case .revive, .resume, .freeTimer: Meaning(.repair, nodes: nodes)
            // Lessons hold timers in order to choose their leaders.
            case .holdTimer: Meaning(.setting, nodes: nodes)
            case .timeout, .snapshot: Meaning(.action, nodes: nodes)
            }
        case .links(let change, let links):
            switch change {
            case .cut, .hold: Meaning(.fault, links: links)
            case .heal, .release: Meaning(.repair, links: links)
            case .loss(let share): Meaning(share > 0 ? .fault : .repair, links: links)
            case .latency: Meaning(.setting, links: links)
            }
        case .latency(let node, _): Meaning(.setting, nodes: [node])
        case .loss(let node, let share): Meaning(share > 0 ? .fault : .repair, nodes: [node])
        case .partition(let groups): Meaning(.fault, nodes: groups.flatMap { $0 })
        case .isolate(let node): Meaning(.fault, nodes: [node])
        case .disk(let node, let condition): Meaning(condition == .ok ? .repair : .fault, nodes: [node])
        case .undo: Meaning(.repair)
        case .rule, .option, .freeze, .thaw, .speed, .load, .chaos: Meaning(.setting)
        case .messages(_, .oldest(let link, _)), .messages(_, .newest(let link)): Meaning(.action, links: [link])
        case .members(let added, let removed): Meaning(.action, nodes: added.map { .node($0) } + removed)
        case .transfer(let node), .defragment(let node), .timer(let node, _), .noop(let node, _):
            Meaning(.action, nodes: [node])
        case .align(let nodes): Meaning(.action, nodes: nodes)
        case .messages(_, .numbered), .compact, .step, .reset: Meaning(.action)
        }
    }

    package var isFault: Bool { meaning.kind == .fault }
    package var isRepair: Bool { meaning.kind == .repair }
}
