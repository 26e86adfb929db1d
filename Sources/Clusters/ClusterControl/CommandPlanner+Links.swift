import RaftCore
import RaftEvents

// Commands for links and for the messages on them.

extension CommandPlanner {
    /// Changes links for `command`.
    ///
    /// - Throws: ``CommandError`` if the command has no effect. Latency and loss can be set again.
    mutating func changeLinks(
        _ ids: [ClusterState.LinkID], _ change: LinkChange, for command: Command
    ) throws(CommandError) -> [Order] {
        let objection: String
        switch change {
        case .cut: objection = "already cut"
        case .heal where ids.contains { link($0).loss > 0 }:
            objection = "it ends only cuts, and loss 0% ends the loss"
        case .heal: objection = "no such link is cut"
        case .hold: objection = "already held"
        case .release: objection = "no such link is held"
        case .latency, .loss: return self.change(ids, change)
        }
        let affected = ids.filter { !isInEffect(change, on: $0) }
        guard !affected.isEmpty else { throw CommandError(idle: command, because: objection) }
        return self.change(affected, change)
    }

    /// Returns the links from and to a node.
    func links(of node: NodeID) -> [ClusterState.LinkID] { allLinks.filter { $0.from == node || $0.to == node } }

    /// Cuts all links of `node`.
    mutating func isolate(_ node: NodeID) throws(CommandError) -> [Order] {
        let open = links(of: node).filter { !link($0).isCut }
        guard !open.isEmpty else { throw CommandError("\(node) is already isolated") }
        return change(open, .cut)
    }

    /// Whether the link is already as `change` would make it.
    func isInEffect(_ change: LinkChange, on id: ClusterState.LinkID) -> Bool {
        var state = link(id)
        state.apply(change)
        return state == link(id)
    }

    mutating func change(_ ids: [ClusterState.LinkID], _ change: LinkChange) -> [Order] {
        ids.map { order(.link(to: $0.to, change), to: $0.from) }
    }

    /// Returns the links that cross a partition, those from the first group first. The nodes without a group form one more.
    func links(between groups: [[NodeReference]], _ names: Names) throws(CommandError) -> [ClusterState.LinkID] {
        var side: [NodeID: Int] = [:]
        for (number, group) in groups.enumerated() {
            for reference in group {
                let node = try names.node(reference)
                guard side[node] == nil else { throw CommandError("\(node) is in two groups: name each node once") }
                side[node] = number
            }
        }
        let crossing = allLinks.filter { side[$0.from] != side[$0.to] }
        return crossing.filter { side[$0.from] == 0 } + crossing.filter { side[$0.from] != 0 }
    }

    mutating func partition(_ groups: [[NodeReference]], _ names: Names) throws(CommandError) -> [Order] {
        let crossing = try links(between: groups, names)
        let cut = allLinks.filter { crossing.contains($0) && !link($0).isCut }
        let healed = allLinks.filter { !crossing.contains($0) && link($0).isCut }
        guard !cut.isEmpty || !healed.isEmpty else {
            throw CommandError("the cluster is already partitioned like this")
        }
        return change(cut, .cut) + change(healed, .heal)
    }

    // MARK: - Messages

    func handleMessages(
        _ action: MessageAction, _ reference: MessageReference, _ names: Names
    ) throws(CommandError) -> [Order] {
        switch reference {
        case .numbered(let number):
            guard let message = names.clusterState.inFlight[number]?.sent.message else {
                throw CommandError("message #\(number) is not in flight")
            }
            return [.node(message.from, .messages(action, to: message.to, .numbered(number)))]
        case .newest(let reference):
            let links = try names.links(reference)
            let newest = names.clusterState.inFlight.all.map { $0.sent }
                .filter { links.contains(ClusterState.LinkID(from: $0.message.from, to: $0.message.to)) }
                .max { $0.number < $1.number }
            guard let newest else { throw CommandError("no message is in flight on \(reference)") }
            return try handleMessages(action, .numbered(newest.number), names)
        case .oldest(let reference, let count):
            let busy = Set(
                names.clusterState.inFlight.all.map {
                    ClusterState.LinkID(from: $0.sent.message.from, to: $0.sent.message.to)
                })
            let links = try names.links(reference).filter(busy.contains)
            guard !links.isEmpty else { throw CommandError("no message is in flight on \(reference)") }
            return links.map { .node($0.from, .messages(action, to: $0.to, .oldest(count))) }
        }
    }
}
